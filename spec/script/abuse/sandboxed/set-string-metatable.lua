-- Replaces the metatable of strings.
-- ends: ^error: .+
setmetatable(getmetatable "", { __index = {} })
