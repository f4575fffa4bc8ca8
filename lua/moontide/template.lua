--- The files of the small application that `moontide new` writes.
-- luacheck: no max string line length

---@param annotations? string the folder of the editor annotations, as a JSON string
---@return { path: string, text: string }[]
return function(annotations)
  local library = annotations and annotations .. ", " or ""
  return {
    { path = "moontide.conf.lua", text = [[
-- Application settings. `moontide check` prints every setting, including the
-- defaults. DATABASE_URL and --database override the database below.
return {
  database = "sqlite:moontide.db",
  scripts = "handlers",
  strict = true, -- declared values arrive in one form, and null as nil
  outbox = { relay = true, keep = "7d" }, -- without `keep`, rows stay for ever
  jobs = { keep = "7d" },
  test = {
    scratch = true, -- specs never write to the file in DATABASE_URL
    unique = true, -- testing.project enforces unique fields
    chain_deadlines = true, -- host:advance fires each deadline at its time
  },
}
]] },
    { path = "handlers/orders.lua", text = [[
-- One read model per order: its customer, its total, and whether it is
-- paid. Change the state in place, or return moontide.delete to remove it.
local moontide = require "moontide"
local t = moontide.types

return moontide.projection "orders" {
  aggregates = { "shop.order" },

  -- Columns of the query table `orders`; the state may hold more.
  fields = {
    customer = t.text { optional = true },
    cents = t.integer(),
    paid = t.boolean(),
  },

  initial = function() return { cents = 0, paid = false, items = moontide.array() } end,

  on = {
    ["order.Placed"] = function(order, event)
      order.customer = event.payload.customer
    end,
    ["order.ItemAdded"] = function(order, event)
      order.items[#order.items + 1] = event.payload.item
      order.cents = order.cents + event.payload.cents
    end,
    ["order.Paid"] = function(order)
      order.paid = true
    end,
    ["order.Cancelled"] = function()
      return moontide.delete
    end,
  },
}
]] },
    { path = "handlers/events.lua", text = [[
-- Payloads are checked when they are appended, so an overlong name is refused
-- before it can halt the projection that keeps it in a column. Your editor
-- completes the fields, and flags other members unless `extra_fields` is set.
local moontide = require "moontide"
local t = moontide.types

return moontide.event_type "order.Placed" {
  fields = { customer = t.text { optional = true } },
  extra_fields = true,
}
]] },
    { path = "handlers/payment.lua", text = [[
-- The commands of an order, and a saga that cancels an order that is not paid in time.
local moontide = require "moontide"
local t = moontide.types

local function end_with(event_type)
  return function(order)
    if order.status ~= "placed" then return moontide.reject("the order is " .. order.status) end
    return moontide.event(event_type, {})
  end
end

return {
  moontide.aggregate "shop.order" {
    initial = function() return { status = "unknown" } end,
    commands = {
      place = {
        args = { customer = t.text(), item = t.text(), cents = t.integer() },
        run = function(order, args)
          if order.status ~= "unknown" then return moontide.reject "the order exists" end
          return {
            moontide.event("order.Placed", { customer = args.customer }),
            moontide.event("order.ItemAdded", { item = args.item, cents = args.cents }),
          }
        end,
      },
      pay = end_with "order.Paid",
      cancel = end_with "order.Cancelled",
    },
    apply = {
      ["order.Placed"] = function(order) order.status = "placed" end,
      ["order.ItemAdded"] = function() end,
      ["order.Paid"] = function(order) order.status = "paid" end,
      ["order.Cancelled"] = function(order) order.status = "cancelled" end,
    },
  },

  moontide.saga "payment-period" {
    aggregates = { "shop.order" },
    id = function(event) return event.aggregate_id end,
    start = "beginning",
    starts = { "order.Placed" },
    restart = true, -- an id that is used again gets a new saga
    on = {
      ["order.Placed"] = function(saga) saga:deadline("unpaid", "2d") end,
      ["order.Paid"] = function(saga) saga:complete() end,
      ["order.Cancelled"] = function(saga) saga:complete() end,
    },
    deadlines = {
      -- If the payment arrives at the last moment, the aggregate rejects the command.
      unpaid = function(saga, _, ctx) ctx:dispatch("shop.order", saga.id, "cancel", {}) end,
    },
  },
}
]] },
    { path = "spec/payment_spec.lua", text = [[
local testing = require "moontide.testing"

describe("an order", function()
  local host

  local function command(name, args) return host:command("shop.order", "O-1", name, args or {}) end
  local function wait(duration)
    host:run()
    host:advance(duration)
    host:run()
  end

  before_each(function()
    host = testing.host { database = testing.database() }
    command("place", { customer = "Ada", item = "tea", cents = 450 })
  end)

  after_each(function()
    host:close()
  end)

  it("is kept once it is paid", function()
    command "pay"
    wait "2d"
    assert.is_true(host:read("orders", "O-1").paid)
  end)

  it("is cancelled after two days without a payment", function()
    wait "2d"
    assert.is_nil(host:read("orders", "O-1"))
    assert.rejected(command "pay", "the order is cancelled")
  end)
end)
]] },
    { path = "spec/orders_spec.lua", text = [[
local moontide = require "moontide"
local testing = require "moontide.testing"

local function placed(customer) return moontide.event("order.Placed", { customer = customer }) end
local function added(item, cents) return moontide.event("order.ItemAdded", { item = item, cents = cents }) end
local function paid() return moontide.event("order.Paid", {}) end
local function cancelled() return moontide.event("order.Cancelled", {}) end

describe("orders", function()
  local host

  before_each(function()
    host = testing.host { database = testing.database() }
  end)

  after_each(function()
    host:close()
  end)

  it("add up the ordered items", function()
    host:append("shop.order", "O-1", { placed "Ada", added("tea", 450), added("cup", 900) })
    host:run()

    local order = host:read("orders", "O-1")
    assert.equal("Ada", order.customer)
    assert.equal(1350, order.cents)
    assert.is_false(order.paid)
  end)

  it("are paid once the payment arrives", function()
    host:append("shop.order", "O-1", { placed "Ada", added("tea", 450), paid() })
    host:run()

    assert.is_true(host:read("orders", "O-1").paid)
  end)

  it("are deleted once they are cancelled", function()
    host:append("shop.order", "O-1", { placed "Ada", cancelled() })
    host:run()

    assert.is_nil(host:read("orders", "O-1"))
  end)

  it("are retried after a failure without blocking other orders", function()
    host:append("shop.order", "O-1", { placed "Ada", paid() })
    host:append("shop.order", "O-2", { placed "Bo" })
    host:fail("orders", "order.Paid", 2)
    host:run()
    assert.retried(host, "orders", { key = "O-1", failures = 1 })
    assert.equal("Bo", host:read("orders", "O-2").customer)

    for _ = 1, 2 do
      host:advance_to_retry()
      host:run()
    end
    assert.is_true(host:read("orders", "O-1").paid)
  end)

  it("are unaffected by rebuilds, redelivery and the order of keys", function()
    local events = testing.stream("shop.order", "O-1", { placed "Ada", added("tea", 450), paid() })
    for _, event in ipairs(testing.stream("shop.order", "O-2", { placed "Bo", added("cup", 900) })) do
      events[#events + 1] = event
    end

    local orders = testing.prove(require "handlers.orders", events)
    assert.equal(450, orders["O-1"].cents)
  end)
end)
]] },
    { path = "events.ndjson", text = [[
{"aggregate_type":"shop.order","aggregate_id":"O-1","type":"order.Placed","revision":0,"payload":{"customer":"Ada"}}
{"aggregate_type":"shop.order","aggregate_id":"O-1","type":"order.ItemAdded","revision":0,"payload":{"item":"tea","cents":450}}
{"aggregate_type":"shop.order","aggregate_id":"O-2","type":"order.Placed","revision":0,"payload":{"customer":"Grace"}}
{"aggregate_type":"shop.order","aggregate_id":"O-2","type":"order.ItemAdded","revision":0,"payload":{"item":"cup","cents":900}}
{"aggregate_type":"shop.order","aggregate_id":"O-1","type":"order.Paid","revision":0,"payload":{}}
{"aggregate_type":"shop.order","aggregate_id":"O-3","type":"order.Placed","revision":0,"payload":{"customer":"Alan"}}
{"aggregate_type":"shop.order","aggregate_id":"O-3","type":"order.Cancelled","revision":0,"payload":{}}
]] },
    { path = "README.md", text = [[
# A small Moontide application

    moontide dev --seed events.ndjson --test

This runs the shop with a web console, on a database of its own. Save a file:
the change is applied, and the specs run. `--reset` starts empty.

These commands use the configured database, unless you set the variable that
`dev` prints:

    moontide test                           # run the specs in spec/
    moontide check                          # check configuration and scripts
    moontide append events.ndjson           # append seven events for three orders
    moontide command shop.order O-2 pay     # send a command
    moontide run --until-idle               # apply the events
    moontide read orders                    # show the read models
    moontide status                         # show progress and problems

Next steps:

* `handlers/orders.lua` declares the projection. Change it, or put a second
  file beside it: each file returns a declaration, or a list of them.
* `handlers/payment.lua` has the commands, and a saga with a deadline.
* `moontide run --listen 127.0.0.1:7780` runs it as in production, where a
  change that could lose data is refused.
* `moontide read orders --where paid=true --order cents:desc` filters and sorts.
* `moontide console` is a Lua prompt with this application loaded.
* `moontide.conf.lua` chooses the database.
]] },
    { path = ".luarc.json", text = [[
{
  "runtime.version": "LuaJIT",
  "workspace.library": []] .. library .. [[".moontide-types.lua", "${3rd}/busted/library", "${3rd}/luassert/library"],
  "workspace.preloadFileSize": 10000,
  "diagnostics.globals": ["env", "file"]
}
]] },
    { path = ".moontide-types.lua", text = "-- `moontide types` and `moontide dev` fill this file.\n" },
    { path = ".luacheckrc", text = [[
std = "luajit"
max_line_length = 120
files["spec"] = { std = "+busted" }
files["moontide.conf.lua"] = { globals = { "env", "file" } }
]] },
    { path = ".busted", text = [=[
-- Plain `busted` may run any Lua version, so it hands over to `moontide test`.
if not package.preload["moontide.core"] then
  local command = "moontide test"
  for _, word in ipairs(arg) do
    command = command .. " '" .. word:gsub("'", [['\'']]) .. "'"
  end
  local result = os.execute(command)
  os.exit((result == true or result == 0) and 0 or 1)
end

return { default = { ROOT = { "spec" } } }
]=] },
    { path = ".gitignore", text = [[
*.db
*.db-wal
*.db-shm
lcov.info
]] },
  }
end
