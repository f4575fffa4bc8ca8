-- `forget --scan` of 0.4.0 listed the events that held an erased value, but kept no digest of that value.
local dialect = require "spec.support.dialect"
local erasure = require "spec.support.erasure"

local TYPES = [[add(moontide.event_type "Mailed" { store = "typed", recorded = true,
  fields = { customer = t.text(), body = t.text() }, %s })
add(moontide.event_type "Billed" { %s })]]
local PERSONAL = 'personal = { subject = "customer", erase = { body = "" } }'

dialect.each(function(database)
  describe("an open request of 0.4.0", function()
    local rig

    local function resume()
      local report = rig.app:json("forget", "--resume")
      return { rig:value "SELECT state AS value FROM MOONTIDE_ERASURES", unpack(erasure.summary(report.remaining)) }
    end

    before_each(function()
      rig = erasure.start(database, TYPES:format("", ""))
      erasure.name(rig, "C-1", "Ann")
      rig:append("O-1", "Billed", { customer = "C-1", body = "Dear Ann" })
      rig:append("O-2", "Billed", { customer = "C-2", body = "Dear Bob" })
      rig.host:emit("Mailed", { customer = "C-1", body = "Dear Ann" })
      local lines = ""
      for _, entry in ipairs(rig.host:forget("C-1").remaining) do
        lines = lines .. ("events %s\nstray %s\n"):format(entry.ids[1], entry.ids[1])
      end
      rig.app.db:execute(("UPDATE MOONTIDE_ERASURES SET copies = '%s'"):format(lines))
    end)
    after_each(function() rig:close() end)

    it("stays open until the events that its scan found are erased", function()
      for _ = 1, 2 do assert.same({ "partial", "events Billed 1", "events Mailed 1" }, resume()) end
      erasure.deploy(rig, TYPES:format(PERSONAL, PERSONAL))
      assert.same({ "done" }, resume())
      assert.same({}, erasure.holders(rig, "Ann"))
    end)

    it("is done once those events are deleted or accepted", function()
      rig.app.db:execute "DELETE FROM EVENT_STORE WHERE aggregate_id = 'O-1'"
      assert.same({ "partial", "events Mailed 1" }, resume())
      rig.app:ok("forget", "C-1", "--accept")
      assert.is_false(rig.app:json("forget", "C-1").partial)
    end)
  end)
end)
