#include "model/effect/command_emit.h"

#include "model/sql/handler_sql.h"

/* The query may carry a statement of an earlier listener. */
static enum status pin_id(struct effects *effects, struct handler_sql *sql,
                          const struct uuid *emitter, struct typed_event *event,
                          struct failure *failure, struct diag *diag)
{
    const enum status status = handler_sql_other_done(
        sql, effects_pin_id(effects, emitter, event, diag), diag);

    if (status == STATUS_FAILED)
        failure_of_statement(failure, failure_class(status), "", diag);
    return status;
}

static enum status emit(struct effects *effects, struct handler_sql *sql,
                        const struct uuid *emitter,
                        const struct append_event *from,
                        struct failure *failure, struct diag *diag)
{
    struct typed_event event;
    enum status status = effects_make_typed(effects, from, &event, diag);

    if (status == STATUS_OK && effects_pins(effects, from))
        status = pin_id(effects, sql, emitter, &event, failure, diag);
    if (status == STATUS_OK)
        status = effects_deliver(effects, sql, &event, failure, diag);
    if (status != STATUS_REFUSED && status != STATUS_INVALID &&
        status != STATUS_LIMIT)
        return status;
    failure_set(failure, false, "emit", "%s", diag->message);
    return STATUS_FAILED;
}

enum status command_emit(struct effects *effects, struct handler_sql *sql,
                         const struct uuid *emitter,
                         const struct aggregate_outcome *outcome,
                         struct failure *failure, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < outcome->ntyped; i++)
        status = emit(effects, sql, emitter, &outcome->typed[i], failure, diag);
    return status;
}
