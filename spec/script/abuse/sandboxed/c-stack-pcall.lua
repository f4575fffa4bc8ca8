-- Recursion through C that catches the overflow.
-- ends: ^%a+: handlers/NAME%.lua:%d+: .+
local function deeper() pcall(deeper) return deeper() end
deeper()
