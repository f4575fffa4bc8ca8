#include "front/cli/cli.h"
#include "front/codes/codes.h"

const struct cli_option cli_global_options[] = {
    {.name = "config",
     .argument = "FILE",
     .doc = "configuration file (default moontide.conf.lua)"},
    {.name = "database",
     .argument = "URL",
     .doc = "database URL; overrides DATABASE_URL and the configuration"},
    {.name = "json", .doc = "print results as JSON"},
    {.name = "quiet",
     .letter = 'q',
     .doc = "omit progress and summaries; check prints only warnings"},
    {.name = "no-color", .doc = "disable colours, like NO_COLOR=1"},
    {.name = "help",
     .letter = 'h',
     .doc = "show help for the program or a subcommand"},
    {.name = "version", .letter = 'V', .doc = "print the version"},
    {.name = NULL},
};

static const struct cli_option no_options[] = {{.name = NULL}};

static const struct cli_option new_options[] = {
    {.name = "from",
     .argument = "URL",
     .doc = "project the event store that this database already has"},
    {.name = "table",
     .argument = "NAME",
     .doc = "with --from: the store's table, as NAME or SCHEMA.NAME"},
    {.name = NULL},
};

static const struct cli_option forget_options[] = {
    {.name = "resume", .doc = "continue all requests that are not done"},
    {.name = "export", .doc = "print all requests, one JSON object per line"},
    {.name = "apply",
     .argument = "FILE",
     .doc = "run the exported requests again, after a restore"},
    {.name = NULL},
};

static const struct cli_option copy_options[] = {
    {.name = "to", .argument = "URL", .doc = "the empty database"},
    {.name = "dry-run", .doc = "check and count, but copy nothing"},
    {.name = "leave-behind",
     .doc = "allow tables and columns that the target lacks"},
    {.name = "round", .doc = "round values as the target's columns require"},
    {.name = "mark-source",
     .doc = "mark the source as moved, so that hosts and writers refuse it"},
    {.name = "unmark", .doc = "remove that mark instead of copying"},
    {.name = NULL},
};

static const struct cli_option check_options[] = {
    {.name = "fail-on-warning",
     .doc = "exit with status 78 after a warning too"},
    {.name = NULL},
};

static const struct cli_option types_options[] = {
    {.name = "check",
     .doc = "write nothing, and exit with status 3 if the file is outdated"},
    {.name = NULL},
};

static const struct cli_option plan_options[] = {
    {.name = "user",
     .argument = "NAME",
     .doc = "check the privileges of this database user, which the hosts use"},
    {.name = "role",
     .argument = "ROLE",
     .doc = "check the privileges of host (default), reader or eraser"},
    {.name = NULL},
};

static const struct cli_option deploy_options[] = {
    {.name = "accept",
     .doc = "also make the changes that the plan marks with `accept`"},
    {.name = NULL},
};

static const char *const schema_words[] = {"print", "names", "upgrade",
                                           "repair-counters", NULL};

static const struct cli_option openapi_options[] = {
    {.name = "application", .doc = "omit the operator routes"},
    {.name = NULL},
};

static const struct cli_option schema_options[] = {
    {.name = "dialect",
     .argument = "D",
     .doc = "print for this dialect instead of the database's"},
    {.name = "raw", .doc = "print with placeholders instead of table names"},
    {.name = NULL},
};

static const struct cli_option dev_options[] = {
    {.name = "reset", .doc = "start with an empty database"},
    {.name = "seed",
     .argument = "FILE",
     .doc = "append these JSON events if the database has none"},
    {.name = "test", .doc = "run the specs after each save"},
    {.name = "connect",
     .doc = "use the real brokers, source databases and HTTP services"},
    {.name = "listen",
     .argument = "ADDRESS",
     .doc = "serve HTTP on HOST:PORT or unix:PATH (default: 127.0.0.1:7780)"},
    {.name = NULL},
};

static const struct cli_option run_options[] = {
    {.name = "until-idle", .doc = "process the available messages, then exit"},
    {.name = "listen",
     .argument = "ADDRESS",
     .doc = "serve HTTP on HOST:PORT or unix:PATH (default: admin.listen)"},
    {.name = "watch", .doc = "deploy the scripts whenever a file is saved"},
    {.name = "workers",
     .argument = "N",
     .doc = "number of worker processes; 0 uses a single process"},
    {.name = NULL},
};

