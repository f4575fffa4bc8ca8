# Compiles the web console into the program.
find_file(CHART_JS chart.min.js PATHS ENV CHART_JS_DIR /usr/share/javascript/chart.js REQUIRED
  DOC "Chart.js 3, from the package libjs-chart.js")
set(PAGE ${CMAKE_CURRENT_LIST_DIR})
file(GLOB PAGE_FILES CONFIGURE_DEPENDS
  ${PAGE}/*.html ${PAGE}/*.css ${PAGE}/*.js ${PAGE}/*.svg)
list(APPEND PAGE_FILES ${GENERATED}/codes.json)
add_custom_command(
  OUTPUT ${GENERATED}/console_files.c
  COMMAND ${PYTHON} ${PAGE}/embed.py ${GENERATED}/console_files.c
    ${PAGE_FILES} ${CHART_JS}
  DEPENDS ${PAGE}/embed.py ${PAGE_FILES} ${CHART_JS}
  VERBATIM)
target_sources(moontide_front PRIVATE ${GENERATED}/console_files.c)
