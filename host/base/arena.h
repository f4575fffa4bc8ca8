/*
 * Arena -- memory for one batch, allocated piece by piece and freed all at
 * once. arena_reset keeps one block, so a steady stream of batches allocates
 * nothing. Memory is valid until the next reset, and AddressSanitizer reports
 * any later use.
 */
#ifndef HOST_BASE_ARENA_H
#define HOST_BASE_ARENA_H

#include "base/attribute.h"
#include "base/text.h"

struct arena_block; /* base/arena.c */

struct arena {
    struct arena_block *block; /* current block; older ones are chained */
    size_t used;               /* bytes handed out since the last reset */
};

#define ARENA_EMPTY ((struct arena){NULL, 0})

void *arena_alloc(struct arena *arena, size_t size)
    NONNULL(1); /* aligned, not zeroed */
void *arena_alloc_zero(struct arena *arena, size_t size) NONNULL(1);
/** Makes room for one more zeroed item of `size` bytes after the `count` in
 * `items`, and returns the array, which may have moved. `items` must be NULL or
 * come from this function. */
void *arena_grow(struct arena *arena, NULLABLE void *items, size_t count,
                 size_t size) NONNULL(1);
/** Both functions copy the text and append a NUL. For TEXT_NONE, arena_copy
 * returns TEXT_NONE and arena_string returns NULL. */
struct text arena_copy(struct arena *arena, struct text text) NONNULL(1);
const char *arena_string(struct arena *arena, struct text text) NONNULL(1);
void arena_reset(struct arena *arena) NONNULL(1);
void arena_free(struct arena *arena) NONNULL(1);

#endif
