---@meta moontide

-- Annotations for editors, and the source of docs/reference/lua-*.md. A host never loads this file.

--- The members of `require "moontide"`, other than the declarations.
---@class moontide
local moontide = {}

--- An event passed to a handler. It is valid only during the call.
---@class moontide.Event
---@field id string UUID, lower case
---@field type string the event type, such as "book.Lent"
---@field revision integer payload revision; the newest one if the event type is declared
---@field part integer 1, or the number of the part of an event that was split
---@field payload any decoded when it is first read
---@field metadata table? decoded when it is first read
---@field position integer position in the topic
---@field topic string the log that the event was read from
---@field key string the aggregate id, or the key of a captured event or read model
---@field occurred_at string RFC 3339 in UTC
---@field aggregate_type string the type of the event's stream
---@field aggregate_id string the id of the event's stream
---@field sequence integer sequence number in the stream, from 0
---@field leaves boolean only for read-model.Retracted: the read model was deleted or no longer has this key
local Event = {} -- luacheck: ignore 241

--- Returns a plain table with every field, which remains valid after the call.
---@return table
function Event:copy() end

--- Writes a log line with the consumer, topic, position and message id. Call these functions with a dot.
---@class moontide.Log
local Log = {} -- luacheck: ignore 241

--- Logs at the level `debug`, with up to 32 fields.
---@param text string
---@param fields? table<string, any>
function Log.debug(text, fields) end

--- Logs at the level `info`.
---@param text string
---@param fields? table<string, any>
function Log.info(text, fields) end

--- Logs at the level `warn`.
---@param text string
---@param fields? table<string, any>
function Log.warn(text, fields) end

--- Logs at the level `error`. The handler continues.
---@param text string
---@param fields? table<string, any>
function Log.error(text, fields) end

--- SQL text, or one text per dialect.
---@alias moontide.Sql string | { sqlite?: string, postgres?: string, mysql?: string }

--- The value of a SQL parameter. Both nil and `moontide.null` are NULL.
---@alias moontide.Parameter nil | boolean | number | string | ffi.cdata* | lightuserdata | moontide.Bytes

--- The values of a row, by column name.
---@alias moontide.Row table<string, any>

--- The context of a handler call. It is valid only during the call.
---@class moontide.Ctx
---@field key string? the key that the handler is called for
---@field partition integer the key's partition, from 0
---@field attempt integer the number of this attempt, from 1
---@field replaying boolean true during the replay of a rebuild, and in `reset`
---@field delivery_id string? listeners and sagas only: a UUID that is the same on every attempt
---@field call_id string? in a saga's compensation: the id of the call or command that it undoes
---@field dialect "sqlite" | "postgres" | "mysql" | "h2" | "hsqldb" "mysql" includes MariaDB
---@field log moontide.Log writes log lines
local Ctx = {} -- luacheck: ignore 241

--- Runs a query and returns its rows; costs a round trip. NULL is nil; integers beyond 2^53 are int64.
---@param sql moontide.Sql parameters are `?`, a literal question mark is `??`
---@param ... moontide.Parameter
---@return moontide.Row[]
function Ctx:query(sql, ...) end

--- Queues a statement. An error fails the message and reports this line.
---@param sql moontide.Sql
---@param ... moontide.Parameter
function Ctx:execute(sql, ...) end

--- Runs a statement immediately and returns the row count; costs a round trip.
---@param sql moontide.Sql
---@param ... moontide.Parameter
---@return integer
function Ctx:update(sql, ...) end

--- Inserts a row, or updates the row with these keys. Upserts are sent in bulk.
---@param table string
---@param keys table<string, moontide.Parameter>
---@param values? table<string, moontide.Parameter | moontide.Add>
function Ctx:upsert(table, keys, values) end

--- Runs fn in a savepoint, so that the handler can continue after a SQL error. If fn fails,
--- its writes, events and messages are undone.
---@param fn fun(): any
---@return boolean ok, any ... the results of fn, or the error message
function Ctx:try(fn) end

--- Returns the event's time in projections, and the host's time in listeners and sagas.
---@return string
function Ctx:now() end

---@class moontide.EmitOptions
---@field key? string the ordering key
---@field id? string a UUID, or any text that identifies the event
---@field metadata? table correlation_id and causation_id are added
---@field revision? integer the revision of the payload
---@field occurred_at? string RFC 3339
---@field after? number | string job payloads: delays the jobs
---@field at? string job payloads: the due time of the jobs, RFC 3339
---@field unique? string job payloads: keeps a listener's waiting job with this text
---@field replace? boolean with `unique`: replaces the waiting job instead
---@field priority? integer job payloads: -100 to 100; a lower number starts first

--- Emits a captured event, or a job payload that starts jobs, in the current transaction. Listeners and sagas only.
---@param type string
---@param payload? any
---@param options? moontide.EmitOptions
function Ctx:emit(type, payload, options) end

--- Deletes the waiting jobs with this unique text in the current transaction. Listeners and sagas only.
---@param unique string
function Ctx:cancel_jobs(unique) end

--- Returns the state of a read model, or nil. Listeners and sagas only.
---@param projection string
---@param key string
---@param options? { wait?: boolean } with `wait = false`, takes the row as it is
---@return table?
function Ctx:read(projection, key, options) end

--- Returns an aggregate's state as its next command would see it, or nil if its stream has no events.
---@param aggregate string
---@param id string
---@return table?
function Ctx:state(aggregate, id) end

---@class moontide.DispatchOptions
---@field metadata? table passed to the command
---@field command_id? string makes the command idempotent
---@field events? boolean false: return true in place of the events

