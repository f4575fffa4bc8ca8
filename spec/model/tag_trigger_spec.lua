-- Decisions and erasures do not trust a tag index whose trigger may have missed events.
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local tagged = require "spec.support.tagged"

dialect.only("postgres", function(database)
  describe("the trigger of the tag index", function()
    local app
    local DISABLE = "ALTER TABLE event_store DISABLE TRIGGER USER;"
    local UNSEAL = "DELETE FROM moontide_state WHERE kind = 'tag-trigger';"
    local ENABLE = "ALTER TABLE event_store ENABLE TRIGGER USER;"

    local function registered(email)
      return tagged.append_sql(database, email, "Registered", ('{"email": "%s", "name": "Ada"}'):format(email))
    end

    local function register(email) return "decide", "register", ('{"email": "%s"}'):format(email) end

    before_each(function()
      app = application.new { database = database }
      app:write("handlers/spec.lua", tagged.HEAD .. tagged.users
        'tags = { "email" }, personal = { subject = "email", erase = { name = "-" } }')
      app:ok(register "first")
    end)
    after_each(function() app:close() end)

    it("is replaced if it is disabled, also without a seal", function()
      app.db:execute(UNSEAL .. DISABLE .. registered "a")
      assert.matches("rejected: taken", app:fails(3, register "a"))
      app:ok(register "b")
      assert.matches("rejected: taken", app:fails(3, register "b"))
    end)

    it("notices that it was enabled again, also without a seal", function()
      app.db:execute(UNSEAL .. DISABLE .. registered "a" .. ENABLE)
      assert.matches("rejected: taken", app:fails(3, register "a"))
    end)

    it("indexes the events of a session in the replica role", function()
      app.db:execute("SET session_replication_role = replica;" .. registered "a" .. "RESET session_replication_role")
      assert.matches("rejected: taken", app:fails(3, register "a"))
    end)

    it("lets such a session restore events whose tags are indexed already", function()
      app:ok(register "second")
      app.db:execute [[CREATE TABLE dump AS TABLE event_store; DELETE FROM event_store;
        UPDATE moontide_tag_heads SET decided = 2; SET session_replication_role = replica;
        INSERT INTO event_store TABLE dump; RESET session_replication_role]]
      assert.matches("rejected: taken", app:fails(3, register "first"))
    end)

    it("indexes the events that it missed before it was enabled again", function()
      app.db:execute(DISABLE .. registered "a" .. ENABLE)
      assert.matches("rejected: taken", app:fails(3, register "a"))
      app.db:execute(DISABLE .. registered "b" .. ENABLE)
      app:ok("forget", "email=b")
      assert.equal(1, app:count "event_store WHERE payload::text LIKE '%Ada%'")
    end)

    it("indexes the events that it missed although it has its original mode again", function()
      app.db:execute(DISABLE .. registered "a" .. "ALTER TABLE event_store ENABLE ALWAYS TRIGGER moontide_tags;")
      assert.matches("rejected: taken", app:fails(3, register "a"))
    end)

    it("does not index the events again that it is known to have seen", function()
      app:ok("run", "--until-idle")
      app:ok(register "second") -- moves the seal to the mark
      app.db:execute("DELETE FROM moontide_event_tags WHERE global_position = 1;" .. DISABLE .. ENABLE)
      app:ok("tags", "index")
      assert.equal(0, app:count "moontide_event_tags WHERE global_position = 1")
    end)

    it("is checked by each decision of a running host, which repairs it", function()
      local api = http.serve(app)
      local function post(email) return api:post("/v1/decisions/register", ('{"email": "%s"}'):format(email)) end
      local damages = { a = DISABLE .. registered "a" .. ENABLE, b = DISABLE .. registered "b" }
      for email, damage in pairs(damages) do
        assert.equal(200, post("before-" .. email).code)
        app.db:execute(damage)
        assert.not_equal(200, post(email).code)
        await.state(api.host, "the repair", function() return post(email).body:find "taken" end)
      end
      api:stop()
    end)
  end)
end)
