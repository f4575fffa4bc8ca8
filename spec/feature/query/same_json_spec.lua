-- Generated upserts and queries give the same JSON on each server as on SQLite. QUERY_SEED selects another set.
-- Tags: #wide
local dialect = require "spec.support.dialect"
local json = require("moontide").json
local kit = require "spec.support.kit"

local SEED, EVENTS, QUERIES = tonumber(os.getenv "QUERY_SEED") or 87, 60, 160

local state = SEED
local function random(n)
  state = state * 48271 % 2147483647
  return state % n + 1
end

-- A <name> stands for one of that rule's texts. Few amounts make ties and equal sums frequent.
local RULES = {
  amount = { "0.10", "0.20", "0.30", "0.70", "0.80", "1.15", "-1.15", "5.00", "19.99", "0.00", "12345.67" },
  time = { "", "T00:00:00Z", "T23:59:59.999999Z", "T23:30:00-05:00", " 08:15:00" },
  day = { "2026-01-31", "2026-02-01", "2028-02-29" },
  table = { "orders", "daily" },
  column = { "net", "tax" },
  leaf = { "<column>", "<column>", "(<amount>)", ":x" },
  money = { "<column>", "<column> + <leaf>", "<money> - <leaf>", "<column> * n", "-(<money>)", "abs(<money>)",
    "round(<column> * <leaf>, 2)", "round((<money>) / 8, 2)", "round(<money>, 1)", "<leaf> + 3 * <column>",
    "CAST(<column> * 0.5 AS DECIMAL(14, 2))", "CASE WHEN <test> THEN <money> ELSE <column> END",
    "COALESCE(NULLIF(<column>, <leaf>), 0)" },
  compare = { "=", "<>", "<", "<=", ">", ">=" },
  test = { "<money> <compare> <leaf>", "net + tax <compare> <leaf>", "<money> BETWEEN 0.30 AND 0.80",
    "<money> IN (0.30, 0.80, 2.10)", "placed <compare> '<day>'" },
  total = { "sum(<money>)", "min(<money>)", "round(avg(<money>), 2)", "sum(net) - sum(tax)", "sum(DISTINCT <money>)" },
  query = {
    "SELECT placed, <money> AS v FROM <table> WHERE <test> ORDER BY 2, 1",
    "SELECT DISTINCT placed, <money> AS v FROM <table> ORDER BY 2 DESC, 1 LIMIT :n",
    "SELECT placed, <total> AS v FROM <table> GROUP BY placed HAVING <total> <compare> :x ORDER BY 1",
    "SELECT max(placed) AS placed, <total> AS v FROM <table> WHERE <test>",
    "SELECT placed, sum(<money>) OVER (ORDER BY placed) AS v FROM <table> ORDER BY 1",
    "SELECT placed, <money> AS v FROM orders UNION SELECT placed, <money> FROM daily ORDER BY 1, 2",
    "WITH s AS (SELECT placed, <total> AS w FROM orders GROUP BY placed) "
      .. "SELECT d.placed, w - <joined> AS v FROM daily d LEFT JOIN s ON s.placed = d.placed ORDER BY 1, 2",
  },
  joined = { "d.net", "d.tax * d.n" },
}

local function expand(text)
  return (text:gsub("<(%w+)>", function(name) return expand(RULES[name][random(#RULES[name])]) end))
end

local DAILY = [[CREATE TABLE IF NOT EXISTS daily (placed DATE NOT NULL, n BIGINT NOT NULL,
  net DECIMAL(12, 2) NOT NULL, tax DECIMAL(12, 2) NOT NULL, PRIMARY KEY (placed, n));]]
local SCRIPT = [[
local money, count = t.decimal(12, 2), t.integer { optional = true }
local fields = { placed = t.date { optional = true }, v = t.decimal(18, 2, { optional = true }) }
return {
  moontide.projection "orders" { fields = { placed = t.date(), n = t.integer(), net = money, tax = money },
    on = { Placed = function(_, event) return event.payload end } },
  moontide.sql_projection "daily" { tables = "daily.sql", key = function() return "all" end,
    on = { Placed = function(event, ctx)
      local p = event.payload
      ctx:upsert("daily", { placed = p.placed .. p.time, n = p.n }, { net = moontide.add(p.net), tax = p.tax })
    end } },
  %s }]]

local events, queries, declarations = {}, {}, {}
for i = 1, EVENTS do
  events[i] = { "o" .. i, "Placed", { placed = expand "<day>", time = expand "<time>", n = random(7),
    net = expand "<amount>", tax = expand "<amount>" } }
end
for i = 1, QUERIES do
  local sql = expand "<query>"
  local x, n = sql:find ":x", sql:find ":n"
  queries[i] = { sql = sql, args = { x = x and expand "<amount>", n = n and ({ -1, 0, 5 })[random(4)] } }
  declarations[i] = ('moontide.query "q%d" { sql = %q, fields = fields, args = { %s %s } }')
    :format(i, sql, x and "x = money," or "", n and "n = count" or "")
end

local function start(database)
  local rig = kit.start(database, SCRIPT:format(table.concat(declarations, ",\n")),
    { files = { ["daily.sql"] = DAILY } })
  rig:append_all(events)
  rig:run()
  return rig
end

local function compare(database)
  it("gives the same JSON as SQLite, with seed " .. SEED, function()
    local sqlite, server = start(dialect.sqlite()), start(database)
    finally(function()
      server:close()
      sqlite:close()
    end)
    assert.same({ {}, {} }, { sqlite:waiting(), server:waiting() })
    local count = 0
    for i, query in ipairs(queries) do
      local rows = server.host:run_query("q" .. i, query.args)
      assert.equal(json.encode(rows), json.encode((sqlite.host:run_query("q" .. i, query.args))),
        query.sql .. " with " .. json.encode(query.args))
      count = count + #rows
    end
    assert.is_true(count > 5 * QUERIES)
  end)
end

-- HSQLDB has no window functions, and has its own rules for quotients and casts.
dialect.servers(compare)
dialect.only("h2", compare)
