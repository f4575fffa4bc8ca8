-- Stages each incident of the troubleshooting page and the repairs page, and follows its recipe.
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local json = require("moontide").json
local new_recipe = require "spec.manual.recipe"
local new_stage = require "spec.manual.stage"

local FIRST_ID, SECOND_ID = "0192f0c1-7b5a-7c3e-8a41-5d2f6e9b1c07", "0192f0c1-9d02-7f11-b6c8-20e4a7d3c955"
local BAD_TOTAL = { aggregate_type = "shop.order", aggregate_id = "O-17", type = "order.Placed", id = FIRST_ID,
  payload = '{"order_id":"O-17","customer":"Ada","item":"tea","total":"4,50"}' }
local IMPORTER = "SET application_name = importer; BEGIN; "
local SERVICE_UP = { ["*"] = { 200, '{"id":"m-1"}' } }

local stage, app, recipe

local function lose() return "lost" end

-- A listener that records each picked item. Its query and its trigger sleep as long as the table `delays` says.
local function add_stock()
  app.db:execute [[CREATE TABLE picked (id text); CREATE TABLE delays (reads float8, writes float8);
    INSERT INTO delays VALUES (0, 0);
    CREATE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql
      AS 'BEGIN PERFORM pg_sleep(writes) FROM delays; RETURN NEW; END';
    CREATE TRIGGER audit BEFORE INSERT ON picked FOR EACH ROW EXECUTE FUNCTION audit()]]
  stage:add [[return moontide.listener "stock" { start = "beginning", key = moontide.by "item", on = {
    Picked = function(event, ctx)
      ctx:query "SELECT 1 AS n FROM delays, pg_sleep(reads) FOR KEY SHARE OF delays"
      ctx:execute("INSERT INTO picked VALUES (?)", event.id)
    end } }]]
end

local function pick(count, item_of)
  local events = {}
  for i = 1, count do
    events[i] = { type = "Picked", aggregate_id = "O-" .. i,
      payload = json.encode { order_id = "O-" .. i, item = item_of and item_of(i) or "P-" .. i } }
  end
  app:append(events, "--batch", "500")
end

local function picked_once(count)
  stage:value("SELECT count(DISTINCT id) FROM picked", count)
  assert.equal(count, app:count "picked")
end

local function move_stops(count)
  local moves = {}
  for i = 1, count do
    moves[i] = { type = "delivery.StopMoved", key = "S-" .. i, payload = { stop = "S-" .. i, driver = "van-1",
      to = { street = "Storgata 1", city = "Oslo" }, parcels = { { code = "P-1", kilograms = "1" } } } }
  end
  app:ok("emit", { stdin = json.encode(moves) })
end

local function notified_once(count)
  stage:value("SELECT count(DISTINCT stop) FROM typed_delivery_driver_notified", count)
  assert.equal(count, app:count "typed_delivery_driver_notified")
  local keys = {}
  for _, request in ipairs(stage.sink:requests()) do
    local text, key = json.decode(request.body).text, assert(request.headers["idempotency-key"])
    keys[text] = keys[text] or key
    assert.equal(keys[text], key)
  end
end

