-- The application of erasures.py. The driver fills in VERSIONS, with a table for each projection that is not retired.
local moontide = require "moontide"
local t = moontide.types

local VERSIONS = moontide.json.decode [[{}]]

--- A city without its owner's id. Only the model understands `number`.
---@param payload table
---@return table
local function anonymous(payload) return { city = payload.city, number = tonumber(payload.customer:sub(3, 3)) } end

---@param text string
---@return string
local function reversed(text) return (text:reverse():gsub("[\128-\191]+[\192-\255]", string.reverse)) end

local all = {
  moontide.event_type "Named" { personal = { subject = "customer", metadata = { ip = moontide.null },
    erase = { name = "(erased)", surname = "(erased)", city = moontide.null } } },
  moontide.event_type "Called" { store = "typed", fields = { customer = t.text(), name = t.text() },
    personal = { subject = "customer", erase = { name = "(erased)" } } },
  moontide.event_type "Packed" { personal = { subject = "customer", erase = { address = "" } } },
  moontide.event_type "Noted" { personal = { subject = "customer", erase = { note = "" } } },
  moontide.event_type "Visited" { store = "typed", fields = { customer = t.text(), shop = t.text(), city = t.text() },
    personal = { subject = "customer", erase = { city = "" } } },
  -- Seen is not personal, so only the typed event shows that a visitor has the city too.
  moontide.listener "porter" { delivery = "deferred", on = {
    Visited = function(event, ctx) ctx:emit("Seen", event.payload) end } },
  moontide.publisher "mail" { to = "stdout:" },
  moontide.listener "greeter" { start = "beginning", on_error = "dead_letter_key", retry = { attempts = 1 }, on = {
    Named = function(event, ctx)
      local call = { customer = event.payload.customer, name = event.payload.name }
      ctx:publish("mail", "Hello", { customer = call.customer, name = call.name, city = event.payload.city })
      ctx:emit("Called", call, { after = "1h" })
    end,
    Packed = function(event, ctx)
      ctx:publish("mail", "Slip", { item = event.payload.item }, { ordering_key = event.key })
    end,
    -- Only its cause shows whose message this is.
    Paid = function(event, ctx) ctx:publish("mail", "Receipt", { item = event.payload.item }) end } },
  moontide.listener "caller" { delivery = "deferred", on = {
    Called = function(event, ctx)
      ctx:emit("Noted", { customer = event.payload.customer, note = "called " .. event.payload.name })
    end } },
  moontide.saga "welcome" { id = moontide.by "customer", starts = { "Named" },
    on = { Named = function(saga, event)
      saga.state.name = event.payload.name
      saga:deadline("late", "2h", saga.state)
    end },
    deadlines = { late = function(saga, _, ctx)
      ctx:emit("Noted", { customer = saga.id, note = saga.state.name })
      saga:complete()
    end } },
  -- Several customers share each of these sagas.
  moontide.saga "round" { id = moontide.by "shop", starts = { "Named" }, source = { "event-store", "event-capture" },
    on = { Named = function(saga, event)
      saga.state[event.payload.customer] = { name = event.payload.name, city = event.payload.city }
      saga:deadline("over", "1h")
    end, Seen = function(saga, event)
      saga.state[event.payload.customer], saga.state.latest = { city = event.payload.city }, anonymous(event.payload)
    end },
    deadlines = { over = function(saga, _, ctx)
      ctx:publish("mail", "Round", saga.state)
      saga:complete()
    end } },
  -- The sagas of the other customers never end, and must not delay a request.
  moontide.saga "member" { id = moontide.by "customer", starts = { "Named" }, on = {
    Named = function(saga, event) saga.state.city = event.payload.city end,
    ["subject.Forgotten"] = function(saga) saga:complete() end } },
}

--- Declares the current version of a keyed projection. `copy` stores the personal members of an event.
---@param role string
---@param options table
---@param copy fun(state: table, payload: table)
local function keyed(role, options, copy)
  local version = VERSIONS[role]
  if not version then return end
  local rate, copies = version.rate, version.copies
  local function charge(state, event)
    state.fees, state.tariff = (state.fees or 0) + rate * event.payload.fee, "tariff " .. rate
    state.item = event.payload.item or state.item
  end
  options.on = options.on or { Paid = charge, Named = version.reads and function(state, event)
    charge(state, event)
    if copies then copy(state, event.payload) end
  end or nil }
  options.fields = version.column and { name = t.text { optional = true } } or nil
  options.on_change, options.renamed_from, options.topic = version.on_change, version.former, true
  options.on_error, options.retry = "dead_letter_key", { attempts = 1 }
  all[#all + 1] = moontide.projection(version.name)(options)
end

keyed("people", {}, function(state, payload)
  state.name, state.city, state.greeting = payload.name, payload.city, "Dear " .. payload.name
  state.surname = payload.surname
  state.label, state.length, state.code = payload.name:upper(), #payload.name, reversed(payload.name)
end)

keyed("shops", { key = moontide.by "shop" }, function(state, payload)
  state.customers = state.customers or {}
  state.customers[payload.customer] = { name = payload.name, city = payload.city }
  state.latest, state.pair = anonymous(payload), ((state.name or "") .. " " .. payload.name):upper()
  state.name, state.visits = payload.name, state.visits or {}
  table.insert(state.visits, { customer = payload.customer, city = payload.city })
end)

keyed("notes", { source = "event-capture", key = moontide.by "customer",
  on = { Noted = function(state, event) state.name = event.payload.note end } }, error)

if VERSIONS.people then
  keyed("mirror", { source = "read-model:" .. VERSIONS.people.name, on = {
    ["read-model.Changed"] = function(state, event)
      state.name, state.fees = event.payload.name, event.payload.fees
    end } }, error)
end

if VERSIONS.labels then
  all[#all + 1] = moontide.sql_projection(VERSIONS.labels.name) { tables = "labels.sql",
    renamed_from = VERSIONS.labels.former, key = moontide.by "customer", on_error = "dead_letter_key",
    retry = { attempts = 1 },
    reset = function(ctx) ctx:execute "DELETE FROM labels"; ctx:execute "DELETE FROM routes" end, on = {
      Named = function(event, ctx)
        ctx:upsert("labels", { customer = ctx.key }, { name = event.payload.name })
        -- Neither its key nor the name of a column shows whose row this is.
        ctx:upsert("routes", { stop = anonymous(event.payload).number }, { buyer = ctx.key, city = event.payload.city })
      end,
      ["subject.Forgotten"] = function(_, ctx)
        ctx:execute("DELETE FROM labels WHERE customer = ?", ctx.key)
        ctx:execute("DELETE FROM routes WHERE buyer = ?", ctx.key)
      end } }
end

return all
