-- ctx:update writes at once, so only a savepoint can undo it.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

dialect.each(function(database)
  for _, kind in ipairs { "sql_projection", "listener" } do
    it(("a %s that fails after ctx:update keeps none of that call's writes"):format(kind), function()
      local app = application.new { database = database, config = "partitions = 1", handlers = { ["one.lua"] = ([[
        return require("moontide").%s "one" { on_error = "dead_letter", %s on = { Added = function(event, ctx)
          ctx:update("INSERT INTO written (name) VALUES (?)", event.key)
          assert(event.key ~= "B", "unlucky")
        end } }]]):format(kind, kind == "listener" and 'start = "beginning",' or "") } }
      finally(function() app:close() end)
      app:append { { type = "Added", aggregate_id = "A" }, { type = "Added", aggregate_id = "B" },
        { type = "Added", aggregate_id = "C" } }
      app.db:execute "CREATE TABLE written (name VARCHAR(20) PRIMARY KEY)"
      app:ok("run", "--until-idle")
      assert.equal("A\nC", app.db:value "SELECT name FROM written ORDER BY name")
    end)
  end

  -- The call has returned and the transaction has not failed, so only the savepoint of its unit can undo the write.
  it("a listener whose event is refused keeps none of that call's writes", function()
    local app = application.new { database = database, config = "partitions = 1", handlers = { ["one.lua"] = [[
      return require("moontide").listener "one" { on_error = "dead_letter", start = "beginning",
        retry = { attempts = 1 }, on = { Added = function(event, ctx)
          ctx:execute("INSERT INTO written (name) VALUES (?)", event.key)
          ctx:emit("Noted", { by = event.key }, { id = "the same" })
        end } }]] } }
    finally(function() app:close() end)
    app:append { { type = "Added", aggregate_id = "A" }, { type = "Added", aggregate_id = "B" } }
    app.db:execute "CREATE TABLE written (name VARCHAR(20) PRIMARY KEY)"
    app:ok("run", "--until-idle")
    assert.equal(1, app:count "CONSUMER_UNDELIVERED_MESSAGES")
    assert.equal("A", app.db:value "SELECT name FROM written")
  end)
end)
