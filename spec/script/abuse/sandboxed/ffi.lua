-- Requires the FFI library.
-- ends: ^error: .+
require("ffi").cdef "int abort(void);"
