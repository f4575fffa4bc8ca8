-- Hosts of the last release and of this one share a database under traffic. scripts/rolling-upgrade runs this file.
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local folder = require "spec.support.folder"

local OLD, NEW = assert(os.getenv "MOONTIDE_FORMER", "run scripts/rolling-upgrade"), folder.program

local CONFIG = 'partitions = 4, poll = { max_interval = "20ms" }, \z
  lease = { duration = "20s", heartbeat = "200ms", rebalance = "200ms" },'

-- Each consumer notes the numbers of a key in the order in which it applies them.
local HANDLERS = [[
local m = require "moontide"
local function note(ctx, who, key, n)
  local place = ctx:query("SELECT count(*) AS n FROM notes WHERE who = ? AND stream = ?", who, key)[1].n
  ctx:execute("INSERT INTO notes VALUES (?, ?, ?, ?)", who, key, place, n)
end
local function remember(state, event) state.seen = (state.seen or "") .. event.payload.n .. " " end
return {
  m.event_type "Added" { fields = { n = m.types.integer(), who = m.types.text() }, tags = { "who" } },
  m.event_type "Wanted" { store = "typed", fields = { n = m.types.integer() } },
  m.projection "lists" { on = { Added = remember } },
  m.projection "mirror" { source = "read-model:lists",
    on = { ["read-model.Changed"] = function(_, event) return event.payload end } },
  m.projection "echoes" { source = "event-capture", on = { Echoed = remember } },
  m.listener "relay" { start = "beginning", tables = "notes.sql", on = { Added = function(event, ctx)
    note(ctx, "relay", event.key, event.payload.n)
    ctx:emit("Echoed", { n = event.payload.n }, { key = event.key })
    ctx:emit("Wanted", { n = event.payload.n }, { key = event.key })
  end } },
  m.listener "work" { delivery = "deferred", ordered = true,
    on = { Wanted = function(event, ctx) note(ctx, "work", event.key, event.payload.n) end } },
  m.saga "watch" { id = m.by "who", start = "beginning", starts = { "Added" },
    on = { Added = function(saga, event, ctx)
      note(ctx, "watch", event.key, event.payload.n)
      saga:deadline("later", "1h")
    end },
    deadlines = { later = function() end } },
  m.schedule "tick" { every = "1s", emit = "Tick", missed = "all" },
}]]

-- The two programs take turns until the file `stop` exists.
local TRAFFIC = [[
n=0
while [ ! -e stop ]; do
  n=$((n + 1))
  [ $((n % 2)) = 0 ] && program=$1 || program=$2
  printf '{"aggregate_type":"thing","aggregate_id":"k%d","type":"Added","payload":{"n":%d,"who":"k%d"}}\n' \
    $((n % 7)) $n $((n % 7)) | "$program" -q append || exit 1
done
echo $n]]

