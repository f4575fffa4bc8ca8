-- Compares what a service did with what the database recorded, under failures and concurrent changes.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"
local seeded = require "spec.support.seeded"

local HANDLERS = [[local moontide = require "moontide"
local t = moontide.types
local function act(ctx, n, what)
  local id = ctx:http { url = moontide.config.url, json = { n = n, what = what } }.json.id
  ctx:execute("INSERT INTO record VALUES (?, ?, ?)", id, n, what)
end
local STYLES = {
  plan = function(order, ctx)
    local plan = ctx:query("SELECT price FROM plan WHERE id = ?", order.n)[1]
    if plan.price == 0 then return end
    act(ctx, order.n, "charge " .. plan.price)
    act(ctx, order.n, "receipt")
  end,
  set = function(order, ctx)
    local names = {}
    for i = 1, 4 do names["to " .. order.n * i] = true end
    for name in pairs(names) do act(ctx, order.n, name) end
  end,
  sync = function(order, ctx)
    for _ = 1, 2 do ctx:emit("Inner", order) end
    assert(ctx.attempt > 1, "a passing failure")
  end,
  write = function(order, ctx)
    ctx:update("UPDATE plan SET seen = seen + 1 WHERE id = ?", order.n)
    act(ctx, order.n, "written")
  end,
  broken = function(_, ctx)
    if ctx.attempt < 3 then ctx:execute "INSERT INTO missing VALUES (1)" end
  end,
}
local function handle(event, ctx) STYLES[event.payload.style](event.payload, ctx) end
local FIELDS = { n = t.integer(), style = t.text() }
return {
  moontide.event_type "Job" { store = "typed", fields = FIELDS },
  moontide.event_type "Inner" { store = "typed", fields = FIELDS },
  moontide.listener "inner" { delivery = "sync", on = {
    Inner = function(event, ctx) act(ctx, event.payload.n, event.id) end } },
  moontide.listener "jobs" { delivery = "deferred", on = { Job = handle } },
  moontide.listener "topic" { source = "event-capture", start = "beginning", concurrency = 5, on_error = "dead_letter",
    on = { Logged = handle } },
}]]
local STYLES = { "plan", "plan", "set", "sync", "write", "broken" }

local function check(database, orders, workers)
  local app, draw = application.new { database = database }, seeded.new()
  finally(function() app:close() end)
  app:write("service.py", process.read_file "spec/support/idempotent_service.py")
  local service = app:launch("/usr/bin/python3", "-S", "service.py", tostring(seeded.seed))
  process.wait_until(function() return service:out():find "\n" end, 60, "the service")
  app:configure(([[http = { allow = { "127.0.0.1" } }, app = { url = "http://127.0.0.1:%s" },
    limits = { time = "30s" }, retry = { attempts = 25, delay = "1ms", factor = 1 },]])
    :format(service:out():match "%d+"))
  app:write("handlers/a.lua", HANDLERS)
  app.db:command "CREATE TABLE plan (id INT PRIMARY KEY, price INT, seen INT)"
  app.db:command "CREATE TABLE record (id INT PRIMARY KEY, n INT, what VARCHAR(50))"
  local styles, events, plans = {}, {}, {}
  for n = 1, orders do
    styles[n], plans[n] = STYLES[draw(#STYLES)], ("(%d, 5, 0)"):format(n)
    events[n] = ('{"type":"%s","key":"%d","payload":{"n":%d,"style":"%s"}}\n')
      :format(draw(2) == 1 and "Job" or "Logged", n, n, styles[n])
  end
  app.db:command("INSERT INTO plan VALUES " .. table.concat(plans, ", "))
  app:ok("emit", { stdin = table.concat(events) })

  -- A plan changes soon after the service has charged it.
  local function actions() return application.lines(service:out():match "\n(.*\n)" or "") end
  local host, changed = app:start("run", "--workers", tostring(workers)), {}
  process.wait_until(function()
    for _, action in ipairs(actions()) do
      if styles[action.n] == "plan" and changed[action.n] == nil then
        changed[action.n] = draw(3) > 1
        if changed[action.n] then
          app.db:command(("UPDATE plan SET price = %d WHERE id = %d"):format(draw(2) == 1 and 0 or 7, action.n))
        end
      end
    end
    return app:count "MOONTIDE_JOBS WHERE status NOT IN ('done', 'failed')" == 0 and #actions() > orders / 2
  end, 120, "the handlers")
  host:signal "TERM"
  assert.equal(0, host:wait(60).code)
  local log = host:err()
  process.wait_until(function()
    local result = app:moontide("run", "--until-idle")
    log = log .. result.err
    return result.code == 0
  end, 120, "the retries")

  local recorded, counts = {}, {}
  for _, row in ipairs(app.db:query "SELECT id, n, what FROM record") do
    recorded[tonumber(row.id)] = row.n .. " " .. row.what
  end
  for _, action in ipairs(actions()) do
    local about = ("%s, order %d, seed %d"):format(styles[action.n], action.n, seeded.seed)
    counts[action.n] = (counts[action.n] or 0) + 1
    if recorded[action.id] or not changed[action.n] then
      assert.equal(action.n .. " " .. action.what, recorded[action.id], about)
    elseif events[action.n]:find "Job" then -- The job must show that something went wrong.
      assert.equal(1, app:count(("MOONTIDE_JOBS WHERE ordering_key = '%d' AND last_error IS NOT NULL")
        :format(action.n)), about)
    else
      assert.matches("could not apply Logged", log, about)
    end
    recorded[action.id] = nil
  end
  assert.same({}, recorded)
  for n, style in ipairs(styles) do
    local wanted = ({ plan = 2, set = 4, sync = 2, write = 1 })[style]
    if not changed[n] then assert.equal(wanted, counts[n], ("%s, order %d, seed %d"):format(style, n, seeded.seed)) end
  end
  assert.equal(0, app:count "plan WHERE seen > 1")
end

dialect.each(function(database)
  it("records each action of a service once, or reports that it could not", function() check(database, 24, 1) end)

  it("does so with many orders and several workers #slow", function()
    check(database, 300, database.one_writer and 1 or 2)
  end)
end)
