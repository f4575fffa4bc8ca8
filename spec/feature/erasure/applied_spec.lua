local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local erasure = require "spec.support.erasure"
local process = require "spec.support.process"

local LABELS = [[add(moontide.sql_projection "labels" { tables = "labels.sql", source = "%s",
  on_error = "dead_letter_key", retry = { attempts = 1 }, on = {
    Named = function(event, ctx) ctx:upsert("labels", { id = event.key }, { name = event.payload.name }) end,
    Broken = function() error "broken" end,
    ["subject.Forgotten"] = function(event, ctx)
      ctx:execute("DELETE FROM labels WHERE id = ?", event.payload.subject)
    end } })]]

local function script(more)
  return 'local moontide = require "moontide"\nlocal t = moontide.types\n' .. erasure.PEOPLE .. more .. "\nreturn all"
end

dialect.each(function(database)
  local app
  after_each(function() app:close() end)

  local function state() return app.db:value "SELECT state FROM MOONTIDE_ERASURES" end
  local function start(source)
    app = application.new { database = database, handlers = { ["spec.lua"] = script(LABELS:format(source)) } }
    app:write("labels.sql", "CREATE TABLE IF NOT EXISTS labels (id VARCHAR(9) PRIMARY KEY, name VARCHAR(20));")
    app:append { { aggregate_id = "C-1", type = "Named", payload = '{"customer":"C-1","name":"Ann"}' } }
  end

  for _, source in ipairs { "event-store", "event-capture" } do
    it("is partial until a SQL projection has applied subject.Forgotten from " .. source, function()
      start(source)
      app:ok("run", "--until-idle")
      assert.matches("'labels': it has not applied subject.Forgotten; run a host", app:ok("forget", "C-1"))
      assert.same({ false, "partial" }, { app:json("forget", "--resume").complete, state() })
      app:ok("run", "--until-idle")
      assert.same({ true, "done" }, { app:json("forget", "--resume").complete, state() })
    end)
  end

  it("is partial while subject.Forgotten waits behind a dead letter, and sends it again after a skip", function()
    start "event-store"
    app:append { { aggregate_id = "C-1", type = "Broken", payload = "{}" } }
    app:ok("run", "--until-idle")
    app:ok("forget", "C-1")
    app:ok("run", "--until-idle")
    assert.matches("retry the undelivered messages", app:ok("forget", "--resume"))
    app:ok("dead-letters", "delete", "3")
    app:ok("dead-letters", "delete", "--all")
    app:append { { aggregate_id = "C-2", type = "Broken", payload = "{}" } }
    app:ok("run", "--until-idle")
    assert.matches("it skipped subject.Forgotten", app:ok("forget", "--resume"))
    app:ok("forget", "C-1")
    app:ok("run", "--until-idle")
    assert.same({ true, 0 }, { app:json("forget", "--resume").complete, app:count "labels" })
  end)

  it("waits for a running host #wide", function()
    start "event-store"
    app:ok("run", "--until-idle")
    local host = app:start "run"
    app:append { { aggregate_id = "C-2", type = "Named", payload = '{"customer":"C-2","name":"Bob"}' } }
    process.wait_until(function() return app:count "labels" == 2 end, 30, "the host runs")
    assert.same({ true, "done", 1 }, { app:json("forget", "C-1").complete, state(), app:count "labels" })
    host:stop()
  end)

  it("reports the table of a retired SQL projection until its row is gone", function()
    start "event-store"
    app:ok("run", "--until-idle")
    app:write("handlers/spec.lua", script "")
    app:ok("unsubscribe", "labels")
    app:ok("forget", "C-1")
    assert.matches("sql%-projections, 1 row in labels %(C%-1%): .* drop the table", app:ok("forget", "--resume"))
    app.db:execute "DELETE FROM labels"
    assert.same({ true, "done" }, { app:json("forget", "--resume").complete, state() })
  end)
end)
