-- Checkpoints must not be applied to other rows than those that they counted.
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"
local source = require "spec.support.source"

local RESTORED = "MISSING_HISTORY.*table:shop was restored from an older copy or replaced"

dialect.each(function(database)
  describe("the identity of a source #slow", function()
    local app

    -- Replaces position 3 in one transaction, so that no poll finds the source below its mark.
    local function restore_and_grow()
      app.shop:execute("BEGIN; DELETE FROM events WHERE seq = 3;" ..
        source.insert { { "A", 4, at = 3 }, { "A", 5, at = 4 } } .. " COMMIT;")
    end

    before_each(function()
      app = source.new(database)
      app:add { { "A", 1 }, { "A", 2 }, { "A", 3 } }
      app:drain()
    end)

    after_each(function() app:close() end)

    it("halts consumers if the source was restored and has grown again", function()
      restore_and_grow()
      for _ = 1, 2 do assert.equal(1, app:moontide("run", "--until-idle").code) end
      assert.matches(RESTORED, app:moontide("status").out)
      assert.same({ A = "1 2 3" }, app:seen())
      app:ok("rebuild", "seen")
      app:drain()
      assert.same({ A = "1 2 4 5" }, app:seen())
    end)

    it("refuses a rollback to a version that has read the lost rows", function()
      restore_and_grow()
      app:moontide("run", "--until-idle")
      app:ok("rebuild", "seen", "--side-by-side")
      app:moontide("run", "--until-idle")
      app:drain()
      app:ok "status"
      assert.matches("version is halted with MISSING_HISTORY", app:moontide("rebuild", "seen", "--rollback").err)
      assert.same({ A = "1 2 4 5" }, app:seen())
    end)

    for name, differing in pairs {
      ["repeat one row"] = { { { "A", 4 } }, { { "A", 5 } } },
      ["follow other streams"] = { { { "B", 4 }, { "C", 5 } }, { { "D", 4 }, { "E", 5 } } },
    } do
      it("notices a restore although the newest rows look the same and " .. name, function()
        local function fill(rows)
          local all = { unpack(rows) }
          for i = 1, 6 do all[#all + 1] = { "T", #rows == 1 and 0 or i } end
          for i, row in ipairs(all) do row.at = 3 + i end
          app.shop:execute("DELETE FROM events WHERE seq > 3;" .. source.insert(all))
        end
        fill(differing[1])
        app:drain()
        fill(differing[2])
        assert.matches(RESTORED, app:moontide("run", "--until-idle").err)
      end)
    end

    it("ignores the erased payloads of a key", function()
      app:add { { "B", 4 }, { "B", 5 }, { "B", 6 }, { "B", 7 } }
      app:drain()
      app.shop:execute "UPDATE events SET body = '{}' WHERE stream = 'A'"
      app:add { { "B", 8 } }
      app:drain()
      assert.equal("4 5 6 7 8", app:seen().B)
    end)

    it("halts the consumers of a running host", function()
      app:start "run"
      app:add { { "A", 9 } }
      app:await("A", "1 2 3 9")
      app.shop:execute("BEGIN; DELETE FROM events WHERE seq = 4;" ..
        source.insert { { "A", 4, at = 4 }, { "A", 5, at = 5 } } .. " COMMIT;")
      process.wait_until(function() return app:moontide("status").out:match(RESTORED) end, 30, "the halt")
      assert.same({ A = "1 2 3 9" }, app:seen())
    end)

    it("halts a paused consumer, which continues with --accept", function()
      app:ok("pause", "seen")
      restore_and_grow()
      app:moontide("run", "--until-idle")
      assert.equal(3, app:moontide("resume", "seen").code)
      app:ok("resume", "seen", "--accept")
      app:drain()
      assert.same({ A = "1 2 3 5" }, app:seen())
    end)

    it("does not halt a projection that was rebuilt first", function()
      restore_and_grow()
      app:ok("rebuild", "seen")
      app:drain()
      assert.same({ A = "1 2 4 5" }, app:seen())
    end)

    it("distinguishes a renamed table from another table", function()
      app.shop:execute "ALTER TABLE events RENAME TO moved"
      app:declare(app.fields:gsub('"events"', '"moved"') .. app.rule)
      app:drain()
      app.shop:execute "CREATE TABLE other AS SELECT seq, stream, kind, body FROM moved"
      app.shop:execute "UPDATE other SET stream = 'B'"
      app:declare(app.fields:gsub('"events"', '"other"') .. "ordered = true")
      assert.matches(RESTORED, app:moontide("run", "--until-idle").err)
    end)

    it("ignores an update of an earlier row and a change of columns", function()
      app.shop:execute "UPDATE events SET body = '{}' WHERE seq = 2"
      app:drain()
      app:declare(app.fields:gsub('key = "stream"', 'key = "kind"') .. app.rule)
      app:add { { "A", 4 } }
      app:drain()
      assert.same({ A = "1 2 3", Added = "4" }, app:seen())
    end)

    describe("that is renamed under a projection", function()
      local REFUSED = "'seen' has read table:shop and now reads table:store.*restore.*moontide rebuild seen"

      local function rename(name, options)
        app:write("handlers/shop.lua", ('local moontide = require "moontide"\nreturn { moontide.source %q { %s }, %s }')
          :format(name, app.fields .. app.rule, (source.SEEN:format(options or ""):gsub("shop", name))))
      end

      local function refuses(...)
        local result = app:moontide(...)
        assert.matches(REFUSED, result.err)
        assert.equal(3, result.code)
      end

      before_each(function() app:add { { "A", 4 } } end)

      it("refuses resume --accept, and continues under the former name", function()
        rename "store"
        assert.matches("plan/totals", app:fails(3, "run", "--until-idle"))
        refuses("resume", "seen", "--accept")
        rename "shop"
        app:drain()
        assert.same({ A = "1 2 3 4" }, app:seen())
      end)

      it("allows a rebuild, and --accept for a later change", function()
        rename "store"
        app:moontide("run", "--until-idle")
        app:ok("rebuild", "seen")
        app:drain()
        assert.same({ A = "1 2 3 4" }, app:seen())
        rename("store", 'key = function(event) return event.aggregate_id end,')
        assert.matches("plan/declaration", app:fails(3, "run", "--until-idle"))
        app:ok("resume", "seen", "--accept")
      end)

      it("forgets the former name's checkpoints in a rebuild", function()
        rename "store"
        app:ok("rebuild", "seen")
        app:drain()
        assert.same({ { source_name = "table:store" } },
          app.db:query "SELECT DISTINCT source_name FROM CONSUMER_CHECKPOINTS")
        rename "shop"
        app:moontide("run", "--until-idle")
        assert.equal(3, app:moontide("resume", "seen", "--accept").code)
      end)

      for _, mode in ipairs { "rebuild", "side-by-side" } do
        it("is replayed after a reload with on_change = " .. mode, function()
          local options = ("on_change = %q,"):format(mode)
          rename("shop", options)
          app:start "run"
          app:await("A", "1 2 3 4")
          app.shop:execute "DELETE FROM events WHERE seq = 2"
          rename("store", options)
          app:ok("reload", "--accept")
          app:add { { "A", 5 } }
          app:await("A", "1 3 4 5")
        end)
      end

      it("keeps running if a reload names a source that cannot be read", function()
        app:start "run"
        app:await("A", "1 2 3 4")
        app.fields = app.fields:gsub('"events"', '"absent"')
        rename("store", 'on_change = "rebuild",')
        assert.matches("source 'store': the database has no table absent", app:moontide("reload").err)
        app:add { { "A", 5 } }
        app:await("A", "1 2 3 4 5")
      end)

      it("refuses reload --accept, and keeps running", function()
        app:start "run"
        app:await("A", "1 2 3 4")
        rename "store"
        refuses("reload", "--accept")
        app:add { { "A", 5 } }
        app:await("A", "1 2 3 4 5")
        app:ok("rebuild", "seen")
        app:ok "reload"
        app:add { { "A", 6 } }
        app:await("A", "1 2 3 4 5 6")
      end)
    end)

    it("does not repeat a listener's effects after the source is renamed", function()
      local function run_as(name, deploys)
        app:write("handlers/shop.lua", ([[local moontide = require "moontide"
          return { moontide.source %q { %s }, moontide.listener "mail" { source = "table:%s", start = "beginning",
            on = { Added = function(event) print("sent " .. event.payload.n) end } } }]])
          :format(name, app.fields .. app.rule, name))
        if deploys then app:ok("deploy", "--accept") end
        return app:moontide("run", "--until-idle").err
      end
      assert.matches("sent 3", run_as("shop", true))
      local refused = run_as "store"
      assert.matches("listener 'mail' has checkpoints of the source 'shop'", refused)
      assert.not_matches("sent", refused)
      app:ok("unsubscribe", "mail", "--source", "table:shop")
      assert.matches("sent 1", run_as "store")
    end)

    it("is not read from its start again after an unsubscribe while it was unreadable", function()
      app:write("t.sql", "CREATE TABLE IF NOT EXISTS applied (n BIGINT)")
      app:declare(app.fields .. app.rule, [[moontide.sql_projection "copies" {
        source = { "event-store", "table:shop" }, tables = "t.sql",
        reset = function(ctx) ctx:execute "DELETE FROM applied" end,
        on = { Added = function(event, ctx) ctx:execute("INSERT INTO applied VALUES (?)", event.payload.n) end } }]])
      app:ok("deploy", "--accept")
      app:drain()
      app.shop:execute "ALTER TABLE events RENAME TO hidden"
      local host = app:start "run"
      await.problem(host, "table:shop")
      app:ok("unsubscribe", "copies", "--source", "table:shop", "--force")
      app.shop:execute "ALTER TABLE hidden RENAME TO events"
      process.wait_until(function()
        return host:err():match "was unsubscribed after this host loaded" or app:count "applied" > 3
      end, 30, function() return host:err() end)
      assert.equal(3, app:count "applied")
      host:stop()
      app:add { { "A", 4 } }
      app:drain()
      assert.equal(4, app:count "applied")
    end)
  end)
end)
