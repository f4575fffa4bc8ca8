-- Calls os.exit.
-- ends: ^error: .+
os.exit(0)
