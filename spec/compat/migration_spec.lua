-- The migration of each release's database gives a fresh schema, with the same listings and keys. See README.md.
local bulk = require "spec.compat.bulk"
local json = require("moontide").json
local new_gate = require "spec.compat.gate"
local process = require "spec.support.process"
local scenario = require "spec.compat.scenario"
local structure = require "spec.compat.structure"

local LAST = scenario.VERSIONS[#scenario.VERSIONS]
local SEVERAL_PAGES = 2500

-- Values that depend on the time of the run, or are prose. Only their keys must remain.
local VOLATILE = { seconds = true, behind_seconds = true, notes = true, problems = true, findings = true }

-- The values that the migration changes on purpose.
local CHANGED = {
  "^state .*%.snapshot$", "^state .*%.loaded$", -- the snapshots of earlier releases are ignored
  "^status.*%.owners$", "^status.*%.rate$", -- the workers of a killed host lose their leases
  "^jobs check.*%.checked$", -- the type of a removed job handler is stored again
}

-- Objects may gain keys. Everything else must be equal.
local function compare(old, new, path, differences)
  for _, pattern in ipairs(CHANGED) do
    if path:find(pattern) then return end
  end
  if path:find "%.note_codes$" then -- a removed job handler is subscribed again
    for i = #new, 1, -1 do
      if new[i] == "status/jobs_removed" then table.remove(new, i) end
    end
    -- The events that any removal has passed now get a note, and not only those of a rollback.
    while #new > #old and new[#new] == "plan/unhandled" do table.remove(new) end
  end
  local tables = type(old) == "table" and type(new) == "table"
  if not tables and old == new then return end
  if not tables or #old ~= #new then
    return table.insert(differences, ("%s: %s became %s"):format(path, json.encode(old), json.encode(new)))
  end
  for key, value in pairs(old) do
    if not VOLATILE[key] or new[key] == nil then compare(value, new[key], path .. "." .. key, differences) end
  end
end

local function assert_same_answers(app)
  local differences = {}
  -- A deployment would also change the listings.
  if scenario.has_units(app.db, app.version) then
    scenario.configure(app, 60)
    local configuration = app:read "moontide.conf.lua"
    app:write("moontide.conf.lua", (configuration:gsub("schema = {", "%0 create = false,")))
    app.db:client(app:fails(3, "deploy"):match "ALTER TABLE.*;")
  end
  for line in io.lines(scenario.fixture(app.version, app.db.name .. ".ndjson")) do
    local old = json.decode(line)
    scenario.configure(app, 60)
    compare(old, scenario.ask(app, old.line), old.line, differences)
  end
  assert(#differences == 0, table.concat(differences, "\n"))
end

-- Ignores the order, and reports only the differences.
local function assert_same_items(expected, found, what)
  local missing, unexpected = { unpack(expected) }, {}
  for _, item in ipairs(found) do
    local at = 1
    while missing[at] and missing[at] ~= item do at = at + 1 end
    if table.remove(missing, at) == nil then unexpected[#unexpected + 1] = item end
  end
  assert(#missing + #unexpected == 0,
    ("%s\nmissing:\n%s\nunexpected:\n%s"):format(what, table.concat(missing, "\n"), table.concat(unexpected, "\n")))
end

local function assert_fresh_schema(database, app)
  local fresh = scenario.new(database, app.version)
  app:on_close(function() fresh:close() end)
  scenario.configure(fresh, 60)
  fresh:ok("schema", "upgrade")
  local expected, found = structure(fresh.db), structure(app.db)
  for name, definitions in pairs(expected) do assert_same_items(definitions, found[name] or {}, name) end
  -- The other tables belong to the application.
  for name in pairs(found) do assert(expected[name] or not name:find "^moontide_", name .. " was not dropped") end
end

local function assert_same_keys(app)
  local function lines(text)
    local list = {}
    for line in text:gmatch "[^\n]+" do list[#list + 1] = line end
    return list
  end
  local finish = dofile(scenario.fixture(LAST, "finish.lua"))
  local recorded = process.read_file(scenario.fixture(LAST, app.db.name .. ".keys"))
  assert_same_items(lines(recorded), lines(finish(app)), "keys")
end

local function progress(app)
  local row = app.db:query "SELECT * FROM MOONTIDE_SCHEMA"[1]
  return json.encode { row.version, row.migration_step or json.null, row.migration_key or json.null }
end

-- Each run commits one further record of its progress, and is killed before the next. Returns the records.
local function migrate_with_kills(app)
  local gate, records = new_gate(app), { progress(app) }
  local passes = 0
  while gate:run(passes) do
    local record = progress(app)
    if record == records[#records] then
      passes = passes + 1 -- a transaction may write several records
    else
      records[#records + 1], passes = record, 1
    end
  end
  gate:remove()
  return records
end

scenario.each(function(database)
  local app

  after_each(function() app:close() end)

  for _, version in ipairs(scenario.VERSIONS) do
    describe("the database of version " .. version, function()
      before_each(function() app = scenario.load(database, version) end)

      it("has a fresh schema and the same listings after schema upgrade", function()
        app:ok("schema", "upgrade")
        assert_fresh_schema(database, app)
        assert_same_answers(app)
      end)

      it("is refused and left unchanged by other subcommands, and migrated by run #wide", function()
        local before = app.db:shape()
        for subcommand in ("status events append emit jobs dead-letters sagas outbox tags"):gmatch "%S+" do
          assert.matches("schema upgrade", app:fails(3, subcommand))
        end
        assert.same(before, app.db:shape())
        if scenario.has_units(database, version) then return end -- see decimal_columns_spec.lua
        assert.matches("migrated the schema", app:moontide("run", "--until-idle").err)
        assert.not_matches("migrat", app:ok("schema", "upgrade"))
      end)

      if version < LAST then
        it("has a fresh schema and the same listings after a kill in each step #slow", function()
          assert.is_true(#migrate_with_kills(app) > 5)
          assert_fresh_schema(database, app)
          assert_same_answers(app)
        end)
      end
    end)
  end

  describe("the waiting work of the last release #wide", function()
    before_each(function() app = scenario.load(database, LAST) end)

    it("finishes with the same keys", function()
      app:ok("schema", "upgrade")
      assert_same_keys(app)
    end)

    it("is whole after a kill in each step and page", function()
      bulk.jobs(app, SEVERAL_PAGES)
      assert.matches('","00000000%-0000%-7000', (table.concat(migrate_with_kills(app)):gsub("\\", "")))
      assert.equal(SEVERAL_PAGES, bulk.converted_jobs(app))
      app.db:execute "DELETE FROM MOONTIDE_JOBS WHERE listener = 'bulk'"
      assert_fresh_schema(database, app)
      assert_same_answers(app)
      assert_same_keys(app)
    end)
  end)
end)
