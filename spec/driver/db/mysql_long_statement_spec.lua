-- On MariaDB and MySQL, a statement outside a handler may take any time, and a dead server is still noticed.
-- All cases start together, so that the file waits only once.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local folder = require "spec.support.folder"
local json = require("moontide").json
local process = require "spec.support.process"

local LONG, NOTICED, WAIT = 90, 75, 400 -- seconds
-- A host probes a silent server once per lease. This lease leaves only the rule that subcommands have too.
local LONG_LEASE = 'lease = { duration = "10m", heartbeat = "1s" }'
local MODELS = 400 -- of 50 kB each, which exceeds the buffers of the sockets

dialect.only("mysql", function(database)
  local apps = {}

  local function open(config, script)
    apps[#apps + 1] = application.new { database = database, config = config,
      handlers = { ["a.lua"] = 'local m = require "moontide"\nreturn ' .. script } }
    return apps[#apps]
  end

  -- Returns the URL that leads through mariadb_silence.py, and that process.
  local function through(app, text, fault)
    if fault == nil then return app.db.url end
    local proxy = app:launch("python3", folder.source "spec/support/mariadb_silence.py",
      app.db.url:match ":(%d+)/", text, fault)
    local port = process.wait_until(function() return proxy:out():match "^(%d+)\n" end, 20, "the proxy")
    return app.db.url:gsub(":%d+/", ":" .. port .. "/"):gsub("%?.*", "") .. "?ssl-mode=disabled", proxy
  end

  local function create_table(seconds, config, fault)
    local app = open(config, 'm.sql_projection "p" { tables = "t.sql", on = { ["thing.Happened"] = function() end } }')
    app:write("t.sql", ("CREATE TABLE IF NOT EXISTS totals AS SELECT SLEEP(%d) AS n;"):format(seconds))
    app:append { {} }
    local url, proxy = through(app, "SLEEP(", fault)
    return { app = app, proxy = proxy, program = app:start("run", "--until-idle", "--database", url) }
  end

  -- A view stands for one of the tables, and makes its first search slow.
  local function erase()
    local app = open("", 'm.event_type "Joined" { personal = { subject = "id", erase = { name = "" } } }')
    app:append { { type = "Joined", payload = '{"id":"C-1","name":"Ada"}' } }
    app.db:execute(([[RENAME TABLE MOONTIDE_INBOX_LETTERS TO letters;
      INSERT INTO letters (id, arrival, inbox_name, reason, body_size, received_at)
        VALUES (UUID(), UUID(), 'in', 'refused', 0, NOW());
      DELIMITER //
      CREATE FUNCTION slowly() RETURNS INTEGER NO SQL BEGIN
        IF @slept IS NULL THEN SET @slept = SLEEP(%d); END IF;
        IF @slept <> 0 THEN SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'the search was interrupted'; END IF;
        RETURN 0;
      END //
      CREATE VIEW MOONTIDE_INBOX_LETTERS AS SELECT * FROM letters WHERE slowly() = 0 //]]):format(LONG))
    local program = app:start("forget", "C-1", "--json")
    process.wait_until(function()
      return app:count "information_schema.processlist WHERE db = DATABASE() AND state = 'User sleep'" > 0
    end, WAIT, "the slow search")
    return { app = app, program = program }
  end

  local function fill()
    local app = open("", [[m.projection "big" {
      on = { ["thing.Happened"] = function(state) state.text = ("moon"):rep(12500) end } }]])
    local events = {}
    for i = 1, MODELS do events[i] = { aggregate_id = "A-" .. i } end
    app:append(events)
    app:ok("run", "--until-idle")
    return app
  end

  local function succeeds(case)
    assert.equal(0, case.program:wait(WAIT).code, case.program:err())
    assert.not_matches("level=error", case.program:err())
  end

  local function is_noticed(case)
    local seconds = process.wait_until(function() return case.proxy:out():match "gave up after (%d+)" end, WAIT)
    assert.is_true(tonumber(seconds) <= NOTICED, seconds .. " seconds")
  end

  describe("a long statement #slow", function()
    local cases = {}

    lazy_setup(function()
      local big = fill()
      local url, proxy = through(big, "moonmoon", "lost")
      cases.cut = { proxy = proxy, program = big:start("read", "big", "--json", "--database", url) }
      cases.paused = { app = big, program = big:launch("bash", "-c",
        ('set -o pipefail; "$0" read big --json | { dd bs=1 count=1 status=none; sleep %d; cat; } >read.json')
          :format(LONG), folder.program) }
      cases.erasure = erase()
      cases.ddl = create_table(LONG, "")
      cases.full = create_table(LONG, LONG_LEASE, "full")
      cases.lost = create_table(1, LONG_LEASE, "lost")
      cases.gone = create_table(LONG, LONG_LEASE, "gone")
      cases.hung = create_table(LONG, LONG_LEASE, "hung")
    end)

    lazy_teardown(function()
      for _, app in ipairs(apps) do app:close() end
    end)

    it("creates a table in 90 seconds", function()
      succeeds(cases.ddl)
      assert.equal("0", cases.ddl.app.db:value "SELECT n FROM totals") -- an interrupted SLEEP returns 1
      assert.equal(1, cases.ddl.app:json("status", "p").consumers[1].position)
    end)

    it("continues while the server has no connection left for a probe", function()
      succeeds(cases.full)
      assert.matches("refused", cases.full.proxy:out())
      assert.equal("0", cases.full.app.db:value "SELECT n FROM totals")
    end)

    it("searches for an erasure in 90 seconds", function()
      succeeds(cases.erasure)
      assert.equal("", cases.erasure.app:events()[1].payload.name)
    end)

    it("streams into a pipe that pauses for 90 seconds", function()
      succeeds(cases.paused)
      assert.equal(MODELS, #json.decode(cases.paused.app:read "read.json"))
    end)

    for case, fault in pairs { lost = "its answer is lost", cut = "its rows stop arriving",
      gone = "a proxy has lost its server", hung = "the server hangs" } do
      it("ends within 75 seconds if " .. fault, function() is_noticed(cases[case]) end)
    end
  end)
end)
