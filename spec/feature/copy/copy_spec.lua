-- `moontide copy`. The model (spec/proof/model) also copies at random points of a history.
-- Tags: #asan
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local folder = require "spec.support.folder"
local scenario = require "spec.compat.scenario"

local SCRIPT = [[local m = require "moontide"
local t = m.types
return { m.publisher "out" { to = "stdout:" },
  m.event_type "Bill" { store = "typed", fields = { price = t.decimal(8, 2), tags = t.list(t.text()) } },
  m.projection "orders" { topic = true,
    fields = { price = t.decimal(8, 2), paid = t.boolean(), at = t.timestamp(), day = t.date(), share = t.double() },
    on = { Placed = function(_, e)
      return { price = "-0.50", paid = true, at = e.occurred_at, day = "2024-02-29", share = 0.1 }
    end } },
  m.listener "bonus" { start = "beginning", tables = "notes.sql", on = { Placed = function(e, ctx)
    ctx:execute("INSERT INTO notes (id, amount) VALUES (?, 5)", e.key)
    ctx:emit("Bill", { price = "19.90", tags = { "Müller 🌊" } }, { after = "1h" })
  end } },
  m.listener "bill" { delivery = "deferred", on = { Bill = function(e, ctx) ctx:emit("Billed", e.payload) end } },
  m.event_type "Claimed" { fields = { name = t.text() }, tags = { "name" } },
  m.decision "claim" { query = function(args) return { { types = { "Claimed" }, tags = { name = args.name } } } end,
    apply = { Claimed = function(s) s.taken = true end }, run = function(s) return s.taken and m.reject "taken" end },
  m.saga "remind" { id = function(e) return e.key end, starts = { "Placed" },
    on = { Placed = function(saga) saga:deadline("due", "1h") end },
    deadlines = { due = function(saga, _, ctx) ctx:publish("out", "Late", { id = saga.id }) end } } }]]
local NOTES = "CREATE TABLE IF NOT EXISTS notes (id VARCHAR(10) PRIMARY KEY, amount DECIMAL(8, 2));"

local SERIAL = { sqlite = "INTEGER PRIMARY KEY AUTOINCREMENT", postgres = "SERIAL PRIMARY KEY",
  mysql = "INTEGER AUTO_INCREMENT PRIMARY KEY" }

