# Builds module/NAME*.c or db/NAME/*.c as a loadable connector, if its client library
# is installed. module.c finds the results relative to the program.
set(MODULE_DIR ${CMAKE_INSTALL_LIBDIR}/moontide/connectors)
file(RELATIVE_PATH MODULES_FROM_BIN ${CMAKE_INSTALL_FULL_BINDIR}
  ${CMAKE_INSTALL_FULL_LIBDIR}/moontide/connectors)
set_source_files_properties(host/base/module.c PROPERTIES
  COMPILE_DEFINITIONS MOONTIDE_MODULES_FROM_BIN="${MODULES_FROM_BIN}")

function(connector_module NAME)
  pkg_check_modules(MODULE_${NAME} IMPORTED_TARGET ${ARGN})
  if(NOT MODULE_${NAME}_FOUND)
    message(STATUS "The ${NAME} connector is not built; it needs ${ARGN}")
    return()
  endif()
  file(GLOB SOURCES CONFIGURE_DEPENDS host/driver/net/module/${NAME}*.c
    host/driver/db/${NAME}/*.c)
  add_library(connector_${NAME} MODULE ${SOURCES} host/driver/net/transport.c)
  target_compile_definitions(connector_${NAME} PRIVATE
    MODULE_SYMBOL=moontide_module_${NAME})
  target_link_libraries(connector_${NAME} PRIVATE moontide_base
    PkgConfig::MODULE_${NAME} Threads::Threads)
  target_link_options(connector_${NAME} PRIVATE LINKER:--exclude-libs,ALL)
  set_target_properties(connector_${NAME} PROPERTIES PREFIX ""
    OUTPUT_NAME ${NAME} C_VISIBILITY_PRESET hidden
    LIBRARY_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/lib/moontide/connectors)
  add_dependencies(moontide_driver connector_${NAME})
  install(TARGETS connector_${NAME} LIBRARY DESTINATION ${MODULE_DIR})
endfunction()

connector_module(kafka rdkafka)
connector_module(amqp librabbitmq openssl)
connector_module(nats libcurl openssl)
connector_module(redis hiredis libcurl)
connector_module(mongodb libmongoc-1.0)
connector_module(odbc odbc)
# A module must not need the program's symbols, which the Lua module does not export.
if(TARGET connector_odbc)
  target_sources(connector_odbc PRIVATE host/driver/db/link/link_text.c)
endif()
