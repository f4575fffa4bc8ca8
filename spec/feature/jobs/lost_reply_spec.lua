-- An operator's change of jobs, when the reply to its COMMIT is lost.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local proxy = require "spec.support.proxy"

dialect.each(function(database)
  if database.name == "sqlite" then return end -- it has no connection

  it("reports an unknown outcome, and changes no more jobs than --limit allows", function()
    local app = application.new { database = database, config = "retry = { attempts = 1 }," }
    finally(function() app:close() end)
    app:write("handlers/a.lua", [[local moontide = require "moontide"
      return { moontide.event_type "Due" { store = "typed", fields = {} },
        moontide.listener "pay" { delivery = "deferred", on = { Due = function() error "refused" end } } }]])
    app:ok("emit", { stdin = ('{"type":"Due","payload":{}}\n'):rep(7) })
    app:moontide("run", "--until-idle")
    -- A first run shows which COMMIT ends the deletion.
    local traced = proxy.start(app, {})
    local like
    app:ok("--database", traced.url, "jobs", "delete", "--all", "--limit", "2")
    for _, line in ipairs(traced:trace()) do like = line.ends or like end
    local proxied = proxy.start(app, { cut = "after", like = like })
    local text = app:fails(69, "--database", proxied.url, "jobs", "delete", "--all", "--limit", "2")
    assert.is_true(proxied:has_cut())
    assert.matches("the outcome is unknown.*unless it has %-%-limit", text)
    assert.equal(3, app:count "MOONTIDE_JOBS WHERE status = 'failed'")
  end)
end)
