-- Helpers for the specs of `moontide forget`.
local kit = require("spec.support.kit").continuing

local erasure = {}

--- The start of a script: a personal event type, and a projection of it.
erasure.PEOPLE = [[
local all = {
  moontide.event_type "Named" { personal = { subject = "customer", metadata = { ip = moontide.null },
    erase = { name = "(erased)", ["contact.phone"] = moontide.null } } },
  moontide.projection "people" { fields = { name = t.text { optional = true } }, on = {
    Named = function(state, event) state.name, state.changes = event.payload.name, (state.changes or 0) + 1 end,
    Left = function() return moontide.delete end } },
}
local function add(declaration) all[#all + 1] = declaration end
]]

--- A rig with PEOPLE and the declarations that `more` adds.
function erasure.start(database, more, options)
  return kit.start(database, erasure.PEOPLE .. (more or "") .. "\nreturn all", options)
end

--- Deploys other declarations besides PEOPLE by a restart, and applies no event.
function erasure.restart(rig, more)
  rig:script(erasure.PEOPLE .. more .. "\nreturn all")
  rig:reopen()
end

--- The same, and applies all events.
function erasure.deploy(rig, more)
  erasure.restart(rig, more)
  rig:run()
end

--- Writes other declarations, and stops the host. Subcommands then use these files without deploying them.
function erasure.draft(rig, more)
  rig:script(erasure.PEOPLE .. more .. "\nreturn all")
  if rig.host then rig.host:close() end
  rig.host = nil
end

function erasure.name(rig, customer, name, options)
  return rig:append(customer, "Named", { customer = customer, name = name }, options)
end

--- Deletes the superseded states of all topics, as compaction does.
function erasure.compact(rig)
  for _, row in ipairs(rig.host:query [[SELECT topic, read_model_key, max(topic_position) AS latest
    FROM READ_MODEL_CAPTURE_RECORDS GROUP BY topic, read_model_key]]) do
    rig.host:query("DELETE FROM READ_MODEL_CAPTURE_RECORDS WHERE topic = ? AND read_model_key = ? "
      .. "AND topic_position < ?", row.topic, row.read_model_key, row.latest)
  end
end

--- The rows of all tables as text, by table name in lower case. The binary bundles of the releases are left out.
function erasure.dump(rig)
  local dump = {}
  for _, name in ipairs(rig.app.db:tables()) do
    local rows = {}
    local columns = name:upper():find "MOONTIDE_RELEASES$" and "deployment_no, digest, changes" or "*"
    for i, row in ipairs(rig.host:query(("SELECT %s FROM %s"):format(columns, name))) do
      local cells = {}
      for column, value in pairs(row) do cells[#cells + 1] = column .. "=" .. tostring(value) end
      table.sort(cells)
      rows[i] = table.concat(cells, "|")
    end
    table.sort(rows)
    dump[name:lower()] = table.concat(rows, "\n")
  end
  return dump
end

--- The sorted names of the tables that hold a text.
function erasure.holders(rig, text)
  local names = {}
  for name, rows in pairs(erasure.dump(rig)) do
    if rows:find(text, 1, true) then names[#names + 1] = name end
  end
  table.sort(names)
  return names
end

--- The entries of a report's list as sorted lines of place, name and count.
function erasure.summary(entries)
  local lines = {}
  for i, entry in ipairs(entries) do
    lines[i] = ("%s %s %s"):format(entry.place, type(entry.name) == "string" and entry.name or "-",
      type(entry.count) == "number" and entry.count or "-")
  end
  table.sort(lines)
  return lines
end

return erasure
