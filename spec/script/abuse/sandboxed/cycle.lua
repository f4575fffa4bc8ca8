-- Returns a state that contains itself.
-- ends: ^%a+: handlers/NAME%.lua:%d+: .+
state.me = state
