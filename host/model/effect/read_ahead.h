/*
 * Read ahead -- serves ctx:read and ctx:dispatch from rows that were read for
 * the whole batch (model/effect/guess.h), and appends the commands' events
 * together (model/aggregate/dispatch_buffer.h).
 *
 * The rows last for one transaction, so erasures, reloads and failovers need no
 * invalidation. Before a statement or request of the handler that could see or
 * change them, the commands are written and the rows dropped. Inside a
 * savepoint of ctx:try or of a unit that runs alone, everything happens at
 * once, so that each error has its line.
 */
#ifndef HOST_MODEL_EFFECT_READ_AHEAD_H
#define HOST_MODEL_EFFECT_READ_AHEAD_H

#include "model/aggregate/aggregate.h"
#include "model/effect/guess.h"
#include "model/effect/model_wait.h"
#include "model/sql/handler_sql.h"

struct read_ahead;

/** `unconfined`: a script can wait between two reads, unknown to the host. */
struct read_ahead *read_ahead_new(struct db *db, bool unconfined);
void read_ahead_free(struct read_ahead *r);

/** `sql` and the units are borrowed until the batch ends. */
void read_ahead_begin(struct read_ahead *r, struct handler_sql *sql,
                      struct guess_batch batch);
/** Starts the call of a unit. Any index beyond the batch is allowed. */
void read_ahead_call(struct read_ahead *r, size_t unit);
void read_ahead_undo(struct read_ahead *r);

struct read_ahead_model {
    const struct model_wait *wait; /* NULL: the row needs no test */
    const struct model_read *read;
    /* The results live until the next call of this module. */
    bool done;         /* otherwise the caller must query the table */
    struct text state; /* TEXT_NONE without a row */
    struct model_test *test;
};

enum status read_ahead_model(struct read_ahead *r, struct read_ahead_model *m,
                             struct diag *diag) MUST_CHECK;
/** The highest position among the batch's messages. */
int64_t read_ahead_horizon(const struct read_ahead *r);

/** Sets *done, and is otherwise like dispatch_buffer_add and
 * dispatch_buffer_preview. `delivery` may be NULL. */
enum status read_ahead_dispatch(struct read_ahead *r,
                                struct aggregates *aggregates,
                                const struct declaration *declaration,
                                const struct aggregate_command *command,
                                const struct delivery_of *delivery,
                                struct aggregate_outcome *outcome, bool *done,
                                struct failure *failure,
                                struct diag *diag) MUST_CHECK;

/** Like aggregate_dispatch, after the buffer was written. */
enum status read_ahead_bypass(struct read_ahead *r,
                              struct aggregates *aggregates,
                              const struct aggregate_command *command,
                              struct aggregate_outcome *outcome,
                              struct failure *failure,
                              struct diag *diag) MUST_CHECK;

/** Call it after a rollback. Returns whether the batch may have conflicted only
 * because it took a stream to be empty. Its repetition reads the stream. */
bool read_ahead_retract(struct read_ahead *r);

/** Whether the batch has one message. */
bool read_ahead_is_lone(const struct read_ahead *r);
bool read_ahead_has_commands(const struct read_ahead *r);
bool read_ahead_has_appended(const struct read_ahead *r);
/** Writes the remaining commands. *appended tells whether any command of the
 * batch had events. */
enum status read_ahead_finish(struct read_ahead *r, bool *appended,
                              struct diag *diag) MUST_CHECK;

#endif
