-- No message has this field, so the inbox stores dead letters until the second release.
local moontide = require "moontide"

if require "release" > 1 then return moontide.event_type "Returned" {} end
return moontide.event_type "Returned" { fields = { receipt = moontide.types.integer() } }
