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

#define CREATIONS_TRUSTED 4

/* Returns NULL for a command that is always loaded. A repeated run would
 * duplicate a trace's span. */
static unsigned char *creations_of(struct aggregates *a,
                                   const struct aggregate_command *command)
{
    if (command->by_tags || command->has_expected ||
        a->options.telemetry.tracer != NULL)
        return NULL;
    for (size_t i = 0; i < a->options.count; i++) {
        const struct declaration *d = &a->options.declarations[i];

        if (!text_equal(text_of(d->name), command->aggregate))
            continue;
        for (size_t k = 0; k < d->ncommands; k++)
            if (text_equal(d->commands[k], command->name))
                return &a->creations[i][k];
    }
    return NULL;
}

/* Whether the append is refused unless the stream is empty. An event with an id
 * may count as a repeat instead. */
static bool creates(const struct dispatch *d)
{
    return d->decision.count > 0 && d->decision.events->expect == APPEND_NONE &&
           !d->decision.events->has_id &&
           !aggregate_needs_tables(d->command, d->outcome);
}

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
    *done = status == STATUS_OK && creates(d);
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
    unsigned char *creations = creations_of(aggregates, command);
    struct dispatch *d;
    bool done = false;
    enum status status;

    aggregates_reset(aggregates);
    status = aggregates_hold_erasures(aggregates, db, diag);
    if (status == STATUS_OK && creations != NULL &&
        *creations == CREATIONS_TRUSTED) {
        status = try_empty(aggregates, db, *command, outcome, &done, diag);
        if (status != STATUS_OK || !done)
            *creations = 0;
    }
    if (status != STATUS_OK || done)
        return status;
    status = aggregate_decide(aggregates, db, command, outcome, failure, &d,
                              diag);
    if (creations != NULL)
        *creations = status == STATUS_OK && creates(d)
                         ? (unsigned char)(*creations + 1)
                         : 0;
    if (status != STATUS_OK || outcome->repeated ||
        aggregate_needs_tables(command, outcome))
        return status;
    return aggregate_write(&d, 1, diag);
}
