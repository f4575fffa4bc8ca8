#include "engine/recovery/recovery.h"

#include "base/sizes.h"
#include "engine/batch/transaction.h"
#include "engine/core/recorded.h"
#include "engine/recovery/recovery_count.h"
#include "engine/recovery/recovery_page.h"

/* The number of suspect messages. */
static size_t most(const struct consumer *c)
{
    return c->env->batch < SIZE(RECOVERY_MESSAGES) ? c->env->batch
                                                   : SIZE(RECOVERY_MESSAGES);
}

bool recovery_is_on(const struct consumer *c)
{
    for (size_t i = 0; i < c->leases.count; i++)
        if (c->recovery.at[c->leases.mine[i]].through != CHECKPOINT_NONE)
            return true;
    return false;
}

bool recovery_take_turn(struct consumer *c, int64_t upto)
{
    bool recovering = false, others = false;

    if (c->options.own_key)
        return recovery_is_on(c);
    for (size_t i = 0; i < c->leases.count; i++) {
        int64_t p = c->leases.mine[i];

        if (c->held.blocked[p] || c->checkpoints.reached.position[p] >= upto)
            continue;
        if (c->recovery.at[p].through != CHECKPOINT_NONE)
            recovering = true;
        else
            others = true;
    }
    c->recovery.turn = recovering && !(others && c->recovery.turn);
    return c->recovery.turn;
}

void recovery_suspect_parked(struct consumer *c)
{
    c->recovery.acquisitions = SIZE(RECOVERY_MESSAGES);
}

void recovery_begin(struct consumer *c, int partition)
{
    c->recovery.at[partition] = (struct recovery_partition){RECOVERY_UNKNOWN,
                                                            false};
    recovery_suspect_parked(c);
    c->recovery.retries = most(c);
    c->recovery.retries_through = RECOVERY_UNKNOWN;
    c->recovery.retries_seen = false;
}

void recovery_end_passed(struct consumer *c, int64_t mark)
{
    for (int p = 0; p < c->checkpoints.reached.partitions; p++)
        if (c->checkpoints.reached.position[p] >= mark ||
            c->checkpoints.reached.position[p] >= c->recovery.at[p].through)
            c->recovery.at[p].through = CHECKPOINT_NONE;
    if (!recovery_is_on(c))
        c->recovery.logged = c->recovery.one_by_one = false;
}

bool recovery_is_of(const struct consumer *c, const struct poll *poll)
{
    for (size_t i = 0; i < poll->npartitions; i++)
        if (c->recovery.at[poll->partitions[i]].through != CHECKPOINT_NONE)
            return true;
    return false;
}

void recovery_passed(struct consumer *c, const struct poll *poll,
                     int64_t through)
{
    if (!recovery_is_of(c, poll))
        return;
    c->recovery.counted.position = 0;
    for (size_t i = 0; i < poll->npartitions; i++) {
        int64_t *end = &c->recovery.at[poll->partitions[i]].through;

        if (*end <= through)
            *end = CHECKPOINT_NONE;
    }
    recovery_page_passed(c, poll);
    if (c->recovery.counted.with_batch)
        recovery_count_keep(c, poll, c->recovery.counted.next);
}

/* --- pages ---------------------------------------------------------------- */

/* The last suspect position of the page's partitions. */
static int64_t furthest(const struct consumer *c, const struct poll *poll)
{
    int64_t through = CHECKPOINT_NONE;

    for (size_t i = 0; i < poll->npartitions; i++)
        if (c->recovery.at[poll->partitions[i]].through > through)
            through = c->recovery.at[poll->partitions[i]].through;
    return through;
}

static void log_recovery(struct consumer *c, const struct poll *poll)
{
    const struct log_about about = {.consumer = c->name.name,
                                    .topic = c->source};
    long long through = (long long)furthest(c, poll);
    size_t count = 0;

    if (c->recovery.logged)
        return;
    c->recovery.logged = true;
    for (size_t i = 0; i < c->leases.count; i++)
        count += c->recovery.at[c->leases.mine[i]].through != CHECKPOINT_NONE;
    if (c->recovery.one_by_one)
        log_write(c->env->log, LOG_INFO, &about,
                  "took %zu partitions from a crashed instance after two "
                  "consecutive crashes: applying one message at a time up to "
                  "position %lld, in case a message caused them",
                  count, through);
    else
        log_write(c->env->log, LOG_INFO, &about,
                  "took %zu partitions from a crashed instance: each batch up "
                  "to position %lld is recorded before it is applied, in case "
                  "a message caused the crash",
                  count, through);
}

/* Determines the last suspect position, for partitions where it is unknown. */
static enum status find_end(struct consumer *c, const struct poll *poll,
                            struct diag *diag)
{
    struct poll ahead = *poll;
    bool unknown = false;
    size_t left = most(c);
    enum status status = STATUS_OK;

