-- A row of a source is corrected while a running host still has it in memory.
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"
local source = require "spec.support.source"

dialect.each(function(database)
  if database.name ~= "sqlite" then return end

  describe("a running host reads a corrected row #wide", function()
    local app

    local function correct() app.shop:execute [[UPDATE events SET body = '{"n":2}']] end

    before_each(function()
      app = source.new(database)
      app:add { { "A", 1 } }
    end)
    after_each(function() app:close() end)

    for name, flags in pairs { ["in place"] = {}, ["side by side"] = { "--side-by-side" } } do
      it("in a rebuild " .. name, function()
        app:start "run"
        app:await("A", "1")
        correct()
        app:ok("rebuild", "seen", unpack(flags))
        app:await("A", "2")
      end)
    end

    it("when a paused projection resumes", function()
      app:declare(app.fields, source.SEEN:format "" .. "," .. source.SEEN:format(""):gsub('"seen"', '"later"'))
      app:drain()
      app:ok("pause", "later")
      app:add { { "B", 1 } }
      app:start "run"
      app:await("B", "1")
      correct()
      app:ok("resume", "later")
      process.wait_until(function() return app:seen("later").B end, 30, "the row")
      assert.equal("2", app:seen("later").B)
    end)
  end)
end)
