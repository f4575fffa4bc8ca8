-- Customers share names and towns, and customers, orders and tickets all count from 1.
local dialect = require "spec.support.dialect"
local erasure = require "spec.support.erasure"
local json = require("moontide").json

local TABLES = [[
CREATE TABLE IF NOT EXISTS invoices (order_id BIGINT PRIMARY KEY, customer_id BIGINT, items BIGINT,
  recipient VARCHAR(60), address VARCHAR(120));
CREATE TABLE IF NOT EXISTS parcels (order_id BIGINT PRIMARY KEY, customer_id BIGINT, items BIGINT, town VARCHAR(30));]]

local SHOP = [[
local personal = { subject = "customer",
  erase = { first = "", last = "", email = "", street = "", postcode = "", town = "" } }
local function address(p) return ("%s, %s %s"):format(p.street, p.postcode, p.town) end
local function keep(_, event) return event.payload end
add(moontide.event_type "Registered" { personal = personal })
add(moontide.event_type "Placed" { personal = personal })
add(moontide.event_type "Asked" { personal = personal })
add(moontide.publisher "mail" { to = "stdout:" })
add(moontide.projection "customers" { on = { Registered = keep } })
add(moontide.projection "orders" { topic = true, on = { Placed = function(state, event)
  state.address, state.name = address(event.payload), event.payload.last
end } })
add(moontide.listener "greeter" { start = "beginning", on = { Registered = function(event, ctx)
  ctx:publish("mail", "Welcome", { to = event.payload.email, text = "Dear " .. event.payload.first },
    { ordering_key = event.key })
end } })
add(moontide.saga "delivery" { id = function(event) return event.key end, starts = { "Placed" },
  on = { Added = function(saga, event) saga.state.item = event.payload.item end, Placed = function(saga, event)
    saga.state.order, saga.state.name, saga.state.town = event.key, event.payload.last, event.payload.town
    saga:deadline("packed", "1m")
  end },
  deadlines = { packed = function(saga, _, ctx) ctx:publish("mail", "Ship", saga.state); saga:complete() end } })
add(moontide.saga "ticket" { source = "event-capture", id = function(event) return event.key end, starts = { "Asked" },
  on = { Asked = function(saga, event) saga.state.to = event.payload.email; saga:complete() end } })
add(moontide.sql_projection "billing" { tables = "shop.sql", on = {
  Placed = function(event, ctx)
    local p, key = event.payload, { order_id = tonumber(event.key) }
    ctx:upsert("invoices", key,
      { customer_id = p.customer, items = p.items, recipient = p.first .. " " .. p.last, address = address(p) })
    ctx:upsert("parcels", key, { customer_id = p.customer, items = p.items, town = p.town })
  end,
  ["subject.Forgotten"] = function(event, ctx)
    ctx:execute("DELETE FROM invoices WHERE customer_id = ?", tonumber(event.payload.subject))
    ctx:execute("DELETE FROM parcels WHERE customer_id = ?", tonumber(event.payload.subject))
  end } })]]

local CUSTOMERS, ORDERS, TICKETS, REQUESTS = 31, 50, 10, 20
local FIRST = { "Ann", "Mark", "Rose", "Omar", "Ines" }
local LAST = { "Brown", "Green", "Price", "Lane", "Okafor", "Weber", "Rossi" }
local TOWNS = { "London", "York", "London", "New York" }

local function person(id)
  local first, last = FIRST[id % #FIRST + 1], LAST[id % #LAST + 1]
  return { customer = id, first = first, last = last, email = ("%s.%s%d@example.com"):format(first, last, id):lower(),
    street = 100 + id .. " Mill Lane", postcode = tostring(40210 + id % 8), town = TOWNS[id % #TOWNS + 1] }
end

local function buyer(order) return (order * 7 + 3) % CUSTOMERS + 1 end
local function asker(ticket) return CUSTOMERS - 2 * ticket end

-- The rows of each kind, the column with their number, and the customer of that number.
local PLACES = {
  { "EVENT_STORE WHERE aggregate_type = 'customer'", "aggregate_id", tonumber },
  { "EVENT_STORE WHERE aggregate_type = 'order'", "aggregate_id", buyer },
  { "EVENT_CAPTURE_RECORDS WHERE event_type = 'Asked'", "message_key", asker },
  { "customers", "read_model_id", tonumber },
  { "orders", "read_model_id", buyer },
  { "READ_MODEL_CAPTURE_RECORDS WHERE topic = 'orders'", "read_model_key", buyer },
  { "OUTBOX WHERE event_type = 'Welcome'", "ordering_key", tonumber },
  { "OUTBOX WHERE event_type = 'Ship'", "ordering_key", buyer },
  { "SAGA_INSTANCES WHERE saga_type = 'delivery'", "saga_id", buyer },
  { "SAGA_INSTANCES WHERE saga_type = 'ticket'", "saga_id", asker },
  { "invoices", "order_id", buyer },
  { "parcels", "order_id", buyer },
}

dialect.each(function(database)
  local rig
  after_each(function() rig:close() end)

  local function open_shop()
    rig = erasure.start(database, "", { compaction = { schedule = "none" } }) -- it would delete strangers' rows
    rig.app:write("shop.sql", TABLES)
    erasure.deploy(rig, SHOP)
    local event = require("moontide").event
    for id = 1, CUSTOMERS do rig.host:append("customer", tostring(id), { event("Registered", person(id)) }) end
    for id = 1, ORDERS do
      local order = person(buyer(id))
      order.items = id % 3 + 1
      rig.host:append("order", tostring(id),
        { event("Placed", order), event("Added", { item = order.last == "Brown" and "Socks" or "Brown boots" }) })
    end
    for id = 1, TICKETS do rig.host:emit("Asked", person(asker(id)), { key = tostring(id) }) end
    rig:run()
    rig.host:advance(61)
    rig:run()
    rig:relay()
  end

  local function rows_by_customer()
    local all = {}
    for id = 1, CUSTOMERS do all[id] = {} end
    for _, place in ipairs(PLACES) do
      local rows = rig.host:query("SELECT * FROM " .. place[1])
      assert(#rows > 0, place[1])
      for _, row in ipairs(rows) do all[place[3](tonumber(row[place[2]]))][json.encode(row)] = true end
    end
    return all
  end

  it("ends at least 18 of a shop's 20 requests without a review, and changes no stranger's row #slow", function()
    open_shop()
    local before, reviews = rows_by_customer(), {}
    for id = 1, REQUESTS do
      rig.host:forget(tostring(id))
      rig:run()
      local report, after = rig.host:forget(tostring(id)), rows_by_customer()
      if report.partial then reviews[#reviews + 1] = id .. ": " .. json.encode(report.remaining[1]) end
      before[id] = after[id]
      assert.same(before, after)
    end
    assert(#reviews <= 2, #reviews .. " reviews:\n" .. table.concat(reviews, "\n"))
    local dump = json.encode(erasure.dump(rig))
    for id = 1, CUSTOMERS do
      for _, value in ipairs { person(id).email, person(id).street } do
        assert.equal(id > REQUESTS, dump:find(value, 1, true) ~= nil, value)
      end
    end
  end)
end)
