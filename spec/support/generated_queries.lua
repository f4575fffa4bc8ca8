--- Generates an application with declared queries, for spec/feature/query/generated_spec.lua and scripts/compare.
-- It requires no other test support, because the comparison runs it in older programs too.
local moontide = require "moontide"

local M = {}

local ROWS = 14

-- A <name> stands for one of that rule's texts. Few amounts make ties and equal sums frequent.
local RULES = {
  amount = { "0.10", "0.20", "0.30", "0.70", "0.80", "1.15", "-1.15", "5.00", "8.00", "19.99", "0.00", "130.40" },
  -- SQLite 3.40 parses the first three into a neighbour of the nearest double.
  rate = { "1.000444", "1.004274", "1.011351", "1.250000", "0.999999" },
  yen = { "5", "8", "101", "1000" },
  table = { "orders", "sales" },
  column = { "net", "tax" },
  literal = { "<amount>", "<amount>", "5", "0", "0.305", "8e-1", ".7", "1.150" },
  leaf = { "<column>", "(<literal>)", ":x", "yen", "n" },
  money = { "<column>", "<column>", "<column> + <tail>", "<money> - <tail>", "<column> * n", "-(<money>)",
    "abs(<money>)", "round(<column> * <leaf>, 2)", "round((<money>) / 8, 2)", "round(<column> * rate, 2)",
    "round(yen / 3, 2)", "n / 2 + <column>", "<column> % 3", "CAST(<column> * 0.5 AS DECIMAL(14, 2))",
    "CASE WHEN <test> THEN <money> ELSE <tail> END", "CASE <column> WHEN <literal> THEN yen ELSE tax END",
    "coalesce(nullif(<column>, <leaf>), 0)", "$GREATEST(<column>, <tail>)", "floor(<money>)",
    "(SELECT min(i.net) FROM <table> i WHERE i.n >= t.n)", "CAST($MEMBER AS DECIMAL(12, 2))" },
  tail = { "<column>", "(<amount>)", ":x", "yen", "n" },
  compare = { "=", "<>", "<", "<=", ">", ">=" },
  fine = { "<rate>", ":r" },
  test = { "<money> <compare> <leaf>", "<column> <compare> <literal>", "<leaf> <compare> <column>",
    "<money> <compare> '<amount>'", "<money> BETWEEN <literal> AND <leaf>", "<leaf> NOT BETWEEN tax AND net",
    "<money> IN (<literal>, <literal>, <leaf>)", "<column> IN (SELECT <column> FROM <table> WHERE n > 3)",
    "(<column>, n) IN (SELECT <column>, n FROM <table>)", "(<column>, t.id) > (<leaf>, 'r05')",
    "<column> IS NOT DISTINCT FROM <leaf>", "rate <compare> <fine>", "<fine> <compare> rate",
    "rate IN (<fine>, <fine>)", "rate BETWEEN <fine> AND <fine>", "rate * 2 <compare> <fine> + <fine>",
    "rate <compare> (SELECT max(rate) FROM <table> WHERE n < 3)", "kg * 3 <compare> <column>", "n / 2 = 1",
    "NOT <test>", "(<test> OR <test>)", "label = :word",
    "EXISTS (SELECT 1 FROM <table> e WHERE e.<column> = t.<column> AND e.id <> t.id)" },
  total = { "sum(<money>)", "min(<money>)", "max(<column>)", "round(avg(<money>), 2)", "sum(net) - sum(tax)",
    "round(sum(<column>) / count(*), 2)", "sum(<money>) FILTER (WHERE <test>)" },
  frame = { "", "ROWS <bound> PRECEDING", "ROWS BETWEEN <bound> PRECEDING AND <bound> FOLLOWING",
    "GROUPS BETWEEN CURRENT ROW AND <bound> FOLLOWING EXCLUDE CURRENT ROW" },
  bound = { "1", ":n", ":n - 1", "2 * :n" },
  window = { "ORDER BY id <frame>", "PARTITION BY <column> ORDER BY id <frame>", "ORDER BY <money>, id <frame>",
    "ORDER BY <column> RANGE BETWEEN 0.10 PRECEDING AND 0.5 FOLLOWING", "ORDER BY n RANGE :n + 1 PRECEDING" },
  moving = { "sum(<money>)", "max(<column>)", "count(<column>)" },
  cte = { "s", "orders", "sales", "customers", "customers" },
  -- On SQLite, the ledger's net is TEXT.
  text = { "net", "net", "coalesce(net, 0)", "CASE WHEN n > 2 THEN net ELSE :x END", "net + :x", "-net" },
  bare = { "net <compare> :x", ":x <compare> net", "net <compare> <literal>", "net BETWEEN <literal> AND :x",
    "net IN (:x, <literal>)", "net IN (SELECT tax FROM <table>)", "(net, id) < (:x, 'r05')", "net = '<amount>0'" },
  indexed = { "net = :x", "net < <literal>", "<literal> >= net", "net BETWEEN <literal> AND :x",
    "net IN (:x, <literal>)", "net IN (SELECT tax FROM <table> WHERE n = 1)", "net < :x + 1", "rate = <fine>",
    "rate <= <fine>", "rate IN (<fine>, <fine>)", "yen = 101", "yen < :x", "n = :n + 1", "n < 2 * :n" },
}