dialect.only("postgres", function(database)
  -- Every recipe must run to its last command, and leave no problem.
  local function incident(heading, result, run, example)
    it(("the recipe '%s' %s%s"):format(heading, result, result:find "#wide" and "" or " #slow"), function()
      stage = new_stage(database, example or "orders")
      app = stage.app
      finally(function() app:close() end)
      recipe = new_recipe(app, heading)
      run()
      recipe:finish()
      stage:healthy()
    end)
  end

  incident("What happened to this order?", "shows an operator's confirmation #wide", function()
    stage.faults["shipment.Accepted"] = lose
    stage:start()
    stage:place "O-17"
    stage:serve "shipment.Request"
    app:ok("sagas", "confirm", "order-fulfilment", "O-17", "shipment")
    stage:reaches("completed", "O-17")
    recipe:shows "order.Placed.*payment.Authorized.*stock.Reserved.*order.Completed"
    recipe:shows("shipment +[^\n]*SUCCEEDED", "operator")
    recipe:shows "payment.Authorize.*stock.Reserve.*shipment.Request.*mail.ConfirmOrder"
    recipe:shows "placed.*paid.*reserved.*completed"
    stage:serve "mail.ConfirmOrder"
    local requests = stage.sink:requests()
    for _, request in ipairs(requests) do
      assert.equal(assert(requests[1].headers["ce-correlationid"]), request.headers["ce-correlationid"])
    end
  end)

  incident("One event always fails", "frees the other orders", function()
    stage:start()
    app:append { BAD_TOTAL }
    recipe:shows "total"
    stage:place "O-18"
    recipe:shows("4,50", FIRST_ID:sub(-12))
    recipe:run()
    stage:reaches("completed", "O-18")
  end)

  incident("A stored event is wrong", "repairs commands and rebuilds", function()
    stage:start()
    app:append { BAD_TOTAL,
      { aggregate_type = "shop.order", aggregate_id = "O-17", type = "parcel.Scanned", id = SECOND_ID } }
    stage:await("the halt", function() return app:ok("status"):find "'order%-status' is halted" end)
    assert.matches("parcel.Scanned", app:fails(1, "command", "shop.order", "O-17", "cancel", "{}"))
    recipe:shows(FIRST_ID:sub(-12), SECOND_ID:sub(-12))
    recipe:add_script()
    recipe:run()
    app:ok("sagas", "retry", "order-fulfilment", "O-17", "--fresh", "--force")
    assert.equal(450, stage:await("a new command", function() return stage:accepted("payment.Authorize")[2] end).amount)
    stage:reaches("completed", "O-17")
    -- The service has accepted the wrong command too, so a person must undo one payment.
    assert.matches("step 'payment' has succeeded twice", app:ok "status")
    app:ok("sagas", "resolve", "order-fulfilment", "O-17", "--note", "voided the first payment")
    app:ok("rebuild", "order-status", "--wait")
    assert.matches("450", app:ok("read", "order-status", "O-17"))
  end)

  for _, slow in ipairs { { "reads", "FROM delays, pg_sleep" }, { "writes", "INSERT INTO picked" } } do
    incident("A query or a write is slow", "finds slow " .. slow[1], function()
      add_stock()
      app.db:execute(("UPDATE delays SET %s = 0.2"):format(slow[1]))
      stage:start()
      pick(1000)
      recipe:shows()
      recipe:shows(slow[2])
      app.db:execute "UPDATE delays SET reads = 0, writes = 0"
      picked_once(1000)
    end)
  end

  incident("One key has most of the events", "changes the key without a repeat", function()
    add_stock()
    app.db:execute "UPDATE delays SET reads = 0.2"
    stage:start()
    pick(500, function(i) return i % 20 > 0 and "tea" end)
    recipe:shows()
    app.db:execute "UPDATE delays SET reads = 0"
    picked_once(500)
    stage:edit("added", 'by "item"', 'by "order_id"')
    recipe:run()
    pick(50, function() return "tea" end)
    picked_once(550)
  end)

  incident("A host is frozen", "needs no repair", function()
    add_stock()
    stage:start()
    local instance = app.db:value "SELECT max(instance_id) FROM PARTITION_OWNERSHIP"
    await.frozen(stage.hosts[2], app.db)
    app:on_close(function() stage.hosts[2]:signal_all "CONT" end)
    pick(64)
    recipe:shows(instance:sub(-12))
    picked_once(64)
    stage.hosts[2]:signal_all "CONT"
    pick(64)
    picked_once(128)
  end)

  incident("Listeners trigger each other", "ends the loop and drops its mails", function()
    stage:add [[return {
      moontide.listener "remind" { source = "event-capture", start = "beginning", on = { Due = function(event, ctx)
        ctx:publish("mail", "mail.Remind", { order_id = event.key })
        ctx:emit("Reminded", {}, { key = event.key })
      end } },
      moontide.listener "review" { source = "event-capture", start = "beginning", on = {
        Reminded = function(event, ctx) ctx:emit("Due", {}, { key = event.key }) end } } }]]
    stage.sink:answer { ["*"] = 503 } -- keeps the mails in the outbox
    stage:start()
    app:ok("emit", { stdin = '{"type":"Due","key":"O-17","payload":{}}' })
    recipe:shows()
    recipe:run()
    recipe:run()
    recipe:shows "Due.*Reminded.*Due.*Reminded"
    stage:edit("added", 'ctx:emit%("Due"', 'ctx:emit("Reviewed"')
    for _ = 1, 4 do recipe:run() end
    stage.sink:answer {}
    stage:await("the end", function() return app:events("--topic", "event-capture", "--type", "Reviewed")[1] end)
    stage:place "O-18"
    stage:serve "mail.ConfirmOrder"
    assert.is_true(#stage:accepted "mail.Remind" <= 1)
  end)

  incident("The high-water mark is stalled", "keeps a payment that was answered in time", function()
    stage:edit("order_fulfilment", '"10m"', '"15s"')
    stage:start()
    stage:place "O-17"
    stage.sink:wait(1)
    app.db:hold(IMPORTER
      .. "SELECT moontide_append(NULL::event_store, 'import', 'I-1', 'none', ARRAY['Read'], ARRAY['{}']::json[]);")
    stage:reply()
    recipe:run { ["4228"] = recipe:shows("problem: [^\n]*deadline"):match "pid (%d+)" }
    stage:reaches("completed", "O-17")
    assert.same({}, stage:accepted "payment.Void")
  end)

  incident("Thousands of dead letters", "retries one cause", function()
    app:configure((app.configured:gsub("batch = 10,", "")))
    app.db:execute "CREATE TABLE picked (id text); CREATE TABLE prices (cents int)"
    stage:add [[return moontide.listener "prices" { start = "beginning", on_error = "dead_letter_key", on = {
      Picked = function(event, ctx)
        assert(event.payload.item ~= "", "empty item")
        assert(ctx:query("SELECT cents FROM prices")[1], "no such price")
        ctx:execute("INSERT INTO picked VALUES (?)", event.id)
      end } }]]
    pick(3000, function(i) return i % 500 == 0 and "" end)
    pick(3000)
    app:moontide("run", "--until-idle")
    stage:start()
    recipe:shows()
    recipe:shows "no such price"
    app.db:execute "INSERT INTO prices VALUES (450)"
    recipe:run()
    picked_once(5988)
    assert.equal(6, select(2, recipe:run():gsub("empty item", "")))
    app:ok("dead-letters", "delete", "--error", "empty item")
    picked_once(5994)
  end)

  incident("A job's service is down", "completes each job once", function()
    stage:edit("listeners", 'attempts = 5, delay = "2s"', 'attempts = 2, delay = "100ms"')
    stage.sink:answer { ["*"] = 503 }
    stage:start()
    move_stops(30)
    recipe:shows "30 failed"
    recipe:shows "503"
    stage.sink:answer(SERVICE_UP)
    recipe:run()
    notified_once(30)
  end, "delivery")

  incident("Jobs wait and none fails", "completes the interrupted jobs too", function()
    local function jobs(listener, status) return app:json("jobs", "--listener", listener, "--status", status).jobs end
    -- This listener has only one attempt.
    stage:edit("listeners", 'ctx:upsert%("fees"',
      ('ctx:http { url = %q, json = { text = event.id } } %%0'):format(stage.sink.url))
    stage.sink:answer { ["*"] = "hang" }
    stage:start()
    move_stops(100)
    stage.sink:wait(1)
    stage:await("both listeners' calls", function()
      return jobs("notify-driver", "running")[1] and jobs("redirect-fee", "running")[1]
    end)
    for _, host in ipairs(stage.hosts) do host:signal_all "KILL" end
    recipe:shows()
    recipe:shows "S%-%d+"
    stage.sink:answer(SERVICE_UP)
    stage.hosts = { await.running(app, "run") }
    notified_once(100)
    stage:await("the end of all attempts", function()
      local failed = #jobs("redirect-fee", "failed")
      return failed > 0 and failed + app:count "fees" == 100
    end)
    recipe:run()
    stage:value("SELECT count(*) FROM fees", 100)
  end, "delivery")

  incident("The pivot's reply never arrives", "completes the orders", function()
    stage:edit("order_fulfilment", '"1h"', '"1s"')
    stage:edit("order_fulfilment", "steps = {", 'retry = { delay = "1h", max_delay = "1h" }, %0') -- no further resend
    stage.faults["shipment.Accepted"] = lose
    stage:start()
    stage:place("O-17", "O-18")
    stage:reaches("reserved", "O-17", "O-18")
    recipe:shows "2 commands"
    stage.sink:wait(8)
    stage:reply()
    stage.faults["shipment.Accepted"] = function(reply) return reply.aggregate_id == "O-17" and lose() end
    recipe:run()
    stage:reaches("completed", "O-18")
    assert.not_matches("O%-18", recipe:shows "O%-17")
    recipe:run()
    stage:reaches("completed", "O-17")
    assert.equal(2, #stage:accepted "shipment.Request")
  end)

  incident("A reply has a wrong command_id", "completes the order with one payment", function()
    stage.faults["payment.Authorized"] = function(reply) reply.metadata.command_id = FIRST_ID end
    stage:start()
    stage:place "O-17"
    stage:serve "payment.Authorize"
    recipe:shows()
    recipe:shows(FIRST_ID:sub(-12))
    recipe:shows(stage.sink:requests()[1].headers["ce-id"]:sub(-12))
    stage.faults = {}
    recipe:run()
    stage:reaches("completed", "O-17")
    assert.equal(1, #stage:accepted "payment.Authorize")
  end)

  incident("A reply lacks the saga's id", "applies the reply before its timeout", function()
    stage:edit("order_fulfilment", '"10m"', '"15s"')
    stage.faults["payment.Authorized"] = function(reply) reply.id, reply.payload = FIRST_ID, { authorization = "A" } end
    stage:start()
    stage:place "O-17"
    stage:serve "payment.Authorize"
    stage.faults = {}
    stage:place "O-18"
    recipe:shows "problem: [^\n]*deadline"
    recipe:shows(FIRST_ID:sub(-12))
    recipe:add_script()
    recipe:run()
    stage:reaches("completed", "O-17", "O-18")
    assert.same({}, stage:accepted "payment.Void")
    stage:edit("order_fulfilment", 'moontide.by "order_id"', "function(e) return e.payload.order_id or e.key end")
    assert.matches("'order_id' to 'saga_id'.*stock.Release", app:moontide("plan").out)
    stage:edit("order_fulfilment", "function%(e%).-end", 'moontide.by "order_id"')
  end)

  incident("A bug has built a wrong command", "sends only the right amount", function()
    stage:edit("order_fulfilment", "total = event", "total = -event")
    stage.sink:answer { ["*"] = 400 }
    stage:start()
    stage:place "O-17"
    recipe:shows()
    recipe:shows "HTTP 400"
    recipe:shows "%-450"
    stage.sink:answer {}
    stage:edit("order_fulfilment", "total = %-event", "total = event")
    recipe:run()
    recipe:run()
    stage:reaches("completed", "O-17")
    assert.same({ { order_id = "O-17", amount = 450 } }, stage:accepted "payment.Authorize")
  end)

  incident("An outage outlasts a step's timeout", "saves later orders and voids expired payments", function()
    stage:edit("order_fulfilment", '"10m"', '"15s"')
    stage.sink:answer { ["*"] = 503 }
    stage:start()
    stage:place("O-17", "O-18")
    recipe:shows "%(2 times"
    stage:place "O-20" -- its timeout passes during the pause
    stage:await("its command", function() return app:ok("outbox", "--key", "O-20"):find "payment.Authorize" end)
    recipe:run()
    stage:place "O-19"
    stage:await("its timeout", function() return app:ok("deadlines", "--due-before", "now"):find "O%-20" end)
    stage.sink:answer {}
    recipe:shows "^$"
    stage:reply()
    assert.same({}, stage:accepted("payment.Authorize", "O-19"))
    recipe:run()
    stage:reaches("completed", "O-19", "O-20")
    stage:reaches("cancelled", "O-17", "O-18")
    assert.not_matches("O%-19", recipe:shows("O%-17", "O%-18"))
    local last = {}
    for _, request in ipairs(stage.sink:requests()) do
      last[json.decode(request.body).order_id] = request.headers["ce-type"]
    end
    assert.same({ "payment.Void", "payment.Void" }, { last["O-17"], last["O-18"] })
  end)

  incident("A customer cancels a running order", "voids the payment, or refuses after the pivot", function()
    stage.faults["shipment.Accepted"] = lose
    stage:start()
    stage:place "O-19"
    stage:serve "shipment.Request"
    stage.faults = { ["stock.Reserved"] = lose }
    stage:place("O-17", "O-18")
    stage:serve("stock.Reserve", "O-17")
    stage:serve("stock.Reserve", "O-18")
    recipe:run()
    recipe:run()
    stage:reaches("cancelled", "O-17", "O-18")
    recipe:shows "COMPENSATED.*COMPENSATED"
    app:ok("command", "shop.order", "O-19", "cancel", "{}")
    recipe:shows()
    stage:serve("mail.RefuseCancellation", "O-19")
    app:ok("sagas", "retry", "order-fulfilment", "O-19")
    stage:reaches("completed", "O-19")
    assert.same({ 2, 1 }, { #stage:accepted "payment.Void", #stage:accepted "shipment.Request" })
  end)

  incident("Another program holds a lock", "names the holder of a query's lock, and ends the halt", function()
    add_stock()
    stage:start()
    app.db:hold(IMPORTER .. "SELECT 1 FROM delays FOR UPDATE;")
    pick(1)
    local session = recipe:shows():match "held by session (%d+)"
    stage:await("the halt", function() return app:ok("status"):find("is halted.*held by session " .. session) end)
    recipe:run { ["4228"] = session }
    recipe:run()
    picked_once(1)
  end)
end)
