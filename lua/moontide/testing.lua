--- The testing kit: a host in the process of the spec, and pure checks.
--
--   local testing = require "moontide.testing"
--   local host = testing.host { database = testing.database() }
--   host:append("bank.account", "A-1", { moontide.event("account.Opened", { iban = "X" }) })
--   host:run()
--   assert.same({ balance = 0, iban = "X" }, host:read("account-summary", "A-1"))
--   host:close()
local moontide = require "moontide" -- first: it refuses a Lua that is none of ours
local core = require "moontide.core"
local databases = require "moontide.testing_databases"
local explain = require "moontide.specs_explain"
local folding = require "moontide.testing_project"
local mocks = require "moontide.testing_mocks"
local reader = require "moontide.testing_config"
local selecting = require "moontide.testing_select"
local stubs = require "moontide.testing_stubs"
local support = require "moontide.testing_support"

-- Plain busted starts with the compiler on, whose faults can hang a run or change a result; see compiler.c.
jit.off()
jit.flush()

local copy, merge, configuration, nearest = reader.copy, reader.merge, reader.read, reader.nearest
local at_spec, check_words, copy_tagged = support.at_spec, support.check_words, support.copy_tagged
local event_of, flatten, folders = support.event_of, support.flatten, support.folders
local keys_of, raise = support.keys_of, support.raise

local testing = {}
local Host = {}
Host.__index = Host
for _, part in ipairs { "host", "command", "operations" } do
  for name, method in pairs(require("moontide.testing_" .. part)) do Host[name] = method end
end

-- These methods run SQL of the spec or of its scripts.
for _, name in ipairs {
  "run", "query", "run_query", "emit", "command", "decide", "deliver", "redeliver", "restart", "reload", "rebuild",
  "reproduce",
} do
  local method = Host[name]
  Host[name] = function(self, ...)
    databases.hide(self.database)
    return method(self, ...)
  end
end

-- These methods run handlers. The tail call keeps the spec's line in their errors.
for _, name in ipairs { "run", "command", "decide", "deliver", "emit", "reproduce" } do
  local method = Host[name]
  Host[name] = function(self, ...)
    explain.watch(self)
    mocks.check(self.opening)
    stubs.check_host(self)
    return method(self, ...)
  end
end

-- Whether the file in DATABASE_URL was checked, and the values of `configure`.
local checked, configured = false, reader.configured

---@type table<string, boolean> whether a SQLite file had content before the specs first asked for it
local existed = {}

local sandbox = reader.sandbox

--- Overrides values of moontide.config, here and in scripts loaded later.
---@param values table
function testing.configure(values)
  if type(values) ~= "table" then raise "configure takes a table of application settings" end
  merge(configured, values)
  for key in pairs(moontide.config) do moontide.config[key] = nil end
  merge(moontide.config, sandbox(".").app)
end

testing.configure {} -- specs require scripts, which may read settings as they load

--- Replaces a module, here and in scripts loaded later.
---@param name string
---@param module table|function
function testing.mock_module(name, module)
  if type(name) ~= "string" or type(module) ~= "table" and type(module) ~= "function" then
    raise "mock_module takes the name of a module, and a table or a function"
  elseif (name .. "."):find "^moontide%." then
    raise "Moontide's own modules cannot be mocked"
  end
  mocks.set(name, module)
end

--- Undoes `configure` and `mock_module`.
function testing.restore()
  mocks.clear()
  for key in pairs(configured) do configured[key] = nil end
  testing.configure {}
end

--- Whether specs get a temporary file in place of the SQLite file `url`. Unless test.scratch decides, they do if the
-- file existed before them, because it may be the application's database.
---@param url string
---@param settings table
---@return boolean
local function spares(url, settings)
  local scratch = os.getenv "MOONTIDE_TEST_SCRATCH"
  if scratch == "true" or scratch == "false" then return scratch == "true" end
  if type(settings.test) == "table" and settings.test.scratch ~= nil then return settings.test.scratch end
  local path = url:match "^sqlite:([^:].*)"
  if path and existed[path] == nil then
    local file = io.open(path, "rb")
    existed[path] = file ~= nil and file:read(1) ~= nil
    if file then file:close() end
    io.stderr:write((existed[path]
      and "note: %s exists, so specs use temporary files instead; to write to it, set test = { scratch = false }\n"
      or "warning: specs are creating %s, and a host with this DATABASE_URL would find their events; unset it, or "
        .. "add test = { scratch = true } to moontide.conf.lua\n"):format(url))
  end
  return existed[path] == true
end

---@param settings table
---@return string
local function fresh_database(settings)
  local url = os.getenv "DATABASE_URL"
  if url == nil or url == "" then return "sqlite::memory:" end
  local fresh = databases.create(url)
  if not fresh and spares(url, settings) then
    local path = os.tmpname()
    fresh = "sqlite:" .. path
    databases.add(fresh, function()
      for _, suffix in ipairs { "", "-wal", "-shm" } do
        os.remove(path .. suffix)
        os.remove(path .. ".calls.db" .. suffix)
      end
    end)
  end
  return fresh or url
end

--- database(): the URL of a fresh database: on the server that DATABASE_URL
-- names, until the host that uses it is closed, or in memory without one. A
-- file is used directly only if `spares` allows it.
function testing.database()
  return fresh_database(nearest ".")
end

