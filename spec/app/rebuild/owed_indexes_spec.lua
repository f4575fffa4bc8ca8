-- Tags: #wide #asan
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"

local BACKLOG, FAR = 20000, 900000
local TOTALS = [[
local moontide = require "moontide"
local t = moontide.types
return moontide.projection "%s" { %s
  fields = { code = t.text { unique = true }, cents = t.integer(), Owner = t.text(), %s },
  on = {
    Paid = function(state, event) state.code, state.cents, state.Owner, state.plain = event.key, 1, "Ann", 1 end,
    Bad = function() error "bad" end,
  } }]]
local READER = [[
return require("moontide").listener "reader" { start = "beginning",
  on = { Ask = function(event, ctx) ctx[event.payload.how](ctx, event.payload.sql) end } }]]
local NONE, ALL = "code", "cents code owner"

local app

local function declare(options, fields, name)
  app:write("handlers/totals.lua", TOTALS:format(name or "totals", options or "", fields or ""))
end

local function append(event_type, payload)
  app:append { { type = event_type, payload = application.json.encode(payload or { n = 1 }) } }
end

local function records()
  return app.db:value "SELECT count(*) FROM pg_statistic_ext WHERE stxnamespace = current_schema()::regnamespace"
end

local function failures() return app.db:value "SELECT count(*) FROM CONSUMER_UNDELIVERED_MESSAGES" end

--- The columns of the valid or invalid indexes, except the primary key.
local function indexed(name, invalid)
  local sql = [[SELECT a.attname AS name FROM pg_index i JOIN pg_attribute a ON a.attrelid = i.indrelid
    AND a.attnum = ANY (i.indkey) WHERE i.indrelid = '%s'::regclass AND NOT i.indisprimary AND i.indisvalid = %s]]
  local names = {}
  for i, row in ipairs(app.db:query(sql:format(name or "totals", not invalid))) do names[i] = row.name end
  table.sort(names)
  return table.concat(names, " ")
end

--- The positions before `last` are unused, which makes a backlog that is cheap to read.
local function create(database, last, config)
  app = application.new { database = database, config = config }
  app:ok("schema", "upgrade")
  app.db:execute "CREATE TABLE gate (n INTEGER)"
  if last > 1 then app.db:set_counter(last - 1) end
  append "Paid"
  declare()
end

