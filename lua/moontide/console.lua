-- The prompt of `moontide console`: reads Lua from standard input, runs each
-- chunk with the application at hand, prints what it gives.

local HELP = [[
read(projection)              all read models of a projection, by key
read(projection, key)         the state of one read model, or nil
query(sql, ...)               runs a query; parameters are ?
append(type, id, events)      appends events: a list of moontide.event(type, payload)
run()                         applies new messages; returns the applied and failed counts
status()                      problems, topics and consumers
help()                        this text
exit()                        exits, as do quit() and Ctrl-D
Everything else is Lua; `moontide` is loaded, and globals persist.]]

local EXIT = {} -- raised by exit()

local show = require "moontide.show"
local mask -- hides secrets in a text that will be escaped; the output streams hide all others

local ESCAPES = { ["\n"] = "\\n", ["\r"] = "\\r", ["\t"] = "\\t" }

local function escape(text)
  return (text:gsub("%c", function(c)
    return ESCAPES[c] or ("\\%03d"):format(c:byte())
  end))
end

local function encode_event(moontide, aggregate_type, aggregate_id, event)
  if type(event) ~= "table" or type(event.type) ~= "string" then
    error("create events with moontide.event(type, payload)", 3)
  end
  local out = {}
  for key, value in pairs(event) do
    out[key] = value
  end
  out.aggregate_type = aggregate_type
  out.aggregate_id = aggregate_id
  out.payload = moontide.json.encode(event.payload)
  out.metadata = event.metadata and moontide.json.encode(event.metadata)
  return out
end

local function environment(host, moontide, status)
  local env = { moontide = moontide }

  function env.read(projection, key)
    local states = {}
    for _, model in ipairs(moontide.json.decode(host:read(projection, key))) do
      states[model.key] = model.state
    end
    if key ~= nil then return states[key] end
    return states
  end

  function env.query(sql, ...)
    return moontide.json.decode(host:query(sql, ...))
  end

  function env.append(aggregate_type, aggregate_id, events)
    if type(aggregate_type) ~= "string" or type(aggregate_id) ~= "string" or type(events) ~= "table" then
      error('append takes a type, an id and events: append("shop.order", "O-1", '
        .. '{ moontide.event("order.Paid", {}) })', 2)
    end
    if events.type then events = { events } end
    local list = {}
    for i, event in ipairs(events) do
      list[i] = encode_event(moontide, aggregate_type, aggregate_id, event)
    end
    return host:append(list)
  end

  function env.run()
    return host:run()
  end

  env.status = status

  function env.exit()
    error(EXIT, 0)
  end

  env.quit = env.exit

  function env.help()
    print(HELP)
  end

  return setmetatable(env, { __index = _G })
end

local function ends_early(problem)
  return problem:find("near '<eof>'", 1, true) ~= nil
end

-- The function of a chunk; or nil, whether more lines may complete it, and
-- what is wrong with it as it stands.
local function compile(source, env)
  local expression = source:gsub("^%s*=", "")
  local chunk, as_expression = loadstring("return " .. expression, "=console")
  if chunk then return setfenv(chunk, env) end
  local statement, as_statement = loadstring(source, "=console")
  if statement then return setfenv(statement, env) end
  return nil, ends_early(as_expression) or ends_early(as_statement), as_statement
end

local function print_values(good, ...)
  if not good then return false, (...) end
  local count = select("#", ...)
  local parts = {}
  for i = 1, count do
    parts[i] = show((select(i, ...)), mask)
  end
  if count > 0 then print(table.concat(parts, "\t")) end
  return true
end

-- start(host, status, interactive, mask) gives the exit code. Without a person at
-- the other end the first error ends it.
return function(host, status, interactive, mask_secrets)
  mask = mask_secrets
  local moontide = require "moontide"
  local env = environment(host, moontide, status)
  local source

  local function prompt()
    if not interactive then return end
    io.stdout:write(source and ">> " or "> ")
    io.stdout:flush()
  end

  -- What the console's own line was is nothing to the person at it.
  local function report(problem)
    local text = tostring(problem):gsub("^moontide/%w+%.lua:%d+: ", "")
    io.stdout:flush()
    io.stderr:write("moontide: ", escape(mask(text)), "\n")
    return interactive
  end

  local function run_chunk(chunk)
    local good, problem = print_values(pcall(chunk))
    io.stdout:flush()
    if problem == EXIT then return EXIT end
    return good or report(problem)
  end

  if interactive then print "Moontide console; help() lists the functions." end
  prompt()
  for line in io.lines() do
    source = source and source .. "\n" .. line or line
    local chunk, incomplete, problem = compile(source, env)
    if chunk then
      source = nil
      local outcome = run_chunk(chunk)
      if outcome == EXIT then return 0 end
      if not outcome then return 1 end
    elseif not incomplete or (interactive and line == "") then
      source = nil
      if not report(problem) then return 1 end
    end
    prompt()
  end
  if source and source:find "%S" then
    report "the input ends inside a statement"
    return 1
  end
  if interactive then print() end
  return 0
end
