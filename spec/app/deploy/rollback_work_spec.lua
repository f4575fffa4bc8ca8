-- Deadlines and side-by-side tables that only the newer scripts can serve after a rollback.
-- Tags: #wide
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"

local PRELUDE = [[
local m = require "moontide"
local function note(_, deadline, ctx) ctx:execute("INSERT INTO seen VALUES (?)", deadline.name:match "^[^#]*") end
]]
local SAGA = [[m.publisher "out" { to = "stdout:" },
  m.saga "x" { id = function(e) return e.key end, start = "beginning", starts = { "A" },
    on = { A = function(s) %s s:deadline("kept", "2h") end }, deadlines = { kept = note, %s } }]]
local OLD, EDITED = SAGA:format("", ""), SAGA:format("s.state.n = 1", "")
local NEW = SAGA:format('s:deadline("a_b", "1h") s:request("out", "a_b", {}, { timeout = "1h" })', "a_b = note")
local WAITING = "SAGA_DEADLINES WHERE status = 'PENDING' AND attempts = 0 AND failure_reason LIKE 'rollback:%'"

dialect.each(function(database)
  describe("a rollback", function()
    local app

    local function write(declarations) app:write("handlers/c.lua", PRELUDE .. "return { " .. declarations .. " }") end

    -- Returns the log of the last run.
    local function run(...)
      local log
      for _, declarations in ipairs { ... } do
        write(declarations)
        log = app:expect(0, "run", "--until-idle").err
      end
      return log
    end

    -- The deadline `kept` comes last.
    local function make_due()
      app.db:execute "UPDATE SAGA_DEADLINES SET due_at = (SELECT min(occurred_at) FROM EVENT_STORE)"
      app.db:execute "UPDATE SAGA_DEADLINES SET due_at = (SELECT max(occurred_at) FROM EVENT_STORE) WHERE name = 'kept'"
      app.db:execute "UPDATE SAGA_DEADLINES SET next_retry_at = due_at"
    end

    local function start_sagas()
      run(OLD)
      for i = 1, 2 do app:append { { aggregate_id = "k" .. i, type = "A" } } end
      run(NEW)
    end

    before_each(function()
      app = application.new { database = database,
        config = "partitions = 4, batch = 1, retry = { attempts = 1 }, outbox = { relay = false }" }
      app.db:execute "CREATE TABLE seen (name VARCHAR(20))"
    end)

    after_each(function() app:close() end)

    it("keeps deadlines and request timeouts until their handler returns", function()
      start_sagas()
      write(OLD)
      assert.matches("unhandled %(warn%).*4 waiting deadlines called 'a_b'.*wait until", app:ok "plan")
      for _, release in ipairs { OLD, EDITED } do
        make_due()
        run(release)
        assert.equal(4, app:count(WAITING))
        assert.equal("kept\nkept", app.db:value "SELECT name FROM seen")
        assert.matches("4 waiting deadlines called 'a_b'", app:ok "status")
        assert.matches("unhandled %(warn%)", app:ok "plan")
      end
      make_due()
      run(NEW)
      assert.equal(4, app:count "seen WHERE name = 'a_b'")
      assert.equal(0, app:count "SAGA_DEADLINES")
    end)

    if database.name ~= "sqlite" then return end

    it("differs from a new release only in needing no --accept", function()
      start_sagas()
      write(EDITED)
      assert.matches("deadline %(accept%).*no longer a handler", app:expect(3, "plan").out)
      app:ok("deploy", "--accept")
      make_due()
      run(EDITED)
      assert.equal(4, app:count(WAITING))
    end)

    it("of a side-by-side rebuild returns to the kept table #slow", function()
      local form = [[m.projection "p" { on_change = "side-by-side", fields = { n = m.types.integer(), %s },
        on = { A = function(state) state.n = (state.n or 0) + 1 end } }]]
      local old, new = form:format "", form:format "extra = m.types.integer { optional = true }"
      app:append { { type = "A" } }
      run(old)
      run(new)
      for i, release in ipairs { old, new } do
        write(release)
        assert.matches("kept%-table %(rebuild%)", app:ok "plan")
        app:append { { type = "A" } }
        local host = await.running(app, "run")
        app:ok "deploy"
        await.value(host, app.db, "SELECT n FROM p", tostring(i + 1))
        host:stop()
        run(release)
      end
    end)
  end)
end)
