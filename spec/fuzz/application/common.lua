local moontide = require "moontide"

local common = {}

---Fails as `fate` asks: 1 in the first attempt, 2 permanently, 3 in every attempt. Handlers call it last, so that their
---effects must be undone.
---@param fate integer
---@param payload table
---@param ctx { attempt: integer }
function common.stumble(fate, payload, ctx)
  local text = payload.text or payload.ref
  if fate == 1 and ctx.attempt == 1 then error(text) end
  if fate == 2 then error(moontide.permanent(text)) end
  if fate == 3 then error(text, 0) end
end

---Records that a consumer has applied the event `n`. The notes of one key must have the same order in every run.
---@param ctx table
---@param consumer string
---@param key string|integer
---@param payload table
---@param detail any
function common.note(ctx, consumer, key, payload, detail)
  ctx:execute("INSERT INTO notes (consumer, key, n, ref, text, detail_json) VALUES (?, ?, ?, ?, ?, ?)",
    consumer, tostring(key), payload.n, payload.ref, payload.text and moontide.bytes(payload.text),
    moontide.json.encode { detail })
end

return common
