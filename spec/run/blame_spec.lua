-- The database fails while a host runs. The work waits, and succeeds in its first attempt afterwards.
local dialect = require "spec.support.dialect"
local jobs = require "spec.support.jobs"

local COMMON = [[typed "Said", moontide.publisher "mail" { to = "stdout:" }, moontide.aggregate "a" {
  commands = { go = function() return moontide.event("Went", {}) end }, apply = { Went = function() end } }, ]]

local DISPATCH = 'ctx:dispatch("a", "1", "go", {}, { command_id = "00000000-0000-7000-8000-000000000001" })'

-- Each effect needs the named table.
local EFFECTS = {
  ["a command"] = { "COMMAND_RESULTS", DISPATCH },
  ["a command in ctx:try"] = { "COMMAND_RESULTS", ("ctx:try(function() %s end)"):format(DISPATCH) },
  ["a command in pcall"] = { "COMMAND_RESULTS", ("ctx:try(function() pcall(function() %s end) end)"):format(DISPATCH) },
  ["an outgoing message"] = { "OUTBOX", 'ctx:publish("mail", "Sent", {})' },
}

local function append(rig) rig:append("k", "Put", { n = "x" }) end

local SYNC = 'listen("l", { delivery = "sync" }, function(_, ctx) %s end)'

local WORK = {
  message = { 'listen("l", { type = "Put", start = "beginning" }, function(_, ctx) %s end)', append },
  job = { 'listen("l", {}, function(_, ctx) %s end)', function(rig) rig.say "x" end },
  deadline = { [[moontide.saga "l" { id = function(event) return event.key end, start = "beginning", starts = { "Put" },
    on = { Put = function(saga) saga:deadline("due", "1m") end }, deadlines = { due = function(_, _, ctx) %s end } }]],
    function(rig)
      append(rig)
      rig:run()
      rig.host:advance "1m"
    end },
  schedule = { SYNC .. ', moontide.schedule "s" { every = "365d", emit = "Said", payload = { n = "x" } }',
    function(rig) rig.host:advance "365d" end },
  ["job request"] = { SYNC, function(rig, database)
    rig.app.db:execute(({
      postgres = "SELECT moontide_enqueue(%s);",
      mysql = "CALL moontide_enqueue(%s);",
      sqlite = "INSERT INTO MOONTIDE_JOB_REQUESTS (event_type, payload, options) VALUES (%s);",
    })[database.jdbc and "sqlite" or database.name]:format [['Said', '{"n": "x"}', NULL]])
  end },
}

dialect.each(function(database)
  describe("a missing table of the host", function()
    local rig

    local function rename(from, to) rig.app.db:execute(("ALTER TABLE %s RENAME TO %s"):format(from, to)) end

    after_each(function() rig:close() end)

    for kind, work in pairs(WORK) do
      for name, effect in pairs(EFFECTS) do
        local slow = database.name ~= "sqlite" and kind ~= "job" and " #slow" or ""
        it(("is not blamed on a %s that needs it for %s%s"):format(kind, name, slow), function()
          rig = jobs.rig(database, COMMON .. work[1]:format(effect[2]))
          rig:run()
          work[2](rig, database)
          rename(effect[1], "away")
          pcall(rig.run, rig)
          rename("away", effect[1])
          assert.equal(0, rig.count(effect[1]))
          rig:run() -- a retry would be due only in an hour
          assert.equal(1, rig.count(effect[1]))
        end)
      end
    end

    it("is not blamed on a received message that alone needs it", function()
      rig = jobs.rig(database, 'moontide.inbox "in" { from = "kafka:in" }')
      local function deliver(resend) return (rig.host:deliver("in", { id = "1", type = "T", resend = resend })) end
      deliver()
      rig.app.db:execute "CREATE TABLE resends (n INT)"
      rig:trigger { name = "resent", on = "MOONTIDE_INBOX", at = "AFTER UPDATE",
        body = "INSERT INTO resends VALUES (1)" }
      rig.app.db:execute "DROP TABLE resends"
      assert.error_matches(function() deliver(1) end, "resends")
      rig.app.db:execute "CREATE TABLE resends (n INT)"
      assert.equal("stored", deliver(1))
    end)
  end)

  if database.name ~= "postgres" then return end -- its sequences count across rollbacks

  for kind, tag in pairs { message = "", job = " #slow" } do
    it(("a server that keeps turning read-only is not blamed on a %s%s"):format(kind, tag), function()
      local rig = jobs.rig(database, COMMON .. WORK[kind][1]:format "")
      finally(function() rig:close() end)
      rig.app.db:execute [[CREATE SEQUENCE tries;
        CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
          IF nextval('tries') <= 13 THEN RAISE read_only_sql_transaction; END IF;
          RETURN NEW;
        END $$;
        CREATE TRIGGER refuse BEFORE INSERT ON ledger FOR EACH ROW EXECUTE FUNCTION refuse()]]
      WORK[kind][2](rig)
      rig:run()
      assert.equal("x", rig.noted "l")
    end)
  end
end)
