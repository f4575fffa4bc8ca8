-- On PostgreSQL, a claim can travel with its commit. An unreadable row must still undo that claim.
-- Tags: #wide
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"

local SCRIPT = [[return { moontide.publisher "out" { to = "kafka:out" },
  moontide.listener "teller" { start = "beginning",
    on = { Said = function(_, ctx) ctx:publish("out", "Told", {}) end } } }]]

dialect.servers(function(database)
  if database.name ~= "postgres" then return end

  local function relay_at(time)
    local rig = kit.start(database, SCRIPT)
    finally(function() rig:close() end)
    rig.app.db:command(([[CREATE FUNCTION redate() RETURNS trigger LANGUAGE plpgsql
      AS $$ BEGIN NEW.occurred_at = '%s'; RETURN NEW; END $$;
      CREATE TRIGGER redate BEFORE INSERT ON OUTBOX FOR EACH ROW EXECUTE FUNCTION redate()]]):format(time))
    rig:append("a", "Said", {})
    pcall(rig.run, rig)
    pcall(rig.relay, rig)
    return rig
  end

  for _, time in ipairs { "10000-01-01Z", "-infinity" } do
    it("reports a message of " .. time .. ", and uses none of its attempts", function()
      local rig = relay_at(time)
      assert.equal("pending 0", rig.app.db:value "SELECT status || ' ' || attempts FROM OUTBOX")
      assert.matches("cannot relay 'out': .*occurred_at.*years 0 to 9999", rig:log())
    end)
  end

  for _, time in ipairs { "9999-12-31 23:59:59.999999Z", "0001-01-01Z BC" } do
    it("sends a message of " .. time, function()
      assert.equal(1, #relay_at(time).host:published "out")
    end)
  end
end)
