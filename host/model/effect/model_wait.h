/*
 * Model wait -- keeps listeners, sagas and jobs from reading outdated read
 * models. app/handler_reads.h implements it.
 *
 * A test travels with each read, and usually shows that the rows are current.
 * If it does not, the handler awaits the projection, and reads again.
 */
#ifndef HOST_MODEL_EFFECT_MODEL_WAIT_H
#define HOST_MODEL_EFFECT_MODEL_WAIT_H

#include "base/arena.h"
#include "engine/rows/failure.h"
#include "model/declaration.h"

struct model_test; /* app/ops/read/handler_reads.c */

struct model_read {
    const struct declaration *projection, *reader;
    const struct message *message;
    struct text key;   /* it ends with NUL; TEXT_NONE: all keys */
    bool has_position; /* the message is in the reader's topic */
    int64_t horizon;   /* if so, the batch's last position */
    bool appended;     /* the transaction has appended events */
    int64_t deadline;  /* of the call; monotonic, or 0 */
};

struct model_wait_ops {
    /** Queues the test for the rows that the next statement reads. `keys` may
     * be NULL. The test lives in `arena`. */
    enum status (*queue)(void *self, const struct model_read *read,
                         const struct text *keys, size_t nkeys,
                         struct arena *arena, struct model_test **test,
                         struct diag *diag);
    /** Whether those rows are current enough. A test serves many reads. */
    enum status (*passes)(void *self, struct model_test *test,
                          const struct model_read *read, bool *passes,
                          struct diag *diag);
    /** Clears *passes and fills `failure`, unless a later read is current. */
    enum status (*await)(void *self, const struct model_read *read,
                         bool *passes, struct failure *failure,
                         struct diag *diag);
};

struct model_wait {
    const struct model_wait_ops *ops;
    void *self;
};

#endif
