// The parts of the API's results that the console uses.
declare namespace Api {
  type Args = Record<string, string | number | boolean | string[] | undefined>;
  interface Consumer {
    declared: boolean;
    name: string; type: string; source: string; state: string; halt_reason?: string; state_since?: string;
    sources?: { name: string }[];
    position: number; rebuild_due: boolean;
    lag: { messages: number; seconds: number; position?: number; estimated?: true } | null;
    replay: { position: number; through: number; percent: number } | null;
    owners: { instance: string; host: string | null; live: boolean; partitions: number[] }[];
    undelivered: Record<string, number>; failed_messages: number;
    last_error: { reason: string | null } | null;
  }
  interface Activity {
    consumer: string; messages: number; seconds: Record<string, number>; conflicts: number;
    round_trips_per_message: number | null;
    busiest_key: { key: string | null; percent: number; position: number } | null;
    lock: { holder: string; seconds_ago: number } | null;
  }
  interface Finding { kind: string; subject: string | null; count: number; error: string | null }
  interface Sample {
    at: string; topics: Record<string, number>; positions: Record<string, number>; lag: Record<string, number>;
    failed_messages: Record<string, number>;
  }
  interface Connection { consumer: string; kind: string; target: string; count: number }
  interface Page { total: number; cursor: string | null }
  interface Schedule {
    name: string; state: string; timing: string; emit: string; next_at: string; last_at: string | null;
    paused_at: string | null; last_error: string | null;
  }
  interface JobRequest { id: string; type: string; status: string; requested_at: string; last_error: string | null }
  interface Status {
    activity?: Activity[];
    topics: { name: string; mark: number | null; end: number | null; held?: string }[];
    streams?: { aggregate: string; closed: number; archived: number }[];
    archives?: { file: string; state: string; streams: number }[];
    consumers: Consumer[];
    outbox: {
      publisher: string; pending: number; processing: number; parked: number; scheduled: number; paused: boolean;
      error: string | null; oldest_at: string | null;
    }[];
    inboxes: {
      name: string; from: string | null; stored: number; duplicate: number; refused: number; dead_letters: number;
      received_at: string | null; error: string | null; paused: boolean; lag: number | null;
    }[];
    jobs: {
      listener: string; pending: number; running: number; failed: number; blocked: number; oldest_at: string | null;
      scheduled: number; paused: boolean;
    }[];
    sagas: { saga_type: string; state: string; steps: number; example: string }[];
    release?: { deployment: number; digest: string };
    scripts: {
      id: string; host: string; version: string; since: string; files: string | null; edited: boolean;
      error: string | null; standby: string | null;
    }[];
    deadlines: { saga_type: string; dead_letters: number }[];
    schedules: Schedule[];
    job_requests: { pending: number; blocked: number; failed: number };
    problems: string[];
    findings: Finding[];
    notes: string[];
    problem_codes: string[];
    note_codes: string[];
  }
  interface Deployment {
    deployment: number; release: string; origin: string; machine: string; deployed_at: string; changes: string;
    current: boolean; stored: boolean;
  }
  interface Explanation {
    code: string; summary: string; cause: string; risk: string; remedy: string; see: string;
    start: string | null; reload: string | null;
  }
  interface StepRule {
    name: string; publisher: string; command: string; pivot: boolean;
    compensation?: string; compensation_publisher?: string; aggregate?: string; compensation_aggregate?: string;
    call?: string; compensation_call?: string;
  }
  interface Declaration {
    kind: string; name: string; file: string; line: number;
    sources?: string[]; source?: string; target?: string; publisher?: string; transport?: string;
    topic?: boolean; types?: string[]; commands?: string[]; internal?: string[];
    fields?: { name: string }[]; steps?: StepRule[];
  }
  interface Schema {
    $ref?: string; anyOf?: Schema[]; type?: string; format?: string; enum?: string[];
    properties?: Record<string, Schema>; required?: string[]; additionalProperties?: boolean;
  }
  interface OpenApi {
    paths: Record<string, {
      post: { requestBody: { content: Record<string, { schema: Schema }> } };
      get: { parameters: { name: string; in: string; required: boolean; schema: Schema }[] };
    }>;
    components: { schemas: Record<string, Schema> };
  }
  interface ErasureEntry { place: string; name: string | null; count: number | null; reason: string | null }
  interface Erasure {
    dry_run: boolean; refused: boolean; complete: boolean; events: number;
    erased: ErasureEntry[]; remaining: ErasureEntry[]; obstacles: ErasureEntry[]; warnings?: ErasureEntry[];
    unsearched?: string[];
  }
  interface Event {
    position: number; id: string; type: string; revision: number; key: string | null; occurred_at: string;
    aggregate_type?: string; sequence?: number; payload: unknown; metadata: Record<string, unknown> | null;
  }
  interface Letter {
    id: string; consumer: string; topic: string; position: number; key: string | null; type: string; status: string;
    failures: number; recorded_at: string; next_retry_at?: string; reason: string | null; message?: Event | null;
    stack_trace?: string | null;
  }
  interface Saga {
    type: string; id: string; state: string; outcome: string | null; step: string | null; step_state: string | null;
    begun_at: string; completed_at?: string; problems?: SagaProblem[];
  }
  interface SagaProblem {
    problem: string; step: string; command_id: string; cause: string; remedy: string;
    raised_at: string | null; resolved_at: string | null; note: string | null;
  }
  interface Step {
    step: string; round: number; state: string; sends: number; compensation_sends: number;
    failure_reason: string | null; deadline_at: string | null; sent_at: string | null; answered_at: string | null;
    compensation_id: string | null; result?: unknown;
    compensation_sent_at: string | null; compensated_at: string | null;
    operator?: { action: "retry" | "fresh" | "confirm" | "cancel"; compensation: boolean; at: string }[];
  }
  interface Deadline {
    id: string; saga_type: string; saga_id: string; name: string; due_at: string; status: string;
    failure_reason: string | null;
  }
  interface ReadModel { key: string; state: Record<string, unknown> | null }
  interface Change { path: string; before?: unknown; after?: unknown }
  interface HistoryEntry {
    event: Event; outcome: string; pending: boolean; status: string | null; reason: string | null; changes: Change[];
  }
  interface KeyHistory {
    entries: HistoryEntry[]; state: unknown; position: number; topic: string; earlier: boolean; more: boolean;
    notes: string[];
  }
  interface Outgoing {
    id: string; publisher: string; type: string; status: string; ordering_key: string | null; attempts: number;
    last_error: string | null; created_at: string | null; correlation_id: string | null;
    available_at: string | null; payload?: unknown; metadata: unknown;
  }
  interface Incoming { id: string; inbox: string; reason: string; size: number; received_at: string }
  interface Job {
    id: string; listener: string; type: string; event_id: string; key: string | null; status: string; attempts: number;
    last_error: string | null; created_at: string; last_attempt_at: string | null; next_attempt_at: string | null;
    priority: number; unique: string | null; errors?: { attempt: number; at: string; error: string }[];
    stack_trace?: string | null;
  }
  interface Results {
    "status": Status;
    "session": { scopes: string[] };
    "history": { now: string; samples: Sample[] };
    "connections": { connections: Connection[] };
    "declarations": { declarations: Declaration[] };
    "consumers/{consumer}": Status;
    "consumers/{consumer}/checkpoints": { checkpoints: number[] };
    "dead-letters": Page & { messages: Letter[] };
    "dead-letters/show": { messages: Letter[] };
    "dead-letters/groups": {
      groups: { consumer: string; cause: string; count: number; reason: string | null; recorded_at: string }[];
      grouped: number; total: number;
    };
    "deadlines": Page & { deadlines: Deadline[] };
    "deadlines/show": { deadlines: (Deadline & { payload: unknown; metadata: unknown; stack_trace: string | null })[] };
    "aggregates/{aggregate}/{id}": { state: unknown; version: number; closed?: boolean };
    "events/search": { events: Event[]; next: number; more: boolean; archived?: boolean };
    "sagas": Page & { sagas: Saga[] };
    "sagas/{type}/{id}": Saga & { data: unknown; steps: Step[]; deadlines: Deadline[];
      associations: { name: string; value: string; released: boolean }[] };
    "read-models/{projection}": { read_models: ReadModel[]; cursor: string | null };
    "read-models/{projection}/{key}": ReadModel;
    "read-models/{projection}/{key}/history": KeyHistory;
    "outbox": Page & { messages: Outgoing[] };
    "outbox/show": { messages: Outgoing[] };
    "inbox": Page & { dead_letters: Incoming[] };
    "inbox/show": Incoming & { body?: string; body_base64?: string; headers: unknown; stack_trace: string | null };
    "jobs": Page & { jobs: Job[] };
    "jobs/show": { jobs: (Job & { payload: unknown; metadata: unknown; payload_error: string | null })[] };
    "job-requests": { requests: JobRequest[] };
    "job-requests/show": JobRequest & { payload: string; options: string | null };
    "schedules": { schedules: (Schedule & { next: string[] })[] };
    "releases": { releases: Deployment[]; next: number | null };
    "releases/{release}": Deployment & { files: { name: string; text?: string }[] };
    "releases/{release}/diff": Deployment & { previous: Deployment | null; files: { name: string; change: string; diff: string }[] };
    "scripts/source": { source: string };
  }
}

type Child = Node | string | number | false | null | undefined | Child[];
type Series = "topic" | "consumer" | "lag" | "failed";
type Query = Record<string, string | undefined>;
interface Context { query: Query; sample: boolean; status: Api.Status; declarations: Api.Declaration[] }
type View = (context: Context) => Child | Promise<Child>;

declare const Chart: typeof import("chart.js").Chart;
interface JSON { rawJSON(text: string): object }