--- Runs a command in the current transaction. Returns its events, or nil, reason and details
--- if it is rejected. With `events = false`, it returns true in place of the events. Listeners and sagas only.
---@param aggregate string
---@param id string
---@param command string
---@param args? any
---@param options? moontide.DispatchOptions
---@return table[]? events, string? reason, any details
---@overload fun(self: table, decision: string, args?: table, options?: table): table[]?, string?, any
function Ctx:dispatch(aggregate, id, command, args, options) end

--- Repeating an id with the same content queues one message. Repeating it with different
--- content is an error.
---@class moontide.PublishOptions
---@field id? string a UUID, or any text that identifies the message
---@field after? number | string delays the message
---@field at? string the due time, RFC 3339
---@field headers? table<string, string> additional headers, by name
---@field ordering_key? string orders messages; default: the event's aggregate id, or a deadline's saga id
---@field tenant_id? string UUID
---@field execution_id? string UUID
---@field traceparent? string defaults to that in the event's metadata

--- Queues a message for a declared publisher in the current transaction. Listeners and sagas
--- only.
---@param publisher string
---@param type string
---@param payload? any
---@param options? moontide.PublishOptions
function Ctx:publish(publisher, type, payload, options) end

---@class moontide.HttpRequest
---@field url string its host must be in the setting `http.allow`
---@field method? string default "POST" with a body, else "GET"
---@field path? (string|number|boolean)[] segments that are encoded and added to the URL
---@field query? table<string, string|number|boolean> values that are encoded and added to the URL
---@field headers? table<string, string|number|boolean> they replace default headers, and "" removes one
---@field secret_headers? table<string, string> the values are keys of the setting `secrets`
---@field bearer? string a key of the setting `secrets`
---@field json? any the body, encoded as JSON
---@field form? table<string, string|number|boolean> the body, encoded as a form
---@field body? string the body, sent as it is
---@field timeout? number | string for the whole request; default: the setting `http.timeout`
---@field check? boolean false: do not raise for a status other than 2xx

---@class moontide.HttpResponse
---@field status integer
---@field ok boolean whether the status is 2xx
---@field headers table<string, string> names in lower case
---@field body string
---@field json any nil unless the body is JSON
---@field json_error? string why there is no `json`

--- Calls a service. The handler runs again from its start when the response arrives. Listeners and calls only.
---@param request moontide.HttpRequest
---@return moontide.HttpResponse
function Ctx:http(request) end

--- Answers the request or saga step that an inbox stored as this event.
---@param type string
---@param payload? any
---@param options? { to?: string, request?: table } `request`: the saved metadata of an earlier event
function Ctx:reply(type, payload, options) end

--- The result of a function of `moontide.types`, such as `t.text()`.
---@class moontide.Type

--- The result of a function such as `moontide.projection`. A script returns one, or a list of them.
---@class moontide.Declaration

--- The result of `moontide.add`.
---@class moontide.Add

--- The result of `moontide.bytes`.
---@class moontide.Bytes

--- One key, a list of keys, or nil to skip the event.
---@alias moontide.Key string | integer | (string | integer)[] | lightuserdata | nil

--- Changes the state in place, or returns a new state or `moontide.delete`.
---@alias moontide.StateHandler fun(state: table, event: moontide.Event, ctx: moontide.Ctx): table | userdata | nil
---@alias moontide.SqlHandler fun(event: moontide.Event, ctx: moontide.Ctx)

--- Durations are seconds or text like "250ms".
---@class moontide.Retry
---@field attempts? integer including the first
---@field delay? number | string before the second attempt
---@field factor? number the multiplier for each further delay
---@field max_delay? number | string the longest delay
---@field jitter? number the fraction by which a delay varies, from 0 to 1

---@class moontide.Failure
---@field reason string class, message and script line
---@field class string such as "error", "sql" or "timeout"
---@field permanent boolean whether the error is one that is not retried
---@field attempts integer

---@class moontide.JobFailure
---@field reason string class, message and script line
---@field class string
---@field attempts integer

---@alias moontide.OnErrorWord "halt" | "dead_letter_key" | "dead_letter" | "skip"
---@alias moontide.OnErrorFunction fun(event: moontide.Event, failure: moontide.Failure): moontide.OnErrorWord
---@alias moontide.OnError moontide.OnErrorWord | moontide.OnErrorFunction

--- A topic: "event-store" (the default), "event-capture", or "read-model:NAME" for the
--- read models of a projection, whose messages are "read-model.Changed" (payload: the
--- state) and "read-model.Deleted" (payload: the last state). "table:NAME" reads a moontide.source.
---@alias moontide.Source "event-store" | "event-capture" | string

---@class moontide.ProjectionSpec
---@field retry? moontide.Retry the attempts and their delays; default: the setting `retry`
---@field on_error? moontide.OnError the policy after the last attempt; default: the setting `on_error`
---@field source? moontide.Source | moontide.Source[] the topics to read; default "event-store"
---@field aggregates? string[] aggregate types; default: all
---@field revision? integer raise it to request a rebuild
---@field renamed_from? string | string[] former names whose progress and data it takes over
---@field on_change? "continue"|"rebuild"|"side-by-side" replaces the rebuild that follows every change
---@field on_missing_history? "halt" | "continue" the policy if unread messages were deleted
---@field distribution? "partitions" | "single-owner" share the partitions, or keep them on one worker
---@field key? fun(event: moontide.Event): moontide.Key, ... default: the message's key
---@field fields? table<string, moontide.Type> columns of the query table
---@field initial? fun(key: string): table returns the state of a new key; default {}
---@field table? string name of the query table
---@field topic? boolean write changes to "read-model:NAME" even without a declared reader
---@field changes? "last" | "every" write the last state per transaction, or every state
---@field on table<string, moontide.StateHandler> handlers by event type; "*" receives all other types

