-- Returns a state that is too large to store.
-- ends: ^%a+: handlers/NAME%.lua:%d+: .+
local list = {}
for i = 1, 100 do list[i] = ("x"):rep(2 ^ 18) .. i end
return { list = list }
