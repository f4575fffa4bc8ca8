--- Failures of key functions and of single keys, and the filters that list, retry and delete their letters.
local kit = require "kit"

-- An event fails until the scripts have the version in its payload.
local SCRIPT = [[
local function handle(event, ctx)
  assert((event.payload.needs[ctx.key] or 0) <= $version, "bad " .. ctx.key)
  ctx:emit("Seen", { event = { event.id, event.type, event.key, event.position, event.sequence, event.aggregate_type,
    event.revision, event.occurred_at, event.metadata or false, event.payload } }, { key = ctx.key })
end
return moontide.listener "reader" { start = "beginning", on_error = "dead_letter", on = { A = handle, B = handle },
  retry = { attempts = 2, delay = "1s", jitter = 0 }, key = require "keys" }]]
local KEYS = [[return function(event)
  assert((event.payload.needs[""] or 0) <= %d, "bad keys")
  return event.payload.keys
end]]

local version, letters, applied, actions = 0, {}, {}, {}

local function write()
  kit.script(SCRIPT, { version = version })
  kit.write("keys.lua", KEYS:format(version))
end
write()
local host = kit.start()

--- The key "" stands for the key function.
---@param event table
---@param key string
local function deliver(event, key)
  if (event.payload.needs[key] or 0) > version then
    letters[#letters + 1] = { event = event, key = key }
  elseif key == "" then
    for _, each in ipairs(event.payload.keys) do deliver(event, each) end
  else
    kit.add(applied, key, event.fields)
  end
end

function actions.append()
  for _ = 1, 5 do
    local payload = { keys = { unpack(kit.shuffled { "x", "y", "z", "w" }, math.random(2, 4)) }, needs = {},
      data = kit.member(tostring(#letters % 5)) }
    for _, key in ipairs { "", "x", "y" } do payload.needs[key] = kit.maybe(version + math.random(#key + 1), 0.35) end
    local stream, event_type = kit.word("key", kit.pick { "s1", "s2" }), kit.pick { "A", "B" }
    local options = { metadata = kit.maybe(kit.member(stream)), revision = math.random(0, 2),
      occurred_at = kit.in_minutes(-7) }
    local stored = kit.append(stream, event_type, payload, options)
    deliver({ position = stored.position, type = event_type, payload = payload,
      fields = { stored.id, event_type, stream,
      stored.position, stored.sequence, "thing", options.revision, options.occurred_at, options.metadata or false,
      payload } }, "")
  end
end

function actions.deploy()
  version = version + 1
  write()
  host:reload { accept = true }
end

---@return table filter, table[] matches, table[] others
local function draw_filter()
  local matches, others = {}, {}
  local filter = { consumer = "reader", type = kit.maybe("A", 0.2), key = kit.maybe("x", 0.2),
    position = letters[1] and kit.maybe(kit.pick(letters).event.position, 0.2), error = kit.maybe("bad keys", 0.2),
    text = kit.maybe("bad y", 0.1), status = kit.maybe(kit.pick { "DEAD_LETTER", "FAILED" }, 0.2) }
  for _, letter in ipairs(letters) do
    local own, fits = { consumer = "reader", type = letter.event.type, key = letter.key, status = "DEAD_LETTER",
      position = letter.event.position, error = letter.key == "" and "bad keys", text = "bad " .. letter.key }, true
    for name, value in pairs(filter) do fits = fits and own[name] == value end
    table.insert(fits and matches or others, letter)
  end
  return filter, matches, others
end

function actions.retry()
  local filter, matches, others = draw_filter()
  if #matches == 0 then return end
  kit.same(filter, #matches, host:call("dead-letters.retry", filter).retried)
  letters = others
  table.sort(matches, function(a, b) return a.event.position < b.event.position end)
  for _, letter in ipairs(matches) do deliver(letter.event, letter.key) end
end

function actions.delete()
  local filter, matches, others = draw_filter()
  if #matches == 0 or #matches > 3 then return end
  kit.same(filter, #matches, host:call("dead-letters.delete", filter).deleted)
  letters = others
end

function actions.restart() host:restart() end

kit.perform(actions, 4, function()
  kit.run()
  while host:next_retry() do
    host:advance(2)
    kit.run()
  end
  kit.same("the applied events", applied, kit.emitted("Seen", "event"))
  local filter, matches = draw_filter()
  local expected, seen = {}, {}
  for _, letter in ipairs(matches) do
    kit.add(expected, letter.event.position .. letter.key, { letter.event.type, letter.key == "", 2 })
  end
  for _, row in ipairs(kit.list("dead-letters.list", "messages", filter)) do
    kit.add(seen, row.position .. row.key, { row.type, row.unresolved, row.failures })
  end
  kit.same(filter, expected, seen)
  local events = {}
  for _, letter in ipairs(letters) do events[letter.event.position] = letter.event end
  for _, row in ipairs(host:dead_letters()) do
    local event = events[row.position]
    kit.has("a letter's copy", { id = event.fields[1], type = event.type, payload = event.payload }, row.message)
    assert(row.stack_trace:find "%.lua:%d", "a letter lacks its stack trace")
  end
  kit.has("the totals", { total = #letters, grouped = #letters }, host:call "dead-letters.groups")
  kit.same("old letters", 0, #host:dead_letters { older_than = "1h" })
  kit.same("new letters", #letters, #host:dead_letters { newer_than = "1h" })
end)
