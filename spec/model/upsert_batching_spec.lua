-- ctx:upsert gives the rows and the failures of one statement per call, for every column type and constraint.
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"
local moontide = require "moontide"
local seeded = require "spec.support.seeded"

-- A payload lists calls as { table, keys, values to set, values to add }. With `flush`, each is sent alone.
local HANDLERS = [[
return moontide.sql_projection "calls" { tables = "none.sql", on_error = "dead_letter", retry = { attempts = 1 },
  on = { Called = function(event, ctx)
    for _, call in ipairs(event.payload.calls) do
      local values = {}
      for name, v in pairs(call[3] or {}) do values[name] = v == "BYTES" and moontide.bytes "\0\1" or v end
      for name, v in pairs(call[4] or {}) do values[name] = moontide.add(v) end
      ctx:upsert(call[1], call[2], values)
      if event.payload.flush then ctx:execute "DELETE FROM unused" end
    end
  end } }]]

local NULL, LARGE = moontide.null, moontide.json.decode "1234567890123456789"
local UUID = "0192f0c0-0000-7000-8000-00000000000a"
local TIME = "2025-03-01T09:00:00.123456Z"

-- `bad` is a value that most of the types refuse.
local FAMILIES = {
  { sums = true, bad = 1.5, values = { 1, -1, 7, "7", 20000, -20000 }, all = { "SMALLINT", "BIGINT" },
    mysql = { "INT UNSIGNED" } },
  { sums = true, bad = LARGE, values = { 0.1, 0.2, 0.004, 19.99, -0.3, 3, 12345678.12345678 },
    all = { "NUMERIC(12,2)", "NUMERIC(30,8)", "DOUBLE PRECISION", "FLOAT4" }, postgres = { "NUMERIC", "MONEY" } },
  { bad = "too long", values = { "a", "A", "a ", "é", 10115, "10115", 0.1, true }, all = { "CHAR(5)", "VARCHAR(5)" },
    sqlite = { "TEXT COLLATE NOCASE" }, postgres = { "short" }, mysql = { "VARCHAR(5) COLLATE utf8mb4_general_ci" } },
  { bad = "2025-02-30", values = { TIME, "2025-03-01T09:00:00Z", "2025-03-01T10:00:00+01:00", "2025-03-01" },
    all = { "DATE", "TIMESTAMP(0)" }, postgres = { "TIMESTAMPTZ" }, mysql = { "DATETIME(6)" } },
  { bad = "x", values = { UUID, UUID:upper(), (UUID:gsub("-", "")) }, all = { "UUID" } },
  { bad = "x", values = { true, false, 1, "0" }, all = { "BOOLEAN" } },
  { bad = "{", no_key = true, values = { "{}", "[1]", 1, 0.1 }, all = { "JSON" }, postgres = { "JSONB" } },
  { bad = 1, no_key = true, values = { "BYTES", "a" }, sqlite = { "BLOB" }, postgres = { "BYTEA" },
    mysql = { "VARBINARY(4)" } },
  { bad = "c", values = { "a", "b", 1 }, mysql = { "ENUM('a', 'b')" } },
  { bad = "x", values = { "1 hour", "60 min", 90, 1.5 }, postgres = { "INTERVAL" } },
  { bad = 5, values = { "101", 101, "001" }, postgres = { "BIT(3)" } },
  { bad = "{abc}", values = { "{a}", '{"a"}', "{a,b}" }, postgres = { "CHAR(2)[]" } },
}

