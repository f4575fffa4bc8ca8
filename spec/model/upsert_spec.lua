-- ctx:upsert: a batch merges upserts where it can, without changing the result.
-- Tags: #asan
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"
local moontide = require "moontide"

local ROUNDS = tonumber(os.getenv "MOONTIDE_SPEC_ROUNDS") or 4

-- `b` has a non-null default, so it matters which upsert creates a row.
local TABLES = [[
CREATE TABLE IF NOT EXISTS cells ("key" TEXT NOT NULL, part INTEGER NOT NULL,
  a INTEGER, b INTEGER NOT NULL DEFAULT 100, c REAL, d TEXT, PRIMARY KEY ("key", part));
]]

-- One event is one call of upsert, or an `execute` that reads the table.
local HANDLERS = [[
return moontide.sql_projection "cells" { tables = "sql/cells.sql", on = {
  ["spec.Upserted"] = function(event, ctx)
    local values = {}
    for name, v in pairs(event.payload.set or {}) do values[name] = v end
    for name, v in pairs(event.payload.add or {}) do values[name] = moontide.add(v) end
    ctx:upsert("cells", { key = event.payload.key, part = event.payload.part }, values)
    if event.payload.bad then error "bad" end
  end,
  ["spec.Executed"] = function(event, ctx)
    ctx:execute([=[UPDATE cells SET a = coalesce(a, 0) * 2, d = coalesce(d, '') || 'x' WHERE "key" = ?]=],
      event.payload.key)
  end } }
]]

