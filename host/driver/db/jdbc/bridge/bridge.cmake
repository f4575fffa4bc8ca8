# Builds the JDBC bridge, if JDK 17 or later is installed. The jar lies with the connectors.
find_program(JAVAC javac)
find_program(JAR jar)
# This also fails for an older JDK, and for one that was removed.
execute_process(COMMAND ${JAVAC} --release 17 --version
  RESULT_VARIABLE JAVAC_STATUS OUTPUT_QUIET ERROR_QUIET)
if(NOT JAVAC_STATUS EQUAL 0 OR NOT JAR)
  message(STATUS "The JDBC bridge is not built; it needs JDK 17 or later")
  # The next configuration searches again.
  set(JAVAC JAVAC-NOTFOUND CACHE FILEPATH "" FORCE)
  unset(JAR CACHE)
  return()
endif()
file(GLOB BRIDGE_SOURCES CONFIGURE_DEPENDS ${CMAKE_CURRENT_LIST_DIR}/moontide/jdbc/*.java)
set(BRIDGE_FOLDER ${CMAKE_BINARY_DIR}/lib/moontide/connectors)
add_custom_command(
  OUTPUT ${BRIDGE_FOLDER}/jdbc.jar
  COMMAND ${CMAKE_COMMAND} -E rm -rf ${GENERATED}/bridge
  COMMAND ${CMAKE_COMMAND} -E make_directory ${BRIDGE_FOLDER}
  # Inline concatenation shortens the bridge's start.
  COMMAND ${JAVAC} -J-XX:TieredStopAtLevel=1 --release 17 -XDstringConcat=inline -Xlint:all
    $<$<BOOL:${MOONTIDE_WERROR}>:-Werror> -d ${GENERATED}/bridge ${BRIDGE_SOURCES}
  COMMAND ${JAR} --create --file ${BRIDGE_FOLDER}/jdbc.jar -C ${GENERATED}/bridge .
  DEPENDS ${BRIDGE_SOURCES}
  COMMAND_EXPAND_LISTS VERBATIM)
add_custom_target(jdbc_bridge DEPENDS ${BRIDGE_FOLDER}/jdbc.jar)
add_dependencies(moontide_driver jdbc_bridge)
install(FILES ${BRIDGE_FOLDER}/jdbc.jar DESTINATION ${MODULE_DIR})
