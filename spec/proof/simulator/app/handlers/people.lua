-- Copies a person's name to the places that an erasure must reach.
local moontide = require "moontide"
local common = require "common"
local t = moontide.types

local PERSONAL = { subject = "person", erase = { name = "(erased)", city = "(erased)" } }
local SIGNED = { subject = PERSONAL.subject, erase = PERSONAL.erase, metadata = { signed = "(erased)" } }

---Keeps every name, so that a later event cannot hide a wrong one.
---@param state { seen: table[]? }
---@param event { payload: table }
local function remember(state, event)
  state.seen = state.seen or {}
  table.insert(state.seen, event.payload)
end

---Writes the state without reading a name from the event.
---@param state { visits: integer? }
local function visit(state) state.visits = (state.visits or 0) + 1 end

---Fails for one in `odds` events until the calm phase. The error quotes the name.
---@param odds integer
---@param event { payload: table }
---@param ctx table
local function refuse(odds, event, ctx)
  if event.payload.n % odds == 0 and ctx:query("SELECT is_calm() AS calm")[1].calm == 0 then
    error(moontide.permanent("cannot reach " .. event.payload.name))
  end
end

return {
  moontide.event_type "Named" { personal = SIGNED },
  moontide.event_type "Seen" { personal = PERSONAL },
  moontide.event_type "Called" { store = "typed", personal = PERSONAL,
    fields = { n = t.integer(), person = t.text(), name = t.text(), city = t.text() } },

  moontide.aggregate "person" { snapshot = { every = 2 },
    initial = function() return {} end,
    apply = { Named = function(state, event) state.first = state.first or event.payload end, Visited = visit },
    commands = {
      repeat_name = function(state, args)
        if not state.first then return moontide.reject("unknown") end
        return moontide.event("Named",
          { n = args.n, person = args.person, name = state.first.name, city = state.first.city })
      end,
      refuse = function(state)
        return moontide.reject("known as " .. (state.first and state.first.name or "nobody"))
      end,
    } },

  moontide.projection "people" { on = { Named = remember, Visited = visit } },
  -- All people share its row.
  moontide.projection "crowd" { key = function() return "all" end, on = { Named = remember, Visited = visit } },
  moontide.projection "profiles" { source = "read-model:people", on = {
    ["read-model.Changed"] = function(_, event) return event.payload end,
    ["read-model.Deleted"] = function() return moontide.delete end,
  } },
  moontide.projection "sightings" { source = "event-capture", on = { Seen = remember } },

  moontide.sql_projection "cards" { tables = "cards.sql", key = moontide.by "person",
    reset = function(ctx) ctx:execute("DELETE FROM cards") end,
    on = {
      Named = function(event, ctx)
        ctx:execute("INSERT INTO cards VALUES (?, ?, ?)", event.payload.person, event.payload.n, event.payload.name)
      end,
      ["subject.Forgotten"] = function(event, ctx)
        ctx:execute("UPDATE cards SET name = '(erased)' WHERE person = ?", event.payload.subject)
      end,
    } },

  moontide.publisher "greetings" { to = "redis:greetings", timeout = "1s" },
  moontide.listener "greeter" { start = "beginning", on = { Named = function(event, ctx)
    ctx:emit("Called", event.payload, { key = event.key })
    ctx:publish("greetings", "Greeted", event.payload)
  end } },
  moontide.listener "caller" { delivery = "deferred", ordered = true, on = { Called = function(event, ctx)
    ctx:emit("Seen", event.payload, { key = event.key })
    refuse(17, event, ctx)
  end } },
  moontide.listener "courier" { start = "beginning", on = { Named = function(event, ctx)
    common.note(ctx, "courier", event.key, event.payload.n)
    refuse(3, event, ctx)
  end } },

  moontide.event_type "Welcomed" { personal = PERSONAL },
  moontide.saga "welcome" { id = moontide.by "n", starts = { "Named" },
    on = { Named = function(saga, event)
      saga.state.guest = event.payload
      saga:deadline("due", "100ms", event.payload)
    end },
    deadlines = { due = function(saga, _, ctx)
      ctx:emit("Welcomed", saga.state.guest, { key = saga.state.guest.person })
      saga:complete()
    end } },
}
