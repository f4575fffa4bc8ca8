cmake_minimum_required(VERSION 3.20)
project(moontide VERSION 0.7.0 LANGUAGES C)

set(CMAKE_C_STANDARD 11)
set(CMAKE_C_STANDARD_REQUIRED ON)
set(CMAKE_C_EXTENSIONS OFF)
set(CMAKE_POSITION_INDEPENDENT_CODE ON)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
if(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "Release, Debug" FORCE)
endif()
# Keep assertions in release builds: a violated invariant must stop a batch, not commit it.
set(CMAKE_C_FLAGS_RELEASE "-O2 -g")
option(MOONTIDE_ASAN "Build with AddressSanitizer and UBSan" OFF)
option(MOONTIDE_COVERAGE "Record the lines and SQL statements that run (gcc)" OFF)
option(MOONTIDE_FUZZ "Build the libFuzzer targets (clang)" OFF)
# A newer compiler's warnings must not stop an installation.
option(MOONTIDE_WERROR "Treat warnings as errors" $ENV{CI})
set(MOONTIDE_AUTO_INIT "" CACHE STRING
  "Initial value of local variables: zero, pattern or uninitialized; empty selects by build type")
option(MOONTIDE_TESTS "Build the simulator and, with cmocka, the C unit tests" ON)

include(GNUInstallDirs)
find_package(PkgConfig REQUIRED)
find_package(Threads REQUIRED)
find_program(PYTHON python3 REQUIRED)
# A minimum version stands only where older ones cannot work: libcurl needs CURLOPT_PREREQFUNCTION,
# SQLite the operator ->>, and libpq the pipeline mode.
pkg_check_modules(LUAJIT REQUIRED IMPORTED_TARGET luajit)
pkg_check_modules(CURL REQUIRED IMPORTED_TARGET libcurl>=7.80)
pkg_check_modules(MD REQUIRED IMPORTED_TARGET libmd)
pkg_check_modules(SODIUM REQUIRED IMPORTED_TARGET libsodium)
pkg_check_modules(SQLITE REQUIRED IMPORTED_TARGET sqlite3>=3.38)
pkg_check_modules(MHD REQUIRED IMPORTED_TARGET libmicrohttpd)
pkg_check_modules(UV REQUIRED IMPORTED_TARGET libuv)
pkg_check_modules(ZLIB REQUIRED IMPORTED_TARGET zlib)
pkg_check_modules(POSTGRES REQUIRED IMPORTED_TARGET libpq>=14)
include(host/driver/db/mysql/client.cmake)

add_compile_definitions(_GNU_SOURCE)
add_compile_options(-Wall -Wextra -Wpedantic -Wshadow -Wstrict-prototypes
  -Wmissing-prototypes -Wvla -Wformat=2 -Wconversion -Wsign-conversion
  -Wno-sign-conversion $<$<BOOL:${MOONTIDE_WERROR}>:-Werror>
  -fno-strict-aliasing -fno-delete-null-pointer-checks)
# Sanitizers do not see the read of an uninitialized variable. A pattern makes it fail in tests,
# and zeros make it harmless and repeatable in releases.
include(CheckCCompilerFlag)
check_c_compiler_flag(-ftrivial-auto-var-init=zero HAS_ZERO_INIT)
check_c_compiler_flag(-ftrivial-auto-var-init=pattern HAS_PATTERN_INIT)
if(NOT MOONTIDE_AUTO_INIT)
  if(CMAKE_BUILD_TYPE STREQUAL Debug)
    set(MOONTIDE_AUTO_INIT pattern)
  elseif(HAS_ZERO_INIT) # clang has it from version 16
    set(MOONTIDE_AUTO_INIT zero)
  endif()
endif()
if(MOONTIDE_AUTO_INIT AND HAS_PATTERN_INIT)
  add_compile_options(-ftrivial-auto-var-init=${MOONTIDE_AUTO_INIT})
endif()
if(MOONTIDE_ASAN)
  add_compile_options(-fsanitize=address,undefined -fno-omit-frame-pointer
    -fno-sanitize-recover=undefined)
  add_link_options(-fsanitize=address,undefined)
