-- The values of declared queries: money, lists, limits and repeated arguments.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"

local MODELS = [[
local money = t.decimal(18, 2)
local function keep(_, event) return event.payload end
return {
  moontide.projection "orders" { fields = { net = money, tax = money, n = t.integer(), ref = t.uuid() },
    on = { Placed = keep } },
  moontide.projection "fortunes" { fields = { worth = money, yen = t.decimal(18, 0) }, on = { Made = keep } },
  moontide.projection "parcels" { fields = { kg = t.double(), far = t.double(), fee = money }, on = { Sent = keep } },
  %s }]]
local REF = "0195f3a0-7c1e-7000-8000-00000000000a"
local EVENTS = {
  { "a", "Placed", { net = "0.70", tax = "0.10", n = 3, ref = REF } },
  { "b", "Placed", { net = "4.50", tax = "1.15", n = 1, ref = REF } },
  { "c", "Placed", { net = "61.70", tax = "0.00", n = 2, ref = REF } },
  { "p", "Sent", { kg = 0.1, far = 123456789.5, fee = "0.70" } },
  { "q", "Sent", { kg = 0.2, far = 0, fee = "0.10" } },
  { "15", "Made", { worth = "9999999999999.99", yen = "5" } },
  { "18", "Made", { worth = "1000000000000000.01", yen = "100000000000000002" } },
}
local ARGS = { least = "money", n = "t.integer { optional = true }", word = "t.text()", rate = "t.double()",
  ref = "t.decimal(18, 0)" }

