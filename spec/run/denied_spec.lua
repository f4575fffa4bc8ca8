-- A missing privilege is not the fault of a message, so it never causes a message to be lost.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local PRELUDE = 'local m = require "moontide"\nreturn '

dialect.servers(function(database)
  describe("a privilege that is missing while a host runs", function()
    local app, who, url

    -- Creates a user with all privileges, except INSERT on `denied`.
    local function start(script, denied)
      app = application.new { database = database, handlers = { ["all.lua"] = PRELUDE .. script } }
      app.db:execute "CREATE TABLE seen (id BIGINT PRIMARY KEY)"
      app:ok("run", "--until-idle")
      app:configure "schema = { create = false, require_safeguards = false }"
      local role = ("spec_%s"):format(app.root:match "(%w+)$"):lower()
      url = app.db.url:gsub("://[^/@]*@", "://" .. role .. ":secret@")
      local setup
      if database.name == "postgres" then
        who = role
        setup = { (("CREATE ROLE $r LOGIN PASSWORD 'secret'; GRANT USAGE ON SCHEMA $s TO $r; \z
          GRANT ALL ON ALL TABLES IN SCHEMA $s TO $r; GRANT ALL ON ALL SEQUENCES IN SCHEMA $s TO $r")
          :gsub("%$(.)", { r = role, s = app.db.schema })) }
        app:on_close(function() app.db:execute(("DROP OWNED BY %s; DROP ROLE %s"):format(role, role)) end)
      else
        who = role .. "@'%'"
        setup = { ("CREATE USER %s IDENTIFIED BY 'secret'"):format(who) }
        for _, name in ipairs(app.db:tables()) do setup[#setup + 1] = ("GRANT ALL ON %s TO %s"):format(name, who) end
        app:on_close(function() app.db:execute("DROP USER " .. who) end)
      end
      setup[#setup + 1] = ("REVOKE INSERT ON %s FROM %s"):format(denied, who)
      app.db:execute(table.concat(setup, ";\n"))
      app:append { {}, { aggregate_id = "A-2" } }
    end

    local function run() return app:start("run", "--until-idle", "--database", url):wait(60) end

    local function grant(name) app.db:execute(("GRANT INSERT ON %s TO %s"):format(name, who)) end

    after_each(function() app:close() end)

    it("is reported with its remedy if the host must create its tables", function()
      start('m.projection "p" { on = { Other = function() end } }', "seen")
      app:configure 'schema = { prefix = "other_" }'
      assert.matches("grant this user CREATE, or .* `moontide schema upgrade`", run().err)
    end)

    it("stalls the consumer if the host's own statement needs it", function()
      start([[m.projection "p" { topic = true, on_error = "skip", retry = { attempts = 1 },
        on = { ["thing.Happened"] = function(state) state.n = 1 end } }]], "READ_MODEL_CAPTURE_RECORDS")
      assert.not_equal(0, run().code)
      assert.equal(0, app:count "CONSUMER_UNDELIVERED_MESSAGES")
      grant "READ_MODEL_CAPTURE_RECORDS"
      assert.equal(0, run().code)
      assert.equal(2, app:count "p")
    end)

    for _, call in ipairs { "execute", "update", "query" } do
      it(("keeps a message that on_error would skip after ctx:%s"):format(call), function()
        start(([[m.listener "l" { start = "beginning", on_error = "skip", retry = { attempts = 1 },
          on = { ["thing.Happened"] = function(event, ctx)
            if event.position == 2 then error "an ordinary failure" end
            ctx:%s "INSERT INTO seen VALUES (1)%s"
          end } }]]):format(call, call == "query" and not database.oracle and " RETURNING id" or ""), "seen")
        run()
        assert.equal(1, app:count "CONSUMER_UNDELIVERED_MESSAGES")
        assert.equal("DEAD_LETTER", app.db:value "SELECT status FROM CONSUMER_UNDELIVERED_MESSAGES")
      end)
    end

    it("keeps a message whose handler raises the error that ctx:try has caught", function()
      start([[m.listener "l" { start = "beginning", on_error = "skip", retry = { attempts = 1 },
        on = { ["thing.Happened"] = function(_, ctx)
          assert(ctx:try(function() ctx:execute "INSERT INTO seen VALUES (1)" end))
        end } }]], "seen")
      run()
      assert.equal(2, app:count "CONSUMER_UNDELIVERED_MESSAGES")
    end)

    it("stalls a job listener if the host needs it inside ctx:try", function()
      start([[{ m.event_type "Asked" { store = "typed", fields = {} },
        m.aggregate "a" { snapshot = { every = 1 }, commands = { go = function() return m.event("Went", {}) end },
          apply = { Went = function() end } },
        m.listener "ask" { start = "beginning",
          on = { ["thing.Happened"] = function(_, ctx) ctx:emit("Asked", {}) end } },
        m.listener "l" { delivery = "deferred", retry = { attempts = 1 }, on = { Asked = function(_, ctx)
          ctx:try(function() ctx:dispatch("a", "1", "go", {}) end)
        end } } }]], "AGGREGATE_SNAPSHOTS")
      assert.matches("listener 'l' is stalled.*denied", run().err)
      grant "AGGREGATE_SNAPSHOTS"
      assert.equal(0, run().code)
      assert.equal(2, app:count "EVENT_STORE WHERE aggregate_type = 'a'")
    end)

    if database.name == "postgres" then -- it has deferred triggers
      for kind, declarations in pairs {
        consumer = [[m.listener "l" { start = "beginning", on_error = "skip", retry = { attempts = 1 },
          on = { ["thing.Happened"] = function(_, ctx) ctx:execute "INSERT INTO checked VALUES (1)" end } }]],
        ["job listener"] = [[{ m.event_type "Asked" { store = "typed", fields = {} },
          m.listener "ask" { start = "beginning",
            on = { ["thing.Happened"] = function(_, ctx) ctx:emit("Asked", {}) end } },
          m.listener "l" { delivery = "deferred", retry = { attempts = 1 },
            on = { Asked = function(_, ctx) ctx:execute "INSERT INTO checked VALUES (1)" end } } }]],
      } do
        it(("stalls a %s if the commit needs it"):format(kind), function()
          start(declarations, "seen")
          app.db:execute [[CREATE TABLE checked (n INT);
            CREATE FUNCTION see() RETURNS trigger LANGUAGE plpgsql
              AS 'BEGIN INSERT INTO seen SELECT count(*) FROM seen; RETURN NULL; END';
            CREATE CONSTRAINT TRIGGER see AFTER INSERT ON checked INITIALLY DEFERRED
              FOR EACH ROW EXECUTE FUNCTION see()]]
          grant "checked"
          assert.matches("stalled.*permission denied", run().err)
          grant "seen"
          assert.equal(0, run().code)
          assert.equal(2, app:count "seen")
        end)
      end
    end

    it("can be caught by ctx:try if the handler's statement needs it", function()
      start([[m.listener "l" { start = "beginning", on = { ["thing.Happened"] = function(_, ctx)
        assert(not ctx:try(function() ctx:execute "INSERT INTO seen VALUES (1)" end))
      end } }]], "seen")
      assert.equal(0, run().code)
      assert.equal(0, app:count "CONSUMER_UNDELIVERED_MESSAGES")
    end)
  end)
end)
