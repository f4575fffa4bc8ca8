-- What a rebuild does to a table that no longer fits, and what it checks before it changes anything.
local dialect = require "spec.support.dialect"
local kit = require("spec.support.kit").continuing

local function models(fields, body, options)
  return ([[
    return moontide.projection "models" { %s
      fields = { tenant = t.text(), %s },
      on = { ["spec.Put"] = function(state, event)
        state.tenant = event.payload.tenant
        %s
      end } }]]):format(options or "", fields, body)
end

local COUNT = "state.n = (state.n or 0) + 1 "
local ON_CHANGE = 'on_change = "rebuild",'
local function old(options) return models("n = t.integer()", COUNT, options) end
local function retyped(options) return models("n = t.text()", "state.n = 'n' .. event.position", options) end
local function wider(options, more)
  return models("n = t.integer(), day = t.date(), cost = t.decimal(8, 2)",
    COUNT .. "state.day, state.cost = '2024-02-29', '1.50' " .. (more or ""), options)
end

dialect.each(function(database)
  local slow = database.name == "sqlite" and "" or " #slow"
  local rig

  local function execute(sql) rig.app.db:execute(sql) end

  local function column(name, from)
    local list = {}
    for i, row in ipairs(rig.app.db:query(("SELECT %s AS value FROM %s ORDER BY 1"):format(name, from or "models"))) do
      list[i] = tostring(row.value)
    end
    return table.concat(list, " ")
  end

  local function start(handlers, files)
    rig = kit.new { database = database, handlers = handlers, files = files }
    rig:append_all { { "A", "spec.Put", { tenant = "x" } }, { "B", "spec.Put", { tenant = "y" } } }
    rig:run()
  end

  local function stored()
    return { rig:query "SELECT * FROM CONSUMERS", rig.app.db:columns "models", rig.app.db:indexes "models",
      rig:query "SELECT * FROM CONSUMER_CHECKPOINTS ORDER BY source_name, partition_no",
      rig.app.db:query "SELECT * FROM models ORDER BY 1" }
  end

  -- Both give the error of a change that must leave everything as it was.
  local function refused(script)
    local before = stored()
    rig:script(script)
    local problem = rig.app:fails(3, "rebuild", "models", "--in-place")
    assert.same(before, stored())
    return problem
  end

  local function refused_reload(script)
    local before = stored()
    rig:script(script)
    local reloaded, problem = pcall(rig.reload, rig)
    assert.is_false(reloaded)
    assert.same(before, stored())
    return tostring(problem)
  end

  local function deploy(script, ...)
    rig:script(script)
    local way = ... == "--side-by-side" and "--restart" or "--in-place"
    local done = rig.app:json("rebuild", "models", "--deploy", way, ...).table
    rig:reload()
    rig:run()
    return done
  end

  after_each(function() rig:close() end)

  describe("a rebuild of a query table", function()
    local function indexes()
      local list = {}
      for i, index in ipairs(rig.app.db:indexes "models") do
        list[i] = index.name:gsub("^idx_models_", "") .. (tonumber(index.is_unique) == 1 and "!" or "")
      end
      return table.concat(list, " ")
    end

    before_each(function() start(old()) end)

    it("adds and retypes columns, and keeps the user's columns, indexes and triggers", function()
      execute "ALTER TABLE models ADD COLUMN mine INTEGER; UPDATE models SET mine = 7"
      execute "CREATE INDEX pair ON models (n, tenant); CREATE TABLE audit (id VARCHAR(9))"
      rig:trigger { name = "noted", on = "models", at = "AFTER UPDATE",
        body = "INSERT INTO audit VALUES (NEW.read_model_id)" }
      assert.equal("altered", deploy(wider()))
      assert.same({ "2024-02-29 2024-02-29", "1 1", "A B" }, { column "day", column "n", column("id", "audit") })
      assert.same({}, rig.host:call("status", {}).problems)
      assert.equal("altered", deploy(retyped()))
      assert.same({ "n1 n2", "7 7" }, { column "n", column "mine" })
      assert.equal("cost day n tenant pair", indexes())
      if database.name == "mysql" then
        assert.equal("n tenant", column("column_name", "information_schema.statistics "
          .. "WHERE table_schema = DATABASE() AND index_name = 'pair'"))
      end
    end)

    it("makes a field unique although the old rows are not, and ordinary again" .. slow, function()
      assert.equal("altered", deploy(models("n = t.integer { unique = true }", "state.n = event.position")))
      assert.same({ "1 2", "n! tenant" }, { column "n", indexes() })
      assert.equal("altered", deploy(old()))
      assert.same({ "1 1", "n tenant" }, { column "n", indexes() })
    end)

    it("makes long bytes unique, ordinary again and unique side by side" .. slow, function()
      local function bytes(unique, tail)
        return models(("n = t.bytes { unique = %s }"):format(unique), ([[
          local parts = {}
          for i = 1, 100 do parts[i] = moontide.sha256(i .. %s) end
          state.n = table.concat(parts)]]):format(tail), 'retry = { attempts = 1 }, on_error = "dead_letter",')
      end
      local function duplicate(key)
        rig:append(key, "spec.Put", { tenant = "x" })
        rig:run()
        local letter = rig:undelivered()[1]
        return letter and letter.reason:match "^%a+"
      end
      assert.equal("altered", deploy(bytes(true, "event.payload.tenant")))
      assert.equal("unique", duplicate "C")
      assert.equal("altered", deploy(bytes(false, "event.payload.tenant")))
      assert.is_nil(duplicate "D")
      deploy(bytes(true, "event.key"), "--side-by-side")
      rig.host:rebuild("models", { finish = true })
      deploy(bytes(true, "event.key .. 1"), "--side-by-side")
      assert.equal("A B C D", column "read_model_id")
      assert.has_error(function()
        execute "UPDATE models SET n = (SELECT n FROM (SELECT n FROM models LIMIT 1) AS m)"
      end)
    end)

    it("replaces a table whose unique long field was added in place, and removes the field" .. slow, function()
      deploy(models("n = t.bytes { unique = true }", "state.n = event.key"))
      deploy(models("m = t.text()", "state.m = event.key"), "--side-by-side")
      assert.same({ "A B", "m tenant" }, { column "m", (indexes():gsub("_%d+_", "")) })
    end)

    it("does not discard the values of a user's column that gets the name of a field" .. slow, function()
      execute "ALTER TABLE models ADD COLUMN day INTEGER; UPDATE models SET day = 7"
      assert.matches("column day of table models holds values", refused(wider()))
      assert.equal("altered", deploy(wider(), "--force"))
      assert.equal("2024-02-29 2024-02-29", column "day")
    end)

    it("names what a drop would lose, and needs --force for it", function()
      execute "ALTER TABLE models ADD COLUMN mine INTEGER; UPDATE models SET mine = 7"
      execute "CREATE UNIQUE INDEX one_each ON models (tenant)"
      rig:trigger { name = "noted", on = "models", at = "BEFORE DELETE", fails = "no" }
      local problem = refused(wider())
      for _, lost in ipairs { "index one_each", "trigger noted", "column mine" } do
        assert.matches("drops: .*" .. lost, problem)
      end
      assert.matches("on_change.*%-%-force", refused_reload(wider(ON_CHANGE)))
      assert.equal("recreated", deploy(wider(), "--force"))
      assert.same({ "1 1", "cost day n tenant" }, { column "n", indexes() })
    end)

    if database.oracle then
      it("tells a user's index on an expression from that of a unique long field #slow", function()
        deploy(models("n = t.bytes { unique = true }", "state.n = event.key"))
        execute "CREATE INDEX idx_models_lower ON models ((lower(tenant)))"
        execute "CREATE UNIQUE INDEX one_each ON models (tenant)"
        local in_place = refused(wider())
        assert.matches("drops: .*index idx_models_lower", in_place)
        assert.not_matches("idx_models_n", in_place)
        assert.matches("drop index idx_models_lower on an expression%s*$",
          rig.app:fails(3, "rebuild", "models", "--side-by-side"))
      end)
    end

    if database.name == "sqlite" then
      it("changes nothing if the database cannot hold a new field", function()
        assert.matches("at most 18", refused(models("n = t.decimal(19, 2)", "")))
      end)
    end

    it("gives readers a tombstone for each row of a dropped table that does not return" .. slow, function()
      rig:script(old "topic = true,")
      rig:reload()
      rig:run()
      execute "DROP TABLE models"
      assert.equal("created", deploy(wider("topic = true,", "if event.key == 'B' then return moontide.delete end")))
      assert.same({ { read_model_key = "B", payload = '{"n":1,"tenant":"y"}' } },
        rig:query "SELECT read_model_key, payload FROM READ_MODEL_CAPTURE_RECORDS WHERE deleted")
    end)

    it("needs --force after retention, and then continues after the gap", function()
      rig:append("A", "spec.Put", { tenant = "x" })
      rig:run()
      execute [[DELETE FROM EVENT_STORE WHERE global_position <= 2;
        UPDATE HIGH_WATER_MARK_STORE SET topic_start = 2 WHERE topic_name = 'event-store']]
      assert.matches("deleted its messages up to position 2", refused(old()))
      assert.matches("--force", refused(wider 'source = { "event-store", "event-capture" },'), 1, true)
      assert.matches("--force", refused_reload(old(ON_CHANGE .. "revision = 2,")), 1, true)
      deploy(wider(), "--force")
      assert.equal("RUNNING", rig:state "models")
      assert.same({ 1, 1 }, { rig.host:read("models", "A").n, rig.host:read("models", "B").n })
    end)

    it("gives tombstones after retention only for rows that were dropped" .. slow, function()
      rig:script(old "topic = true,")
      rig:reload()
      rig:append("A", "spec.Put", { tenant = "x" })
      rig:run()
      execute [[DELETE FROM EVENT_STORE WHERE global_position <= 2;
        UPDATE HIGH_WATER_MARK_STORE SET topic_start = 2 WHERE topic_name = 'event-store']]
      local function tombstones() return column("read_model_key", "READ_MODEL_CAPTURE_RECORDS WHERE deleted") end
      deploy(old "topic = true,", "--force")
      assert.same({ "", "A B" }, { tombstones(), column "read_model_id" })
      execute "CREATE UNIQUE INDEX one_each ON models (tenant)"
      assert.equal("recreated", deploy(wider "topic = true,", "--force"))
      assert.same({ "B", "A" }, { tombstones(), column "read_model_id" })
    end)

    it("notes other code that rebuilt one key, also after a revert" .. slow, function()
      local function notes() return table.concat(rig.app:json("status").notes) end
      rig.app:ok("rebuild", "models", "--key", "A")
      assert.equal("", notes())
      rig:script(models("n = t.integer()", "state.n = 7"))
      rig.app:ok("rebuild", "models", "--key", "A")
      rig:script(old())
      rig.app:ok("run", "--until-idle")
      assert.matches("derived by older code", notes())
      deploy(old())
      assert.same({ "", "1 1" }, { notes(), column "n" })
    end)

    if database.name == "postgres" then
      it("keeps row-level security and grants, and refuses a new type under a policy", function()
        execute [[ALTER TABLE models ENABLE ROW LEVEL SECURITY; CREATE POLICY few ON models USING (n < 5);
          GRANT SELECT ON models TO pg_monitor; CREATE VIEW counts AS SELECT n FROM models]]
        local function protection()
          return rig:query [[SELECT relrowsecurity, relacl::text,
            (SELECT count(*) FROM pg_policy WHERE polrelid = c.oid) FROM pg_class AS c WHERE oid = 'models'::regclass]]
        end
        local before = protection()
        rig:script(wider(ON_CHANGE))
        rig:reload()
        rig:run()
        assert.same({ before, "2024-02-29 2024-02-29" }, { protection(), column "day" })
        local problem = refused(retyped())
        for _, lost in ipairs { "policy few", "row%-level security", "view counts", "grants to pg_monitor" } do
          assert.matches("drops: .*" .. lost, problem)
        end
        refused_reload(retyped(ON_CHANGE))
        assert.equal("recreated", deploy(retyped(), "--force"))
        assert.equal("n1 n2", column "n")
      end)
    else
      it("keeps a view of a retyped column" .. slow, function()
        execute "CREATE VIEW counts AS SELECT n FROM models"
        assert.equal("altered", deploy(retyped()))
        assert.equal("n1 n2", column("n", "counts"))
      end)
    end

    if database.name == "mysql" then
      it("does not drop a check constraint with its column #slow", function()
        execute "ALTER TABLE models ADD CONSTRAINT positive CHECK (n > 0)"
        assert.matches("constraint positive uses column n", refused(retyped()))
      end)

      it("lets the projection continue if a transaction keeps the table from being altered #slow", function()
        local reader = rig.app.db:hold "BEGIN; SELECT count(*) FROM models;"
        local before = stored()
        rig:script(wider())
        assert.not_equal(0, rig.app:moontide("rebuild", "models", "--in-place").code)
        reader.release()
        assert.same(before, stored())
      end)

      it("stays halted after a crash between the DDL and the reset, until it is repeated #slow", function()
        execute "ALTER TABLE models DROP COLUMN n"
        rig:trigger { name = "crash", on = "CONSUMER_CHECKPOINTS", at = "BEFORE UPDATE", only = "NEW.epoch > 0",
          fails = "crash" }
        assert.matches("crash", rig.app:fails(1, "rebuild", "models", "--in-place"))
        rig:drop_trigger "crash"
        rig:reopen()
        assert.equal("HALTED DECLARATION_CHANGED", rig:state "models")
        rig.host:rebuild("models", { in_place = true })
        rig:run()
        assert.equal("1 1", column "n")
      end)
    end
  end)

  describe("a rebuild of a SQL projection", function()
    local function handlers(values, options)
      return ([[
        return moontide.sql_projection "models" { tables = "t.sql", %s
          reset = function(ctx) ctx:execute "DELETE FROM models" end,
          on = { ["spec.Put"] = function(event, ctx)
            ctx:upsert("models", { id = event.key }, { n = moontide.add(1), %s })
          end } }]]):format(options or "", values or "")
    end

    local function tables(columns)
      return ("-- CREATE TABLE models (old INT)\nCREATE TABLE IF NOT EXISTS models (%s);"):format(columns)
    end

    before_each(function() start(handlers(), { ["t.sql"] = tables "id VARCHAR(9) PRIMARY KEY, n BIGINT" }) end)

    it("is refused until the table has the columns of its script", function()
      if database.name == "hsqldb" then database.skip "needs an expression as a default" end
      rig.app:write("t.sql", tables [[id VARCHAR(9), n BIGINT DEFAULT (1 + 2), kind VARCHAR(9) DEFAULT 'a, (b',
        CONSTRAINT named PRIMARY KEY (id), CHECK (n IN (1, 2))]])
      assert.matches("table models lacks the column kind VARCHAR(9)", refused(handlers "kind = 'k'"), 1, true)
      assert.matches("lacks the column kind", refused_reload(handlers("kind = 'k'", ON_CHANGE)))
      execute "ALTER TABLE models ADD COLUMN kind TEXT"
      rig:reload()
      rig:run()
      assert.same({ "1 1", "k k" }, { column "n", column "kind" })
    end)

    it("is refused if only a handler uses a missing column", function()
      assert.matches("handler for spec.Put cannot run.*kind", refused(handlers "kind = 'k'"))
      assert.matches("on_change.*kind", refused_reload(handlers("kind = 'k'", ON_CHANGE .. "revision = 2,")))
    end)

    it("tries the handler of a rare type, but accepts a message that fails on its data" .. slow, function()
      local events = {}
      for i = 1, 60 do events[i] = { "A", "spec.Put", {} } end
      events[61] = { "A", "spec.Rare", {} }
      rig:append_all(events)
      rig:run()
      local function rare(call)
        return (handlers(nil, 'retry = { attempts = 1 }, on_error = "skip",')
          :gsub("on = {", '%0 ["spec.Rare"] = function(_, ctx) ' .. call .. " end,"))
      end
      assert.matches("spec.Rare cannot run", refused(rare 'ctx:execute "UPDATE models SET absent = 1"'))
      assert.matches("spec.Rare cannot run", refused(rare 'ctx:query "SELECT absent FROM models"'))
      assert.matches("spec.Rare cannot run", refused(rare 'ctx:update "DELETE FROM absent"'))
      deploy(rare [[ctx:try(function() ctx:query "SELECT absent FROM models" end)]])
      deploy(rare [[ctx:execute "INSERT INTO models (id, n) VALUES ('A', 0)"]])
      assert.equal("61 1", column("n", "models WHERE id = 'A'") .. " " .. column("n", "models WHERE id = 'B'"))
    end)

    it("is refused if every message fails, unless it is forced" .. slow, function()
      assert.matches("every message that was tried fails", refused(handlers "kind = event.payload.no.such"))
      rig.app:ok("rebuild", "models", "--in-place", "--force")
      assert.equal("", column "n")
    end)

    it("refuses a reload whose reset fails" .. slow, function()
      local script = handlers(nil, ON_CHANGE .. "revision = 2,"):gsub("FROM models", "FROM absent")
      assert.matches("on_change: the reset of 'models' failed", refused_reload(script))
    end)

    it("warns if reset leaves rows" .. slow, function()
      assert.not_matches("still has rows", rig.app:expect(0, "rebuild", "models", "--in-place").err)
      rig:run()
      rig:script((handlers():gsub("FROM models", "%0 WHERE id = 'A'")))
      assert.matches("table models still has rows after reset",
        rig.app:expect(0, "rebuild", "models", "--in-place").err)
    end)

    it("happens when the projection returns after an unsubscribe", function()
      for _ = 1, 2 do
        rig.host:unsubscribe("models", { force = true })
        rig:reopen()
        rig:run()
        assert.equal("1 1", column "n")
      end
      local epoch = rig:consumer("models").epoch
      rig:reopen()
      assert.equal(epoch, rig:consumer("models").epoch)
      assert.equal("RUNNING", rig:state "models")
    end)

    it("happens when one of its sources returns after an unsubscribe" .. slow, function()
      deploy(handlers(nil, 'source = { "event-store", "event-capture" },'))
      rig.app:ok("unsubscribe", "models", "--source", "event-store", "--force")
      rig:reopen()
      rig:run()
      assert.equal("1 1", column "n")
    end)

    it("needs reset or empty tables after an unsubscribe" .. slow, function()
      rig.host:unsubscribe("models", { force = true })
      rig:script((handlers():gsub("reset = [^\n]*", "")))
      assert.matches("table models still holds rows", rig.app:fails(78, "run", "--until-idle"))
      execute "DELETE FROM models"
      rig:run_program()
      rig:run_program()
      assert.equal("1 1", column "n")
    end)

    it("needs them also when a test host restarts" .. slow, function()
      rig:script((handlers():gsub("reset = [^\n]*", "")))
      rig:reopen()
      rig.host:unsubscribe("models", { force = true })
      assert.error_matches(function() rig.host:restart() end, "table models still holds rows")
    end)

    it("is refused if a type or the primary key differs" .. slow, function()
      rig.app:write("t.sql", tables "id VARCHAR(9) PRIMARY KEY, n DOUBLE PRECISION")
      assert.matches("column n of table models is %w+.* instead of DOUBLE PRECISION", refused(handlers()))
      rig.app:write("t.sql", tables "id VARCHAR(9), n BIGINT, PRIMARY KEY (id, n)")
      assert.matches("another primary key", refused(handlers()))
      rig.app:write("t.sql", tables "id VARCHAR(9) PRIMARY KEY, n INTEGER")
      deploy(handlers())
      assert.same({ 1, "1 1" }, { rig:consumer("models").epoch, column "n" })
    end)
  end)
end)
