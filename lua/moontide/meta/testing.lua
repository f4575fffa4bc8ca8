---@meta moontide.testing

-- Annotations for editors, and the source of docs/reference/lua-testing.md. The kit never loads this file.

--- The functions of `require "moontide.testing"`.
---@class moontide.testing
local testing = {}

--- A message that a consumer could not apply.
---@class moontide.testing.Letter
---@field id string the row id
---@field consumer string
---@field topic string
---@field position integer
---@field key string
---@field type string
---@field status "FAILED" | "WAITING" | "HALTED" | "DEAD_LETTER_KEY" | "DEAD_LETTER"
---@field failures integer
---@field next_retry_at string?
---@field recorded_at string
---@field reason string?
---@field stack_trace string? one frame per line, innermost first
---@field unresolved boolean
---@field message table?

--- All given fields must match.
---@class moontide.testing.Filter
---@field consumer? string
---@field type? string
---@field key? string
---@field error? string contained in the reason
---@field status? string
---@field older_than? number | string seconds or "30m"
---@field newer_than? number | string
---@field position? integer
---@field id? string
---@field all? boolean for retry and delete: select all failed messages

--- The filter for assert.dead_lettered, retried, waiting and skipped.
---@class moontide.testing.Expected
---@field key? string
---@field type? string
---@field position? integer
---@field status? string
---@field failures? integer
---@field error? string contained in the reason
---@field count? integer the exact number of matches

--- The URL of a fresh database.
---@return string
function testing.database() end

--- Opens a host for the application in `options.app` (default: the working folder).
---@param options? table configuration keys, `config` (overrides moontide.config) and `now` (freezes the clock)
---@return moontide.testing.Host
function testing.host(options) end

--- Overrides values of moontide.config, in the spec and in scripts loaded later.
---@param values table
function testing.configure(values) end

--- Replaces a module, in the spec and in scripts loaded later.
---@param name string as passed to require
---@param module table | function
function testing.mock_module(name, module) end

--- Undoes `configure` and `mock_module`.
function testing.restore() end

--- Assigns events to a stream, for project and prove.
---@param aggregate string
---@param id string
---@param events table[]
---@return table[]
function testing.stream(aggregate, id, events) end

--- Runs a keyed projection without a database and returns the states by key.
---@param declaration table
---@param events table[]
---@return table<string, table>
function testing.project(declaration, events) end

--- Checks that a projection gives the same result after a rebuild, with keys interleaved
--- differently, and with batches redelivered. The events may belong to any topic that reaches it.
---@param declaration table
---@param events table[]
---@param options? { seed?: integer, shuffles?: integer, read?: fun(host: moontide.testing.Host): table }
---@return table
function testing.prove(declaration, events, options) end

--- The outcome of a command.
---@class moontide.testing.CommandOutcome
---@field outcome "accepted" | "rejected"
---@field command_id string
---@field repeated boolean whether the command had already run
---@field reason string? set if the command was rejected
---@field details any
---@field events table[]? the appended events, if the command was accepted
---@field version integer? sequence number of the aggregate's last event
---@field loaded integer? number of events read
---@field snapshot integer? sequence number of the snapshot used

--- The outcome of a command after the given events.
---@class moontide.testing.Outcome
---@field outcome "accepted" | "rejected"
---@field reason string?
---@field details any
---@field events { type: string, revision: integer, payload: any, metadata: table }[]
---@field typed table[] the job payloads, with `type`, `payload`, `metadata` and their options; `after` is in seconds
---@field state table after these events
local Outcome = {} -- luacheck: ignore 241

--- Checks the reason of a rejection. Like the other checks, it raises an error on a mismatch.
---@param reason string
---@param details? any
---@return moontide.testing.Outcome
function Outcome:rejects(reason, details) end

--- Checks that the command was accepted, with any events.
---@return moontide.testing.Outcome
function Outcome:accepts() end

--- Checks that the command was accepted with exactly these events.
---@param ... table the exact events expected; payloads and given options are compared
---@return moontide.testing.Outcome
function Outcome:emits(...) end

