-- Each edit rolls out, back and out again on two hosts under traffic, by restarts alone. The stored events are the
-- oracle: each effect has happened once, or is a dead letter.
-- Tags: #wide
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local folder = require "spec.support.folder"
local process = require "spec.support.process"


local CONFIG = 'partitions = 4, workers = 1, reload = { watch = false }, outbox = { relay = false }, '
  .. 'retry = { attempts = 10 }, lease = { duration = "3s", heartbeat = "200ms", rebalance = "200ms" }'

local DEPLOYMENTS = "MOONTIDE_RELEASES WHERE state = 'DEPLOYED'"

-- An order is paid 10 rounds after it was placed, so that sagas are active across each restart.
local TRAFFIC = [[
event() {
  printf '{"aggregate_type":"order","aggregate_id":"O-%s","type":"%s","payload":{"customer":"C-%s","amount":%s}}\n' \
    "$2" "$1" $(($2 % 7)) "$2"
}
round=0
until [ -e stop ]; do
  round=$((round + 1))
  { event Placed $round; event Refunded $round; [ $round -le 10 ] || event Paid $((round - 10)); } |
    "$0" -q append || exit
  sleep 0.05
done]]

local PRELUDE = [[
local m = require "moontide"
local function note(ctx, what, order) ctx:execute("INSERT INTO seen VALUES (?, ?, ?)", what, order, RELEASE) end
local function mail(e, ctx) note(ctx, e.type, e.aggregate_id) end
]]

local UNCHANGED = [[
return require "moontide".listener "audit" { start = "beginning", on = {
  Paid = function(e, ctx) ctx:execute("INSERT INTO seen VALUES ('audit', ?, 0)", e.aggregate_id) end } }]]

local function listener(name, on, options)
  return ('m.listener %q { start = "beginning", on = { %s }, %s }'):format(name, on, options or "")
end

local function projection(fields, code)
  return ([[m.projection "totals" { on_change = "rebuild", key = m.by "customer",
    fields = { customer = m.types.text(), orders = m.types.integer(), made_by = m.types.integer(), %s },
    on = { Placed = function(s, e)
      s.customer, s.orders, s.made_by = e.payload.customer, (s.orders or 0) + 1, RELEASE
      %s
    end } }]]):format(fields, code)
end

local function saga(step)
  return ([[m.publisher "out" { to = "stdout:" },
    m.saga "order" { start = "beginning", starts = { "Placed" }, id = function(e) return e.aggregate_id end,
      steps = { %s
        { name = "charge", to = "out", command = "Charge", succeeds = "Paid", timeout = "1h", compensate = false } },
      on_end = function(saga, outcome, ctx) note(ctx, outcome, saga.id) end }]]):format(step)
end

