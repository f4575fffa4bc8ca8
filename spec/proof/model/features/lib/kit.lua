--- Functions that the models of features share. The working folder is that of the application.
local moontide = require "moontide"
local testing = require "moontide.testing"
local spelling = require "spelling"

local json = moontide.json
-- Each script begins with this line. `note` is a handler that lists the numbers of its events.
local HEAD = 'local moontide = require "moontide" local t = moontide.types local function note(state, event) '
  .. "state.seen = state.seen or {} table.insert(state.seen, event.payload.n) end "
local kit = { START = "2030-01-01T00:00:00.000000Z" }

local pool, taken = json.decode(assert(io.open "words.json"):read "*a"), {}

--- Returns the awkward text that stands for a token. It uses no random numbers, so it does not change the history.
---@param place string one of awkward.py
---@param token string? the result if the place has no text left
---@return string?
function kit.word(place, token)
  if not token then return nil end
  local name = place .. " " .. token
  taken[name] = taken[name] or table.remove(pool[place]) or token
  return taken[name]
end

---@param place string
---@param tokens string[]
---@return string[]
function kit.words(place, tokens) return kit.collect(tokens, function(token) return kit.word(place, token) end) end

--- Returns an object with an awkward name and value.
---@param token string
---@return table
function kit.member(token) return { [kit.word("json", token)] = kit.word("json", token .. " value") } end

---@generic T
---@param choices T[]
---@return T
function kit.pick(choices) return choices[math.random(#choices)] end

---@generic T
---@param value T
---@param probability number? default 0.5
---@return T?
function kit.maybe(value, probability) return math.random() < (probability or 0.5) and value or nil end

---@param list any[]
---@return any[]
function kit.shuffled(list)
  local result = {}
  for i, item in ipairs(list) do table.insert(result, math.random(i), item) end
  return result
end

--- The order of `pairs` differs between processes, so a history must not depend on it.
---@param map table
---@return any[]
function kit.keys(map)
  local keys = {}
  for key in pairs(map) do keys[#keys + 1] = key end
  table.sort(keys)
  return keys
end

--- Returns the results of a function, or the values of a member, that are neither nil nor false.
---@param list any[]
---@param take function|string
---@return any[]
function kit.collect(list, take)
  local result = moontide.array()
  for i, item in ipairs(list) do
    result[#result + 1] = type(take) == "string" and item[take] or type(take) == "function" and take(item, i) or nil
  end
  return result
end

--- Calls each action this often, in a random order, and `after` after each.
---@param actions table<string, function>
---@param rounds integer
---@param after function?
function kit.perform(actions, rounds, after)
  for _ = 1, rounds do
    for _, name in ipairs(kit.shuffled(kit.keys(actions))) do
      kit.action = name
      actions[name]()
      if after then after() end
    end
  end
end

--- Compares by value. An empty list equals an empty object.
---@param subject any
---@param expected any
---@param seen any
function kit.same(subject, expected, seen)
  local model, product = json.encode { expected }:gsub("%[%]", "{}"), json.encode { seen }:gsub("%[%]", "{}")
  if model == product then return end
  error(("%s\n  model:   %s\n  product: %s"):format(json.encode(subject), model:sub(2, -2), product:sub(2, -2)), 2)
end

--- Compares only the members of `expected`. False also stands for null and for no member.
---@param subject any
---@param expected table
---@param seen table?
function kit.has(subject, expected, seen)
  local members = {}
  for name in pairs(expected) do members[name] = seen and seen[name] ~= moontide.null and seen[name] or false end
  return kit.same(subject, expected, members)
end

--- Calls a method of the host, which must raise an error that contains the text.
---@param text string
---@param method string
---@param ... any
function kit.refused(text, method, ...)
  local accepted, reason = pcall(kit.host[method], kit.host, ...)
  return kit.same({ method, ... }, text, accepted and "accepted" or reason:find(text, 1, true) and text or reason)
end

--- Returns all rows of a list operation, which it reads in small pages.
---@param operation string
---@param member string
---@param filter table
---@return table[]
function kit.list(operation, member, filter)
  local rows, args = {}, { limit = math.random(4) }
  for name, value in pairs(filter) do args[name] = value end
  repeat
    local page = kit.host:call(operation, args)
    assert(#page[member] <= args.limit and #rows < 1000, operation .. " ignores its limit or cursor")
    for _, row in ipairs(page[member]) do rows[#rows + 1] = row end
    args.cursor = page.cursor
  until type(args.cursor) ~= "string"
  return rows
end

---@param filter table
---@return table[]
function kit.events(filter)
  local events = {}
  repeat
    local page = kit.host:call("events.list", filter)
    for _, event in ipairs(page.events) do events[#events + 1] = event end
    filter.after = page.next
  until not page.more
  return events
end

---@param path string
---@param text string
function kit.write(path, text)
  local file = assert(io.open(path, "w"))
  assert(file:write(text))
  file:close()
end

---@param source string
---@param values table? replace each `$name` in the source
function kit.script(source, values) kit.write("handlers/app.lua", HEAD .. source:gsub("%$([%w_]+)", values or {})) end

local now = kit.START

--- Starts a host with a frozen clock, in place of the former one.
---@param settings table?
---@return table host
function kit.start(settings)
  settings = settings or {}
  kit.database = kit.database or os.getenv "DATABASE_URL" == "" and "sqlite:model.db" or testing.database()
  settings.app, settings.database = ".", kit.database
  if kit.host then
    now = kit.host:now()
    kit.host.core:close()
  end
  settings.now, kit.host = now, nil -- the start may be refused
  kit.host = spelling.install(testing.host(settings))
  return kit.host
end

--- Runs a subcommand on the host's database.
---@param words string
---@return string output
function kit.command(words)
  local pipe = assert(io.popen(("'%s' --database '%s' %s 2>&1"):format(os.getenv "PROGRAM", kit.host.database, words)))
  local output = pipe:read "*a"
  pipe:close()
  return output
end

--- Returns the numbers that the handler `note` has listed, by key.
---@param projection string
---@return table<string, integer[]>
function kit.noted(projection)
  local lists = {}
  for key, state in pairs(kit.host:read(projection)) do lists[key] = state.seen end
  return lists
end

--- Returns a member of the payloads of the emitted events, by key.
---@param event_type string
---@param member string
---@return table<string, any[]>
function kit.emitted(event_type, member)
  local lists = {}
  for _, event in ipairs(kit.host:emitted(event_type)) do kit.add(lists, event.key, event.payload[member]) end
  return lists
end

---@param consumer string
---@return table
function kit.status(consumer) return kit.host:call("consumers.show", { consumer = consumer }).consumers[1] end

--- Appends a value to the list of a key.
---@param lists table<any, any[]>
---@param key any
---@param value any
function kit.add(lists, key, value)
  lists[key] = lists[key] or {}
  table.insert(lists[key], value)
end

function kit.run() kit.host:run { failures = true } end

---@param stream string
---@param event_type string
---@param payload table
---@param options table?
---@return { id: string, sequence: integer, position: integer }
function kit.append(stream, event_type, payload, options)
  return kit.host:append("thing", stream, { moontide.event(event_type, payload, options) })[1]
end

---@param minutes number
---@return string
function kit.in_minutes(minutes) return moontide.date.add(kit.host:now(), minutes * 60, "second") end

return kit
