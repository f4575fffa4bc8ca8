local moontide = require "moontide"
local common = require "common"

---Returns the member names that a text column can hold.
---@param payload table
---@return string[]
local function names(payload)
  local list = {}
  for name in pairs(payload) do
    if not name:find("%z") then list[#list + 1] = name end
  end
  table.sort(list)
  return list
end

return {
  moontide.listener "herald" { start = "beginning", tables = "notes.sql", on = { ["app.Noted"] = function(event, ctx)
    local p = event.payload
    common.note(ctx, "herald", event.key, p, { p, event.metadata })
    ctx.log.info(p.text, { ref = p.ref, [p.ref] = p.text })
    ctx:emit("app.Echoed", p, { key = p.ref, id = p.n .. p.ref, metadata = event.metadata })
    ctx:emit("app.Wanted", { n = p.n, ref = p.ref, at = p.at, fate = p.fate, later = p.later, names = names(p),
      inner = { body = moontide.json.encode(p) } }, { key = event.key, metadata = event.metadata })
    ctx:publish("mail", p.later == 2 and "app.Bounced" or "app.Mailed", p, { ordering_key = p.ref })
    common.stumble(p.fate, p, ctx)
  end } },

  moontide.listener "planner" { start = "beginning", aggregates = { "app.thing" }, key = moontide.by "ref", on = {
    ["app.Asked"] = function(event, ctx)
      local p = event.payload
      ctx:emit("app.Due", { n = p.n, ref = p.ref }, { after = "10m", unique = p.ref, replace = p.later == 1 })
      ctx:publish("mail", "app.Reminded", p, { after = "10m" })
    end,
    ["app.Claimed"] = function(event, ctx)
      local p = event.payload
      local ok, reason = ctx:try(function()
        ctx:emit("app.Echoed", p, { metadata = event.metadata })
        error(p.text, 0)
      end)
      assert(not ok and ctx:query("SELECT ? AS ref", p.ref)[1].ref == p.ref)
      common.note(ctx, "planner", p.ref, p, moontide.sha256(reason))
      local request = event.metadata or {}
      request.inbox, request.message_id, request.saga_id = "post", p.ref, p.ref
      ctx:reply("app.Answered", p, { to = "services", request = request })
    end,
    ["app.Removed"] = function(event, ctx) ctx:cancel_jobs(event.payload.ref) end,
  } },

  moontide.listener "inline" { delivery = "sync", on = { ["app.Wanted"] = function(event, ctx)
    common.note(ctx, "inline", event.payload.n, event.payload, event.payload)
  end } },

  moontide.listener "work" { delivery = "deferred", key_concurrency = 1,
    on = { ["app.Wanted"] = function(event, ctx)
      common.note(ctx, "work", event.payload.n, event.payload, event.payload)
      common.stumble(event.payload.later, event.payload, ctx)
    end },
    on_failed = function(event, failure, ctx)
      common.note(ctx, "gave up", event.payload.n, event.payload, failure.reason)
    end },

  moontide.listener "chore" { delivery = "deferred", ordered = true, on = { ["app.Due"] = function(event, ctx)
    common.note(ctx, "chore", event.payload.ref, event.payload)
  end } },

  moontide.publisher "mail" { to = "stdout:", on_park = "continue" },
  moontide.publisher "partner" { to = "stdout:" },
  moontide.route "feed" { to = "partner", start = "beginning" },
  moontide.route "digest" { to = "mail", start = "beginning", types = { "app.Noted" }, key = moontide.by "ref",
    map = function(event) return { type = "app.Mapped", payload = event.payload, metadata = event.metadata } end },
  -- The target hands it the messages, and the host opens no connection.
  moontide.inbox "post" { from = "redis:post", aggregate = "app.thing" },
}
