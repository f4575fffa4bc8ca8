/*
 * Memory -- allocation that does not fail.
 *
 * The host's own structures are small and bounded; when the machine has no
 * memory for them the process ends with a message, and the open transaction
 * rolls back by itself. Sizes that come from input are checked against their
 * limits before they get here.
 */
#ifndef HOST_BASE_MEMORY_H
#define HOST_BASE_MEMORY_H

#include "base/attribute.h"

#include <stddef.h>

void *mem_alloc(size_t size); /* zeroed */
void *mem_grow(NULLABLE void *old, size_t count,
               size_t size); /* overflow-checked */
char *mem_copy_text(NULLABLE const char *text,
                    size_t len);      /* NUL-terminated copy */
void mem_free(NULLABLE void *memory); /* NULL is allowed */

/** Returns 0 if the process may make memory executable, or else the errno. */
int mem_check_executable(void);

#endif
