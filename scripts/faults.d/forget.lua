-- An application that copies personal data to every place that Moontide has.
local moontide = require "moontide"
local t = moontide.types

local PERSONAL = { subject = "customer", metadata = { ip = moontide.null },
  erase = { name = "(erased)", email = "{token}@erased.invalid" } }

---@param state table
---@param event moontide.Event
local function keep(state, event)
  state.name, state.email, state.count = event.payload.name, event.payload.email, (state.count or 0) + 1
end

return {
  moontide.event_type "Named" { revision = 1, tags = { "email" }, personal = PERSONAL,
    upcast = { [0] = function(old)
      return { customer = old.client, name = old.label, email = old.mail, shop = old.shop } end } },
  moontide.event_type "Seen" { personal = PERSONAL },
  moontide.event_type "Called" { store = "typed", recorded = true, personal = PERSONAL,
    fields = { customer = t.text(), name = t.text(), email = t.text() } },

  moontide.aggregate "customer" { snapshot = { every = 2 }, apply = { Named = keep }, commands = {
    ask = function(state) return moontide.reject("known as " .. state.name, { email = state.email }) end,
    repeat_name = function(state, args)
      return moontide.event("Named", { customer = args.customer, name = state.name, email = state.email, shop = "S-0" })
    end,
  } },

  moontide.projection "people" { fields = { name = t.text(), email = t.text { unique = true } },
    on = { Named = keep } },
  moontide.projection "shops" { key = moontide.by "shop", changes = "every", on = {
    Named = function(state, event) state[event.payload.customer] = event.payload.name end } },
  moontide.projection "mirror" { source = "read-model:people", topic = true, on = {
    ["read-model.Changed"] = function(_, event) return { name = event.payload.name } end } },
  moontide.projection "directory" { source = "read-model:shops", key = function() return "all" end, on = {
    ["read-model.Changed"] = function(state, event) state[event.key] = event.payload end } },
  moontide.projection "sightings" { source = "event-capture", key = moontide.by "customer", on = { Seen = keep } },
  moontide.projection "picky" { on_error = "dead_letter_key", retry = { attempts = 1 },
    on = { Named = function(state, event)
    assert(event.payload.shop ~= "S-2", event.payload.name)
    keep(state, event)
  end } },
  moontide.sql_projection "letters" { tables = "letters.sql", on = {
    Named = function(event, ctx)
      ctx:upsert("letters", { customer = event.payload.customer }, { name = event.payload.name }) end,
    ["subject.Forgotten"] = function(event, ctx)
      ctx:upsert("letters", { customer = event.payload.subject }, { name = "(erased)" })
    end } },

  moontide.publisher "sent" { to = function() end },
  moontide.publisher "unsent" { to = "stdout:", relay = false },
  moontide.listener "copier" { start = "beginning", on = { Named = function(event, ctx)
    local person = { customer = event.payload.customer, name = event.payload.name, email = event.payload.email }
    ctx:emit("Seen", person)
    ctx:emit("Called", person)
    ctx:publish("sent", "Greeting", person)
    if event.payload.stays then
      ctx:publish("unsent", "Greeting", person)
      ctx:publish("sent", "Reminder", person, { after = "24h" })
    end
  end } },
  moontide.listener "caller" { delivery = "deferred", on = { Called = function() end } },
  moontide.saga "welcome" { id = moontide.by "customer", starts = { "Named" },
    deadlines = { late = function() end }, on = {
    Named = function(saga, event)
      saga.state.greeting, saga.state.stays = "Dear " .. event.payload.name, saga.state.stays or event.payload.stays
      if event.payload.stays then saga:deadline("late", "24h", { name = event.payload.name }) end
      saga.state[tostring(event.sequence % 2)] = event.payload.email
    end,
    ["subject.Forgotten"] = function(saga)
      if not saga.state.stays then saga:complete() end
    end } },
}
