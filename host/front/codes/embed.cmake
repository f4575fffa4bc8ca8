# Compiles the explanations of the codes into the program. The web console embeds codes.json.
set(CODES ${CMAKE_CURRENT_LIST_DIR})
add_custom_command(
  OUTPUT ${GENERATED}/codes_table.c ${GENERATED}/codes.json
  COMMAND ${PYTHON} -B ${CODES}/embed.py ${GENERATED}/codes_table.c ${GENERATED}/codes.json
  DEPENDS ${CODES}/embed.py ${CODES}/code_source.py ${CODES}/plan.txt ${CODES}/status.txt
    ${CODES}/failure.txt ${CMAKE_SOURCE_DIR}/host/app/deploy/plan/verdicts.h
  VERBATIM)
target_sources(moontide_front PRIVATE ${GENERATED}/codes_table.c)
