--- Runs `read --history`, `sagas show`, the testing kit and exported dead letters at the end of a history.
-- tools.py predicts the first three functions. The others are compared with the host itself.
local moontide = require "moontide"
local testing = require "moontide.testing"

local encode = moontide.json.encode

local RESULTS = "SELECT id FROM COMMAND_RESULTS WHERE instr(aggregate_type, ?) = 1"
local LATE_ATTEMPT = 99 -- no planned failure of an attempt is left

---@class model.Tools
---@field host table
---@field folder string
---@field mock fun(host: table)
---@field report fun(consumer: string, reason: string)
---@field counts table<string, integer>
local Tools = {}
Tools.__index = Tools

--- Copies the scripts of a consumer's case, because loading all scripts for each check is slow.
---@param consumer string
---@return string folder
function Tools:case_folder(consumer)
  local case = consumer:match "^[^_]+"
  local folder = self.folder .. "/cases/" .. case
  local made = io.open(folder)
  if made then
    made:close()
  else
    assert(os.execute(("cd '%s' && mkdir -p cases/%s/handlers && cp -r handlers/%s_* handlers/lib cases/%s/handlers"
      .. " && cp moontide.conf.lua cases/%s && ln -s ../../sql cases/%s/sql"):format(self.folder, case, case, case,
      case, case)) == 0)
  end
  return folder
end

---@param consumer string
---@return string
function Tools:script(consumer)
  return ("%s/handlers/%s.lua"):format(self:case_folder(consumer), consumer)
end

---@param _ string the consumer
---@param key string
---@param name string
---@return table
function Tools:history(_, key, name)
  local outcomes = moontide.array()
  local page, after
  repeat
    page = self.host:history(name, key, { after = after })
    for _, entry in ipairs(page.entries) do outcomes[#outcomes + 1], after = entry.outcome, entry.event.position end
  until not page.more
  return { outcomes, page.state or moontide.null }
end

---@param consumer string
---@param _ string the key
---@param name string
---@param events table[]
---@return table
function Tools:project(consumer, _, name, events)
  return moontide.object(testing.project({ file = self:script(consumer), name = name, handlers = {} }, events))
end

--- Returns the operators' actions and the reason of each round of a saga's steps.
---@param consumer string
---@param key string
---@return table[]
function Tools:shown(consumer, key)
  local rows, rounds = self.host:call("sagas.show", { type = consumer, id = key }).steps, {}
  table.sort(rows, function(a, b) return a.step < b.step or a.step == b.step and a.round < b.round end)
  for i, row in ipairs(rows) do
    local actions = moontide.array()
    for j, item in ipairs(row.operator or {}) do actions[j] = { item.action, item.compensation } end
    rounds[i] = { actions, row.failure_reason }
  end
  return rounds
end

--- Given the earlier events of a stream, the command must return its last event again.
function Tools:given()
  local streams, names = {}, {}
  for _, row in ipairs(self.host:query "SELECT * FROM EVENT_STORE ORDER BY global_position") do
    local name = row.aggregate_type
    if name:find "_" then
      if not streams[name] then streams[name], names[#names + 1] = {}, name end
      table.insert(streams[name], moontide.event(row.event_type, moontide.json.decode(row.payload)))
    end
  end
  for _, name in ipairs(names) do
    local consumer, kind = name:match "^(.*)_(%a+)$"
    local last, earlier = table.remove(streams[name]), {}
    for _, event in ipairs(streams[name]) do -- a decision selects its events itself
      if kind == "decided" or event.payload.account == last.payload.account then earlier[#earlier + 1] = event end
    end
    local declaration = { file = self:script(consumer), kind = "aggregate", by_tags = kind == "decided",
      name = kind == "decided" and consumer .. "_decision" or name, command_functions = { add = true } }
    local agrees, reason = pcall(function()
      local args = { account = last.payload.account, amount = last.payload.amount, reason = last.payload.reason }
      testing.given(declaration, earlier):when(declaration.by_tags and declaration.name or "add", args)
        :emits(moontide.event(last.type, last.payload))
    end)
    if not agrees then self.report(consumer, "testing.given: " .. tostring(reason)) end
    self.counts.given = self.counts.given + 1
  end
end

--- The notes that the last handler of a key has left, in a table or in a state.
---@param host table
---@param consumer string
---@param letter table
---@return any
local function last_notes(host, consumer, letter)
  local function first(sql, ...)
    local exists, rows = pcall(host.query, host, sql, ...)
    return exists and rows[1] and moontide.json.decode(rows[1].json)
  end
  local state = first("SELECT state_json AS json FROM SAGA_INSTANCES WHERE saga_type = ? AND saga_id = ?", consumer,
    letter.key) or first(("SELECT state AS json FROM %s WHERE read_model_id = ?"):format(letter.consumer), letter.key)
  return state or first(("SELECT note AS json FROM %s_notes WHERE k = ? ORDER BY id DESC"):format(consumer), letter.key)
end

--- Applies an exported letter in a scratch database, and then in the host's own database.
---@param consumer string
---@param id string
---@return string exported
---@return string real
function Tools:reproduce(consumer, id)
  local related = moontide.array() -- the handlers compute the ids of their commands
  for i, row in ipairs(self.host:query(RESULTS, consumer .. "_")) do related[i] = row.id end
  local spec = self.host:call("dead-letters.export", { id = id, related = related }).spec
  local letter = assert(loadstring("return " .. spec:match "local letter = (.-\n}\n)"))()
  local scratch = testing.host { app = self:case_folder(consumer), database = "sqlite::memory:" }
  local function result(host, failure)
    return failure and failure:match "^%a+" or encode(last_notes(host, consumer, letter) or false)
  end
  letter.attempt = LATE_ATTEMPT
  self.mock(scratch)
  local exported = result(scratch, require "moontide.testing_reproduce"(scratch, letter))
  scratch:close()
  return exported, result(self.host, self.host.core:apply(letter.consumer, letter.topic, letter.key, letter.attempt,
    letter.message, letter.first or letter.previous))
end

--- Checks one letter of each consumer. This changes the database, so it comes last.
function Tools:exports()
  local seen = {}
  for _, letter in ipairs(self.host:dead_letters()) do
    local consumer = letter.consumer:match "^[^_]+_%d+"
    -- Later messages overtake a DEAD_LETTER, and a message without a saga has no handler to run.
    if not seen[consumer] and letter.status ~= "DEAD_LETTER" and not letter.consumer:find "@"
      and not letter.reason:find "^unknown:" then
      seen[consumer] = true
      local ran, exported, real = pcall(self.reproduce, self, consumer, letter.id)
      if not ran or exported ~= real then
        self.report(consumer, ("the export of %s gives %s, and the host %s"):format(letter.key, exported, real))
      end
      self.counts.exported = self.counts.exported + 1
    end
  end
end

return Tools
