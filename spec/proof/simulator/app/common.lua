local moontide = require "moontide"
local RELEASE = require "release"

local common = {}

---Fails as the payload asks. Handlers call it last, so that their effects must be undone.
---@param event { payload: table }
---@param ctx { attempt: integer }
function common.stumble(event, ctx)
  if event.payload.needs > RELEASE then error(moontide.permanent("a later release handles this event")) end
  if event.payload.flaky and ctx.attempt == 1 then error("the first attempt fails") end
end

---Records in the database that a consumer has applied the number `n`.
---@param ctx table
---@param consumer string
---@param key string|integer
---@param n integer
function common.note(ctx, consumer, key, n)
  ctx:execute("INSERT INTO notes (consumer, key, n, attempt) VALUES (?, ?, ?, ?)",
    consumer, tostring(key), n, ctx.attempt)
end

return common
