-- Reading ahead grows with its hits, so a handler reads little that it does not use.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local proxy = require "spec.support.proxy"

local STREAMS, BYTES, EVENTS = 150, 20000, 300
-- The large rows consist of this byte. The amount of other traffic depends on the machine's load.
local FILLER = "~"

local SCRIPT = [[local m = require "moontide"
return { m.aggregate "customer" { apply = { Noted = function() end },
    commands = { flag = function() return m.event("Noted", {}) end } },
  m.projection "notes" { on = { Noted = function(state, event) state.text = state.text or event.payload.text end } },
  m.projection "orders" { on = { Placed = function(state) state.n = 1 end } },
  m.listener "work" { start = "beginning", on = { Placed = function(event, ctx)
    local n, customer = event.payload.n, event.payload.customer
    %s
  end } } }]]

local DISPATCH = 'assert(ctx:dispatch("customer", customer, "flag"))'

-- The handler, and the number of large rows that it uses.
local CASES = {
  ["dispatches for one event in a hundred"] = { "if n % 100 == 1 then " .. DISPATCH .. " end", 3 },
  ["dispatches for two neighbours in a hundred"] = { "if n % 100 >= 98 then " .. DISPATCH .. " end", 6 },
  ["reads for one event in a hundred"] = { 'if n % 100 == 1 then ctx:read("notes", customer) end', 3 },
  ["reads with each event, and dispatches for few"] = {
    'ctx:read("orders", event.key) if n % 100 == 1 then ' .. DISPATCH .. " end", 3 },
}

dialect.servers(function(database)
  if database.name ~= "postgres" and database.name ~= "mysql" then return end

  local function received(body)
    local app = application.new { database = database, config = "partitions = 1" }
    local ok, bytes = pcall(function()
      local streams, orders = {}, {}
      for i = 1, STREAMS do
        streams[i] = { aggregate_type = "customer", aggregate_id = "c" .. i, type = "Noted",
          payload = ('{"text":"%s"}'):format(FILLER:rep(BYTES)) }
      end
      for n = 1, EVENTS do
        orders[n] = { aggregate_id = "o" .. n, type = "Placed",
          payload = ('{"n":%d,"customer":"c%d"}'):format(n, n % STREAMS + 1) }
      end
      app:write("handlers/work.lua", SCRIPT:format(body))
      app:append(streams)
      app:ok("run", "--until-idle")
      app:ok("pause", "notes")
      app:append(orders)
      local proxied = proxy.start(app, { count = FILLER })
      app:ok("run", "--until-idle", "--database", proxied.url)
      return proxied:received()
    end)
    app:close()
    return assert(ok, bytes) and bytes
  end

  describe("a listener reads at most five times what it uses if it", function()
    for name, case in pairs(CASES) do
      it(name .. " #wide", function()
        local ratio = received(case[1]) / (case[2] * BYTES)
        assert.is_true(ratio > 0.5 and ratio <= 5, ratio .. " times")
      end)
    end
  end)
end)
