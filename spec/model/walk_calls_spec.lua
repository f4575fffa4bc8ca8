-- The testing kit runs the calls of a saga on its HTTP mocks, and walk_failures finds their typical faults.
local application = require "spec.support.application"
local moontide = require "moontide"
local testing = require "moontide.testing"

local ORDER = [[
local moontide = require "moontide"
local function post(path, message, ctx, headers)
  local response = ctx:http { url = "https://shop.test/" .. path, json = message, headers = headers, check = false }
  if response.status == 402 then return moontide.reject "declined" end
  assert(response.ok, response.status)
  return response.json
end
local function poster(path) return function(message, ctx) return post(path, message, ctx) end end
return {
  moontide.saga "order" { id = moontide.by "order_id", starts = { "Placed" }, cancels = { "Withdrawn" }, steps = {
    { name = "payment", timeout = "10m", retry = { delay = "1m", jitter = 0 }, $options
      call = function(message, ctx) $charge end,
      compensate = { call = poster "refunds", message = function(saga, _, ctx) return { $refund } end } },
    { name = "stock", to = "store", command = "Reserve", timeout = "5m", succeeds = "Reserved",
      compensate = { call = poster "releases" } },
    { name = "shipment", timeout = "1h", pivot = true, call = poster "shipments" },
    { name = "mail", timeout = "1h", retriable = true, call = poster "mails" },
  }, on_end = function(_, outcome, ctx) ctx:emit(outcome, {}) end },
  moontide.publisher "store" { to = "stdout:" },
}]]

local PLACED, DECLINED = moontide.event("Placed", {}), { status = 402 }

