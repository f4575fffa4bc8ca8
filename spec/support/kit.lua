-- A host of the testing kit with its own application and database, for specs of consumers and models.
--
--   local rig = kit.new { database = database, handlers = "return ...", batch = 3 }
--   rig:append("A-1", "spec.Added", { by = 1 })
--   rig:run()
--   assert.same({ total = 1 }, rig.host:read("totals", "A-1"))
--   rig:close()
--
-- All other options are configuration keys.
local ffi = require "ffi"
local application = require "spec.support.application"
local moontide = require "moontide"
local testing = require "moontide.testing"

ffi.cdef [[
  int dup(int fd);
  int dup2(int fd, int to);
  int close(int fd);
  int open(const char *path, int flags, ...);
]]

local STDERR = 2
local WRITE_CREATE_APPEND = 0x441

local PARTITIONS = 12 -- not a power of two, so that a wrong hash shows
local AGGREGATE = "spec.thing"

local kit = { aggregate = AGGREGATE, partitions = PARTITIONS }

local Rig = {}
Rig.__index = Rig

-- Runs fn with standard error redirected to a file, because the in-process host logs a lot. log() returns that file.
local function aside(self, fn, ...)
  local kept = ffi.C.dup(STDERR)
  local file = ffi.C.open(self.app.root .. "/host.log", WRITE_CREATE_APPEND, ffi.cast("int", 384))
  ffi.C.dup2(file, STDERR)
  ffi.C.close(file)
  local function back(good, ...)
    ffi.C.dup2(kept, STDERR)
    ffi.C.close(kept)
    if not good then error((...), 0) end
    return ...
  end
  return back(pcall(fn, ...))
end

-- The preamble of every script in these specs.
local HEAD = [[
local moontide = require "moontide"
local t = moontide.types
]]

--- new(options): `database` (from spec.support.dialect) and `handlers` (the
-- text of handlers/spec.lua), or `files` (texts by name). The host is open.
function kit.new(options)
  local settings = {}
  for key, value in pairs(options) do settings[key] = value end
  settings.database, settings.handlers, settings.files, settings.continues = nil, nil, nil, nil
  settings.partitions = settings.partitions or PARTITIONS
  local self = setmetatable({ settings = settings }, Rig)
  self.app = application.new { database = options.database, config = "partitions = " .. settings.partitions,
    continues = options.continues }
  for name, text in pairs(options.files or {}) do self.app:write(name, self.app.db:ddl(text)) end
  if options.handlers then self:script(options.handlers) end
  local good, problem = pcall(self.open, self)
  if not good then
    self.app:close()
    error(problem, 0)
  end
  return self
end

--- start(database, handlers[, options]): the same with other options, if any.
function kit.start(database, handlers, options)
  local all = { database = database, handlers = handlers }
  for key, value in pairs(options or {}) do all[key] = value end
  return kit.new(all)
end

local function continuing(options)
  local all = { continues = true }
  for key, value in pairs(options or {}) do all[key] = value end
  return all
end

--- The same module with application.continuing.
kit.continuing = setmetatable({
  new = function(options) return kit.new(continuing(options)) end,
  start = function(database, handlers, options) return kit.start(database, handlers, continuing(options)) end,
}, { __index = kit })

--- script(text): writes handlers/spec.lua; the host loads it on reopen.
function Rig:script(text)
  self.app:write("handlers/spec.lua", HEAD .. text)
end

--- open([changes]): opens the host; the keys of `changes` stay changed.
function Rig:open(changes)
  for key, value in pairs(changes or {}) do self.settings[key] = value end
  local options = { app = self.app.path, database = self.app.db.url, log = { level = "error" } }
  for key, value in pairs(self.settings) do options[key] = value end
  self.host = aside(self, testing.host, options)
  return self.host
end

--- reopen([changes]): simulates a restart of the program, which reloads the scripts.
function Rig:reopen(changes)
  if self.host then self.host:close() end
  self.host = nil
  return self:open(changes)
end

--- run_program(): `moontide run --until-idle`. The host is closed meanwhile, because it would keep its leases.
function Rig:run_program()
  aside(self, self.host.close, self.host)
  self.host = nil
  self.app:ok("run", "--until-idle")
  self:open()
end

function Rig:close()
  if self.host then aside(self, self.host.close, self.host) end -- closing logs the counts of suppressed lines
  self.app:close()
end

--- append(id, type, payload[, options]): one event of aggregate spec.thing.
function Rig:append(id, event_type, payload, options)
  return self.host:append(AGGREGATE, id, { moontide.event(event_type, payload, options) })[1]
end

--- append_all(list): { id, type, payload[, options] } each, in one transaction
-- and so in one run of positions.
function Rig:append_all(list)
  local events = {}
  for i, item in ipairs(list) do
    local options = { aggregate_id = item[1] }
    for key, value in pairs(item[4] or {}) do options[key] = value end
    events[i] = moontide.event(item[2], item[3], options)
  end
  return self.host:append(AGGREGATE, "-", events)
end

--- run(): applies all pending messages; failing ones do not fail the spec. Returns the host's counts of processed and
--- failed messages.
function Rig:run()
  return aside(self, self.host.core.run, self.host.core)
end

function Rig:relay()
  return aside(self, self.host.relay, self.host)
end

function Rig:reload()
  return aside(self, self.host.reload, self.host)
end