---@class moontide.SqlProjectionSpec
---@field retry? moontide.Retry the attempts and their delays; default: the setting `retry`
---@field on_error? moontide.OnError the policy after the last attempt; default: the setting `on_error`
---@field source? moontide.Source | moontide.Source[] the topics to read; default "event-store"
---@field aggregates? string[] the aggregate types to read; default: all
---@field revision? integer raise it to request a rebuild
---@field renamed_from? string | string[] former names whose progress and data it takes over
---@field on_change? "continue"|"rebuild"|"side-by-side" without it, a change needs a rebuild or `--accept`
---@field on_missing_history? "halt" | "continue" the policy if unread messages were deleted
---@field distribution? "partitions" | "single-owner" share the partitions, or keep them on one worker
---@field key? fun(event: moontide.Event): moontide.Key, ... default: the message's key
---@field tables? moontide.Sql path of a DDL file, or one per dialect
---@field reset? fun(ctx: moontide.Ctx) empties the tables
---@field on table<string, moontide.SqlHandler> handlers by event type; "*" receives all other types

--- Declares a projection that keeps one state per key in a query table.
---@param name string
---@return fun(spec: moontide.ProjectionSpec): moontide.Declaration
function moontide.projection(name) end

--- Declares a projection that writes your own tables through ctx.
---@param name string
---@return fun(spec: moontide.SqlProjectionSpec): moontide.Declaration
function moontide.sql_projection(name) end

---@class moontide.ListenerSpec
---@field delivery? "sync" | "deferred" for job payloads; otherwise `start` is required
---@field concurrency? integer the most handlers that run or wait at once
---@field rate? number | string starts per second, or text like "600/m"
---@field ordered? boolean deferred: one job per key at a time, in order
---@field key_concurrency? integer deferred: the most jobs of one key that run at once
---@field batch? integer deferred: the most jobs in one transaction
---@field priority? integer deferred: a worker serves the listeners with a lower number first
---@field throttle? boolean deferred: status 429 snoozes the job and slows the listener down
---@field on_failed? fun(event: moontide.Event, failure: moontide.JobFailure, ctx: moontide.Ctx) deferred
---@field max_age? number | string deferred: older jobs fail
---@field renamed_from? string | string[] | false former names whose progress or jobs it takes; `false` prevents moves
---@field tables? string | table<string, string> an SQL file that creates its tables
---@field on_rebuild? "ignore" | "handle" whether it gets the states that only a rebuild of its source has changed
---@field start? "now" | "beginning" skip or process the messages that exist at its first start
---@field source? moontide.Source | moontide.Source[] the topics to read; default "event-store"
---@field aggregates? string[] the aggregate types to read; default: all
---@field key? fun(event: moontide.Event): moontide.Key, ... the ordering key
---@field retry? moontide.Retry the attempts and their delays; default: the setting `retry`
---@field on_error? moontide.OnError the policy after the last attempt; default: the setting `on_error`
---@field on_missing_history? "halt" | "continue" the policy if unread messages were deleted
---@field distribution? "partitions" | "single-owner" share the partitions, or keep them on one worker
---@field on table<string, moontide.SqlHandler> handlers by event type; "*" receives all other types

--- Declares a listener. Its database effects happen once per message.
---@param name string
---@return fun(spec: moontide.ListenerSpec): moontide.Declaration
function moontide.listener(name) end

--- The saga passed to a handler.
---@class moontide.Saga
---@field id string the result of the declaration's `id`, as text
---@field state table change it in place or assign a new table
---@field history? moontide.SagaStepRow[] only for a saga with steps
---@field results table<string, any> with steps: what each step's `call` has returned
local Saga = {} -- luacheck: ignore 241

--- Sets a deadline, or moves the one with this name. A deadline set by a deadline handler is
--- due after one second at the earliest.
---@param name string must have a handler in the declaration's `deadlines`
---@param when number | string seconds or "30m" from now, at most ten years, or a time "2027-01-31T12:00:00Z"
---@param payload? any passed to the deadline's handler
function Saga:deadline(name, when, payload) end

--- Cancels a deadline, if it exists.
---@param name string
function Saga:cancel(name) end

--- Lets later events with this value reach the saga. The call fails if another active saga has the value.
---@param name string a key of the saga's `associations`
---@param value string | integer
function Saga:associate(name, value) end

--- Releases a value, if the saga has it.
---@param name string
---@param value string | integer
function Saga:dissociate(name, value) end

---@class moontide.RequestOptions
---@field timeout number | string
---@field reply_to? string the name or destination of one of the receiver's publishers
---@field deadline? string the timeout handler in `deadlines`; by default the request's type

--- Queues a request. Either the reply's handler or the timeout handler will run.
---@param publisher string
---@param type string
---@param payload any
---@param options moontide.RequestOptions
---@return string command_id
function Saga:request(publisher, type, payload, options) end

--- Ends the saga after this handler and deletes its deadlines.
function Saga:complete() end

---@class moontide.Deadline
---@field name string
---@field due_at string RFC 3339
---@field payload any

---@alias moontide.SagaHandler fun(saga: moontide.Saga, event: moontide.Event, ctx: moontide.Ctx)
---@alias moontide.DeadlineHandler fun(saga: moontide.Saga, deadline: moontide.Deadline, ctx: moontide.Ctx)

--- The current state of one round of a step.
---@class moontide.SagaStepRow
---@field step string its name
---@field round integer from 1; a late success starts a new round
---@field state "SENT" | "OVERDUE" | "SUCCEEDED" | "FAILED" | "TIMED_OUT" | "COMPENSATING" | "STUCK" | "COMPENSATED"
---| "SKIPPED" | "REPLACED"
---@field command_id string
---@field compensation_id? string
---@field sends integer how often its command was sent
---@field compensation_sends integer
---@field reason? string why it failed
---@field deadline_at? string RFC 3339: when the reply is overdue
---@field sent_at string
---@field answered_at? string
---@field compensation_sent_at? string
---@field compensated_at? string

