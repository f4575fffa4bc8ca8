-- `moontide dev` applies structural edits of the generated shop without a manual step.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"
local start = require "spec.support.dev"

local ORDERS, PAYMENT, EVENTS = "handlers/orders.lua", "handlers/payment.lua", "handlers/events.lua"
local SALES, SQL, COPIES = "handlers/sales.lua", "sales.sql", "handlers/copies.lua"
local MAILS, ALERTS, SHIPPING = "handlers/mails.lua", "handlers/alerts.lua", "handlers/shipping.lua"
local PAID = '["order.Paid"] = function(event, ctx) ctx:emit("Thanked", {}, { key = event.key }) end,'

local FILES = {
  [SQL] = "CREATE TABLE IF NOT EXISTS sales (item VARCHAR(20) NOT NULL PRIMARY KEY, cents BIGINT);",
  [SALES] = [[moontide.sql_projection "sales" { tables = "sales.sql", on = {
    ["order.ItemAdded"] = function(event, ctx)
      ctx:upsert("sales", { item = event.payload.item }, { cents = moontide.add(event.payload.cents) })
    end } }]],
  [COPIES] = [[moontide.projection "copies" { source = "read-model:orders", on = {
    ["read-model.Changed"] = function(copy, event) copy.cents = event.payload.cents end,
    ["read-model.Deleted"] = function() return moontide.delete end } }]],
  [MAILS] = [[{ moontide.listener "mails" { start = "beginning", on = {
    ["order.Placed"] = function(event, ctx) ctx:emit("Welcomed", {}, { key = event.key }) end,
    -- handlers
  } }, --listeners
  }]],
  [ALERTS] = [[moontide.listener "alerts" { source = "read-model:orders", start = "beginning", on = {
    ["read-model.Changed"] = function(event, ctx) ctx:emit("Alerted", {}, { key = event.key }) end } }]],
  [SHIPPING] = [[{ moontide.publisher "carrier" { to = "stdout:" }, moontide.saga "shipping" {
    id = function(event) return event.aggregate_id end, starts = { "order.Placed" }, steps = {
      { name = "pack", to = "carrier", command = "Pack", succeeds = "Packed", timeout = "1h", pivot = true } } } }]],
}

-- Each has a text of its output, and a file with replacements, new files, or a shell command.
local EDITS = {
  { "rebuilding projection orders", ORDERS, "paid = t.boolean(),", "paid = t.boolean(), n = t.integer(),",
    "cents = 0,", "cents = 0, n = 1," },
  { "rebuilding projection orders", ORDERS, "n = t.integer()", "n = t.text()", "n = 1", 'n = "one"' },
  { "rebuilding projection orders", ORDERS, "n = t.text()", "tag = t.text()", 'n = "one"', 'tag = "one"' },
  { "rebuilding projection orders", ORDERS, "+ event.payload.cents", "+ 2 * event.payload.cents" },
  { "rebuilding projection orders", ORDERS, '"order.Cancelled"', '"order.Lost"' },
  { "added projection sales", add = { SQL, SALES } },
  { "a migration for sales.sql", SQL, "cents BIGINT", "cents BIGINT, n BIGINT DEFAULT 0" },
  { "rebuilding projection sales", SALES, "{ cents =", "{ n = moontide.add(1), cents =" },
  { "rebuilding projection sales", SALES, "on =", 'reset = function(ctx) ctx:execute "DELETE FROM sales" end, on =' },
  { "removed projection sales", SALES, '"sales" {', '"turnover" {' },
  { "added projection copies", add = { COPIES } },
  { "listener alerts starts now", add = { ALERTS } },
  { "rebuilding projection copies", ORDERS, "cents = 0,", "cents = 0, fee = 3," },
  { "rebuilding projection copies", COPIES, "payload.cents", "payload.cents + event.payload.fee" },
  { "run mails on all past events", add = { MAILS } },
  { "saga shipping starts now", add = { SHIPPING } },
  { "discarded 1 saga of shipping", SHIPPING, '"pack"', '"wrap"' },
  { "discarded 1 saga of payment-period", PAYMENT, '"unpaid"', '"late"', "unpaid =", "late =" },
  { "updated listener mails", MAILS, "-- handlers", PAID,
    shell = "git init -qb main && git add -A && git commit -qm one && git checkout -qb idea" },
  { "rebuilding projection orders", EVENTS, "extra_fields = true,",
    'extra_fields = true, revision = 1, upcast = { [0] = function(p) p.customer = "old" return p end },' },
  { "rebuilding projection orders", EVENTS, '"old"', '"older"' },
  { "rebuilding projection orders", shell = "git checkout -q " .. EVENTS },
  { "removed projection copies", COPIES, '"copies" {', '"twins" { renamed_from = "copies",' },
  { "renamed saga delivery", SHIPPING, '"shipping" {', '"delivery" { renamed_from = "shipping",' },
  { "removed saga payment-period", PAYMENT, '"payment-period"', '"reminder"' },
  { "removed listener alerts", shell = "rm " .. ALERTS },
  { "rebuilding projection orders", ORDERS, "fields =", 'key = function(e) return e.key .. "!" end, fields =' },
  { "listener alerts starts now", shell = "git add -A && git commit -qm two && git checkout -q main" },
  { "saga reminder starts now", shell = "git checkout -q idea" },
  { "listener thanks starts now", MAILS, PAID, "",
    "--listeners", 'moontide.listener "thanks" { start = "beginning", on = { ' .. PAID .. " } }" },
  { "removed listener mails", MAILS, '"mails"', '"letters"' },
  { "of delivery", SHIPPING, "return event.aggregate_id", 'return "S" .. event.aggregate_id' },
  { "of delivery", SHIPPING, '"Packed"', '"Wrapped"' },
  { "removed projection twins", COPIES, "projection", "listener", 'renamed_from = "copies",', 'start = "now",',
    "(copy, event) copy.cents = event.payload.cents + event.payload.fee", "()", "return moontide.delete", "" },
}

