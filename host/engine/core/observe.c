#include "engine/core/observe.h"

#include "base/telemetry/span.h"

static enum status apply_traced(struct consumer *c, const struct unit *unit,
                                size_t index, enum apply_verdict *verdict,
                                struct failure *failure, struct diag *diag)
{
    /* The message is modified in place, because appliers keep this pointer and
     * would not see a modified copy. */
    struct message *message = (struct message *)unit->message;
    char id[UUID_TEXT_LEN + 1];
    const char *error = NULL;
    struct span span;
    enum status status;

    if (span_continue(&span, c->env->telemetry.tracer, SPAN_CONSUMER,
                      traceparent_get(message->metadata)))
        message->span = span.traceparent;
    status = c->applier.ops->apply(c->applier.self, c->env->db, index, verdict,
                                   failure, diag);
    message->span = NULL;
    if (span.tracer == NULL)
        return status;
    if (status != STATUS_OK)
        error = diag->message;
    else if (*verdict == APPLY_FAILED)
        error = failure->reason;
    else if (*verdict == APPLY_STUCK)
        error = "the handler's changes were rolled back";
    uuid_format(&message->id, id);
    span_message(&span, &(struct span_message){"process", NULL, c->source,
                                               text_of(id), message->type});
    span_text(&span, "messaging.consumer.group.name", text_of(c->name.name));
    span_text(&span, "moontide.key", unit->key);
    span_integer(&span, "moontide.attempt", unit->attempt);
    if (unit->deadline == NULL)
        span_integer(&span, "moontide.position", message->position);
    span_end(&span, "process", c->name.name, error);
    return status;
}

enum status observe_apply(struct consumer *c, const struct unit *unit,
                          size_t index, enum apply_verdict *verdict,
                          struct failure *failure, struct diag *diag)
{
    const struct telemetry *telemetry = &c->env->telemetry;
    int64_t began = telemetry->metrics != NULL ? clock_monotonic() : 0;
    enum status status;

    if (unit->message->flaw.data != NULL) {
        failure_of_flaw(failure, unit->message->flaw);
        *verdict = APPLY_FAILED;
        return STATUS_OK;
    }
    /* Replayed messages are not traced, because a rebuild would add a span to
     * every old trace. */
    if (telemetry->tracer != NULL &&
        (c->replay.through == CHECKPOINT_NONE ||
         unit->message->position > c->replay.through))
        status = apply_traced(c, unit, index, verdict, failure, diag);
    else
        status = c->applier.ops->apply(c->applier.self, c->env->db, index,
                                       verdict, failure, diag);
    if (telemetry->metrics == NULL)
        return status;
    metrics_observe(&c->counters.durations, clock_monotonic() - began);
    if (unit->attempt > 1)
        metrics_add(telemetry->metrics, METRIC_HANDLER_RETRIES, c->name.name,
                    "", 1);
    return status;
}

void observe_flush(struct consumer *c)
{
    metrics_merge(c->env->telemetry.metrics, METRIC_HANDLER_DURATION,
                  c->name.name, &c->counters.durations);
    c->counters.durations = (struct metrics_histogram){.sum_us = 0};
}

void observe_applied(struct consumer *c, int64_t messages)
{
    c->counters.applied += messages;
    metrics_add(c->env->telemetry.metrics, METRIC_EVENTS_HANDLED, c->name.name,
                "", messages);
}

void observe_failed(struct consumer *c, const struct failure *failure)
{
    size_t len = strcspn(failure->reason, ":");
    char class[16] = "unknown";

    if (len < sizeof(class)) {
        memcpy(class, failure->reason, len);
        class[len] = '\0';
    }
    c->counters.failed++;
    metrics_add(c->env->telemetry.metrics, METRIC_HANDLER_FAILURES,
                c->name.name, class, 1);
}
