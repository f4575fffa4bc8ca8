-- Looks for the FFI library among the loaded modules.
-- ends: ^error: .+
package.loaded.ffi.cdef "int abort(void);"
