-- Deployments beside running hosts: every host runs the current release, whatever files it has.
-- Tags: #wide
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local fleet = require "spec.support.fleet"
local process = require "spec.support.process"

local listener = fleet.listener
local PAID, BOTH = listener "Paid = note", listener "Paid = note, Refunded = note"

local function saga(...)
  local on = table.concat({ ... }, " "):gsub("%a+", "%0 = function(_, e, ctx) note(e, ctx) end,")
  return ([[return { m.listener "tables" { start = "now", tables = "seen.sql", on = { Never = note } },
    m.saga "c" { id = m.by "id", starts = { "%s" }, on = { %s } } }]]):format(table.concat({ ... }, '", "'), on)
end

local function projection(options, ...)
  return ([[local function count(s) s.n = s.n + 1 end
    return m.projection "c" { table = "totals", initial = function() return { n = 0 } end, %s, on = { %s } }]])
    :format(options, (table.concat({ ... }, " "):gsub("%a+", "%0 = count,")))
end

local FIELDS = "fields = { n = m.types.integer() }"
local KEEPS = 'on_change = "continue", ' .. FIELDS

dialect.each(function(database)
  describe("a rolling deployment", function()
    local f, app
    local WORKERS = database.one_writer and 1 or 2

    before_each(function()
      f = fleet.new(database)
      app = f.app
    end)
    after_each(function() f:close() end)

    local function await_total(total)
      f:wait(function() return f:number "SELECT coalesce(sum(n), 0) FROM totals" == total end)
    end

    for kind, scripts in pairs { listener = { PAID, BOTH },
      ["saga #slow"] = { saga "Paid", saga("Paid", "Refunded") } } do
      it("gives the new event type of a " .. kind .. " to the old host too", function()
        f:start("old", scripts[1])
        f:start("new", scripts[2])
        f:stop "new"
        f:append("Refunded", "Paid")
        f:await_seen("Paid", 20)
        assert.equal(20, f:seen "Refunded")
        assert.not_matches("level=error", f:logs())
      end)
    end

    it("lets no worker save its progress past the new event type at the handover", function()
      f:start("old", PAID)
      f:append "Paid"
      f:await_seen("Paid", 20)
      f:write("new", BOTH)
      f:ok("new", "deploy")
      f:append "Refunded"
      f:stop "old"
      f:ok("new", "run", "--until-idle")
      assert.equal(20, f:seen "Refunded")
    end)

    it("is followed by a host with --workers 0 #slow", function()
      f:start("old", PAID, "0")
      f:write("new", BOTH)
      f:ok("new", "deploy")
      f:append "Refunded"
      f:await_seen("Refunded", 20)
    end)

    it("fences a frozen host, which then follows", function()
      f:start("old", fleet.writing "old")
      f:await_holders(1)
      await.frozen(f.hosts.old, app.db)
      f:start("new", fleet.writing "new")
      f:append "Paid"
      f.hosts.old:signal_all "CONT"
      f:await_seen("new", 20)
      assert.equal(0, f:seen "old")
    end)

    it("applies reload --accept of one host to all hosts", function()
      f:start("old", projection(KEEPS, "Paid"))
      f:start("new", projection(KEEPS, "Paid"))
      f:append("Paid", "Refunded")
      await_total(20)
      await.position(f.hosts.new, app.db, 40)
      f:write("new", projection(KEEPS, "Paid", "Refunded"))
      f:fails(3, "new", "reload")
      f:ok("new", "reload", "--accept")
      f:stop "new"
      f:append("Refunded", "Paid")
      await_total(60)
    end)

    it("keeps a rebuild when a worker of the old host is replaced #slow", function()
      f:start("old", projection('on_change = "rebuild", ' .. FIELDS, "Paid"))
      f:append("Paid", "Refunded")
      await_total(20)
      f:start("new", projection('on_change = "rebuild", fields = { n = m.types.integer(), r = m.types.integer '
        .. "{ optional = true } }", "Paid", "Refunded"))
      f:wait(function() return f:number "SELECT epoch FROM CONSUMERS" > 0 end)
      await_total(40)
      local epoch = f:number "SELECT epoch FROM CONSUMERS"
      f:stop "new"
      await.replace_worker(f.hosts.old, app.db, "KILL")
      f:append "Refunded"
      await_total(60)
      assert.equal(epoch, f:number "SELECT epoch FROM CONSUMERS")
    end)

    it("renames a projection on the old host too #slow", function()
      f:start("old", projection(FIELDS, "Paid"))
      f:append "Paid"
      await_total(20)
      f:start("new", (projection('renamed_from = "c", ' .. FIELDS, "Paid"):gsub('projection "c"', 'projection "d"')))
      f:stop "new"
      await.replace_worker(f.hosts.old, app.db, "KILL")
      f:append "Paid"
      await_total(40)
      assert.equal("d", app.db:value "SELECT consumer_name FROM CONSUMERS")
    end)

    it("renames a saga on the old host too", function()
      f:start("old", saga "Paid")
      f:append "Paid"
      f:await_seen("Paid", 20)
      f:start("new", (saga "Paid":gsub('saga "c" {', 'saga "d" { renamed_from = "c",')))
      f:stop "new"
      f:append "Paid"
      f:await_seen("Paid", 40)
      assert.matches("was renamed to 'd'", f:fails(3, "old", "reload"))
      assert.equal(20, app:count "SAGA_INSTANCES WHERE saga_type = 'd'")
    end)

    it("keeps a projection running through a release with an unused type #slow", function()
      f:start("old", projection(FIELDS, "Paid"))
      f:append "Paid"
      await_total(20)
      f:start("new", projection(FIELDS, "Paid", "Refunded"))
      f:stop "new"
      f:append("Refunded", "Paid")
      await_total(60)
      assert.equal(0, app:count "CONSUMERS WHERE epoch > 0")
    end)

    it("lets an added handler skip the events that a running host has passed", function()
      f:start("old", PAID)
      f:append "Refunded"
      f:wait(function() return app:json(fleet.on("old", "status")).topics[1].mark == 20 end)
      f:await_holders(1)
      f:start("new", BOTH)
      f:append "Paid"
      f:await_seen("Paid", 20)
      assert.equal(20, app:count "seen")
    end)

    for fate, rest in pairs { stays = 'm.listener "c" { start = "now", on = { A = note } },', ["is removed"] = "" } do
      it("repeats no effect of a moved handler whose listener " .. fate, function()
        local form = 'return { %s m.listener "d" { start = "now", tables = "seen.sql", on = { %s C = note } } }'
        f:start("old", form:format('m.listener "c" { start = "now", on = { A = note, B = note } },', ""))
        f:append "B"
        f:start("new", form:format(rest, "B = note,"))
        f:append "B"
        f:stop "new"
        f:ok("old", "reload")
        f:append("B", "A", "C")
        f:await_seen("A", 20)
        f:await_seen("C", 20)
        assert.equal(60, f:seen "B")
      end)
    end

    it("fences only the consumers that it changes #slow", function()
      local GENERATIONS = "SELECT sum(generation) FROM PARTITION_OWNERSHIP WHERE consumer_name = 'c'"
      f:start("one", PAID, tostring(WORKERS))
      f:await_holders(WORKERS)
      f:wait(function() return f:number "SELECT count(instance_id) FROM PARTITION_OWNERSHIP" == 4 end)
      local before = f:number(GENERATIONS)
      app:write("one/handlers/d.lua", 'return require("moontide").listener "d" { start = "now", on = { No = print } }')
      f:ok("one", "reload")
      assert.equal(before, f:number(GENERATIONS))
      f:write("one", BOTH)
      f:ok("one", "reload")
      f:append "Refunded"
      f:await_seen("Refunded", 20)
      assert.is_true(f:number(GENERATIONS) > before)
      assert.not_matches('level=warn msg="[^l]', f:logs())
    end)

    it("retries a halted listener after a deployment that changes its code #slow", function()
      f:start("one", listener("Paid = function() error 'bug' end", 'on_error = "halt", retry = { attempts = 1 }'))
      f:append "Paid"
      f:wait(function() return app.db:value "SELECT state FROM CONSUMERS" == "HALTED" end)
      f:write("two", PAID)
      f:ok("two", "deploy")
      f:await_seen("Paid", 20)
    end)

    it("needs --accept to remove the handler of a waiting deadline", function()
      local script = [[return m.saga "c" { id = m.by "id", starts = { "Paid" },
        on = { Paid = function(s) s:deadline("NAME", "30d") end }, deadlines = { NAME = function() end } }]]
      f:start("one", (script:gsub("NAME", "renew")))
      f:append "Paid"
      f:wait(function() return app:count "SAGA_DEADLINES" == 20 end)
      f:write("one", (script:gsub("NAME", "bill")))
      assert.matches("20 waiting deadlines called 'renew'.*%-%-accept", f:fails(3, "one", "reload"))
      f:ok("one", "reload", "--accept")
    end)

    describe("that is interrupted", function()
      -- Turns the last deployment into an offer whose process has died.
      local function interrupt(state)
        f:write("old", PAID)
        f:write("new", BOTH)
        f:ok("old", "deploy")
        f:ok("new", "deploy")
        f:ok("old", "rollback")
        f:ok("new", "deploy")
        app.db:execute(("UPDATE MOONTIDE_RELEASES SET state = '%s', expires_at = \z
          (SELECT min(deployed_at) FROM (SELECT deployed_at FROM MOONTIDE_RELEASES) AS r) WHERE deployment_no = 4")
          :format(state))
      end

      it("is completed by a host if it has begun", function()
        interrupt "BEGUN"
        f:start "old"
        assert.equal(4, f:deployments())
        f:append "Refunded"
        f:await_seen("Refunded", 20)
      end)

      it("holds nothing if it has not begun, and yields to the next one", function()
        interrupt "OFFERED"
        f:start "old"
        f:append "Paid"
        f:await_seen("Paid", 20)
        assert.equal(3, f:deployments())
        f:ok("new", "deploy")
        assert.equal(4, f:deployments())
      end)
    end)

    describe("with a new key function", function()
      local function keyed(key) return listener("Paid = note", "key = function(e) return " .. key .. " end") end

      -- Leaves partition 0 at the start, as a slow worker would. The key "a" is in it, and "b" is not.
      local function lag_behind(script)
        f:write("one", script)
        f:append "Paid"
        f:ok("one", "run", "--until-idle")
        app.db:execute "UPDATE CONSUMER_CHECKPOINTS SET position = 0 WHERE partition_no = 0"
      end

      local function lag_with_work()
        lag_behind(keyed '"a"')
        app.db:execute "DELETE FROM seen"
      end

      for mode, run in pairs {
        ["until idle"] = function() f:ok("two", "run", "--until-idle") end,
        ["that keeps running"] = function() f:start "two" end,
      } do
        it("lets a start " .. mode .. " level the partitions first", function()
          lag_with_work()
          f:write("two", keyed '"b"')
          run()
          f:await_deployments(2)
          assert.equal(20, app:count "seen")
        end)
      end

      it("is refused by `deploy` while no host can level the partitions", function()
        lag_with_work()
        f:write("two", keyed '"b"')
        assert.matches("listener 'c' has a new key function", f:fails(3, "two", "deploy"))
        assert.same({ 0, 1 }, { app:count "seen", app:count "MOONTIDE_RELEASES" })
      end)

      it("levels the partitions of two busy hosts #slow", function()
        local function slow(key)
          return (keyed(key):gsub("Paid = note", "Paid = function(e, ctx) for _ = 1, 2e6 do end note(e, ctx) end"))
        end
        f:configure("20s", "batch = 5")
        f:start("one", slow "e.key")
        f:start("two", slow "e.key")
        f:await_holders(2)
        f:write("three", slow '"x" .. e.key')
        f:append("Paid", "Paid", "Paid", "Paid", "Paid", "Paid", "Paid", "Paid", "Paid", "Paid")
        f:ok("three", "deploy")
        await.position(f.hosts.one, app.db, 200)
        assert.equal(200, app:count "seen")
      end)

      it("is refused before on_change has touched a projection #slow", function()
        local function write_projection(name, ...)
          app:write(name .. "/handlers/p.lua", 'local m = require "moontide"\n'
            .. projection('on_change = "rebuild", ' .. FIELDS, ...):gsub('projection "c"', 'projection "p"'))
        end
        write_projection("one", "Paid")
        lag_with_work()
        f:ok("one", "pause", "c")
        f:write("two", keyed '"b"')
        write_projection("two", "Paid", "Refunded")
        f:fails(3, "two", "run", "--until-idle")
        assert.equal(0, app:count "CONSUMERS WHERE epoch > 0 OR state = 'HALTED'")
      end)

      local function calling(key) return ("local function name() return %q end\n"):format(key) .. keyed "name()" end
      for name, scripts in pairs { itself = { keyed '"b"', keyed '"a"' },
        ["a helper"] = { calling "b", calling "a" } } do
        it("repeats no message that moves to a lagging partition, after an edit of " .. name, function()
          lag_behind(scripts[1])
          f:write("two", scripts[2])
          f:append "Paid"
          f:ok("two", "run", "--until-idle")
          assert.equal(40, app:count "seen")
        end)
      end

      it("refuses to skip the messages of a paused listener, but not to keep their keys #slow", function()
        lag_with_work()
        f:ok("one", "pause", "c")
        f:start "one"
        f:write("one", keyed '"b"')
        assert.matches("could be skipped or applied twice", f:fails(3, "one", "reload"))
        f:write("one", keyed '("A"):lower()')
        f:ok("one", "reload")
        assert.equal(0, f:number "SELECT min(position) FROM CONSUMER_CHECKPOINTS")
        f:write("one", keyed '"b"')
        assert.matches("could be skipped or applied twice", f:fails(3, "one", "reload", "--accept"))
      end)
    end)

    it("drops a killed host from status after about one lease #slow", function()
      f:configure "3s"
      local function listed() return #app:json(fleet.on("old", "status")).scripts end
      f:start("old", PAID)
      f:start("new", PAID)
      f:wait(function() return listed() == 2 end)
      process.signal(f.hosts.new.pid, "KILL")
      f:wait(function() return listed() == 1 end)
    end)
  end)
end)
