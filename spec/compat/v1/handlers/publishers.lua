-- Replaces the orders example's file, so that no destination is a real address.
local moontide = require "moontide"

local publishers = {}
for i, name in ipairs { "payments", "warehouse", "carrier", "mail" } do
  publishers[i] = moontide.publisher(name) { to = "kafka:" .. name }
end
return publishers
