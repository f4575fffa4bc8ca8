local moontide = require "moontide"
local common = require "common"
local crash = require "crash"

return moontide.saga "fragile" { starts = { "Added" }, retry = { attempts = 2 }, on_error = "dead_letter",
  id = function(event)
    crash("key", event.payload.n)
    return event.payload.n
  end,
  on = { Added = function(saga, event, ctx)
    -- Several deadlines are due together.
    saga:deadline("due", moontide.date.add(ctx:now():sub(1, 19) .. "Z", 2, "second"), event.payload)
    common.note(ctx, "fragile", saga.id, event.payload.n)
    crash("handler", event.payload.n)
  end },
  deadlines = { due = function(saga, deadline, ctx)
    common.note(ctx, "fragile deadline", saga.id, deadline.payload.n)
    crash("deadline", deadline.payload.n)
  end } }
