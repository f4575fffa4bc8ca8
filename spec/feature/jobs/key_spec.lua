-- A job has one idempotency key, which no other job has.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local jobs = require "spec.support.jobs"

local ID = "0195f3a0-7c1e-7000-8000-00000000000a"

-- The listeners are named after the types, so that no two names may cancel out.
local SCRIPT = [[local m = require "moontide"
local function fail() error(m.permanent "declined") end
local list = {}
for _, name in ipairs { "charge", "refund" } do
  list[#list + 1] = m.event_type(name) { store = "typed", fields = { n = m.types.integer() } }
  list[#list + 1] = m.listener(name) { delivery = "deferred", on = { charge = fail, refund = fail } }
end
return list]]

dialect.each(function(database)
  describe("a job's delivery id", function()
    local app

    local function deploy() app:ok("run", "--until-idle") end
    local function emit(event_type, id)
      app:ok("emit", { stdin = application.json.encode { type = event_type, id = id, payload = { n = 1 } } })
      return app:json("jobs").jobs
    end

    before_each(function()
      app = application.new { database = database, handlers = { ["a.lua"] = SCRIPT } }
      deploy()
    end)
    after_each(function() app:close() end)

    it("differs for events of two types with one id, and survives their loss", function()
      local function keys()
        local set, count = {}, 0
        emit("charge", ID)
        for _, job in ipairs(emit("refund", ID)) do
          count = count + (set[job.delivery_id] and 0 or 1)
          set[job.delivery_id] = job.listener .. job.type
        end
        assert.equal(4, count)
        return set
      end
      local first = keys()
      app.db:execute "DELETE FROM MOONTIDE_JOBS; DELETE FROM typed_charge; DELETE FROM typed_refund"
      assert.same(first, keys())
    end)

    it("selects the job in commands", function()
      local job = emit("charge")[2]
      app:moontide("run", "--until-idle")
      assert.equal(job.id, app:json("jobs", "show", job.delivery_id).jobs[1].id)
      app:ok("jobs", "retry", job.delivery_id)
      assert.equal("pending", app:json("jobs", "show", job.id).jobs[1].status)
      app:ok("jobs", "delete", job.delivery_id)
      assert.matches("there is no job " .. job.delivery_id, app:fails(1, "jobs", "show", job.delivery_id), 1, true)
      assert.equal(1, app:count "MOONTIDE_JOBS WHERE status = 'failed'")
    end)

    it("selects the job in routes, however many precede it #wide", function()
      for _, name in ipairs { "charge", "refund" } do app:ok("jobs", "pause", name) end
      app:ok("emit", { stdin = ('{"type":"charge","payload":{"n":1}}\n'):rep(600) })
      emit "refund"
      local job, api = app:json("jobs", "--type", "refund").jobs[1], http.serve(app)
      assert.equal(job.id, api:get("/v1/jobs/show?id=" .. job.delivery_id).json.jobs[1].id)
    end)

    it("selects nothing if two stored jobs share it", function()
      local list = emit "charge"
      local twin = "00" .. list[1].id:sub(3)
      app.db:execute(("UPDATE MOONTIDE_JOBS SET id = '%s' WHERE id = '%s'"):format(twin, list[2].id))
      assert.matches(twin .. " and " .. list[1].id, app:fails(3, "jobs", "delete", list[1].delivery_id), 1, true)
      assert.equal(2, app:count "MOONTIDE_JOBS")
    end)
  end)

  it("lets the kit find a job by its delivery id", function()
    local rig = jobs.rig(database, 'typed "Said", listen("hear", {})')
    finally(function() rig:close() end)
    rig.say "a1 b1"
    local job = rig.host:call("jobs.list", { key = "b" }).jobs[1]
    assert.not_equal(job.id, job.delivery_id)
    assert.equal("b1 pending 0", rig.jobs { id = job.delivery_id })
  end)
end)