---@alias moontide.StepMessage fun(saga: moontide.Saga, event: moontide.Event?, ctx: moontide.Ctx): table

--- Calls a service, in a job. It returns the step's result or `moontide.reject(reason)`. An error is retried.
---@alias moontide.StepCall fun(message: table, ctx: moontide.Ctx): any

---@class moontide.Compensation
---@field command? string type of the message that undoes the step; required without `call`
---@field call? moontide.StepCall in place of `to`, `command` and `succeeds`
---@field concurrency? integer with `call`: the most calls that run at once over all hosts
---@field rate? number | string with `call`: the most attempts that start, such as "10/s"
---@field throttle? boolean with `call`: status 429 slows the calls down
---@field retry? moontide.Retry with `call`: the delays between attempts; default: the saga's
---@field succeeds? string | string[] the reply types that confirm it; required with a publisher
---@field aggregate? string a local aggregate, in place of `to`
---@field id? fun(saga: moontide.Saga): string the aggregate's id
---@field to? string publisher; default: the step's
---@field timeout? number | string default: the step's timeout
---@field message? moontide.StepMessage returns the payload

---@class moontide.Step
---@field name string unique within the saga, and part of the command's id
---@field to? string publisher
---@field aggregate? string a local aggregate, in place of `to`
---@field id? fun(saga: moontide.Saga): string the aggregate's id
---@field command? string type of the message; required without `call`
---@field call? moontide.StepCall in place of `to`, `command` and the reply types
---@field concurrency? integer with `call`: the most calls that run at once over all hosts
---@field rate? number | string with `call`: the most attempts that start, such as "10/s"
---@field throttle? boolean with `call`: status 429 slows the calls down
---@field retry? moontide.Retry with `call`: the delays between attempts; default: the saga's
---@field message? moontide.StepMessage returns the payload
---@field succeeds? string | string[] success reply types; if omitted, the step is done once queued
---@field fails? string | string[] failure reply types
---@field timeout? number | string how long to wait for a reply
---@field compensate? moontide.Compensation | false how to undo the step; required before the pivot
---@field pivot? boolean nothing is undone once it has succeeded
---@field when? fun(saga: moontide.Saga, event?: moontide.Event): any false or nil skips the step and its compensation
---@field retriable? boolean after the pivot: sent until it succeeds

--- A second id by which events find a saga.
---@class moontide.Association
---@field value fun(event: moontide.Event): moontide.Key
---@field events string[] types that use this association instead of `id`
---@field unknown? "wait" | "ignore" the policy for a value that no saga has; default "wait"
---@field stored_as? string the first name of a renamed association

---@class moontide.SagaSpec
---@field renamed_from? string | string[] | false former names whose work it continues; `false` prevents moves
---@field revision? integer the newest revision of the state; default 0
---@field upcast? table<integer, moontide.UpcastStep> converts older states; keyed by the revision to convert from
---@field associations? table<string, moontide.Association> second ids by which events find the saga, by name
---@field id fun(event: moontide.Event): moontide.Key, ... selects the saga for an event
---@field starts string[] types that start a saga
---@field on? table<string, moontide.SagaHandler> required without steps
---@field steps? moontide.Step[] sent in order, and compensated in reverse after a failure
---@field cancels? string | string[] with steps: types that cancel the saga, unless its pivot was sent
---@field on_cancel_refused? fun(saga: moontide.Saga, event: moontide.Event?, ctx: moontide.Ctx) if that is too late
---@field on_end? fun(saga: moontide.Saga, outcome: "Completed" | "Cancelled", ctx: moontide.Ctx) with steps
---@field deadlines? table<string, moontide.DeadlineHandler> handlers by deadline name
---@field initial? fun(id: string): table returns the state of a new saga; default {}
---@field restart? boolean whether a start event begins a new saga after the previous one has completed
---@field unknown? "ignore" | "dead_letter" | "error" the policy for events without a saga
---@field on_rebuild? "ignore" | "handle" whether it gets the states that only a rebuild of its source has changed
---@field start? "now" | "beginning" where the first run starts reading; default "beginning"
---@field source? moontide.Source | moontide.Source[] the topics to read; default "event-store"
---@field aggregates? string[] the aggregate types to read; default: all
---@field retry? moontide.Retry the attempts and their delays; default: the setting `retry`
---@field on_error? moontide.OnError the policy after the last attempt; default: the setting `on_error`
---@field on_missing_history? "halt" | "continue" the policy if unread messages were deleted
---@field distribution? "partitions" | "single-owner" share the partitions, or keep them on one worker

--- Declares a saga, which keeps state per id and causes effects.
---@param name string
---@return fun(spec: moontide.SagaSpec): moontide.Declaration
function moontide.saga(name) end

---@class moontide.OutgoingMessage
---@field id string
---@field source string
---@field type string
---@field key? string
---@field payload any
---@field body string the payload as JSON text, or its bytes
---@field content_type? string from another program's outbox; `payload` is nil unless this type is JSON
---@field headers? table<string, string> the message's own headers, if it has any
---@field metadata? table
---@field revision? integer
---@field occurred_at? string
---@field traceparent? string
---@field correlation_id? string
---@field causation_id? string
---@field tenant_id? string
---@field execution_id? string
---@field resend integer how often a saga has sent this command before

