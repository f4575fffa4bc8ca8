--- A live projection continues from the rows that another program has edited or deleted, whatever it has cached.
local kit = require "kit"

kit.script [[
return { moontide.projection "first" { on = { Added = note } },
  moontide.projection "second" { on = { Added = note } } }]]

local KEYS = kit.words("key", { "a", "b", "c" })
local host, tables, count, actions = kit.start(), { first = {}, second = {} }, 0, {}
host.core:live()

function actions.edit()
  local name, key = kit.pick(kit.keys(tables)), kit.pick(KEYS)
  host:query("UPDATE " .. name .. " SET state = ? WHERE read_model_id = ?", '{"seen":[0]}', key)
  tables[name][key] = tables[name][key] and { 0 }
end

function actions.delete()
  local name, key = kit.pick(kit.keys(tables)), kit.pick(KEYS)
  host:query("DELETE FROM " .. name .. " WHERE read_model_id = ?", key)
  tables[name][key] = nil
end

local function append()
  for _ = 1, 6 do
    local key = kit.pick(KEYS)
    count = count + 1
    kit.append(key, "Added", { n = count })
    host:run()
    for name, lists in pairs(tables) do
      kit.add(lists, key, count)
      kit.same(name, lists, kit.noted(name))
    end
  end
end

append()
kit.perform(actions, 4, append)
