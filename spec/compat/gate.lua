-- Kills a migration when it has done the work of a step or page, and is about to record its progress.
-- A trigger on MOONTIDE_SCHEMA lets a number of updates pass, and blocks the next one.
local process = require "spec.support.process"

local SQL = {
  sqlite = {
    create = { [[CREATE TRIGGER gate BEFORE UPDATE ON MOONTIDE_SCHEMA BEGIN
      UPDATE gate SET passes = passes - 1;
      SELECT (WITH RECURSIVE s(x) AS (SELECT 1 UNION ALL SELECT x FROM s) SELECT count(*) FROM s)
        FROM gate WHERE passes < 0;
      END]] },
    drop = "DROP TRIGGER gate",
  },
  postgres = {
    create = { [[CREATE FUNCTION gate() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
      UPDATE gate SET passes = passes - 1;
      IF (SELECT passes FROM gate) < 0 THEN
        PERFORM pg_advisory_lock('gate'::regclass::oid::int, 0), pg_sleep(600);
      END IF;
      RETURN NEW; END $$]],
      "CREATE TRIGGER gate BEFORE UPDATE ON MOONTIDE_SCHEMA FOR EACH ROW EXECUTE FUNCTION gate()" },
    session = "SELECT pid FROM pg_locks WHERE locktype = 'advisory' AND classid = 'gate'::regclass",
    close = "SELECT pg_terminate_backend(%s)",
    drop = "DROP FUNCTION gate CASCADE",
  },
  mysql = {
    create = { [[CREATE TRIGGER gate BEFORE UPDATE ON MOONTIDE_SCHEMA FOR EACH ROW BEGIN
      UPDATE gate SET passes = passes - 1;
      IF (SELECT passes FROM gate) < 0 THEN DO get_lock(concat(database(), ' gate'), 0), sleep(600); END IF;
      END]] },
    session = "SELECT coalesce(is_used_lock(concat(database(), ' gate')), '')",
    close = "KILL %s",
    drop = "DROP TRIGGER gate",
  },
}

local Gate = {}
Gate.__index = Gate

--- Runs `schema upgrade` until it ends or reaches the gate.
---@param passes integer the updates that may pass
---@return boolean killed
function Gate:run(passes)
  local db, session = self.app.db, ""
  db:execute("UPDATE gate SET passes = " .. passes)
  local program = self.app:start("schema", "upgrade")
  process.wait_until(function()
    if program:code() then return true end
    -- SQLite shows only that the trigger uses the processor. An earlier kill is a valid test too.
    if not self.sql.session then return process.cpu(program.pid) > 0.1 * (passes + 1) end
    session = db:value(self.sql.session)
    return session ~= ""
  end, 60, "the gate")
  program:signal "KILL"
  local result = program:wait(30)
  -- A sleeping session would notice only much later that its client is gone.
  if session ~= "" then db:execute(self.sql.close:format(session)) end
  assert(result.code == 0 or result.code == 128 + 9, result.err)
  return result.code ~= 0
end

function Gate:remove()
  self.app.db:execute(self.sql.drop)
  self.app.db:execute "DROP TABLE gate"
end

---@param app table an application whose database is not migrated
---@return table gate
return function(app)
  local sql = SQL[app.db.name]
  app.db:execute "CREATE TABLE gate (passes INTEGER); INSERT INTO gate VALUES (0)"
  for _, statement in ipairs(sql.create) do app.db:command(statement) end
  return setmetatable({ app = app, sql = sql }, Gate)
end
