#include "ops/status/status_rate.h"

#include "consumer/store/registry.h"
#include "ops/status/status_lag.h"
#include "ops/status/status_owner.h"

static const struct status_consumer *
find_before(const struct status_report *before,
            const struct status_consumer *consumer)
{
    for (size_t i = 0; i < before->nconsumers; i++) {
        const struct status_consumer *then = &before->consumers[i];

        if (strcmp(then->name, consumer->name) == 0 &&
            strcmp(then->type, consumer->type) == 0)
            return then;
    }
    return NULL;
}

/* Counts the consumer's messages processed since the earlier report. */
static enum status count_passed(const struct status_reading *reading,
                                const struct status_consumer *then,
                                const struct status_consumer *now,
                                int64_t *passed, struct diag *diag)
{
    const struct declaration *d = status_consumer_declaration(reading->request,
                                                              now);
    size_t count = d != NULL && now->nsources == then->nsources ? now->nsources
                                                                : 0;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        struct status_lag lag = {
            .declaration = declaration_source(d, i),
            .lowest = then->sources[i].position,
            .upto = now->sources[i].position,
            .now_us = reading->now_us,
        };

        if (lag.upto > lag.lowest)
            status = status_lag_read(reading->app, &lag, diag);
        *passed += lag.messages;
    }
    return status;
}

static void judge_replay(struct status_consumer *now,
                         const struct status_consumer *then, int64_t elapsed)
{
    int64_t moved = now->position - then->position;
    int64_t left = now->replay_through - now->position;

    if (now->replay_through == 0 || moved <= 0)
        return;
    now->left_us = left <= 0 ? 0
                             : (int64_t)((double)elapsed * (double)left /
                                         (double)moved);
}

/* Whether the oldest unprocessed message is still the same. The position alone
 * does not show this, because an idle worker rarely saves its checkpoint. */
static bool same_oldest(const struct status_consumer *now,
                        const struct status_consumer *then, int64_t elapsed)
{
    return now->lag >= then->lag &&
           (then->lag_us == 0 || now->lag_us - then->lag_us >= elapsed);
}

static void judge_lag(struct status_consumer *now,
                      const struct status_consumer *then,
                      const struct status_report *before, int64_t now_us)
{
    bool runs = strcmp(now->state, consumer_state_word(CONSUMER_RUNNING)) == 0;

    if (!runs || now->lag <= 0 || then->lag < 0)
        return;
    if (now->lag > then->lag && now->replay_through == 0) {
        now->rising = then->rising + 1;
        now->rising_lag = then->rising > 0 ? then->rising_lag : then->lag;
        now->rising_us = then->rising > 0 ? then->rising_us : before->taken_us;
    }
    if (then->lag > 0 && now->position == then->position &&
        same_oldest(now, then, now_us - before->now_us))
        now->stalled_polls = then->stalled_polls + 1;
}

enum status status_rate_read(struct status_reading *reading,
                             const struct status_report *before,
                             struct diag *diag)
{
    struct status_report *report = reading->report;
    int64_t elapsed = report->taken_us - before->taken_us;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < report->nconsumers; i++) {
        struct status_consumer *now = &report->consumers[i];
        const struct status_consumer *then = find_before(before, now);
        int64_t passed = 0;

        /* positions cannot be compared across a reset */
        if (then == NULL || elapsed <= 0 || !now->declared ||
            !then->registered || now->epoch != then->epoch ||
            now->position < then->position)
            continue;
        status = count_passed(reading, then, now, &passed, diag);
        now->rate = (double)passed * (double)CLOCK_SECOND / (double)elapsed;
        judge_replay(now, then, elapsed);
        judge_lag(now, then, before, report->now_us);
    }
    return status;
}

/* Whether a stall is possible although a host seems to be running. Only further
 * polls can confirm such a stall. */
static bool may_be_stalled(const struct status_report *report,
                           const struct status_consumer *consumer, int polls)
{
    return consumer->lag > 0 && consumer->stalled_polls == polls - 1 &&
           consumer->blocking == 0 && !status_owner_missing(consumer) &&
           (consumer->nowners > 0 || report->nscripts > 0);
}

int64_t status_rate_pause(const struct status_report *report, int polls)
{
    static const int64_t tenths[STATUS_POLLS] = {3, 9, 18};

    for (size_t i = 0; polls <= STATUS_POLLS && i < report->nconsumers; i++) {
        const struct status_consumer *consumer = &report->consumers[i];

        if (strcmp(consumer->state, consumer_state_word(CONSUMER_RUNNING)) ==
                0 &&
            ((polls == 1 && consumer->replay_through != 0) ||
             may_be_stalled(report, consumer, polls)))
            return tenths[polls - 1] * CLOCK_SECOND / 10;
    }
    return 0;
}