--- redeliver(): see testing.lua.
function Rig:redeliver()
  return aside(self, self.host.core.redeliver, self.host.core)
end

--- restart(): see testing.lua.
function Rig:restart()
  return aside(self, self.host.core.restart, self.host.core)
end

--- log(): what the host has logged.
function Rig:log()
  return self.app:read(self.app.root .. "/host.log") or ""
end

--- query(sql, ...): rows as the database has them.
function Rig:query(sql, ...)
  return self.host:query(self.app.db:ddl(sql), ...)
end

local function run_all(self, statements)
  for _, statement in ipairs(statements) do
    -- MySQL cannot prepare statements that define triggers or functions.
    if self.app.db.oracle then self.app.db:execute(statement) else self.host:query(statement) end
  end
end

--- trigger(wanted): makes a trigger; see spec.support.words.
function Rig:trigger(wanted)
  run_all(self, self.app.db:trigger(wanted))
end

function Rig:drop_trigger(name)
  run_all(self, { self.app.db:drop_trigger(name) })
end

--- intrude(wanted): simulates a concurrent writer; see spec.support.words. Handlers run the query database.intrusion.
function Rig:intrude(wanted)
  self.intruded = wanted
  run_all(self, self.app.db:intruder(wanted))
end

function Rig:end_intrusion()
  run_all(self, self.app.db:remove_intruder(self.intruded))
end

--- accept(): makes the next start accept every declaration, even a changed one.
function Rig:accept()
  self:query "UPDATE CONSUMERS SET sources_digest = NULL"
end

--- value(sql, ...): the column `value` of the first row.
function Rig:value(sql, ...)
  local row = self.host:query(sql, ...)[1]
  return row and row.value
end

--- totals(projection): the member `total` of its read models, by key.
function Rig:totals(projection)
  local list = {}
  for key, state in pairs(self.host:read(projection)) do list[key] = state.total end
  return list
end

--- undelivered([consumer]): rows in position order, as { key, position, status,
-- failures, reason, partition, unresolved }.
function Rig:undelivered(consumer)
  local rows = self:query([[
    SELECT u.resolved_key AS "key", u.message_position AS position, u.status AS status,
           u.failure_count AS failures, u.failure_reason AS reason, u.partition_no AS "partition",
           u.unresolved AS unresolved
      FROM CONSUMER_UNDELIVERED_MESSAGES u JOIN CONSUMERS c ON c.id = u.consumer_id
     WHERE c.consumer_name = coalesce(?, c.consumer_name)
     ORDER BY u.message_position, u.partition_no, u.resolved_key]], consumer)
  for _, row in ipairs(rows) do -- a boolean on databases that have the type
    if type(row.unresolved) == "boolean" then row.unresolved = row.unresolved and 1 or 0 end
  end
  return rows
end

--- copy(position): the copy of an undelivered message.
function Rig:copy(position)
  return self:value([[SELECT message_copy AS value FROM CONSUMER_UNDELIVERED_MESSAGES
    WHERE message_position = ?]], position)
end

--- waiting([consumer]): the same, as "position key STATUS".
function Rig:waiting(consumer)
  local list = {}
  for i, row in ipairs(self:undelivered(consumer)) do
    list[i] = ("%d %s %s"):format(row.position, row.key, row.status)
  end
  return list
end

--- consumer(name): the row of CONSUMERS.
function Rig:consumer(name)
  return self:query("SELECT * FROM CONSUMERS WHERE consumer_name = ?", name)[1]
end

--- state(name): "RUNNING", or state and reason in one.
function Rig:state(name)
  local row = self:consumer(name)
  if row.state == nil then return "RUNNING" end
  return row.halt_reason and row.state .. " " .. row.halt_reason or row.state
end

--- checkpoints(name): the lowest and the highest stored position; nil for
-- partitions that hold none.
function Rig:checkpoints(name)
  local row = self:query([[
    SELECT min(k.position) AS low, max(k.position) AS high, count(*) AS partitions, count(k.position) AS "stored"
      FROM CONSUMER_CHECKPOINTS k JOIN CONSUMERS c ON c.id = k.consumer_id
     WHERE c.consumer_name = ?]], name)[1]
  assert(row.stored == row.partitions or row.stored == 0, "some partitions have no position")
  return row.low, row.high
end

--- ledger([consumer]): what a ledger handler wrote, as "key:position".
function Rig:ledger(consumer)
  local list = {}
  for i, row in ipairs(self:query([[
      SELECT "key", position FROM ledger WHERE consumer = ? OR ? IS NULL ORDER BY n]], consumer, consumer)) do
    list[i] = ("%s:%d"):format(row.key, row.position)
  end
  return list
end

--- The ledger table, and the statement with which an SQL projection's handler records its call. `n` numbers the
--- committed calls.
kit.LEDGER_SQL = [[
CREATE TABLE IF NOT EXISTS ledger (
    n INTEGER PRIMARY KEY AUTOINCREMENT, consumer TEXT NOT NULL, "key" TEXT NOT NULL,
    position INTEGER NOT NULL, attempt INTEGER NOT NULL);
]]

kit.LEDGER = [[
local function ledger(consumer, event, ctx)
  ctx:execute('INSERT INTO ledger (consumer, "key", position, attempt) VALUES (?, ?, ?, ?)',
    consumer, ctx.key, event.position, ctx.attempt)
end
]]

return kit
