-- An operator's commands treat all names of a deferred listener as one listener.
local dialect = require "spec.support.dialect"
local jobs = require "spec.support.jobs"

local OLD = 'typed("Said", true), listen("a", {})'
local RENAMED = 'typed("Said", true), listen("b", { renamed_from = "a" })'
local NEW = 'typed("Said", true), listen("b", {})'

dialect.each(function(database)
  local rig
  local function deploy(declarations)
    rig.declare(declarations)
    rig:run()
  end
  local function replay(listener, args)
    args = args or {}
    args.listener, args.missing = listener, true
    return rig.host:call("jobs.replay", args).changed
  end
  local function paused()
    return rig.count "MOONTIDE_JOB_LISTENERS WHERE paused_at IS NOT NULL"
  end

  before_each(function()
    rig = jobs.rig(database, OLD)
    rig.say "x"
    rig:run()
  end)
  after_each(function() rig:close() end)

  it("repeats no completed job with --missing, under either name", function()
    deploy(RENAMED)
    rig.say "y"
    rig:run()
    assert.equal(0, replay "b")
    deploy(NEW)
    assert.equal(0, replay "b")
    deploy(OLD)
    assert.equal(0, replay "a")
  end)

  it("refuses --missing where a job may be the listener's own", function()
    rig.declare(NEW, { accept = true })
    assert.error_matches(function() replay "b" end, "a job of 'a', which these scripts lack")
    deploy(RENAMED)
    deploy(NEW .. ', listen("a", {})')
    assert.error_matches(function() replay "a" end, "two listeners have had the same name")
    assert.error_matches(function() replay "b" end, "two listeners have had the same name")
    assert.equal(1, replay("b", { ["until"] = "2999-01-01T00:00:00Z" }))
  end)

  it("lists the jobs of a former name", function()
    deploy(RENAMED)
    rig.say "y"
    rig:run()
    local function listed(name) return #rig.host:call("jobs.list", { listener = name, status = "done" }).jobs end
    assert.same({ 2, 1 }, { listed "b", listed "a" })
  end)

  it("pauses and resumes both names, from either version of the scripts", function()
    deploy(RENAMED)
    for _, version in ipairs { { RENAMED, "b" }, { OLD, "a" } } do
      deploy(version[1])
      assert.same({ 1, 2 }, { rig.host:call("jobs.pause", { listener = version[2] }).changed, paused() })
      assert.same({ 1, 0 }, { rig.host:call("jobs.resume", { listener = version[2] }).changed, paused() })
    end
  end)
end)
