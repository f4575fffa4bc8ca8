-- How declared queries are adapted to SQLite. generated_spec.lua covers the statements that PostgreSQL has too.
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"

local TABLES = [[
CREATE TABLE IF NOT EXISTS sales (id TEXT PRIMARY KEY, amount DECIMAL(12, 2), rate DECIMAL(12, 6), n BIGINT,
  trap BIGINT);
CREATE INDEX IF NOT EXISTS sales_double ON sales (n * 2);
CREATE INDEX IF NOT EXISTS sales_positive ON sales (amount) WHERE amount > 0.5;
CREATE TABLE IF NOT EXISTS accounts (id TEXT PRIMARY KEY, balance TEXT, code TEXT, ref TEXT, trap BIGINT);
CREATE INDEX IF NOT EXISTS accounts_ref ON accounts (ref);
CREATE VIEW IF NOT EXISTS prices AS SELECT read_model_id AS id, amount FROM orders;]]
local SCRIPT = [[
local money, fine = t.decimal(18, 2), t.decimal(18, 8)
return {
  moontide.projection "orders" { fields = { amount = money, coins = fine, n = t.integer(), trap = t.integer() },
    on = { Placed = function(_, event) return event:copy().payload end } },
  moontide.sql_projection "shop" { tables = "shop.sql", on = { Placed = function(event, ctx)
    local p = event.payload
    ctx:upsert("sales", { id = event.key }, { amount = p.amount, rate = p.rate, n = p.n, trap = p.trap })
    ctx:upsert("accounts", { id = event.key }, { balance = p.balance, code = p.amount, ref = p.ref, trap = p.trap })
  end } },
  %s }]]
local LONG, COINS = "123456789012345678901234.5", "1000000000.00000001"
local EVENTS = {
  { "a", "Placed", { amount = "8.00", coins = "10000000.5", rate = "1.000444", n = 1, balance = "7.0", ref = "9",
    trap = 0, tags = { "moon", "tide" } } },
  { "b", "Placed", { amount = "130.40", coins = "9000000000", rate = 1.000444, n = 2, balance = "7.00", ref = "10",
    trap = 0, tags = { "tide" } } },
  { "c", "Placed", { amount = "0.50", coins = "1000000000.00000001", rate = "2", n = 3, balance = LONG .. "1",
    ref = "11", trap = 1 } },
}
local ARGS = { least = "money", long = "t.decimal(30, 2)", ref = "t.text()", n = "t.integer()" }
local INTEGER, TEXT, DOUBLE, WIDE = "t.integer()", "t.text()", "t.double()", "t.decimal(30, 2)"
local TRAP = "abs(-9223372036854775807 - trap) > 0" -- It overflows in the row c, unless an index avoids that row.