---@param host table
local function warn_if_used(host)
  if checked or host.database ~= os.getenv "DATABASE_URL" or not host.database:find "^sqlite" then return end
  checked = true
  if host:call("events.list", { limit = 1 }).events[1]
    or host:call("events.list", { limit = 1, topic = "event-capture" }).events[1] then
    io.stderr:write(("warning: specs are writing to %s, which already holds events; unset DATABASE_URL, or add "
      .. "test = { scratch = true } to moontide.conf.lua\n"):format(host.database))
  end
end

--- host(options): a host of the application in `options.app` (the working
-- folder unless said otherwise). `config` overrides moontide.config, and `now`
-- freezes the clock. All other options are configuration keys; they
-- win over moontide.conf.lua, whose databases are never used.
function testing.host(options)
  options = copy(options or {})
  local app = options.app or "."
  local config, now = options.config or {}, options.now
  if type(app) ~= "string" then raise "app is the application's folder; pass its settings as config = { ... }" end
  for _, key in ipairs(support.RUN_OPTIONS) do
    if options[key] ~= nil then
      raise(("configuration: unknown key '%s'; it is an option of host:run, so write host:run { %s = ... }")
        :format(key, key))
    end
  end
  if now ~= nil then at_spec(moontide.date.of, now) end
  options.app, options.config, options.now = nil, nil, nil
  local settings = merge(merge(configuration(app), { app = configured }), { app = config })
  settings.database, settings.databases = nil, nil
  merge(settings, options)
  settings.database = settings.database or fresh_database(settings)
  settings.log = merge({ level = "error" }, settings.log or {})
  local opening = mocks.opening()
  local host = setmetatable({
    app = app,
    opening = opening,
    chains = type(settings.test) == "table" and settings.test.chain_deadlines,
    core = databases.open(settings.database, function(handle)
      return at_spec(core.host, settings, app, now ~= nil, handle)
    end),
    database = settings.database,
    frozen = now ~= nil,
    own = {}, -- the positions of the events of the spec's own commands
  }, Host)
  warn_if_used(host)
  if now ~= nil then
    host.core:freeze(now)
    at_spec(host.core.restart, host.core)
  end
  return host
end

function Host:close()
  self.core:close()
  databases.release(self.core)
end

--- stream(aggregate, id, events): the events with their stream, for project.
function testing.stream(aggregate, id, events)
  local list = {}
  for i, event in ipairs(events) do
    list[i] = copy_tagged(event)
    list[i].aggregate_type, list[i].aggregate_id = aggregate, id
  end
  return list
end

--- project(declaration, events): folds a projection without a database and
-- gives the states by key. It runs the declaration's file in fresh sandboxed
-- states, more than once, and raises when the results differ. An event without
-- id or occurred_at gets the same ones each time.
function testing.project(declaration, events)
  stubs.check_declaration(declaration)
  return folding.project(declaration, events, sandbox)
end

--- prove(declaration, events[, { seed, shuffles, read, ... }]): shows that a
-- projection gives the same read models after a rebuild, and when the events of
-- different keys interleave in another way and batches are delivered again.
-- Raises with the first key and member that differ, and the seed of the order;
-- gives the states by key. `read(host)` gives what is compared: an SQL
-- projection needs it. Other options are configuration keys of the hosts.
testing.prove = require "moontide.prove" {
  copy = copy, database = testing.database, event_of = event_of, flatten = flatten, fold_here = folding.fold_here,
  folders = folders, host = testing.host, keys_of = keys_of,
}

--- given(aggregate, events[, id or { id, now }]): the start of a check without a database:
--   given(account, events):when("withdraw", { amount = 5 }):rejects("insufficient funds")
-- An outcome has rejects, accepts, emits, emits_nothing, leaves and another
-- when, and the fields outcome, reason, details, events and state.
local given = require "moontide.given" {
  core = core, decode = moontide.json.decode, encode = moontide.json.encode, event_of = event_of, flatten = flatten,
  folders = folders, sandbox = sandbox, object = moontide.object,
}

function testing.given(declaration, ...)
  stubs.check_declaration(declaration)
  return given(declaration, ...)
end

--- saga(declaration[, options]): one saga in a host of its own, driven step by
-- step: start, reply, duplicate, late, advance, and what it did: published,
-- emitted, state, deadlines, history, ended. Options: id, which is filled in
-- where the start event has none; host, one that is open; all others are
-- configuration keys.
testing.saga = require "moontide.testing_saga" {
  check_words = check_words, event_of = event_of, flatten = flatten, folders = folders,
  host = testing.host, keys_of = keys_of,
}

--- walk_failures(saga, { start = event }): takes an orchestrated saga through
-- every single point of failure, and raises at the first scenario that does not
-- end as it should. Each is a saga of its own, in one database when moontide.by
-- can fill in its id, else in databases of their own. Gives the names of the
-- scenarios. Options: replies (payloads of answers, by type: a table or a
-- function of the message), receivers (by publisher: a function of a message and
-- how often it has come, that gives the answer and whether it has done
-- something), check (a function of the saga and its outcome), only (a part of
-- the scenarios' names); all others are configuration keys.
testing.walk_failures = require "moontide.walk_failures" { saga = testing.saga }

for name, kinds in pairs {
  given = { aggregate = true, decision = true }, project = { projection = true },
  prove = { projection = true, sql_projection = true, saga = true },
  saga = { saga = true }, walk_failures = { saga = true },
} do
  testing[name] = selecting(testing[name], kinds)
end

require "moontide.assertions" () -- for assert.dead_lettered and its like

return testing
