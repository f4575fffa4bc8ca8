-- Creates a global with rawset.
-- ends: ^error: .+
rawset(_G, "leaked", true)