-- A case has a statement with the column v, and its values or the text of its error. `type` is money by default.
local RULES = {
  ["computes a window's bounds"] = {
    { "SELECT sum(amount) OVER (ORDER BY n ROWS :n - 1 PRECEDING) AS v FROM sales", { "8.00", "138.40", "130.90" },
      args = { n = 2 } },
    { "SELECT sum(amount) OVER (w RANGE 7.5 PRECEDING) AS v FROM orders WINDOW w AS (ORDER BY amount)",
      { "0.50", "8.50", "130.40" } },
  },
  ["resolves names as SQLite does"] = {
    { "WITH orders AS (SELECT 5 AS amount) SELECT amount / 2 AS v FROM orders", { "2.00" } },
    { "WITH orders AS (SELECT amount * 2 AS amount FROM main.orders) SELECT max(amount) AS v FROM orders",
      { "260.80" } },
    { "WITH a AS (SELECT * FROM b), b AS (SELECT amount FROM orders) SELECT min(amount) + 1 AS v FROM a", { "1.50" } },
    { "SELECT amount AS v FROM orders WHERE v > 100", { "130.40" } },
    { "SELECT o.amount AS v FROM orders o JOIN sales s ON v > 100 AND s.n = o.n", { "130.40" } },
    { [[SELECT "amount + 1" AS v FROM (SELECT amount + 1 FROM [orders] WHERE `n` = 1)]], { "9.00" } },
    { "SELECT amount * 1 AS v FROM (orders NATURAL JOIN sales) x WHERE x.n = 2", { "130.40" } },
    { "SELECT amount AS v FROM (SELECT o.* FROM (SELECT n, amount FROM orders) o UNION ALL "
      .. "SELECT n, amount FROM sales) WHERE n = 1", { "8.00", "8.00" } },
    { "SELECT v FROM (SELECT * FROM (SELECT amount AS v FROM orders) UNION VALUES (0.75), (8)) ORDER BY 1",
      { "0.50", "0.75", "8.00", "130.40" } },
    { "SELECT o.amount AS v FROM orders o UNION SELECT 1 ORDER BY o.amount DESC LIMIT 1", { "130.40" } },
    { "WITH x AS (SELECT amount FROM orders) SELECT n AS v FROM sales WHERE amount IN x AND n < 3 ORDER BY 1",
      { "1.00", "2.00" } },
    { "SELECT count(*) AS v FROM sales WHERE amount IN ((SELECT amount FROM orders))", { "3.00" } },
    { "SELECT amount /* a */ + -- b\n 1 AS v FROM orders WHERE _rowid_ > 0 AND amount > - /**/ 1 AND n = 1;",
      { "9.00" } },
    { "SELECT amount + FROM orders", "syntax error" },
  },
  ["leaves text and integers alone"] = {
    { "SELECT 'EUR ' || amount AS v FROM sales WHERE amount / 2 = :least", { "EUR 8" }, type = TEXT,
      args = { least = "4" } },
    { "SELECT n / 2 AS v FROM orders WHERE amount > 0 ORDER BY n", { "0.00", "1.00", "1.00" } },
  },
  ["drops only the fraction that a field without places would refuse"] = {
    { "SELECT CASE WHEN n > 1 THEN x / 2 ELSE x / 2 + x END AS v FROM (SELECT n, CAST(n + 2 AS DEC(9)) AS x "
      .. "FROM orders WHERE amount > 0) ORDER BY n", { 4, 2, 2 }, type = INTEGER },
    { "SELECT x / 2 + x / 2 AS v FROM (SELECT CAST(n AS NUMERIC) AS x FROM orders WHERE amount < 1)", { 3 },
      type = INTEGER },
  },
  ["keeps a condition's index"] = {
    { "SELECT amount AS v FROM sales WHERE " .. TRAP .. " AND n + 1 = 2", "integer overflow" },
    { "SELECT amount / 2 AS v FROM sales WHERE " .. TRAP .. " AND n * 2 = 2", { "4.00" } },
    { "SELECT amount / 2 AS v FROM sales WHERE " .. TRAP .. " AND amount > 0.5", { "4.00", "65.20" } },
    { "SELECT amount AS v FROM orders WHERE " .. TRAP .. " AND amount = :least", { "8.00" }, args = { least = "8" } },
    { "SELECT amount AS v FROM orders WHERE " .. TRAP .. " ORDER BY amount DESC LIMIT 1", { "130.40" } },
    { "SELECT ref AS v FROM accounts WHERE " .. TRAP .. " AND ref = :ref", { "10" }, type = "t.decimal(18, 0)",
      args = { ref = "10" } },
  },
  ["finds a rate that was written as a string or a number"] = {
    { "SELECT count(*) AS v FROM sales WHERE rate = 1.000444 AND 1.000444 >= rate AND rate IS 1.000444", { "2.00" } },
    { "SELECT count(*) AS v FROM sales WHERE rate < 1.000444 OR rate > 1.000444", { "1.00" }, own = true },
  },
  ["does not count trailing zeros"] = {
    { "SELECT coins * 1 AS v FROM orders WHERE n < 3 ORDER BY n", { "10000000.50000000", "9000000000.00000000" },
      type = "fine", own = true },
    { "SELECT coins + 1 AS v FROM orders WHERE n < 3 ORDER BY n", { "10000001.50000000", "9000000001.00000000" },
      type = "fine" },
    { "SELECT sum(o.coins) AS v FROM orders o, sales, sales, sales WHERE o.n = 2", { "243000000000.00000000" },
      type = "t.decimal(20, 8)" },
  },
  ["refuses an amount that only looks exact"] = {
    { "SELECT coins * 1 AS v FROM orders WHERE n = 3", "more than 15 digits", type = "fine", own = true },
    { "SELECT CAST(coins AS REAL) AS v FROM orders WHERE n = 3", "more than 15 digits", type = "fine",
      own = true },
    { "SELECT coins + 0.00000001 AS v FROM orders WHERE n = 2", "more than 15 digits", type = "fine" },
    { "SELECT sum(balance) AS v FROM accounts", "more than 15 digits", type = WIDE },
  },
  ["computes long results for a double field"] = {
    { "SELECT amount * 123456789012.347 * 7 AS v FROM orders WHERE n = 2", { 112691357010470.3416 }, type = DOUBLE },
    { "SELECT amount * 123456789012.347 * 7 AS v FROM orders WHERE n = 2", "more than 15 digits" },
  },
  ["reads JSON as a table"] = {
    { "SELECT DISTINCT j.value AS v FROM orders, json_each(state, '$.tags') j ORDER BY 1", { "moon", "tide" },
      type = TEXT },
    { "SELECT sum(atom) AS v FROM json_tree('[0.7, {\"a\": 0.1}]') HAVING sum(atom) = 0.8", { "0.80" } },
    { "SELECT name AS v FROM pragma_table_info('orders')", "may not run PRAGMA", type = TEXT },
  },
  ["compares an amount in a TEXT column as a number"] = {
    { "SELECT id AS v FROM accounts WHERE balance >= :least", { "c" }, type = TEXT, args = { least = "50" } },
    { "SELECT id AS v FROM accounts WHERE balance = :least ORDER BY id", { "a", "b" }, type = TEXT,
      args = { least = "7" }, own = true },
    { "SELECT balance AS v FROM accounts WHERE balance > :long", { LONG .. "1" }, type = WIDE, args = { long = LONG } },
    { "SELECT DISTINCT balance AS v FROM accounts ORDER BY balance", { "7.00", LONG .. "1" }, type = WIDE },
    { "SELECT * FROM (SELECT code AS v FROM accounts) ORDER BY 1", { "0.50", "8.00", "130.40" } },
    { "SELECT max(code) AS v FROM accounts", { "130.40" }, own = true },
    { "SELECT max(ref) AS v FROM accounts", { "11" }, type = "t.decimal(18, 0)" },
    { "SELECT count(DISTINCT balance) AS v FROM accounts WHERE balance < :least", { 1 }, type = INTEGER,
      args = { least = "50" } },
  },
  ["compares any other TEXT column as text"] = {
    { "SELECT code AS v FROM accounts WHERE balance < :least ORDER BY code", { "130.40", "8.00" }, type = TEXT,
      args = { least = "50" } },
  },
  ["reads a decimal's value from a view"] = {
    { "SELECT amount + 0.5 AS v FROM prices ORDER BY id", { "8.50", "130.90", "1.00" } },
    { "SELECT o.amount AS v FROM prices p, orders o WHERE p.amount = 8 AND o.n = 1", { "8.00" } },
  },
  ["keeps all 18 digits of a keyed projection's decimal"] = {
    { "SELECT coins AS v FROM orders WHERE coins > 1000000000 AND n = 3", { COINS }, type = "fine" },
    { "SELECT coins AS v FROM (SELECT * FROM orders) WHERE n = 3", { COINS }, type = "fine" },
    { "SELECT coins AS v FROM orders JOIN orders o USING (coins) WHERE o.n = 3", { COINS }, type = "fine" },
    { "SELECT o.coins AS v FROM sales LEFT JOIN orders o USING (amount) WHERE o.n = 3", { COINS }, type = "fine" },
    { "SELECT (SELECT coins FROM sales) AS v FROM orders WHERE n = 3", { COINS }, type = "fine", own = true },
  },
}

