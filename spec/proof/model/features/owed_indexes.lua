--- New tables after a large backlog. On PostgreSQL they owe their field indexes, which changes no row. A run leaves
--- each table with the declared indexes, except those that the user has dropped (docs/reference/rules/projections.md).
local kit = require "kit"

local FIELDS, OPTIONS = { "a", "b", "c" }, { "{}", "{}", "{ index = false }", "{ unique = true }" }
local DECLARATION = [[moontide.projection "%s" { renamed_from = %s, fields = { %s },
  on = { Added = function(state, event)
    note(state, event) state.a, state.b, state.c = event.payload.n, event.payload.n, event.payload.n end } }]]
local FIRST = 'moontide.projection "first" { on = { Added = note } }'
local INDEXED = [[SELECT a.attname::text AS name FROM pg_index i JOIN pg_attribute a ON a.attrelid = i.indrelid
  AND a.attnum = i.indkey[0] WHERE i.indrelid = to_regclass(?) AND NOT i.indisprimary AND i.indisvalid ORDER BY 1]]
local postgres = os.getenv("DATABASE_URL"):find "^postgres" ~= nil
local projections, seen, names, events = {}, {}, 0, 0

local function new_name()
  names = names + 1
  return "p" .. names
end

--- A test host defers indexes only in a reload.
local function deploy(reloads)
  kit.script("return { " .. FIRST .. ", $list }", { list = table.concat(kit.collect(projections, function(p)
    local fields = kit.collect(FIELDS, function(field) return field .. " = t.integer " .. p.options[field] end)
    return DECLARATION:format(p.name, p.former and ("%q"):format(p.former) or "nil", table.concat(fields, ", "))
  end), ", ") })
  if reloads or kit.maybe(true) then kit.host:reload() else kit.start() end
end

--- `owing`: the table is new, so it has only its unique indexes.
local function check_indexes(p, owing)
  if not postgres then return end
  kit.same({ "the indexes", p }, kit.collect(FIELDS, function(field)
    return (p.options[field]:find "unique" or not owing and p.options[field] == "{}" and not p.dropped[field]) and field
  end), kit.collect(kit.host:query(INDEXED, p.name), "name"))
end

local function append()
  for _ = 1, math.random(4) do
    local key = "k" .. math.random(4)
    events = events + 1
    kit.append(key, "Added", { n = events })
    kit.add(seen, key, events)
  end
end

local function add()
  local p = { name = new_name(), options = {}, dropped = {} }
  for _, field in ipairs(FIELDS) do p.options[field] = kit.pick(OPTIONS) end
  projections[#projections + 1] = p
  deploy(true)
  check_indexes(p, true)
end

local actions = { append = append, add = add, deploy = deploy }

function actions.rename()
  local p = kit.pick(projections)
  if not p.has_run then return end
  p.former, p.name = p.name, new_name()
  deploy()
end

function actions.upgrade()
  if not postgres or kit.maybe(true) then return end
  local output = kit.command "schema upgrade"
  assert(not output:find "moontide:", output)
  for _, p in ipairs(projections) do check_indexes(p) end
end

function actions.run()
  kit.run()
  for _, p in ipairs(projections) do
    local field = kit.pick(FIELDS)
    kit.same({ "the rows", p }, seen, kit.noted(p.name))
    check_indexes(p)
    if postgres and not p.has_run and not p.former and p.options[field] == "{}" then
      kit.host:query(("DROP INDEX idx_%s_%s"):format(p.name, field))
      p.dropped[field] = true
    end
    p.has_run = true
  end
end

kit.script("return " .. FIRST)
kit.start()
if postgres then kit.host:query "SELECT setval('EVENT_STORE_GLOBAL_POSITION', 20000)" end
append()
add()
kit.perform(actions, 4)
actions.run()
