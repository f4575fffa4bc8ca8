-- What the tools say about changed projections.
local application = require("spec.support.application").continuing
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"

dialect.each(function(database)
  describe("after a change of a projection" .. (database.name == "sqlite" and "" or " #slow"), function()
    local app

    local function declare(fields, body, options)
      app:write("handlers/p.lua", ([[local m = require "moontide" local t = m.types
        return m.projection "p" { %s fields = { %s }, on = { Put = function(s, e) %s end } }]])
        :format(options or "", fields, body))
    end

    local function put(key) app:append { { aggregate_id = key, type = "Put" } } end
    local function run() app:ok("run", "--until-idle", "--workers", "0") end
    local function number(value, options) declare("n = t.integer()", "s.n = " .. value, options) end

    before_each(function()
      app = application.new { database = database, config = 'partitions = 2, compaction = { schedule = "10ms" }' }
      number(1)
      put "A"
      run()
    end)
    after_each(function() app:close() end)

    it("status notes reverted code until a rebuild, if it applied events", function()
      local function noted() return table.concat(app:json "status".notes):find "older code" ~= nil end
      for _, applies in ipairs { false, true } do
        number(99)
        if applies then put "B" end
        run()
        number(1)
        run()
        assert.equal(applies, noted())
      end
      app:ok("rebuild", "p")
      assert.is_false(noted())
    end)

    it("diff and --materialize report a wrong column of any type, and no right one", function()
      declare("n = t.integer(), b = t.boolean(), d = t.decimal(8, 2), f = t.double(), day = t.date(), u = t.uuid(),"
        .. "at = t.timestamp(), hour = t.time(), raw = t.bytes(), none = t.text { optional = true }",
        [[s.n, s.b, s.d, s.f, s.day, s.u = 1, true, "-0.50", 0.1, "2024-02-29", "01890a5d-ac96-774b-bcce-b302099a8057"
          s.at, s.hour, s.raw = "2024-02-29T10:00:00.5Z", "10:00:00.25", "YWJj"]])
      app:ok("rebuild", "p")
      run()
      app:ok("diff", "p")
      app:ok("read", "p", "A", "--materialize")
      app.db:execute "UPDATE p SET n = 5, day = '2020-01-01'"
      local out = app:expect(2, "diff", "p").out
      assert.matches('day: "2020%-01%-01" %-> "2024%-02%-29".*n: 5 %-> 1', out)
      app:fails(3, "read", "p", "A", "--materialize")
    end)

    local function handle_more()
      app:write("handlers/p.lua", [[local m = require "moontide"
        local function set(s) s.n = 2 end
        return m.projection "p" { fields = { n = m.types.integer() }, on = { Put = set, Fix = set, Undo = set } }]])
      app:append { { aggregate_id = "A", type = "Fix" } }
      assert.not_matches("note:", app:ok("rebuild", "p"))
      run()
      number(1)
    end

    for _, words in ipairs { { "rebuild", "p" }, { "rebuild", "p", "--side-by-side" } } do
      local command = table.concat(words, " ")

      it(command .. " names the event types that lose their effect", function()
        handle_more()
        assert.matches("\nnote: these scripts no longer handle 'Fix', 'Undo', so stored events of those types have no "
          .. "effect on the rebuilt rows\n$", app:ok(unpack(words)))
        assert.not_matches("note:", app:ok(unpack(words)))
      end)

      it(command .. " deploys changed fields to a running host #wide", function()
        local host = await.running(app, "run", "--workers", "1")
        finally(function() host:stop() end)
        declare("total = t.text()", "s.total = 'x'")
        assert.not_matches("note:", app:ok(unpack(words)))
        await.state(host, "the rebuilt row", function()
          return select(2, pcall(app.db.value, app.db, "SELECT total FROM p")) == "x"
        end)
      end)
    end

    it("rebuild knows the former event types after a start has refused the new scripts", function()
      handle_more()
      number(3)
      app:fails(3, "run", "--until-idle", "--workers", "0")
      assert.same({ "Fix", "Undo" }, { unpack(app:json("rebuild", "p").dropped_types) })
    end)

    it("rebuild --wait fails if a message failed #wide", function()
      number("e.payload.missing + 1", 'on_error = "dead_letter", retry = { attempts = 1 },')
      local host = app:start("run", "--workers", "0")
      finally(function() host:stop() end)
      assert.matches("1 message has failed", app:fails(1, "rebuild", "p", "--in-place", "--wait"))
    end)

    it("read filters by the old fields until the switch, which a repeat does not undo #wide", function()
      declare("total = t.text()", "s.total = 'x'")
      app:ok("rebuild", "p", "--side-by-side")
      assert.equal("A", app:json("read", "p", "--where", "n>0", "--order", "n")[1].key)
      assert.matches("no column for the field 'total'", app:fails(1, "read", "p", "--where", "total=x"))
      process.wait_until(function()
        run()
        return app:json "status".consumers[1].side_by_side.phase == "KEPT"
      end, 30, "the switch")
      assert.is_false(app:json("rebuild", "p", "--side-by-side").changed)
      number(1)
      assert.is_true(app:json("rebuild", "p", "--rollback").changed)
    end)

    it("compaction deletes the tombstones of the former fields #wide", function()
      number(1, "topic = true,")
      run()
      declare("total = t.integer()", "return m.delete", "topic = true,")
      app:ok("rebuild", "p")
      process.wait_until(function()
        run()
        return app.db:value "SELECT count(*) FROM READ_MODEL_CAPTURE_RECORDS" == "0"
      end, 20, "an empty topic")
    end)

    it("a side-by-side rebuild needs --force to lose a filled column", function()
      app.db:execute "ALTER TABLE p ADD COLUMN mine INTEGER; UPDATE p SET mine = 7"
      assert.matches("column mine", app:fails(3, "rebuild", "p", "--side-by-side"))
      app:ok("rebuild", "p", "--side-by-side", "--force")
    end)

    if database.name == "postgres" then
      it("a side-by-side rebuild keeps the replica identity", function()
        app.db:execute "CREATE UNIQUE INDEX pair ON p (read_model_id, message_id)"
        app.db:execute "ALTER TABLE p REPLICA IDENTITY USING INDEX pair"
        app:ok("rebuild", "p", "--side-by-side")
        assert.equal("i", app.db:value "SELECT relreplident FROM pg_class WHERE oid = 'p__1'::regclass")
      end)
    end
  end)
end)
