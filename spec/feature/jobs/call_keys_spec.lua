-- A call keeps its idempotency key when its handler runs again and takes another branch.
local dialect = require "spec.support.dialect"
local jobs = require "spec.support.jobs"

local KINDS = {
  job = { "Said", 'delivery = "deferred"' },
  message = { "Log", 'source = "event-capture", start = "beginning", on_error = "dead_letter"' },
}

-- The third run finds a token, as if another job had stored one.
local CACHED_TOKEN = [[runs = runs + 1
  if runs < 3 then post "token" end
  post "charge"]]

dialect.each(function(database)
  for kind, case in pairs(KINDS) do
    describe("a call of a " .. kind, function()
      local rig

      local function open(body)
        rig = jobs.rig(database, ([[typed "Said", (function()
          local runs = 0
          return moontide.listener "a" { %s, tables = "ledger.sql", on = { %s = function(event, ctx)
            local function post(path, json) ctx:http { url = "https://pay.test/" .. path, json = json or {} } end
            %s
            note("a", event, ctx)
          end } }
        end)()]]):format(case[2], case[1], body), { http = { allow = { "pay.test" } } })
      end

      local function say(name)
        rig.host:mock_http("https://", {})
        rig.say(name, case[1])
        rig:run()
      end

      -- The restart shows that another worker could make the retry.
      local function retry()
        rig:restart()
        rig.host:advance "2h"
        rig:run()
      end

      local function sent()
        local list = {}
        for i, request in ipairs(rig.host:requests()) do
          list[i] = request.url:match "[^/]+$" .. request.headers["idempotency-key"]:sub(37)
        end
        return table.concat(list, " ")
      end

      local function final_error()
        local failed = rig.host:jobs { status = "failed" }[1] or rig.host:dead_letters { status = "DEAD_LETTER" }[1]
        return failed.last_error or rig:undelivered()[1].reason
      end

      after_each(function() rig:close() end)

      it("keeps its key when a token is cached while it waits", function()
        open(CACHED_TOKEN)
        say "a"
        retry()
        assert.same({ "token charge-2 charge-2", "a" }, { sent(), rig.noted() })
      end)

      it("keeps its key when a retry adds a call before it", function()
        open [[if ctx.attempt > 1 then post "token" end
          post("charge", ctx.attempt)
          assert(ctx.attempt > 1)]]
        say "a"
        retry()
        assert.equal("charge token-2 charge", sent())
      end)

      it("keeps its key when its URL changes, also after a write", function()
        open [[ctx:update "DELETE FROM ledger"
          if ctx.attempt == 1 then post "token" end
          post("v" .. ctx.attempt)
          assert(ctx.attempt > 1)]]
        say "a"
        retry()
        assert.equal("token v1-2 v2-2", sent())
      end)

      if database.name == "sqlite" then
        it("is still sent if the second file is damaged", function()
          open [[ctx:update "DELETE FROM ledger"
            post "charge"]]
          local file = assert(io.open(rig.host.database:sub(#"sqlite:" + 1) .. ".calls.db", "w"))
          file:write(("no database"):rep(100))
          file:close()
          say "a"
          assert.same({ "charge", "a" }, { sent(), rig.noted() })
        end)
      else
        it("has stored its key when it is sent after a write", function()
          open [[ctx:update "DELETE FROM ledger"
            post "token"
            post "charge"
            local stored = ctx:query("SELECT calls FROM MOONTIDE_CALL_KEYS")[1]
            assert(select(2, stored.calls:gsub("\n", "")) == 2)]]
          say "a"
          assert.same({ "token charge-2", "a" }, { sent(), rig.noted() })
        end)
      end

      it("keeps its key when a queued statement fails after the handler", function()
        open [[if ctx.attempt == 1 then post "token" end
          post "charge"
          if ctx.attempt == 1 then ctx:execute "INSERT INTO missing VALUES (1)" end]]
        say "a"
        say "b"
        retry()
        assert.equal("token charge-2 token charge-2 charge-2 charge-2", sent())
      end)

      it("fails visibly when a similar call has taken its key", function()
        open [[for _, name in ipairs(ctx.attempt == 1 and runs == 0 and { "old" } or { "new", "old" }) do
            ctx:try(function() post(name) end)
          end
          runs = runs + 1
          assert(runs > 1)]]
        say "a"
        retry()
        assert.matches("^http: .*a similar one under its idempotency key", final_error())
        rig.host:call(kind == "job" and "jobs.retry" or "dead-letters.retry", { all = true })
        rig:run()
        assert.same({ "old new new-2 old", "a" }, { sent(), rig.noted() })
      end)

      it("deletes the keys of completed work, and others after 30 days", function()
        open [[post "charge"
          if event.payload.n == "x" then error(moontide.permanent "no") end]]
        for name in ("x a b c"):gmatch "%a" do say(name) end
        assert.equal(2, rig.count "MOONTIDE_CALL_KEYS")
        rig.host:advance "31d"
        say "d"
        assert.equal(1, rig.count "MOONTIDE_CALL_KEYS")
      end)
    end)
  end
end)

dialect.each(function(database)
  it("a call of a saga's synchronous listener keeps its key on another branch", function()
    local rig = jobs.rig(database, [[typed "Said", moontide.saga "s" {
      id = moontide.by "n", starts = { "Log" }, source = "event-capture", start = "beginning",
      on = { Log = function(_, _, ctx)
        ctx:emit("Said", { n = tostring(ctx.attempt) })
        assert(ctx.attempt > 1)
      end },
    }, moontide.listener "a" { delivery = "sync", on = { Said = function(event, ctx)
      local function post(path) ctx:http { url = "https://pay.test/" .. path, json = {} } end
      if event.payload.n == "1" then post "token" end
      post "charge"
      post "charge"
    end } }]], { http = { allow = { "pay.test" } } })
    finally(function() rig:close() end)
    rig.host:mock_http("https://", {})
    rig.say("a", "Log")
    rig:run()
    rig:restart()
    rig.host:advance "2h"
    rig:run()
    local keys = {}
    for i, request in ipairs(rig.host:requests()) do keys[i] = request.headers["idempotency-key"] end
    assert.same({ keys[1], keys[1] .. "-2", keys[1] .. "-3", keys[1] .. "-2", keys[1] .. "-3" }, keys)
  end)
end)
