local moontide = require "moontide"
local common = require "common"
local t = moontide.types

---@param list string
---@return function
local function remember(list)
  return function(state, event)
    state[list] = state[list] or {}
    table.insert(state[list], event.payload.n)
  end
end

---@param sign integer
---@return function
local function add(sign)
  return function(state, event)
    state.count = (state.count or 0) + sign * event.payload.count
    if state.count == 0 then return moontide.delete end
  end
end

return {
  moontide.projection "things" { fields = { ref = t.text(), count = t.integer(), at = t.timestamp() },
    initial = function() return { count = 0, texts = {} } end,
    on = {
      ["app.Noted"] = function(state, event, ctx)
        local payload = event.payload
        state.ref, state.at, state.count, state.last = payload.ref, payload.at, state.count + 1, payload
        state.texts[payload.text] = event.metadata or false
        common.stumble(payload.fate, payload, ctx)
      end,
      ["app.Removed"] = function() return moontide.delete end,
    } },

  moontide.projection "totals" { source = "read-model:things", key = moontide.by "ref", on_error = "halt",
    on = { ["read-model.Changed"] = add(1), ["read-model.Retracted"] = add(-1) } },

  moontide.projection "firsts" { key = moontide.by_first "ref", fields = { name = t.text { unique = true } },
    initial = function(key) return { name = key } end,
    on = { ["app.Noted"] = remember "seen" } },

  moontide.projection "joined" { source = { "event-store", "event-capture" },
    key = function(event) return event.key, event.payload.ref end,
    on = { ["app.Noted"] = remember "noted", ["app.Captured"] = remember "captured" } },

  moontide.sql_projection "journal" { tables = "journal.sql", on = { ["*"] = function(event, ctx)
    local payload = moontide.json.encode(event.payload)
    ctx:execute("INSERT INTO journal VALUES (?, ?, ?, ?, ?)", event.id, event.type, event.key, payload,
      event.metadata and moontide.json.encode(event.metadata))
    if event.type ~= "app.Noted" then return end
    ctx:upsert("tally", { ref = event.payload.ref }, { times = moontide.add(1), payload = payload })
  end } },
}
