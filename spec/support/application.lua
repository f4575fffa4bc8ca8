-- An application in a temporary folder, with a database of its own, driven by
-- the program under test.
--
--   local app = application.new { database = database, config = "batch = 3",
--                                 handlers = { ["orders.lua"] = "return ..." } }
--   app:ok("append", "--batch", "2", { stdin = app.ndjson { {...}, {...} } })
--   assert.same({ 1, 2 }, app:positions())
--   app:close()
local folder = require "spec.support.folder"
local json = require("moontide").json
local lfs = require "lfs"
local process = require "spec.support.process"

local application = { json = json }

local Application = setmetatable({}, { __index = folder.class })
Application.__index = Application

--- new(options): `database` (from spec.support.dialect), `config` (the fields
-- inside of the table that moontide.conf.lua returns), `handlers` (texts by
-- file name), `continues` (see application.continuing). All may be missing.
function application.new(options)
  options = options or {}
  local self = setmetatable(folder.new(), Application)
  self.continues = options.continues
  if options.database then
    self.db = options.database:create(self)
  end
  self:configure(options.config or "")
  assert(lfs.mkdir(self:file "handlers"))
  for name, text in pairs(options.handlers or {}) do
    self:write("handlers/" .. name, text)
  end
  return self
end

--- The same module for specs that edit handlers without a rebuild. Each projection gets on_change = "continue".
application.continuing = setmetatable({ new = function(options)
  return application.new(setmetatable({ continues = true }, { __index = options }))
end }, { __index = application })

local function continuing(script)
  return (script:gsub("(%.[%a_]*projection%f[%W][^{\n]*)(%b{})", function(head, body)
    return not body:find "on_change" and head .. '{ on_change = "continue",' .. body:sub(2) or nil
  end))
end

--- write(name, text): as for any folder. A .sql file is written for SQLite and translated to the database's dialect.
function Application:write(name, text)
  if self.db and self.db.translate and name:find "%.sql$" then text = self.db.translate(text) end
  if self.continues and name:find "%.lua$" then text = continuing(text) end
  return folder.class.write(self, name, text)
end

--- configure(fields): writes moontide.conf.lua; the database stays.
function Application:configure(fields)
  local database = self.db and ("database = %q,\n  %s"):format(self.db.url, self.db.configuration or "") or ""
  -- Most specs want to see a failure's final outcome at once.
  local once = fields:find "retry" and "" or "retry = { attempts = 1 },\n  "
  -- A busy machine must not cost a host its leases.
  local lease = fields:find "lease" and ""
    or (' lease = { duration = %q, heartbeat = "200ms", rebalance = "200ms" },'):format(self.lease_duration or "30s")
  -- An idle host should notice changes soon.
  local poll = fields:find "poll" and "" or ' poll = { max_interval = "20ms" },'
  -- The current batch may take long on a busy machine.
  local stop = fields:find "stop_timeout" and "" or ' stop_timeout = "2m",'
  self:write("moontide.conf.lua", ("return {%s%s%s\n  %s%s%s\n}\n"):format(lease, poll, stop, database, once, fields))
  self.configured = fields
end

--- shorten_leases(): for a spec that awaits the expiry of a lease, or a timeout that is derived from it.
function Application:shorten_leases()
  self.lease_duration = "1s"
  self:configure(self.configured)
end

local function show(words, result)
  local parts = {}
  for i, word in ipairs(words) do parts[i] = tostring(word) end
  return ("moontide %s ended with %d\n%s%s"):format(table.concat(parts, " "), result.code, result.out, result.err)
end

--- fixed_clock(): the variables that give a program a new fixed clock; see fixed_clock.c.
function Application:fixed_clock()
  local library = process.read_file(folder.program:gsub("[^/]+$", "libfixed_clock.so"))
  return { LD_PRELOAD = self:write("clock.so", library), SPEC_CLOCK = self:write("clock", ("\0"):rep(16)),
    ASAN_OPTIONS = "verify_asan_link_order=0" }
end

--- expect(code, ...): runs the program and raises on another exit code.
function Application:expect(code, ...)
  local result = self:moontide(...)
  if result.code ~= code then error(show({ ... }, result) .. ("\nand not with %d"):format(code), 2) end
  return result
end

--- ok(...): runs the program, which must exit with 0, and returns its output.
function Application:ok(...)
  local result = self:moontide(...)
  if result.code ~= 0 then error(show({ ... }, result), 2) end
  return result.out
end

--- json(...): the same with --json; returns the decoded document.
function Application:json(...)
  local result = self:moontide("--json", ...)
  if result.code ~= 0 then error(show({ ... }, result), 2) end
  return json.decode(result.out)
end

--- fails(code, ...): the program must exit with this code; returns its standard error.
function Application:fails(code, ...)
  local result = self:moontide(...)
  if result.code ~= code then error(show({ ... }, result) .. ("\nand not with %d"):format(code), 2) end
  return result.err
end

--- lines(text): the documents of NDJSON.
function application.lines(text)
  local documents = {}
  for line in text:gmatch "[^\n]+" do documents[#documents + 1] = json.decode(line) end
  return documents
end

--- event(fields): the JSON text of an event to append. `payload` and `metadata` are JSON text. Missing fields default
--- to an event of stream A-1.
function application.event(fields)
  fields = fields or {}
  local members = {}
  local function add(name, text)
    members[#members + 1] = json.encode(name) .. ":" .. text
  end
  local function take(name, fallback)
    local value = fields[name]
    if value == nil then value = fallback end
    if value ~= nil then add(name, json.encode(value)) end
  end
  take("aggregate_type", "spec.thing")
  take("aggregate_id", "A-1")
  take("type", "thing.Happened")
  take "id"
  take "revision"
  take "occurred_at"
  take "expected"
  add("payload", fields.payload or "{}")
  if fields.metadata then add("metadata", fields.metadata) end
  return "{" .. table.concat(members, ",") .. "}"
end

--- ndjson(list): one line per item. Tables go through `event`, and strings are used as they are.
function application.ndjson(list)
  local lines = {}
  for i, item in ipairs(list) do
    lines[i] = type(item) == "string" and item or application.event(item)
  end
  return table.concat(lines, "\n") .. "\n"
end

--- append(list[, ...]): appends events or lines, with optional extra arguments; returns the JSON result.
function Application:append(list, ...)
  local words = { ... }
  words[#words + 1] = { stdin = application.ndjson(list) }
  return self:json("append", unpack(words))
end

--- refuses(list, code[, ...]): append must exit with this code; returns its standard error.
function Application:refuses(list, code, ...)
  local words = { ... }
  words[#words + 1] = { stdin = type(list) == "string" and list or application.ndjson(list) }
  return self:fails(code, "append", unpack(words))
end

--- events(...): what `events --json` prints, decoded.
function Application:events(...)
  return application.lines(self:ok("events", "--json", ...))
end

--- payloads(...): the events' payload bytes, as `events --json` prints them. The events must have no metadata.
function Application:payloads(...)
  local payloads = {}
  for line in self:ok("events", "--json", ...):gmatch "[^\n]+" do
    payloads[#payloads + 1] = assert(line:match '"payload":(.*),"metadata":null,"occurred_at":"[^"]*"}$', line)
  end
  return payloads
end

--- positions(...): the positions of these events.
function Application:positions(...)
  local positions = {}
  for i, event in ipairs(self:events(...)) do positions[i] = event.position end
  return positions
end

--- count(): how many events the store has, by SQL.
function Application:count(table_name)
  return tonumber(self.db:value("SELECT count(*) FROM " .. (table_name or "EVENT_STORE")))
end

return application