    for (size_t i = 0; i < poll->npartitions; i++)
        unknown |= c->recovery.at[poll->partitions[i]].through ==
                   RECOVERY_UNKNOWN;
    if (!unknown)
        return STATUS_OK;
    while (status == STATUS_OK && left > 0 && ahead.after < poll->mark) {
        status = poll_read(c, &ahead, left, diag);
        left -= c->page.count < left ? c->page.count : left;
        ahead.after = c->page.through;
    }
    if (status != STATUS_OK)
        return status;
    for (size_t i = 0; i < poll->npartitions; i++) {
        int64_t *end = &c->recovery.at[poll->partitions[i]].through;

        if (*end == RECOVERY_UNKNOWN)
            *end = ahead.after;
    }
    return STATUS_OK;
}

/* Cuts the page to its first message. Stores the second message in `next` if
 * its key is known, because only then can its attempt be counted in this
 * transaction. */
static void take_one(struct consumer *c, const struct poll *poll)
{
    const struct message *m = c->page.messages;

    c->recovery.counted.next = NULL;
    c->recovery.counted.with_batch = false;
    if (c->page.count > 1 && !c->options.own_key && m[1].key.data != NULL &&
        m[1].position <= poll->upto)
        c->recovery.counted.next = &m[1];
    c->page.count = 1;
    c->page.through = m[0].position;
}

/* Whether a recovering instance has also died in these partitions. An attempt
 * count that this process did not write shows such a second crash. */
static bool is_second_death(const struct consumer *c, const struct poll *poll,
                            const struct recorded *recorded)
{
    for (size_t i = 0; i < recorded->count; i++) {
        const struct undelivered_recorded *row = &recorded->rows[i];
        int p = row->partition;

        if (recovery_page_is_row(c, poll, row) && !c->recovery.at[p].counted)
            return true;
        if (poll_has(poll, p) &&
            row->position > c->checkpoints.stored.position[p] &&
            failure_class_is(row->class, FAILURE_UNFINISHED) &&
            !recovery_count_is_own(c, row))
            return true;
    }
    return false;
}

/* Replaces the page count with a count for the first message. */
static enum status count_first(struct consumer *c, const struct poll *poll,
                               struct recorded *recorded, struct diag *diag)
{
    const struct message *m = &c->page.messages[0];
    enum status status = recovery_page_undo_count(c, poll, recorded, diag);

    if (status != STATUS_OK || !recovery_count_tries(c, m, recorded))
        return status;
    return recovery_count_message(c, poll, m, diag);
}

/* Returns the page size during recovery. A page must fit the range that a
 * successor would treat as suspect. In one-by-one mode, the page also includes
 * the next message, so that its attempt can be counted in advance. */
static size_t page_limit(const struct consumer *c)
{
    if (c->recovery.one_by_one)
        return 2;
    if (c->batch.one_by_one > 0)
        return 1;
    return c->batch.limit < most(c) ? c->batch.limit : most(c);
}

static enum status read_page(struct consumer *c, const struct poll *poll,
                             struct diag *diag)
{
    struct poll here = *poll;

    if (!c->recovery.one_by_one)
        here.mark = poll->upto;
    return poll_read(c, &here, page_limit(c), diag);
}

/* The position up to which undelivered rows can affect this page. */
static int64_t read_to(const struct consumer *c, const struct poll *poll)
{
    int64_t upto = furthest(c, poll);

    if (upto < c->page.through)
        upto = c->page.through;
    return upto < c->recovery.counted.page_through
               ? c->recovery.counted.page_through
               : upto;
}

/* Counts an attempt of the page in advance. After a second crash, counts an
 * attempt of only its first message. */
static enum status count_page(struct consumer *c, const struct poll *poll,
                              struct recorded *recorded, struct diag *diag)
{
    if (!c->recovery.one_by_one && is_second_death(c, poll, recorded)) {
        c->recovery.one_by_one = true;
        c->recovery.logged = false;
    }
    log_recovery(c, poll);
    if (!c->recovery.one_by_one)
        return recovery_page_count(c, poll, recorded, diag);
    c->batch.one_by_one = 1;
    take_one(c, poll);
    return count_first(c, poll, recorded, diag);
}

enum status recovery_begin_page(struct consumer *c, const struct poll *poll,
                                bool *go, struct diag *diag)
{
    struct checkpoint_lock lock = {.epoch = 0};
    struct recorded recorded = {.count = 0};
    enum status status = find_end(c, poll, diag);

    *go = false;
    c->recovery.counted.began = clock_monotonic();
    if (status == STATUS_OK)
        status = read_page(c, poll, diag);
    if (status != STATUS_OK ||
        c->page.count == 0) /* the messages were deleted */
        return status;
    status = transaction_begin(c, go, &lock, diag);
    if (status != STATUS_OK || !*go)
        return status;
    if (lock.undelivered)
        status = recorded_read(c, poll, read_to(c, poll), &recorded, diag);
    if (status == STATUS_OK)
        status = count_page(c, poll, &recorded, diag);
    db_rollback(c->env->db);
    return status;
}