-- Each query has the columns id and v. The second text is the type of v. The queries avoid the differences that
-- docs/reference/queries-on-sqlite.md lists.
local QUERIES = {
  { "SELECT id, <money> AS v FROM <table> t WHERE <test> ORDER BY 2, 1" },
  { "SELECT id, <money> AS v FROM <table> t WHERE <test> AND <test> ORDER BY v DESC, id LIMIT :n + 3" },
  { "SELECT id, rate AS v FROM <table> t WHERE <test> ORDER BY rate + 0, id", "rate" },
  { "SELECT min(id) AS id, <total> AS v FROM <table> t GROUP BY t.n HAVING <total> <compare> :x ORDER BY 1" },
  { "SELECT id, <moving> OVER (<window>) AS v FROM <table> t ORDER BY id" },
  { "SELECT id, <moving> OVER w - lag(<column>, 1, 0.5) OVER (ORDER BY id) AS v FROM <table> t "
    .. "WINDOW w AS (<window>) ORDER BY id" },
  { "WITH <cte> AS (SELECT id, <money> AS net FROM $BASE t WHERE <test>) "
    .. "SELECT id, round(net / 4, 2) AS v FROM $CTE WHERE net <compare> <literal> ORDER BY id" },
  { "WITH x(id, v) AS (SELECT id, <money> FROM <table> t) SELECT * FROM x ORDER BY v, id" },
  { "WITH RECURSIVE r(i, v) AS (SELECT n, net + 0 FROM <table> WHERE id = 'r01' UNION ALL "
    .. "SELECT i + 1, v + tax FROM r, <table> WHERE id = 'r02' AND i < 9) SELECT 'r' || i AS id, v FROM r ORDER BY i" },
  { "SELECT * FROM (SELECT id, <money> AS v FROM orders t) a UNION SELECT id, <money> FROM sales t ORDER BY v, id" },
  { "SELECT id, <column> AS v FROM <table> EXCEPT SELECT id, <money> FROM <table> t ORDER BY 2, 1" },
  { "SELECT a.id, net + b.tax AS v FROM <table> a JOIN <table> b USING (net, n) ORDER BY 1, 2" },
  { "SELECT a.id, b.net AS v FROM <table> a LEFT JOIN <table> b ON b.<column> = a.<column> AND b.n > a.n "
    .. "ORDER BY 1, 2 NULLS FIRST" },
  { "SELECT min(id) AS id, $LIST(v) AS v FROM (SELECT id, <money> AS v FROM <table> t WHERE <test> ORDER BY id) x "
    .. "HAVING count(*) > 0", "list" },
  { "SELECT id, $OBJECT('price', <money>, 'count', n / 2) AS v FROM <table> t ORDER BY id", "record" },
  { "SELECT j.value AS id, <total> AS v FROM <table> t, $EACH j GROUP BY j.value ORDER BY 1" },
  { "SELECT id, n / 2 + n * :n AS v FROM <table> t WHERE <test> AND net < 999.5 + :x ORDER BY id", "integer" },
  { "SELECT id, kg * <leaf> + <money> AS v FROM <table> t WHERE :x < 999 ORDER BY id", "double" },
  { "SELECT id, yen * 1234567890123.45 * 7 / :x AS v FROM <table> WHERE :x <> 0 ORDER BY id", "double" },
  { "SELECT id, reference AS v FROM <table> t, (SELECT max(n) / 2 AS mean FROM <table>) m "
    .. "WHERE n >= mean ORDER BY reference, id", "whole" },
  { "SELECT id, yen / 2 + yen / 2 AS v FROM <table> ORDER BY id", "whole" },
  { "SELECT id, 'JPY ' || yen AS v FROM <table> WHERE yen / 2 > :x ORDER BY id", "text" },
  { "SELECT id, <text> AS v FROM ledger WHERE <bare> ORDER BY v, id" },
  { "SELECT max(id) AS id, max(<text>) AS v FROM ledger GROUP BY n HAVING min(net) <compare> :x ORDER BY 2, 1" },
  { "SELECT id, net AS v FROM ledger UNION SELECT id, tax FROM <table> ORDER BY 2, 1" },
  -- On SQLite, reading the row "trap" overflows. Only an index avoids it.
  { "SELECT id, round((net + tax + rate + yen) / 2, 2) AS v FROM <table> "
    .. "WHERE abs(-9223372036854775807 - trap) > 0 AND <indexed>", sorts = true },
}

