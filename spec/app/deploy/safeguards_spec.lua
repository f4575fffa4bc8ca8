-- A missing privilege turns no safeguard off. The work stops and names the table, and nothing is lost.
local application = require "spec.support.application"
local await = require "spec.support.await"
local broker = require "spec.support.broker"
local dialect = require "spec.support.dialect"
local restricted = require "spec.support.restricted"
local webhook = require "spec.support.webhook_sink"

local PRELUDE = 'local m = require "moontide"\nlocal t = m.types\nreturn { '
local WRITES = "INSERT, UPDATE, DELETE"
local UNCHECKED = "require_safeguards = false"

dialect.servers(function(database)
  describe("a host's user who lacks a privilege", function()
    local app, user

    local function write(declarations) app:write("handlers/all.lua", PRELUDE .. declarations .. " }") end

    local function create(declarations, schema, settings, ...)
      settings = settings or "partitions = 4, reload = { watch = false },"
      app = application.new { database = database, config = settings }
      for _, sql in ipairs { ... } do app.db:execute(sql) end
      write(declarations)
      app:ok("run", "--until-idle")
      app:configure(("%s schema = { create = false, %s }"):format(settings, schema))
      user = restricted.new(app, database)
      user:grant_role()
    end

    local function run() return app:moontide("run", "--until-idle", "--database", user.url) end

    local function succeeds() app:ok("run", "--until-idle", "--database", user.url) end

    local function stops_at(name)
      local result = run()
      assert.not_equal(0, result.code, result.err)
      assert.matches(name:lower(), result.err:lower(), 1, true)
      return result
    end

    after_each(function() app:close() end)

    local function billing(types)
      return ([[m.listener "billing" { start = "beginning", on = { Opened = function() end, %s } }]])
        :format(types and "Used = function(_, ctx) ctx:emit('Billed', {}) end" or "")
    end

    local function use(count)
      for i = 1, count do app:append { { aggregate_id = "M-" .. i, type = "Used" } } end
    end

    for _, schema in ipairs { "", UNCHECKED } do
      for _, rights in ipairs { "SELECT, " .. WRITES, WRITES } do
        local title = "skips no event of a dropped handler without %s on MOONTIDE_STATE, with { %s }"
        it(title:format(rights, schema), function()
          create(billing(true), schema)
          user:revoke(rights, "MOONTIDE_STATE")
          write(billing(false))
          use(3)
          local result = stops_at "MOONTIDE_STATE"
          if schema == "" and rights == WRITES then assert.equal(3, result.code) end
          user:grant(rights, "MOONTIDE_STATE")
          write(billing(true))
          succeeds()
          assert.equal(3, app:count "EVENT_CAPTURE_RECORDS")
        end)
      end
    end

    it("keeps its scripts if a reload cannot record a dropped handler", function()
      create(billing(true), UNCHECKED)
      local host = await.running(app, "run", "--workers", "1", "--database", user.url)
      user:revoke(WRITES, "MOONTIDE_STATE")
      write(billing(false))
      local reload = app:moontide("reload", "--database", user.url)
      assert.not_equal(0, reload.code)
      assert.matches("moontide_state", (reload.out .. reload.err):lower())
      use(3)
      await.value(host, app.db, "SELECT count(*) FROM EVENT_CAPTURE_RECORDS", "3")
    end)

    it("does not deploy event fields that it cannot compare or record", function()
      local fields = 'm.event_type "Used" { fields = { %s } }'
      create(fields:format "n = t.integer()", UNCHECKED)
      write(fields:format "n = t.integer(), unit = t.text { optional = true }")
      for _, rights in ipairs { "SELECT", WRITES } do
        user:revoke(rights, "MOONTIDE_EVENT_CONTRACTS")
        stops_at "MOONTIDE_EVENT_CONTRACTS"
        user:grant(rights, "MOONTIDE_EVENT_CONTRACTS")
      end
      succeeds()
      assert.matches("unit", app.db:value "SELECT fields FROM MOONTIDE_EVENT_CONTRACTS")
    end)

    for _, rights in ipairs { "SELECT", WRITES } do
      it(("repeats a call only with its idempotency key, without %s on MOONTIDE_CALL_KEYS"):format(rights), function()
        create('m.event_type "Unused" {}', UNCHECKED, 'http = { allow = { "127.0.0.1" } },',
          "CREATE TABLE tokens (id BIGINT PRIMARY KEY)")
        user:grant("SELECT", "tokens")
        local sink = webhook(app)
        write(([[m.listener "l" { start = "beginning", on_error = "dead_letter", retry = { attempts = 1 },
          on = { Used = function(_, ctx)
            local cached = #ctx:query "SELECT id FROM tokens" > 0
            if not cached then ctx:http { url = %q, json = { n = "token" } } end
            ctx:http { url = %q, json = { n = "charge" } }
            assert(cached)
          end } }]]):format(sink.url, sink.url))
        use(1)
        user:revoke(rights, "MOONTIDE_CALL_KEYS")
        stops_at "MOONTIDE_CALL_KEYS"
        user:grant(rights, "MOONTIDE_CALL_KEYS")
        run()
        app.db:execute "INSERT INTO tokens VALUES (1)"
        app:ok("dead-letters", "retry", "--all")
        succeeds()
        local keys, count = {}, 0
        for _, request in ipairs(sink:requests()) do
          local key = request.headers["idempotency-key"]
          if request.body:find "charge" and not keys[key] then keys[key], count = true, count + 1 end
        end
        assert.equal(1, count)
      end)
    end

    for _, name in ipairs { "MOONTIDE_INBOX_SOURCES", "MOONTIDE_INBOX_MARKS" } do
      it(("loses no message of an inbox without writes on %s #slow"):format(name), function()
        local server = broker.start "redis"
        finally(function() server:stop() end)
        local topic = server:new_name()
        create(('m.inbox "in" { from = "redis:%s" }'):format(topic), UNCHECKED, server:config())
        user:revoke(WRITES, name)
        server:send(topic, { { headers = { ["event-id"] = "1", ["event-type"] = "Used" }, body = "{}" } })
        stops_at(name)
        user:grant(WRITES, name)
        succeeds()
        assert.equal(1, app:count "EVENT_CAPTURE_RECORDS")
      end)
    end

    it("loses no work whichever table it cannot write #slow", function()
      create(restricted.EVERYTHING, UNCHECKED, restricted.SETTINGS, unpack(restricted.TABLES))
      user:grant("SELECT", "shop")
      user:grant("SELECT, UPDATE, DELETE", "legacy")
      local outcomes = { "copies", "sales", "MOONTIDE_SAGA_ASSOCIATIONS", "MOONTIDE_OUTBOX_DELAYS", "SAGA_DEADLINES",
        "EVENT_CAPTURE_RECORDS WHERE event_type = 'Done'", "SAGA_INSTANCES WHERE completed_at IS NOT NULL",
        "EVENT_STORE WHERE event_type = 'Opened'" }
      local round = 0
      for _, name in ipairs(app.db:tables()) do
        local own = name:upper() == name and not name:find "_POSITIONS?$"
        if own and pcall(user.revoke, user, "INSERT", name) then
          round = round + 1
          app:append { { aggregate_id = "A-" .. round } }
          app.db:execute(("INSERT INTO shop VALUES (%d, 'S-%d', 'Sold', '{}')"):format(round, round))
          local result = run()
          if result.code ~= 0 then assert.matches(name:lower(), result.err:lower(), 1, true) end
          user:grant("INSERT", name)
          succeeds()
          for _, rows in ipairs(outcomes) do assert.equal(round, app:count(rows), name .. ": " .. rows) end
          assert.equal(0, app:count "CONSUMER_UNDELIVERED_MESSAGES", name)
        end
      end
      assert.is_true(round > 30)
    end)
  end)
end)