--- Checks that the command was accepted with exactly these job payloads. `emits` compares only the others.
---@param ... table the exact job payloads expected; payloads and given options are compared
---@return moontide.testing.Outcome
function Outcome:emits_typed(...) end

--- Checks that the command was accepted without an event, typed or not.
---@return moontide.testing.Outcome
function Outcome:emits_nothing() end

--- Checks the state after the command's events.
---@param state table
---@return moontide.testing.Outcome
function Outcome:leaves(state) end
--- Runs another command on the resulting state.
---@param command string
---@param args? any
---@param options? { metadata?: table, now?: string }
---@return moontide.testing.Outcome
---@overload fun(self: table, args?: table, options?: { metadata?: table, now?: string }): moontide.testing.Outcome
function Outcome:when(command, args, options) end

--- The state of an aggregate or decision, from `testing.given`.
---@class moontide.testing.Given
local Given = {} -- luacheck: ignore 241

--- Runs a command. For a decision, omit the command's name.
---@param command string
---@param args? any
---@param options? { metadata?: table, now?: string }
---@return moontide.testing.Outcome
---@overload fun(self: table, args?: table, options?: { metadata?: table, now?: string }): moontide.testing.Outcome
function Given:when(command, args, options) end

--- Creates an aggregate, or the state of a decision, from these events, without a database.
---@param aggregate table
---@param events? table[]
---@param options? string | { id?: string, now?: string } the id (default "A-1"), and the time of `ctx:now()`
---@return moontide.testing.Given
function testing.given(aggregate, events, options) end

--- A host in the spec's process, from `testing.host`.
---@class moontide.testing.Host
local Host = {} -- luacheck: ignore 241

--- Appends events to a stream, in one transaction.
---@param aggregate string
---@param id string
---@param events table[]
---@param options? { expected?: integer | "none" | "any" }
---@return { id: string, sequence: integer, position: integer, repeated: boolean }[]
function Host:append(aggregate, id, events, options) end

--- Inserts events into the table of a source, in place of the program that writes it.
---@param source string the name of a moontide.source
---@param key string?
---@param events table[]
---@return { position: integer }[]
function Host:insert(source, key, events) end

--- Emits a captured event or a job payload, as `ctx:emit` does.
---@param event_type string
---@param payload any
---@param options? moontide.EmitOptions
---@return { id: string, position: integer, repeated: boolean }
function Host:emit(event_type, payload, options) end

--- The events that were emitted, in order.
---@param event_type? string
---@return { position: integer, id: string, type: string, key?: string, payload: any, metadata?: table }[]
function Host:emitted(event_type) end

--- The messages that are queued for publishers.
---@param publisher? string
---@param status? "scheduled" | "pending" | "processing" | "published" | "parked"
---@return moontide.testing.Published[]
function Host:published(publisher, status) end

---@class moontide.SentMessage: moontide.OutgoingMessage
---@field publisher string

--- Runs, and relays the due messages to a stand-in for their destination.
---@param options? { failures?: boolean }
---@return moontide.SentMessage[] sent during this call
function Host:relay(options) end

--- Passes one message through an inbox, as its broker would.
---@param inbox string
---@param message table event fields, or `headers` and `body`, or a result of `relay`
---@return "stored" | "duplicate" | "expired" | "ignored" | "refused" outcome
---@return string? reason why it was refused
function Host:deliver(inbox, message) end

--- Restores the state in a result of `moontide dead-letters export`, applies its message, and raises its failure.
---@param letter table
function Host:reproduce(letter) end

--- The messages that `relay` and routes have sent so far, in order.
---@param publisher? string
---@return moontide.SentMessage[]
function Host:sent(publisher) end

--- Makes the publisher reject its next message, or be unavailable (`outage`).
---@param publisher string
---@param options? { type?: string, times?: integer, outage?: boolean }
function Host:fail_publisher(publisher, options) end

--- The jobs with their payloads, by default the unfinished ones.
---@param filter? table<"id" | "listener" | "type" | "key" | "event" | "unique" | "status", string>
---@return table[]
function Host:jobs(filter) end