-- These have no counterpart on PostgreSQL, or another result there.
local ONLY_SQLITE = {
  { "SELECT id, 'EUR ' || net || ' ' || (net / 2 > 1) AS v FROM sales WHERE net >= :x ORDER BY id", "text" },
  { "SELECT id, 'EUR ' || CAST(net AS DECIMAL(12, 2)) AS v FROM sales WHERE net >= :x ORDER BY id", "text" },
  { "SELECT id, yen / 2 + 1 AS v FROM <table> WHERE :x < 999 ORDER BY id", "whole" },
  { "SELECT id, CASE WHEN n > 2 THEN yen / 2 ELSE yen / 3 + yen END AS v FROM <table> ORDER BY id", "whole" },
  { "SELECT 'all' AS id, coalesce(sum(yen) / count(*), 0) AS v FROM <table> WHERE :x < 999", "integer" },
  { "SELECT id, rate AS v FROM sales WHERE rate IN (1.000444, 1.004274) AND n % 2 = 1 AND rate / 2 > 0 ORDER BY id",
    "rate" },
  { "SELECT id, balance AS v FROM orders ORDER BY id", "long", own = true },
  { "SELECT 'all' AS id, sum(net) AS v FROM orders WHERE net >= :x", own = true },
}

local WORDS = {
  sqlite = { GREATEST = "max", LIST = "json_group_array", OBJECT = "json_object", MEMBER = "t.doc ->> 'fee'",
    EACH = "json_each(t.doc, '$.tags')", AMOUNT = "TEXT" },
  postgres = { GREATEST = "greatest", LIST = "json_agg", OBJECT = "json_build_object",
    MEMBER = "t.doc::json ->> 'fee'", EACH = "json_array_elements_text(t.doc::json -> 'tags')",
    AMOUNT = "DECIMAL(12, 2)" },
}

local TABLES = [[
CREATE TABLE IF NOT EXISTS sales (id VARCHAR(20) PRIMARY KEY, n BIGINT, net DECIMAL(12, 2), tax DECIMAL(12, 2),
  rate DECIMAL(12, 6), yen DECIMAL(18, 0), reference DECIMAL(18, 0), kg DOUBLE PRECISION, label TEXT, doc TEXT,
  trap BIGINT);
CREATE INDEX IF NOT EXISTS sales_n ON sales (n);
CREATE INDEX IF NOT EXISTS sales_net ON sales (net);
CREATE INDEX IF NOT EXISTS sales_rate ON sales (rate);
CREATE INDEX IF NOT EXISTS sales_yen ON sales (yen);
CREATE TABLE IF NOT EXISTS ledger (id VARCHAR(20) PRIMARY KEY, n BIGINT, net $AMOUNT);]]

local SCRIPT = [[
local moontide = require "moontide"
local t = moontide.types
local money, rate, whole, optional = t.decimal(12, 2), t.decimal(12, 6), t.decimal(18, 0), { optional = true }
local types = { money = t.decimal(18, 2, optional), rate = rate, whole = whole, long = t.decimal(18, 8),
  integer = t.integer(), double = t.double(optional), text = t.text(), list = t.list(t.decimal(18, 2, optional)),
  record = t.record { price = t.decimal(18, 2, optional), count = t.integer() } }
return {
  moontide.projection "orders" { on = { Placed = function(_, event) return event:copy().payload end },
    fields = { id = t.text(), n = t.integer(), net = money, tax = money, rate = rate, yen = whole, reference = whole,
      balance = t.decimal(18, 8), kg = t.double(), label = t.text(), doc = t.text(), trap = t.integer() } },
  moontide.projection "customers" { fields = { credit = money }, on = { Joined = function() end } },
  moontide.sql_projection "shop" { tables = "shop.sql", on = { Placed = function(event, ctx)
    local row = event:copy().payload
    row.id, row.balance, row.rate = nil, nil, row.n %% 2 == 0 and tonumber(row.rate) or row.rate
    ctx:upsert("sales", { id = event.key }, row)
    ctx:upsert("ledger", { id = event.key }, { n = row.n, net = moontide.add(row.net) })
  end } },
  %s }]]

