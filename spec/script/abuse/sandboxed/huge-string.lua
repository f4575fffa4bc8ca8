-- Builds a string beyond Lua's size limit.
-- ends: ^%a+: handlers/NAME%.lua:%d+: .+
state.s = ("x"):rep(2 ^ 31)