dialect.only("sqlite", function(database)
  describe("a query", function()
    local rig, declarations = nil, {}
    setup(function()
      rig = kit.start(database, SCRIPT:format(table.concat(declarations, ",\n")), { files = { ["shop.sql"] = TABLES } })
      rig:append_all(EVENTS)
      rig:run()
    end)
    teardown(function() rig:close() end)

    local rules = {}
    for rule in pairs(RULES) do rules[#rules + 1] = rule end
    table.sort(rules)
    for _, rule in ipairs(rules) do
      for number, case in ipairs(RULES[rule]) do
        local name, args = "q" .. #declarations, {}
        for arg in pairs(case.args or {}) do args[#args + 1] = arg .. " = " .. ARGS[arg] end
        declarations[#declarations + 1] = ("moontide.query %q { sql = %s, args = { %s }, fields = { v = %s } }"):format(
          name, (case.own and "{ sqlite = %q }" or "%q"):format(case[1]), table.concat(args, ", "),
          case.type or "money")
        it(("%s (%d)"):format(rule, number), function()
          local function run()
            local values = {}
            for k, row in ipairs((rig.host:run_query(name, case.args))) do values[k] = row.v end
            return values
          end
          if type(case[2]) == "string" then
            assert.error_matches(run, case[2], 1, true)
          else
            assert.same(case[2], run(), case[1])
          end
        end)
      end
    end
  end)
end)
