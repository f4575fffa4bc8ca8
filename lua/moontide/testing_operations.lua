--- The methods of a test host that run an operator's commands.
local reader = require "moontide.testing_config"
local stored = require "moontide.testing_rows"
local check_words = require("moontide.testing_support").check_words

local copy, merge = reader.copy, reader.merge

local Host = {}

local FILTER = { "consumer", "type", "key", "error", "status", "older_than", "newer_than", "id", "position", "all" }

local function filter_of(filter)
  if type(filter) ~= "table" then error("dead letters are selected by a table, such as { consumer = NAME }", 3) end
  return copy(check_words(filter, FILTER, "dead letters"))
end

local function operate(host, action, consumer, options, known)
  return host:call("consumers." .. action, merge({ consumer = consumer }, check_words(options or {}, known, action)))
end

--- pause(consumer): it applies nothing until it is resumed. This verb and the
-- ones below give what `moontide VERB --json` prints, as a table.
function Host:pause(consumer)
  return operate(self, "pause", consumer)
end

--- resume(consumer[, { past, every_key, accept }])
function Host:resume(consumer, options)
  return operate(self, "resume", consumer, options, { "past", "every_key", "accept" })
end

--- seek(consumer, position[, { source, new_ids, dry_run }])
function Host:seek(consumer, position, options)
  options = check_words(options or {}, { "source", "new_ids", "dry_run" }, "seek")
  return self:call("consumers.seek", merge({ consumer = consumer, position = position }, options))
end

--- rebuild(consumer[, options]): resets its progress, or makes one read
-- model anew; the next run replays.
function Host:rebuild(consumer, options)
  return operate(self, "rebuild", consumer, options,
    { "key", "keys", "cancel", "restart", "force", "replay_skipped", "side_by_side", "in_place",
      "rollback", "keep", "finish" })
end

--- unsubscribe(consumer[, { source, force }])
function Host:unsubscribe(consumer, options)
  return operate(self, "unsubscribe", consumer, options, { "source", "force" })
end

--- Closes a stream, as `moontide close` does.
---@param aggregate string
---@param id string
---@param options? { expected: integer?, dry_run: boolean? }
---@return table
function Host:close_stream(aggregate, id, options)
  return self:call("aggregates.close",
    merge({ aggregate = aggregate, id = id }, check_words(options or {}, { "expected", "dry_run" }, "close_stream")))
end

--- history(projection, key[, { at, after, last, limit, partial }]): a page of
-- the key's events, each with its changes.
function Host:history(projection, key, options)
  options = check_words(options or {}, { "at", "after", "last", "limit", "partial" }, "history")
  return self:call("read-models.history", merge({ projection = projection, key = key }, options))
end

--- dead_letters([filter]): the messages that could not be applied, each with
-- its message. A filter has consumer, type, key, error, status, older_than,
-- newer_than, id, position; all that is there must hold. Without status, id
-- and position only messages that failed themselves are given.
function Host:dead_letters(filter)
  local args = merge(filter_of(filter or {}), { payloads = true, limit = stored.ALL })
  return self:call("dead-letters.list", args).messages
end

--- retry(filter): gives dead letters a fresh budget; the next run tries them.
-- { all = true } for all of them.
function Host:retry(filter)
  return self:call("dead-letters.retry", filter_of(filter))
end

--- delete(filter): skips dead letters for good.
function Host:delete(filter)
  return self:call("dead-letters.delete", filter_of(filter))
end

--- Erases a subject's personal data and returns the report. Obstacles raise an error, except in a dry run.
---@param subject string
---@param options? { dry_run: boolean?, force: boolean? }
---@return table
function Host:forget(subject, options)
  options = check_words(options or {}, { "dry_run", "force", "accept", "scan" }, "forget")
  local report = self:call("subjects.forget", merge({ subject = subject }, options))
  if report.refused and not report.dry_run then
    local first = report.obstacles[1]
    error(("the subject cannot be forgotten: %s '%s': %s"):format(first.place, first.name, first.reason), 2)
  end
  return report
end

return Host
