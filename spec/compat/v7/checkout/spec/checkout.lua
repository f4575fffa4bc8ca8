local moontide = require "moontide"
local testing = require "moontide.testing"
local checkout = require "handlers.checkout"

local API = "http://127.0.0.1:8026/"

local function placed(...)
  local lines = {}
  for i, item in ipairs { ... } do lines[i] = { item = item, count = 1 } end
  return moontide.event("order.Placed", { lines = lines, total = 2450, address = "Oslo" })
end

describe("a checkout", function()
  local open, cancelled, saga

  -- A mock with the rules of services.py. `open` has the requests that are in effect, by key.
  local function services(request)
    local resource, key = request.url:sub(#API + 1):match "^(%a+)/?(.*)"
    if request.method == "DELETE" then
      open[key], cancelled[key] = nil, true
      return {}
    end
    key = request.headers["idempotency-key"]
    if cancelled[key] then return { status = 422, json = { reason = "the request was cancelled" } } end
    if request.json.item == "saffron" then return { status = 422, json = { reason = "saffron is sold out" } } end
    open[key] = request.json.item or resource
    return { status = 201, json = { id = "X-1" } }
  end

  local function books()
    local list = {}
    for _, name in pairs(open) do list[#list + 1] = name end
    table.sort(list)
    return list
  end

  local function open_saga(failures)
    saga = testing.saga(checkout, { mock_http = { [API] = services }, failures = failures })
  end

  before_each(function() open, cancelled, saga = {}, {}, nil end)

  after_each(function()
    if saga then saga:close() end
  end)

  it("reserves each line, charges the card and ships", function()
    open_saga()
    saga:start(placed("tea", "cups"))
    assert.same({ "charges", "cups", "shipments", "tea" }, books())
    assert.emitted(saga, "order.Completed", { payload = { order_id = "S-1", tracking = "X-1" } })
  end)

  it("releases the reserved lines when a later one is sold out", function()
    open_saga()
    saga:start(placed("tea", "cups", "saffron"))
    assert.equal("cups", saga.host:requests()[2].json.item)
    assert.same({}, books())
    assert.equal("saffron is sold out", saga:history()[1].reason)
    assert.emitted(saga, "order.Cancelled")
  end)

  it("releases the reserved lines when a later one gets no answer", function()
    open_saga(true)
    saga.host:mock_http(API, function(request)
      return request.json and request.json.item == "cups" and { status = 504 } or services(request)
    end)
    saga:start(placed("tea", "cups"))
    assert.same({ "tea" }, books())
    saga:advance "5m"
    assert.same({}, books())
    assert.emitted(saga, "order.Cancelled")
  end)

  it("can release the longest order, and refuses a longer one", function()
    for count, reason in pairs { [50] = "saffron is sold out", [51] = "an order can have at most 50 lines" } do
      local items = {}
      for i = 1, count do items[i] = i == count and "saffron" or "tea" end
      if saga then saga:close() end
      open_saga()
      saga:start(placed(unpack(items)))
      assert.same({ reason, {} }, { saga:history()[1].reason, books() })
    end
  end)

  it("leaves the books right after any single failure", function()
    local refused = { status = 422, json = { reason = "refused" } }
    testing.walk_failures(checkout, { start = placed("tea", "cups"), mock_http = { [API] = services },
      rejections = { stock = refused, payment = refused, shipment = refused },
      check = function(_, outcome)
        assert.same(outcome == "completed" and { "charges", "cups", "shipments", "tea" } or {}, books())
        open, cancelled = {}, {}
      end })
  end)
end)
