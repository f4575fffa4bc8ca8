-- The digests of commands, the snapshots and the tag index of 0.7.0 continue after the migration.
local scenario = require "spec.compat.scenario"

scenario.each(function(database)
  describe("the migration", function()
    local app

    before_each(function() app = scenario.load(database, 7) end)
    after_each(function() app:close() end)

    it("gives a digest only to the result with its id and time", function()
      app.db:execute [[INSERT INTO MOONTIDE_COMMAND_DIGESTS (id, digest, created_at)
        SELECT r.id, 'outlived', d.created_at FROM COMMAND_RESULTS r, MOONTIDE_COMMAND_DIGESTS d WHERE r.id <> d.id]]
      app:ok("schema", "upgrade")
      assert.equal(1, app:count "COMMAND_RESULTS WHERE digest IS NOT NULL")
      scenario.configure(app, 60, "strict = true")
      local function sell(args) return "command", "till", "T-1", "sell", args, "--id", scenario.COMMAND_ID end
      assert.is_true(app:json(sell '{"cents":100}').repeated)
      assert.matches("other arguments", app:fails(3, sell '{"cents":101}'))
    end)

    it("ignores the snapshots in an aggregate's own table, until the next one replaces them", function()
      app.db:execute [[UPDATE kiosk_snapshots SET sequence_no = 2, payload = '{"cents":1000}']]
      app:ok("schema", "upgrade")
      assert.equal(6, app:json("command", "kiosk", "K-1", "sell", '{"cents":4}').events[1].payload.before)
      local shown = app:json("state", "kiosk", "K-1")
      assert.same({ 10, 2, 1 }, { shown.state.cents, shown.snapshot, app:count "kiosk_snapshots" })
    end)

    it("stores the seals of tag triggers as JSON, and deletes the pending event of spellings", function()
      app.db:execute [[INSERT INTO MOONTIDE_STATE (kind, name, state_key, value)
        VALUES ('tag-trigger', 'other_events', '', '8589934592 164')]]
      app.db:execute "INSERT INTO MOONTIDE_EVENT_TAGS (tag, global_position) VALUES ('!strict', 9223372036854775807)"
      local tags = app:count "MOONTIDE_EVENT_TAGS"
      app:ok("schema", "upgrade")
      assert.equal('{"version":8589934592,"position":164}',
        app.db:value "SELECT value FROM MOONTIDE_STATE WHERE name = 'other_events'")
      assert.equal(tags - 1, app:count "MOONTIDE_EVENT_TAGS")
      assert.equal(0, app:count "MOONTIDE_EVENT_TAGS WHERE tag = '!strict'")
    end)
  end)
end)