describe("a saga with calls in the testing kit", function()
  local app, saga

  before_each(function()
    app, saga = application.new { config = 'http = { allow = { "shop.test" } }' }, nil
  end)

  after_each(function()
    if saga then saga:close() end
    app:close()
  end)

  local function order(parts)
    parts = parts or {}
    parts.charge = parts.charge or 'return post("charges", message, ctx)'
    parts.refund, parts.options = parts.refund or "call = ctx.call_id", parts.options or ""
    app:write("handlers/order.lua", (ORDER:gsub("%$(%a+)", parts)))
    return dofile(app.path .. "/handlers/order.lua")[1]
  end

  local function walk(parts, options)
    options = options or {}
    options.start, options.mock_http = PLACED, options.mock_http or { ["https://shop.test/"] = { json = { id = 7 } } }
    return testing.walk_failures(order(parts), options)
  end

  local function assert_fails(pattern, parts, options)
    assert.error_matches(function() walk(parts, options) end, pattern)
  end

  local function paths(host)
    local list = {}
    for i, request in ipairs(host:requests()) do list[i] = request.url:match "%a+$" end
    return list
  end

  it("runs each call on the mock with the longest prefix, and shows its result", function()
    saga = testing.saga(order(), { mock_http = { ["https://shop.test/"] = { json = "other" },
      ["https://shop.test/charges"] = { json = { id = 7 } } } })
    saga:start(PLACED):reply "Reserved"
    assert.same({ "charges", "shipments", "mails" }, paths(saga.host))
    assert.same({ { id = 7 }, "other" }, { saga:history()[1].result, saga:history()[3].result })
    assert.emitted(saga, "Completed")
  end)

  it("raises the error of a call", function()
    saga = testing.saga(order(), { mock_http = { ["https://shop.test/"] = { status = 504 } } })
    assert.error_matches(function() saga:start(PLACED) end, "order:payment could not handle .*504")
  end)

  it("stops at each retry of a call until the step times out, with `failures`", function()
    saga = testing.saga(order(), { failures = true,
      mock_http = { ["https://shop.test/"] = {}, ["https://shop.test/charges"] = { status = 504 } } })
    saga:start(PLACED):advance "10m"
    assert.same({ "charges", "charges", "charges", "charges", "refunds" }, paths(saga.host))
    assert.emitted(saga, "Cancelled")
  end)

  it("confirms only the message that the spec names", function()
    saga = testing.saga(order(), { failures = true, mock_http = { ["https://shop.test/"] = { status = 504 } } })
    saga:start(PLACED):advance "10m"
    assert.error_matches(function() saga:confirm("payment", nil, { command = true }) end, "no longer awaits")
    saga:confirm("payment", {}, { compensation = true })
    assert.emitted(saga, "Cancelled")
  end)

  it("refuses mocks and rejections of the wrong form", function()
    assert.error_matches(function() testing.saga(order(), { mock_http = { DECLINED } }) end, "mock_http takes")
    assert_fails('rejections has "stock"', nil, { rejections = { stock = DECLINED } })
    assert_fails('when step "payment" is rejected: .* did not return moontide.reject', nil,
      { rejections = { payment = { status = 500 } } })
  end)

  it("is walked through every single failure, with the requests that each one leads to", function()
    local seen, requests = {}, {}
    local names = walk(nil, { rejections = { payment = DECLINED, shipment = DECLINED, mail = DECLINED },
      mock_http = { ["https://shop.test/"] = function(request) table.insert(requests, request.url:match "%a+$") end },
      check = function(_, outcome)
        table.insert(seen, outcome .. ": " .. table.concat(requests, " "))
        requests = {}
      end })
    local by_name = {}
    for i, name in ipairs(names) do by_name[name] = seen[#seen - #names + i] end
    for name, expected in pairs {
      ['step "payment" is rejected'] = "cancelled: ",
      ['step "payment" times out before its call starts'] = "cancelled: ",
      ['step "payment" times out, its request is lost'] = "cancelled: refunds",
      ['step "payment" times out, its response is lost'] = "cancelled: charges refunds",
      ['step "payment" times out, its response is lost, and the worker is killed'] = "cancelled: charges refunds",
      ['step "payment" times out, its request arrives only after the end'] = "cancelled: refunds charges",
      ['step "payment" is retried, its response is lost'] = "completed: charges charges shipments mails",
      ['the worker is killed after the call of step "payment"'] = "completed: charges shipments mails",
      ['step "stock" times out, its command is lost'] = "cancelled: charges releases refunds",
      ['step "shipment" is rejected'] = "cancelled: charges releases refunds",
      ['step "shipment" times out, its response is lost'] = "completed: charges shipments shipments mails",
      ['step "mail" is rejected'] = "completed: charges shipments mails",
      ['the compensation of step "payment" is not answered'] = "cancelled: charges releases refunds refunds",
      ['Withdrawn arrives during step "payment"'] = "cancelled: ",
      ['Withdrawn arrives during step "payment", whose response is lost'] = "cancelled: charges refunds",
      ['Withdrawn arrives during step "shipment"'] = "completed: charges shipments mails",
    } do
      assert.equal(expected, by_name[name], name)
    end
  end)

  it("finds a compensation that needs the result of its call", function()
    assert_fails('when step "payment" times out, its request is lost: .*order.lua:13: ',
      { refund = "charge = saga.results.payment.id" })
  end)

  it("finds a call that takes a lost response for a rejection", function()
    assert_fails('its response is lost: step "payment" was done and never undone',
      { charge = 'if not pcall(post, "charges", message, ctx) then return moontide.reject "down" end' })
  end)

  it("finds a retry under another idempotency key", function()
    assert_fails('is retried, its response is lost: the call of step "payment" took effect twice',
      { charge = 'return post("charges", message, ctx, { ["Idempotency-Key"] = "try " .. ctx.attempt })' })
  end)

  it("finds a call that fails without a fault", function()
    assert_fails('when nothing fails: the call of step "payment" failed: .*no host:mock_http matches', nil,
      { mock_http = {} })
  end)

  it("loses each request of a call in turn", function()
    local names = walk({ charge = 'post("tokens", message, ctx) return post("charges", message, ctx)' },
      { only = "its request" })
    assert.matches('"payment" times out, its request 1 is lost.*"payment" times out, its request 2 is lost',
      table.concat(names, "\n"))
  end)

  for name, parts in pairs {
    ["makes no request"] = { charge = "return 7" },
    ["has a rate"] = { options = 'rate = "1/m",' },
    ["snoozes"] = { charge = 'if not post("charges", message, ctx).id then moontide.snooze "5s" end' },
    ["cleans up after a lost response, and rejects"] = { charge = [[
      if pcall(post, "charges", message, ctx) then return end
      post("refunds", message, ctx)
      return moontide.reject "down"]] },
  } do
    it("accepts a call that " .. name, function()
      local polls = {}
      local function ready_later(request)
        local key = request.headers["idempotency-key"]
        polls[key] = (polls[key] or 0) + 1
        return { json = { id = polls[key] > 1 and 7 or nil } }
      end
      assert.is_true(#walk(parts, { only = '"payment"', mock_http = { ["https://shop.test/"] = ready_later } }) > 5)
    end)
  end
end)
