/* Manifest list -- the form of a list of names in an entry of the manifest. */
#ifndef HOST_MODEL_MANIFEST_LIST_H
#define HOST_MODEL_MANIFEST_LIST_H

#include "base/arena.h"
#include "base/buffer.h"

/** Appends the names as a JSON array. */
void manifest_list_write(const struct text *names, size_t count,
                         struct buffer *json);

/** Reads such an array into `arena`. Any other text gives no names. */
const struct text *manifest_list_read(const char *json, struct arena *arena,
                                      size_t *count);

#endif
