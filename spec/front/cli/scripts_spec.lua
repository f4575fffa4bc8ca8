-- Whether a subcommand uses the local files or the current release.
local application = require("spec.support.application").continuing
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"

local INTEGER, TEXT = "m.types.integer()", "m.types.text()"

--- An aggregate whose events carry `word`, and a projection whose field has this type.
---@param word string
---@param field? string
---@return string
local function script(word, field)
  return ([[local m = require "moontide"
    return {
      m.aggregate "spec.thing" { apply = { Said = function() end },
        commands = { say = function() return m.event("Said", { word = %q }) end } },
      m.projection "said" { fields = { n = %s }, on = { Said = function(s) s.n = %s end } },
    }]]):format(word, field or INTEGER, field == TEXT and ("%q"):format(word) or #word)
end

local DIFFER = "note: using the current release %S+; the local files differ"

dialect.each(function(database)
  describe("the scripts of a subcommand", function()
    local app

    ---@param word string
    ---@param field? string
    local function save(word, field) app:write("handlers/a.lua", script(word, field)) end

    --- Returns the word of the scripts that ran a command, and the standard error.
    ---@param ... string
    ---@return string, string
    local function say(...)
      local result = app:expect(0, "command", "spec.thing", "T-1", "say", ...)
      local events = app:events()
      return events[#events].payload.word, result.err
    end

    local function deployments() return app:count "MOONTIDE_RELEASES" end
    local function stored() return tostring(app.db:value "SELECT n FROM said") end

    before_each(function()
      app = application.new { database = database, config = "partitions = 2" }
      save "old"
      assert.same({ "old", "" }, { say() })
      app:ok("run", "--until-idle")
    end)
    after_each(function() app:close() end)

    it("are the current release without a scripts folder", function()
      app:write("bare/moontide.conf.lua", app:read "moontide.conf.lua")
      local bare = "--config=bare/moontide.conf.lua"
      assert.same({ "old", "" }, { say(bare) })
      assert.same({}, app:json("status", bare).problems)
      assert.matches("T-1", app:ok("read", "said", bare), 1, true)
      assert.is_true(app:json("rebuild", "said", bare).changed)
      for _, subcommand in ipairs { "check", "plan", "deploy" } do app:fails(78, subcommand, bare) end
    end)

    it("are the current release if the files do not load", function()
      app:write("handlers/a.lua", "return (")
      local word, err = say()
      assert.equal("old", word)
      assert.matches("the local files do not load", err, 1, true)
      assert.matches("handlers/a.lua:", app:fails(78, "rebuild", "said"), 1, true)
    end)

    it("are the current release if the files are an earlier one", function()
      save "newer"
      app:ok "deploy"
      save "old"
      local word, err = say()
      assert.equal("newer", word)
      assert.matches(DIFFER, err)
    end)

    it("are the current release beside a host, except for diff #wide", function()
      await.running(app, "run")
      save "newer"
      local word, err = say()
      assert.equal("old", word)
      assert.matches(DIFFER, err)
      assert.matches("n: 3 -> 5", app:expect(2, "diff", "said").out, 1, true)
    end)

    it("are the new files if no host lives", function()
      save "newer"
      assert.same({ "newer", "" }, { say() })
      assert.equal(1, deployments())
    end)

    it("cannot write if a start would refuse them, but can still repair", function()
      save("newer", TEXT)
      assert.matches("nothing was written, because a start would refuse the local files",
        app:fails(3, "command", "spec.thing", "T-1", "say"), 1, true)
      assert.equal(1, app:count())
      assert.matches(DIFFER, app:expect(0, "pause", "said").err)
    end)

    describe("that rebuilds", function()
      it("are deployed together with the rebuild", function()
        save("newer", TEXT)
        assert.matches("is current (deployment 2)", app:expect(0, "rebuild", "said").err, 1, true)
        assert.equal("rebuild", app:json "releases".releases[1].origin)
        app:ok("run", "--until-idle")
        assert.equal("newer", stored())
      end)

      it("are not deployed if the rebuild fails", function()
        save "newer"
        app:fails(64, "rebuild", "unknown")
        assert.equal(1, deployments())
      end)

      for _, form in ipairs { "--restart", "--side-by-side" } do
        it("reach a running host, which halts nothing, with " .. form .. " #wide", function()
          local host = await.running(app, "run")
          save("newer", TEXT)
          app:ok("rebuild", "said", form, "--wait")
          assert.equal("newer", stored())
          assert.equal("deploy", app:json "releases".releases[1].origin)
          assert.not_matches("halted", host:err())
        end)
      end

      it("are the restored files with --rollback #wide", function()
        local host = await.running(app, "run")
        save("newer", TEXT)
        app:ok("rebuild", "said", "--side-by-side", "--wait")
        save "old"
        app:ok("rebuild", "said", "--rollback", "--wait")
        assert.equal("3", stored())
        assert.same({ "old", "" }, { say() })
        assert.not_matches("level=error", host:err())
      end)

      it("may have another key, and halt another changed projection #wide", function()
        local function both(key)
          app:write("handlers/b.lua", ([[local m = require "moontide"
            local function counts(name)
              return m.projection(name) { key = function() return %q end, on = { Said = function(s) s.n = 1 end } }
            end
            return { counts "one", counts "two" }]]):format(key))
        end
        both "a"
        local host = await.running(app, "run")
        await.position(host, app.db, 1)
        both "b"
        app:ok("rebuild", "one", "--wait")
        assert.equal("b", app.db:value "SELECT read_model_id FROM one")
        await.value(host, app.db, "SELECT count(*) FROM CONSUMERS WHERE state = 'HALTED'", 1)
        app:ok("rebuild", "two", "--wait")
        assert.equal("b", app.db:value "SELECT read_model_id FROM two")
      end)

      it("are an earlier release only with --deploy", function()
        save("newer", TEXT)
        app:ok("rebuild", "said")
        app:ok "deploy"
        save "old"
        assert.matches("`rebuild --deploy`", app:expect(0, "rebuild", "said").err, 1, true)
        app:ok("run", "--until-idle")
        assert.equal("newer", stored())
        app:ok("rebuild", "said", "--deploy")
        app:ok("run", "--until-idle")
        assert.equal("3", stored())
      end)
    end)

    it("are deployed by resume --accept, which keeps the read models", function()
      app:write("handlers/a.lua", (script "newer":gsub("fields = %b{}", "fields = {}")))
      assert.is_true(app:json("resume", "said", "--accept").declaration_accepted)
      assert.equal(2, deployments())
      app:ok("run", "--until-idle")
      assert.same({}, app:json "status".problems)
    end)
  end)
end)
