-- Changes the metatable of strings.
-- ends: ^error: .+
getmetatable("").__index.upper = function() return "mine" end
