-- The warning about a lease that a slow handler can outlast.
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local ledger = require "spec.support.ledger"

local SHORT = 'lease = { duration = "59s" }, limits = { time = "30s" }, log = { format = "logfmt" }'
local WARNING = "level=warn[^\n]*lease.duration %(59s%) is less than twice limits.time %(30s%)"

describe("a short lease", function()
  local app

  before_each(function()
    app = application.new { database = dialect.sqlite(), config = SHORT }
    ledger.add(app)
    app:append { {} }
  end)
  after_each(function() app:close() end)

  it("is reported by a host, and by no other subcommand", function()
    assert.matches(WARNING, app:expect(0, "run", "--until-idle").err)
    for _, words in ipairs { { "check", "--fail-on-warning" }, { "plan" }, { "status" }, { "events" } } do
      local result = app:moontide(unpack(words))
      assert.not_matches("less than twice", result.out .. result.err)
    end
  end)

  it("is reported once, although the scripts are reloaded and a worker is replaced #wide", function()
    local host = await.running(app, "run")
    app:ok "reload"
    await.replace_worker(host, app.db, "KILL")
    assert.equal(1, select(2, host:err():gsub(WARNING, "")), host:err())
  end)

  it("is not reported for the defaults, or at exactly twice the limit", function()
    for _, settings in ipairs { "lease = {}", (SHORT:gsub("59s", "1m")) } do
      app:configure(settings)
      assert.not_matches("warn", app:expect(0, "run", "--until-idle").err:lower())
    end
  end)
end)
