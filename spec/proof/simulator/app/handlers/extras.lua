local moontide = require "moontide"
local common = require "common"
local RELEASE = require "release"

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
  return function(state, event) state.count = (state.count or 0) + sign * #event.payload.seen end
end

-- A third of the commands start a job, and another third run a synchronous listener.
function common.with_typed(event, n)
  local typed = ({ "Booked", "Receipted" })[n % 3 + 1]
  return { event, typed and moontide.event(typed, { n = n, of = event.type }) }
end

---@param event { payload: { n: integer, of: string } }
---@param ctx table
local function note_command(event, ctx)
  ctx:execute("INSERT INTO notes (consumer, key, n) VALUES (?, ?, ?)", event.type, event.payload.of .. event.payload.n,
    event.payload.n)
end

local OF_COMMAND = { n = moontide.types.integer(), of = moontide.types.text() }

return {
  moontide.event_type "Receipted" { store = "typed", fields = OF_COMMAND },
  moontide.event_type "Booked" { store = "typed", fields = OF_COMMAND },
  moontide.listener "receipts" { delivery = "deferred", on = { Receipted = note_command } },
  moontide.listener "bookings" { delivery = "sync", tables = "notes.sql", on = { Booked = note_command } },

  moontide.projection "joined" { source = { "event-store", "event-capture" },
    key = function(event) return event.key end,
    on = { Added = remember "added", Echoed = remember "echoed" } },

  moontide.projection "firsts" { key = moontide.by_first "n", on = { Added = remember "seen" } },

  moontide.projection "total" { source = "read-model:lists", key = function() return "all" end,
    on = { ["read-model.Changed"] = add(1), ["read-model.Retracted"] = add(-1) } },

  -- The second release renames it.
  moontide.sql_projection(RELEASE == 1 and "ledger" or "book") { renamed_from = RELEASE > 1 and "ledger" or nil,
    on = { Added = function(event, ctx) common.note(ctx, "book", event.key, event.payload.n) end } },

  moontide.listener "inline" { delivery = "sync", on = { Delayed = function(event, ctx)
    ctx:execute("INSERT INTO notes (consumer, key, n) VALUES ('inline', ?, ?)", event.payload.n, event.payload.n)
  end } },

  -- Its handler never fails, so it must skip nothing.
  moontide.listener "clerk" { start = "beginning", on_error = "skip", on = { Added = function(event, ctx)
    local n = event.payload.n
    if n % 3 ~= 1 then return end
    ctx:try(function() ctx:publish("later", "Reminded", { n = n }, { ordering_key = tostring(n), after = "300ms" }) end)
    ctx:execute("INSERT INTO legacy (id, event_id, aggregate_id, payload) VALUES (?, ?, ?, json_object('n', ?))",
      n, tostring(n), tostring(n), n)
  end } },
  moontide.publisher "later" { to = "redis:later", timeout = "1s" },
  moontide.publisher "shop" { to = "redis:shop", timeout = "1s" },
  moontide.outbox "legacy" { table = "legacy", layout = "sent_at", to = "shop" },

  -- A trigger in extras.sql requests these jobs.
  moontide.event_type "Requested" { store = "typed", fields = { n = moontide.types.integer() } },
  moontide.listener "errand" { delivery = "deferred", on = { Requested = function(event, ctx)
    common.note(ctx, "errand", event.payload.n, event.payload.n)
    ctx:emit("Done", { n = event.payload.n })
  end } },
}
