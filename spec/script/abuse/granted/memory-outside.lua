-- Dies as if the kernel had killed it for lack of memory.
-- ends: ^crash: handlers/NAME%.lua:%d+: the worker died in its handler %(.+%)
local ffi = require "ffi"
ffi.cdef "int raise(int);"
ffi.C.raise(9)
