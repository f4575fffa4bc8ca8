# moontide-model has the objects of moontide, but a test chooses its sizes and its clock.
add_executable(moontide-model $<TARGET_OBJECTS:moontide>
  ${CMAKE_CURRENT_LIST_DIR}/chosen_sizes.c ${CMAKE_CURRENT_LIST_DIR}/counted_clock.c)
target_link_libraries(moontide-model PRIVATE ${BELOW})
target_link_options(moontide-model PRIVATE -rdynamic
  LINKER:--wrap=system_time,--wrap=system_sleep,--wrap=ppoll)
add_dependencies(moontide-model moontide)
# The test jobs build `product`. This program is not installed.
add_dependencies(product moontide-model)
target_sources(simulator PRIVATE ${CMAKE_CURRENT_LIST_DIR}/chosen_sizes.c)
