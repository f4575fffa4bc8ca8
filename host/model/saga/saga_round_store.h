/*
 * Saga round store -- a saga's reads and writes of MOONTIDE_SAGA_ROUNDS, and of
 * the jobs that run its calls. feature/jobs/job_calls.h is the other writer.
 *
 * Invariant: a saga acts on a call only as it has read it. A claim and an
 * outcome raise the record's version, and the saga's write checks that version.
 *
 * Example: a payment times out, and the saga finds that no worker has claimed
 * its call. It withdraws the call, without a refund. If a worker has claimed it
 * meanwhile, that transaction fails, and the next one waits for the attempt.
 */
#ifndef HOST_MODEL_SAGA_SAGA_ROUND_STORE_H
#define HOST_MODEL_SAGA_SAGA_ROUND_STORE_H

#include "model/saga/saga_round.h"
#include "model/saga/saga_step_store.h"
#include "model/typed/typed_store.h"

/** The value of the column `outcome`, or NULL. */
const char *saga_round_store_outcome(enum saga_round_outcome outcome);

struct saga_round_reading {
    const struct saga_step_owner *owners; /* distinct instances */
    size_t count;
    bool with_jobs; /* the jobs of the calls are read too */
    int64_t now;    /* with_jobs: deadline_clock, for the leases */
    struct arena *arena;
};

/** Queues the query that adds the records to the owners' steps. They are there
 * once the queue was sent. */
enum status saga_round_store_queue(struct db *db,
                                   struct saga_round_reading reading,
                                   struct diag *diag) MUST_CHECK;

/** Adds the records of one instance to its steps, without their jobs. */
enum status saga_round_store_read(struct db *db, struct saga_steps *steps,
                                  struct diag *diag) MUST_CHECK;

/** Queues the changed records, and starts or ends their jobs. Sending returns
 * CONFLICT if a job has changed one. */
enum status saga_round_store_save(const struct typed_env *env,
                                  const struct saga_step_owner *owners,
                                  size_t count, int64_t tag,
                                  struct diag *diag) MUST_CHECK;

/** Moves the open problems of a replaced instance to its successor. */
enum status saga_round_store_pass(struct db *db, const struct uuid *from,
                                  const struct uuid *to,
                                  struct diag *diag) MUST_CHECK;

#endif
