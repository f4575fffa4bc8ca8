/*
 * Command digest -- identifies the arguments of a stored command result, so
 * that a strict application can refuse an id that returns with other arguments.
 *
 * The digest is keyed with the command id, so equal arguments of two commands
 * cannot be linked. A reader of the table could still test a guess, so an
 * erasure deletes digests.
 */
#ifndef HOST_MODEL_AGGREGATE_COMMAND_DIGEST_H
#define HOST_MODEL_AGGREGATE_COMMAND_DIGEST_H

#include "base/digest.h"
#include "driver/db/db.h"
#include "model/declaration.h"
#include "store/schema/names.h"

struct command_digest {
    struct uuid id;
    char text[DIGEST_LEN + 1];
};

/** Fills digest->text. `args` must have passed json_check, and `declared` may
 * be NULL. Arguments that a strict command receives as equal values have the
 * same digest. Stored digests depend on this, so it must not change. */
void command_digest_compute(struct command_digest *digest,
                            const struct declaration_field *declared,
                            struct text args);

/** Sets *differs if the stored result of digest->id has another digest. */
enum status command_digest_compare(struct db *db,
                                   const struct command_digest *digest,
                                   bool *differs, struct diag *diag) MUST_CHECK;

/** Queues digests, with their data in `arena`. `now_us` must be the time of
 * their results. */
enum status command_digests_write(struct db *db, const struct names *names,
                                  const struct command_digest *digests,
                                  size_t count, int64_t now_us,
                                  struct arena *arena,
                                  struct diag *diag) MUST_CHECK;

/** Like command_results_expire. */
enum status command_digests_expire(struct db *db, int64_t before_us,
                                   int64_t limit, int64_t *deleted,
                                   struct diag *diag) MUST_CHECK;

#endif
