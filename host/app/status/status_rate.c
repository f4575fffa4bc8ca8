#include "app/status/status_rate.h"

#include "app/status/status_lag.h"
#include "app/status/status_lock.h"
#include "app/status/status_owner.h"
#include "engine/rows/registry.h"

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

/* Returns the consumer's entry in the earlier report, if the positions in both
 * reports can be compared. Positions cannot be compared across a reset. */
static const struct status_consumer *
comparable(const struct status_report *before,
           const struct status_consumer *now)
{
    const struct status_consumer *then = find_before(before, now);

    if (then == NULL || !now->declared || !then->registered ||
        now->epoch != then->epoch || now->position < then->position)
        return NULL;
    return then;
}

/* Counts the consumer's messages processed since the earlier report. If
 * `passed` is NULL, it only registers the count with status_lag_expect. */
static enum status count_passed(const struct status_reading *reading,
                                struct status_lag_counts *counts,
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
            .counts = counts,
            .declaration = declaration_source(d, i),
            .from = &then->sources[i],
            .to = &now->sources[i],
        };

        if (passed == NULL) {
            status_lag_expect(reading->app, &lag);
        } else if (now->sources[i].lag != STATUS_UNKNOWN) {
            status = status_lag_read(reading->app, &lag, diag);
            *passed += lag.messages;
        }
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

static void judge_lag(struct status_consumer *now,
                      const struct status_consumer *then,
                      const struct status_report *before)
{
    bool runs = strcmp(now->state, consumer_state_word(CONSUMER_RUNNING)) == 0;

    if (!runs || now->lag <= 0 || then->lag < 0)
        return;
    if (now->lag > then->lag && now->replay_through == 0 &&
        !now->lag_estimated) {
        now->rising = then->rising + 1;
        now->rising_lag = then->rising > 0 ? then->rising_lag : then->lag;
        now->rising_us = then->rising > 0 ? then->rising_us : before->taken_us;
    }
    /* The position alone does not show a stall, because the checkpoints of
     * partitions without messages are saved late. */
    if (then->lag > 0 && now->position == then->position &&
        now->lag_position == then->lag_position)
        now->stalled_polls = then->stalled_polls + 1;
}

enum status status_rate_read(struct status_reading *reading,
                             const struct status_report *before,
                             struct diag *diag)
{
    struct status_report *report = reading->report;
    int64_t elapsed = report->taken_us - before->taken_us;
    struct status_lag_counts counts = {.arena = ARENA_EMPTY};
    enum status status = STATUS_OK;

    if (elapsed <= 0)
        return STATUS_OK;
    for (size_t i = 0; status == STATUS_OK && i < report->nconsumers; i++) {
        const struct status_consumer *now = &report->consumers[i];
        const struct status_consumer *then = comparable(before, now);

        if (then != NULL)
            status = count_passed(reading, &counts, then, now, NULL, diag);
    }
    for (size_t i = 0; status == STATUS_OK && i < report->nconsumers; i++) {
        struct status_consumer *now = &report->consumers[i];
        const struct status_consumer *then = comparable(before, now);
        int64_t passed = 0;

        if (then == NULL)
            continue;
        status = count_passed(reading, &counts, then, now, &passed, diag);
        if (status != STATUS_OK ||
            (report->locks.met && now->lag == STATUS_UNKNOWN))
            continue;
        now->rate = (double)passed * (double)CLOCK_SECOND / (double)elapsed;
        judge_replay(now, then, elapsed);
        judge_lag(now, then, before);
    }
    status_lag_counts_free(&counts);
    return status;
}

/* Whether a stall is possible although a host seems to be running. Only further
 * polls can confirm such a stall. */
static bool may_be_stalled(const struct status_report *report,
                           const struct status_consumer *consumer, int polls)
{
    return consumer->lag > 0 && consumer->stalled_polls == polls - 1 &&
           consumer->blocking == 0 && !status_owner_missing(consumer) &&
           (consumer->nowners > 0 || report->nhosts > 0 ||
            consumer->owners_unread);
}

int64_t status_rate_pause(const struct status_report *report, int polls)
{
    static const int64_t tenths[STATUS_POLLS] = {3, 9, 18};
    int64_t pause = 0;

    for (size_t i = 0; polls <= STATUS_POLLS && i < report->nconsumers; i++) {
        const struct status_consumer *consumer = &report->consumers[i];

        if (strcmp(consumer->state, consumer_state_word(CONSUMER_RUNNING)) ==
                0 &&
            ((polls == 1 && consumer->replay_through != 0) ||
             may_be_stalled(report, consumer, polls)))
            pause = tenths[polls - 1] * CLOCK_SECOND / 10;
    }
    return status_lock_is_late(report, pause) ? 0 : pause;
}
