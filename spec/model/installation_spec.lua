-- The setting `installation` keeps the idempotency keys of tenants apart.
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"

local SCRIPT = [[local m = require "moontide"
local function charge(event, ctx)
  print(("%s%d has %s"):format(event.type, event.payload.n, ctx.delivery_id))
  assert(not m.config.down)
end
return { m.event_type "Job" { store = "typed", fields = { n = m.types.integer() } },
  m.listener "later" { delivery = "deferred", on = { Job = charge } },
  m.listener "charge" { start = "beginning", on = { Due = charge } } }]]

dialect.each(function(database)
  describe("the setting installation", function()
    local app

    local function open() return application.new { database = database, handlers = { ["a.lua"] = SCRIPT } } end

    -- Adds an event and a job with given ids, and returns the delivery ids of the next run.
    local function keys(tenant, n, config)
      local found = {}
      tenant:configure(config)
      tenant:append { { type = "Due", id = "invoice-" .. n, payload = ('{"n":%d}'):format(n) } }
      tenant:ok("emit", { stdin = ('{"type":"Job","id":"job-%d","payload":{"n":%d}}'):format(n, n) })
      for name, id in tenant:moontide("run", "--until-idle").err:gmatch "(%w+) has (%x+%-[%x-]+)" do
        found[name] = id
      end
      return found
    end

    before_each(function() app = open() end)
    after_each(function() app:close() end)

    it("changes the keys of new work only, and stays when it is unset", function()
      local named, unnamed = open(), open()
      finally(function() named:close() unnamed:close() end)
      local attempted = keys(app, 1, "app = { down = true }")
      assert.equal(assert(attempted.Due1), keys(unnamed, 1, "").Due1)
      assert.not_equal(attempted.Due1, assert(keys(named, 1, 'installation = "north"').Due1))
      app:ok("jobs", "retry", "--all")
      local retried = keys(app, 2, 'installation = "north"')
      assert.same(attempted, { Due1 = retried.Due1, Job1 = assert(retried.Job1) })
      local later = assert(keys(app, 3, "").Due3)
      assert.equal(later, keys(named, 3, 'installation = "north"').Due3)
      assert.not_equal(later, keys(unnamed, 3, "").Due3)
    end)

    it("changes only when no other host runs #wide", function()
      app:configure 'installation = "north"'
      local first = await.running(app, "run")
      app:ok("run", "--until-idle")
      app:configure 'installation = "south"'
      local second = await.start(app, "run")
      await.logged(second, "cannot change while other hosts run")
      first:signal "TERM"
      await.ready(second)
    end)
  end)
end)
