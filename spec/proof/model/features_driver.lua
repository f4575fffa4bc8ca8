--- Runs one random history of a model in features/, which raises an error at the first difference.
-- Usage: moontide lua features_driver.lua FEATURE SEED NUMBER
local here = arg[0]:match "^(.*)/"
package.path = ("%s/features/lib/?.lua;%s/?.lua;%s"):format(here, here, package.path)
local kit = require "kit"

kit.number = tonumber(arg[3]) -- lets a few histories cover each variant of an application
math.randomseed(tonumber(arg[2]))
local passed, reason = pcall(function()
  dofile(("%s/features/%s.lua"):format(here, arg[1]))
  if not kit.edits_events then kit.same("the changed events", {}, require("spelling").changes(kit.host)) end
end)
if not passed then io.stdout:write(kit.action and "after " .. kit.action .. ": " or "", tostring(reason), "\n") end
if kit.host then kit.host:close() end