-- A case has a statement with the column v, and its values or the text of its error. `type` is money by default.
local function check(database, cases)
  describe("a query", function()
    local rig
    setup(function()
      local queries = {}
      for i, case in ipairs(cases) do
        local args = {}
        for name, kind in pairs(ARGS) do
          if case[1]:find(":" .. name) then args[#args + 1] = name .. " = " .. kind end
        end
        queries[i] = ('moontide.query "q%d" { sql = %s, args = { %s }, fields = { v = %s }, max_rows = %d }'):format(i,
          (cases.own and "{ sqlite = %q }" or "%q"):format(case[1]), table.concat(args, ", "), case.type or "money",
          case.max_rows or 9)
      end
      rig = kit.start(database, MODELS:format(table.concat(queries, ",\n")))
      rig:append_all(EVENTS)
      rig:run()
    end)
    teardown(function() rig:close() end)

    for i, case in ipairs(cases) do
      local fails = type(case[2]) == "string"
      it((fails and "refuses " or "answers ") .. case[1]:sub(1, 120), function()
        local function run()
          local values = {}
          for k, row in ipairs((rig.host:run_query("q" .. i, case.args))) do values[k] = row.v end
          return values
        end
        if fails then assert.error_matches(run, case[2], 1, true) else assert.same(case[2], run()) end
      end)
    end
  end)
end

local INTEGER, TEXT, DOUBLE, WHOLE = "t.integer()", "t.text()", "t.double()", "t.decimal(18, 0)"
local TIMES_19683 = ("orders o%d, "):rep(9):format(1, 2, 3, 4, 5, 6, 7, 8, 9)

dialect.each(function(database)
  local list = ({ sqlite = "json_group_array", postgres = "json_agg" })[database.name] or "JSON_ARRAYAGG"
  local three_tenths = database.name == "h2" and 0.3 or 0.1 + 0.2 -- H2 widens these doubles to DECFLOAT
  check(database, {
    { "SELECT net AS v FROM orders WHERE net >= :least", { "61.70" }, args = { least = "50.00" } },
    { "SELECT net AS v FROM orders WHERE net >= '50.00'", { "61.70" } },
    { "SELECT net AS v FROM orders WHERE net + tax = :least AND net * n = 2.10", { "0.70" }, args = { least = "0.8" } },
    { "SELECT net AS v FROM orders WHERE net * :least = 2.10", { "0.70" }, args = { least = "3" } },
    { "SELECT round(tax * 0.7, 2) AS v FROM orders WHERE n = 1", { "0.81" } },
    { "WITH o AS (SELECT * FROM orders) SELECT sum(net) AS v FROM o", { "66.90" } },
    { "SELECT sum(o1.net) AS v FROM " .. TIMES_19683 .. "fortunes", { "877861.80" } },
    { "SELECT worth - 9999999999999.98 AS v FROM fortunes WHERE read_model_id = '15'", { "0.01" } },
    { "SELECT worth AS v FROM fortunes ORDER BY worth", { "9999999999999.99", "1000000000000000.01" } },
    { "SELECT count(*) AS v FROM fortunes WHERE worth > 1000000000000000", { 1 }, type = INTEGER },
    { "SELECT count(*) AS v FROM fortunes WHERE worth = 1000000000000000.01", { 1 }, type = INTEGER },
    { "SELECT sum(worth) AS v FROM fortunes f, orders WHERE f.read_model_id = '15'", { "29999999999999.97" } },
    { "SELECT yen AS v FROM fortunes WHERE yen = :ref", { "100000000000000002" }, type = WHOLE,
      args = { ref = "100000000000000002" } },
    { "SELECT net" .. (" - tax"):rep(70) .. " AS v FROM orders WHERE n = 3", { "-6.30" } },
    { "SELECT " .. list .. "(net) AS v FROM orders WHERE n = 1", { { "4.50" } }, type = "t.list(money)" },
    { "SELECT " .. list .. "(net) AS v FROM orders WHERE n = 0", { {} }, type = "t.list(money)" },
    { "SELECT p.kg + 0.2 AS v FROM parcels p WHERE fee + 0.10 = 0.80", { three_tenths }, type = DOUBLE },
    { "SELECT far * far AS v FROM parcels WHERE fee = 0.70", { 123456789.5 ^ 2 }, type = DOUBLE },
    { "SELECT sum(CASE WHEN fee > 0 THEN -abs(kg) END) AS v FROM parcels", { -three_tenths }, type = DOUBLE },
    { "SELECT sum(w) AS v FROM (SELECT kg AS w FROM parcels WHERE fee > 0) p", { three_tenths }, type = DOUBLE },
    { "SELECT n * :rate AS v FROM orders WHERE net = 0.70", { three_tenths }, type = DOUBLE, args = { rate = 0.1 } },
    { "SELECT fee AS v FROM parcels WHERE kg * 3 > 0.3 ORDER BY kg", { "0.70", "0.10" } },
    { "SELECT sum(CASE WHEN kg > 0 THEN fee END) AS v FROM parcels", { 0.8 }, type = DOUBLE },
    { "SELECT yen AS v FROM fortunes, orders WHERE n / 1 = 1 AND yen > 5", { "100000000000000002" }, type = WHOLE },
    { "SELECT n / 2 AS v FROM (SELECT yen AS n FROM fortunes, orders WHERE fortunes.read_model_id = '15' LIMIT 1) f",
      { database.name == "hsqldb" and "2.00" or "2.50" } }, -- HSQLDB keeps the places of the operands
    { "SELECT state AS v FROM orders", "'lost' is null", type = "t.record { lost = t.list(money) }" },
    { "SELECT n AS v FROM orders ORDER BY n LIMIT :n", { 1, 2, 3 }, type = INTEGER },
    { "SELECT n AS v FROM orders ORDER BY n LIMIT :n OFFSET 1", { 2, 3 }, type = INTEGER, args = { n = -1 } },
    { "SELECT n AS v FROM orders ORDER BY n LIMIT 1 OFFSET :n", { 1 }, type = INTEGER, args = { n = -1 } },
    { "SELECT n AS v FROM orders WHERE n > COALESCE(:n, 2) LIMIT :n", { 3 }, type = INTEGER },
    { "SELECT n AS v FROM orders ORDER BY n LIMIT :n OFFSET :n", { 2 }, type = INTEGER, args = { n = 1 } },
    { "SELECT count(*) AS v FROM orders WHERE read_model_id = :word OR ref = :word", { 3 }, type = INTEGER,
      args = { word = REF } },
  })
end)

dialect.servers(function(database)
  check(database, {
    { "SELECT n % :n AS v FROM orders GROUP BY n % :n ORDER BY 1", { 0, 1 }, type = INTEGER, args = { n = 2 } },
    { "SELECT read_model_id || :word AS v FROM orders WHERE n = 1 GROUP BY read_model_id || :word", { "bx" },
      type = TEXT, args = { word = "x" } },
    { "SELECT DISTINCT read_model_id || :word AS v FROM orders WHERE n = 1 ORDER BY read_model_id || :word", { "bx" },
      type = TEXT, args = { word = "x" } },
  })
end)

dialect.only("mysql", function(database)
  local long = "SELECT length(GROUP_CONCAT(repeat('x', %d))) AS v FROM orders a, orders b GROUP BY a.n"
  check(database, {
    { long:format(5e5), { 1500002, 1500002, 1500002 }, type = INTEGER },
    { long:format(6e6), "too long for the server", type = INTEGER },
    { long:format(7e6), "too long for the server", type = INTEGER, max_rows = 1 },
    { "SELECT COALESCE(n / 0, 1) AS v FROM orders WHERE n = 1", { "1.00" } },
  })
end)

dialect.only("sqlite", function(database)
  local LONG, DIVIDED = "more than 15 digits", "remove the division"
  check(database, {
    { "SELECT round(yen / 2) AS v FROM fortunes WHERE read_model_id = '15'", { "3" }, type = "t.decimal(18, 0)" },
    { "SELECT yen / 2 AS v FROM fortunes ORDER BY 1", { "2", "50000000000000001" }, type = WHOLE },
    { "SELECT yen / 2 * 2 AS v FROM fortunes WHERE read_model_id = '15'", { "5" }, type = WHOLE },
    { "SELECT sum(kg * 3) AS v FROM " .. TIMES_19683 .. "parcels", { "17714.70" } },
    { "SELECT sum(yen) + 1 AS v FROM fortunes", { "100000000000000008" }, type = "t.decimal(18, 0)" },
    { "WITH x AS MATERIALIZED (SELECT CAST(1 AS DECIMAL(9, 2)) AS a) SELECT a / 2 AS v FROM x", { "0.50" } },
    { "SELECT worth + 0 AS v FROM fortunes", LONG },
    { "SELECT count(*) AS v FROM fortunes WHERE worth * 1 > 1000000000000000", LONG, type = INTEGER },
    { "SELECT worth + 0.02 - worth AS v FROM fortunes WHERE read_model_id = '15'", LONG },
    { "SELECT sum(worth * 1) AS v FROM fortunes f, orders WHERE f.read_model_id = '15'", LONG },
    { "SELECT net AS v FROM orders WHERE net < :least", LONG, args = { least = "1000000000000000.01" } },
    { "SELECT net AS v FROM main.orders WHERE rowid > 0 AND n = 1", { "4.50" } },
    { "WITH RECURSIVE round(x) AS (VALUES (2)) SELECT-net*x+1e-2-.5 v FROM orders, round WHERE(n)=1", { "-9.49" } },
    { "SELECT CASE WHEN 1 THEN end - offset END * 2 AS v FROM (SELECT 5 AS end, 1 AS offset) LIMIT 1 OFFSET (1) - 1",
      { "8.00" } },
    { [[SELECT 7 / 2 + '2026-01' - 1 || 0 + '{"a":2}' ->> 'a' + x'31' + (1 IN (1, 2) - 1 - 1) AS v]], { "2021.00" } },
    { "SELECT sum(net) FILTER (WHERE n > 1) OVER w * 2 AS v FROM orders WINDOW w AS (ORDER BY net ROWS 1 PRECEDING)",
      { "1.40", "1.40", "123.40" } },
  })

  local RECORD = "t.record { cents = t.integer(), net = money }"
  check(database, {
    own = true,
    { "SELECT net AS v FROM orders ORDER BY net", { "0.70", "4.50", "61.70" } },
    { "SELECT COALESCE(sum(o.net * o.n), 0) v FROM orders o WHERE n > :n", { "125.50" }, args = { n = 1 } },
    { "SELECT (SELECT max(worth) FROM fortunes) AS v", { "1000000000000000.01" } },
    { "SELECT net AS v FROM orders WHERE net > :least", { "61.70" }, args = { least = "4.50" } },
    { "SELECT json_object('cents', net__units, 'net', net) AS v FROM orders WHERE n = 1",
      { { cents = 450, net = "4.50" } }, type = RECORD },
    { "SELECT sum(net) OVER (ORDER BY net RANGE 3.8 PRECEDING) AS v FROM orders", { "0.70", "5.20", "61.70" } },
    { "SELECT worth + 0 AS v FROM fortunes", LONG },
    { "SELECT max(net) AS v FROM orders", { "61.700000000000000000" }, type = "t.decimal(30, 18)" },
    { "SELECT sum(o1.net * 3) AS v FROM " .. TIMES_19683 .. "fortunes", { "2633585.40" } },
    { "SELECT net / 1e2 AS v FROM orders", DIVIDED },
    { "SELECT sum(net) / 1E2 AS v FROM orders", DIVIDED },
    { "SELECT count(*) AS v FROM orders WHERE n * net / 1e2 > 1", DIVIDED },
    { "SELECT sum(net__units) / 1e2 AS v FROM orders", { "66.90" } },
    { "SELECT net * 20 / 100 AS v FROM orders WHERE n = 1", { "0.90" } },
  })

  it("fails only the spec that runs a query of another database", function()
    local app = application.new { database = database, handlers = {
      ["q.lua"] = [[local m = require "moontide"
        return m.query "q" { sql = { postgres = "SELECT 1 AS n" }, fields = { n = m.types.integer() } }]],
      ["a.lua"] = [[local m = require "moontide"
        return m.aggregate "a" { commands = { make = function() return m.event("Made", {}) end },
          apply = { Made = function() end } }]] } }
    finally(function() app:close() end)
    app:write("spec/a_spec.lua", [[local testing = require "moontide.testing"
      it("decides", function() testing.given(require "handlers.a", {}):when("make", {}):accepts() end)
      it("opens a host", function()
        local host = testing.host {}
        assert.error_matches(function() host:run_query "q" end, "sql has no text for sqlite")
        host:close()
      end)]])
    assert.matches("2 successes", app:expect(0, "test").out)
  end)

  it("refuses a word in double quotes that names no column", function()
    local rig = kit.start(database, MODELS:format [[
      moontide.query "right" { sql = 'SELECT "n" AS "v" FROM "orders" ORDER BY "v"', fields = { v = t.text() } },
      moontide.query "wrong" { sql = 'SELECT "nett" AS v FROM orders', fields = { v = t.text() } }]])
    finally(function() rig:close() end)
    local changes = require("spec.support.application").json.decode(rig.app:moontide("plan", "--json").out).changes
    assert.same({ 1, "query" }, { #changes, changes[1].change })
    assert.matches("query 'wrong' .* no such column: nett", changes[1].message)
    assert.error_matches(function() rig.host:run_query "wrong" end, "no such column: nett")
    assert.same({}, rig.host:run_query "right")
  end)

  describe("a word in double quotes", function()
    local function query(name, sql, more)
      return ("moontide.query %q { sql = %q, fields = { v = t.text() }, %s },"):format(name, sql, more or "")
    end
    local function plan(rig) return application.json.decode(rig.app:moontide("plan", "--json").out).changes end

    it("is accepted as any kind of name, and inside strings and comments", function()
      local queries = {}
      for i, sql in ipairs {
        'SELECT "o"."N" AS v FROM "main"."orders" AS "o" ORDER BY "v" COLLATE "nocase"',
        'WITH "all of them"("a b") AS (SELECT n FROM orders) SELECT CAST("a b" AS "text") AS v FROM "all of them"',
        'SELECT "upper"("value") AS v FROM json_each(\'["nett"]\') -- "nett"',
        'SELECT sum("n") OVER "w" AS v FROM orders /* "nett" */ WINDOW "w" AS (ORDER BY "n")',
        'SELECT "a""b" || "c`d" AS v FROM (SELECT 1 AS "a""b", 2 AS "c`d")',
        'SELECT "count(*)" AS v FROM (SELECT count(*) FROM orders)',
        'SELECT "max(""n"")" AS v FROM (SELECT max("n") FROM orders)',
      } do
        queries[i] = query("q" .. i, sql)
      end
      local rig = kit.start(database, MODELS:format(table.concat(queries)
        .. query("paged", 'SELECT "n" AS v FROM orders WHERE "net" > :least LIMIT :size',
          "args = { least = money, size = t.integer() }")))
      finally(function() rig:close() end)
      assert.same({}, plan(rig))
    end)

    it("may name a column that the same deployment adds", function()
      local rig = kit.start(database, MODELS:format "")
      finally(function() rig:close() end)
      rig:script(MODELS:gsub("n = t.integer%(%),", "%0 note = t.text { optional = true },")
        :format(query("new", 'SELECT "note" AS v FROM orders')))
      local found = {}
      for _, change in ipairs(plan(rig)) do found[change.change] = true end
      assert.same({ true, nil }, { found["not-checked"], found.query })
    end)
  end)
end)
