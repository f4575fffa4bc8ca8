--- However late the database or the host refuses a call, only that call fails, and it leaves nothing behind.
local kit = require "kit"

kit.script [[
local ACTS = {
  commit = function(ctx) ctx:execute("INSERT INTO children VALUES (1)") end,
  rollback = function(ctx) ctx:update("INSERT INTO traps VALUES (1)") end,
  queued_rollback = function(ctx) ctx:execute("INSERT INTO traps VALUES (1)") end,
  command = function(ctx) pcall(ctx.dispatch, ctx, "thing", "t", "fail", {}) end,
  listener = function(ctx) pcall(ctx.emit, ctx, "Vetoed", { n = 1 }) end,
  event = function(ctx) ctx:emit("Done", { n = "one" }) end,
  schema = function(ctx) ctx:execute("DROP TABLE traps") end,
  upsert = function(ctx) ctx:upsert("parents", { colour = 1 }) end,
  publisher = function(ctx) ctx:publish("nowhere", "Done", {}) end,
  error = function() error "planned" end,
  none = function() end,
}
local function work(name, payload, ctx)
  assert(ctx.attempt > 1 or not payload.flaky, "the first attempt fails")
  ctx[payload.method](ctx, "INSERT INTO done VALUES (?, ?)" .. (payload.method == "query" and " RETURNING n" or ""),
    name, payload.n)
  ctx:emit("Done", { n = payload.n }, { key = name })
  ACTS[payload.act](ctx)
end
local retry, by_n = { attempts = 2, delay = "1s", jitter = 0 }, moontide.by "n"
return {
  moontide.event_type "Done" { fields = { n = t.integer() } },
  moontide.event_type "Vetoed" { store = "typed", fields = { n = t.integer() } },
  moontide.event_type "Job" { store = "typed",
    fields = { n = t.integer(), flaky = t.boolean(), method = t.text(), act = t.text() } },
  moontide.aggregate "thing" { commands = { fail = ACTS.error }, apply = { Added = ACTS.none } },
  moontide.listener "veto" { delivery = "sync", on = { Vetoed = ACTS.error } },
  moontide.listener "job" { delivery = "deferred", retry = retry,
    on = { Job = function(event, ctx) work("job", event.payload, ctx) end } },
  moontide.listener "reader" { start = "beginning", key = by_n, retry = retry, on_error = "dead_letter",
    on = { Added = function(event, ctx) work("reader", event.payload, ctx) end } },
  moontide.saga "timer" { id = by_n, starts = { "Added" }, retry = retry,
    on = { Added = function(saga, event) saga:deadline("due", "1s", event.payload) end },
    deadlines = { due = function(_, deadline, ctx) work("timer", deadline.payload, ctx) end } },
  moontide.projection "lists" { key = by_n, retry = retry, on_error = "dead_letter",
    on = { Added = function(state, event, ctx)
      note(state, event)
      ctx:query(event.payload.act == "none" and "SELECT n FROM done"
        or event.payload.flaky and "DELETE FROM done RETURNING n" or "SELECT state FROM lists")
    end } },
}]]

local ACTS = { "commit", "rollback", "queued_rollback", "command", "listener", "event", "schema", "upsert", "publisher",
  "error" }
local host, count, good, bad = kit.start(), 0, {}, {}
host:query "CREATE TABLE done (name TEXT, n INTEGER)"
host:query "CREATE TABLE parents (n INTEGER PRIMARY KEY)"
host:query "CREATE TABLE children (n INTEGER REFERENCES parents DEFERRABLE INITIALLY DEFERRED)"
host:query "CREATE TABLE traps (n INTEGER PRIMARY KEY ON CONFLICT ROLLBACK)"
host:query "INSERT INTO traps VALUES (1)"
if kit.maybe(true) then host.core:live() end

---@param values (string|integer)[]
---@return integer[]
local function sorted(values)
  local numbers = kit.collect(values, function(value) return tonumber(value) end)
  table.sort(numbers)
  return numbers
end

for _, refused in ipairs(kit.shuffled(ACTS)) do
  for _, act in ipairs(kit.shuffled { refused, "none", "none", kit.maybe(kit.pick(ACTS), 0.3) }) do
    count = count + 1
    local payload = { n = count, act = act, flaky = math.random(3) == 1,
      method = kit.pick { "execute", "update", "query" } }
    kit.append("s", "Added", payload)
    host:emit("Job", payload, { key = tostring(count) })
    table.insert(act == "none" and good or bad, count)
  end
  for _ = 1, 3 do
    kit.run()
    host:advance "1m"
  end
end

kit.same("the read models", good, sorted(kit.keys(host:read "lists")))
for _, name in ipairs { "job", "reader", "timer" } do
  kit.same({ "the rows", name }, good, sorted(kit.collect(host:query("SELECT n FROM done WHERE name = ?", name), "n")))
  kit.same({ "the events", name }, good, sorted(kit.emitted("Done", "n")[name]))
end
for _, rows in ipairs { host:dead_letters { consumer = "reader" }, host:dead_letters { consumer = "lists" },
  host:jobs { status = "failed" }, host:call("deadlines.list", { status = "DEAD_LETTER" }).deadlines } do
  kit.same({ "the failures", rows[1] }, bad, sorted(kit.collect(rows, function(row) return row.key or row.saga_id end)))
  for _, row in ipairs(rows) do
    kit.same(row, 2, row.failures or row.attempts)
    assert((row.reason or row.last_error or row.failure_reason):find "^%a+: %S", "a failure lacks its class or reason")
  end
end
