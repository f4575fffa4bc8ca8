--- testing.prove: shows that a projection gives the same read models however
-- its events come to it, as long as each key's events stay in order.
local inputs = require "moontide.prove_inputs"
local support = require "moontide.testing_support"

local prove_erasure = require "moontide.prove_erasure"

local EVENT_ID = "00000000-0000-7000-8000-%012x"
local EVENT_TIME = "1970-01-01T00:00:00.000000Z"
local SHUFFLES = 3
local MODULUS = 2147483647 -- of the generator: the same numbers everywhere

local function generator(seed)
  local state = seed % (MODULUS - 1) + 1
  return function(n)
    state = state * 16807 % MODULUS
    return state % n + 1
  end
end

--- The events in another interleaving: two events that share a stream or a key
-- keep their order, all others may pass each other. chains[i]: names of what
-- event i belongs to.
local function shuffle(events, chains, random)
  local queues, heads = {}, {}
  for i = 1, #events do
    for _, name in ipairs(chains[i]) do
      queues[name] = queues[name] or {}
      table.insert(queues[name], i)
      heads[name] = 1
    end
  end
  local function is_next(i)
    for _, name in ipairs(chains[i]) do
      if queues[name][heads[name]] ~= i then return false end
    end
    return true
  end
  local free, result = {}, {}
  for i = 1, #events do
    if is_next(i) then free[#free + 1] = i end
  end
  while #free > 0 do
    local i = table.remove(free, random(#free))
    result[#result + 1] = events[i]
    local followers = {}
    for _, name in ipairs(chains[i]) do
      heads[name] = heads[name] + 1
      followers[#followers + 1] = queues[name][heads[name]]
    end
    for n, follower in ipairs(followers) do
      local again = false
      for m = 1, n - 1 do again = again or followers[m] == follower end
      if not again and is_next(follower) then free[#free + 1] = follower end
    end
  end
  return result
end

local function show(value)
  if value == nil then return "missing" end
  return type(value) == "string" and ("%q"):format(value) or tostring(value)
end

local function sorted_keys(...)
  local seen, list = {}, {}
  for _, value in ipairs { ... } do
    for key in pairs(value) do
      if not seen[key] then
        seen[key] = true
        list[#list + 1] = key
      end
    end
  end
  table.sort(list, function(a, b) return type(a) == type(b) and a < b or type(a) ~= type(b) and type(a) == "number" end)
  return list
end

--- The first member in which two values differ: its path and both values.
local function difference(a, b, path)
  if type(a) ~= "table" or type(b) ~= "table" then
    if a == b then return nil end
    return path, a, b
  end
  for _, key in ipairs(sorted_keys(a, b)) do
    local inner = type(key) == "number" and ("%s[%d]"):format(path, key)
      or path == "" and tostring(key) or ("%s.%s"):format(path, tostring(key))
    local found, x, y = difference(a[key], b[key], inner)
    if found then return found, x, y end
  end
end

local function compare(name, reference, found, how)
  for _, key in ipairs(sorted_keys(reference, found)) do
    local member, a, b = difference(reference[key], found[key], "")
    if member == "" then
      error(("projection '%s': the read model of key %s is %s in order and %s %s"):format(name, show(key),
        a == nil and "missing" or "there", b == nil and "missing" or "there", how), 0)
    elseif member then
      error(("projection '%s': key %s, member '%s' is %s in order and %s %s"):format(name, show(key), member, show(a),
        show(b), how), 0)
    end
  end
end

--- Adds the keys that one projection gives to the events of a topic.
local function add_keys(kit, reader, topic, events, add)
  local firsts = support.firsts_of(reader, events)
  -- Only a host can upcast a first event. Without its keys, all events must keep their order.
  local unknown = false
  for i, first in ipairs(firsts) do
    unknown = unknown or events[i].revision ~= nil or reader.key(first) == nil
  end
  for i, flat in ipairs(events) do
    if flat.topic == topic and unknown then
      add(i, "every key")
    elseif flat.topic == topic and (reader.handlers[flat.type] or reader.handlers["*"]) then
      local event = kit.event_of(reader, flat, i)
      event.topic = topic
      for _, key in ipairs(kit.keys_of(reader, event, firsts[i])) do add(i, reader.name .. " key " .. tostring(key)) end
    end
  end
end

--- What makes two events keep their order. Events of different topics have none.
local function chains_of(kit, readers, events)
  local chains = {}
  local function add(i, name)
    name = events[i].topic .. " " .. name
    if not chains[i][name] then chains[i][#chains[i] + 1], chains[i][name] = name, true end
  end
  for i, flat in ipairs(events) do
    chains[i] = {}
    if flat.aggregate_id ~= "" or flat.topic == "event-store" then
      add(i, "stream " .. flat.aggregate_type .. "\0" .. flat.aggregate_id)
    end
  end
  for _, topic in ipairs(readers) do
    for _, reader in ipairs(readers[topic]) do add_keys(kit, reader, topic, events, add) end
  end
  return chains
end

--- Runs on a host with a database of its own. deliver(host) brings the events.
local function on_host(kit, app, deliver, read, settings)
  local options = kit.copy(settings)
  options.app = app
  local url = os.getenv "DATABASE_URL" or ""
  options.database = url:find "^sqlite" and "sqlite::memory:" or kit.database()
  local host = kit.host(options)
  local good, result = pcall(function()
    deliver(host)
    host:run()
    return read(host)
  end)
  if not good then
    host:close()
    error(result, 0)
  end
  return result, host
end

--- Returns the states of all sagas of a type, by id.
---@param host table
---@param name string
---@return table<string, table>
local function saga_states(host, name)
  local stored, states = require "moontide.testing_rows", {}
  for _, saga in ipairs(stored.call(host, "sagas.list", { type = name, limit = stored.ALL }).sagas) do
    states[saga.id] = stored.call(host, "sagas.show", { type = name, id = saga.id }).data
  end
  return states
end

local function prove_on_hosts(kit, declaration, events, chains, options)
  local name, app = declaration.name, kit.folders(declaration.file)
  local is_saga = declaration.kind == "saga"
  local read = options.read or function(host) return is_saga and saga_states(host, name) or host:read(name) end
  local reference, host = on_host(kit, app, function(fresh) inputs.write(fresh, events) end, read, options.settings)
  local good, problem = pcall(function()
    if is_saga then return end
    host:rebuild(name, { in_place = true })
    host:run()
    compare(name, reference, read(host), "after a rebuild")
    if declaration.retracts then
      host.core:compact()
      host:rebuild(name, { in_place = true })
      host:run()
      compare(name, reference, read(host), "after compaction and a rebuild")
    end
    prove_erasure(host, name)
  end)
  host:close()
  if not good then error(problem, 0) end

  for round = 1, options.shuffles do
    local seed = options.seed + round - 1
    local random = generator(seed)
    -- An association makes the order between streams matter, so a saga's events keep their order.
    local order = is_saga and events or shuffle(events, chains, random)
    local found, other = on_host(kit, app, function(fresh)
      local at = 1
      while at <= #order do
        local piece = {}
        for _ = 1, random(5) do
          piece[#piece + 1] = order[at]
          at = at + 1
        end
        inputs.write(fresh, piece)
        fresh:redeliver()
      end
    end, read, options.settings)
    other:close()
    compare(name, reference, found, ("when %s and batches are delivered again (seed = %d)")
      :format(is_saga and "batches are smaller" or "keys interleave differently", seed))
  end
  return reference
end

--- The messages that remain in a read model topic after compaction.
local function latest_of(messages)
  local last, kept = {}, {}
  for _, message in ipairs(messages) do last[message.topic .. " " .. message.aggregate_id] = message end
  for _, message in ipairs(messages) do
    if last[message.topic .. " " .. message.aggregate_id] == message then kept[#kept + 1] = message end
  end
  return kept
end

local function prove_messages(kit, declaration, messages, chains, options)
  local name, app = declaration.name, kit.folders(declaration.file)
  local function result_of(order)
    local result, host = on_host(kit, app, function(fresh) inputs.apply(fresh, name, order) end,
      options.read or function(fresh) return fresh:read(name) end, options.settings)
    host:close()
    return result
  end
  local reference = result_of(messages)
  compare(name, reference, result_of(latest_of(messages)), "when only the latest message of each key arrives")
  for seed = options.seed, options.seed + options.shuffles - 1 do
    compare(name, reference, result_of(shuffle(messages, chains, generator(seed))),
      ("when keys interleave differently (seed = %d)"):format(seed))
  end
  return reference
end

-- A declaration that a spec makes has no file that a host could load.
local function prove_here(kit, declaration, events, chains, options)
  local reference = kit.fold_here(declaration, events)
  compare(declaration.name, reference, kit.fold_here(declaration, events), "when it runs again")
  for round = 1, options.shuffles do
    local seed = options.seed + round - 1
    compare(declaration.name, reference, kit.fold_here(declaration, shuffle(events, chains, generator(seed))),
      ("when keys interleave differently (seed = %d)"):format(seed))
  end
  return reference
end

local function prove(kit, declaration, events, options)
  if declaration.file:match "_spec%.lua$" then
    for _, flat in ipairs(events) do flat.topic = declaration.source end
    local readers = { declaration.source, [declaration.source] = { declaration } }
    return prove_here(kit, declaration, events, chains_of(kit, readers, events), options)
  end
  local readers, messages = inputs.assign(declaration, events)
  if declaration.kind == "saga" then
    if messages then error("prove needs the events that change the read models, not their messages", 0) end
    return prove_on_hosts(kit, declaration, events, nil, options)
  end
  local method = messages and prove_messages or prove_on_hosts
  return method(kit, declaration, events, chains_of(kit, readers, events), options)
end

return function(kit)
  return function(declaration, events, options)
    if type(declaration) ~= "table" or type(declaration.file) ~= "string" or type(declaration.handlers) ~= "table" then
      error("prove takes a declaration of moontide.projection, moontide.sql_projection or moontide.saga", 2)
    end
    local settings = kit.copy(options or {})
    local how = {
      seed = settings.seed or os.time() % 1000000,
      shuffles = settings.shuffles or SHUFFLES,
      read = settings.read,
      settings = settings,
    }
    settings.seed, settings.shuffles, settings.read = nil, nil, nil
    local list = {}
    for i, event in ipairs(events) do
      local flat = kit.flatten(event, event.aggregate_type or "", event.aggregate_id or event.key or "")
      flat.id = flat.id or EVENT_ID:format(i)
      flat.occurred_at = flat.occurred_at or EVENT_TIME
      list[i] = flat
    end
    local here = declaration.file:match "_spec%.lua$"
    local is_saga = declaration.kind == "saga"
    if here and is_saga then error("prove needs a saga that a script of the application declares", 2) end
    local good, result = pcall(prove, kit, declaration, list, how)
    if not good and is_saga then result = tostring(result):gsub("^projection '", "saga '") end
    if not good then error(result, 2) end
    return result
  end
end
