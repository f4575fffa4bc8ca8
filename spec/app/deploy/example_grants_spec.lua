-- The examples run with nothing but the privileges that `plan --user` prints, also after an archive or an erasure.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local folder = require "spec.support.folder"

dialect.servers(function(database)
  local postgres = database.name == "postgres"

  describe("with only the printed grants, the example", function()
    local app, who, url, settings

    local function configure(more) app:configure(settings .. "schema = { create = false }, " .. (more or "")) end

    -- The owner creates the tables, and grants once what the plan prints.
    local function install(example, own_settings)
      settings = "strict = true, partitions = 4, " .. (own_settings or "")
      app = application.new { database = database, config = settings }
      local source = folder.source("examples/" .. example)
      for _, name in ipairs { "handlers", "sql" } do app:exec("cp", "-r", source .. "/" .. name, ".") end
      app:ok("run", "--until-idle")
      configure()
      local role = ("spec_%s"):format(app.root:match "(%w+)$"):lower()
      who = postgres and role or role .. "@'%'"
      url = app.db.url:gsub("://[^/@]*@", "://" .. role .. ":secret@")
      app.db:execute((postgres and "CREATE ROLE %s LOGIN PASSWORD 'secret'" or "CREATE USER %s IDENTIFIED BY 'secret'")
        :format(who))
      app:on_close(function()
        app.db:execute(postgres and ("DROP OWNED BY %s; DROP ROLE %s"):format(who, who) or "DROP USER " .. who)
      end)
      app.db:execute(app:expect(3, "plan", "--user", role).out:match "GRANT [^\n]*")
    end

    -- The plan cannot know the tables that the scripts' own SQL uses.
    local function grant_own(...)
      for _, name in ipairs { ... } do
        app.db:execute(("GRANT SELECT, INSERT, UPDATE, DELETE ON %s TO %s"):format(name, who))
      end
    end

    local function restricted(code, words, stdin)
      words[#words + 1], words[#words + 2], words[#words + 3] = "--database", url, { stdin = stdin }
      local result = app:expect(code, unpack(words))
      assert.not_matches("denied", result.out .. result.err)
      assert.not_matches("GRANT", result.out .. result.err)
      return result.out
    end

    local function run()
      restricted(0, { "run", "--until-idle" })
      assert.same({}, application.json.decode(restricted(0, { "status", "--json" })).problems)
    end

    after_each(function() app:close() end)

    it("bank runs, and still does after an archive", function()
      install "bank"
      grant_own("daily_turnover")
      local events = app:exec("luajit", folder.source "examples/bank/generate.lua", "200").out
      restricted(0, { "append" }, events)
      restricted(0, { "command", "bank.account", "B-1", "open", '{"iban":"DE02"}' })
      restricted(0, { "command", "bank.account", "B-1", "close", "{}" })
      run()
      local exported = app:ok("events", "--export")
      local before = app:count()
      configure 'clock_offset = "2h", commands = { keep = "1h" },'
      app:ok("archive", "--closed-before", "1h", "--to", "old.archive")
      assert.is_true(app:count() < before)

      restricted(0, { "append" }, exported) -- the archived events are repeats
      restricted(3, { "command", "bank.account", "B-1", "open", '{"iban":"DE02"}' })
      restricted(0, { "command", "bank.account", "B-2", "open", '{"iban":"DE03"}' })
      run()
      assert.matches("old.archive", restricted(0, { "status" }), 1, true)
      assert.matches("DE03", restricted(0, { "read", "account-summary", "B-2" }))
    end)

    it("orders compensates a saga", function()
      install "orders"
      restricted(0, { "command", "shop.order", "O-1", "place", '{"customer":"Ada","item":"tea","total":450}' })
      for _, type in ipairs { "payment.Authorized", "stock.SoldOut", "payment.Voided" } do
        run()
        restricted(0, { "append" }, application.ndjson { { aggregate_type = "shop." .. type:match "%a+",
          aggregate_id = "O-1", type = type, payload = '{"order_id":"O-1","authorization":"A-7"}' } })
      end
      run()
      assert.matches("cancelled", restricted(0, { "read", "order-status", "O-1" }))
    end)

    it("courses decides and publishes, and recognizes an erased event as a repeat", function()
      install("courses", "outbox = { relay = true }, ")
      restricted(0, { "decide", "register", '{"student":"S-1","name":"Ada","email":"ada@example.com"}' })
      run()
      local exported = app:ok("events", "--export")
      app:ok("forget", "student=S-1")
      restricted(0, { "append" }, exported)
      restricted(0, { "decide", "register", '{"student":"S-2","name":"Ada","email":"ada@example.com"}' })
      run()
    end)

    it("delivery runs its jobs", function()
      install("delivery", 'jobs = { keep = "7d" }, http = { allow = { "127.0.0.1:8025" } }, ')
      grant_own("stops", "fees")
      restricted(0, { "emit", folder.source "examples/delivery/moves.json" })
      restricted(0, { "jobs", "pause", "notify-driver" }) -- its service is not running
      restricted(0, { "run", "--until-idle" })
      assert.equal(3, app:count "MOONTIDE_JOBS WHERE status = 'done'")
    end)
  end)
end)