dialect.each(function(database)
  if database.name ~= "sqlite" and database.one_writer then return end
  local app

  local function empty(kind)
    local place = folder.new()
    app:on_close(function() place:close() end)
    local db = kind:create(place)
    if kind.name == "sqlite" then db.url = "sqlite:" .. place:file "moontide.db" end
    return db
  end

  local function move(kind, ...)
    local target = empty(kind)
    assert.matches("never run a host on the source", app:expect(0, "copy", "--to", target.url, ...).err)
    app.db = target
    app:configure(app.configured)
  end

  local function start(kind)
    app = application.new { database = kind, handlers = { ["a.lua"] = SCRIPT } }
    app:write("notes.sql", NOTES)
    app:append { { type = "Placed", aggregate_id = "A" }, { type = "Placed", aggregate_id = "B" } }
    app:ok("run", "--until-idle")
  end

  local function view()
    return { app:events(), app:events("--topic", "event-capture"), app:json("jobs").jobs }
  end

  after_each(function() app:close() end)

  describe("a copy", function()
    local routes = { { dialect.sqlite(), database } }
    if database.name ~= "sqlite" then routes[2] = { database, database, dialect.sqlite() } end
    if database.name == "mysql" then routes[3] = { database, dialect.named "postgres", database } end

    for _, route in ipairs(routes) do
      local name = ("from %s to %s"):format(route[1].name, route[2].name)

      it(name .. " finishes the waiting work, and repeats none", function()
        start(route[1])
        app:append { { type = "Claimed", payload = '{"name":"ann"}' } } -- no host has indexed its tag
        local before, rows = view(), app:json("read", "orders", "--where", "price=-0.50")
        for i = 2, #route do
          move(route[i])
          assert.same(before, view())
          assert.same({ 2, rows }, { #rows, app:json("read", "orders", "--where", "price=-0.50") })
        end
        app:configure "clock_offset = 7200"
        assert.matches("taken", app:fails(3, "decide", "claim", '{"name":"ann"}'))
        assert.equal(4, app:append { { type = "Placed", aggregate_id = "C" } }.first_position)
        app:ok("run", "--until-idle")
        assert.same({ 3, 2, 3 },
          { app:count "notes", app:count "OUTBOX", #app:events("--topic", "read-model:orders") })
        local billed = app:events("--topic", "event-capture")
        assert.same({ 2, { price = "19.90", tags = { "Müller 🌊" } } }, { #billed, billed[1].payload })
      end)

      it(name .. " continues a saga that awaits a call, with the results of its earlier calls", function()
        app = application.new { database = route[1], handlers = { ["a.lua"] = [[local m = require "moontide"
          return m.saga "order" { id = function(e) return e.key end, starts = { "Placed" }, steps = {
            { name = "pay", timeout = "9h", call = function() return { charge = "Müller 🌊" } end, compensate = false },
            { name = "ship", timeout = "9h", pivot = true, message = function() return { to = "é" } end,
              call = function(message) return message end } },
            on_end = function(saga, _, ctx) ctx:emit("Ended", saga.results) end }]] } }
        app:ok("run", "--until-idle")
        app:ok("jobs", "pause", "order:ship")
        app:append { { type = "Placed", aggregate_id = "A" } }
        app:ok("run", "--until-idle")
        for i = 2, #route do move(route[i]) end
        assert.same({}, app:events("--topic", "event-capture"))
        app:ok("jobs", "resume", "order:ship")
        app:ok("run", "--until-idle")
        local ended = app:events("--topic", "event-capture")
        assert.same({ 1, { pay = { charge = "Müller 🌊" }, ship = { to = "é" } } }, { #ended, ended[1].payload })
      end)

      it(name .. " keeps the application's counters, and fills its tables in any order", function()
        start(route[1])
        local function create(db)
          db:execute(("CREATE TABLE tree (id %s, parent INTEGER, FOREIGN KEY (parent) REFERENCES tree (id))")
            :format(SERIAL[db.name]))
        end
        create(app.db)
        app.db:execute("INSERT INTO tree (parent) VALUES (NULL)" .. (", (NULL)"):rep(2499))
        app.db:execute "UPDATE tree SET parent = 2400"
        app.db:execute "DELETE FROM tree WHERE id > 2400"
        local target = empty(route[2])
        create(target)
        app:ok("copy", "--to", target.url)
        target:execute "INSERT INTO tree (parent) VALUES (1)"
        assert.equal("2501", target:value "SELECT max(id) FROM tree")
      end)

      for _, version in ipairs(database.oracle and {} or scenario.VERSIONS) do -- the dumps are MariaDB's
        it(("%s takes a database of version %d #wide"):format(name, version), function()
          local function states()
            app:moontide("run", "--until-idle")
            return app.db:query "SELECT consumer_name, coalesce(halt_reason, '') AS h FROM CONSUMERS ORDER BY 1"
          end
          app = scenario.restore(route[1], version)
          if version == 2 then app:ok("rebuild", "note-totals", "--finish") end
          local consumers, before = states(), app:events()
          move(route[2], "--leave-behind")
          assert.same(consumers, states())
          assert.same(before, app:events())
          if version ~= 4 then return end
          assert.matches("is closed", app:fails(3, "command", "till", "T-1", "sell", '{"cents":1}'))
          app:fails(3, "decide", "book", '{"at":"2020-02-01T09:00:00Z","guest":"Ada"}')
          app:ok("archive", "--restore", scenario.fixture(4, route[1].name .. ".archive"))
        end)
      end
    end

    it("refuses a target that an earlier release has left unfinished", function()
      start(dialect.sqlite())
      local target = empty(database)
      target:execute "CREATE TABLE MOONTIDE_SCHEMA (id INTEGER, version INTEGER)"
      target:execute "INSERT INTO MOONTIDE_SCHEMA VALUES (1, 1000000)"
      assert.matches("tables of an earlier release", app:fails(3, "copy", "--to", target.url, "--leave-behind"))
      assert.equal(1, #target:tables())
    end)

    it("changes nothing in the source or in a dry run, and can be repeated", function()
      start(dialect.sqlite())
      local target, bytes = empty(database), app:read "moontide.db"
      assert.matches("notes +2", app:ok("copy", "--dry-run", "--to", target.url))
      assert.same({}, target:tables())
      assert.is_false(app:json("copy", "--to", target.url).repeated)
      assert.is_true(app:json("copy", "--to", target.url).repeated)
      assert.is_true(bytes == app:read "moontide.db")
      app:append({ { type = "Placed", aggregate_id = "C" } }, "--database", target.url)
      assert.matches("is not empty", app:fails(3, "copy", "--to", target.url))
      assert.matches("is the source", app:fails(64, "copy", "--to", app.db.url))
    end)

    it("leaves another table behind only on request", function()
      start(dialect.sqlite())
      app.db:execute "CREATE TABLE users (id INTEGER)"
      assert.matches("%-%-leave%-behind: users", app:fails(3, "copy", "--to", empty(database).url))
      move(database, "--leave-behind")
    end)

    it("finds a former column in a dry run #wide", function()
      start(dialect.sqlite())
      for _, name in ipairs { "orders", "notes" } do app.db:execute("ALTER TABLE " .. name .. " ADD old INTEGER") end
      local target = empty(database)
      local refusal = app:fails(3, "copy", "--to", target.url, "--dry-run")
      assert.matches("orders.old", refusal)
      assert.equal(refusal, app:fails(3, "copy", "--to", target.url))
    end)

    it("carries the file of call keys", function()
      start(dialect.sqlite())
      assert.equal(0, app:exec("sqlite3", "moontide.db.calls.db", [[CREATE TABLE MOONTIDE_CALL_KEYS AS SELECT
        '0195f3a0-7c1e-7000-8000-00000000000a' AS delivery_id, '1 a b c' AS calls,
        '2026-01-01T00:00:00.000000Z' AS saved_at]]).code)
      move(database)
      assert.equal("1 a b c", app.db:value "SELECT calls FROM MOONTIDE_CALL_KEYS")
    end)

    it("is refused while a host runs #wide", function()
      start(database)
      await.running(app, "run")
      assert.matches("a host is running", app:fails(3, "copy", "--to", "sqlite:copy.db"))
    end)

    it("is refused until a projection's rename is deployed", function()
      start(dialect.sqlite())
      app:write("handlers/a.lua", (SCRIPT:gsub('"orders" {', '"sales" { renamed_from = "orders",')))
      assert.matches("not been renamed", app:fails(3, "copy", "--leave-behind", "--to", empty(database).url))
    end)

    it("runs no trigger of SQLite again, and keeps it", function()
      start(dialect.sqlite())
      local target = empty(dialect.sqlite())
      for _, db in ipairs { app.db, target } do
        db:command(NOTES .. [[CREATE TRIGGER fee AFTER INSERT ON notes BEGIN
          UPDATE notes SET amount = amount + 1 WHERE id = new.id; END]])
      end
      app:ok("copy", "--to", target.url)
      target:command "INSERT INTO notes VALUES ('C', 0)"
      assert.equal("11", target:value "SELECT sum(amount) FROM notes")
    end)

    if database.name == "sqlite" then return end -- it takes any value

    it("stores a sum and a date as the server would have", function()
      start(dialect.sqlite())
      local target = empty(database)
      for _, db in ipairs { app.db, target } do db:execute "CREATE TABLE sums (d DATE, n DECIMAL(8, 2))" end
      app.db:execute "INSERT INTO sums VALUES ('2025-03-01T09:00:00.000000Z', 100.10 - 100)"
      app:ok("copy", "--to", target.url)
      assert.equal("2025-03-01 0.10", target:value "SELECT concat(d, ' ', n) FROM sums")
    end)

    it("rounds on request, exactly as the server rounds the same handler's writes #wide", function()
      local mysql = database.name == "mysql"
      local function fill(kind)
        app = application.new { database = kind, handlers = { ["a.lua"] = [[
          return require("moontide").listener "taxes" { start = "beginning", tables = "taxes.sql", on = {
            Sold = function(_, ctx)
              for id = -1100, 1100 do
                local at = ("2025-03-01 09:00:00.%06d"):format(id * 997 % 1000000)
                ctx:upsert("taxes", { id = id }, { tax = id * 0.05 * 0.19, whole = id / 4, share = id / 3,
                  tenth = 0.1, n = id / 2, at = at })
              end
            end } }]] } }
        app:write("taxes.sql", ("CREATE TABLE IF NOT EXISTS taxes (id INTEGER PRIMARY KEY, tax DECIMAL(6, 2), \z
          whole DECIMAL(4), share %s, tenth %s, n %s, at %s);"):format(unpack(mysql
          and { "FLOAT", "FLOAT", "INTEGER", "DATETIME" } or { "REAL", "REAL", "FLOAT", "TIMESTAMP(2)" })))
        app:append { { type = "Sold" } }
        app:ok("run", "--until-idle")
      end
      local function rows(db)
        return db:query "SELECT concat_ws(' ', id, tax, whole, share * 1e0, tenth, n, at) AS r FROM taxes ORDER BY id"
      end
      fill(database)
      local native = rows(app.db)
      app:close()
      fill(dialect.sqlite())
      local target = empty(database)
      assert.matches("column %l+; give %-%-round", app:fails(1, "copy", "--to", target.url, "--dry-run"))
      local predicted = app:json("copy", "--to", target.url, "--dry-run", "--round").rounded
      assert.same({ table = "taxes", column = "whole", values = 1650 }, predicted[2])
      assert.equal(mysql and 5 or 4, #predicted)
      assert.same(predicted, app:json("copy", "--to", target.url, "--round").rounded)
      assert.same({ 2201, native }, { #native, rows(target) })
      assert.is_true(app:json("copy", "--to", target.url, "--round").repeated)
    end)

    it("respells and shortens times on request, as the server does #wide", function()
      local mysql = database.name == "mysql"
      local times = { "09:30", "9:5:7", "09:30:00", "09:30:00.50", "23:59:59.996", "09:30:00.1234567",
        "2025-03-01 09:30:00", unpack(mysql and { "-100:30" } or { "9:30 PM", "09:30Z", "09:30:00-02:30" }) }
      local ddl = ("CREATE TABLE slots (id INTEGER PRIMARY KEY, plain TIME, short TIME(2), fine %s, day DATE, at %s)")
        :format(mysql and "TIME(6)" or "TIMETZ", mysql and "DATETIME" or "TIMESTAMP")
      local function fill(db)
        db:execute(ddl)
        for id, time in ipairs(times) do
          db:execute(("INSERT INTO slots VALUES (%d, '%s', '%s', '%s', '%s', '2025-03-01 09:30')")
            :format(id, time, time, time, id == 1 and "2025-3-1" or "2025-03-01 09:30"))
        end
        return db
      end
      local function rows(db)
        return db:query "SELECT concat_ws(' ', id, plain, short, fine, day, at) AS r FROM slots ORDER BY id"
      end
      start(dialect.sqlite())
      fill(app.db)
      local target, native = empty(database), fill(empty(database))
      target:execute(ddl)
      assert.matches("id = 1.*respell the value of column", app:fails(1, "copy", "--to", target.url))
      local predicted = app:json("copy", "--to", target.url, "--dry-run", "--round").rounded
      assert.same({ table = "slots", column = "short", values = #times - 2 }, predicted[2])
      assert.same({ table = "slots", column = "day", values = 1 }, predicted[4])
      app.db:execute "INSERT INTO slots (id, plain) VALUES (99, 'noon')"
      assert.matches("id = 99.*does not fit", app:fails(1, "copy", "--to", target.url, "--dry-run", "--round"))
      app.db:execute "DELETE FROM slots WHERE id = 99"
      assert.same(predicted, app:json("copy", "--to", target.url, "--round").rounded)
      assert.same({ #times, rows(native) }, { #rows(target), rows(target) })
    end)

    if database.name == "mysql" then
      it("keeps hosts away if it ends while it creates the tables #wide", function()
        start(dialect.sqlite())
        local target = empty(database)
        -- A foreign key to a missing table makes the creation of that table fail.
        target:execute "SET foreign_key_checks = 0; \z
          CREATE TABLE obstacle (n INTEGER, FOREIGN KEY (n) REFERENCES SAGA_STEPS (absent))"
        assert.matches("schema script", app:fails(1, "copy", "--to", target.url))
        target:execute "DROP TABLE obstacle"
        assert.matches("unfinished copy", app:fails(3, "run", "--until-idle", "--database", target.url))
        app:ok("copy", "--to", target.url)
      end)
    end

    for what, row in pairs { ["too long"] = "'far too long', 1", rounded = "'far', 0.125", text = "'far', 'x'" } do
      it("names a row whose value is " .. what .. ", and no host starts until it is repeated", function()
        start(dialect.sqlite())
        local target = empty(database)
        app.db:execute(("INSERT INTO notes VALUES (%s)"):format(row))
        assert.matches("table notes, row with id = 'far", app:fails(1, "copy", "--to", target.url, "--dry-run"))
        assert.matches("table notes, row with id = 'far", app:fails(1, "copy", "--to", target.url))
        assert.matches("unfinished copy", app:fails(3, "run", "--until-idle", "--database", target.url))
        app.db:execute "DELETE FROM notes WHERE id LIKE 'far%'"
        app:ok("copy", "--to", target.url)
        app:ok("run", "--until-idle", "--database", target.url)
      end)
    end

    if database.name ~= "postgres" then return end

    it("runs no trigger again, and keeps a sequence", function()
      start(database)
      local target = empty(database)
      for _, db in ipairs { app.db, target } do
        db:command(NOTES .. [[CREATE SEQUENCE invoices; CREATE FUNCTION stamp() RETURNS trigger LANGUAGE plpgsql AS
            $$ BEGIN NEW.amount = nextval('invoices'); RETURN NEW; END $$;
          CREATE TRIGGER stamp BEFORE INSERT ON notes FOR EACH ROW EXECUTE FUNCTION stamp()]])
      end
      app.db:command "INSERT INTO notes VALUES ('C', 0)"
      app:ok("copy", "--to", target.url)
      assert.equal("2.00", target:value "INSERT INTO notes VALUES ('D', 0) RETURNING amount")
    end)

    it("names a table in another schema", function()
      start(database)
      app:write("notes.sql", NOTES .. "CREATE TABLE IF NOT EXISTS reports.sums (n INTEGER);")
      assert.matches("behind: reports.sums", app:fails(3, "copy", "--to", empty(database).url))
    end)

    it("fails if the source changes meanwhile", function()
      start(database)
      local target = empty(database)
      target:command(NOTES .. ([[CREATE FUNCTION meddle() RETURNS boolean LANGUAGE sql AS
          'UPDATE %s.notes SET amount = 6 RETURNING true';
        ALTER TABLE notes ADD CHECK (meddle())]]):format(app.db.schema))
      assert.matches("notes of the source has changed", app:fails(3, "copy", "--to", target.url))
    end)
  end)

  describe("--mark-source", function()
    local MARKS = "MOONTIDE_STATE WHERE kind = 'moved'"
    local MOVED = "this database was moved to sqlite:[^ ]+ at %d+%-.*copy %-%-unmark"

    it("keeps hosts and writers from the source, but not from the copy, until --unmark", function()
      start(database)
      local target, before = empty(dialect.sqlite()), view()
      assert.is_true(app:json("copy", "--to", target.url, "--mark-source").marked)
      assert.matches(MOVED, app:fails(3, "run", "--until-idle"))
      assert.matches(MOVED, app:refuses({ { type = "Placed" } }, 3))
      assert.matches(MOVED, app:fails(3, "pause", "bonus"))
      assert.matches(MOVED, app:expect(3, "plan", "--json").out)
      assert.same(before, view())
      app:ok("run", "--until-idle", "--database", target.url)
      assert.matches("takes no other option", app:fails(64, "copy", "--unmark", "--to", target.url))
      assert.same({ 1, 0 }, { app:json("copy", "--unmark").changed, app:json("copy", "--unmark").changed })
      app:ok("run", "--until-idle")
    end)

    it("keeps a host with workers and a server from starting #wide", function()
      start(database)
      app:ok("copy", "--to", empty(dialect.sqlite()).url, "--mark-source")
      local result = app:start("run", "--listen", "unix:" .. app:file "http.sock"):wait(60)
      assert.equal(3, result.code)
      assert.matches(MOVED, result.err)
    end)

    it("marks nothing in a dry run, in a failed copy or without the option, and can follow a copy", function()
      start(database)
      local target, used = empty(dialect.sqlite()), empty(dialect.sqlite())
      app:append({ { type = "Placed" } }, "--database", used.url)
      assert.matches("is not empty", app:fails(3, "copy", "--to", used.url, "--mark-source"))
      assert.is_false(app:json("copy", "--to", target.url, "--mark-source", "--dry-run").marked)
      assert.matches("--mark-source", app:expect(0, "copy", "--to", target.url).err, 1, true)
      assert.equal(0, app:count(MARKS))
      for _ = 1, 2 do
        local result = app:json("copy", "--to", target.url, "--mark-source")
        assert.same({ true, true, 1 }, { result.repeated, result.marked, app:count(MARKS) })
      end
    end)

    it("allows no second copy of the source, but a copy of the copy", function()
      start(database)
      local target, other = empty(dialect.sqlite()), empty(database)
      app:ok("copy", "--to", target.url, "--mark-source")
      assert.matches(MOVED, app:fails(3, "copy", "--to", other.url))
      app:ok("copy", "--database", target.url, "--to", other.url, "--mark-source")
      app:ok("run", "--until-idle", "--database", other.url)
    end)

    it("fails before it copies, if the source cannot take the mark", function()
      start(dialect.sqlite())
      local target = empty(database)
      app.db:execute "CREATE TRIGGER frozen BEFORE INSERT ON MOONTIDE_STATE BEGIN SELECT RAISE(ABORT, 'frozen'); END"
      assert.matches("cannot write to the source.*frozen",
        app:moontide("copy", "--to", target.url, "--mark-source").err)
      assert.same({}, target:tables())
      app:ok("copy", "--to", target.url)
    end)

    if database.name == "postgres" then
      it("stores no password", function()
        start(dialect.sqlite())
        local url = empty(database).url
        app:ok("copy", "--mark-source", "--to", url:find "//[^/@]*:[^/@]*@" and url or url:gsub("@", ":pa55@", 1), "-q")
        assert.matches("//[^/@]*:%*%*%*@", app.db:value("SELECT value FROM " .. MARKS))
      end)
    end
  end)

  describe("an export", function()
    it("names the work that it leaves, and its import names the consumers that would act again", function()
      start(database)
      local export = app:expect(0, "events", "--export")
      assert.matches("active sagas (2), deadlines (2), unfinished jobs (2)", export.err, 1, true)
      app:write("handlers/b.lua", 'return require("moontide").listener "new" { start = "now", on = { Placed = type } }')
      local said = app:expect(0, "append", "--database", "sqlite:copy.db", { stdin = export.out }).err
      assert.matches("^warning: listener 'bonus' will act again[^\n]*\nwarning: saga 'remind' [^\n]*\n$", said)
    end)

    it("loads again although its events break later rules", function()
      start(database)
      app:write("handlers/b.lua", [[local m = require "moontide"
        return m.event_type "Placed" { fields = { later = m.types.text() } }]])
      local export = app:ok("events", "--export")
      app:fails(1, "append", "--database", "sqlite:copy.db", { stdin = export:gsub(',"exported":true', "") })
      app:ok("append", "--database", "sqlite:copy.db", { stdin = export })
      assert.equal(export, app:ok("events", "--export", "--database", "sqlite:copy.db"))
    end)
  end)
end)
