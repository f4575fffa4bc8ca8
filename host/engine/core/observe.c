#include "engine/core/observe.h"

#include "base/telemetry/span.h"

/* A larger batch is sampled for its busiest key. */
#define KEY_SAMPLES 16

static enum status apply_traced(struct consumer *c, const struct unit *unit,
                                size_t index, enum apply_verdict *verdict,
                                struct failure *failure, struct diag *diag)
{
    /* The message is modified in place, because appliers keep this pointer and
     * would not see a modified copy. */
    struct message *message = (struct message *)unit->message;
    char id[UUID_TEXT_LEN + 1], parent[TRACEPARENT_SIZE];
    const char *error = NULL;
    struct span span;
    enum status status;

    if (span_continue(&span, c->env->telemetry.tracer, SPAN_CONSUMER,
                      traceparent_get(message->metadata, parent)))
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

void observe_attach(struct consumer *c, struct meter_account *account)
{
    c->counters.account = account;
}

static void sample_keys(struct consumer *c)
{
    const size_t count = c->batch.nunits;
    const size_t stride = (count + KEY_SAMPLES - 1) / KEY_SAMPLES;

    for (size_t at = 0; at < count; at += stride) {
        const size_t width = count - at < stride ? count - at : stride;
        /* A fixed offset would see only one of several keys that take turns. */
        const uint64_t seed = (uint64_t)c->batch.units[at].message->position;
        const uint64_t mixed = seed * seed * UINT64_C(0x9E3779B97F4A7C15) >> 32;
        const struct unit *unit = &c->batch.units[at + mixed % width];

        busy_keys_add(&c->counters.account->keys, unit->key,
                      (struct busy_key){.messages = (int64_t)width,
                                        .position = unit->message->position,
                                        .partition = unit->partition});
    }
}

bool observe_counts_keyless(const struct consumer *c, const struct poll *poll,
                            const struct message *message)
{
    return poll_has(poll, (int)(message->position % c->env->partitions));
}

int64_t observe_page(struct consumer *c, const struct poll *poll,
                     int64_t through)
{
    int64_t handled = poll->keyless;

    if (c->counters.account != NULL)
        sample_keys(c);
    for (size_t i = 0;
         i < c->page.count && c->page.messages[i].position <= through; i++)
        handled += c->batch.counts == NULL || c->batch.counts[i];
    return handled;
}

void observe_fired(struct consumer *c)
{
    c->counters.fired++;
    if (c->counters.account != NULL)
        c->counters.account->items[METER_MESSAGES]++;
}

void observe_applied(struct consumer *c, int64_t messages)
{
    observe_passed(c, messages, messages);
}

void observe_passed(struct consumer *c, int64_t messages, int64_t handled)
{
    if (c->counters.account != NULL)
        c->counters.account->items[METER_MESSAGES] += handled;
    c->counters.applied += messages;
    metrics_add(c->env->telemetry.metrics, METRIC_EVENTS_HANDLED, c->name.name,
                "", handled);
}

void observe_failed(struct consumer *c, const struct failure *failure)
{
    char class[FAILURE_CLASS_SIZE];

    (void)snprintf(class, sizeof(class), "%.*s",
                   (int)failure_class_stem(failure->class), failure->class);
    c->counters.failed++;
    metrics_add(c->env->telemetry.metrics, METRIC_HANDLER_FAILURES,
                c->name.name, class, 1);
}
