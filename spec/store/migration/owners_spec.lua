-- The conversion of the owners of consumers, with which hosts of different scripts negotiated.
local scenario = require "spec.compat.scenario"

scenario.each(function(database)
  describe("the migration of owners", function()
    local app

    after_each(function() app:close() end)

    local function entry(name, key)
      return app.db:value(("SELECT value FROM MOONTIDE_STATE WHERE kind = 'manifest' AND name = '%s' \z
        AND state_key = '%s'"):format(name, key))
    end

    local function first_listener()
      return app.db:query "SELECT c.id, consumer_name AS name, version FROM CONSUMERS c \z
        JOIN SCRIPT_VERSIONS v ON v.id = c.id WHERE consumer_type = 'listener' AND consumer_name <> 'archive' \z
        ORDER BY consumer_name"[1]
    end

    it("keeps the version and the delivery name of a consumer that has no manifest", function()
      app = scenario.load(database, 3)
      local listener = first_listener()
      app.db:execute(("UPDATE SCRIPT_VERSIONS SET changes = 'first-name' WHERE id = '%s'"):format(listener.id))
      app:ok("schema", "upgrade")
      assert.equal(listener.version, entry(listener.name, "version"))
      assert.equal("listener", entry(listener.name, "consumer"))
      assert.equal(1, app:count "CONSUMERS WHERE delivery_name = 'first-name'")
    end)

    it("lets a deployment without an awaited type record its events as missed", function()
      app = scenario.load(database, 7)
      local listener = first_listener()
      app.db:execute(([[INSERT INTO MOONTIDE_STATE VALUES ('awaited-type', '%s', 'Later', '0'),
        ('awaited-type', '%s', 'Other', '0'), ('reservation', '%s', 'host', '')]])
        :format(listener.id, listener.id, listener.id))
      app:ok("schema", "upgrade")
      assert.matches(',"Later","Other"]$', entry(listener.name, "facts"))
      assert.equal(0, app:count "MOONTIDE_STATE WHERE kind IN ('awaited-type', 'reservation', 'release', 'rollback')")
      app:moontide("run", "--until-idle")
      assert.equal(1, app:count "MOONTIDE_STATE WHERE kind = 'missed-range' AND value LIKE '%Later%'")
    end)
  end)
end)
