-- Runs the uses of lib/calls.lua. The key of an event is "MODE NAME".
local calls = require "lib.calls"
local moontide = require "moontide"
local t = moontide.types

-- Leaves a row and an event, which must last exactly if their handler or ctx:try succeeds.
local function mark(ctx, name)
  ctx:upsert("marks", { name = name })
  ctx:emit("case.Marked", {}, { key = name })
end

local MODES = {
  works = function(ctx, call) return call.works(ctx) end,
  fails = function(ctx, call) call.fails(ctx) end,
  tried = function(ctx, call)
    return { ctx:try(function()
      mark(ctx, "inside " .. ctx.key)
      call.fails(ctx)
    end) }
  end,
}

local PROBES = {
  now = function(ctx) return ctx:now():sub(1, 10) end,
  log = function(ctx) ctx.log.info "logged by a command" end,
  metadata = function(ctx) return ctx.metadata.by end,
  command_id = function(ctx) return ctx.command_id end,
}

return {
  moontide.listener "cases" { start = "beginning", on_error = "dead_letter", tables = "sql/tables.sql", on = {
    ["case.Run"] = function(event, ctx)
      local mode, name = event.key:match "(%S+) (%S+)"
      mark(ctx, ctx.key)
      ctx:emit("case.Done", { result = MODES[mode](ctx, calls[name]) }, { key = ctx.key })
    end,
  } },

  moontide.projection "projected" { on_error = "dead_letter", on = {
    ["case.Project"] = function(state, event, ctx) state.result = calls[event.key].works(ctx) end,
  } },

  moontide.projection "stock" { on = { ["stock.Counted"] = function(_, event) return event.payload end } },
  moontide.publisher "partner" { to = "stdout:" },
  moontide.event_type "task.Due" { store = "typed", fields = { n = t.integer() } },
  moontide.listener "tasks" { delivery = "deferred", on = { ["task.Due"] = function() end } },

  moontide.aggregate "probe" { apply = { ["probe.Used"] = function() end }, commands = {
    use = function(_, args, ctx) return moontide.event("probe.Used", { value = PROBES[args.name](ctx) }) end,
    misuse = function(_, args, ctx) return ctx[args.name .. "s"] end,
    crash = function() error "broken command" end,
  } },

  moontide.event_type "name.Claimed" { tags = { "name" } },
  moontide.decision "claim" {
    query = function(args) return { tags = { name = args.name } } end,
    apply = { ["name.Claimed"] = function(state) state.taken = true end },
    run = function(state, args)
      if state.taken then return moontide.reject("taken", args) end
      return moontide.event("name.Claimed", args)
    end,
  },
}
