-- The conversion of failures, fingerprints, former names and the state of consumers.
local scenario = require "spec.compat.scenario"

local LETTERS = "CONSUMER_UNDELIVERED_MESSAGES"
local DIGESTS = { "sources_digest", "key_digest", "shape_digest", "code_digest" }

scenario.each(function(database)
  describe("the migration of consumers", function()
    local app

    local function set_reason(position, reason)
      app.db:execute(("UPDATE %s SET failure_reason = '%s' WHERE message_position = %d")
        :format(LETTERS, reason, position))
    end

    local function set_fingerprint(name, text)
      app.db:execute(("UPDATE CONSUMERS SET declaration_fingerprint = '%s' WHERE consumer_name = '%s'")
        :format(text, name))
    end

    local function consumer(name, columns)
      return app.db:value(("SELECT %s FROM CONSUMERS WHERE consumer_name = '%s'"):format(columns, name))
    end

    before_each(function() app = scenario.load(database, 7) end)
    after_each(function() app:close() end)

    it("gives each failure its class, and only the stack trace of its current cause", function()
      local cases = {
        { 122, "crash.unfinished", "crash: the host that made this attempt ended without a word" },
        { 125, "crash.page",
          "crash: the host that had this message, or some behind it, in hand ended without a word" },
        { 126, "association.doubt", "association: an earlier message is undelivered and may still associate" },
        { 129, "error", "error: handlers/other.lua:1: another cause" },
        { 131, "error", "Written by hand" },
        { 132, "error", ("x"):rep(40) .. ": too long for a class" },
      }
      for _, case in ipairs(cases) do set_reason(case[1], case[3]) end
      app:ok("schema", "upgrade")
      for _, case in ipairs(cases) do
        assert.equal(case[2] .. "|" .. case[3], app.db:value(("SELECT failure_class, failure_reason FROM %s \z
          WHERE message_position = %d AND stack_trace IS NULL"):format(LETTERS, case[1])))
      end
      assert.matches("^error|handlers/faults.lua:10",
        app.db:value("SELECT failure_class, stack_trace FROM " .. LETTERS .. " WHERE message_position = 124"))
      assert.equal(0, app:count(LETTERS .. " WHERE failure_class IS NULL AND failure_reason IS NOT NULL"))
      assert.equal("error\nheld\nrollback",
        app.db:value "SELECT failure_class FROM SAGA_DEADLINES WHERE failure_reason IS NOT NULL ORDER BY 1")
      assert.matches("^handlers/sagas.lua:49",
        app.db:value "SELECT stack_trace FROM SAGA_DEADLINES WHERE stack_trace IS NOT NULL")
    end)

    it("splits a fingerprint into its digests and its note", function()
      local all = table.concat(DIGESTS, ", ")
      for _, column in ipairs(DIGESTS) do all = all .. (", coalesce(former_%s, 'none')"):format(column) end
      local cases = {
        shapes = { "s,k,t,1.c;S,K,T,1.C", "s|k|t|1.c|S|K|T|1.C|-1" },
        recoded = { "s,k,t,1.c;-,-,-,+7", "s|k|t|1.c|none|none|none|none|7" },
        rebuilt = { "s,k,t,1.c;S,K,T,-", "s|k|t|1.c|S|K|T|none|-1" },
        ["rebuilt-recoded"] = { "s,k,t,1.c;S,K,T,+0", "s|k|t|1.c|S|K|T|none|0" },
      }
      for name, case in pairs(cases) do set_fingerprint(name, case[1]) end
      app:ok("schema", "upgrade")
      for name, case in pairs(cases) do
        assert.equal(case[2], consumer(name, all .. ", coalesce(other_code_at, -1)"))
      end
      assert.equal("toll_sagas", consumer("toll", "saga_table"))
    end)

    it("leaves a projection changed if its fingerprint was of another origin", function()
      local texts = { shapes = "a,b,c", recoded = "a,b,c,1.d;", rebuilt = ("é"):rep(255), ["new-name"] = "",
        ["rebuilt-recoded"] = "a,b,c,1.d;a,b,c,1.d;a" }
      for name, text in pairs(texts) do set_fingerprint(name, text) end
      app:ok("schema", "upgrade")
      for name in pairs(texts) do
        assert.equal(("unknown"):rep(4, "|"), consumer(name, table.concat(DIGESTS, ", ")))
      end
      assert.matches("projection 'rebuilt' [^\n]*changed", app:moontide("plan").out)
    end)

    it("keeps refusing a former name", function()
      app:ok("schema", "upgrade")
      assert.equal(0, app:count "READ_MODEL_EPOCHS WHERE epoch < 0")
      app:write("handlers/changes.lua", [[local m = require "moontide"
        return { m.projection "old-name" { on = { E = print } },
          m.listener "scribe" { start = "now", on = { E = print } } }]])
      local plan = app:moontide "plan"
      assert.matches("'old%-name' was renamed to 'new%-name'", plan.out)
      assert.matches("'scribe' was renamed to 'copyist'", plan.out)
    end)

    it("stores generations and renewed ids as JSON", function()
      local id = consumer("bills", "id")
      app.db:execute(([[INSERT INTO MOONTIDE_STATE VALUES ('renewed-ids', '%s', 'table:shop', '7 12');
        UPDATE MOONTIDE_STATE SET value = '3 %s' WHERE kind = 'delivery-generation' AND name = 'bills']])
        :format(id, id))
      app:ok("schema", "upgrade")
      assert.equal("[7,12]", app.db:value "SELECT value FROM MOONTIDE_STATE WHERE kind = 'renewed-ids'")
      assert.equal(('{"generation":3,"consumer":"%s"}'):format(id),
        app.db:value "SELECT value FROM MOONTIDE_STATE WHERE kind = 'delivery-generation' AND name = 'bills'")
    end)
  end)
end)
