-- Which scripts a deployment takes for the same application, and what it does if the current release does not load.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local function listener(name, fields)
  return ('m.listener %q { start = "now", on = { %s_happened = function() end }, %s },')
    :format(name, name, fields or "")
end

local ORDER = 'm.aggregate "order" { commands = { go = function() end }, apply = { Placed = function() end } },'

dialect.each(function(database)
  describe("a deployment", function()
    local app

    before_each(function() app = application.new { database = database } end)
    after_each(function() app:close() end)

    local function write(declarations, name)
      app:configure(name and ("application = %q"):format(name) or "")
      app:write("handlers/a.lua", 'local m = require "moontide"\nreturn { ' .. declarations .. " }")
    end

    local function start(code, ...)
      write(...)
      return app:expect(code, "run", "--until-idle").err
    end

    it("refuses scripts that share no name with the current release, unless it is accepted", function()
      start(0, listener "a")
      assert.matches("the setting `application`.*%[plan/unrelated%]", start(3, listener "b"))
      app:ok("deploy", "--accept")
      app:ok "rollback"
    end)

    for name, case in pairs {
      ["a common aggregate"] = { ORDER .. listener "a", ORDER .. listener "b" },
      ["a renamed consumer"] = { listener "a", listener("b", 'renamed_from = "a"') },
      ["a renamed schedule"] = { 'm.schedule "a" { cron = "0 3 * * *", emit = "A" }',
        'm.schedule "b" { cron = "0 3 * * *", emit = "A", renamed_from = "a" }' },
      ["a release without consumers"] = { 'm.event_type "Paid" {}', listener "a" },
      ["the removal of all consumers"] = { listener "a", 'm.event_type "Paid" {}' },
    } do
      it("finds the same application in " .. name, function()
        start(0, case[1])
        assert.not_matches("unrelated", start(0, case[2]))
      end)
    end

    it("ignores the consumers of another application, and may share its aggregate", function()
      start(0, ORDER .. listener "a", "shop")
      assert.not_matches("warn", start(0, ORDER .. listener "b", "billing"))
      assert.not_matches("warn", start(0, listener "a" .. ORDER .. listener "c", "shop"))
      assert.matches("'c' is registered", start(0, ORDER .. listener "a" .. "\n", "shop"))
    end)

    it("refuses a consumer of another application, until that has removed it", function()
      start(0, listener "a" .. listener "b", "shop")
      assert.matches("the application 'shop' also declares 'b'", start(3, listener "b", "billing"))
      assert.matches("also declares 'b'", start(3, listener("c", 'renamed_from = "b"'), "billing"))
      start(0, listener "a", "shop")
      start(0, listener "b", "billing")
    end)

    it("gives an application another name with --accept", function()
      start(0, listener "a")
      start(3, listener "a", "shop")
      app:ok("deploy", "--accept")
      start(0, listener "a" .. listener "b", "shop")
    end)

    it("needs --accept if the current release does not load", function()
      start(0, listener "a")
      app.db:execute "UPDATE MOONTIDE_RELEASES SET bundle = NULL"
      write(listener "a" .. listener "b")
      assert.matches("^former%-release %(accept%)", app:expect(3, "plan").out)
      assert.matches("does not load", app:fails(3, "deploy"))
      app:ok("deploy", "--accept")
      assert.equal("", app:ok "plan")
    end)
  end)
end)
