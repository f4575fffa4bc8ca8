local moontide = require "moontide"
local common = require "common"
local RELEASE = require "release"

---@param state { seen: integer[]?, first: table?, last: table? }
---@param event { payload: table }
local function remember(state, event)
  state.seen = state.seen or {}
  table.insert(state.seen, event.payload.n)
  state[state.first and "last" or "first"] = event.payload
end

return {
  moontide.projection "lists" { on_change = "continue", on = { Added = function(state, event, ctx)
    remember(state, event)
    common.stumble(event, ctx)
  end } },

  moontide.projection "mirror" { source = "read-model:lists", on = {
    ["read-model.Changed"] = function(_, event) return event.payload end,
    ["read-model.Deleted"] = function() return moontide.delete end,
  } },

  -- Each event has two keys, and each release rebuilds the projection.
  moontide.projection "teams" { revision = RELEASE,
    key = function(event) return "all", "team" .. event.payload.n % 3 end,
    on = { Added = remember } },

  moontide.projection "echoes" { source = "event-capture", on = { Echoed = remember } },

  -- Its query gives each call a savepoint, and a fault can occur inside the handler.
  moontide.sql_projection "journal" { tables = "journal.sql", on_error = "halt", on_change = "continue",
    reset = function(ctx) ctx:execute("DELETE FROM journal") end,
    on = { Added = function(event, ctx)
      local place = ctx:query("SELECT count(*) AS rows, handling(?, ?) AS fault FROM journal WHERE key = ?",
        event.payload.n, ctx.attempt, event.key)[1].rows
      ctx:execute("INSERT INTO journal VALUES (?, ?, ?, ?)", event.key, place, event.payload.n, event.payload.text)
      common.stumble(event, ctx)
    end } },

  moontide.sql_projection "tally" { tables = "tally.sql", revision = RELEASE, on_change = "rebuild",
    reset = function(ctx) ctx:execute("DELETE FROM tally") end,
    on = { Added = function(event, ctx)
      ctx:upsert("tally", { n = event.payload.n }, { times = moontide.add(1) })
    end } },
}
