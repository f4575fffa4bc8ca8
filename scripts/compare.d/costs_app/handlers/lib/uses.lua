-- Each function of `uses` is measured in a run of its own.
local m = require "moontide"

local INSERT = "INSERT INTO notes (id, n) VALUES (?, 1)"

---@type table<string, fun(ctx: table, key: string, order: { n: integer, items: string[] }): any>
local uses = {}

-- These members need no database, so one run covers them all.
function uses.fields(ctx)
  for _, log in ipairs { ctx.log.debug, ctx.log.info, ctx.log.warn, ctx.log.error } do log "logged on purpose" end
  pcall(function() return ctx.call_id end) -- an error in 0.6.0
  pcall(function() return ctx.state end) -- an error in 0.7.0
  return ctx.key, ctx.partition, ctx.attempt, ctx.replaying, ctx.dialect, ctx.delivery_id, ctx:now()
end

function uses.query(ctx, key) ctx:query("SELECT n FROM notes WHERE id = ?", key) end
function uses.execute(ctx, key) ctx:execute(INSERT, key) end
function uses.update(ctx, key) ctx:update(INSERT, key) end
function uses.upsert(ctx, key) ctx:upsert("notes", { id = key }, { n = m.add(1) }) end
function uses.try(ctx, key) assert(ctx:try(function() uses.execute(ctx, key) end)) end
function uses.read(ctx, _, order) assert(ctx:read("items", order.items[1])) end
function uses.emit(ctx, key) ctx:emit("Noted", {}, { key = key }) end
function uses.emit_job(ctx, _, order) ctx:emit("Due", { n = order.n }, { after = "1d", unique = order.items[1] }) end
function uses.cancel_jobs(ctx, _, order) ctx:cancel_jobs(order.items[1]) end
function uses.publish(ctx, key) ctx:publish("partner", "Noted", {}, { ordering_key = key }) end
function uses.reply(ctx) ctx:reply("Noted", {}) end
function uses.http(ctx, key) ctx:http { url = m.config.service, json = { key = key } } end
function uses.dispatch(ctx, _, order) assert(ctx:dispatch("item", order.items[1], "reserve", {})) end
function uses.dispatch_decision(ctx, key) assert(ctx:dispatch("claim", { name = key })) end

function uses.dispatch_with_id(ctx, key)
  assert(ctx:dispatch("item", key, "sign", {}, { command_id = m.uuid(key), metadata = { by = "Ada" } }))
end

-- One call can undo the batching or the read-ahead of another.

function uses.dispatches_execute(ctx, key, order)
  for _, item in ipairs(order.items) do assert(ctx:dispatch("item", item, "reserve", {})) end
  uses.execute(ctx, key)
end

function uses.read_dispatch_upsert(ctx, key, order)
  uses.read(ctx, key, order)
  uses.dispatch(ctx, key, order)
  uses.upsert(ctx, key)
end

function uses.upsert_dispatch(ctx, key, order)
  uses.upsert(ctx, key)
  uses.dispatch(ctx, key, order)
end

function uses.rare_dispatch(ctx, key, order)
  if order.n % 20 == 9 then uses.dispatch(ctx, key, order) end
end

function uses.query_upsert_publish(ctx, key)
  uses.query(ctx, key)
  uses.upsert(ctx, key)
  uses.publish(ctx, key)
end

function uses.read_http_execute(ctx, key, order)
  uses.read(ctx, key, order)
  uses.http(ctx, key)
  uses.execute(ctx, key)
end

function uses.try_dispatches_emit(ctx, key, order)
  assert(not ctx:try(function()
    uses.dispatch(ctx, key, order)
    assert(ctx:dispatch("item", key, "refuse", {}))
  end))
  uses.emit(ctx, key)
end

return uses
