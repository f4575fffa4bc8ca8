--- Consumers that run queries commit alone. Each must see the rows of those before it, in the order of their
--- declarations, and only its own failure may count against it (docs/reference/rules/hosts.md).
local kit = require "kit"

local KINDS = { "sql", "keyed", "listener", "saga" }
local consumers, kind = {}, kit.pick(KINDS)
for i = 1, 8 do
  kind = i > 2 and kit.maybe(kit.pick(KINDS), 0.4) or kind
  consumers[i] = { name = "c" .. i, kind = i > 2 and kit.maybe("paced", 0.1) or kind }
end

kit.script([[
local ROWS = "SELECT name FROM done WHERE n = ? ORDER BY name"
local AHEAD = "SELECT count(*) AS n FROM CONSUMER_CHECKPOINTS k JOIN CONSUMERS c ON c.id = k.consumer_id \z
  WHERE c.consumer_name > ? AND k.position >= ?"
local function look(name, event, ctx)
  local names = {}
  for i, row in ipairs(ctx:query(ROWS, event.payload.n)) do names[i] = row.name end
  return table.concat(names, " ") .. "/" .. ctx:query(AHEAD, name, event.position)[1].n
end
local ACTS = {
  error = function() error "planned" end,
  query = function(ctx) pcall(ctx.query, ctx, "SELECT missing FROM done") end,
  caught = function(ctx) assert(not ctx:try(function() ctx:query "SELECT missing FROM done" end)) end,
  tried = function(ctx) assert(ctx:try(function() ctx:query "SELECT 1" end)) end,
  refused = function(ctx) ctx:execute "INSERT INTO done VALUES (NULL, 0, '')" end,
  written = function(ctx)
    ctx:update "INSERT INTO done VALUES ('lost', 0, '')"
    error "planned"
  end,
  sent = function(ctx)
    ctx:execute "INSERT INTO done VALUES ('lost', 0, '')"
    ctx:query "SELECT 1"
    error "planned"
  end,
  mixed = function(ctx)
    ctx:execute "INSERT INTO done VALUES ('lost', 0, '')"
    ctx:query "SELECT 1"
    ctx:update "INSERT INTO done VALUES ('lost', 0, '')"
    error "planned"
  end,
}
local function act(asked, ctx) if asked then ACTS[asked](ctx) end end
local function work(name, event, ctx)
  act(event.payload.before[name], ctx)
  ctx:execute("INSERT INTO done VALUES (?, ?, ?)", name, event.payload.n, look(name, event, ctx))
  act(event.payload.after[name], ctx)
end
local function declare(kind, name)
  local options = { retry = { attempts = 1 }, on_error = "dead_letter",
    on = { Added = function(event, ctx) work(name, event, ctx) end } }
  if kind == "sql" then return moontide.sql_projection(name)(options) end
  if kind == "keyed" then
    options.key = moontide.by "n"
    options.on.Added = function(state, event, ctx)
      act(event.payload.before[name], ctx)
      state.saw = look(name, event, ctx)
      act(event.payload.after[name], ctx)
    end
    return moontide.projection(name)(options)
  end
  options.start = "beginning"
  options.rate = kind == "paced" and "1000000/s" or nil
  if kind ~= "saga" then return moontide.listener(name)(options) end
  options.id, options.starts = moontide.by "n", { "Added" }
  options.on.Added = function(_, event, ctx) work(name, event, ctx) end
  return moontide.saga(name)(options)
end
return { $list }]], {
  list = table.concat(kit.collect(consumers, function(c) return ("declare(%q, %q)"):format(c.kind, c.name) end), ", "),
})

local READS = { "error", "query", "caught", "tried", "tried" }
local WRITES = { "error", "query", "caught", "tried", "tried", "refused", "written", "sent", "mixed" }
local SUCCEEDS = { caught = true, tried = true }
local host, expected, failed = kit.start(), {}, {}
host:query "CREATE TABLE done (name VARCHAR(9) NOT NULL, n INTEGER, saw VARCHAR(99))"

--- Appends an event, and predicts what each consumer sees of it.
---@param n integer
---@param odds number of an extra action in each handler
local function append(n, odds)
  local payload, written = { n = n, before = {}, after = {} }, {}
  for _, c in ipairs(consumers) do
    local asked = kit.maybe(kit.pick(c.kind == "keyed" and READS or WRITES), odds)
    payload[kit.pick { "before", "after" }][c.name] = asked
    if asked and not SUCCEEDS[asked] then
      kit.add(failed, c.name, n)
    else
      kit.add(expected, c.name, { n = n, saw = table.concat(written, " ") .. "/0" })
      written[#written + 1] = c.kind ~= "keyed" and c.name or nil
    end
  end
  kit.append("s" .. n, "Added", payload)
  kit.run()
end

for first = 1, 61, 4 do
  host = kit.start()
  host.core:live()
  -- A host's first event shows that each consumer queries, so that none joins the group of those that do not.
  append(first, 0)
  for n = first + 1, first + 3 do append(n, kit.pick { 0, 0.05, 0.3 }) end
end

for _, c in ipairs(consumers) do
  local rows = host:query("SELECT n, saw FROM done WHERE name = ? ORDER BY n", c.name)
  for n, state in pairs(c.kind == "keyed" and host:read(c.name) or {}) do
    rows[#rows + 1] = { n = tonumber(n), saw = state.saw }
  end
  table.sort(rows, function(a, b) return a.n < b.n end)
  kit.same({ "the rows", c }, expected[c.name], rows)
  local letters = kit.collect(host:dead_letters { consumer = c.name }, function(row)
    kit.same(row, 1, row.failures)
    return tonumber(row.key:match "%d+")
  end)
  table.sort(letters)
  kit.same({ "the failures", c }, failed[c.name] or {}, letters)
end
kit.same("the rows of failed calls", {}, host:query "SELECT name FROM done WHERE n = 0")
