-- Raises in its error's __tostring.
-- ends: ^error: handlers/NAME%.lua:%d+: .+
error(setmetatable({}, { __tostring = function() error "again" end }))
