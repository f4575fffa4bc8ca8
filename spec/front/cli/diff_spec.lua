local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"

local KEYED = [[
local moontide = require "moontide"
return moontide.projection "totals" { %s
  on = { Paid = function(state, event, ctx)
    local n = event.payload.n
    state.sum = (state.sum or 0) + n
    %s
  end },
}]]

local SQL = [[
local moontide = require "moontide"
return moontide.sql_projection "totals" { tables = "totals.sql",
  reset = function(ctx) ctx:execute "DELETE FROM sums" ctx:execute "DELETE FROM seen" end,
  on = { Paid = function(event, ctx)
    local n = event.payload.n
    %s
    ctx:upsert("sums", { id = ctx.key }, { total = moontide.add(n) })
    ctx:execute("INSERT INTO seen (n) VALUES (?)", n)
  end },
}]]

local TABLES = [[
CREATE TABLE IF NOT EXISTS sums (id VARCHAR(20) PRIMARY KEY, %s total BIGINT NOT NULL CHECK (total < 1000));
CREATE TABLE IF NOT EXISTS seen (n BIGINT);]]

dialect.each(function(database)
  local app
  local slow = database.name == "sqlite" and "" or " #slow"

  before_each(function() app = application.new { database = database, config = "partitions = 4, batch = 50" } end)
  after_each(function() app:close() end)

  local function keyed(code, options) app:write("handlers/totals.lua", KEYED:format(options or "", code or "")) end

  local function sql(code, column)
    app:write("totals.sql", TABLES:format(column or ""))
    app:write("handlers/totals.lua", SQL:format(code or ""))
  end

  local function pay(list)
    local events = {}
    for id, n in list:gmatch "(%w+)=(%w+)" do
      events[#events + 1] = { aggregate_id = id, type = "Paid", payload = ('{"n":%s}'):format(n) }
    end
    app:append(events)
  end

  local function apply(list)
    pay(list)
    app:moontide("run", "--until-idle")
  end

  local function diff(code, ...)
    local report = application.json.decode(app:expect(code, "diff", "totals", "--json", ...).out)
    return report.tables[1], report
  end

  local function counts(rows) return { rows.changed, rows.added, rows.removed, rows.unchanged } end

  describe("diff of a keyed projection", function()
    it("shows changed fields, added and removed rows, and changes nothing", function()
      keyed "if n == 3 then return moontide.delete end"
      apply "a=1 b=2 c=3 d=4 a=5"
      local before = app.db:query "SELECT * FROM totals ORDER BY 1"
      keyed("if n == 5 then state.sum, state.vat = 7, 1 elseif n == 2 then return moontide.delete end",
        "fields = { vat = moontide.types.integer { optional = true } },")
      local rows = diff(2)
      assert.same({ 1, 1, 1, 1 }, counts(rows))
      assert.same({
        { key = "a", change = "changed", path = "sum", stored = 6, computed = 7 },
        { key = "a", change = "changed", path = "vat", computed = 1 },
        { key = "b", change = "removed", path = "", stored = { sum = 2 } },
        { key = "c", change = "added", path = "", computed = { sum = 3 } },
      }, rows.differences)
      assert.same({ { path = "sum", count = 1 }, { path = "vat", count = 1 } }, rows.fields)
      assert.matches("~ a\n    sum: 6 -> 7\n    vat: (absent) -> 1\n2 more rows",
        app:expect(2, "diff", "totals", "--limit", "1").out, 1, true)
      assert.same({ 0, 0, 0, 1 }, counts(diff(0, "--key", "a", "--ignore", "sum", "--ignore", "vat")))
      assert.matches("check --key", app:json("diff", "totals", "--key", "typo").notes[1], 1, true)
      assert.same(before, app.db:query "SELECT * FROM totals ORDER BY 1")
    end)

    it("validates and compares the widest decimals of the database", function()
      local digits = database.name == "sqlite" and 18 or 65
      local fields = ("fields = { fee = moontide.types.decimal(%d, 2, { unique = true }) },"):format(digits)
      local fee = ("state.fee = '%s.' .. "):format(("9"):rep(digits - 2))
      keyed(fee .. "n", fields)
      apply "a=1 b=2 c=3"
      assert.same({ 0, 0, 0, 3 }, counts(diff(0)))
      -- The second value duplicates the first, and the third is too long.
      keyed(fee .. "({ '1', '10', '123' })[n]", fields)
      assert.equal(2, select(2, diff(2)).failed)
    end)

    it("previews a projection that has never run, and refuses one that is being rebuilt" .. slow, function()
      keyed()
      pay "a=1 b=2"
      assert.same({ 0, 2, 0, 0 }, counts(diff(2)))
      app:ok("run", "--until-idle")
      app:ok("rebuild", "totals", "--in-place")
      assert.matches("being rebuilt", app:fails(3, "diff", "totals"))
      assert.matches("no script declares", app:fails(64, "diff", "nothing"))
    end)

    it("stops each partition at its own checkpoint" .. slow, function()
      keyed()
      apply "a=1 b=1"
      apply "a=2"
      pay "b=3"
      -- the partition of "a" has passed the last event, and that of "b" has not
      app.db:value "UPDATE CONSUMER_CHECKPOINTS SET position = 4 WHERE partition_no = 0"
      local rows, report = diff(0)
      assert.same({ 3, 2 }, { report.messages, rows.unchanged })
    end)

    it("finds no difference beside a host that is writing #wide" .. slow, function()
      keyed()
      apply "a=1"
      local host = app:start "run"
      finally(function() host:stop() end)
      for _ = 1, 3 do
        pay(("a=1 b=2 c=3 d=4 "):rep(200))
        diff(0)
      end
      process.wait_until(function() return select(2, diff(0)).messages == 2401 end, 60, "the host")
    end)

    it("leaves out held messages unless asked", function()
      keyed("assert(n ~= 2)", "on_error = 'dead_letter_key',")
      apply "a=1 a=2 a=4 b=1"
      assert.equal(2, select(2, diff(0)).held)
      keyed()
      assert.equal(7, diff(2, "--held").differences[1].computed)
    end)

    it("counts failures of handlers, queries, fields and key functions by cause", function()
      keyed()
      apply "a=1 b=2 c=2 d=3 e=1 f=4 g=5 h=6"
      keyed("assert(n ~= 2, 'two')\nif n == 3 then ctx:query 'SELECT * FROM nowhere' end "
        .. "if n == 4 then state.sum = 'x' end assert(ctx:query('SELECT 1 AS v')[1].v == 1)",
        "fields = { sum = moontide.types.integer { unique = true } },"
        .. "key = function(event) assert(event.key ~= 'g') return event.key end,")
      local rows, report = diff(2)
      local found = {}
      for _, failure in ipairs(report.failures) do
        found[failure.position] = failure.count .. " " .. failure.reason:match "^%a+"
      end
      assert.same({ [2] = "2 error", [4] = "1 sql", [5] = "1 unique", [6] = "1 state", [7] = "1 error" }, found)
      assert.same({ 0, 0, 6, 2 }, counts(rows))
    end)

    it("accepts the failures of a projection that skips them" .. slow, function()
      keyed("assert(n ~= 2)", "on_error = 'skip',")
      apply "a=1 a=2 a=3"
      assert.equal(1, select(2, diff(0)).failed)
    end)

    it("replays each source to its own checkpoints, and a new source to its end" .. slow, function()
      local code = "state[event.topic] = n"
      keyed(code)
      app:write("in.json", '{"type":"Paid","key":"a","payload":{"n":10}}')
      app:ok("emit", "in.json")
      apply "a=1 a=2"
      keyed(code, "source = { 'event-store', 'event-capture' }, on_change = 'rebuild',")
      assert.same({ { path = "sum", count = 1 }, { path = "event-capture", count = 1 } }, diff(2).fields)
      app:ok("run", "--until-idle")
      app:ok("emit", "in.json")
      assert.equal(3, select(2, diff(0)).messages)
    end)

    it("refuses deleted history without --partial" .. slow, function()
      keyed("", "source = 'event-capture',")
      app:configure "partitions = 4, capture = { max_rows = 1 }"
      app:write("in.json", ('{"type":"Paid","key":"%s","payload":{"n":1}}\n'):rep(3):format("a", "b", "b"))
      app:ok("emit", "in.json")
      app:ok("run", "--until-idle")
      assert.matches("deleted messages up to position 2", app:fails(3, "diff", "totals"))
      assert.same({ 1, 0, 0, 1 }, counts(diff(2, "--partial")))
    end)

    it("refuses a source whose compaction is ahead of the projection" .. slow, function()
      app:configure "partitions = 4, compaction = { schedule = '1s' }"
      keyed()
      app:write("handlers/copy.lua", [[return require("moontide").projection "copy" { source = "read-model:totals",
        on = { ["read-model.Changed"] = function(_, event) return event.payload end } }]])
      apply "a=1"
      assert.matches("1 unchanged.*is compacted", app:ok("diff", "copy"))
      app:ok("pause", "copy")
      apply "a=2"
      app:configure "partitions = 4, clock_offset = '1h'"
      app:moontide("run", "--until-idle")
      assert.matches("catch up", app:fails(3, "diff", "copy"))
    end)
  end)

  describe("diff of a SQL projection", function()
    before_each(function()
      sql()
      apply "a=1 b=2 a=2"
    end)

    it("compares rows by primary key, or else by value, and changes nothing", function()
      pay "a=9"
      assert.same({ 0, 0, 0, 2 }, counts(diff(0)))
      sql "if ctx.key == 'b' then n = 5 end"
      local sums, report = diff(2)
      assert.same({ { key = { id = "b" }, change = "changed", path = "total", stored = 2, computed = 5 } },
        sums.differences)
      assert.same({ 0, 1, 1, 2 }, counts(report.tables[2]))
      assert.equal(5, tonumber(app.db:value "SELECT sum(total) FROM sums"))
    end)

    it("shows a new column and a refused statement" .. slow, function()
      sql("", "vat INTEGER DEFAULT 7,")
      assert.same({ { path = "vat", count = 2 } }, diff(2).fields)
      diff(0, "--ignore", "vat")
      sql "if ctx.key == 'b' then n = 1000 end"
      local sums, report = diff(2)
      assert.same({ 0, 0, 1, 1 }, counts(sums))
      assert.matches("^sql: handlers/totals.lua:7", report.failures[1].reason)
    end)

    it("gives handlers a copy of other tables", function()
      app.db:value "CREATE TABLE rates (since DATE PRIMARY KEY, rate INTEGER, fee DECIMAL(5, 2))"
      app.db:value "INSERT INTO rates VALUES ('2025-01-01', 10, 1.25)"
      sql "n = n * ctx:query('SELECT rate FROM rates')[1].rate ctx:execute 'UPDATE rates SET fee = 0'"
      assert.equal(30, diff(2).differences[1].computed)
      assert.equal(1.25, tonumber(app.db:value "SELECT fee FROM rates"))
    end)

    it("fails the messages that read a missing table, although a live one has its name", function()
      app.db:value "CREATE TABLE rates (rate INTEGER)"
      for _, name in ipairs { "sums", "rates" } do
        sql(("ctx:query 'SELECT * FROM absent.%s'"):format(name))
        assert.same({ 0, 0, 2, 0 }, counts(diff(2)))
      end
    end)

    it("cannot reach the live tables by a qualified name", function()
      local query = ({ postgres = "SELECT current_schema()", mysql = "SELECT DATABASE()" })[database.name]
        or database.jdbc and "SELECT CURRENT_SCHEMA"
      for _, method in ipairs { "execute", "update", "query" } do
        sql(([[pcall(ctx.%s, ctx, 'DELETE FROM "%s" . sums')]]):format(method, query and app.db:value(query) or "main"))
        app:expect(query and 3 or 2, "diff", "totals")
      end
      assert.equal(2, app:count "sums")
    end)
  end)
end)