--- The schedules, each with its next `count` due times in `next`.
---@param filter? { name?: string, count?: integer }
---@return table[]
function Host:schedules(filter) end

--- The requests from SQL that have not become jobs.
---@param filter? { id?: string, type?: string, status?: "pending"|"blocked"|"failed" }
---@return table[]
function Host:job_requests(filter) end

---@alias moontide.testing.Request { method: string, url: string, headers: table, body: string, json: any }

---@class moontide.testing.Mock
---@field status? integer default 200
---@field headers? table<string, string>
---@field json? any
---@field body? string
---@field error? string a network failure
---@field times? integer

--- Answers the calls of ctx:http whose URL starts with `prefix`. The newest mock wins.
---@param prefix string
---@param response? moontide.testing.Mock | fun(request: moontide.testing.Request): moontide.testing.Mock
function Host:mock_http(prefix, response) end

--- The calls of ctx:http since the first mock, in order.
---@return moontide.testing.Request[]
function Host:requests() end

--- Applies the available messages. Raises an error on an unexpected handler failure.
---@param options? { failures?: boolean }
---@return integer applied
function Host:run(options) end

--- Returns the state of a read model, or nil. Without a key, it returns all states by key.
---@param projection string
---@param key? string
---@return table?
function Host:read(projection, key) end

--- Runs SQL with `?` parameters, and returns the rows keyed by column name.
---@param sql string
---@return table[]
function Host:query(sql, ...) end

--- Runs a declared query.
---@param name string
---@param args? table
---@return table[] rows
---@return boolean truncated
function Host:run_query(name, args) end

--- The messages that have failed, or that wait for a failed message.
---@param consumer? string
---@return { consumer: string, key: string, position: integer, status: string, failures: integer, reason: string? }[]
function Host:undelivered(consumer) end

--- The handler fails the next `times` times, once by default.
---@param consumer string
---@param event_type string
---@param times? integer
function Host:fail(consumer, event_type, times) end

--- Returns the time of the next retry, or nil.
---@param consumer? string
---@return string?
function Host:next_retry(consumer) end

--- Advances the clock to the next retry.
---@param consumer? string
---@return string
function Host:advance_to_retry(consumer) end

--- Advances the clock by a duration. With `test.chain_deadlines`, it runs the host now and at each deadline.
---@param duration number | string seconds or "30m"
function Host:advance(duration) end

--- Advances the clock to a time, like `advance`.
---@param time string RFC 3339, not before host:now()
function Host:advance_to(time) end

--- The time on the host's clock.
---@return string
function Host:now() end

--- Commits the next batch, discards the response, and delivers the batch again.
function Host:redeliver() end

--- Stops and starts the host.
function Host:restart() end

--- Reloads the scripts. If they are invalid or would halt a consumer, it raises an error and
--- keeps the previous version.
---@param options? { accept?: boolean }
---@return { changed: boolean, version: string, changes: string }
function Host:reload(options) end

--- Lists failed messages, as `moontide dead-letters` does.
---@param filter? moontide.testing.Filter
---@return moontide.testing.Letter[]
function Host:dead_letters(filter) end

--- Retries failed messages, as `moontide dead-letters retry` does.
---@param filter moontide.testing.Filter
---@return table
function Host:retry(filter) end

--- Skips failed messages permanently, as `moontide dead-letters delete` does.
---@param filter moontide.testing.Filter
---@return table
function Host:delete(filter) end

--- Runs an operation, such as "deadlines.fire", and returns its JSON result.
---@param name string
---@param args? table<string, string|number|boolean|string[]>
---@return table
function Host:call(name, args) end

--- Closes a stream, as `moontide close` does.
---@param aggregate string
---@param id string
---@param options? { expected: integer?, dry_run: boolean? }
---@return table
function Host:close_stream(aggregate, id, options) end

--- Pauses a consumer, as `moontide pause` does.
---@param consumer string
---@return table
function Host:pause(consumer) end

--- Resumes a paused or halted consumer, as `moontide resume` does.
---@param consumer string
---@param options? { past?: boolean, every_key?: boolean, accept?: boolean }
---@return table
function Host:resume(consumer, options) end

