-- Engines that only speak the protocol of a supported database. A proxy changes the server's version.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local proxy = require "spec.support.proxy"

local ENGINES = { postgres = { " x-YB-2.25", "YugabyteDB" }, mysql = { ".Vitess", "Vitess" } }

for name, engine in pairs(ENGINES) do
  dialect.only(name, function(database)
    it("refuses to create a schema on " .. engine[2] .. ", and reports an existing one", function()
      local app = application.new { database = database }
      finally(function() app:close() end)
      local url = proxy.start(app, { ["version-suffix"] = engine[1] }).url
      local event = '{"aggregate_type":"a","aggregate_id":"1","type":"T","payload":{}}'
      local refused = app:moontide("append", "--database", url, { stdin = event })
      assert.equal(3, refused.code, refused.err)
      assert.matches("the database is " .. engine[2], refused.err)
      app:ok("append", { stdin = event })
      app:ok("append", "--database", url, { stdin = event })
      assert.matches("the database is " .. engine[2], app:moontide("status", "--database", url).out)
      assert.not_matches(engine[2], app:moontide("status").out)
    end)
  end)
end
