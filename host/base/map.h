/*
 * Map -- text keys to int64 values, open addressing. Keys are borrowed and
 * must outlive the map's use (a batch arena, a declaration).
 */
#ifndef HOST_BASE_MAP_H
#define HOST_BASE_MAP_H

#include "base/attribute.h"
#include "base/text.h"

#include <stdint.h>

struct map_entry;

struct map {
    struct map_entry *entries;
    size_t capacity; /* a power of two, 0 when nothing was put */
    size_t count;
};

#define MAP_EMPTY  ((struct map){NULL, 0, 0})
#define MAP_ABSENT INT64_C(-1)

/** The value stored under `key`, MAP_ABSENT when there is none. */
int64_t map_get(const struct map *map, struct text key) NONNULL(1);

/**
 * Returns the value under `key`. If there is none, it first stores `value` (>=
 * 0) and sets *added. One probe thus finds or inserts.
 */
int64_t map_put(struct map *map, struct text key, int64_t value, bool *added)
    NONNULL(1, 4);

/** Replaces the value (>= 0) of an existing key. */
void map_set(struct map *map, struct text key, int64_t value) NONNULL(1);

void map_clear(struct map *map) NONNULL(1); /* keeps the memory */
void map_free(struct map *map) NONNULL(1);

#endif