---@class moontide.RebuildOptions
---@field key? string
---@field keys? string[] rebuilt in one pass; an empty list changes nothing
---@field cancel? boolean
---@field restart? boolean
---@field force? boolean
---@field replay_skipped? boolean also replays the messages that operators have skipped or deleted
---@field side_by_side? boolean
---@field in_place? boolean
---@field rollback? boolean
---@field keep? string how long the previous table is kept
---@field finish? boolean

--- Rebuilds a projection, as `moontide rebuild` does.
---@param consumer string
---@param options? moontide.RebuildOptions
---@return table
function Host:rebuild(consumer, options) end

---@class moontide.HistoryOptions
---@field at? integer | string the last position, an RFC 3339 time or an age such as "2h"
---@field after? integer start after this position
---@field last? boolean list the final entries
---@field limit? integer default 100
---@field partial? boolean replay although messages were deleted

---@class moontide.HistoryEntry
---@field event table
---@field outcome "created" | "changed" | "unchanged" | "deleted" | "failed" | "skipped" | "undelivered"
---@field changes { path: string, before: any, after: any }[]
---@field pending boolean the projection has not reached the event
---@field status? string the status of an undelivered message
---@field reason? string

--- Replays the events of one read model, and lists each with its changes.
---@param projection string
---@param key string
---@param options? moontide.HistoryOptions
---@return { entries: moontide.HistoryEntry[], state: any, position: integer, more: boolean, notes: string[] }
function Host:history(projection, key, options) end

--- Removes a consumer's progress, as `moontide unsubscribe` does.
---@param consumer string
---@param options? { source?: string, force?: boolean }
---@return table
function Host:unsubscribe(consumer, options) end

--- Moves a paused or halted consumer, which then continues after `position`.
---@param consumer string
---@param position integer
---@param options? { source?: string, new_ids?: boolean, dry_run?: boolean }
---@return table
function Host:seek(consumer, position, options) end

--- Erases a subject's personal data and returns the report. Raises an error if obstacles prevent that.
---@param subject string TAG=VALUE, or VALUE if all event types use one tag
---@param options? { dry_run?: boolean, force?: boolean, scan?: boolean, accept?: boolean }
---@return table
function Host:forget(subject, options) end

---@class moontide.testing.CommandOptions
---@field id? string makes the command or decision idempotent
---@field metadata? table passed to the command

--- Sends a command to an aggregate.
---@param aggregate string
---@param id string
---@param command string
---@param args? any
---@param options? moontide.testing.CommandOptions
---@return moontide.testing.CommandOutcome
function Host:command(aggregate, id, command, args, options) end

--- Runs a decision.
---@param decision string
---@param args? any
---@param options? moontide.testing.CommandOptions
---@return moontide.testing.CommandOutcome
function Host:decide(decision, args, options) end

--- Closes the host, and discards its temporary database.
function Host:close() end

---@class moontide.testing.ReplyOptions
---@field to? string type of the message to reply to; default: the newest message
---@field topic? string one of the saga's sources; default: the first
---@field metadata? table
---@field aggregate_type? string
---@field aggregate_id? string
---@field key? string
---@field id? string
---@field revision? integer
---@field occurred_at? string

---@class moontide.testing.Deadline
---@field name string
---@field due_at string RFC 3339
---@field payload any
---@field status string
---@field attempts integer
---@field reason? string why it has failed

--- One saga in a host, driven step by step.
---@class moontide.testing.Saga
---@field host moontide.testing.Host
---@field id string
local Saga = {} -- luacheck: ignore 241

--- Delivers the event that starts the saga.
---@param event table
---@param work? fun(host: moontide.testing.Host) called instead of host:run
---@return moontide.testing.Saga
function Saga:start(event, work) end

--- Delivers any event to the saga.
---@param event table
---@param work? fun(host: moontide.testing.Host) called instead of host:run
---@return moontide.testing.Saga
function Saga:give(event, work) end

--- Returns the messages queued since the last call and marks them as sent.
---@return moontide.testing.Published[]
function Saga:relay() end