enum status recovery_next(struct consumer *c, const struct poll *poll, bool *go,
                          struct diag *diag)
{
    bool was_with_batch = c->recovery.counted.with_batch;
    enum status status = STATUS_OK;

    *go = false;
    c->recovery.counted.with_batch = false;
    c->recovery.counted.next = NULL;
    if (!was_with_batch)
        return STATUS_OK;
    status = poll_read(c, poll, 2, diag);
    if (status != STATUS_OK || c->page.count == 0 ||
        c->page.messages[0].position != c->recovery.counted.position)
        return status;
    take_one(c, poll);
    c->batch.one_by_one = 1;
    *go = true;
    return STATUS_OK;
}

int64_t recovery_reads_to(const struct consumer *c)
{
    const struct message *next = c->recovery.counted.next;

    if (next != NULL)
        return next->position;
    return c->recovery.counted.page_through > c->page.through
               ? c->recovery.counted.page_through
               : c->page.through;
}

/* Whether the key of the next message is not blocked. */
static bool is_free(const struct consumer *c, const struct message *next)
{
    return undelivered_keys_held(&c->held, next->key) == KEY_FREE &&
           undelivered_keys_held(&c->batch.newly, next->key) == KEY_FREE;
}

/* Whether this transaction can also count the attempt of the next message. That
 * message must be suspect, and must be attempted in this step. */
static bool may_count_with_batch(const struct consumer *c,
                                 const struct poll *poll,
                                 const struct undelivered_recorded *rows,
                                 size_t count)
{
    const struct message *next = c->recovery.counted.next;
    bool recovering = false;

    if (next == NULL || c->row.state != CONSUMER_RUNNING ||
        c->batch.met_recorded || !c->held_known ||
        clock_monotonic() - c->recovery.counted.began >= RECOVERY_STEP_US)
        return false;
    for (size_t i = 0; i < poll->npartitions; i++)
        recovering |= c->recovery.at[poll->partitions[i]].through >
                      c->page.through;
    for (size_t i = 0; i < count; i++)
        recovering = recovering && rows[i].position != next->position;
    return recovering && is_free(c, next);
}

enum status recovery_count_next(struct consumer *c, const struct poll *poll,
                                const struct undelivered_recorded *rows,
                                size_t count, struct diag *diag)
{
    c->recovery.counted.with_batch = may_count_with_batch(c, poll, rows, count);
    if (!c->recovery.counted.with_batch)
        return STATUS_OK;
    return recovery_count_queue(c, poll, c->recovery.counted.next, diag);
}

enum status recovery_undo_count(struct consumer *c,
                                struct undelivered_recorded *rows,
                                size_t *count, struct diag *diag)
{
    struct text *ids;
    size_t nids = 0, left = 0;

    if (c->recovery.counted.position == 0 || c->recovery.counted.retried)
        return STATUS_OK;
    ids = arena_alloc(&c->arena, (*count + 1) * sizeof(*ids));
    for (size_t i = 0; i < *count; i++) {
        if (recovery_count_is_own(c, &rows[i]))
            ids[nids++] = arena_copy(&c->arena, text_of(rows[i].id));
        else
            rows[left++] = rows[i];
    }
    *count = left;
    return undelivered_delete(c->env->db, ids, nids, diag);
}

enum status recovery_end(struct consumer *c, struct diag *diag)
{
    const struct consumer_env *env = c->env;
    struct checkpoint_lock lock = {.epoch = 0};
    struct undelivered_recorded *rows;
    size_t count = 0;
    bool run;
    enum status status = recovery_page_end(c, diag);

    if (status != STATUS_OK || c->recovery.counted.position == 0)
        return status;
    status = transaction_begin(c, &run, &lock, diag);
    if (status != STATUS_OK || !run)
        return status;
    arena_reset(&c->arena);
    status = undelivered_recorded(
        env->db, c->row.id, c->source, c->recovery.counted.position - 1,
        c->recovery.counted.position, &c->arena, &rows, &count, diag);
    if (status == STATUS_OK)
        status = c->recovery.counted.retried
                     ? recovery_count_undo_row(c, rows, count, diag)
                     : recovery_undo_count(c, rows, &count, diag);
    status = db_end(env->db, status, diag);
    if (status == STATUS_OK)
        c->recovery.counted.position = 0;
    return status;
}
