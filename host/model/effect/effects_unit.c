#include "model/effect/effects_unit.h"

#include "engine/core/applier.h"
#include "model/effect/read_ahead.h"

enum status effects_unit_check(struct effects *effects,
                               const struct handler *handler,
                               struct failure *failure)
{
    struct append_event *events;
    size_t count;

    events = effects_call_events(effects, &count);
    if (count == 0)
        return STATUS_OK;
    return handler->ops->check_events(handler->code, events, count, failure);
}

enum status effects_unit_flush(struct db *db, int64_t time_limit,
                               effects_where_fn where_fn, void *arg,
                               struct failure *failure, struct diag *diag)
{
    int64_t tag = -1;
    const char *where;
    enum status status;

    db_deadline(db, clock_monotonic() + time_limit);
    status = db_flush(db, &tag, diag);
    db_deadline(db, 0);
    if (!applier_is_fault(status))
        return status;
    where = where_fn(arg, tag);
    failure_of_statement(failure, failure_class(status), where, diag);
    return STATUS_FAILED;
}

/* Whether a lone message has only commands, and no statement that a failure
 * could be traced to. The handlers' statements have the tags from 0. */
static bool only_dispatches(const struct effects *effects,
                            effects_where_fn where, void *arg)
{
    const struct effects_point all = effects_point(effects);

    return read_ahead_is_lone(effects_read_ahead(effects)) &&
           all.events + all.messages + all.typed == 0 && *where(arg, 0) == '\0';
}

enum status effects_unit_send(struct effects *effects, struct db *db,
                              int64_t time_limit, effects_where_fn where,
                              void *arg, struct failure *failure,
                              struct diag *diag)
{
    enum status status = STATUS_OK;

    if (effects_any(effects) && !only_dispatches(effects, where, arg))
        status = effects_unit_flush(db, time_limit, where, arg, failure, diag);
    return status == STATUS_OK ? effects_send(effects, db, failure, diag)
                               : status;
}
