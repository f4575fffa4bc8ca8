--- Another program's table with gaps, late and invalid rows, and restores (docs/reference/rules/sources.md).
local kit = require "kit"
local spelling = require "spelling"

local SCRIPT = [[
return {
  moontide.source "shop" { table = "shop" },
  moontide.projection "lists" { source = "table:shop", on = { Added = note } },
  moontide.listener "mails" { source = "table:shop", start = "beginning", on = { Added = function(event, ctx)
    ctx:emit("Mailed", { n = event.payload.n, ids = { event.id, ctx.delivery_id } }, { key = event.key })
  end } },
}]]

kit.script 'return moontide.event_type "Unused" {}'
kit.start():query "CREATE TABLE shop (position INTEGER PRIMARY KEY, key TEXT, type TEXT, payload TEXT)"
kit.script(SCRIPT)
local host, rows, gaps, last, count, lists, mails, actions = kit.start(), {}, {}, 0, 0, {}, {}, {}

local function settle()
  for _ = 1, 2 do
    host:advance "1m"
    kit.run()
  end
end

--- The key follows from the position, so a restore repeats both.
---@param position integer
---@return string
local function key_of(position) return kit.word("key", "k" .. position % 4) end

---@param position integer
local function insert(position)
  count = count + 1
  local row = { key = key_of(position), n = count }
  host:query("REPLACE INTO shop VALUES (?, ?, 'Added', ?)", position, row.key, spelling.write { n = count })
  rows[position], last = row, math.max(last, position)
  kit.add(lists, row.key, count)
  kit.add(mails, row.key, count)
end

---@param class string
---@param positions integer[]
local function expect_letters(class, positions)
  settle()
  for _, consumer in ipairs { "lists", "mails" } do
    local seen = kit.collect(host:dead_letters { consumer = consumer, error = class .. ":" }, "position")
    table.sort(seen)
    kit.same({ consumer, class }, positions, seen)
  end
end

function actions.insert()
  for _ = 1, 5 do
    local position = last + kit.pick { 1, 2, 4 }
    for gap = last + 1, position - 1 do gaps[gap] = true end
    insert(position)
  end
end

function actions.commit_late()
  local late = kit.collect(kit.keys(gaps), function(gap) return kit.maybe(gap) end)
  for _, gap in ipairs(late) do
    gaps[gap] = nil
    insert(gap)
  end
  expect_letters("late", late)
  host:retry { all = true }
end

function actions.correct_row()
  local position = last + 1
  host:query("INSERT INTO shop VALUES (?, ?, 'Added', CAST(x'7bff' AS TEXT))", position, key_of(position))
  -- An update of one of the newest rows would look like a restore.
  last = last + 40
  insert(last)
  expect_letters("row", { position })
  host:retry { all = true }
  expect_letters("row", { position })
  insert(position)
  host:retry { all = true }
end

--- A running host would replay the rows that it has just read from its cache, without their corrections.
function actions.rebuild()
  host = kit.start()
  host:rebuild "lists"
  lists = {}
  for _, position in ipairs(kit.keys(rows)) do kit.add(lists, rows[position].key, rows[position].n) end
end

function actions.restore()
  local kept = last
  actions.insert()
  settle()
  host:query("DELETE FROM shop WHERE position > ?", kept)
  for position = kept + 1, last do rows[position], gaps[position] = nil, nil end
  last = kept
  settle()
  for _, consumer in ipairs { "lists", "mails" } do
    kit.has(consumer, { state = "HALTED", halt_reason = "MISSING_HISTORY" }, kit.status(consumer))
  end
  kit.refused(tostring(kept), "seek", "mails", kept + 100)
  kit.has("the seek", { position = kept, new_ids = true, skipped = 0 }, host:seek("mails", kept))
  host:resume("mails", { accept = true })
  actions.rebuild()
  actions.insert()
end

function actions.restart() host:restart() end

insert(1)
actions.insert()
settle()
kit.perform(actions, 2, function()
  settle()
  kit.same("the projection", lists, kit.noted "lists")
  kit.same("the listener", mails, kit.emitted("Mailed", "n"))
  kit.same("undelivered rows", {}, host:undelivered())
end)
local used = {}
for _, event in ipairs(host:emitted "Mailed") do
  for _, id in ipairs(event.payload.ids) do
    kit.same("the earlier row with this id", nil, used[id])
    used[id] = event.payload.n
  end
end