dialect.each(function(database)
  describe("a rollout, a rollback and another rollout" .. (database.name == "postgres" and "" or " #slow"), function()
    local app, started, traffic

    local function logs()
      local texts = { traffic and traffic:err() or "" }
      for _, host in ipairs(started) do texts[#texts + 1] = ("release %d:\n%s"):format(host.release, host:err()) end
      return table.concat(texts, "\n")
    end

    local function wait(what, condition)
      process.wait_until(condition, 120, function() return what .. "\n" .. logs() end, started[#started])
    end

    local function on(release, ...) return "--config", release .. "/moontide.conf.lua", ... end

    local function start(release)
      local host = await.start(app, on(release, "run"))
      host.release, started[#started + 1] = release, host
      wait("a host to be ready", host.is_ready)
    end

    local function stop(host)
      host:signal "TERM"
      assert.equal(0, host:wait(120).code, logs())
    end

    local function list(sql) return app.db:value(sql .. " ORDER BY 1") end
    local function orders(name) return ("SELECT aggregate_id FROM EVENT_STORE WHERE event_type = '%s'"):format(name) end
    local function effects(what) return ("SELECT id FROM seen WHERE what = '%s'"):format(what) end
    local function position() return app.db:value "SELECT coalesce(max(global_position), 0) FROM EVENT_STORE" end

    local function assert_once(expected, actual)
      wait(actual, function() return app:count("(" .. actual .. ") a") >= app:count("(" .. expected .. ") e") end)
      assert.equal(list(expected), list(actual), logs())
    end

    -- Returns a check that the release has had an effect for several events after a position.
    local function acts_on(name, what)
      return function(release, after)
        return app:count(("seen WHERE what = '%s' AND made_by = %d AND id IN (%s AND global_position > %s)")
          :format(what or name, release, orders(name), after)) >= 8
      end
    end

    -- Returns the position at which the first host of release 2 was ready.
    local function round_trip(releases, is_in_effect)
      local deployed_at
      for release, declarations in ipairs(releases) do
        app:write(release .. "/handlers/edited.lua",
          ("local RELEASE = %d\n%sreturn { %s }"):format(release, PRELUDE, declarations))
        app:write(release .. "/handlers/unchanged.lua", UNCHANGED)
        app:write(release .. "/moontide.conf.lua", app:read "moontide.conf.lua")
      end
      for count, release in ipairs { 1, 2, 1, 2 } do
        for _ = 1, 2 do
          start(release)
          traffic = traffic or app:launch("sh", "-c", TRAFFIC, folder.program)
          deployed_at = deployed_at or release == 2 and position()
          if #started > 2 then stop(started[#started - 2]) end
        end
        -- A host deploys earlier files only after the others have gone.
        wait("deployment " .. count, function() return app:count(DEPLOYMENTS) >= count end)
        local after = position()
        wait("release " .. release .. " to be in effect", function() return is_in_effect(release, after) end)
      end
      app:write("stop", "")
      assert.equal(0, traffic:wait(120).code, logs())
      return deployed_at
    end

    local function assert_healthy()
      assert_once(orders "Paid", effects "audit")
      assert.equal(0, app:count "CONSUMER_UNDELIVERED_MESSAGES", logs())
      assert.same({}, app:json(on(2, "status")).problems)
      stop(started[#started - 1])
      stop(started[#started])
    end

    before_each(function()
      app, started, traffic = application.new { database = database, config = CONFIG }, {}, nil
      app.db:execute "CREATE TABLE seen (what VARCHAR(20), id VARCHAR(20), made_by INTEGER)"
    end)

    after_each(function() app:close() end)

    it("of an added handler leave the missed events as dead letters", function()
      local deployed_at = round_trip({ listener("mails", "Placed = mail"),
        listener("mails", "Placed = mail, Refunded = mail") }, acts_on "Placed")
      local owed = orders "Refunded" .. " AND global_position > " .. deployed_at
      local handled = effects "Refunded" .. " AND id IN (" .. owed .. ")"
      assert_once(orders "Placed", effects "Placed")
      assert_once(owed, handled .. [[ UNION ALL SELECT aggregate_id FROM EVENT_STORE
        JOIN CONSUMER_UNDELIVERED_MESSAGES ON message_position = global_position AND status = 'DEAD_LETTER']])
      assert.is_true(app:count "CONSUMER_UNDELIVERED_MESSAGES" > 0)
      app:ok(on(2, "dead-letters", "retry", "--consumer", "mails"))
      assert_once(owed, handled)
      assert_healthy()
    end)

    it("of a field rebuild the projection each time", function()
      -- The table is missing for a moment where DDL is not transactional.
      local function has_counted(release, after)
        local ok, count = pcall(app.db.value, app.db, "SELECT sum(orders) FROM totals WHERE made_by = " .. release)
        return ok and (tonumber(count) or -1)
          >= app:count("EVENT_STORE WHERE event_type = 'Placed' AND global_position <= " .. after)
      end
      round_trip({ projection("", ""),
        projection("amount = m.types.integer()", "s.amount = (s.amount or 0) + e.payload.amount") }, has_counted)
      wait("the last order", function() return has_counted(2, position()) end)
      local expected = {}
      for order = 1, app:count "EVENT_STORE WHERE event_type = 'Placed'" do
        local total = expected[order % 7] or { 0, 0 }
        expected[order % 7] = { total[1] + 1, total[2] + order }
      end
      for customer, total in pairs(expected) do
        assert.equal(1, app:count(("totals WHERE customer = 'C-%d' AND orders = %d AND amount = %d")
          :format(customer, total[1], total[2])))
      end
      assert_healthy()
    end)

    it("of a step with nothing to undo complete each saga once", function()
      round_trip({ saga "", saga '{ name = "greet", to = "out", command = "Greet", compensate = false },' },
        acts_on("Paid", "Completed"))
      assert_once(orders "Placed", "SELECT ordering_key FROM OUTBOX WHERE event_type = 'Charge'")
      assert_once(orders "Paid", effects "Completed")
      local greeted = "ordering_key FROM OUTBOX WHERE event_type = 'Greet'"
      assert_once("SELECT DISTINCT " .. greeted, "SELECT " .. greeted)
      assert.is_true(app:count("seen WHERE made_by = 1 AND id IN (SELECT " .. greeted .. ")") > 0,
        "no saga had the step during the rollback")
      assert_healthy()
    end)

    it("of a moved handler have each effect once", function()
      round_trip({ listener("mails", "Placed = mail, Refunded = mail") .. ", " .. listener("letters", "Paid = mail"),
        listener("mails", "Placed = mail") .. ", " .. listener("letters", "Paid = mail, Refunded = mail") },
        acts_on "Refunded")
      for _, name in ipairs { "Placed", "Paid", "Refunded" } do assert_once(orders(name), effects(name)) end
      assert_healthy()
    end)

    it("of a changed key have each effect once", function()
      round_trip({ listener("mails", "Placed = mail, Paid = mail"),
        listener("mails", "Placed = mail, Paid = mail", 'key = m.by "customer"') }, acts_on "Placed")
      for _, name in ipairs { "Placed", "Paid" } do assert_once(orders(name), effects(name)) end
      assert_healthy()
    end)
  end)
end)
