/*
 * Runs one command. A command that keeps beginning new streams is first tried
 * on an empty stream, which saves the read.
 *
 * Invariant: the outcome of that trial counts only if its append proves that
 * the stream was empty. A rejection, a script error or a result without events
 * proves nothing, so the command runs again on the stored stream.
 *
 * Example: `open` has created four accounts in a row, so `open` for A-7 is
 * tried without a read. But A-7 exists, and the append, which expects no
 * stream, is refused. The count returns to 0, A-7 is loaded, and the command
 * rejects with "already open". The caller sees only that rejection.
 */
#include "model/aggregate/aggregate_parts.h"

#include "model/aggregate/creations.h"

#define CREATIONS_TRUSTED 4

/* *done is false if nothing was written, and the result is unverified. */
static enum status try_empty(struct aggregates *a, struct db *db,
                             struct aggregate_command command,
                             struct aggregate_outcome *outcome, bool *done,
                             struct diag *diag)
{
    const struct event_stream empty = {.id = command.id, .whole = true};
    struct failure unverified = {.permanent = false};
    struct dispatch *d;
    enum status status;

    command.preloaded = &empty;
    status = aggregate_decide(a, db, &command, outcome, &unverified, &d, diag);
    *done = status == STATUS_OK && creations_is_one(d);
    if (!*done)
        return STATUS_OK; /* the next statement repeats a database error */
    d->assumed = true;
    status = aggregate_write(&d, 1, diag);
    *done = outcome->nevents > 0 ||
            (status != STATUS_REFUSED && status != STATUS_INVALID &&
             status != STATUS_LIMIT);
    return *done ? status : STATUS_OK;
}

enum status aggregate_dispatch(struct aggregates *aggregates, struct db *db,
                               const struct aggregate_command *command,
                               struct aggregate_outcome *outcome,
                               struct failure *failure, struct diag *diag)
{
    struct dispatch *d;
    bool done = false;
    enum status status;

    aggregates_reset(aggregates);
    status = aggregates_hold_erasures(aggregates, db, diag);
    if (status == STATUS_OK &&
        creations_in_a_row(aggregates, command) >= CREATIONS_TRUSTED) {
        status = try_empty(aggregates, db, *command, outcome, &done, diag);
        creations_note(aggregates, command, status == STATUS_OK && done);
    }
    if (status != STATUS_OK || done)
        return status;
    status = aggregate_decide(aggregates, db, command, outcome, failure, &d,
                              diag);
    creations_note(aggregates, command,
                   status == STATUS_OK && creations_is_one(d));
    if (status != STATUS_OK || outcome->repeated ||
        aggregate_needs_tables(command, outcome))
        return status;
    return aggregate_write(&d, 1, diag);
}
