-- Replaces the file of version 1: the relay is on here, and must leave the orders' messages staged.
local moontide = require "moontide"

local publishers = {}
for i, name in ipairs { "payments", "warehouse", "carrier", "mail" } do
  publishers[i] = moontide.publisher(name) { to = "stdout:", relay = false }
end
return publishers