dialect.each(function(database)
  describe("ctx:upsert", function()
    local rig

    local function start(settings)
      local options = { database = database, files = { ["sql/cells.sql"] = TABLES }, handlers = HANDLERS }
      for key, value in pairs(settings or {}) do options[key] = value end
      rig = kit.new(options)
    end

    after_each(function()
      if rig then rig:close() end
      rig = nil
    end)

    local function upsert(values, key, part)
      return { "S", "spec.Upserted",
        { key = key or "k", part = part or 1, set = values.set, add = values.add, bad = values.bad } }
    end

    it("names the line of the call that failed", function()
      start { handlers = [[return moontide.sql_projection "cells" { tables = "sql/cells.sql", on = {
        Put = function(event, ctx)
          ctx:upsert("cells", { key = event.key, part = 1 }, { b = event.payload[1] })
          ctx:upsert("cells", { key = event.key, part = 2 }, { b = event.payload[2] })
        end } }]] }
      rig:append_all { { "A", "Put", { 1, 1 } }, { "B", "Put", { 1, moontide.null } },
        { "C", "Put", { moontide.null, 1 } } }
      rig:run()
      assert.matches("^sql: handlers/spec.lua:6: ", rig:undelivered()[1].reason)
      assert.matches("^sql: handlers/spec.lua:5: ", rig:undelivered()[2].reason)
    end)

    local function cells()
      local list = {}
      for i, row in ipairs(rig:query 'SELECT "key", part, a, b, c, d FROM cells ORDER BY "key", part') do
        list[i] = ("%s %d: a=%s b=%s c=%s d=%s"):format(row.key, row.part, tostring(row.a), tostring(row.b),
          tostring(row.c), tostring(row.d))
      end
      return list
    end

    it("creates or updates the row with the set and added values", function()
      start()
      rig:append_all { upsert { set = { a = 1, d = "x" }, add = { b = 5, c = 0.5 } } }
      rig:run()
      assert.same({ "k 1: a=1 b=5 c=0.5 d=x" }, cells())
      rig:append_all { upsert { set = { d = "y" }, add = { a = 2, c = 0.25 } } }
      rig:run()
      assert.same({ "k 1: a=3 b=5 c=0.75 d=y" }, cells())
    end)

    it("treats NULL as zero when it adds", function()
      start()
      rig:append_all { upsert { set = { d = "x" } } }
      rig:run()
      rig:append_all { upsert { add = { a = 2 } } }
      rig:run()
      assert.same({ "k 1: a=2 b=100 c=nil d=x" }, cells())
    end)

    it("sends one row per key and batch", function()
      local counter = ({
        sqlite = "SELECT total_changes() AS n",
        postgres = "SELECT n_tup_ins + n_tup_upd AS n FROM pg_stat_xact_user_tables WHERE relid = 'cells'::regclass",
        mysql = ("SELECT variable_value AS n FROM %s "):format(database.session_status)
          .. "WHERE variable_name = 'HANDLER_WRITE'",
      })[database.name] or database.skip "needs a count of the written rows"
      -- a trigger cannot count here, because it turns merging off
      start { handlers = ([[
        local function written(ctx) return tonumber(ctx:query(%q)[1].n) end
        return moontide.sql_projection "cells" { tables = "sql/cells.sql", on = { Counted = function(_, ctx)
          -- The first upsert reads the catalog, and MySQL counts that query's temporary rows.
          ctx:upsert("cells", { key = "written", part = 1 }, { a = 0 })
          local before = written(ctx)
          for i = 1, 40 do ctx:upsert("cells", { key = "k" .. i %% 4, part = 1 }, { d = i, a = moontide.add(i) }) end
          ctx:upsert("cells", { key = "written", part = 1 }, { a = written(ctx) - before })
        end } }]]):format(counter) }
      rig:append("S", "Counted", {})
      rig:run()
      assert.same({ "k0 1: a=220 b=100 c=nil d=40", "k1 1: a=190 b=100 c=nil d=37", "k2 1: a=200 b=100 c=nil d=38",
        "k3 1: a=210 b=100 c=nil d=39", "written 1: a=4 b=100 c=nil d=nil" }, cells())
    end)

    it("fires a trigger for every call", function()
      start()
      rig:query "CREATE TABLE written (n INTEGER)"
      for _, kind in ipairs { "INSERT", "UPDATE" } do
        rig:trigger { name = "note_" .. kind, at = "AFTER " .. kind, on = "cells",
          body = "INSERT INTO written VALUES (1)" }
      end
      local list = {}
      for i = 1, 40 do list[i] = upsert({ set = { d = "v" .. i }, add = { a = i } }, "k" .. i % 4) end
      rig:append_all(list)
      rig:run()
      assert.equal(40, rig:value "SELECT count(*) AS value FROM written")
      assert.same({ "k0 1: a=220 b=100 c=nil d=v40", "k1 1: a=190 b=100 c=nil d=v37",
        "k2 1: a=200 b=100 c=nil d=v38", "k3 1: a=210 b=100 c=nil d=v39" }, cells())
    end)

    it("keeps the order of adding to and setting one column", function()
      start()
      rig:append_all { upsert { add = { a = 5 } }, upsert { set = { a = 0 } }, upsert { add = { a = 5 } } }
      rig:run()
      assert.same({ "k 1: a=5 b=100 c=nil d=nil" }, cells())
    end)

    it("lets the first upsert create the row", function()
      start()
      rig:append_all {
        upsert({ set = { d = "x" } }, "other"), upsert({ add = { b = 1 } }, "k"), upsert({ set = { d = "y" } }, "k"),
        upsert({ set = { d = "z" } }, "m"), upsert({ add = { b = 1 } }, "m"),
      }
      rig:run()
      assert.same({ "k 1: a=nil b=1 c=nil d=y", "m 1: a=nil b=101 c=nil d=z", "other 1: a=nil b=100 c=nil d=x" },
        cells())
    end)

    it("adds exactly up to 64 bits, and fails only the message that overflows", function()
      -- A halt would let the next message run only if it is in the same batch, whose size depends on timing.
      start { handlers = HANDLERS:gsub("on = {", 'on_error = "dead_letter", %0', 1) }
      local large = moontide.json.decode "9223372036854775806"
      rig:append_all { upsert({ add = { a = large } }, "k"), upsert({ add = { a = 1 } }, "k") }
      rig:run()
      assert.equal("9223372036854775807", rig:query("SELECT CAST(a AS TEXT) AS a FROM cells")[1].a)
      rig.host:append(kit.aggregate, "T", { moontide.event("spec.Upserted", { key = "k", part = 1, add = { a = 1 } }) })
      rig.host:append(kit.aggregate, "U", { moontide.event("spec.Upserted", { key = "u", part = 1, add = { a = 1 } }) })
      rig:run()
      assert.equal("9223372036854775807", rig:query("SELECT CAST(a AS TEXT) AS a FROM cells WHERE \"key\" = 'k'")[1].a)
      assert.equal(1, rig:value "SELECT a AS value FROM cells WHERE \"key\" = 'u'")
      assert.same({ "3 T DEAD_LETTER" }, rig:waiting())
    end)

    it("names the table that refuses a value", function()
      rig = kit.new { database = database, handlers = [[
return moontide.sql_projection "sums" { tables = "sql/sums.sql", on = {
  ["spec.Summed"] = function(event, ctx) ctx:upsert("sums", { id = event.key }, { n = event.payload.n }) end } }]],
        files = { ["sql/sums.sql"] = "CREATE TABLE IF NOT EXISTS sums (id TEXT PRIMARY KEY, n INTEGER) STRICT" } }
      rig:append_all { { "A", "spec.Summed", { n = "none" } } }
      rig:run()
      assert.matches("%f[%w]sums%f[^%w_]", rig:undelivered()[1].reason)
    end)

    -- A sequence of random upserts over few keys, columns and shapes, some of
    -- messages that fail, applied in one batch and one by one.
    local function sequence(seed)
      local value = seed % 2147483646 + 1
      local function random(n)
        value = value * 16807 % 2147483647
        return value % n + 1
      end
      for _ = 1, 5 do random(2) end
      local list = {}
      for i = 1, 60 do
        local id, key = "S" .. random(5), "k" .. random(3)
        if random(12) == 1 then
          list[i] = { id, "spec.Executed", { key = key } }
        else
          local set, add = {}, {}
          local shape = random(7)
          if shape == 1 then add.a = random(9) end
          if shape == 2 then set.a = random(9) end
          if shape == 3 then add.b = random(9) end
          if shape == 4 then add.a, add.b = random(9), random(9) end
          if shape == 5 then set.a, add.b, set.d = random(9), random(9), "t" .. random(9) end
          if shape == 6 then set.d = "t" .. random(9) end
          if shape == 7 then set.b, add.c = random(9), random(9) / 4 end
          list[i] = { id, "spec.Upserted", { key = key, part = random(2), set = moontide.object(set),
            add = moontide.object(add), bad = id == "S5" and random(4) == 1 or nil } }
        end
      end
      return list
    end

    -- The expected table when the calls run in program order.
    local function model(list)
      local rows, held = {}, {}
      for _, item in ipairs(list) do
        local id, event_type, p = item[1], item[2], item[3]
        if p.bad then held[id] = true end
        if not held[id] then
          for part = 1, 2 do
            local name = p.key .. " " .. part
            local row = rows[name]
            if event_type == "spec.Executed" and row then
              row.a, row.d = (row.a or 0) * 2, (row.d or "") .. "x"
            elseif event_type == "spec.Upserted" and p.part == part then
              local fresh = row == nil
              row = row or { b = 100 }
              rows[name] = row
              if fresh and (p.add.b or p.set.b) then row.b = 0 end
              for column, v in pairs(p.set) do row[column] = v end
              for column, v in pairs(p.add) do row[column] = (row[column] or 0) + v end
            end
          end
        end
      end
      local lines = {}
      for name, row in pairs(rows) do
        lines[#lines + 1] = ("%s: a=%s b=%s c=%s d=%s"):format(name, tostring(row.a), tostring(row.b),
          tostring(row.c), tostring(row.d))
      end
      table.sort(lines)
      return lines
    end

    local function result(list, batch)
      start { batch = batch }
      rig:append_all(list)
      rig:run()
      local lines = cells()
      rig:close()
      rig = nil
      return lines
    end

    local base = require("spec.support.seeded").seed
    for seed = base, base + ROUNDS - 1 do
      it(("gives the same result as the calls run one by one (seed %d)"):format(seed), function()
        local list = sequence(seed)
        local good = {}
        for _, item in ipairs(list) do
          if not item[3].bad then good[#good + 1] = item end
        end
        assert.same(model(list), result(list, 500))
        assert.same(model(good), result(good, 500))
        assert.same(model(good), result(good, 1))
      end)
    end
  end)
end)

-- Only these databases have partitioned tables.
local PARTITIONED = {
  postgres = [[CREATE TABLE IF NOT EXISTS days (day BIGINT PRIMARY KEY, n BIGINT) PARTITION BY RANGE (day);
    CREATE TABLE IF NOT EXISTS days_of_old PARTITION OF days FOR VALUES FROM (0) TO (10);]],
  mysql = [[CREATE TABLE IF NOT EXISTS days (day BIGINT PRIMARY KEY, n BIGINT)
    PARTITION BY RANGE (day) (PARTITION days_of_old VALUES LESS THAN (10));]],
}

for dialect_name, tables in pairs(PARTITIONED) do
  dialect.only(dialect_name, function(database)
    it("ctx:upsert names the table that lacks the partition for a row", function()
      local rig = kit.new { database = database, files = { ["sql/days.sql"] = tables }, handlers = [[
return moontide.sql_projection "days" { tables = "sql/days.sql", on = {
  ["spec.Counted"] = function(event, ctx)
    ctx:upsert("days", { day = event.payload.day }, { n = moontide.add(1) })
  end } }]] }
      rig:append_all { { "A", "spec.Counted", { day = 9 } }, { "B", "spec.Counted", { day = 10 } } }
      rig:run()
      local reason, rows = rig:undelivered()[1].reason, rig:query "SELECT day, n FROM days"
      rig:close()
      assert.same({ { day = 9, n = 1 } }, rows)
      assert.matches("%f[%w]days%f[^%w_]", reason)
    end)
  end)
end

-- The other databases write such rows one by one.
dialect.only("postgres", function(database)
  it("ctx:upsert takes two spellings of a UUID as one key", function()
    local rig = kit.new { database = database, handlers = [[
return moontide.sql_projection "ids" { tables = "sql/ids.sql", on = {
  ["spec.Seen"] = function(event, ctx)
    for _, id in ipairs(event.payload.ids) do ctx:upsert("ids", { id = id }, { n = moontide.add(1) }) end
  end } }]], files = { ["sql/ids.sql"] = "CREATE TABLE IF NOT EXISTS ids (id UUID PRIMARY KEY, n BIGINT)" } }
    local small = "0192f0c0-0000-7000-8000-00000000000a"
    rig:append_all { { "A", "spec.Seen", { ids = { small } } }, { "B", "spec.Seen", { ids = { small:upper() } } },
      { "C", "spec.Seen", { ids = { small, small:upper() } } } }
    rig:run()
    local waiting, rows = rig:waiting(), rig:query "SELECT n FROM ids"
    rig:close()
    assert.same({}, waiting)
    assert.same({ { n = 4 } }, rows)
  end)
end)

dialect.only("sqlite", function(database)
  it("ctx:upsert continues a row whose DATE key has a time, and gives other rows the date", function()
    local rig = kit.new { database = database,
      files = { ["days.sql"] = "CREATE TABLE IF NOT EXISTS days (day DATE, k TEXT, n INT, PRIMARY KEY (day, k));" },
      handlers = [[return moontide.listener "days" { start = "beginning", tables = "days.sql", on = {
        Sold = function(_, ctx)
          local day = "2025-03-01T00:00:00Z"
          ctx:execute("INSERT INTO days VALUES (?, 'a', 5)", day)
          for k in ("abab"):gmatch "." do ctx:upsert("days", { day = day, k = k }, { n = moontide.add(1) }) end
        end } }]] }
    finally(function() rig:close() end)
    rig:append_all { { "A", "Sold", {} } }
    rig:run()
    assert.equal("2025-03-01T00:00:00Z a7,2025-03-01 b2",
      rig:value "SELECT group_concat(day || ' ' || k || n) AS value FROM (SELECT * FROM days ORDER BY k)")
  end)
end)
