-- Exits with status 0.
-- ends: ^crash: handlers/NAME%.lua:%d+: the worker died in its handler %(exit code 0%)
os.exit(0)
