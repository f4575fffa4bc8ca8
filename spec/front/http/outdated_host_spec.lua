-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"

local PARCEL = [[local m = require "moontide"
return m.aggregate "parcel" { commands = { ship = function() return m.event "Shipped" end },
  apply = { Shipped = function() end, %s } }]]

dialect.each(function(database)
  describe("a host with older scripts", function()
    local app

    after_each(function() app:close() end)

    it("answers 503 only for a stream whose type the last deployment applies", function()
      app = application.new { database = database, config = "reload = { watch = false }",
        handlers = { ["a.lua"] = PARCEL:format "" } }
      local api = http.serve(app)
      local function ship(id) return api:post(("/v1/commands/parcel/%s/ship"):format(id), "{}").code end
      app:append { { aggregate_type = "parcel", aggregate_id = "newer", type = "Wrapped" },
        { aggregate_type = "parcel", aggregate_id = "unknown", type = "Lost" } }
      assert.equal(500, ship "newer")
      app:write("handlers/a.lua", PARCEL:format "Wrapped = function() end")
      app:ok("run", "--until-idle")
      assert.same({ 503, 500, 200 }, { ship "newer", ship "unknown", ship "other" })
      api:stop()
    end)

    it("lists a problem in its status while a lost apply function makes commands fail", function()
      app = application.new { database = database, handlers = { ["a.lua"] = PARCEL:format "Wrapped = function() end" } }
      app:ok("run", "--until-idle")
      app:write("handlers/a.lua", PARCEL:format "")
      app:append { { aggregate_type = "parcel", aggregate_id = "newer", type = "Wrapped" } }
      local api = http.serve(app)
      local problems = application.json.decode(api:get("/v1/status").body).problems
      assert.matches("lost its apply function for 'Wrapped'", problems[1])
      assert.same(problems, app:json "status".problems)
      api:stop()
    end)
  end)
end)