---@class moontide.PublisherSpec
---@field to string | fun(message: moontide.OutgoingMessage): any, string? # "kafka:TOPIC", a URL, "stdout:" ...
---@field broker? string a key of the setting `brokers`; defaults to the scheme
---@field secret? string a key of the setting `secrets`; signs webhooks
---@field exchange? string RabbitMQ only
---@field timeout? number | string how long to wait for a confirmation; default "10s"
---@field retry? moontide.Retry the attempts and their delays; default: the setting `retry`
---@field on_park? "hold" | "continue" whether a key continues after a parked message; default "hold"
---@field source? string the CloudEvents source
---@field headers? table<string, string> values may have placeholders such as {id}
---@field ordering_key? "aggregate" | "key" the default ordering key of ctx:publish
---@field relay? boolean false: another program sends the queued messages

--- The result of a route's `map`.
---@class moontide.RoutedMessage
---@field type string
---@field payload? any
---@field metadata? table
---@field revision? integer
---@field headers? table<string, string>

--- Declares a destination for ctx:publish.
---@param name string
---@return fun(spec: moontide.PublisherSpec): moontide.Declaration
function moontide.publisher(name) end

---@class moontide.InboxEvent
---@field id? string | integer
---@field source? string
---@field type? string
---@field key? string | integer
---@field revision? integer
---@field occurred_at? string
---@field payload? any
---@field metadata? table

---@class moontide.InboxMessage: moontide.InboxEvent
---@field headers table<string, string> with lower-case names
---@field body string
---@field position? string the place in the broker
---@field payload_error? string why `payload` is nil although there is a body
---@field decompressed? string the content of a gzip body
---@field fields? table<string, string> the fields of a Redis entry
---@field tombstone? true a Kafka record without a value

---@class moontide.InboxSpec
---@field renamed_from? string | string[] | false former names whose work it continues; `false` marks it as new
---@field from string "kafka:TOPIC", "amqp:QUEUE", "nats:SUBJECT", "redis:STREAM" or "http:"
---@field aggregate? string without it, events are captured
---@field map? fun(message: moontide.InboxMessage): moontide.InboxEvent? converts or filters messages
---@field broker? string a key of the setting `brokers`; defaults to the scheme
---@field group? string the consumer group or durable consumer; default "moontide-NAME"
---@field id_header? string the header that holds the message id
---@field secret? string a key of the setting `secrets`; verifies webhooks
---@field signature? "standard" | "svix" | "github" | "stripe" | "shopify" how the sender signs webhooks
---@field reply_to? string the publisher for replies to messages without a reply address

--- Stores each received message once, as an event.
---@param name string
---@return fun(spec: moontide.InboxSpec): moontide.Declaration
function moontide.inbox(name) end

---@class moontide.ScheduleSpec
---@field cron? string five fields, such as "0 3 * * *", or a word such as "@daily"
---@field zone? string the time zone of `cron`; default "UTC"
---@field every? string|integer instead of `cron`: an interval in whole seconds, such as "5m"
---@field emit string the event type
---@field payload? table default {}
---@field key? string default: the schedule's name
---@field missed? "once"|"all"|"skip" the events for due times that passed while no host fired them
---@field overlap? "allow"|"skip" whether a due time has an event while the previous event has unfinished jobs
---@field renamed_from? string the previous name, whose due times and pause this schedule takes over

--- Emits one event for each due time, over all hosts.
---@param name string
---@return fun(spec: moontide.ScheduleSpec): moontide.Declaration
function moontide.schedule(name) end

---@class moontide.QuerySpec
---@field sql string | table<string, string> a SELECT with `:name` parameters, or one per dialect
---@field fields table<string, moontide.Type> the columns that the query returns
---@field args? table<string, moontide.Type> the types of the parameters
---@field reads? string[] the projections and listeners that `wait` waits for, besides those whose tables `sql` names
---@field max_rows? integer default 1000
---@field time_limit? number | string default `limits.time`

--- Declares a read-only SQL query, which HTTP clients can run.
---@param name string
---@return fun(spec: moontide.QuerySpec): moontide.Declaration
function moontide.query(name) end

---@class moontide.RouteSpec
---@field renamed_from? string | string[] | false former names whose work it continues; `false` prevents moves
---@field to string a publisher
---@field start "now" | "beginning" skip or forward the messages that exist at its first start
---@field source? string the topic to read; default "event-store"
---@field aggregates? string[] the aggregate types to read; default: all
---@field types? string[] the event types to forward; default: all
---@field key? fun(event: moontide.Event): string | integer | nil returns the ordering key, or nil to skip the event
---@field message_source? string the CloudEvents source
---@field headers? table<string, string> values may have placeholders such as {id}
---@field map? fun(event: moontide.Event): moontide.RoutedMessage? converts the event, or returns nil to skip it
---@field retry? moontide.Retry the attempts and their delays; default: the publisher's
---@field on_error? "halt" | "dead_letter_key" | "dead_letter" | "skip" | function the policy after the last attempt
---@field on_missing_history? "halt" | "continue" the policy if unread messages were deleted
---@field distribution? "partitions" | "single-owner" share the partitions, or keep them on one worker

--- Forwards a topic to a publisher without queuing rows.
---@param name string
---@return fun(spec: moontide.RouteSpec): moontide.Declaration
function moontide.route(name) end

---@class moontide.OutboxSpec
---@field renamed_from? string | string[] former names whose work it continues
---@field collection? string a MongoDB collection, instead of `table` and `layout`
---@field broker? string with `collection`: an entry of `brokers`
---@field checkpoint? string with `collection`: the collection of clock marks
---@field table? string "TABLE" or "SCHEMA.TABLE"
---@field layout? "status" | "sent_at" | "debezium" the kind of table, which determines its columns
---@field columns? table<string, string | false> the table's names for columns of the layout; false if absent
---@field statuses? table<"pending" | "processing" | "published" | "parked", string | integer> the table's values
---@field source? string the CloudEvents source
---@field content_type? string the media type of the payloads; default "application/json"
---@field sent_as? "seconds" | "milliseconds" | "flag" the meaning of a numeric `sent_at` or `published_at`
---@field to string | table<string, string> a publisher, or publishers by route

