#include "model/effect/command_emit.h"

#include "model/sql/handler_sql.h"

static enum status emit(struct effects *effects, struct handler_sql *sql,
                        const struct uuid *emitter,
                        const struct append_event *from,
                        struct failure *failure, struct diag *diag)
{
    struct typed_event event;
    enum status status = effects_make_typed(effects, from, &event, diag);

    if (status == STATUS_OK && effects_pins(effects, from))
        status = handler_sql_other_done(
            sql, effects_pin_id(effects, emitter, &event, diag), diag);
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
