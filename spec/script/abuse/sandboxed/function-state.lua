-- Stores a function in its state.
-- ends: ^%a+: handlers/NAME%.lua:%d+: .+
state.f = function() end
