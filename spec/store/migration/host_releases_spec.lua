-- The rows with which earlier releases adapted to older hosts.
local scenario = require "spec.compat.scenario"

scenario.each(function(database)
  it("deletes the releases of hosts and the switch, and keeps the installation's names", function()
    local app = scenario.load(database, 6)
    finally(function() app:close() end)
    -- The deleted switch was counted in the key of the name.
    app.db:execute [[INSERT INTO MOONTIDE_STATE VALUES ('host-release', 'killed', '', '0.5.0'),
      ('installation', 'moontide:unmarked', '', '9000000000000000'), ('installation', '', '00000002', '1 first')]]
    app:ok("schema", "upgrade")
    assert.equal(0, app:count "MOONTIDE_STATE WHERE kind = 'host-release' OR name = 'moontide:unmarked'")
    app:moontide("run", "--until-idle", { env = { MOONTIDE_INSTALLATION = "second" } })
    local names = {}
    for i, row in ipairs(app.db:query "SELECT * FROM MOONTIDE_STATE WHERE kind = 'installation' AND name = '' \z
      ORDER BY state_key") do
      names[i] = row.value:match " (.*)"
    end
    assert.same({ "first", "second" }, names)
  end)
end)