--- Relays an outbox that another program writes.
---@param name string
---@return fun(spec: moontide.OutboxSpec): moontide.Declaration
function moontide.outbox(name) end

--- A row of a source, with its columns as stored.
---@class moontide.SourceRow
---@field position integer
---@field id? string
---@field key? string
---@field type? string
---@field payload? string
---@field metadata? string
---@field occurred_at? string
---@field revision? string
---@field aggregate_type? string
---@field sequence? string
---@field tenant? string

---@class moontide.SourceSpec
---@field database? string an entry of `databases`; default: the host's own database
---@field layout? "moontide" | "message-db" | "emmett" | "eventsourcing" | "axon" | "marten" the program that writes it
---@field table? string | string[] "TABLE" or "SCHEMA.TABLE", or several that share their positions
---@field columns? table<string, string | false> the column for position, key, type, payload ...; false if absent
---@field map? fun(row: moontide.SourceRow): table | false returns the fields to replace, or false to skip the row
---@field sequence? string the PostgreSQL sequence that positions come from
---@field settle? string | number a gap is final after this time, and a later row is a dead letter
---@field ordered? true rows always commit in position order
---@field counter? string a table whose column `val` has the highest committed position
---@field row_security? "intended" only the rows that PostgreSQL's row security shows are wanted
---@field marks? string with the moontide layout: its HIGH_WATER_MARK_STORE
---@field topic? "event-store" | "event-capture" with the moontide layout: the topic to read

--- Reads another program's event table as the topic "table:NAME".
---@param name string
---@return fun(spec: moontide.SourceSpec): moontide.Declaration
function moontide.source(name) end

--- Converts a payload without a function. The fields apply in this order; `default` fills in missing fields.
---@class moontide.UpcastTable
---@field rename? table<string, string> new names by old name
---@field default? table<string, any> values for missing fields
---@field remove? string[] the fields to delete

---@alias moontide.UpcastStep moontide.UpcastTable | fun(payload: any): any

--- Replacements are keyed by field, or by a path such as "contact.phone". "{token}" in a text differs by subject.
---@class moontide.Personal
---@field subject? string the field or tag that identifies the person
---@field stream? boolean whether the id of the event's stream is the subject
---@field erase? table<string, any> replacements for fields of the payload
---@field metadata? table<string, any> replacements for fields of the metadata
---@field revisions? table<integer, table<string, any>> replacements for the stored fields of older revisions

---@class moontide.EventTypeSpec
---@field revision? integer the newest revision; default 0
---@field upcast? table<integer, moontide.UpcastStep> keyed by the revision to convert from, without gaps
---@field into? string[] types of the parts that a step may split an event into
---@field corrections? table<string, table|"ignore"> by the id of a stored event: the fields to change when it is read
---@field fields? table<string, moontide.Type> payload fields, validated on append
---@field extra_fields? boolean allows undeclared fields, also in nested records
---@field tags? table<integer|string, string|string[]> fields or paths that decisions select by, also by tag name
---@field personal? moontide.Personal the fields that `moontide forget` replaces
---@field archive? boolean archive its events although they have tags
---@field store? "log" | "typed" "typed": a table of its own instead of a topic
---@field recorded? boolean typed: store it even without a job handler
---@field table? string typed: the name of its table

--- Declares the payload of an event type and how to upcast older revisions.
---@param type string
---@return fun(spec: moontide.EventTypeSpec): moontide.Declaration
function moontide.event_type(type) end

--- Return this from an upcast step to replace the event with several.
---@param events table[] created by moontide.event
---@return table
function moontide.split(events) end

--- The context of a command.
---@class moontide.CommandCtx
---@field metadata table a copy of the command's metadata
---@field command_id string
---@field log moontide.Log
local CommandCtx = {} -- luacheck: ignore 241

--- The time of the command.
---@return string
function CommandCtx:now() end

--- The result of `moontide.reject`.
---@class moontide.Rejection

--- The result of a command: a rejection, one event, a list of events, or nil for no events.
--- Job payloads among them are emitted after the others were appended.
---@alias moontide.Decision moontide.Rejection | table | table[] | nil
---@alias moontide.Command fun(state: table, args: any, ctx: moontide.CommandCtx): moontide.Decision
---@alias moontide.Apply fun(state: table, event: moontide.Event): table | nil

---@class moontide.SnapshotSpec
---@field every integer number of events between snapshots
---@field version? integer raise it to keep the snapshots of two versions apart during a rollout; default 1

---@class moontide.TypedCommand
---@field args? table<string, moontide.Type> checked before the command runs; required unless `internal` is set
---@field internal? boolean only handlers, specs and the command line can send it, and HTTP clients cannot
---@field run moontide.Command

---@class moontide.AggregateSpec
---@field initial? fun(id: string): table the state before the first event; default {}
---@field commands? table<string, moontide.Command|moontide.TypedCommand> by name
---@field apply table<string, moontide.Apply> one for every event type in the stream
---@field snapshot? moontide.SnapshotSpec caches the state of long streams
---@field closes? boolean its streams can be closed; see moontide.close

--- Declares an aggregate, which accepts or rejects commands based on its events.
---@param name string the aggregate type
---@return fun(spec: moontide.AggregateSpec): moontide.Declaration
function moontide.aggregate(name) end

--- Matches the events that have all of the tags and, if given, one of the types.
---@class moontide.QueryItem
---@field tags? table<string, string|number|boolean>
---@field types? string[] without `tags`, each must be in `query_types`

