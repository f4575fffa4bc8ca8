-- Allocates without end, and catches the memory error.
-- ends: ^%a+: handlers/NAME%.lua:%d+: handler .+
while true do pcall(function()
  local kept = {}
  for i = 1, 1e9 do kept[i] = { i } end
end) end
