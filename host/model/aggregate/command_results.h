/*
 * Command results -- the outcome of each command that has an id, including
 * rejected commands and those without events. A repeated command returns the
 * first outcome instead of running again.
 */
#ifndef HOST_MODEL_AGGREGATE_COMMAND_RESULTS_H
#define HOST_MODEL_AGGREGATE_COMMAND_RESULTS_H

#include "base/arena.h"
#include "driver/db/db.h"
#include "store/schema/names.h"

/**
 * A stored command result. Texts are borrowed when writing, and live in the
 * arena after reading.
 */
struct command_result {
    struct uuid id;
    struct text aggregate_type;
    struct text aggregate_id;
    struct text name;
    struct text outcome; /* JSON; .data is NULL if the id is unknown */
    struct text digest;  /* see command_digest.h; or TEXT_NONE */
};

/** Appends the JSON by which an outcome refers to an event. */
void command_result_print_event(struct text aggregate_type,
                                struct text aggregate_id, int64_t sequence,
                                struct buffer *out);

/** Looks up result->id and fills the other fields. */
enum status command_result_read(struct db *db, struct arena *arena,
                                struct command_result *result,
                                struct diag *diag) MUST_CHECK;

/**
 * Queues results, with their data in `arena`. Sending the queue returns UNIQUE
 * if the same command ran concurrently.
 */
enum status command_result_write(struct db *db, const struct names *names,
                                 const struct command_result *results,
                                 size_t count, int64_t now_us,
                                 struct arena *arena,
                                 struct diag *diag) MUST_CHECK;

/** Deletes up to `limit` results stored before the time `before_us`. `deleted`
 * receives the number of deleted results and may be NULL. */
enum status command_results_expire(struct db *db, int64_t before_us,
                                   int64_t limit, int64_t *deleted,
                                   struct diag *diag) MUST_CHECK;

#endif
