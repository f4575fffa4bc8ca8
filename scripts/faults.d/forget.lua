-- An application that copies personal data to every place that Moontide has.
local moontide = require "moontide"
local t = moontide.types

local PERSONAL = { subject = "customer", metadata = { ip = moontide.null },
  erase = { name = "(erased)", email = "{token}@erased.invalid" } }

---@param state table
---@param event moontide.Event
local function keep(state, event)
  state.name, state.email, state.count = event.payload.name, event.payload.email, (state.count or 0) + 1
  state.shop = event.payload.shop
end

--- The sum of lengths is wrong if a retraction differs from the state that was added.
---@param sign integer
---@return function
local function count(sign)
  return function(shop, event)
    shop.people, shop.letters = (shop.people or 0) + sign, (shop.letters or 0) + sign * #event.payload.name
    shop[event.key] = sign > 0 and event.payload.name or nil
    if shop.people == 0 then return moontide.delete end
  end
end

---@param saga moontide.Saga
local function complete(saga)
  if not saga.state.stays then saga:complete() end
end

return {
  moontide.event_type "Named" { revision = 1, tags = { "email" }, personal = PERSONAL,
    upcast = { [0] = function(old)
      return { customer = old.client, name = old.label, email = old.mail, shop = old.shop } end } },
  moontide.event_type "Seen" { personal = PERSONAL },
  moontide.event_type "Replied" { personal = PERSONAL },
  moontide.event_type "Claimed" { tags = { "email" }, personal = PERSONAL },
  moontide.event_type "Called" { store = "typed", recorded = true, personal = PERSONAL,
    fields = { customer = t.text(), name = t.text(), email = t.text() } },

  moontide.aggregate "customer" { snapshot = { every = 2 }, apply = { Named = keep }, commands = {
    ask = function(state) return moontide.reject("known as " .. state.name, { email = state.email }) end,
    repeat_name = function(state, args)
      return moontide.event("Named", { customer = args.customer, name = state.name, email = state.email, shop = "S-0" })
    end,
  } },
  moontide.decision "claim" { apply = { Claimed = keep },
    query = function(args) return { tags = { email = args.email } } end,
    run = function(state, args)
      if state.name then return moontide.reject("taken by " .. state.name, { email = args.email }) end
      return moontide.event("Claimed", args)
    end },
  moontide.inbox "replies" { from = "http:", secret = "hooks", aggregate = "reply",
    map = function(message) return { key = message.payload.data.customer, payload = message.payload.data } end },
  moontide.inbox "visits" { from = "http:", secret = "hooks",
    map = function(message) return { payload = message.payload.data } end },

  moontide.projection "people" { fields = { name = t.text(), email = t.text { unique = true } },
    on = { Named = keep } },
  moontide.projection "shops" { key = moontide.by "shop", changes = "every", on = {
    Named = function(state, event) state[event.payload.customer] = event.payload.name end } },
  moontide.projection "mirror" { source = "read-model:people", topic = true, on = {
    ["read-model.Changed"] = function(_, event) return { name = event.payload.name } end } },
  moontide.projection "directory" { source = "read-model:shops", key = function() return "all" end, on = {
    ["read-model.Changed"] = function(state, event) state[event.key] = event.payload end } },
  moontide.projection "census" { source = "read-model:people", key = moontide.by "shop",
    on = { ["read-model.Changed"] = count(1), ["read-model.Retracted"] = count(-1) } },
  moontide.projection "origins" { key = moontide.by_first "shop", on = {
    Named = function(state, event) state[event.payload.customer] = event.payload.name end } },
  moontide.projection "sightings" { source = "event-capture", key = moontide.by "customer", on = { Seen = keep } },
  moontide.projection "picky" { on_error = "dead_letter_key", retry = { attempts = 1 },
    on = { Named = function(state, event)
    assert(event.payload.shop ~= "S-2", event.payload.name)
    keep(state, event)
  end } },
  moontide.sql_projection "letters" { tables = "letters.sql",
    reset = function(ctx) ctx:execute "DELETE FROM letters" end, on = {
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
  moontide.listener "caller" { delivery = "deferred", retry = { attempts = 1000, delay = "1ms", max_delay = "5ms" },
    on = { Called = function(event, ctx)
      assert(ctx.attempt > 1 or not event.payload.name:find "^MARK", event.payload.name)
    end } },
  moontide.saga "welcome" { id = moontide.by "customer", starts = { "Named" },
    deadlines = { late = function() end }, on = {
    Named = function(saga, event)
      saga.state.greeting, saga.state.stays = "Dear " .. event.payload.name, saga.state.stays or event.payload.stays
      if event.payload.stays then saga:deadline("late", "24h", { name = event.payload.name }) end
      saga.state[tostring(event.sequence % 2)] = event.payload.email
    end,
    ["subject.Forgotten"] = complete } },
  moontide.saga "finder" { id = moontide.by "customer", starts = { "Named" }, associations = {
    ticket = { value = moontide.by "ticket", events = { "Replied" } },
    email = { value = function() end, events = {} },
  }, on = {
    Named = function(saga, event)
      saga:associate("ticket", "T-" .. event.payload.customer)
      if event.payload.stays then
        saga.state.stays = true
        saga:associate("email", event.payload.email)
      end
    end,
    Replied = function(saga, event) saga.state.reply = event.payload.name end,
    ["subject.Forgotten"] = complete } },
}
