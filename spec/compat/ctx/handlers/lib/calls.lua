-- For each member of ctx: a use that works and returns what it saw, and a use that fails. The row "taken" exists.
local moontide = require "moontide"

local INSERT = "INSERT INTO items (name, n) VALUES (?, ?)"

local function value(ctx, name) return (ctx:query("SELECT n FROM items WHERE name = ?", name)[1] or {}).n end

local function field(name)
  return { works = function(ctx) return ctx[name] end, fails = function(ctx) ctx[name] = 1 end }
end

local function logger(level)
  return {
    works = function(ctx) ctx.log[level]("logged at " .. level, { n = 1 }) end,
    fails = function(ctx) ctx.log[level]("not logged", { 1 }) end,
  }
end

-- Runs a command that reads a member of its own ctx.
local function of_command(name)
  local function dispatch(ctx, command)
    return ctx:dispatch("probe", ctx.key, command, { name = name },
      { metadata = { by = "Ada" }, command_id = moontide.uuid(ctx.key) })
  end
  return {
    works = function(ctx) return dispatch(ctx, "use")[1].payload.value end,
    fails = function(ctx) dispatch(ctx, "misuse") end,
  }
end

return {
  key = field "key",
  partition = field "partition",
  attempt = field "attempt",
  replaying = field "replaying",
  dialect = field "dialect",
  delivery_id = field "delivery_id",
  call_id = field "call_id",
  ["log.debug"] = logger "debug",
  ["log.info"] = logger "info",
  ["log.warn"] = logger "warn",
  ["log.error"] = logger "error",
  ["command.now"] = of_command "now",
  ["command.log"] = of_command "log",
  ["command.metadata"] = of_command "metadata",
  ["command.command_id"] = of_command "command_id",

  now = { works = function(ctx) return ctx:now():sub(1, 10) end, fails = function(ctx) ctx.now() end },

  query = {
    works = function(ctx) return ctx:query("SELECT name, n, NULL AS absent FROM items WHERE name = ?", "taken") end,
    fails = function(ctx) ctx:query "SELECT absent FROM items" end,
  },
  execute = {
    works = function(ctx)
      ctx:execute(INSERT, "executed", 2)
      return value(ctx, "executed")
    end,
    fails = function(ctx) ctx:execute(INSERT, "taken", 2) end,
  },
  update = {
    works = function(ctx)
      return { ctx:update(INSERT, "updated", 3), ctx:update("DELETE FROM items WHERE name = ?", "absent") }
    end,
    fails = function(ctx) ctx:update(INSERT, "taken", 3) end,
  },
  upsert = {
    works = function(ctx)
      ctx:upsert("items", { name = "upserted" }, { n = 1 })
      ctx:upsert("items", { name = "upserted" }, { n = moontide.add(3) })
      return value(ctx, "upserted")
    end,
    fails = function(ctx) ctx:upsert("items", { name = "taken" }, { n = moontide.null }) end,
  },
  try = {
    works = function(ctx) return { ctx:try(function() return "one", 2 end) } end,
    fails = function(ctx) ctx:try "no function" end,
  },

  emit = {
    works = function(ctx)
      ctx:emit("note.Emitted", { n = 1 }, { key = "N-1", metadata = { by = "Ada" } })
      ctx:emit("task.Due", { n = 1 }, { after = "1h", unique = "kept" })
    end,
    fails = function(ctx) ctx:emit("task.Due", { n = "no number" }) end,
  },
  cancel_jobs = {
    works = function(ctx) ctx:cancel_jobs "cancelled" end,
    fails = function(ctx) ctx:cancel_jobs "" end,
  },
  publish = {
    works = function(ctx) ctx:publish("partner", "note.Published", { n = 1 }, { ordering_key = "N-1" }) end,
    fails = function(ctx) ctx:publish("nobody", "note.Published", {}) end,
  },
  reply = {
    works = function(ctx) ctx:reply("note.Replied", { n = 2 }) end,
    fails = function(ctx) ctx:reply("note.Replied", {}, { to = "nobody" }) end,
  },
  read = {
    works = function(ctx) return { ctx:read("stock", "tea").n, ctx:read("stock", "absent") == nil } end,
    fails = function(ctx) ctx:read("nothing", "tea") end,
  },
  state = {
    works = function(ctx) return ctx:state("probe", "absent") == nil or "initial" end,
    fails = function(ctx) ctx:state("nothing", "P-1") end,
  },
  dispatch = {
    works = function(ctx)
      local claimed = ctx:dispatch("claim", { name = "ada" })
      local _, reason, details = ctx:dispatch("claim", { name = "ada" })
      return { claimed[1].type, reason, details }
    end,
    fails = function(ctx) ctx:dispatch("probe", "P-1", "crash") end,
  },
  http = {
    works = function(ctx)
      local accepted = ctx:http { url = moontide.config.url, path = { "a b" }, json = { n = "accepted" } }
      local refused = ctx:http { url = moontide.config.url, json = { n = "refused" }, check = false }
      return { accepted.status, accepted.json, refused.status, refused.ok }
    end,
    fails = function(ctx) ctx:http { url = moontide.config.url, json = { n = "refused" } } end,
  },
}
