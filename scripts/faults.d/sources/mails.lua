-- Records each delivery with its id.
local moontide = require "moontide"

return moontide.listener "mails" {
  source = "table:store",
  start = "beginning",
  on = {
    ["*"] = function(event, ctx)
      local n = event.payload.n or tonumber(event.payload.xml:match "<n>(%d+)</n>")
      ctx:emit("heard", { n = n, id = ctx.delivery_id })
    end,
  },
}