--- Replies to the saga's newest message.
---@param type string
---@param payload? any the saga id is filled into the field named by moontide.by
---@param options? moontide.testing.ReplyOptions
---@return moontide.testing.Saga
function Saga:reply(type, payload, options) end

--- Stores a state as earlier scripts left it. The next event or deadline upcasts it.
---@param state table
---@param options? { revision?: integer } the default is the declared revision
---@return moontide.testing.Saga
function Saga:restore(state, options) end

--- Delivers the last event again.
---@return moontide.testing.Saga
function Saga:duplicate() end

--- Lets the next deadline pass, then replies.
---@param type string
---@param payload? any
---@param options? moontide.testing.ReplyOptions
---@return moontide.testing.Saga
function Saga:late(type, payload, options) end

--- Advances time, firing each deadline and timeout at its due time.
---@param duration number | string seconds or "30m"
---@return moontide.testing.Saga
function Saga:advance(duration) end

--- Advances to the next deadline or step timeout.
---@param work? fun(host: moontide.testing.Host) called instead of host:run
---@return moontide.testing.Saga
function Saga:advance_to_deadline(work) end

--- As `moontide sagas cancel`. Raises an error if the pivot was sent.
---@return moontide.testing.Saga
function Saga:cancel() end

--- As `moontide sagas retry`.
---@param options? { fresh?: boolean, force?: boolean }
---@return moontide.testing.Saga
function Saga:retry(options) end

--- As `moontide sagas confirm`.
---@param step string
---@param payload? table of the missing reply
---@param options? { command?: boolean, compensation?: boolean } the message that must be awaited
---@return moontide.testing.Saga
function Saga:confirm(step, payload, options) end

--- As host:run.
---@return moontide.testing.Saga
function Saga:run() end

--- As host:redeliver.
---@return moontide.testing.Saga
function Saga:redeliver() end

--- As host:restart.
---@return moontide.testing.Saga
function Saga:restart() end

--- The messages that it has queued.
---@param publisher? string
---@param status? "pending" | "processing" | "published" | "parked"
---@return moontide.testing.Published[]
function Saga:published(publisher, status) end

--- The events that it has captured.
---@param event_type? string
---@return { position: integer, id: string, type: string, key?: string, payload: any, metadata?: table }[]
function Saga:emitted(event_type) end

--- Returns the state, or nil if the saga does not exist.
---@return table?
function Saga:state() end

--- Returns the values that the saga has not released, as sorted lists by association name.
---@return table<string, string[]>
function Saga:associations() end

--- Whether the saga is completed.
---@return boolean
function Saga:ended() end

--- The saga's deadlines, in order of their due times.
---@param all? boolean include internal deadlines, such as step timeouts
---@return moontide.testing.Deadline[]
function Saga:deadlines(all) end

--- The steps of an orchestrated saga, by step and round.
---@return table[]
function Saga:history() end

--- Returns the time of the next deadline or timeout.
---@return string?
function Saga:next_due() end

--- As host:now.
---@return string
function Saga:now() end

--- Closes the host, or unfreezes the clock of a host that was passed in.
function Saga:close() end

---@class moontide.testing.SagaOptions
---@field mock_http? table<string, table | function> the responses to the steps' calls, by the start of their URL
---@field failures? boolean true if a failing handler or call is expected, and raises no error
---@field id? string default: "S-1"
---@field given? table[] earlier events, which are stored and processed first
---@field host? moontide.testing.Host an open host to reuse
---@field app? string
---@field database? string
---@field [string] any host settings

--- Opens a test host that drives one saga.
---@param declaration moontide.Declaration
---@param options? moontide.testing.SagaOptions
---@return moontide.testing.Saga
function testing.saga(declaration, options) end

---@class moontide.testing.WalkOptions
---@field start table the event that starts the saga
---@field given? table[] earlier events of each run; the run without failures must then complete
---@field replies? table<string, table | fun(message: moontide.testing.Published): table> reply payloads by type
---@field receivers? table<string, fun(message: moontide.testing.Published, delivery: integer): table?, boolean?>
---@field mock_http? table<string, table | function> the responses to the steps' calls, by the start of their URL
---@field rejections? table<string, table> by step name, a response that makes the step's call reject
---@field check? fun(saga: moontide.testing.Saga, outcome: "completed" | "cancelled")
---@field only? string run only scenarios whose names contain this text

