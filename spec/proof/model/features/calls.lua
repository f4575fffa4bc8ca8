--- The requests, keys and outcomes of handlers that call a service (docs/reference/rules/http-calls.md).
local kit = require "kit"

kit.script [[
local ran = {} -- stands for rows that change while a handler waits
local function call(event, ctx)
  local course, n = event.payload.course, event.payload.n
  local changed = ran[n] or ctx.attempt > 1
  ran[n] = true
  if course == "skips" and changed then return end
  if course == "writes" then ctx:update("INSERT INTO written VALUES (?)", n) end
  local answers = {}
  for i = 1, 2 do
    answers[i] = ctx:http { url = "https://service.test/" .. i, json = { n = n, id = ctx.delivery_id, course = course,
      attempt = ctx.attempt, now = ctx:now(), random = math.random(1e6),
        changed = course == "changes" and changed } }.json
  end
  ctx:emit("Answered", { answers = answers }, { key = tostring(n) })
end
local retry, fields = { attempts = 2, delay = "1m", jitter = 0 }, { n = t.integer(), course = t.text() }
return {
  moontide.event_type "Job" { store = "typed", fields = fields },
  moontide.event_type "Inner" { store = "typed", fields = fields },
  moontide.listener "worker" { delivery = "deferred", retry = retry, concurrency = 3, on = { Job = call } },
  moontide.listener "inner" { delivery = "sync", on = { Inner = call } },
  moontide.listener "reader" { start = "beginning", retry = retry, on_error = "dead_letter", concurrency = 3, on = {
    Event = call,
    Outer = function(event, ctx)
      ctx:emit("Inner", event.payload)
      assert(ctx.attempt > 1, "planned")
    end } },
}]]

-- The calls that the service receives in each course, and whether the handler succeeds in the end.
local COURSES = {
  plain = { { 1, 2 }, true }, writes = { { 1, 2 }, true }, busy = { { 1, 2, 1, 2 }, true },
  down = { { 1, 1 }, false }, skips = { { 1 }, false }, changes = { { 1, 1, 2 }, true },
}
local host, expected, received, ids, answers, failed, count = kit.start(), {}, {}, {}, {}, { Job = {}, Event = {} }, 0
host:query "CREATE TABLE written (n INTEGER PRIMARY KEY)"

host:mock_http("https://service.test", function(request)
  local body, i = request.json, tonumber(request.url:sub(-1))
  ids[body.n] = ids[body.n] or body.id
  local right = request.headers["idempotency-key"] == ids[body.n] .. (i > 1 and "-2" or "")
  kit.add(received, tostring(body.n), right and i or "a wrong key")
  if body.course == "down" then return { error = "no route" } end
  if body.course == "busy" and body.attempt == 1 and i == 2 then
    return { status = 503, headers = { ["Retry-After"] = "3600" } }
  end
  return { json = body.n * 10 + i }
end)

---@param kind string
---@param course string
local function start(kind, course)
  count = count + 1
  local key, payload, calls, succeeds = tostring(count), { n = count, course = course }, unpack(COURSES[course])
  if kind == "Job" then host:emit(kind, payload, { key = key }) else kit.append(key, kind, payload) end
  expected[key] = kind == "Outer" and { 1, 2, 1, 2 } or calls
  if succeeds then answers[key] = { { count * 10 + 1, count * 10 + 2 } } else failed[kind][key] = true end
end

---@param rows table[]
---@return string[]
local function keys(rows)
  local list = kit.collect(rows, "key")
  table.sort(list)
  return list
end

for _ = 1, 2 do
  for _, course in ipairs(kit.shuffled(kit.keys(COURSES))) do
    start("Job", course)
    start("Event", course)
  end
  start("Outer", "plain")
  kit.run()
  if kit.maybe(true) then host:restart() end
  host:advance "2m"
  kit.run()
  kit.has("the job that obeys Retry-After", { pending = 1, failed = #kit.keys(failed.Job), running = 0 },
    host:call("jobs.counts").jobs[1])
  host:advance "1h"
  kit.run()
  kit.same("the calls", expected, received)
  kit.same("the answers", answers, kit.emitted("Answered", "answers"))
  kit.same("the failed jobs", kit.keys(failed.Job), keys(kit.list("jobs.list", "jobs", { status = "failed" })))
  kit.same("the dead letters", kit.keys(failed.Event), keys(host:dead_letters()))
end
