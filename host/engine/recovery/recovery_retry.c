#include "engine/recovery/recovery_retry.h"

#include "base/sizes.h"
#include "engine/recovery/recovery.h"
#include "engine/recovery/recovery_count.h"

static void swap(struct undelivered_row *a, struct undelivered_row *b)
{
    const struct undelivered_row first = *a;

    *a = *b;
    *b = first;
}

bool recovery_retry_is_on(const struct consumer *c)
{
    return c->recovery.retries > 0;
}

static bool has_counted(const struct consumer *c)
{
    return c->recovery.counted.retried && c->recovery.counted.position != 0;
}

size_t recovery_retry_reads(const struct consumer *c, size_t limit)
{
    return has_counted(c) && limit < SIZE(RECOVERY_MESSAGES)
               ? SIZE(RECOVERY_MESSAGES)
               : limit;
}

bool recovery_retry_peeks(const struct consumer *c)
{
    return recovery_retry_is_on(c) && c->recovery.retries_seen;
}

bool recovery_retry_suffices(const struct consumer *c,
                             struct undelivered_row *first)
{
    recovery_count_flag(c, first);
    return !first->unresolved && (first->counted || !has_counted(c));
}

void recovery_retry_saw_due(struct consumer *c, struct undelivered_row *rows,
                            size_t count, bool whole)
{
    struct consumer_recovery *r = &c->recovery;

    r->retries_seen = true;
    /* Under load, some row is always due. Later rows cannot have caused the
     * crash. */
    if (count > 0 && whole && r->retries_through == RECOVERY_UNKNOWN)
        r->retries_through = rows[count - 1].message.position;
    if (count == 0 ? !recovery_is_on(c)
                   : rows[0].message.position > r->retries_through)
        r->retries = 0;
    for (size_t i = 0; i < count; i++) {
        recovery_count_flag(c, &rows[i]);
        if (rows[i].counted && !rows[0].counted)
            swap(&rows[0], &rows[i]);
    }
}

/* Moves all rows of the first row's message to the front, and returns their
 * number. A keyless message has one per partition. */
static size_t gather_message(struct undelivered_row *rows, size_t count)
{
    size_t gathered = 1;

    for (size_t i = 1; i < count; i++)
        if (undelivered_is_same_message(&rows[0], &rows[i]))
            swap(&rows[gathered++], &rows[i]);
    return gathered;
}

bool recovery_retry_cut(const struct consumer *c, struct undelivered_row *rows,
                        size_t *count)
{
    size_t safe = 0;

    while (safe < *count && !recovery_retry_is_on(c) &&
           !failure_class_is(rows[safe].class, FAILURE_CRASH))
        safe++;
    if (safe > 0 || *count == 0) {
        *count = safe;
        return false;
    }
    *count = gather_message(rows, *count);
    return !rows->counted && rows->has_copy && rows->damage == NULL &&
           !recovery_retry_is_spent(c, rows);
}

bool recovery_retry_is_spent(const struct consumer *c,
                             const struct undelivered_row *row)
{
    return row->reason.data != NULL && !row->counted &&
           !retry_policy_allows(&c->options.policy.retry, row->failure_count);
}

void recovery_retry_committed(struct consumer *c)
{
    if (!c->recovery.counted.retried)
        return;
    /* A keyless message's rows in other partitions count the same attempt. */
    if (!c->recovery.counted.unresolved)
        c->recovery.counted.position = 0;
    c->recovery.retries -= c->recovery.retries > 0;
}