--- Tests an orchestrated saga against every single failure.
---@param declaration moontide.Declaration
---@param options moontide.testing.WalkOptions
---@return string[] scenarios
function testing.walk_failures(declaration, options) end

---@class moontide.testing.Published
---@field id string identifies the message to receivers
---@field publisher string
---@field type string
---@field payload any
---@field ordering_key? string
---@field tenant_id? string
---@field execution_id? string
---@field correlation_id? string
---@field causation_id? string
---@field metadata? table
---@field status "scheduled" | "pending" | "processing" | "published" | "parked"
---@field available_at string the due time
---@field occurred_at string

-- The editor's luassert library uses this class for `assert` and for modifiers such as `is_not`.

--- The kit adds these functions to busted's `assert`.
---@class luassert.internal
local luassert = {} -- luacheck: ignore 241

--- Asserts that a command from host:command or testing.given was rejected.
---@param outcome table
---@param reason? string
---@param details? any
function luassert.rejected(outcome, reason, details) end

--- Asserts that a command produced an event, or that a host captured one.
---@param outcome table | moontide.testing.Host
---@param type string
---@param payload? any for a host: { key, payload, count }
function luassert.emitted(outcome, type, payload) end

--- Asserts that a message was queued for a publisher; `key` is its ordering key.
---@param host moontide.testing.Host
---@param publisher string
---@param type? string
---@param expected? { key?: string, payload?: any, count?: integer }
function luassert.published(host, publisher, type, expected) end

--- Asserts that the deadline is due this long after the saga's last action.
---@param saga moontide.testing.Saga
---@param name string
---@param duration? number | string
---@param expected? { payload?: any }
function luassert.scheduled_in(saga, name, duration, expected) end

--- Asserts that the saga has exactly this state.
---@param saga moontide.testing.Saga
---@param state table
function luassert.saga_state(saga, state) end

--- Asserts that the saga is completed.
---@param saga moontide.testing.Saga
function luassert.ended(saga) end

--- Asserts that a stream has a matching event, whoever has appended it. `key` is the aggregate's id.
---@param host moontide.testing.Host | moontide.testing.Saga
---@param type? string
---@param expected? { aggregate?: string, key?: string, payload?: any, count?: integer }
function luassert.appended(host, type, expected) end

--- Asserts that the command of a handler, or of this saga, appended an event to the stream.
---@param host moontide.testing.Host | moontide.testing.Saga
---@param aggregate string
---@param id string
---@param type? string
---@param expected? { payload?: any, count?: integer }
function luassert.dispatched(host, aggregate, id, type, expected) end

--- Asserts that the consumer has a matching dead letter.
---@param host moontide.testing.Host
---@param consumer string
---@param expected? moontide.testing.Expected
function luassert.dead_lettered(host, consumer, expected) end

--- Asserts that a matching message has failed and will be retried.
---@param host moontide.testing.Host
---@param consumer string
---@param expected? moontide.testing.Expected
function luassert.retried(host, consumer, expected) end

--- Asserts that a matching message waits for an earlier one with its key.
---@param host moontide.testing.Host
---@param consumer string
---@param expected? moontide.testing.Expected
function luassert.waiting(host, consumer, expected) end

--- Asserts that the consumer has skipped a message. The filter takes only `key` and `position`.
---@param host moontide.testing.Host
---@param consumer string
---@param expected? moontide.testing.Expected
function luassert.skipped(host, consumer, expected) end

--- Asserts the state of a consumer, and optionally why it is halted.
---@param host moontide.testing.Host
---@param consumer string
---@param state "NEW" | "RUNNING" | "PAUSED" | "HALTED" | "REBUILDING"
---@param reason? "APPLY_ERROR" | "MISSING_HISTORY" | "DECLARATION_CHANGED"
function luassert.in_state(host, consumer, state, reason) end

return testing
