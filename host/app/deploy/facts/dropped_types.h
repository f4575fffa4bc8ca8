/*
 * Dropped types -- the facts from which a deployment decides that a consumer
 * misses events (engine/rows/missed_range.h).
 */
#ifndef HOST_APP_DEPLOY_FACTS_DROPPED_TYPES_H
#define HOST_APP_DEPLOY_FACTS_DROPPED_TYPES_H

#include "app/deploy/facts/moves.h"
#include "engine/rows/missed_range.h"

/** Whether the deployment is a rollback for this consumer: it goes back to
 * earlier scripts, or it lacks a type that an acting owner awaits. */
bool dropped_types_by_rollback(const struct release *release,
                               const struct predecessor *former,
                               const struct declaration *declaration);

/** The aggregates for which a declared consumer loses one of its predecessor's
 * types in the source, and which no other consumer takes. */
struct aggregate_set dropped_types_aggregates(const struct moves *moves,
                                              const struct party *party,
                                              struct text type,
                                              const char *source);

/** Whether any of its sources has such aggregates. */
bool dropped_types_include(const struct moves *moves, const struct party *party,
                           struct text type);

/** Like dropped_types_aggregates, for a type that the consumer keeps. The set
 * is empty if the predecessor's scope is unknown. */
struct aggregate_set dropped_types_narrowed(const struct moves *moves,
                                            const struct party *party,
                                            struct text type,
                                            const char *source);

/** Whether the predecessor has a handler that receives the type. */
bool dropped_types_was_read(const struct predecessor *former, struct text type);

/** Whether the predecessor has handled any events of the range. */
bool dropped_types_range_was_read(const struct predecessor *former,
                                  const struct missed_range *range,
                                  const char *source, struct arena *arena);

/** Whether the range's events get no dead letters, because its exact positions
 * are unknown. */
bool dropped_types_only_warns(const struct predecessor *former,
                              const struct missed_range *range,
                              const char *source, struct arena *arena);

/** The `key` of a struct missed_edge. The predecessor must be known. */
int64_t dropped_types_key(const struct declaration *declaration);
int64_t dropped_types_former_key(const struct predecessor *predecessor);

#endif
