-- Removes the debug hook.
-- ends: ^error: .+
debug.sethook()
