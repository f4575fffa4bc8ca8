# The simulator's own files define every function of base/system.c, base/module.c,
# driver/db/driver_list.c and driver/net/connector_thread.c, so the linker leaves those out.
file(GLOB SIMULATOR_SOURCES CONFIGURE_DEPENDS ${CMAKE_CURRENT_LIST_DIR}/*.c)
add_executable(simulator ${SIMULATOR_SOURCES})
# The static SQLite is faster, because its functions call each other directly.
find_library(SIMULATOR_SQLITE NAMES libsqlite3.a sqlite3)
target_link_libraries(simulator PRIVATE ${SIMULATOR_SQLITE} ${BELOW} ${SIMULATOR_SQLITE} m)
# Each run is a new process, and unused client libraries would slow its start.
target_link_options(simulator PRIVATE LINKER:--as-needed)
include(${CMAKE_CURRENT_LIST_DIR}/../harness/harness.cmake)
