-- Catches the timeout and loops again, forever.
-- ends: ^timeout: handlers/NAME%.lua:%d+: handler ran longer than limits%.time = LIMIT
while true do pcall(function() while true do end end) end
