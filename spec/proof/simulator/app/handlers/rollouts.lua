-- The edits that rollouts.c deploys, withdraws and deploys again.
local moontide = require "moontide"
local RELEASE = require "release"
local NEWER = RELEASE > 1

local function nothing() end

---@param name string
---@return fun(event: table, ctx: table)
local function note(name)
  return function(event, ctx)
    ctx:execute("INSERT INTO sightings (consumer, n) VALUES (?, ?)", name, event.payload.n)
  end
end

---@param name string
---@param spec table
---@return table
local function listener(name, spec)
  spec.start, spec.tables = "beginning", "sightings.sql"
  return moontide.listener(name)(spec)
end

local function by_three(event) return "g" .. event.payload.n % 3 end
local function by_five(event) return "g" .. event.payload.n % 5 end

return {
  listener("extended", { renamed_from = false,
    on = { Credited = note "kept", Added = NEWER and note "added" or nil } }),
  listener("reduced", { renamed_from = false, on = { Never = nothing, Added = not NEWER and note "removed" or nil } }),
  listener("filtered", { renamed_from = false, aggregates = not NEWER and { "account" } or nil,
    on = { Credited = note "inside", Added = note "admitted" } }),
  listener("regrouped", { key = NEWER and by_five or by_three, on = { Added = note "regrouped" } }),
  listener("giver", { on = { Never = nothing, Added = not NEWER and note "moved" or nil } }),
  listener("taker", { on = { Credited = note "beside", Added = NEWER and note "moved" or nil } }),
  -- Only a constant of its handler changes.
  listener("priced", { on = { Added = function(event, ctx)
    ctx:execute("INSERT INTO sightings (consumer, n) VALUES ('priced', ? / ?)", event.payload.n * RELEASE, RELEASE)
  end } }),

  moontide.saga "waiting" { renamed_from = false, start = "beginning", id = moontide.by "n",
    starts = { "Never", not NEWER and "Added" or nil },
    on = { Never = nothing, Added = not NEWER and function(saga, event, ctx)
      note "started"(event, ctx)
      saga:complete()
    end or nil } },

  moontide.projection "widened" { on_change = "rebuild", key = moontide.by "n",
    fields = { times = moontide.types.integer(), note = NEWER and moontide.types.text { optional = true } or nil },
    on = { Added = function(state) state.times = (state.times or 0) + 1 end } },

  -- In some runs, only the hosts that start with this release have the broker.
  RELEASE == 3 and moontide.publisher "spare" { to = "redis:spare", broker = "spare" } or nil,
}
