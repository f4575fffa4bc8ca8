# Chooses the client library for MariaDB and MySQL. Sets MYSQL_LINK, MYSQL_OPTIONS, and
# MYSQL_UNUSED_SOURCE, which is the file for the other library.
set(MOONTIDE_MYSQL_CLIENT auto CACHE STRING
  "Client library for MariaDB and MySQL: mariadb, oracle, or auto, which prefers mariadb")
if(NOT MOONTIDE_MYSQL_CLIENT MATCHES "^(auto|mariadb|oracle)$")
  message(FATAL_ERROR "MOONTIDE_MYSQL_CLIENT must be auto, mariadb or oracle")
endif()

set(MYSQL_MODULES "")
if(NOT MOONTIDE_MYSQL_CLIENT STREQUAL oracle)
  list(APPEND MYSQL_MODULES libmariadb)
endif()
if(NOT MOONTIDE_MYSQL_CLIENT STREQUAL mariadb)
  list(APPEND MYSQL_MODULES mysqlclient)
endif()
# Each choice has its own prefix, because CMake caches the result.
set(MYSQL_PREFIX MYSQL_${MOONTIDE_MYSQL_CLIENT})
pkg_search_module(${MYSQL_PREFIX} REQUIRED ${MYSQL_MODULES})

# libmariadb-dev-compat offers MariaDB's library under the name mysqlclient.
if(${MYSQL_PREFIX}_LIBRARIES MATCHES mariadb)
  if(MOONTIDE_MYSQL_CLIENT STREQUAL oracle)
    message(FATAL_ERROR "The module mysqlclient is MariaDB's library. Add the folder of "
      "Oracle's mysqlclient.pc to PKG_CONFIG_PATH, and configure an empty build folder.")
  endif()
  set(MYSQL_UNUSED_SOURCE ${CMAKE_CURRENT_LIST_DIR}/mysql_client_oracle.c)
elseif(${MYSQL_PREFIX}_VERSION VERSION_LESS 21) # the library version of MySQL 8.0
  message(FATAL_ERROR "libmysqlclient must be that of MySQL 8.0 or later")
else()
  set(MYSQL_UNUSED_SOURCE ${CMAKE_CURRENT_LIST_DIR}/mysql_client_mariadb.c)
endif()

set(MYSQL_LINK ${${MYSQL_PREFIX}_LINK_LIBRARIES})
list(TRANSFORM ${MYSQL_PREFIX}_INCLUDE_DIRS PREPEND -isystem OUTPUT_VARIABLE MYSQL_OPTIONS)
# Only these files see the headers, so that builds with either library share a compiler cache.
file(GLOB MYSQL_SOURCES CONFIGURE_DEPENDS ${CMAKE_CURRENT_LIST_DIR}/*.c)
set_property(SOURCE ${MYSQL_SOURCES} APPEND PROPERTY COMPILE_OPTIONS ${MYSQL_OPTIONS})
