--- The application of backlogs.py.
local moontide = require "moontide"

---@param state table
---@param value integer|string
local function note(state, value)
  state.seen = state.seen or {}
  table.insert(state.seen, value)
end

local ON = { Added = function(state, event) note(state, event.payload.n) end }

---@param saga table
---@param event table
local function note_type(saga, event) note(saga.state, event.type) end

---@param event table
---@return string
local function stream_of(event) return event.key end

--- Fails while the driver keeps the gate closed.
---@param ctx table
local function pass_gate(ctx)
  if ctx:query("SELECT n FROM gate")[1] then error(moontide.permanent "the gate is closed") end
end

return {
  moontide.projection "items" { on = ON },
  moontide.projection "families" { key = moontide.by_first "family", on = ON },
  moontide.projection "spread" { on = ON, key = function(event)
    local keys = {}
    for i = 1, 7 do keys[i] = "k" .. (event.payload.n + i) % 10 end
    return unpack(keys)
  end },

  moontide.event_type "Wanted" { store = "typed", fields = { n = moontide.types.integer() } },
  moontide.listener "work" { delivery = "deferred", on = { Wanted = function(event, ctx)
    pass_gate(ctx)
    ctx:emit("Worked", { n = event.payload.n })
  end } },
  moontide.listener "echo" { start = "beginning", on_error = "dead_letter", on = { Called = function(event, ctx)
    pass_gate(ctx)
    ctx:emit("Echoed", { n = event.payload.n })
  end } },

  moontide.aggregate "bell" {
    commands = { ring = function() return moontide.event("Rung", {}) end }, apply = { Rung = function() end },
  },
  moontide.saga "timer" {
    id = stream_of,
    starts = { "Armed" },
    on = {
      Armed = function(saga) saga:deadline("due", "1m") end,
      Rung = function(_, _, ctx) ctx:emit("Turn", { deadline = false }) end,
    },
    deadlines = { due = function(saga, _, ctx)
      pass_gate(ctx)
      note(saga.state, "due")
      ctx:emit("Turn", { deadline = true })
      for _ = 1, 4 do ctx:dispatch("bell", saga.id, "ring", {}) end
    end },
  },

  moontide.saga "parcel" {
    id = stream_of,
    starts = { "Opened" }, on_error = "dead_letter", retry = { attempts = 2, delay = "30m", max_delay = "30m" },
    associations = { label = { value = moontide.by "n", events = { "Scanned" }, unknown = "wait" } },
    on = {
      Opened = note_type,
      Labelled = function(saga, event, ctx)
        pass_gate(ctx)
        note_type(saga, event)
        saga:associate("label", event.payload.n)
      end,
      Weighed = function(saga, event, ctx)
        assert(ctx.attempt > 1, "the first attempt fails")
        note_type(saga, event)
      end,
      Scanned = note_type,
    },
  },
}
