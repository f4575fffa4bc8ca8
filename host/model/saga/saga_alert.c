#include "model/saga/saga_alert.h"

#include "model/saga/saga_step_action.h"

struct saga_alert {
    struct saga_alert *next;
    struct saga_step_row row;
    enum saga_steps_alarm alarm;
    bool local;
};

void saga_alerts_keep(struct saga_batch *b, struct saga_slot *slot,
                      struct saga_steps_turn *turn)
{
    for (size_t i = 0; i < turn->nalerts; i++) {
        struct saga_alert *alert = arena_alloc(&b->arena, sizeof(*alert));
        const struct saga_step_row *row = &slot->steps
                                               ->rows[turn->alerts[i].row];

        *alert = (struct saga_alert){
            .next = slot->alerts,
            .row = *row,
            .alarm = turn->alerts[i].alarm,
            .local = saga_steps_declared(slot->steps, row)->aggregate.data !=
                     NULL,
        };
        slot->alerts = alert;
    }
    turn->nalerts = 0;
}

static void log_step(const struct saga_batch *b, const struct saga_slot *slot,
                     const struct saga_alert *alert)
{
    const struct log_about about = {
        .consumer = b->options.declaration->name,
    };
    struct text saga = slot->row.saga_id;
    struct text step = alert->row.name;
    bool back = alert->row.state == SAGA_STEP_STUCK;
    int sends = back ? alert->row.compensation_sends : alert->row.sends;

    switch (alert->alarm) {
    case SAGA_STEPS_SILENT: /* see time_out in saga_flow.c */
        break;
    case SAGA_STEPS_DECLINED:
        log_write(b->options.log, LOG_WARN, &about,
                  "step '%.*s' of saga '%.*s' was declined (%.*s) and can no "
                  "longer be undone: its command will be resent",
                  TEXT_ARGS(step), TEXT_ARGS(saga),
                  TEXT_ARGS(alert->row.reason));
        break;
    case SAGA_STEPS_TWICE:
        log_write(b->options.log, LOG_ERROR, &about,
                  "step '%.*s' of saga '%.*s' succeeded twice, because of a "
                  "fresh retry: undo one success manually; `moontide sagas "
                  "show` has both command ids",
                  TEXT_ARGS(step), TEXT_ARGS(saga));
        break;
    case SAGA_STEPS_STUCK:
        if (alert->local)
            log_write(b->options.log, LOG_ERROR, &about,
                      "the %s of step '%.*s' of saga '%.*s' was rejected %d "
                      "times (%.*s); retries continue; see `moontide sagas "
                      "show`, retry --fresh and confirm",
                      back ? "compensation" : "command", TEXT_ARGS(step),
                      TEXT_ARGS(saga), sends, TEXT_ARGS(alert->row.reason));
        else
            log_write(
                b->options.log, LOG_ERROR, &about,
                "the %s of step '%.*s' of saga '%.*s' was sent %d times "
                "without success; resending continues; see `moontide sagas "
                "show`, retry and confirm",
                back ? "compensation" : "command", TEXT_ARGS(step),
                TEXT_ARGS(saga), sends);
        break;
    case SAGA_STEPS_REJECTED:
        log_write(b->options.log, LOG_WARN, &about,
                  "the compensation of step '%.*s' of saga '%.*s' was rejected "
                  "(%.*s) and will be retried",
                  TEXT_ARGS(step), TEXT_ARGS(saga),
                  TEXT_ARGS(alert->row.reason));
        break;
    case SAGA_STEPS_UNKNOWN:
        log_write(b->options.log, LOG_ERROR, &about,
                  "saga '%.*s' cannot undo an earlier message of step '%.*s', "
                  "which may have run: ask the receiver, and then run "
                  "`moontide sagas resolve`",
                  TEXT_ARGS(saga), TEXT_ARGS(step));
        break;
    case SAGA_STEPS_BEYOND:
        log_write(b->options.log, LOG_ERROR, &about,
                  "step '%.*s' of saga '%.*s' succeeded after the saga was "
                  "cancelled and has no compensation: undo it manually",
                  TEXT_ARGS(step), TEXT_ARGS(saga));
        break;
    }
}

void saga_alerts_log(const struct saga_batch *b, const struct saga_slot *slot)
{
    if (slot->steps != NULL)
        saga_step_action_log(slot->steps, b->options.log,
                             b->options.declaration->name, slot->row.saga_id);
    for (const struct saga_alert *a = slot->alerts; a != NULL; a = a->next)
        log_step(b, slot, a);
}