dialect.each(function(database)
  describe("batching of ctx:upsert", function()
    local batched, single

    local function both(sql)
      batched.host:query(sql)
      single.host:query(sql)
    end

    setup(function()
      local files = { ["none.sql"] = "CREATE TABLE IF NOT EXISTS unused (n INTEGER)" }
      batched = kit.start(database, HANDLERS, { files = files, partitions = 1 })
      single = kit.start(database, HANDLERS, { files = files, partitions = 1, batch = 1 })
      if database.name == "postgres" then both "CREATE DOMAIN short AS VARCHAR(5)" end
    end)

    teardown(function()
      batched:close()
      single:close()
    end)

    local tables = 0
    local function create(columns)
      tables = tables + 1
      local name = "t" .. tables
      both(("CREATE TABLE %s (%s)%s"):format(name, columns:gsub("SELF", name),
        database.name == "mysql" and " COLLATE utf8mb4_bin" or ""))
      return name
    end

    -- Applies the messages both ways and compares the results. Returns the rows and the number of failures.
    local function compare(messages, query)
      local results = {}
      for i, rig in ipairs { single, batched } do
        local events = {}
        for n, calls in ipairs(messages) do events[n] = { "S", "Called", { calls = calls, flush = rig == single } } end
        rig:query "DELETE FROM CONSUMER_UNDELIVERED_MESSAGES"
        rig:append_all(events)
        rig:run()
        results[i] = { rig.host:query(query), rig:waiting() }
      end
      assert.same(results[1], results[2], moontide.json.encode(messages))
      return results[2][1], #results[2][2]
    end

    local function check_random(draw, query)
      local rows
      for round = 1, 3 do
        local messages = {}
        for i = 1, 5 do messages[i] = { draw(round), draw(round), draw(round) } end
        rows = compare(messages, query)
      end
      assert.is_true(#rows > 0)
    end

    for _, family in ipairs(FAMILIES) do
      for _, group in ipairs { "all", database.name } do
        for _, column in ipairs(family[group] or {}) do
          if database.oracle and column == "UUID" then column = "CHAR(36)" end -- MySQL has no UUID type
          if database.name == "hsqldb" then column = ({ FLOAT4 = "REAL", JSON = "CLOB" })[column] or column end
          it(("is invisible for %s (seed %d)"):format(column, seeded.seed), function()
            local random = seeded.new()
            local function value(round)
              if round == 3 and random(5) == 1 then return family.bad end
              return family.values[random(#family.values)]
            end
            local name = create(("k INTEGER PRIMARY KEY, v %s NULL"):format(column))
            compare({ { { name, { k = 1 }, { v = family.values[1] } } } }, "SELECT * FROM " .. name)
            check_random(function(round)
              local v = random(9) == 1 and NULL or value(round)
              if family.sums and type(v) == "number" and random(4) > 1 then
                return { name, { k = random(2) }, {}, { v = v } }
              end
              return { name, { k = random(2) }, { v = v } }
            end, "SELECT * FROM " .. name .. " ORDER BY k")
            if family.no_key then return end
            name = create(("k %s PRIMARY KEY, v INTEGER, n INTEGER"):format(column))
            compare({ { { name, { k = family.values[1] } } } }, "SELECT * FROM " .. name)
            check_random(function(round)
              return { name, { k = value(round) }, { v = random(99) }, random(2) == 1 and { n = 1 } or nil }
            end, "SELECT * FROM " .. name .. " ORDER BY k")
          end)
        end
      end
    end

    for _, rule in ipairs { "", " NOT NULL", " UNIQUE", " NOT NULL UNIQUE", " CHECK (v < 5)",
      ", FOREIGN KEY (v) REFERENCES SELF (k)", ", FOREIGN KEY (v) REFERENCES PARENT (k)" } do
      it(("is invisible for v INTEGER%s (seed %d)"):format(rule, seeded.seed), function()
        local random, parent = seeded.new(), create "k INTEGER PRIMARY KEY"
        local name = create("k INTEGER PRIMARY KEY, n BIGINT, v INTEGER" .. rule:gsub("PARENT", parent))
        local query = "SELECT * FROM " .. name .. " ORDER BY k"
        compare({ { { parent, { k = 1 } }, { name, { k = 1 }, { v = 1 } } } }, query)
        for _ = 1, 3 do
          check_random(function()
            local key = { k = random(4) }
            return ({ { parent, key }, { name, key }, { name, key, { v = random(5) } },
              { name, key, {}, { n = 1 } }, { name, key, { n = random(9) }, { v = random(5) - 3 } } })[random(5)]
          end, query)
        end
      end)
    end

    -- The type of v, the { set, add } calls of one message, and the text of v; false: the message fails.
    for _, case in ipairs {
      { "CHAR(5)", { { 10115 } }, "10115" },
      { "INTEGER CHECK (v >= 0)", { { 5 }, { nil, -2 } }, "3" },
      { "INTEGER CHECK (v >= 0)", { { nil, 1 }, { nil, -2 }, { nil, 5 } }, false },
      { "INTEGER NOT NULL", { { NULL }, { 1 } }, false },
      { "INTEGER NOT NULL", { { 4 }, {} }, "4" },
      { "INT UNSIGNED", { { 5 }, { nil, -2 } }, "3", "mysql" },
      { "SMALLINT", { { nil, 20000 }, { nil, 20000 }, { nil, -20000 } }, false, "postgres mysql" },
      { "VARCHAR(3)", { { "long" }, { "a" } }, false, "postgres mysql" },
      { "short", { { "too long" } }, false, "postgres" },
      { "MONEY", { { 2 }, { nil, 1.25 }, { nil, -0.1 } }, "$3.15", "postgres" },
      { "BIT(1)", { { 2 } }, false, "postgres" },
      { "BIT(3)", { { "101" } }, "101", "postgres" },
      { "CHAR(2)[]", { { "{ab}" } }, "{ab}", "postgres" },
      { "NUMERIC(30,8)", { { 12345678.12345678 } }, "12345678.12345678", "postgres mysql" },
      { "NUMERIC(9,2)", { { nil, 0.004 }, { nil, 0.004 } }, "0.00", "postgres mysql" },
      { "NUMERIC(30,2) CHECK (v > 0)", { { LARGE }, { nil, -0.25 } }, "1234567890123456788.75", "postgres mysql" },
      { "TIMESTAMP(6)", { { TIME } }, "2025-03-01 09:00:00.123456", "postgres mysql" },
      { "DATE", { { TIME } }, "2025-03-01", "postgres mysql" },
    } do
      if (case[4] or database.name):find(database.name) then
        it(("gives %s in %s"):format(case[3] or "a failure", case[1]), function()
          local name, calls = create("k INTEGER PRIMARY KEY, v " .. case[1]), {}
          for i, call in ipairs(case[2]) do calls[i] = { name, { k = 1 }, { v = call[1] }, { v = call[2] } } end
          local text = database.oracle and "CHAR(40)" or "VARCHAR(40)"
          local rows, failed = compare({ calls }, ("SELECT CAST(v AS %s) AS v FROM %s"):format(text, name))
          assert.same(case[3] and { { { v = case[3] } }, 0 } or { {}, 1 }, { rows, failed })
        end)
      end
    end

    it("updates part of a row whose other columns are required, but cannot insert one", function()
      local name = create "k INTEGER PRIMARY KEY, a INTEGER NOT NULL, b INTEGER NOT NULL"
      local part = { { name, { k = 1 }, { b = 2 } } }
      local rows, failed = compare({ part, { { name, { k = 1 }, { a = 1, b = 1 } } }, part, part },
        "SELECT * FROM " .. name)
      assert.same({ { { k = 1, a = 1, b = 2 } }, 1 }, { rows, failed })
    end)

    for _, key in ipairs { "INTEGER UNIQUE", "INTEGER PRIMARY KEY" } do
      it("does not change the row of another key with k " .. key, function()
        local name = create(("k %s, v INTEGER UNIQUE, n INTEGER"):format(key))
        local rows, failed = compare({ { { name, { k = 1 }, { v = 7, n = 1 } } },
          { { name, { k = 2 }, { v = 7, n = 2 } } } }, "SELECT * FROM " .. name)
        assert.same({ { { k = 1, v = 7, n = 1 } }, 1 }, { rows, failed })
        assert.matches("^unique: ", batched.host:undelivered()[1].reason)
      end)
    end

    -- A key must find its own row again, although the column converts or pads it, and never the other text's row.
    for _, case in ipairs { { 7, "007" }, { 7, "a" }, { 0.5, "0.50" }, { 1e-9, "01e-9" }, { true, "01" },
      { "a", "ab" } } do
      for _, column in ipairs { "CHAR(20)", "VARCHAR(20)" } do
        it(("tells the key %s from '%s' in %s"):format(case[1], case[2], column), function()
          for _, rule in ipairs { "", " UNIQUE" } do
            local name = create(("k %s PRIMARY KEY, v INTEGER%s"):format(column, rule))
            local key, query = { k = case[1] }, "SELECT COALESCE(v, 0) AS n FROM " .. name .. " ORDER BY n"
            assert.same({ { { n = 0 }, { n = 9 } }, 0 },
              { compare({ { { name, { k = case[2] }, { v = 9 } } }, { { name, key } } }, query) })
            assert.same({ { { n = 3 }, { n = 9 } }, 0 },
              { compare({ { { name, key, { v = 1 } } }, { { name, key, {}, { v = 2 } } } }, query) })
          end
        end)
      end
    end

    if database.name ~= "mysql" then -- its collation ignores trailing spaces
      for _, column in ipairs { "VARCHAR(2)", "TEXT" } do
        it("keeps the trailing space of a key that fits into " .. column, function()
          local name = create(("k %s PRIMARY KEY, v INTEGER"):format(column))
          local query = "SELECT v FROM " .. name .. " ORDER BY v"
          compare({ { { name, { k = "a" }, { v = 1 } } } }, query)
          assert.same({ { { v = 1 }, { v = 2 } }, 0 }, { compare({ { { name, { k = "a " }, { v = 2 } } } }, query) })
        end)
      end
    end

    if database.name == "h2" then
      local found, added = { { v = 2 } }, { { v = 1 }, { v = 2 } }
      for stored, expected in pairs { ["1"] = found, ["0"] = added, x = added } do
        it(("compares two boolean keys with 'Y' and '%s'"):format(stored), function()
          local name = create "a VARCHAR(5), b VARCHAR(5), v INTEGER, PRIMARY KEY (a, b)"
          local query = "SELECT v FROM " .. name .. " ORDER BY v"
          compare({ { { name, { a = "Y", b = stored }, { v = 1 } } } }, query)
          assert.same({ expected, 0 }, { compare({ { { name, { a = true, b = true }, { v = 2 } } } }, query) })
        end)
      end
    end

    -- The column, the key that creates the row, a key that must find it, and the databases on which it does.
    for _, case in ipairs {
      { "CHAR(1)", true, true, "hsqldb" }, { "CHAR(1)", false, false, "hsqldb" },
      { "CHAR(3)", "abc ", "abc  ", "postgres h2 hsqldb" }, { "VARCHAR(3)", "ab  ", "ab   ", "postgres hsqldb" },
      { "CHAR(1)", "Y", true, "h2" }, { "CHAR(1)", "0", false, "h2" }, { "CHAR(5)", "true", true, "h2" },
      { "VARCHAR(5)", "False", false, "h2" }, { "VARCHAR(5)", "t", true, "h2" },
    } do
      if case[4]:find(database.name) then
        it(("finds the row of '%s' by '%s' in %s"):format(case[2], case[3], case[1]), function()
          local name = create(("k %s, id INTEGER, v INTEGER, PRIMARY KEY (k, id)"):format(case[1]))
          local key, query = { k = case[3], id = 1 }, "SELECT v FROM " .. name .. " ORDER BY v"
          compare({ { { name, { k = case[2], id = 1 }, { v = 1 } }, { name, { k = case[2], id = 2 }, { v = 8 } },
            { name, { k = "x", id = 1 }, { v = 9 } } } }, query)
          assert.same({ { { v = 3 }, { v = 8 }, { v = 9 } }, 0 },
            { compare({ { { name, key } }, { { name, key, {}, { v = 2 } } } }, query) })
          assert.same({ { { v = 3 }, { v = 5 }, { v = 8 }, { v = 9 } }, 0 }, { compare({
            { { name, { k = case[2], id = 3 }, { v = 4 } }, { name, { k = case[3], id = 3 }, { v = 5 } } } }, query) })
        end)
      end
    end

    for _, key in ipairs { "INTEGER", "VARCHAR(5)" } do
      for _, rule in ipairs { "", " UNIQUE" } do
        it(("is invisible for many descending keys of %s with v INTEGER%s"):format(key, rule), function()
          local name, calls = create(("k %s PRIMARY KEY, v INTEGER%s"):format(key, rule)), {}
          -- In the second pass, each row takes the value that the previous call freed.
          for pass = 0, 1 do
            for k = 220, 101, -1 do calls[#calls + 1] = { name, { k = k }, { v = k + pass } } end
          end
          local rows, failed = compare({ calls }, "SELECT * FROM " .. name .. " ORDER BY k")
          assert.same({ 120, 102, 0 }, { #rows, rows[1].v, failed })
        end)
      end
    end

    it("writes each parent before its child", function()
      local parent = create "k INTEGER PRIMARY KEY"
      local child = create(("k INTEGER PRIMARY KEY, FOREIGN KEY (k) REFERENCES %s (k)"):format(parent))
      local query = "SELECT * FROM " .. child
      compare({ { { parent, { k = 1 } } } }, query)
      assert.equal(2, #compare({ { { child, { k = 1 } }, { parent, { k = 2 } }, { child, { k = 2 } } } }, query))
    end)
  end)
end)