--- Leaves the table as a host does that stops before the position `through`.
local function owe(database, through, config)
  create(database, 1, config)
  app:write("handlers/reader.lua", READER)
  app:ok("run", "--until-idle")
  for _, field in ipairs { "cents", "owner" } do
    app.db:execute((("DROP INDEX idx_totals_$f; \z
      CREATE STATISTICS moontide_owes_index_$n_$f ON read_model_id, $f FROM totals")
      :gsub("%$(.)", { f = field, n = through })))
  end
end

local function finished(host, name)
  await.state(host, "the indexes", function() return records() == "0" end)
  assert.equal(ALL, indexed(name))
end

local function ask(how, sql) append("Ask", { how = how, sql = sql }) end

--- Waits until a handler has run a slow statement, which gives other processes time to do harm.
local function work(host)
  local rows = app:count "gate"
  ask("execute", "INSERT INTO gate SELECT 0 FROM pg_sleep(0.3)")
  await.value(host, app.db, "SELECT count(*) FROM gate", rows + 1)
end

local function claim()
  return app.db:hold "SELECT pg_advisory_lock(1836019567, hashtext(current_schema() || '.totals'));"
end

--- An open writer makes the creation slow, as a large table does, so that it becomes a concurrent one.
local function delay() return app.db:hold "BEGIN; LOCK TABLE totals IN ROW EXCLUSIVE MODE;" end

--- Waits until a concurrent creation has begun, and returns the id of its index.
local function unfinished(host)
  return await.state(host, "the creation", function()
    return app.db:value "SELECT max(indexrelid) FROM pg_index WHERE indrelid = 'totals'::regclass AND NOT indisvalid"
      :match "%d+"
  end)
end

local function add_user(attributes)
  local role = "owed" .. tostring(os.time()) .. math.random(1e6)
  app.db:execute((("CREATE ROLE $r LOGIN PASSWORD 'secret' $a; GRANT USAGE ON SCHEMA $s TO $r; \z
    GRANT ALL ON ALL TABLES IN SCHEMA $s TO $r; GRANT ALL ON ALL SEQUENCES IN SCHEMA $s TO $r")
    :gsub("%$(.)", { r = role, s = app.db.schema, a = attributes or "" })))
  app:on_close(function() app.db:execute(("DROP OWNED BY %s CASCADE; DROP ROLE %s"):format(role, role)) end)
  return (app.db.url:gsub("//[^@]*@", "//" .. role .. ":secret@")), role
end

dialect.only("postgres", function(database)
  after_each(function() app:close() end)

  local function runs_with(expected)
    local log = app:expect(0, "run", "--until-idle").err
    assert.equal(expected, log:find "after the backlog" ~= nil)
    assert.same({ ALL, "0" }, { indexed(), records() })
  end

  it("a new table gets its indexes after a large backlog, and a run until idle waits for them", function()
    create(database, BACKLOG)
    declare("", "plain = t.integer { index = false }")
    runs_with(true)
    app.db:execute "DROP INDEX idx_totals_cents"
    app:ok("run", "--until-idle")
    assert.equal("code owner", indexed())
  end)

  it("a table with a small backlog is indexed at once", function()
    create(database, BACKLOG - 1)
    runs_with(false)
  end)

  it("a table is indexed at once if a synchronous listener could query it", function()
    create(database, BACKLOG)
    app:write("handlers/sync.lua", [[local moontide = require "moontide"
      return { moontide.event_type "Called" { store = "typed", recorded = true,
          fields = { n = moontide.types.integer() } },
        moontide.listener "sync" { delivery = "sync", on = { Called = function() end } } }]])
    runs_with(false)
  end)

  it("the next host creates the indexes that a killed one has left", function()
    create(database, BACKLOG)
    app:shorten_leases()
    local held = claim()
    local host = await.running(app, "run", "--workers", "0")
    host:signal "KILL"
    host:wait(60)
    assert.same({ NONE, "2" }, { indexed(), records() })
    held.release()
    app:ok("run", "--until-idle")
    assert.same({ ALL, "0" }, { indexed(), records() })
  end)

  it("the indexes wait for the backlog, and status lists them meanwhile", function()
    owe(database, 3)
    local host = await.running(app, "run", "--workers", "2")
    append "Paid"
    await.position(host, app.db, 2)
    assert.matches("table totals has no index yet on .*cents.*after position 3", app:ok "status")
    assert.same({ NONE, "" }, { indexed(), indexed(nil, true) })
    append "Paid"
    finished(host)
    assert.not_matches("no index yet", app:ok "status")
  end)

  for name, act in pairs {
    ["is paused"] = function() app:ok("pause", "totals") end,
    ["halts"] = function() append "Bad" end,
    ["is queried by a handler"] = function() ask("query", "SELECT * FROM totals") end,
    ["is read by a handler's write"] = function() ask("execute", "INSERT INTO gate SELECT cents FROM totals") end,
    ["is queried through a view"] = function() ask("query", "SELECT * FROM sums") end,
    ["is removed by a reload"] = function(host)
      os.remove(app:file "handlers/totals.lua")
      host:signal "HUP"
    end,
  } do
    it("the indexes are created at once if the projection " .. name, function()
      owe(database, FAR, 'on_error = "halt"')
      app.db:execute "CREATE VIEW sums AS SELECT cents FROM totals"
      local host = await.running(app, "run")
      await.logged(host, "after the backlog")
      act(host)
      finished(host)
    end)
  end

  for _, source in ipairs { "totals", "amounts", "amounts_of()" } do
    it("a statement that is slow while it reads owed indexes in " .. source .. " uses no attempt", function()
      owe(database, FAR, 'limits = { time = "300ms" }')
      app.db:execute "CREATE VIEW amounts AS SELECT cents FROM totals; \z
        CREATE FUNCTION amounts_of() RETURNS SETOF amounts LANGUAGE sql AS 'SELECT * FROM amounts'"
      local held = delay()
      local host = await.running(app, "run")
      ask("query", "SELECT cents, pg_sleep(20) FROM " .. source)
      await.logged(host, "without using an attempt")
      local began = process.now()
      await.state(host, "some repetitions", function() return process.now() - began > 3 end)
      unfinished(host)
      assert.equal("0", failures())
      held.release()
      finished(host)
      await.state(host, "the failure", function() return failures() == "1" end)
    end)
  end

  it("a slow statement that cannot read the table fails while its indexes wait", function()
    owe(database, FAR, 'limits = { time = "300ms" }')
    app.db:execute "CREATE VIEW amounts AS SELECT cents FROM totals; CREATE VIEW gates AS SELECT n FROM gate"
    local held = delay()
    local host = await.running(app, "run")
    ask("query", "SELECT pg_sleep(20), (SELECT count(*) FROM gates)")
    await.state(host, "the failure", function() return failures() == "1" end)
    unfinished(host)
    held.release()
  end)

  it("one of several workers creates the indexes, while all of them keep their leases and work", function()
    owe(database, 1)
    app.lease_duration = "4s"
    app:configure 'limits = { time = "1s" }'
    local held = delay()
    local hosts = { await.running(app, "run", "--workers", "2"), await.running(app, "run", "--workers", "2") }
    local first, began = unfinished(hosts[1]), process.now()
    repeat
      work(hosts[1])
      append "Paid"
    until process.now() - began > 5
    assert.equal(first, unfinished(hosts[1]))
    held.release()
    finished(hosts[1])
    local function lines(text) return await.lines(hosts[1], text) + await.lines(hosts[2], text) end
    await.state(hosts[1], "the report", function() return lines "has its indexes" > 0 end)
    assert.same({ 0, 0, "0" }, { lines "still lacks", lines "expired", failures() })
    assert.equal("1", app.db:value("SELECT count(*) FROM pg_index WHERE indexrelid = " .. first))
  end)

  for _, signal in ipairs { "KILL", "TERM" } do
    it("a creation that SIG" .. signal .. " interrupts is repeated", function()
      owe(database, 1)
      app:shorten_leases()
      local held = delay()
      local host = await.running(app, "run", "--workers", "0")
      unfinished(host)
      host:signal(signal)
      local ended = host:wait(60)
      if signal == "TERM" then
        assert.matches("may still lack its indexes.*schema upgrade", ended.err)
        assert.same({ 0, NONE }, { ended.code, indexed() })
      end
      held.release()
      app:ok("run", "--until-idle")
      assert.same({ ALL, "", "0" }, { indexed(), indexed(nil, true), records() })
    end)
  end

  it("a table that is quick to index does not wait for a backup", function()
    owe(database, 1)
    local held = app.db:hold_snapshot()
    finished(await.running(app, "run"))
    held.release()
  end)

  it("a rebuild that changes a field's type after an interrupted creation leaves one index on it", function()
    owe(database, 1)
    local held, host = delay(), await.running(app, "run", "--workers", "0")
    unfinished(host)
    host:signal "TERM"
    host:wait(60)
    held.release()
    app:write("handlers/totals.lua", (app:read("handlers/totals.lua"):gsub("cents = t.integer", "cents = t.double")))
    app:ok("rebuild", "totals", "--in-place")
    app:ok("run", "--until-idle")
    assert.same({ ALL, "", "0" }, { indexed(), indexed(nil, true), records() })
  end)

  for _, command in ipairs { { "run", "--until-idle" }, { "schema", "upgrade" } } do
    it(command[1] .. " creates no index for a field that has got index = false meanwhile", function()
      owe(database, FAR)
      app.db:execute "ALTER TABLE totals SET (fillfactor = 50)"
      app:write("handlers/totals.lua",
        (app:read("handlers/totals.lua"):gsub("Owner = t.text%(%)", "Owner = t.text { index = false }")))
      app:ok(unpack(command))
      assert.same({ "cents code", "0" }, { indexed(), records() })
      assert.equal("{fillfactor=50}", app.db:value "SELECT reloptions FROM pg_class WHERE oid = 'totals'::regclass")
    end)
  end

  it("a host polls the catalog only while indexes are owed", function()
    owe(database, 1)
    local host = await.running(app, "run", "--workers", "0")
    finished(host)
    await.logged(host, "has its indexes")
    work(host)
    app.db:execute "DROP INDEX idx_totals_cents; \z
      CREATE STATISTICS moontide_owes_index_1 ON read_model_id, cents FROM totals"
    for _ = 1, 5 do work(host) end
    assert.same({ "code owner", "1" }, { indexed(), records() })
  end)

  it("only recorded indexes are created, and none that the user has made", function()
    owe(database, FAR)
    app.db:execute(("DROP STATISTICS moontide_owes_index_%d_owner; CREATE INDEX mine ON totals (cents)"):format(FAR))
    app:ok("run", "--until-idle")
    assert.same({ "cents code", "0" }, { indexed(), records() })
  end)

  it("an index gets another name if the user has taken its own", function()
    owe(database, FAR)
    app.db:execute "CREATE INDEX idx_totals_cents ON totals (message_id, cents)"
    app:ok("run", "--until-idle")
    assert.equal("cents cents code message_id owner", indexed())
  end)

  it("the longest values fit their indexes", function()
    create(database, BACKLOG)
    declare("", "data = t.bytes()")
    app:write("handlers/totals.lua", (app:read("handlers/totals.lua"):gsub("state.plain = event.key, 1, \"Ann\", 1", [[
      state.data = event.key, 1, ("\u{1F600}"):rep(255), ""
      for _ = 1, 9000 do state.data = state.data .. string.char(math.random(65, 90)) end]])))
    app:ok("run", "--until-idle")
    assert.same({ "cents code data owner", "0", "0" }, { indexed(), records(), failures() })
    assert.equal("t", app.db:value "SELECT length(data) > 5000 AND length(owner) = 255 FROM totals")
  end)

  it("a value that an index refuses stays, and the index stays owed", function()
    owe(database, 1)
    app.db:execute [[ALTER TABLE totals ALTER owner TYPE text;
      UPDATE totals SET owner = (SELECT string_agg(md5(n::text), '') FROM generate_series(1, 200) AS n)]]
    assert.matches("table totals still lacks its indexes: .*index row", app:fails(75, "run", "--until-idle"))
    assert.equal("6400", app.db:value "SELECT length(owner) FROM totals")
    app.db:execute "UPDATE totals SET owner = 'Ann'"
    app:ok("run", "--until-idle")
    assert.same({ ALL, "", "0" }, { indexed(), indexed(nil, true), records() })
  end)

  it("the indexes follow a renamed projection", function()
    owe(database, FAR)
    declare('renamed_from = "totals",', "", "sums")
    app:ok("run", "--until-idle")
    assert.same({ ALL, "0" }, { indexed "sums", records() })
  end)

  it("a table that is rebuilt in place gets its owed indexes", function()
    owe(database, FAR)
    declare("", "plain = t.integer()")
    app:ok("rebuild", "totals", "--in-place")
    app:ok("run", "--until-idle")
    assert.same({ ALL .. " plain", "0" }, { indexed(), records() })
  end)

  it("a side-by-side rebuild indexes its table at once, and switches after the live one has its indexes", function()
    owe(database, FAR)
    app.db:set_counter(BACKLOG)
    append "Paid"
    app:ok("rebuild", "totals", "--side-by-side")
    assert.equal(ALL, indexed "totals__1")
    -- Without the claim, the indexes could be ready first even if the switch did not wait for them.
    local held = claim()
    local host = await.start(app, "run", "--until-idle")
    await.logged(host, "rebuilt, epoch 1")
    for _ = 1, 5 do work(host) end
    assert.not_matches("switched to the rebuilt table", host:err())
    held.release()
    local ended = host:wait(60)
    local log = ended.err
    assert.equal(0, ended.code, log)
    -- The switch follows the catalog, so its line may precede the report of the thread that created the indexes.
    assert.matches("has its indexes", log)
    assert.matches("switched to the rebuilt table", log)
    assert.same({ ALL, ALL }, { indexed(), indexed(log:match "previous table is now ([%w_]+)") })
  end)

  it("with schema.create = false, only schema upgrade creates the indexes", function()
    owe(database, 1)
    app:configure "schema = { create = false }"
    app:ok("run", "--until-idle")
    assert.equal(NONE, indexed())
    assert.matches("created the indexes on .*cents.* in totals", app:ok("schema", "upgrade"))
    assert.same({ ALL, "0" }, { indexed(), records() })
  end)

  it("a user who may not create the indexes does the other work, and leaves them to another host", function()
    owe(database, 1)
    local url = add_user()
    append "Paid"
    app:ok("run", "--until-idle", "--database", url)
    assert.equal(NONE, indexed())
    await.running(app, "run", "--database", url)
    finished(await.running(app, "run"))
    assert.equal("0", failures())
  end)

  local function options() return app.db:value "SELECT reloptions FROM pg_class WHERE oid = 'totals'::regclass" end

  it("the table ends with the storage options of one that is indexed at once", function()
    create(database, BACKLOG)
    app:ok("run", "--until-idle")
    assert.equal("", options())
    declare("", "plain = t.integer { index = false }", "other")
    app:ok("deploy", "--accept")
    app:ok("run", "--until-idle")
    assert.equal("{fillfactor=50}", app.db:value "SELECT reloptions FROM pg_class WHERE oid = 'other'::regclass")
  end)

  it("a table is indexed at once with the setting that a pooler requires", function()
    create(database, BACKLOG, "prepare = false")
    assert.not_matches("after the backlog", app:expect(0, "run", "--until-idle").err)
    assert.equal(ALL, indexed())
  end)

  it("schema upgrade waits for a host's creation, and drops none of its indexes", function()
    owe(database, 1)
    local held, host = delay(), await.running(app, "run")
    local first = unfinished(host)
    local upgrade = app:start("schema", "upgrade")
    await.logged(upgrade, "creating the indexes of totals; a large table waits for all older transactions")
    work(host)
    held.release()
    assert.equal(0, upgrade:wait(60).code)
    finished(host)
    assert.equal("t", app.db:value("SELECT indisvalid FROM pg_index WHERE indexrelid = " .. first))
  end)

  it("status names the transaction that delays a creation, also to another user", function()
    owe(database, 1)
    local url = add_user()
    local backup, held = app.db:hold_snapshot(), delay()
    app:configure "reload = { watch = false }"
    local host = await.running(app, "run")
    unfinished(host)
    held.release()
    await.state(host, "the wait for the backup", backup.blocks)
    declare('on_change = "rebuild",', "plain = t.integer()")
    app:ok "deploy"
    local builder = app.db:value "SELECT pid FROM pg_stat_progress_create_index WHERE relid = 'totals'::regclass"
    local expected = ("while session %s builds an index on it; the build waits for "
      .. "the transaction of session %s (psql)"):format(builder, backup.said():match "session (%d+)")
    for _, text in ipairs { app:ok "status", (app:ok("status", "--database", url)) } do
      assert.matches(expected, text, 1, true)
      assert.not_matches("keeps its transaction open", text)
    end
    backup.release()
    await.state(host, "the rebuild", function() return indexed() == ALL .. " plain" end)
    held = delay()
    declare('on_change = "rebuild",', "plain = t.integer(), more = t.text { optional = true }")
    app:ok "deploy"
    await.state(host, "an ordinary holder", function() return app:ok("status"):find "keeps its transaction open" end)
    held.release()
  end)

  it("a run until idle logs once which transaction its indexes wait for", function()
    owe(database, 1)
    local held = delay()
    local run = app:start("run", "--until-idle")
    local line = "the indexes of table totals wait for the transaction of session " .. held.said():match "session (%d+)"
    await.logged(run, line)
    process.pause(2500) -- two more checks
    held.release()
    assert.same({ 0, 1, ALL }, { run:wait(60).code, await.lines(run, line), indexed() })
  end)

  it("a host behind a pooler creates the indexes that another one has left", function()
    owe(database, 1, "prepare = false")
    app:ok("run", "--until-idle")
    assert.same({ ALL, "0" }, { indexed(), records() })
  end)

  it("a host waits while another session has claimed the table", function()
    owe(database, 1)
    local held = claim()
    local host = await.running(app, "run")
    work(host)
    assert.same({ NONE, 0 }, { indexed(), await.lines(host, "still lacks") })
    held.release()
    finished(host)
  end)

  it("a run until idle creates the indexes although its user may have only one connection", function()
    owe(database, 1)
    local url, role = add_user "CONNECTION LIMIT 1"
    app.db:execute((("ALTER TABLE totals OWNER TO $r; GRANT CREATE ON SCHEMA $s TO $r; \z
      ALTER STATISTICS moontide_owes_index_1_cents OWNER TO $r; \z
      ALTER STATISTICS moontide_owes_index_1_owner OWNER TO $r")
      :gsub("%$(.)", { r = role, s = app.db.schema })))
    app:ok("run", "--until-idle", "--database", url)
    assert.same({ ALL, "0" }, { indexed(), records() })
  end)
end)
