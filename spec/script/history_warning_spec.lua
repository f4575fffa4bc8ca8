local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

dialect.each(function(database)
  describe("a warning", function()
    local app

    local function log(...)
      local result = app:moontide(...)
      assert.equal(0, result.code, result.err)
      return result.err
    end

    before_each(function() app = application.new { database = database } end)
    after_each(function() app:close() end)

    it("is logged once when a new saga starts on existing events", function()
      local function warns(name, option)
        app:write("handlers/" .. name .. ".lua", ([[return require("moontide").saga "%s" { %s
          id = function(event) return event.key end, starts = { "Put" }, on = { Put = function() end } }]])
          :format(name, option))
        return log("run", "--until-idle"):find "existing events" ~= nil
      end
      assert.is_false(warns("first", ""))
      app:append { { type = "Put" } }
      assert.is_false(warns("second", 'start = "now",'))
      assert.is_false(warns("stated", 'start = "beginning",'))
      assert.is_true(warns("third", ""))
      assert.is_false(warns("third", ""))
    end)
  end)
end)
