local testing = require "moontide.testing"

describe("moving a stop", function()
  local host

  local function move(street, city)
    host:emit("delivery.StopMoved", { stop = "S-1", driver = "van-1", to = { street = street, city = city or "Oslo" },
      parcels = { { code = "P-1", kilograms = "2.5" } } }, { key = "S-1" })
  end

  before_each(function()
    host = testing.host()
    host:mock_http("http://127.0.0.1:8025/", { json = { id = "m-1" } })
  end)

  after_each(function() host:close() end)

  it("updates the plan at once, and notifies the driver later", function()
    move "Storgata 1"
    assert.same({ { street = "Storgata 1" } }, host:query "SELECT street FROM stops")
    assert.same({}, host:requests())
    host:run()
    assert.same({ to = "van-1", text = "S-1 is now at Storgata 1" }, host:requests()[1].json)
    assert.same({ { message = "m-1" } }, host:query "SELECT message FROM typed_delivery_driver_notified")
  end)

  it("is refused outside the served cities", function()
    assert.error_matches(function() move("Rue Haute 2", "Lyon") end, "no tours go to Lyon")
    assert.same({}, host:jobs())
  end)

  it("keeps the order of messages during an outage, which does not delay the fees", function()
    host:mock_http("http://127.0.0.1:8025/", { status = 503, times = 1 })
    move "Storgata 1"
    move "Storgata 9"
    host:run { failures = true }
    assert.equal(2, #host:query "SELECT cents FROM fees")
    host:advance "1m"
    host:run()
    assert.matches("Storgata 9", host:requests()[3].json.text)
  end)

  it("restores the fees from the recorded events", function()
    move "Storgata 1"
    host:run()
    host:query "DELETE FROM fees"
    host:call("jobs.replay", { listener = "redirect-fee" })
    host:run()
    assert.same({ { cents = 250 } }, host:query "SELECT cents FROM fees")
  end)
end)