static const struct cli_option worker_options[] = {
    {.name = "instance", .argument = "ID", .doc = "the instance id"},
    {.name = "supervisor",
     .argument = "PID",
     .doc = "the supervisor's process id"},
    {.name = "replaces", .doc = "join a host that is already running"},
    {.name = "deployed", .doc = "the host has already deployed its scripts"},
    {.name = NULL},
};

static const struct cli_option load_options[] = {
    {.name = "supervisor",
     .argument = "PID",
     .doc = "the supervisor's process id"},
    {.name = NULL},
};

static const char *const input_formats[] = {"json", "csv", NULL};

/* `append` has the options of `emit`, except for the first two. */
#define APPEND_OPTIONS (emit_options + 2)
static const struct cli_option emit_options[] = {
    {.name = "after",
     .argument = "DURATION",
     .doc = "delay the jobs of events that have no after or at"},
    {.name = "at",
     .argument = "TIME",
     .doc = "like --after, with an RFC 3339 time"},
    {.name = "format",
     .argument = "FORMAT",
     .doc = "json (default) or csv",
     .choices = input_formats},
    {.name = "delimiter",
     .argument = "C",
     .doc = "CSV delimiter (default: detect comma, semicolon or tab)"},
    {.name = "map",
     .argument = "FILE",
     .doc = "Lua file whose function converts a record to events"},
    {.name = "skip",
     .argument = "N",
     .doc = "skip the first N records, to resume an import"},
    {.name = "batch",
     .argument = "N",
     .doc = "events per transaction (default: the batch setting, up to 500)"},
    {.name = NULL},
};

static const struct cli_option command_options[] = {
    {.name = "id",
     .argument = "UUID",
     .doc = "idempotency id: the command runs only once"},
    {.name = "expected",
     .argument = "N",
     .doc = "require this sequence number of the last event, none or any"},
    {.name = "metadata",
     .argument = "JSON",
     .doc = "metadata object for the command and its events"},
    {.name = NULL},
};

static const struct cli_option decide_options[] = {
    {.name = "id",
     .argument = "UUID",
     .doc = "idempotency id: the decision runs only once"},
    {.name = "metadata",
     .argument = "JSON",
     .doc = "metadata object for the decision and its events"},
    {.name = NULL},
};

static const struct cli_option events_options[] = {
    {.name = "follow", .doc = "wait for new events until interrupted"},
    {.name = "export", .doc = "print the input format of append and emit"},
    {.name = "partial", .doc = "export although some events are archived"},
    {.name = NULL},
};

static const struct cli_option read_options[] = {
    {.name = "materialize",
     .doc = "compute the read model of KEY from its messages, and compare"},
    {.name = "at",
     .argument = "WHEN",
     .doc = "show KEY as it was at a position, a time, or an age like 2h"},
    {.name = "history",
     .doc = "list the events of KEY with their changes, 100 unless --limit"},
    {.name = "after",
     .argument = "P",
     .doc = "with --history: start after this position"},
    {.name = "last", .doc = "with --history: list the final events"},
    {.name = "partial",
     .doc = "with --at or --history: replay although messages were deleted"},
    {.name = NULL},
};

static const struct cli_option status_options[] = {
    {.name = "watch",
     .argument = "SECONDS",
     .optional = true,
     .doc = "refresh every two seconds, or at the given interval"},
    {.name = NULL},
};

static const struct cli_option rebuild_options[] = {
    {.name = "keys-from",
     .argument = "FILE",
     .repeated = true,
     .doc = "rebuild the keys in FILE, one per line; - is standard input"},
    {.name = "deploy",
     .doc = "deploy the local files even if they are an earlier release"},
    {.name = "wait", .doc = "show progress until the replay is complete"},
    {.name = NULL},
};

static const char *const sagas_words[] = {
    "list", "show", "retry", "confirm", "cancel", "resolve", "delete", NULL};

