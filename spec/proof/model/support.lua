--- Functions that the generated scripts share.
local moontide = require "moontide"

local support = {}

local BROKEN_AMOUNT = 13

local t, optional = moontide.types, { optional = true }
local ARGS = { account = t.text(), amount = t.integer(), reason = t.text { max = 1000 }, free = t.boolean(optional),
  at = t.timestamp(optional) }

--- Returns the texts of a message. Its `data` is in the payload or else in the metadata.
---@param event table
---@param words table
---@return string text, table data
function support.content(event, words)
  local name = words.names[event.payload.value + 1]
  return event.payload.text, { [name] = (event.payload.data or event.metadata)[name] }
end

--- The location of this function marks an error as planned.
---@param text string
---@param permanent boolean
function support.fail(text, permanent)
  error(permanent and moontide.permanent(text) or text)
end

--- One instant, in several spellings.
---@param number integer
---@return string
function support.noon(number)
  return ("2030-01-02T1%d:00:00+0%d:00"):format(2 + number % 3, number % 3)
end

---@param notes any[]
---@param value any
function support.note(notes, value)
  notes[#notes + 1] = value
end

--- A failed try keeps no notes, because the place at which a queued statement fails is not defined.
---@param ctx table
---@param notes any[]
---@param body function
function support.try(ctx, notes, body)
  local count = #notes
  local succeeded = ctx:try(body)
  while not succeeded and #notes > count do notes[#notes] = nil end
  support.note(notes, succeeded)
end

---@param notes any[]
---@param body function
function support.pcall(notes, body)
  support.note(notes, (pcall(body)))
end

---@param notes any[]
---@param events table[]?
---@param reason string?
function support.outcome(notes, events, reason)
  support.note(notes, events and events[1].payload.total or reason)
end

---@param ctx table
---@param name string
---@param key string
---@param notes any[]
function support.store(ctx, name, key, notes)
  ctx:execute("INSERT INTO " .. name .. "_notes (k, note) VALUES (?, ?)", key, moontide.json.encode(notes))
end

---@param ctx table
---@param name string
---@param key string
---@return string
function support.rows(ctx, name, key)
  local texts = {}
  for i, row in ipairs(ctx:query("SELECT * FROM " .. name .. " WHERE k = ? ORDER BY slot", key)) do
    texts[i] = ("%d:%d:%s:%s"):format(row.slot, row.amount, tostring(row.tag), row.label)
  end
  return table.concat(texts, " ")
end

---@param ctx table
---@param notes any[]
---@param name string
---@param path integer
---@param value table
function support.request(ctx, notes, name, path, value)
  local json = { consumer = name, delivery = ctx.delivery_id, value = value }
  support.note(notes, ctx:http { url = "https://service.test", path = { path }, json = json }.json)
end

---@param ... string|number
---@return string
function support.id(...)
  return (moontide.sha256(table.concat({ ... }, "/")):gsub("^(........)(....)(....)(....)(............).*",
    "%1-%2-%3-%4-%5"))
end

--- An on_error function that keeps a permanent failure as a dead letter.
---@param usual string
---@return function
function support.policy(usual)
  return function(_, failure) return failure.permanent and failure.class == "error" and "dead_letter" or usual end
end

---@param sign integer
---@return function
function support.count(sign)
  return function(state, event)
    state.count, state.total = state.count + sign, state.total + sign * event.payload.total
    if state.count == 0 then return moontide.delete end
  end
end

---@param name string
---@param kind integer
---@return table
function support.typed(name, kind)
  local fields = { number = moontide.types.integer(), value = moontide.types.integer(), text = t.text() }
  return moontide.event_type(name .. ".T" .. kind) {
    store = "typed", recorded = true, table = ("typed_%s_t%d"):format(name, kind), fields = fields,
  }
end

---@param ctx table
---@param event_type string
---@param key string
---@param metadata table
---@param payload table
---@param options table
function support.enqueue(ctx, event_type, key, metadata, payload, options)
  options.key, options.metadata = key, metadata
  ctx:emit(event_type, payload, options)
end

--- Emits the job's kind, plus 3 if the job has expired.
---@param name string
---@param words table
---@return function
function support.on_failed(name, words)
  return function(event, failure, ctx)
    local text, data = support.content(event, words)
    local payload = { number = event.payload.number, value = event.payload.value, text = text, data = data }
    local kind = event.type:sub(-1) + (failure.class == "expired" and 3 or 0)
    ctx:emit(name .. "." .. kind, payload, { key = event.key, metadata = data })
  end
end

--- A saga cannot declare tables, so an idle listener creates them.
---@param name string
---@return table
function support.table_owner(name)
  return moontide.listener(name .. "_tables") {
    start = "now", tables = "sql/" .. name .. ".sql", on = { unused = function() end },
  }
end

---@param name string
---@return table
function support.publisher(name)
  return moontide.publisher(name .. "_out") { to = "stdout:", relay = false }
end

---@param state table
---@param event table
local function apply(state, event)
  state.total = (state.total or 0) + event.payload.amount
end

---@param event_type string
---@param stream string?
---@return function
local function add(event_type, stream)
  return function(state, args)
    if args.amount == BROKEN_AMOUNT then error("broken", 0) end
    local amount = args.free and 0 or args.amount
    local total = (state.total or 0) + amount
    if total < 0 then return moontide.reject(args.reason) end
    return moontide.event(event_type, { account = args.account, amount = amount, total = total, reason = args.reason },
      stream and { aggregate_type = stream, aggregate_id = args.account })
  end
end

---@param name string
---@return table
function support.total(name)
  return moontide.aggregate(name .. "_total") {
    commands = { add = { args = ARGS, run = add(name .. ".Added") } },
    apply = { [name .. ".Added"] = apply },
    snapshot = { every = 2 },
  }
end

---@param name string
---@return table[]
function support.decision(name)
  return {
    moontide.event_type(name .. ".Decided") { tags = { [name] = "account" } },
    moontide.decision(name .. "_decision") {
      args = ARGS,
      query = function(args) return { { tags = { [name] = args.account } } } end,
      apply = { [name .. ".Decided"] = apply },
      run = add(name .. ".Decided", name .. "_decided"),
    },
  }
end

--- Like support.decision, but selects by type, or by a nested decimal that each amount spells differently.
---@param name string
---@return table[]
function support.varied_decision(name)
  local decided, unit = name .. ".Decided", name .. "_unit"
  local run = add(decided, name .. "_decided")
  local function one(args) return ("0"):rep(args.amount % 3) .. "1." .. ("0"):rep(args.amount % 5 + 1) end
  return {
    moontide.event_type(decided) { tags = { [name] = "account", [unit] = "units.size" }, extra_fields = true,
      fields = { units = t.list(t.record { size = t.decimal(9, 5) }) } },
    moontide.decision(name .. "_decision") {
      args = ARGS,
      query_types = { decided },
      query = function(args)
        if args.amount % 4 == 0 then return { types = { decided } } end
        return { tags = { [name] = args.account, [unit] = one(args) } }
      end,
      initial = function(args) return { account = args.account } end,
      apply = { [decided] = function(state, event, args)
        if event.payload.account == args.account and state.account == args.account then apply(state, event) end
      end },
      run = function(state, args)
        local event = run(state, args)
        if (state.total or 0) + args.amount >= 0 then event.payload.units = { { size = one(event.payload) } } end
        return event
      end,
    },
  }
end

return support
