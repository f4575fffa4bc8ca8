local moontide = require "moontide"
local t = moontide.types

return {
  moontide.event_type "app.Noted" { extra_fields = true,
    fields = { n = t.integer(), ref = t.text(), at = t.timestamp() } },

  -- Consumers receive it as app.Noted.
  moontide.event_type "app.Legacy" { revision = 2, into = { "app.Noted" }, upcast = {
    [0] = { rename = { old = "ref" }, default = { upcast = true }, remove = { "a" } },
    [1] = function(payload) return moontide.split { moontide.event("app.Noted", payload) } end,
  } },

  moontide.event_type "app.Claimed" { tags = { "ref", value = { "data", "data.a" } } },

  moontide.event_type "app.Wanted" { store = "typed", recorded = true, fields = {
    n = t.integer(), ref = t.text(), at = t.timestamp(), fate = t.integer(), later = t.integer(),
    names = t.set(t.text { max = 10000 }, { optional = true }),
    inner = t.record({ body = t.text { max = 1000000 } }, { optional = true }),
  } },

  moontide.event_type "app.Due" { store = "typed", fields = { n = t.integer(), ref = t.text() } },
}
