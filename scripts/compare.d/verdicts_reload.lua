--- Starts a test host with one release, reloads another, and prints the reason for a refusal.
-- Usage: moontide lua verdicts_reload.lua FOLDER NEXT_FOLDER [--accept]
local testing = require "moontide.testing"

---@param folder string
local function install(folder)
  local status = os.execute(("rm -rf live/* && mkdir -p live && cp -R %s/. live"):format(folder))
  assert(status == 0 or status == true, "cannot copy " .. folder)
end

install(arg[1])
local host = testing.host { app = "live", database = os.getenv "COMPARE_URL", log = { level = "warn" } }
install(arg[2])
local reloaded, reason = pcall(host.reload, host, { accept = arg[3] == "--accept" })
if reloaded then host:run { failures = true } else io.stdout:write(tostring(reason)) end
host:close()
