-- Changes the metatable of events.
-- ends: ^error: .+
getmetatable(event).__index = function() return 1 end