static const struct cli_option sagas_options[] = {
    {.name = "all", .doc = "act on all sagas, or all of TYPE"},
    {.name = NULL},
};

static const char *const deadlines_words[] = {"list",  "show",   "fire",
                                              "retry", "delete", NULL};

static const char *const dead_letters_words[] = {
    "list", "show", "retry", "delete", "export", "debug", NULL};

static const struct cli_option dead_letters_options[] = {
    {.name = "break",
     .argument = "FILE:LINE",
     .repeated = true,
     .doc = "debug: stop here instead of at the first line; repeatable"},
    {.name = "scratch",
     .argument = "URL",
     .doc = "debug: a test server for the scratch database (default: memory)"},
    {.name = NULL},
};

static const struct cli_option test_options[] = {
    {.name = "database",
     .argument = "URL",
     .doc = "run the specs on this server (default: DATABASE_URL)"},
    {.name = "coverage",
     .doc = "print the line coverage of the scripts and write lcov.info"},
    {.name = "lcov",
     .argument = "FILE",
     .doc = "like --coverage, but write this file"},
    {.name = "watch", .doc = "run again whenever a Lua or SQL file changes"},
    {.name = "break",
     .argument = "FILE:LINE",
     .repeated = true,
     .doc = "stop at this line, or with `error` where a script raises one"},
    {.name = "debug",
     .doc = "stop at moontide.breakpoint() even without a terminal"},
    {.name = NULL},
};

static const char *const inbox_words[] = {"list",  "show",   "retry", "delete",
                                          "pause", "resume", NULL};
static const char *const jobs_words[] = {
    "list",   "show",  "counts", "events", "retry",     "delete",
    "replay", "pause", "resume", "check",  "migration", NULL};

static const char *const job_requests_words[] = {"list", "show", "retry",
                                                 "delete", NULL};
static const char *const schedules_words[] = {"list", "pause",  "resume",
                                              "run",  "delete", NULL};

static const char *const outbox_words[] = {"list",  "show",   "retry", "delete",
                                           "pause", "resume", NULL};

static const char *const tags_words[] = {"list", "index", "prune", NULL};
static const char *const releases_words[] = {"list", "show", "diff", NULL};
static const char *const topics_words[] = {"list", "off", NULL};

static const char *const shells[] = {"bash", "zsh", "fish", NULL};