local DECLARATION = "moontide.query %q { sql = %s, args = { %s }, fields = { id = t.text(), v = types.%s } }"
local ARGUMENTS = { x = { "money", "<amount>" }, r = { "rate", "<rate>" }, n = { "t.integer()" },
  word = { "t.text()" } }

--- Returns `files`, `events` for host:append, and `queries`. A query has a `name`, `sql` and `args`; `sorts` if its
-- rows have no order; and `only_sqlite`. Both dialects get the same queries. `texts` are values for a text column.
-- A query for which `omits(sql, is_own)` returns true is not declared.
function M.generate(seed, count, dialect, texts, omits)
  local state = seed
  local function random(n)
    state = state * 48271 % 2147483647
    return state % n + 1
  end
  local function pick(list) return list[random(#list)] end
  local function expand(text, depth)
    return (text:gsub("<(%l+)>", function(name)
      local rule = RULES[name]
      return expand(rule[(depth or 0) > 4 and 1 or random(#rule)], (depth or 0) + 1)
    end))
  end
  local function translate(text) return (text:gsub("%$(%u+)", WORDS[dialect])) end

  local events, labels = {}, {}
  for i = 1, ROWS do
    local row = { id = ("r%02d"):format(i), n = random(7), net = expand "<amount>", tax = expand "<amount>",
      rate = expand "<rate>", yen = expand "<yen>", reference = "12345678901234567" .. i % 10, kg = random(9) / 10,
      balance = ("1%s.5"):format(("0"):rep(i % 10)), label = pick(texts), trap = 0,
      doc = expand '{"fee":"<amount>","tags":["<table>","<column>"]}' }
    if i == ROWS then
      row.id, row.n, row.net, row.rate, row.yen = "trap", 9, "999.00", "9.000000", "9999"
      row.trap = dialect == "sqlite" and 1 or 0
    end
    labels[i], events[i] = row.label, moontide.event("Placed", row, { aggregate_id = row.id })
  end

  local queries, declarations = {}, {}
  for i = 1, count + #ONLY_SQLITE do
    local form = ONLY_SQLITE[i - count] or QUERIES[i % #QUERIES + 1]
    local sql, args, declared = expand(form[1]), {}, {}
    local cte = sql:match "^WITH (%l+) AS"
    if cte then -- It hides the table of that name, so its body must use the other one.
      local base = cte == "sales" and "orders" or "sales"
      sql = sql:gsub("FROM " .. cte .. "%f[%W]", "FROM " .. base):gsub("%$BASE", base):gsub("%$CTE", cte)
    end
    for _, name in ipairs { "x", "r", "n", "word" } do
      if sql:find(":" .. name .. "%f[%W]") then
        args[name] = name == "n" and random(3) or name == "word" and pick(labels) or expand(ARGUMENTS[name][2])
        declared[#declared + 1] = name .. " = " .. ARGUMENTS[name][1]
      end
    end
    queries[i] = { name = "q" .. i, sql = translate(sql), args = args, sorts = form.sorts, only_sqlite = i > count }
    if (dialect == "sqlite" or i <= count) and not (omits and omits(sql, form.own)) then
      declarations[#declarations + 1] = DECLARATION:format("q" .. i,
        (form.own and "{ sqlite = %q }" or "%q"):format(queries[i].sql), table.concat(declared, ", "),
        form[2] or "money")
    end
  end
  return { events = events, queries = queries, files = { ["shop.sql"] = translate(TABLES),
    ["handlers/generated.lua"] = SCRIPT:format(table.concat(declarations, ",\n  ")) } }
end

local function show(value)
  if type(value) == "number" then return ("%.13g"):format(value) end -- The last digits of doubles may differ.
  if type(value) ~= "table" or value == moontide.null then return moontide.json.encode(value) end
  local parts = {}
  for key, item in pairs(value) do parts[#parts + 1] = key .. "=" .. show(item) end
  table.sort(parts)
  return "{" .. table.concat(parts, " ") .. "}"
end

--- The rows of a query as one line, or "error: " and the message.
function M.answer(host, query)
  local good, rows = pcall(host.run_query, host, query.name, query.args)
  if not good then return "error: " .. tostring(rows) end
  local lines = {}
  for i, row in ipairs(rows) do lines[i] = row.id .. " " .. show(row.v):gsub("^%-0$", "0") end
  if query.sorts then table.sort(lines) end
  return table.concat(lines, ", ")
end

return M