---@class moontide.DecisionSpec
---@field args? table<string, moontide.Type> checked before `query` runs
---@field query fun(args: any): moontide.QueryItem | moontide.QueryItem[] selects the events that match any item
---@field optional_tags? string[] tags that `query` uses only for some arguments
---@field query_types? string[] the event types that `query` selects without tags
---@field initial? fun(args: any): table the state before the first event; default {}
---@field apply table<string, fun(state: table, event: moontide.Event, args: any): table?> other types are skipped
---@field internal? boolean only handlers, specs and the command line can run it, and HTTP clients cannot
---@field run moontide.Command accepts or rejects the command

--- Declares a command that decides on the events with given tags, in any stream.
---@param name string
---@return fun(spec: moontide.DecisionSpec): moontide.Declaration
function moontide.decision(name) end

--- Return this from a command to reject it. Nothing is appended.
---@param reason string human-readable text
---@param details? any machine-readable data, stored as JSON
---@return moontide.Rejection
function moontide.reject(reason, details) end

--- A key function that takes the key from a field of the payload.
---@param field string
---@return fun(event: moontide.Event): moontide.Key
function moontide.by(field) end

--- Takes the key from a field of the payload of the stream's first event, after upcasting. Event store only.
--- Assign the result directly to `key` or `id`; calling it raises an error.
---@param field string
---@return fun(event: moontide.Event): moontide.Key
function moontide.by_first(field) end

--- Return this from a handler to delete the read model.
---@type userdata
moontide.delete = nil

--- JSON null and SQL NULL. It is truthy: compare with ==.
---@type lightuserdata
moontide.null = nil

--- Tags a table as an array, so that an empty one stays [].
---@generic T
---@param t? T[]
---@return T[]
function moontide.array(t) end

--- Tags a table as an object: keys must be strings.
---@param t? table<string, any>
---@return table<string, any>
function moontide.object(t) end

--- For ctx:upsert: the stored value plus n.
---@param n moontide.Decimal
---@return moontide.Add
function moontide.add(n) end

--- A binary SQL parameter.
---@param s string
---@return moontide.Bytes
function moontide.bytes(s) end

--- An error that is not retried: `error(moontide.permanent("why"))`.
---@param message string
---@return table
function moontide.permanent(message) end

--- Ends the job handler. The job runs again later without using an attempt.
---@param duration number | string
function moontide.snooze(duration) end

--- Stops in the debugger under `moontide test` and `moontide dead-letters debug`. A running host ignores it.
function moontide.breakpoint() end

---@class moontide.EventOptions
---@field id? string
---@field key? string
---@field metadata? table
---@field revision? integer default: the newest revision of the declared event type
---@field occurred_at? string
---@field aggregate_type? string
---@field aggregate_id? string
---@field after? number | string a command's job payload: delays the jobs
---@field at? string a command's job payload: the due time of the jobs, RFC 3339
---@field unique? string a command's job payload: keeps a listener's waiting job with this text
---@field replace? boolean with `unique`: replaces the waiting job instead
---@field priority? integer a command's job payload: -100 to 100; a lower number starts first

--- An event to append, to return from a command, or to test a handler with.
---@param type string
---@param payload? any
---@param options? moontide.EventOptions
---@return table
function moontide.event(type, payload, options) end

--- The event stream.Closed. As a command's last event, it closes the stream of an aggregate with `closes = true`.
---@param payload? any
---@param options? moontide.EventOptions
---@return table
function moontide.close(payload, options) end

---@class moontide.json
moontide.json = {}
--- Decodes JSON exactly: arrays and null are preserved, and large integers become int64.
---@param text string
---@return any
function moontide.json.decode(text) end
--- Encodes JSON with sorted keys. An unsupported value raises an error with its path.
---@param value any
---@return string
function moontide.json.encode(value) end

--- The UUID (version 5) of a name. The same name always gives the same UUID.
---@param name string
---@param namespace? string a UUID, "dns", "url", "oid" or "x500"
---@return string
function moontide.uuid(name, namespace) end

---@alias moontide.HashFormat "hex"|"base64"|"base64url"|"raw"

--- The SHA-256 hash, by default in hex.
---@param text string
---@param format? moontide.HashFormat
---@return string
function moontide.sha256(text, format) end

--- The HMAC-SHA-256, by default in hex.
---@param key string
---@param text string
---@param format? moontide.HashFormat
---@return string
function moontide.hmac(key, text, format) end

---@class moontide.base64
moontide.base64 = {}
--- Encodes with padding. The alphabet "url" has no padding.
---@param bytes string
---@param alphabet? "standard"|"url"
---@return string
function moontide.base64.encode(bytes, alphabet) end

--- Decodes either alphabet, also without padding or with line breaks. Other text raises an error.
---@param text string
---@return string
function moontide.base64.decode(text) end

--- Dates (YYYY-MM-DD) and RFC 3339 times as text. The default zone is UTC.
---@class moontide.date
moontide.date = {}
--- The day of an RFC 3339 time.
---@param timestamp string
---@param zone? string such as "Europe/Berlin"
---@return string
function moontide.date.of(timestamp, zone) end

--- Adds `count` units, by default days. Days and longer units keep the local time of day.
---@param value string a date or a time
---@param count integer
---@param unit? "second" | "minute" | "hour" | "day" | "week" | "month" | "year" | string
---@param zone? string such as "Europe/Berlin"
---@return string
function moontide.date.add(value, count, unit, zone) end
--- Converts a local date and time to UTC.
---@param day string
---@param time string such as "15:00"
---@param zone? string such as "Europe/Berlin"
---@return string
function moontide.date.at(day, time, zone) end

--- Splits a time into its local year, month, day and so on.
---@param timestamp string
---@param zone? string such as "Europe/Berlin"
---@return moontide.TimeParts
function moontide.date.parts(timestamp, zone) end

--- The difference between two times, in seconds.
---@param from string
---@param to string
---@return number
function moontide.date.seconds(from, to) end

