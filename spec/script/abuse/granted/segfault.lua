-- Writes to an invalid address.
-- ends: ^crash: handlers/NAME%.lua:%d+: the worker died in its handler %(signal 11, Segmentation fault%)
require("ffi").cast("int *", 8)[0] = 1
