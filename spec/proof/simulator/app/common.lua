local moontide = require "moontide"
local RELEASE = require "release"

local common = {}

---Adds the typed events of a command with the number `n`. handlers/extras.lua replaces it.
---@type fun(event: table, n: integer): table
common.with_typed = function(event) return event end

---Fails as the payload asks. Handlers call it last, so that their effects must be undone.
---The payload of a job has no `error`.
---@param event { payload: table }
---@param ctx { attempt: integer }
function common.stumble(event, ctx)
  local text = event.payload.error or event.payload.text
  if event.payload.needs > RELEASE then error(moontide.permanent(text)) end
  if event.payload.flaky and ctx.attempt == 1 then error(text) end
end

---Records in the database that a consumer has applied the number `n`.
---@param ctx table
---@param consumer string
---@param key string|integer
---@param n integer
---@param payload table? the consumer's copy, which text.sql checks
function common.note(ctx, consumer, key, n, payload)
  ctx:execute("INSERT INTO notes (consumer, key, n, attempt, copy) VALUES (?, ?, ?, ?, ?)",
    consumer, tostring(key), n, ctx.attempt, payload and moontide.json.encode(payload))
end

return common