dialect.each(function(database)
  describe("moontide dev", function()
    local app, dev

    before_each(function() app = application.new { database = database } end)
    after_each(function() app:close() end)

    local function shell(text)
      local result = app:exec("/bin/sh", "-c",
        'git() { command git -c user.name=spec -c user.email=spec@localhost "$@"; }; ' .. text)
      assert.equal(0, result.code, result.err)
    end

    local function apply(edit)
      if edit.shell then shell(edit.shell) end
      if edit[2] then dev:replace(unpack(edit, 2)) end
      for _, name in ipairs(edit.add or {}) do
        app:write(name, (name == SQL and "" or 'local moontide = require "moontide"\nreturn ') .. FILES[name])
      end
    end

    local function caught_up()
      local status
      process.wait_until(function()
        status = application.json.decode(app:moontide("status", "--json", "--database", dev.database).out)
        for _, topic in ipairs(status.topics) do
          if topic.mark ~= topic["end"] then return false end
        end
        for _, consumer in ipairs(status.consumers) do
          if consumer.lag.messages > 0 then return false end
        end
        return true
      end, 30, function() return application.json.encode(status) end, dev.host)
      return status
    end

    local function rows(db, name)
      if name == "sales" or name == "turnover" then return db:query "SELECT * FROM sales ORDER BY item" end
      local states = {}
      for _, row in ipairs(app:json("read", name, "--database", db.url)) do states[row.key] = assert(row.state) end
      return states
    end

    it("keeps each projection equal to a rebuild, and repeats no effect", function()
      app:ok("new", "shop")
      shell "rmdir handlers && mv shop/* . && printf '*\\n!*/\\n!*.lua\\n!*.sql\\n' > .gitignore"
      dev = start(app, "--database", app.db.url, "--seed", "events.ndjson")
      local effects, history = 0, app:read "events.ndjson"
      for i, edit in ipairs(EDITS) do
        local out = i .. ":" .. dev:save(function() apply(edit) end)
        assert.matches(edit[1], out, 1, true)

        local id, events = "N-" .. i, {}
        for k, name in ipairs { "Placed", "ItemAdded", "Paid" } do
          events[k] = { aggregate_type = "shop.order", aggregate_id = id, type = "order." .. name, revision = 0,
            payload = '{"customer":"Ada","item":"tea","cents":5}' }
        end
        dev:ok("append", { stdin = application.ndjson(events) })
        history = history .. application.ndjson(events)
        dev:await("order.Paid " .. id)
        local status = caught_up()
        assert.same({}, status.problems, out)

        local caused, emitted = {}, app:events("--topic", "event-capture", "--database", dev.database)
        for k = effects + 1, #emitted do
          assert.equal(id, emitted[k].key, out)
          caused[emitted[k].type] = (caused[emitted[k].type] or 0) + 1
        end
        effects = #emitted
        assert.equal(app:read(ALERTS) ~= nil, caused.Alerted ~= nil, out)
        assert.equal(app:read(MAILS) and 1, caused.Welcomed, out)
        assert.equal((app:read(MAILS) or ""):find "Thanked" and 1, caused.Thanked, out)

        local fresh = dialect.sqlite():create(app, ("fresh-%d.db"):format(i))
        app:ok("append", "--database", fresh.url, { stdin = history })
        app:ok("run", "--until-idle", "--database", fresh.url)
        for _, consumer in ipairs(status.consumers) do
          assert.same({ "RUNNING", true, {} }, { consumer.state, consumer.declared, consumer.undelivered }, out)
          if consumer.type == "projection" then
            local wanted = rows(fresh, consumer.name)
            assert.is_truthy(next(wanted))
            assert.same(wanted, rows(app.db, consumer.name), out)
          end
        end
      end
      assert.equal(7 + 3 * #EDITS, app:count())
      assert.not_matches("error", dev.host:out())
      dev:stop()
    end)
  end)
end)
