-- The tools of `moontide test`: coverage, failure reports, the debugger and --watch.
local application = require "spec.support.application"
local process = require "spec.support.process"

local ORDERS = [[
local moontide = require "moontide"
local price = require "lib.price"
return moontide.projection "orders" { on = {
  ["order.Placed"] = function(order, event)
    local item = event.payload.item
    print("looking up", item)
    order.cents = price.of(item)
    order.item = item
  end,
  ["order.Paid"] = function(order) order.paid = true end,
  ["order.Stopped"] = function(order, event)
    local count = 1
    moontide.breakpoint()
    order.count = count
  end,
  ["order.Shown"] = function(order, event)
    for name in pairs(event) do order[name] = true end
    order.text = tostring(event)
    require("lib.price").seen(event)
  end,
} }
]]
local PRICE = [[
local price = { seen = function() end }
function price.of(item)
  if item == "tea" then
    return 450
  else
    error("no such price")
  end
end
return price
]]

local function spec(body, settings)
  return ([[
local moontide, testing = require "moontide", require "moontide.testing"
local function run(type, payload)
  local host = testing.host { %s }
  host:append("shop.order", "O-1", { moontide.event(type, payload) })
  host:run()
  return host:read("orders", "O-1")
end
%s
]]):format(settings or "", body)
end

local TEA = 'it("prices tea", function() assert.equal(450, run("order.Placed", { item = "tea" }).cents) end)'
local GIN = 'it("prices gin", function() run("order.Placed", { item = "gin" }) end)'