--- Converts a time to seconds since 1970.
---@param timestamp string
---@return number
function moontide.date.to_unix(timestamp) end

--- The difference between two dates, in days.
---@param from string
---@param to string
---@return integer
function moontide.date.days(from, to) end

--- The day of the week of a date.
---@param day string
---@return integer weekday 1 for Monday to 7 for Sunday
function moontide.date.weekday(day) end

--- Converts seconds since 1970 to a time.
---@param seconds number since 1970, with an optional fraction
---@return string time RFC 3339, in UTC
function moontide.date.from_unix(seconds) end

---@class moontide.TimeParts
---@field year integer
---@field month integer
---@field day integer
---@field hour integer
---@field minute integer
---@field second integer
---@field microsecond integer
---@field weekday integer
---@field offset integer seconds east of UTC

--- The `app` table of moontide.conf.lua.
---@type table<string, any>
moontide.config = {}

--- A decimal as text, such as "12.50", an integer, or a number with at most 15 significant digits.
---@alias moontide.Decimal string | number | ffi.cdata*
---@alias moontide.Rounding "half_up" | "half_even" | "half_down" | "up" | "down" | "ceiling" | "floor"

--- Exact arithmetic on strings such as "12.50".
---@class moontide.decimal
moontide.decimal = {}

--- The exact sum.
---@param x moontide.Decimal
---@param y moontide.Decimal
---@return string
function moontide.decimal.add(x, y) end

--- The exact difference, `x` minus `y`.
---@param x moontide.Decimal
---@param y moontide.Decimal
---@return string
function moontide.decimal.sub(x, y) end

--- The product, which is exact unless `places` is given.
---@param x moontide.Decimal
---@param y moontide.Decimal
---@param places? integer
---@param mode? moontide.Rounding default: "half_up"
---@return string
function moontide.decimal.mul(x, y, places, mode) end

--- The quotient, rounded to `places` fractional digits.
---@param x moontide.Decimal
---@param y moontide.Decimal
---@param places integer
---@param mode? moontide.Rounding default: "half_up"
---@return string
function moontide.decimal.div(x, y, places, mode) end

--- `x` with exactly `places` fractional digits, from 0 to 100.
---@param x moontide.Decimal
---@param places integer
---@param mode? moontide.Rounding default: "half_up"
---@return string
function moontide.decimal.round(x, places, mode) end

--- `x` with the opposite sign.
---@param x moontide.Decimal
---@return string
function moontide.decimal.neg(x) end

--- The absolute value.
---@param x moontide.Decimal
---@return string
function moontide.decimal.abs(x) end

--- Compares by value. Lua's `<` and `==` would compare the texts.
---@param x moontide.Decimal
---@param y moontide.Decimal
---@return integer order -1, 0 or 1
function moontide.decimal.compare(x, y) end

---@class moontide.ColumnOptions
---@field unique? boolean no two read models may have the same value
---@field index? boolean false creates the column without an index
---@field optional? boolean may be nil or null

---@class moontide.TextOptions: moontide.ColumnOptions
---@field max? integer the most characters; NUL is refused too

---@class moontide.RecordOptions: moontide.NestedOptions
---@field extra_fields? boolean allows undeclared fields, also in nested records

---@class moontide.NestedOptions
---@field optional? boolean may be nil or null

--- Types of declared fields and arguments. Scripts usually begin with `local t = moontide.types`.
---@class moontide.types
moontide.types = {}

--- UTF-8 text.
---@param options? moontide.TextOptions
---@return moontide.Type
function moontide.types.text(options) end

--- A whole number up to 2^53, or an int64.
---@param options? moontide.ColumnOptions
---@return moontide.Type
function moontide.types.integer(options) end

--- A finite number.
---@param options? moontide.ColumnOptions
---@return moontide.Type
function moontide.types.double(options) end
--- An exact decimal, represented as a string. SQLite allows up to 18 digits.
---@param precision integer total number of digits
---@param scale integer digits after the decimal point
---@param options? moontide.ColumnOptions
---@return moontide.Type
function moontide.types.decimal(precision, scale, options) end

--- True or false.
---@param options? moontide.ColumnOptions
---@return moontide.Type
function moontide.types.boolean(options) end

--- A date as text, such as "2025-03-01".
---@param options? moontide.ColumnOptions
---@return moontide.Type
function moontide.types.date(options) end

--- A time of day as text, such as "08:00:00".
---@param options? moontide.ColumnOptions
---@return moontide.Type
function moontide.types.time(options) end
--- RFC 3339 text; the column keeps microseconds in UTC.
---@param options? moontide.ColumnOptions
---@return moontide.Type
function moontide.types.timestamp(options) end

--- A UUID as text.
---@param options? moontide.ColumnOptions
---@return moontide.Type
function moontide.types.uuid(options) end

--- One of the given strings.
---@param values string[]
---@param options? moontide.ColumnOptions
---@return moontide.Type
function moontide.types.enum(values, options) end
--- Base64 text in the state, bytes in the column.
---@param options? moontide.ColumnOptions
---@return moontide.Type
function moontide.types.bytes(options) end

--- A list of values of one type. For arguments and payloads, not for columns.
---@param of moontide.Type
---@param options? moontide.NestedOptions
---@return moontide.Type
function moontide.types.list(of, options) end

--- A list without duplicates. For arguments and payloads, not for columns.
---@param of moontide.Type
---@param options? moontide.NestedOptions
---@return moontide.Type
function moontide.types.set(of, options) end

--- An object with these fields. For arguments and payloads, not for columns.
---@param fields table<string, moontide.Type>
---@param options? moontide.RecordOptions
---@return moontide.Type
function moontide.types.record(fields, options) end
--- Whether a value is a type.
---@param value any
---@return boolean
function moontide.types.is(value) end

return moontide
