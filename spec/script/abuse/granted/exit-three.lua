-- Exits with status 3.
-- ends: ^crash: handlers/NAME%.lua:%d+: the worker died in its handler %(exit code 3%)
os.exit(3)
