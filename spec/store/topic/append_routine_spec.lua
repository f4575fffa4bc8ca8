-- Installation, isolation and cost of the SQL append routines.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"

local CALL = {
  postgres = "SELECT moontide_append(NULL::event_store, 't', 'a', 'any', '{e}', ARRAY['%s']::json[]);",
  mysql = [[CALL moontide_append('t', 'a', 'any', '[{"type": "e", "payload": %s}]');]],
}
local ID = "0190f1d2-0000-7000-8000-00000000000a"

dialect.servers(function(database)
  local app

  before_each(function()
    app = application.new { database = database }
    app:ok("schema", "upgrade")
  end)
  after_each(function() app:close() end)

  local function call(payload) return CALL[database.name]:format(payload) end
  local function accepts(payload) return (pcall(app.db.execute, app.db, call(payload))) end

  -- Installs a routine that refuses every call.
  local function install(marker)
    app.db:client((app:ok("schema", "print"):gsub("moontide routine version %d+", marker)
      :gsub("NOT BETWEEN 1 AND 255", "> 0")))
  end

  for state, damage in pairs {
    missing = function()
      app.db:execute(("DROP %s moontide_append"):format(database.name == "mysql" and "PROCEDURE" or "FUNCTION"))
    end,
    outdated = function() install "" end,
  } do
    it(("a routine that is %s is installed by a start and by schema upgrade"):format(state), function()
      for _, words in ipairs { { "run", "--until-idle" }, { "schema", "upgrade" } } do
        damage()
        local err = app:expect(state == "outdated" and 3 or 0, "run", "--until-idle",
          { env = { MOONTIDE_SCHEMA_CREATE = "false" } }).err
        assert.equal(state, err:match "outdated" or "missing")
        assert.is_false(accepts "1")
        app:ok(unpack(words))
        assert.is_true(accepts "1")
      end
      assert.not_matches("installed", app:ok("schema", "upgrade"))
    end)
  end

  it("the routine of a newer release stays", function()
    install "moontide routine version 100"
    app:ok("schema", "upgrade")
    assert.is_false(accepts "1")
  end)

  it("the routine and the host agree on mutated JSON", function()
    local seed, pieces = 7, { "[", "]", "{", "}", '"', "\\", ",", ":", "0", "-", ".", "e", " ", "\t", "\1", "u", "" }
    local function random(n)
      seed = seed * 16807 % 2147483647
      return seed % n + 1
    end
    local kept = {}
    for i = 1, 300 do
      local text, levels = '{"a\\n": [-1.5e1, true, "\\ud83c\\udf19]"], "b": {}}', i % 30 == 0 and 510 or i % 3 * 20
      local at = random(#text - 2)
      text = ("["):rep(levels) .. text:sub(1, at) .. pieces[random(#pieces)] .. text:sub(at + random(2))
        .. ("]"):rep(levels)
      local valid = pcall(application.json.decode, text)
      assert.equal(valid, accepts(text), text)
      if valid then kept[#kept + 1] = text end
    end
    assert.is_true(#kept > 30)
    assert.equal(table.concat(kept, "\n"), app.db:value "SELECT payload FROM EVENT_STORE ORDER BY global_position")
    assert.is_true(accepts(("["):rep(512) .. ("]"):rep(512)))
  end)

  it("the routines refuse an id from another event table, and work after that table is dropped", function()
    local function append(store, id)
      local sql = database.name == "postgres"
        and ("SELECT moontide_append(NULL::%s, '%s', 'a', 'any', '{e}', '{1}', ids => '{%s}')"):format(store, store, id)
        or ([[CALL %s('%s', 'a', 'any', '[{"type": "e", "payload": 1, "id": "%s"}]')]]):format(
          store == "event_store" and "moontide_append" or "append_" .. store, store, id)
      return pcall(app.db.execute, app.db, sql)
    end
    app:configure 'schema = { aggregates = { ships = { events = "ships" }, cars = { events = "cars" } } }'
    app:ok("schema", "upgrade")
    local stores = { "event_store", "ships", "cars" }
    for i, first in ipairs(stores) do
      local id = ID:sub(1, -2) .. i
      assert(append(first, id))
      for _, second in ipairs(stores) do
        local ok, why = append(second, id)
        assert.equal(first == second, ok)
        if not ok then assert.matches("stored at position " .. i, why) end
      end
    end
    app.db:execute "DROP TABLE cars CASCADE"
    assert(append("ships", ID))
  end)

  if database.name == "postgres" then
    it("the routine reads arrays that start at 0", function()
      assert.equal(ID, app.db:value(([[SELECT id FROM moontide_append(NULL::event_store, 't', 'a', 'any',
        '{e}', '{1}', ids => '[0:0]={%s}')]]):format(ID)))
    end)
    return
  end

  local function with_id(payload) return call(('%s, "id": "%s"'):format(payload, ID)) end

  it("the routine reads a bounded number of rows", function()
    local events = {}
    for i = 1, 1000 do events[i] = { aggregate_type = "t", aggregate_id = i % 2 == 0 and "a" or "b" .. i } end
    app:append(events)
    local reads = "SELECT sum(variable_value) FROM " .. database.session_status
      .. " WHERE variable_name LIKE 'HANDLER_READ%';"
    for _, sql in ipairs { call "1", with_id "1", with_id "1" } do
      -- On MySQL, the first call of a session also reads the data dictionary.
      local start, before, after = app.db:value(call "0" .. reads .. reads .. sql .. reads)
        :match "^[^\n]*\n(%d+)\n(%d+)\n.*\n(%d+)$"
      local read = after - before - (before - start) -- reading the counters counts too
      assert.is_true(read < 100, read)
    end
  end)

  for payload, answer in pairs { ["1"] = ID .. "\t0\t1\t1", ["2"] = "45000" } do
    it("the routine finds an id committed after the caller's snapshot, payload " .. payload, function()
      local first = app.db:hold("BEGIN; " .. with_id "1")
      local words = { unpack(app.db.words) }
      words[#words + 1] = { env = { MYSQL_PWD = app.db.password }, stdin = "USE " .. app.db.database
        .. (database.oracle and ";\n" or ";\nSET innodb_snapshot_isolation = 0;")
        .. "START TRANSACTION WITH CONSISTENT SNAPSHOT;" .. with_id(payload) }
      local second = app:launch("mariadb", unpack(words))
      process.wait_until(first.blocks, 20, "the second call")
      first.commit()
      second:wait()
      assert.matches(answer, second:out() .. second:err(), 1, true)
    end)
  end

  it("a refused call writes nothing even if its caller commits", function()
    app.db:run(app.db.database, "BEGIN;\n" .. call "1" .. "\n" .. call '2}, {"type": 5' .. "\nCOMMIT;", "--force")
    assert.equal("1|1", app.db:value "SELECT payload, val FROM EVENT_STORE, EVENT_STORE_GLOBAL_POSITION")
  end)
end)

dialect.only("postgres", function(database)
  it("every routine works again after its schema is renamed", function()
    local alone = setmetatable({ create = function(_, folder) return database:create_alone(folder) end },
      { __index = database })
    local app = application.new { database = alone, handlers = { ["a.lua"] = [[
      local moontide = require "moontide"
      return { moontide.event_type "e" { tags = { "n" } },
        moontide.event_type "T" { store = "typed", fields = {} } }]] } }
    finally(function() app:close() end)
    local name = app.db:value "SELECT current_database()"
    local function use(ddl, schema)
      app.db:client(("%s %s; ALTER DATABASE %s SET search_path = %s;"):format(ddl, schema, name, schema))
    end
    use("CREATE SCHEMA", "shop")
    app:ok("run", "--until-idle")
    for i, words in ipairs { { "run", "--until-idle" }, { "schema", "upgrade" } } do
      use(i == 1 and "ALTER SCHEMA shop RENAME TO" or 'ALTER SCHEMA "Sales, 1" RENAME TO', ('"Sales, %d"'):format(i))
      app:ok(unpack(words))
      app.db:client(CALL.postgres:format '{"n": "x"}'
        .. "SELECT moontide_emit('k', '{}', 'e'), moontide_enqueue('T', '{}');"
        .. "SELECT moontide_event_tags_watch('event_store', wanted) FROM (VALUES (false), (true)) AS v (wanted);")
      assert.not_matches("installed", app:ok("schema", "upgrade"))
    end
  end)
end)
