--- A handler's SQL gives the same rows as single statements on a second set of tables, also side by side.
local moontide = require "moontide"
local kit = require "kit"

-- `#` marks the end of a name that each set of tables has.
local TABLES = [[
CREATE TABLE IF NOT EXISTS sums# (k $key NOT NULL PRIMARY KEY, n BIGINT, r REAL, d DECIMAL(9, 2), s VARCHAR(9),
  b BOOLEAN);
CREATE TABLE IF NOT EXISTS "items#" (k INTEGER PRIMARY KEY, n INTEGER NOT NULL, CONSTRAINT small# CHECK (n < 1e9));
CREATE TABLE IF NOT EXISTS notes# (k INTEGER REFERENCES items# (k) ON DELETE CASCADE, sums INTEGER);
CREATE INDEX IF NOT EXISTS by_n# ON items# (n);
]]
local STATEMENTS = {
  "INSERT OR IGNORE INTO items# (k, n) VALUES (?, 1), (9, 2)",
  "INSERT INTO ITEMS# VALUES (?, 5) ON CONFLICT (k) DO UPDATE SET n = items#.n + excluded.n, k = k",
  'UPDATE "items#" SET n = n + (SELECT count(*) FROM sums#, notes# AS x WHERE x.sums > 1) WHERE k <> ?',
  "INSERT INTO notes# (k, sums) SELECT k, i.n + rate FROM rates JOIN items# i USING (k) WHERE k <= ? ORDER BY k, n",
  "WITH notes# AS (SELECT ? AS k) UPDATE items# SET n = n + 3 WHERE k IN notes#",
  "UPDATE items# SET n = n + sums#.c FROM (SELECT count(*) + ? AS c FROM notes#) AS sums#",
  "DELETE FROM notes# WHERE k IS NOT DISTINCT FROM (SELECT min(k) FROM items# INDEXED BY by_n# WHERE n > ?)",
  "UPDATE [items#] SET n = n + CAST(length(replace('FROM items', 'x', ?)) AS INTEGER) /* sums */;",
  "DELETE FROM items# WHERE k = ? AND EXISTS (SELECT 1 FROM (rates LEFT JOIN sums# ON sums#.n > rate))",
}
-- These could reach live data, so they halt the new version.
local FORBIDDEN = {
  "UPDATE rates SET rate = rate", "DELETE FROM rates WHERE 0", "INSERT INTO rates SELECT * FROM rates WHERE 0",
  "UPDATE main.items SET n = n", "UPDATE items SET n = main.items.n", "UPDATE 'items' SET n = n",
  "DELETE FROM items WHERE -1 IN (SELECT k FROM Seen)", "DELETE FROM notes WHERE -1 IN (SELECT k FROM rates AS items)",
}
local KEYS = {
  INTEGER = { 1, 2, "2", -3 }, TEXT = { "a", "A", "a ", 1, "1" }, ["TEXT COLLATE NOCASE"] = { "a", "A", "b" },
  DATE = { "2030-01-01", "2030-01-02", kit.START, moontide.uuid "k", "1", "01" },
}
local VALUES = { n = { 1, -2, 2 ^ 51 }, r = { 0.1, 3, 1e17 }, d = { 0.1, 0.25, -4 }, s = { "x", 7 },
  b = { true, false } }

kit.script [[
return moontide.sql_projection "tables" { tables = "tables.sql",
  reset = function(ctx)
    for _, name in ipairs { "notes", "items", "sums" } do ctx:execute("DELETE FROM " .. name) end
  end,
  on = {
    Ran = function(event, ctx) ctx[event.payload.method](ctx, unpack(event.payload.args)) end,
    Upserted = function(event, ctx)
      local values = event.payload.set
      for name, value in pairs(event.payload.add) do values[name] = moontide.add(value) end
      ctx:upsert("sums", { k = event.payload.key }, values)
    end,
  } }]]
local key_type = kit.keys(KEYS)[kit.number % 4 + 1]
local ddl = TABLES:gsub("$key", key_type)
kit.write("tables.sql", (ddl:gsub("#", "")))
local host = kit.start()
for sql in ddl:gsub("#", "_model"):gmatch "([^;]+);" do host:query(sql) end
host:query "CREATE TABLE rates AS SELECT 1 AS k, 2 AS rate UNION SELECT 2, 3"
host:query "CREATE VIEW seen AS SELECT k FROM items"

local function upsert()
  local payload, names = { key = kit.pick(KEYS[key_type]), set = {}, add = {} }, kit.pick { "n", "n", "nsb", "rd", "" }
  for _ = 1, math.random(3) do
    local key = payload.key == kit.START and kit.START:sub(1, 10) or payload.key -- a DATE column drops the time
    host:query("INSERT OR IGNORE INTO sums_model (k) VALUES (?)", key)
    for name in names:gmatch "." do
      local adds = name:find "[nrd]" and kit.maybe(true, 0.8)
      local value = not adds and kit.maybe(moontide.null, 0.2) or kit.pick(VALUES[name])
      payload[adds and "add" or "set"][name] = value
      local sql = adds and "UPDATE sums_model SET @ = coalesce(@, 0) + ? WHERE k = ?"
        or "UPDATE sums_model SET @ = ? WHERE k = ?"
      host:query(sql:gsub("@", name), value, key)
    end
    kit.append("s", "Upserted", payload)
    payload = { key = kit.maybe(payload.key) or kit.pick(KEYS[key_type]), set = {}, add = {} }
  end
end

local function check()
  kit.run()
  for _, name in ipairs { "sums", "items", "notes" } do
    kit.same(name, host:query("SELECT * FROM " .. name .. "_model ORDER BY 1, 2"),
      host:query("SELECT * FROM " .. name .. " ORDER BY 1, 2"))
  end
end

for _ = 1, 3 do
  for _, sql in ipairs(kit.shuffled(STATEMENTS)) do
    local k = math.random(3)
    host:query(sql:gsub("#", "_model"), k)
    kit.append("s", "Ran", { method = kit.pick { "execute", "update" }, args = { sql:gsub("#", ""), k } })
    for _ = 1, math.random(0, 3) do upsert() end
    if kit.maybe(true, 0.3) then check() end
  end
end
check()
host:query "CREATE TRIGGER keep BEFORE DELETE ON sums BEGIN SELECT RAISE(ABORT, 'the rows stay'); END"
kit.refused("the rows stay", "rebuild", "tables", { force = kit.maybe(true) })
host:query "DROP TRIGGER keep"
check()
host:query "UPDATE items SET n = n + 1"
host:rebuild("tables", { side_by_side = true })
check()
host:rebuild("tables", { finish = true })

host:query "UPDATE EVENT_STORE SET event_type = 'Void'"
for _, sql in ipairs { unpack(kit.shuffled(FORBIDDEN), 5) } do
  kit.append("s", "Ran", { method = "execute", args = { sql } })
  host:run()
  host:rebuild("tables", { side_by_side = true })
  check()
  kit.same(sql, { "tables@shadow" }, kit.collect(host:dead_letters { error = "shadow:" }, "consumer"))
  host:rebuild("tables", { cancel = true })
  host:query "UPDATE EVENT_STORE SET event_type = 'Void'"
end
