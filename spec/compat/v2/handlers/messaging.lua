-- The relay, a route and an inbox. Message 2 is refused until `app.fixed` is set.
local moontide = require "moontide"

local function destination(name)
  return moontide.publisher(name) { retry = { attempts = 1 }, to = function(message)
    if name == "partner" and message.payload.n == 2 and not moontide.config.fixed then error "unlucky" end
    print(("sent to %s: %d"):format(name, message.payload.n))
  end }
end

return {
  destination "partner",
  destination "archive",
  destination "feed",

  moontide.listener "notes" { start = "beginning", on = {
    ["note.Written"] = function(event, ctx)
      ctx:publish("partner", "note.Shared", event.payload)
      ctx:publish("archive", "note.Kept", event.payload)
    end,
  } },

  moontide.route "note-feed" { to = "feed", start = "beginning", types = { "note.Written" } },

  -- Recorded from Redis, because a webhook leaves no dead letter.
  moontide.inbox "letters" { from = moontide.config.redis and "redis:letters" or "http:", aggregate = "letter",
    secret = not moontide.config.redis and "letters" or nil,
    map = function(message)
      if message.payload.n == 2 and not moontide.config.fixed then error "unlucky" end
      return { key = "L-1" }
    end },
}