endif()
if(MOONTIDE_COVERAGE)
  add_compile_options(--coverage)
  add_link_options(--coverage LINKER:--wrap=catalog_open,--wrap=catalog_sql,--wrap=catalog_raw)
endif()
if(MOONTIDE_FUZZ)
  add_compile_options(-fsanitize=fuzzer-no-link)
endif()

# SQL statements, DDL and Lua modules are compiled into the program.
set(GENERATED ${CMAKE_BINARY_DIR}/generated)
file(GLOB SQL_FILES CONFIGURE_DEPENDS
  ${CMAKE_SOURCE_DIR}/sql/*/dialect.txt
  ${CMAKE_SOURCE_DIR}/sql/*/statement/*.sql
  ${CMAKE_SOURCE_DIR}/sql/*/touch/*.sql
  ${CMAKE_SOURCE_DIR}/sql/*/migration/*.sql
  ${CMAKE_SOURCE_DIR}/sql/*/schema/*.sql)
file(GLOB LUA_FILES CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/lua/moontide/*.lua)
# The list is a dependency so that deleting an override regenerates the tables.
file(CONFIGURE OUTPUT ${GENERATED}/sql_files.txt CONTENT "${SQL_FILES}")
add_custom_command(
  OUTPUT ${GENERATED}/sql_statements.h ${GENERATED}/sql_files.c
  COMMAND ${PYTHON} ${CMAKE_SOURCE_DIR}/sql/embed.py --out ${GENERATED}
  DEPENDS ${SQL_FILES} ${GENERATED}/sql_files.txt
    ${CMAKE_SOURCE_DIR}/sql/embed.py ${CMAKE_SOURCE_DIR}/sql/standard.py
  VERBATIM)
add_custom_command(
  OUTPUT ${GENERATED}/lua_files.c
  COMMAND ${CMAKE_COMMAND} -DSOURCE=${CMAKE_SOURCE_DIR} -DOUT=${GENERATED}
    -P ${CMAKE_SOURCE_DIR}/lua/embed.cmake
  DEPENDS ${LUA_FILES} ${CMAKE_SOURCE_DIR}/lua/embed.cmake
  VERBATIM)
add_custom_target(generated_sql DEPENDS ${GENERATED}/sql_statements.h)

# One library per top-level folder; each links only the layers below it.
set(BELOW "")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS host/layers.txt)
file(STRINGS host/layers.txt MOONTIDE_LAYERS REGEX "^[a-z]")
list(TRANSFORM MOONTIDE_LAYERS REPLACE "/.*" "")
list(REMOVE_DUPLICATES MOONTIDE_LAYERS)
foreach(LAYER ${MOONTIDE_LAYERS})
  file(GLOB_RECURSE SOURCES CONFIGURE_DEPENDS host/${LAYER}/*.c)
  list(FILTER SOURCES EXCLUDE REGEX "/host/(driver/net/module|driver/db/odbc|front/cli)/")
  list(REMOVE_ITEM SOURCES ${MYSQL_UNUSED_SOURCE})
  add_library(moontide_${LAYER} STATIC ${SOURCES})
  target_include_directories(moontide_${LAYER} PUBLIC host ${GENERATED})
  target_link_libraries(moontide_${LAYER} PUBLIC ${BELOW})
  set(BELOW moontide_${LAYER})
endforeach()
# host/base/attribute.h has the reason.
target_compile_definitions(moontide_base PRIVATE $<$<NOT:$<CONFIG:Debug>>:WITHOUT_NONNULL>)
add_dependencies(moontide_driver generated_sql)
target_sources(moontide_driver PRIVATE ${GENERATED}/sql_files.c
  $<$<BOOL:${MOONTIDE_COVERAGE}>:${CMAKE_SOURCE_DIR}/spec/coverage/statements.c>)
target_sources(moontide_script PRIVATE ${GENERATED}/lua_files.c)
target_link_libraries(moontide_base PUBLIC PkgConfig::SODIUM PkgConfig::MD PkgConfig::CURL
  Threads::Threads ${CMAKE_DL_LIBS})
target_link_libraries(moontide_driver PUBLIC PkgConfig::SQLITE PkgConfig::POSTGRES ${MYSQL_LINK})
target_link_libraries(moontide_store PUBLIC PkgConfig::ZLIB)
target_link_libraries(moontide_script PUBLIC PkgConfig::LUAJIT m)
target_link_libraries(moontide_app PUBLIC PkgConfig::UV)
target_link_libraries(moontide_front PUBLIC PkgConfig::MHD)
include(host/driver/net/modules.cmake)
include(host/driver/db/jdbc/bridge/bridge.cmake)
include(host/front/codes/embed.cmake)
include(host/front/console/embed.cmake)

# Only these files see the version, so that changing it does not recompile the rest.
file(GLOB CONNECTOR_SOURCES CONFIGURE_DEPENDS host/driver/net/module/*.c
  host/driver/db/odbc/*.c)
set_property(SOURCE ${CONNECTOR_SOURCES}
  host/front/http/openapi.c host/front/cli/help.c host/base/module.c
  host/driver/net/transport_http.c host/app/status/status_metrics.c
  host/driver/net/http_client.c host/base/telemetry/tracer.c
  APPEND PROPERTY COMPILE_DEFINITIONS MOONTIDE_VERSION="${PROJECT_VERSION}")

file(GLOB_RECURSE CLI_SOURCES CONFIGURE_DEPENDS
  ${CMAKE_SOURCE_DIR}/host/front/cli/*.c)
add_executable(moontide ${CLI_SOURCES})
target_link_libraries(moontide PRIVATE ${BELOW})
target_link_options(moontide PRIVATE -rdynamic)
install(TARGETS moontide RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})

# This lets a program that is not installed point editors to the annotations.
file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/lua)
file(CREATE_LINK ${CMAKE_SOURCE_DIR}/lua/moontide/meta ${CMAKE_BINARY_DIR}/lua/meta SYMBOLIC)

# The program prints its own completions.
set(COMPLETIONS "")
foreach(SHELL bash zsh fish)
  add_custom_command(
    OUTPUT ${GENERATED}/completion.${SHELL}
    COMMAND moontide completion ${SHELL} > ${GENERATED}/completion.${SHELL}
    DEPENDS moontide
    VERBATIM)
  list(APPEND COMPLETIONS ${GENERATED}/completion.${SHELL})
endforeach()
add_custom_target(completions ALL DEPENDS ${COMPLETIONS})
install(FILES ${GENERATED}/completion.bash RENAME moontide
  DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions)
install(FILES ${GENERATED}/completion.zsh RENAME _moontide
  DESTINATION ${CMAKE_INSTALL_DATADIR}/zsh/site-functions)
install(FILES ${GENERATED}/completion.fish RENAME moontide.fish
  DESTINATION ${CMAKE_INSTALL_DATADIR}/fish/vendor_completions.d)

set(MANUAL_PAGE ${CMAKE_SOURCE_DIR}/scripts/package.d/manual_page.py)
add_custom_command(
  OUTPUT ${GENERATED}/moontide.1
  COMMAND ${PYTHON} ${MANUAL_PAGE} $<TARGET_FILE:moontide> ${GENERATED}/moontide.1
  DEPENDS moontide ${MANUAL_PAGE}
  VERBATIM)
add_custom_target(manual_page ALL DEPENDS ${GENERATED}/moontide.1)
install(FILES ${GENERATED}/moontide.1 DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)

# The same core as a Lua module, for busted under a plain luajit.
add_library(moontide_core MODULE host/front/kit/core_module.c)
target_link_libraries(moontide_core PRIVATE ${BELOW})
set_target_properties(moontide_core PROPERTIES PREFIX "" OUTPUT_NAME core
  LIBRARY_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/lib/moontide)

# Everything that is installed, without the tests.
add_custom_target(product)
add_dependencies(product moontide moontide_core completions manual_page)

if(MOONTIDE_TESTS)
  enable_testing()
  include(spec/proof/simulator/simulator.cmake)
  add_library(fixed_clock MODULE spec/support/fixed_clock.c)
  # It is also loaded into programs without sanitizers or coverage.
  set_target_properties(fixed_clock PROPERTIES COMPILE_OPTIONS "-Wall;-Wextra" LINK_OPTIONS "")
  target_link_libraries(fixed_clock PRIVATE ${CMAKE_DL_LIBS})
  pkg_check_modules(CMOCKA IMPORTED_TARGET cmocka)
endif()
if(MOONTIDE_TESTS AND CMOCKA_FOUND)
  file(GLOB_RECURSE UNIT_TESTS CONFIGURE_DEPENDS
    ${CMAKE_SOURCE_DIR}/spec/unit/*_test.c)
  foreach(TEST_SOURCE ${UNIT_TESTS})
    get_filename_component(TEST_NAME ${TEST_SOURCE} NAME_WE)
    add_executable(${TEST_NAME} ${TEST_SOURCE})
    target_link_libraries(${TEST_NAME} PRIVATE ${BELOW} PkgConfig::CMOCKA)
    target_include_directories(${TEST_NAME} PRIVATE spec/unit/support)
    if(TEST_NAME MATCHES "^(mysql_|db_queue_query_test)")
      target_compile_options(${TEST_NAME} PRIVATE ${MYSQL_OPTIONS})
    endif()
    add_test(NAME ${TEST_NAME} COMMAND ${TEST_NAME}
             WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
  endforeach()
endif()

file(GLOB FUZZ_TARGETS CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/spec/fuzz/*_fuzz.c)
if(MOONTIDE_FUZZ)
  foreach(FUZZ_SOURCE ${FUZZ_TARGETS})
    get_filename_component(FUZZ_NAME ${FUZZ_SOURCE} NAME_WE)
    add_executable(${FUZZ_NAME} ${FUZZ_SOURCE})
    target_link_libraries(${FUZZ_NAME} PRIVATE ${BELOW})
    target_link_options(${FUZZ_NAME} PRIVATE -fsanitize=fuzzer)
  endforeach()
  target_sources(nats_protocol_fuzz PRIVATE
    host/driver/net/module/nats_protocol.c)
elseif(MOONTIDE_TESTS)
  # This lists them for scripts/check, so that CI notices one that no longer compiles.
  add_library(fuzz_objects OBJECT ${FUZZ_TARGETS})
  target_link_libraries(fuzz_objects PRIVATE ${BELOW})
endif()

# An installation works under any prefix, because the program embeds its SQL and Lua. These files
# are for users, migration tools, and busted under a plain luajit.
install(TARGETS moontide_core
  LIBRARY DESTINATION ${CMAKE_INSTALL_LIBDIR}/lua/5.1/moontide)
install(DIRECTORY lua/ DESTINATION ${CMAKE_INSTALL_DATADIR}/lua/5.1
  FILES_MATCHING PATTERN "*.lua" PATTERN "meta" EXCLUDE)
install(DIRECTORY lua/moontide/meta/
  DESTINATION ${CMAKE_INSTALL_DATADIR}/moontide/meta
  OPTIONAL FILES_MATCHING PATTERN "*.lua")
install(DIRECTORY sql/ DESTINATION ${CMAKE_INSTALL_DATADIR}/moontide/sql
  FILES_MATCHING PATTERN "*.sql" PATTERN "dialect.txt")
install(DIRECTORY examples/ DESTINATION ${CMAKE_INSTALL_DATADIR}/moontide/examples
  PATTERN "*.db*" EXCLUDE PATTERN "*.ndjson" EXCLUDE PATTERN "__pycache__" EXCLUDE)
configure_file(scripts/systemd/install.cmake.in ${GENERATED}/install_unit.cmake @ONLY)
install(SCRIPT ${GENERATED}/install_unit.cmake)
install(DIRECTORY docs DESTINATION ${CMAKE_INSTALL_DOCDIR})
install(FILES README.md CHANGELOG.md LICENSE DESTINATION ${CMAKE_INSTALL_DOCDIR} OPTIONAL)
