-- Replaces handlers/publishers.lua in the demo: every service is reached through Redis.
local moontide = require "moontide"

return {
  moontide.publisher "payments" { to = "redis:payments", timeout = "1s" },
  moontide.publisher "warehouse" { to = "redis:warehouse", timeout = "1s" },
  moontide.publisher "carrier" { to = "redis:carrier", timeout = "1s" },
  moontide.publisher "mail" { to = "redis:mail", timeout = "1s" },
  moontide.inbox "replies" { from = "redis:replies", aggregate = "shop.reply" },
}