const struct cli_subcommand cli_subcommands[] = {
    {.name = "new",
     .arguments = "DIR",
     .doc = "create a small application with specs",
     .options = new_options,
     .min_args = 1,
     .max_args = 1,
     .flags = CLI_PATHS,
     .run = cli_new},
    {.name = "dev",
     .arguments = "",
     .doc = "run the application for development, and apply every save",
     .details =
         "Keeps the events, rebuilds changed projections, and discards "
         "whatever the scripts no longer fit. It uses .moontide/dev.db, and "
         "ignores the configured database. --database selects a database "
         "without tables, or one that `dev` has used before.",
     .options = dev_options,
     .flags = CLI_LOCAL_FILES,
     .run = cli_dev},
    {.name = "check",
     .arguments = "",
     .doc = "check configuration and scripts, print the declarations",
     .details = "Needs no database. Exits with status 78 if there is an error.",
     .options = check_options,
     .run = cli_check},
    {.name = "types",
     .arguments = "",
     .doc = "write the annotations with which an editor checks names",
     .details = "Writes .moontide-types.lua for lua-language-server, and needs "
                "no database. Once the file exists, `dev` keeps it current.",
     .options = types_options,
     .run = cli_types},
    {.name = "plan",
     .arguments = "",
     .doc = "show what a deployment of the local files would do",
     .details =
         "Writes nothing. Exits with status 3 if the deployment would be "
         "refused, halt a consumer or need --accept.",
     .options = plan_options,
     .run = cli_plan},
    {.name = "explain",
     .arguments = "[CODE...]",
     .doc = "explain a finding, problem, note or failure class",
     .details = "Prints the cause, the risk and the remedy. Messages end with "
                "their code, such as plan/stranded, status/halted or "
                "failure/timeout. A name alone prints every code with that "
                "name. Without CODE, it lists all codes, and with `plan`, "
                "`status` or `failure`, those of that family. Needs no "
                "configuration and no database.",
     .options = no_options,
     .max_args = CLI_MANY,
     .flags = CLI_ANY_WORD,
     .words = codes_names,
     .run = cli_explain},
    {.name = "openapi",
     .arguments = "",
     .doc = "print the OpenAPI document of the application's HTTP API",
     .details = "Needs no database and no running host.",
     .options = openapi_options,
     .run = cli_openapi},
    {.name = "schema",
     .arguments = "[print|names|upgrade|repair-counters]",
     .doc = "print the DDL or upgrade the database schema",
     .details =
         "The default action is `print`. `names` prints the values of "
         "the placeholders in --raw output. With schema.create = false and "
         "a database of an earlier release, `print` gives only the missing "
         "DDL. "
         "`upgrade` migrates such a database, and creates missing objects. "
         "`repair-counters` raises "
         "the counters of positions that are behind their tables.",
     .options = schema_options,
     .max_args = 1,
     .words = schema_words,
     .run = cli_schema},
    {.name = "run",
     .arguments = "",
     .doc = "run the host",
     .details = "On SIGTERM or SIGINT, the host finishes the current batch and "
                "exits with status 0. A second signal exits immediately.",
     .options = run_options,
     .run = cli_run},
    {.name = "append",
     .arguments = "[FILE]",
     .doc = "append events from JSON, CloudEvents or CSV",
     .details = "Fields: aggregate_type, aggregate_id, type, payload and "
                "optionally id, metadata, revision, occurred_at, expected. "
                "Without FILE (or with -) it reads standard input. An invalid "
                "line stops the append and rolls back its batch.",
     .options = APPEND_OPTIONS,
     .max_args = 1,
     .flags = CLI_PATHS,
     .run = cli_append},
    {.name = "emit",
     .arguments = "[FILE]",
     .doc = "emit domain events into the capture topic",
     .details = "Fields: type, payload and optionally key, id, metadata, "
                "revision, occurred_at; for typed events also after, at, "
                "unique, replace, priority. Like append, it reads JSON, "
                "CloudEvents or CSV, from FILE or standard input.",
     .options = emit_options,
     .max_args = 1,
     .flags = CLI_PATHS,
     .run = cli_emit},
    {.name = "command",
     .arguments = "AGGREGATE ID NAME [JSON]",
     .doc = "send a command to an aggregate",
     .details =
         "JSON holds the command's arguments (default {}; - reads standard "
         "input). An accepted command prints its events and exits with status "
         "0. A rejected command prints the reason and exits with status 3. "
         "Repeating a command with the same --id returns the first outcome.",
     .options = command_options,
     .min_args = 3,
     .max_args = 4,
     .run = cli_command},
    {.name = "decide",
     .arguments = "DECISION [JSON]",
     .doc = "run a decision, which reads events by their tags",
     .details = "JSON, the output and the exit status are those of `moontide "
                "command`.",
     .options = decide_options,
     .min_args = 1,
     .max_args = 2,
     .run = cli_decide},
    {.name = "events",
     .arguments = "",
     .doc = "show the messages of a topic",
     .details = "Topics: event-store, event-capture for emitted events, "
                "read-model:NAME for the read models of a projection, and "
                "table:NAME for a source.",
     .options = events_options,
     .ops = "events.list",
     .run = cli_events},
    {.name = "read",
     .arguments = "PROJECTION [KEY]",
     .doc = "show the read models of a projection",
     .details = "Exits with status 1 if KEY has no read model. With "
                "--materialize, exits with status 3 if the stored read model "
                "does not match its messages. --at and --history replay the "
                "events of KEY with the current handlers, and write nothing.",
     .options = read_options,
     .min_args = 1,
     .max_args = 2,
     .ops = "read-models.list",
     .run = cli_read},
    {.name = "query",
     .arguments = "NAME [JSON]",
     .doc = "run a declared query",
     .details = "JSON is an object with the query's arguments.",
     .options = no_options,
     .min_args = 1,
     .max_args = 2,
     .ops = "queries.run",
     .run = cli_query},
    {.name = "copy",
     .arguments = "--to URL",
     .doc = "move a stopped installation to another database",
     .details = "Copies Moontide's tables and those of the scripts, with all "
                "positions and ids, and verifies them. No host starts on an "
                "unfinished copy; run the command again to finish it. "
                "Afterwards, never run a host on the source; --mark-source "
                "prevents that.",
     .options = copy_options,
     .run = cli_copy},
    {.name = "archive",
     .arguments = "",
     .doc = "move closed streams to a file, or restore them",
     .details =
         "Writes the streams to a new file, verifies it, and then deletes "
         "their events in small transactions, while hosts run. The file "
         "is then their only copy. If interrupted, run the command again "
         "to finish.",
     .options = no_options,
     .ops = "archive.run",
     .run = cli_archive},
    {.name = "close",
     .arguments = "AGGREGATE ID",
     .doc = "close a stream for good",
     .details = "Appends stream.Closed, after which every append to the stream "
                "is refused. The aggregate must declare closes = true. Exits "
                "with status 1 if the stream has no events.",
     .options = no_options,
     .min_args = 2,
     .max_args = 2,
     .ops = "aggregates.close",
     .run = cli_close},
    {.name = "state",
     .arguments = "AGGREGATE ID",
     .doc = "show the state of an aggregate",
     .details = "Loads the state that the next command would see, and writes "
                "nothing. Exits with status 1 if the aggregate has no events.",
     .options = no_options,
     .min_args = 2,
     .max_args = 2,
     .ops = "aggregates.show",
     .run = cli_state},
    {.name = "status",
     .arguments = "[CONSUMER]",
     .doc = "show problems, topics and consumers",
     .options = status_options,
     .max_args = 1,
     .run = cli_status},
    {.name = "pause",
     .arguments = "CONSUMER",
     .doc = "pause a consumer until it is resumed",
     .details = "Running hosts finish the current batch. A halted consumer "
                "stays halted.",
     .options = no_options,
     .min_args = 1,
     .max_args = 1,
     .ops = "consumers.pause",
     .run = cli_pause},
    {.name = "resume",
     .arguments = "CONSUMER",
     .doc = "resume a paused or halted consumer",
     .details = "If a message halted the consumer, it is retried with its "
                "attempts reset. Other halt reasons require --accept (exit "
                "status 3 without it). --accept also deploys the local files "
                "if they are new.",
     .options = no_options,
     .min_args = 1,
     .max_args = 1,
     .ops = "consumers.resume",
     .run = cli_resume},
    {.name = "seek",
     .arguments = "CONSUMER POSITION",
     .doc = "move a paused or halted consumer to another position",
     .details = "After `resume`, the consumer continues after POSITION. Moving "
                "forward skips messages and marks it as incomplete. Moving "
                "backward repeats messages. It is refused (exit status 3) for "
                "a projection, "
                "and for a saga unless its source was restored from a backup.",
     .options = no_options,
     .min_args = 2,
     .max_args = 2,
     .ops = "consumers.seek",
     .run = cli_seek},
    {.name = "discard-missed",
     .arguments = "CONSUMER",
     .doc = "forget the events that a consumer has passed without a handler",
     .details = "Those events otherwise become dead letters when the handler "
                "returns. Run it before that deployment, because existing dead "
                "letters stay. Later events are still recorded.",
     .options = no_options,
     .min_args = 1,
     .max_args = 1,
     .ops = "consumers.discard-missed",
     .run = cli_discard_missed},
    {.name = "diff",
     .arguments = "PROJECTION",
     .doc = "show how the scripts on disk would change a projection",
     .details = "Replays the history into scratch tables, up to the "
                "projection's checkpoints, and compares the result with the "
                "stored rows. It changes nothing and can run beside a host. "
                "The exit status is 2 if rows differ or handlers fail.",
     .options = no_options,
     .min_args = 1,
     .max_args = 1,
     .ops = "projections.diff",
     .run = cli_diff},
    {.name = "forget",
     .arguments = "[SUBJECT]",
     .doc = "erase a person's data from events and their copies",
     .details =
         "SUBJECT is TAG=VALUE, such as customer=C-17. The command "
         "replaces the members that event types declare as `personal`, "
         "updates the read models, and erases the rows that stem from those "
         "events. It "
         "then searches all tables, and reports the copies that remain. It can "
         "run beside a host, and cannot be undone. If "
         "there are obstacles, nothing changes and the exit status is 3.",
     .options = forget_options,
     .max_args = 1,
     .ops = "subjects.forget",
     .run = cli_forget},
    {.name = "rebuild",
     .arguments = "CONSUMER",
     .doc = "rebuild a projection by replaying its events",
     .details =
         "Deploys the local files if they are new. Running hosts then replay "
         "the events. A keyed projection of Moontide's own topics is rebuilt "
         "in a second table if possible, and any other in place. A "
         "sql_projection needs `reset`; in place, its missing tables "
         "are created, and existing tables are not altered. --key and "
         "--keys-from rebuild some read models in one transaction and need no "
         "host.",
     .options = rebuild_options,
     .min_args = 1,
     .max_args = 1,
     .ops = "consumers.rebuild",
     .run = cli_rebuild},
    {.name = "dead-letters",
     .arguments = "[ACTION] [ID]",
     .doc = "inspect, retry, delete or debug failed messages",
     .details =
         "`list` (the default) prints failed messages, and `show` adds "
         "their payloads and stack traces. "
         "ID is a position, message id or row id. Messages that only "
         "wait for a failed message are selected only by ID or "
         "--status. `retry` resets the attempts, and `delete` skips "
         "messages permanently. Both need ID, a filter or --all. "
         "`export ID` prints a spec that reproduces the failure. "
         "`debug ID` steps through the handler in a scratch database, and "
         "changes nothing.",
     .options = dead_letters_options,
     .max_args = 2,
     .words = dead_letters_words,
     .ops = "dead-letters",
     .run = cli_dead_letters},
    {.name = "jobs",
     .arguments = "[ACTION] [ID|LISTENER]",
     .doc = "inspect, retry, pause or replay the jobs of deferred listeners",
     .details =
         "`list` (the default) prints unfinished jobs, `show` one job with its "
         "event, and `counts` the totals per listener. `retry` and `delete` "
         "act on job ID, or on the failed jobs that a filter or --all selects. "
         "`pause` and `resume` stop and continue the jobs of LISTENER. "
         "`events` prints the stored events of one --type. "
         "`replay` delivers recorded events to LISTENER. After a typed event "
         "has changed, `migration` prints SQL for its tables, and `check` "
         "reads all waiting jobs with the new declaration; both use the local "
         "files.",
     .options = no_options,
     .max_args = 2,
     .words = jobs_words,
     .ops = "jobs",
     .run = cli_jobs},
    {.name = "job-requests",
     .arguments = "[list|show|retry|delete] [ID]",
     .doc = "manage the jobs that were requested in SQL",
     .details =
         "Lists the requests that have not become jobs, in order of arrival. A "
         "failed or blocked request is a dead letter. `show` prints one with "
         "its payload, and `retry` makes dead letters pending again. `retry` "
         "and `delete` need ID, a filter or --all. `delete` includes pending "
         "requests only with ID or --status pending.",
     .options = no_options,
     .max_args = 2,
     .words = job_requests_words,
     .ops = "job-requests",
     .run = cli_job_requests},
    {.name = "schedules",
     .arguments = "[list|pause|resume|run|delete] [NAME]",
     .doc = "list, pause or run schedules",
     .details =
         "Lists the schedules with their next due times in UTC. `pause` stops "
         "one on all hosts. After `resume`, its `missed` key applies to the "
         "times that have passed. `run` emits an extra event now. `delete` "
         "removes a schedule that the scripts no longer declare.",
     .options = no_options,
     .max_args = 2,
     .words = schedules_words,
     .ops = "schedules",
     .run = cli_schedules},
    {.name = "outbox",
     .arguments = "[list|show|retry|delete|pause|resume] [ID|PUBLISHER]",
     .doc = "manage outgoing messages and publishers",
     .details = "Lists messages in staging order. ID is a message id or row "
                "id; `show` adds the payload. `retry` makes parked messages "
                "pending again. `delete` deletes parked messages, or those "
                "with --status. Both need ID, --publisher, --type or --all. "
                "`pause` and `resume` stop and continue sending to PUBLISHER.",
     .options = no_options,
     .max_args = 2,
     .words = outbox_words,
     .ops = "outbox",
     .run = cli_outbox},
    {.name = "inbox",
     .arguments = "[list|show|retry|delete] [ID] | pause|resume NAME",
     .doc = "pause an inbox, or manage the messages that it refused",
     .details = "Lists the dead letters of inboxes in order of arrival. `show` "
                "prints one with its headers and body. `retry` passes them "
                "through their inbox again, with the current scripts and "
                "settings. `retry` and `delete` need ID, --inbox or --all. "
                "`pause` stops an inbox on all hosts until `resume`; its "
                "messages wait in the broker.",
     .options = no_options,
     .max_args = 2,
     .words = inbox_words,
     .ops = "inbox",
     .run = cli_inbox},
    {.name = "sagas",
     .arguments =
         "[list|show|retry|confirm|cancel|resolve|delete] [TYPE [ID [STEP]]]",
     .doc = "inspect, repair, cancel or delete sagas",
     .details =
         "TYPE is the name of a saga declaration, and ID identifies one saga. "
         "`show` prints its state, deadlines and steps. `retry` resends the "
         "pending command or compensation with the same id. `confirm` marks it "
         "as done for STEP. `cancel` compensates the steps and ends the saga, "
         "unless its pivot was sent. The host that owns the saga, or the next "
         "host to start, executes these three. `resolve` records that a person "
         "has settled a saga's problems, such as a second success. `delete` "
         "removes a saga with "
         "its deadlines and steps, but keeps its outbox messages; an active or "
         "unresolved "
         "saga requires --force. In place of ID, `retry`, `cancel`, `resolve` "
         "and "
         "`delete` take filters or --all, and exit with status 3 if any saga "
         "was refused. Completed sagas are kept for sagas.keep.",
     .options = sagas_options,
     .max_args = 4,
     .words = sagas_words,
     .ops = "sagas",
     .run = cli_sagas},
    {.name = "deadlines",
     .arguments = "[list|show|fire|retry|delete] [SAGA [ID [NAME]]]",
     .doc = "inspect, fire, retry or delete saga deadlines",
     .details =
         "SAGA is a saga type or a deadline's row id, and ID is a saga id. "
         "`fire` makes deadlines due now; the host that owns the saga, or the "
         "next host to start, fires them. `retry` resets the attempts of "
         "failed and dead deadlines. `delete` removes deadlines without firing "
         "them. All three need a filter or --all, and commit 1,000 rows at a "
         "time. If interrupted, run the command again to finish.",
     .options = no_options,
     .max_args = 4,
     .words = deadlines_words,
     .ops = "deadlines",
     .run = cli_deadlines},
    {.name = "tags",
     .arguments = "[list|index|prune]",
     .doc = "show, finish or prune the index of tags",
     .details =
         "`index` stores the declared tags and indexes the existing events, as "
         "a running host does. It continues after an interruption. `prune` "
         "stops indexing the tags that the scripts no longer declare.",
     .options = no_options,
     .max_args = 1,
     .words = tags_words,
     .ops = "tags",
     .run = cli_tags},
    {.name = "topics",
     .arguments = "[list|off] [TOPIC]",
     .doc = "list or switch off read model topics",
     .details = "TOPIC is read-model:NAME, or the projection's name. `off` "
                "switches it off and deletes its messages, even while hosts "
                "run. It is refused (3) while a consumer is subscribed to it, "
                "or the scripts would switch it on again.",
     .options = no_options,
     .max_args = 2,
     .words = topics_words,
     .ops = "topics",
     .run = cli_topics},
    {.name = "unsubscribe",
     .arguments = "CONSUMER",
     .doc = "remove a consumer's progress from the database",
     .details = "Removes the consumer's skips, undelivered messages, "
                "checkpoints and registration, but keeps its derived data. A "
                "consumer that the scripts declare (with --source: for that "
                "topic) must be paused first.",
     .options = no_options,
     .min_args = 1,
     .max_args = 1,
     .ops = "consumers.unsubscribe",
     .run = cli_unsubscribe},
    {.name = "deploy",
     .arguments = "",
     .doc = "make the local files the current release of all hosts",
     .details =
         "Needs only the database, and runs no handler. It prints the plan's "
         "findings, switches the release, and waits until every live host runs "
         "it. A host that is silent or stands by is named in a warning. Exits "
         "with status 78 if the scripts are invalid, 3 if the deployment is "
         "refused, and 75 if a live host has not switched in time.",
     .options = deploy_options,
     .run = cli_deploy},
    {.name = "rollback",
     .arguments = "[RELEASE]",
     .doc = "make an earlier release the current one",
     .details =
         "RELEASE is a deployment's number or the beginning of a digest, as "
         "`moontide releases` lists them. The default is the release before "
         "the current one, and each further rollback goes one release further "
         "back. It needs no files. The plan, the output and the exit status "
         "are those of `moontide deploy`.",
     .options = deploy_options,
     .max_args = 1,
     .flags = CLI_DIGESTS,
     .run = cli_rollback},
    {.name = "releases",
     .arguments = "[list|show|diff] [RELEASE [FILE]]",
     .doc = "list the deployments, or show the files of a release",
     .details = "`list` (the default) prints the deployments, newest first. "
                "`show` lists the files of RELEASE, or prints FILE. `diff` "
                "compares RELEASE with the release before it. RELEASE is a "
                "deployment's number or the beginning of a digest; the default "
                "is the current release.",
     .options = no_options,
     .max_args = 3,
     .flags = CLI_DIGESTS,
     .words = releases_words,
     .ops = "releases",
     .run = cli_releases},
    {.name = "reload",
     .arguments = "",
     .doc = "make the files of this machine's hosts the current release",
     .details =
         "Asks every host of the application on this machine to deploy its "
         "files, as SIGHUP does, and waits for the result. "
         "All other hosts follow. If the scripts are invalid (exit status 78) "
         "or refused (3), the current release keeps running. "
         "Exits with status 69 if no host is running. Files of an earlier "
         "release need --accept while a live host has the current "
         "files, or if `deploy` or `rollback` chose the current release.",
     .options = no_options,
     .ops = "scripts.reload",
     .run = cli_reload},
    {.name = "test",
     .arguments = "[ARGS]",
     .doc = "run the specs with busted and the host's Lua runtime",
     .details =
         "Other ARGS are passed to busted; the default path is spec/. Put "
         "other global options before `test`. The exit status is busted's, "
         "and finding no tests is a failure.",
     .options = test_options,
     .max_args = CLI_MANY,
     .flags = CLI_PASS_THROUGH,
     .run = cli_test},
    {.name = "console",
     .arguments = "",
     .doc = "open a Lua prompt with the application loaded",
     .options = no_options,
     .run = cli_console},
    {.name = "completion",
     .arguments = "bash|zsh|fish",
     .doc = "print a shell completion script",
     .options = no_options,
     .min_args = 1,
     .max_args = 1,
     .words = shells,
     .run = cli_completion},
    {.name = "help",
     .arguments = "[SUBCOMMAND]",
     .doc = "show help for the program or a subcommand",
     .options = no_options,
     .max_args = 1,
     .run = cli_help},
    {.name = "lua",
     .arguments = "FILE [ARGS]",
     .doc = "run a Lua file with the host's Lua runtime",
     .options = no_options,
     .min_args = 1,
     .max_args = CLI_MANY,
     .flags = CLI_PASS_THROUGH | CLI_HIDDEN,
     .run = cli_lua},
    {.name = "worker",
     .arguments = "",
     .doc = "internal process started by `run`",
     .options = worker_options,
     .flags = CLI_HIDDEN,
     .run = cli_worker},
    {.name = "load",
     .arguments = "",
     .doc = "internal process started by `run`",
     .options = load_options,
     .flags = CLI_HIDDEN,
     .run = cli_load},
    {.name = "http",
     .arguments = "",
     .doc = "the HTTP server that `run` starts",
     .options = load_options,
     .flags = CLI_HIDDEN,
     .run = cli_http},
    {.name = NULL},
};