describe("moontide test", function()
  local app

  before_each(function()
    app = application.new { handlers = { ["orders.lua"] = ORDERS, ["lib/price.lua"] = PRICE } }
  end)

  after_each(function() app:close() end)

  local function contains(text, ...)
    for _, part in ipairs { ... } do assert.matches(part, text, 1, true) end
  end

  describe("--coverage", function()
    --- The lines of a file in the lcov report: those that ran, and those that did not.
    local function lines_of(path, report)
      local record, run, missed = app:read(report or "lcov.info"):match("SF:" .. path .. "\n(.-)end_of_record"), {}, {}
      for line, hits in record:gmatch "DA:(%d+),(%d+)" do
        table.insert(hits == "0" and missed or run, tonumber(line))
      end
      contains(record, ("LF:%d\nLH:%d\n"):format(#run + #missed, #run))
      return run, missed
    end

    it("counts the lines of handlers, and lists scripts that never ran", function()
      app:write("lib/unused.lua", "-- a comment\n\nreturn function()\n  return 1\nend\n")
      app:write("spec/a_spec.lua", spec(TEA))
      local out = app:ok("test", "--coverage")
      assert.same({ { 1, 2, 3, 5, 6, 7, 8 }, { 10, 12, 13, 14, 17, 18, 19 } }, { lines_of "handlers/orders.lua" })
      assert.same({ { 2, 3, 4, 9 }, { 1, 6 } }, { lines_of "handlers/lib/price.lua" })
      assert.same({ {}, { 4 } }, { lines_of "lib/unused.lua" })
      assert.matches("handlers/orders.lua +14 +7 +50.0%%  10%-19\n", out)
      assert.is_nil(app:read("lcov.info"):find "spec")
    end)

    it("counts modules that specs call, also with the JIT compiler, and reports after a failure #slow", function()
      app:write("spec/a_spec.lua", spec([[
        it("loops", function() for _ = 1, 1000 do require("lib.price").of "tea" end end)
        it("pays", function() run "order.Paid"; error "failing" end)]], "jit = true"))
      local result = app:moontide("test", "-o", "TAP", "--lcov", "other.info")
      assert.equal(1, result.code)
      contains(app:read "other.info", "DA:4,1000\n")
      contains(table.concat(lines_of("handlers/orders.lua", "other.info"), " "), "10")
      contains(result.err, "total")
      assert.is_nil(result.out:find "total")
    end)

    it("fails if it cannot write the report #slow", function()
      app:write("spec/a_spec.lua", spec(TEA))
      contains(app:fails(1, "test", "--lcov=missing/lcov.info"), "cannot write the coverage")
    end)
  end)

  describe("reports", function()
    it("the stack trace and the prints of the failing spec only", function()
      app:write("spec/a_spec.lua", spec(TEA .. GIN))
      local out = app:moontide("test").out
      contains(out,
        "no such price\nstack trace of the script:\n  handlers/lib/price.lua:6 in of\n  handlers/orders.lua:7\n",
        "printed by scripts:\n  handlers/orders.lua:6: looking up\tgin\n")
      assert.is_nil(out:find "\ttea")
    end)

    it("no error for a handler that has waited for a response", function()
      app:write("handlers/mail.lua", [[return require("moontide").listener "mail" { start = "beginning", on = {
        Mail = function(_, ctx) ctx:http { url = "https://mail.test" } end } }]])
      app:write("spec/a_spec.lua", spec [[it("mails", function()
        local host = testing.host { http = { allow = { "mail.test" } } }
        host:mock_http("https://", {})
        host:append("shop.order", "O-1", { moontide.event("Mail", {}) })
        host:run()
        error("requests: " .. #host:requests())
      end)]])
      local out = app:moontide("test").out
      contains(out, "requests: 1")
      assert.not_matches("last error in a script", out)
    end)

    it("each print of testing.project once #slow", function()
      app:write("spec/a_spec.lua", spec [[it("folds", function()
        testing.project(require "orders", { moontide.event("order.Placed", { item = "tea" }, { key = "O-1" }) })
        error "failing"
      end)]])
      assert.equal(1, select(2, app:moontide("test").out:gsub("looking up", "")))
    end)

    it("the fields of an event, which a handler can also print and traverse", function()
      app:write("spec/a_spec.lua", spec [[it("shows", function()
        local seen
        testing.mock_module("lib.price", { seen = function(event) seen = event end })
        local order = run("order.Shown", { item = "tea" })
        print(order.text, order.payload, order.occurred_at)
        assert.same({}, seen)
      end)]])
      contains(app:moontide("test").out, 'payload = { item = "tea" }, position = 1,',
        'type = "order.Shown" }\ttrue\ttrue', "[item] = 'tea'")
    end)
  end)

  describe("stops", function()
    local STOPPED = 'it("stops", function() assert.equal(%d, run("order.Stopped").count) end)'

    local function stops(transcript)
      local list = {}
      for place in transcript:gmatch "stopped at %S-([%w_]+%.lua:%d+)" do list[#list + 1] = place end
      return table.concat(list, " ")
    end

    local function session(input, ...)
      local words = { "test", ... }
      words[#words + 1] = { stdin = input }
      local result = app:moontide(unpack(words))
      return result.err, result
    end

    it("at moontide.breakpoint, where variables can be read and assigned", function()
      app:write("spec/a_spec.lua", spec(STOPPED:format(5)))
      local err, result = session("locals\nnothing.x\nwhat is this\ncount = count + 4\nc\n", "--debug")
      assert.equal(0, result.code, result.out)
      contains(err, "stopped at handlers/orders.lua:13", "count = 1\n", 'type = "order.Stopped"', "error: prompt:1:")
    end)

    it("only when asked to, unless it reads from a terminal", function()
      app:write("spec/a_spec.lua", spec(STOPPED:format(1)))
      local err, result = session "count = 2\n"
      assert.equal(0, result.code)
      contains(err, "breakpoint is ignored")
    end)

    it("once per pass at a line, and steps into, over and out of calls", function()
      app:write("spec/a_spec.lua", spec(TEA))
      assert.equal("orders.lua:7", stops(session("c\nc\n", "--break", "handlers/orders.lua:7")))
      assert.equal("orders.lua:5 orders.lua:6 orders.lua:7 orders.lua:8",
        stops(session("n\nn\nn\nc\n", "--break=handlers/orders.lua:4")))
      local err = session("s\nwhere\nup\norder\ndown\nfinish\nq\n", "--break", "handlers/orders.lua:7")
      assert.matches("^orders.lua:7 price.lua:3 orders.lua:[78]$", stops(err))
      contains(err, "> handlers/lib/price.lua:3 in of\n  handlers/orders.lua:7\n", "(debug) {}\n")
    end)

    it("in a spec, from where it steps into a handler and back #slow", function()
      app:write("spec/a_spec.lua", spec(TEA))
      assert.equal("a_spec.lua:5 orders.lua:5 orders.lua:8 orders.lua:9 a_spec.lua:6",
        stops(session("s\nb 8\nc\nn\nn\nq\n", "--break", "spec/a_spec.lua:5")))
    end)

    it("where an error is raised", function()
      app:write("spec/a_spec.lua", spec(GIN))
      local err, result = session("item\n", "--break", "error")
      contains(err, "stopped at handlers/lib/price.lua:6 in of\nerror: ", "no such price", '"gin"')
      contains(result.out, "handlers/orders.lua:7")
    end)

    it("in a coroutine and in a deep recursion #slow", function()
      app:write("spec/a_spec.lua", [[
        local function deep(n) return n == 0 and require("moontide").breakpoint() or n == 0 or not deep(n - 1) end
        it("yields", function()
          coroutine.wrap(function()
            coroutine.yield()
          end)()
          deep(5000)
        end)]])
      local err = session("n\nc\nup\np n\nq\n", "--break", "spec/a_spec.lua:4")
      assert.matches("^a_spec.lua:4 a_spec.lua:[356] a_spec.lua:1$", stops(err))
      contains(err, "(debug) 1\n")
    end)

    it("nowhere if --break names no line #slow", function()
      app:write("spec/a_spec.lua", spec(TEA))
      contains(app:moontide("test", "--break", "orders").err, "--break takes FILE:LINE")
      contains(app:moontide("test", "--break", "orders.lua:3").err, "No such file")
      contains(app:moontide("test", "--break", "handlers/orders.lua:99").err, "no code at or after")
    end)
  end)

  it("--watch runs again after each change, even after a broken configuration #slow", function()
    app:write("spec/a_spec.lua", spec(TEA))
    local watcher = app:start("test", "--watch")
    local function wait_for(outcomes)
      process.wait_until(function()
        local seen = {}
        for outcome in watcher:err():gmatch "the specs (%a+);" do seen[#seen + 1] = outcome end
        return table.concat(seen, " ") == outcomes
      end, 20, function() return watcher:err() end)
    end
    wait_for "passed"
    app:write("handlers/lib/price.lua", (PRICE:gsub("450", "451")))
    wait_for "passed failed"
    app:write("moontide.conf.lua", "return {")
    wait_for "passed failed failed"
    watcher:signal "TERM"
    watcher:wait(20)
  end)
end)