dialect.each(function(database)
  for _, creates in ipairs { true, false } do
    it(("upgrades hosts one at a time and goes back, with schema.create = %s"):format(creates), function()
      local app = application.new { database = database, config = CONFIG, handlers = { ["all.lua"] = HANDLERS } }
      finally(function() app:close() end)
      app:write("notes.sql", "CREATE TABLE IF NOT EXISTS notes (who VARCHAR(9), stream VARCHAR(9), place BIGINT, \z
        n BIGINT, PRIMARY KEY (who, stream, place));")
      local function old(...)
        local result = app:exec(OLD, ...)
        assert.equal(0, result.code, result.err)
      end
      old("run", "--until-idle")
      local tables = app.db:tables()
      app:configure(CONFIG .. (" schema = { create = %s }"):format(creates))
      local traffic = app:launch("sh", "-c", TRAFFIC, "traffic", OLD, NEW)

      local hosts = {}
      local function converge()
        local host, goal = hosts[#hosts], app:count() + 10
        await.value(host, app.db, "SELECT count(DISTINCT instance_id) FROM PARTITION_OWNERSHIP", tostring(#hosts))
        await.state(host, "more jobs", function() return app:count "notes WHERE who = 'work'" >= goal end)
      end
      local function stop_oldest()
        local host = table.remove(hosts, 1)
        host:signal "TERM"
        assert.equal(0, host:wait(60).code, host:err())
        assert.not_matches("level=error", host:err())
        assert.not_matches("different declaration", host:err())
      end
      for _, program in ipairs { OLD, OLD, NEW, NEW, OLD, OLD } do
        hosts[#hosts + 1] = await.ready(await.launch(app, program, "run", "--workers", "1"))
        converge()
        if #hosts == 3 then stop_oldest() end
        converge()
      end
      app:write("stop", "")
      local total = assert(tonumber(traffic:wait(60).out), traffic:err())
      stop_oldest()
      stop_oldest()
      old("run", "--until-idle")
      old "status"

      if creates then
        assert.matches("moontide_state", table.concat(app.db:tables(), " "):lower())
      else
        assert.same(tables, app.db:tables())
      end
      for stream = 0, 6 do
        local key, numbers = "k" .. stream, {}
        for n = stream > 0 and stream or 7, total, 7 do numbers[#numbers + 1] = n end
        for _, who in ipairs { "relay", "work", "watch" } do
          local sql = ("SELECT n FROM notes WHERE who = '%s' AND stream = '%s' ORDER BY place"):format(who, key)
          assert.equal(table.concat(numbers, "\n"), app.db:value(sql), who)
        end
        for _, name in ipairs { "lists", "mirror", "echoes" } do
          assert.equal(table.concat(numbers, " ") .. " ", app:json("read", name, key)[1].state.seen, name)
        end
      end
      assert.equal(total, app:count "MOONTIDE_EVENT_TAGS")
      local ticks = "SELECT count(%s) FROM EVENT_CAPTURE_RECORDS WHERE event_type = 'Tick'"
      assert.equal(app.db:value(ticks:format "*"), app.db:value(ticks:format "DISTINCT occurred_at"))
    end)
  end
end)

local SAGA = [[local m = require "moontide"
return m.saga "order" { id = m.by "id", starts = { "Placed" }, %s
  on = { Placed = function(saga, _, ctx) ctx:emit(%q, {}) saga.state.n = 1 end } }]]
local REVISED = SAGA:format("revision = 1, upcast = { [0] = { remove = { 'n' } } },", "new")

dialect.each(function(database)
  it("keeps hosts of the last release from a saga whose state has a revision", function()
    local app = application.new { database = database, config = CONFIG .. " reload = { watch = false }," }
    finally(function() app:close() end)
    local function place() app:append { { type = "Placed", payload = '{"id":"A"}' } } end
    local function seen(by) return app:count(("EVENT_CAPTURE_RECORDS WHERE event_type = '%s'"):format(by)) end
    app:write("handlers/a.lua", SAGA:format("", "old"))
    local old = await.ready(await.launch(app, OLD, "run", "--workers", "1"))
    place()
    await.state(old, "the first event", function() return seen "old" == 1 end)
    app:write("handlers/a.lua", REVISED)
    local new = await.running(app, "run", "--workers", "1")
    place()
    await.state(new, "the second event", function() return seen "new" == 1 end)
    new:signal "TERM"
    assert.equal(0, new:wait(60).code)
    place()
    app:write("handlers/a.lua", SAGA:format("", "old"))
    app:exec(OLD, "reload", "--accept")
    -- 0.4.0 is locked out of the saga. Later releases know revisions, and let the instance wait.
    local locked_out = app:exec(OLD, "--version").out:find " 0%.4%."
    if locked_out then
      await.logged(old, "need Moontide 0.5.0")
    else
      await.value(old, app.db, "SELECT failure_count FROM CONSUMER_UNDELIVERED_MESSAGES", "0")
    end
    old:signal "TERM"
    old:wait(60)
    local start = app:exec(OLD, "run", "--until-idle")
    assert.not_equal(0, start.code)
    if locked_out then assert.matches("need Moontide 0.5.0", start.err) end
    assert.equal(1, seen "old")
    app:write("handlers/a.lua", REVISED)
    app:configure(CONFIG .. ' clock_offset = "10m"') -- the waiting message is due
    app:ok("run", "--until-idle")
    assert.equal(2, seen "new")
  end)
end)
