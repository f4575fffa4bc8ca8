-- Deletions in batches repeat a batch whose transaction was rolled back.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local SUMS = [[return require("moontide").projection "sums" { on = { %s = function(state) state.seen = true end } }]]

-- A rollback does not undo nextval, so only the first commit fails.
local CONFLICT = [[CREATE SEQUENCE deletions;
  CREATE FUNCTION fail_once() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    IF nextval('deletions') = 1 THEN RAISE 'deadlock' USING ERRCODE = '40P01'; END IF;
    RETURN OLD;
  END $$;
  CREATE CONSTRAINT TRIGGER fail_once AFTER DELETE ON %s INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION fail_once()]]

dialect.each(function(database)
  if database.name ~= "postgres" then return end

  describe("after a conflict at the commit #wide", function()
    local app

    after_each(function() app:close() end)

    it("a rebuild deletes the obsolete read models", function()
      app = application.new { database = database, handlers = { ["sums.lua"] = SUMS:format "Added" } }
      app:append { { aggregate_id = "A", type = "Added" }, { aggregate_id = "B", type = "Other" } }
      app:ok("run", "--until-idle")
      app.db:execute(CONFLICT:format "sums")
      app:write("handlers/sums.lua", SUMS:format "Other")
      app:ok("rebuild", "sums")
      app:ok("run", "--until-idle")
      assert.equal(0, app:count "CONSUMER_CHECKPOINTS WHERE replay_through IS NOT NULL")
      assert.same({ { read_model_id = "B" } }, app.db:query "SELECT read_model_id FROM sums")
    end)

    it("retention deletes the expired events", function()
      app = application.new { database = database, config = "capture = { max_rows = 1 }" }
      app:ok("emit", { stdin = ('{"type":"thing.Seen","key":"A","payload":{}}\n'):rep(3) })
      app.db:execute(CONFLICT:format "EVENT_CAPTURE_RECORDS")
      app:ok("run", "--until-idle")
      assert.equal(1, app:count "EVENT_CAPTURE_RECORDS")
    end)
  end)
end)
