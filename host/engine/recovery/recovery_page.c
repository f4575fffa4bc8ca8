#include "engine/recovery/recovery_page.h"

#include "engine/batch/entries.h"
#include "engine/batch/page_units.h"
#include "engine/batch/transaction.h"
#include "engine/core/recorded.h"
#include "engine/recovery/recovery_count.h"
#include "engine/rows/failure.h"

/* A row at or before the checkpoint is not treated as a page count. An older
 * version without page counts has advanced past it, so the row is the only
 * record of its message. */
bool recovery_page_is_row(const struct consumer *c, const struct poll *poll,
                          const struct undelivered_recorded *row)
{
    return recorded_counts_page(row) && poll_has(poll, row->partition) &&
           row->position > c->checkpoints.stored.position[row->partition];
}

/* --- counting ------------------------------------------------------------- */

struct count {
    struct consumer *consumer;
    bool *done; /* per partition: whether it has a page count row */
    struct undelivered_entry *entries;
    size_t nentries;
    const struct failure *failure;
};

static void add(struct count *count, const struct message *m, int partition)
{
    struct consumer *c = count->consumer;

    if (count->done[partition])
        return;
    count->done[partition] = true;
    count->entries[count->nentries++] = (struct undelivered_entry){
        .message = m,
        .key = c->options.own_key ? TEXT_NONE : page_units_key(c, m),
        .partition = partition,
        .status = UNDELIVERED_FAILED,
        .failure_count = 0,
        .failure = count->failure,
        .unresolved = c->options.own_key,
    };
}

/* With a key function, one message is attempted for all partitions of the
 * page. */
static void add_page(struct count *count, const struct poll *poll,
                     const struct recorded *recorded)
{
    struct consumer *c = count->consumer;

    for (size_t i = 0; i < c->page.count; i++) {
        const struct message *m = &c->page.messages[i];

        if (!recovery_count_tries(c, m, recorded))
            continue;
        if (!c->options.own_key && poll_has(poll, m->partition))
            add(count, m, m->partition);
        if (!c->options.own_key)
            continue;
        for (size_t p = 0; p < poll->npartitions; p++)
            add(count, m, (int)poll->partitions[p]);
        return;
    }
}

static void begin(struct count *count, const struct poll *poll,
                  const struct recorded *recorded)
{
    struct consumer *c = count->consumer;
    size_t partitions = (size_t)c->checkpoints.reached.partitions;
    struct failure failure;

    failure_unfinished(&failure, true);
    count->failure = entries_keep_failure(c, &failure);
    count->done = arena_alloc_zero(&c->arena,
                                   partitions * sizeof(*count->done));
    count->entries = arena_alloc(&c->arena,
                                 partitions * sizeof(*count->entries));
    for (size_t i = 0; i < recorded->count; i++)
        if (recovery_page_is_row(c, poll, &recorded->rows[i]))
            count->done[recorded->rows[i].partition] = true;
}

enum status recovery_page_count(struct consumer *c, const struct poll *poll,
                                const struct recorded *recorded,
                                struct diag *diag)
{
    const struct consumer_env *env = c->env;
    struct count count = {.consumer = c};
    enum status status;

    begin(&count, poll, recorded);
    add_page(&count, poll, recorded);
    if (count.nentries == 0)
        return STATUS_OK;
    alias_index_added(&c->aliases, count.entries, count.nentries);
    status = undelivered_record(env->db, env->names, c->row.id, c->source,
                                count.entries, count.nentries, env->ids,
                                consumer_clock(env), &c->arena, diag);
    if (status != STATUS_OK)
        return status;
    /* Set `counted` before the commit, whose result may be lost. While this
     * process holds the lease, any page count in the partition is its own. */
    for (size_t i = 0; i < count.nentries; i++)
        c->recovery.at[count.entries[i].partition].counted = true;
    if (c->recovery.counted.page_through < c->page.through)
        c->recovery.counted.page_through = c->page.through;
    c->retries.any = true;
    return db_commit(env->db, NULL, diag);
}

/* --- deleting counts ------------------------------------------------------ */

enum status recovery_page_undo_count(struct consumer *c,
                                     const struct poll *poll,
                                     struct recorded *recorded,
                                     struct diag *diag)
{
    struct text *ids = arena_alloc(&c->arena,
                                   (recorded->count + 1) * sizeof(*ids));
    size_t nids = 0, left = 0;

    for (size_t i = 0; i < recorded->count; i++) {
        struct undelivered_recorded *row = &recorded->rows[i];

        if (recovery_page_is_row(c, poll, row))
            ids[nids++] = arena_copy(&c->arena, text_of(row->id));
        else if (!recorded_counts_page(row) || poll_has(poll, row->partition))
            recorded->rows[left++] = *row;
    }
    recorded->count = left;
    return undelivered_delete(c->env->db, ids, nids, diag);
}

void recovery_page_passed(struct consumer *c, const struct poll *poll)
{
    for (size_t i = 0; i < poll->npartitions; i++)
        c->recovery.at[poll->partitions[i]].counted = false;
    for (int p = 0; p < c->checkpoints.reached.partitions; p++)
        if (c->recovery.at[p].counted)
            return;
    c->recovery.counted.page_through = 0;
}

/* The leased partitions that still have a page count of this process. */
static struct poll counted_partitions(struct consumer *c)
{
    struct poll poll = {.after = INT64_MAX};

    poll.partitions = arena_alloc(&c->arena,
                                  (size_t)c->checkpoints.reached.partitions *
                                      sizeof(*poll.partitions));
    for (int p = 0; p < c->checkpoints.reached.partitions; p++) {
        if (!c->recovery.at[p].counted || !leases_hold(&c->leases, p))
            continue;
        poll.partitions[poll.npartitions++] = p;
        if (c->checkpoints.stored.position[p] < poll.after)
            poll.after = c->checkpoints.stored.position[p];
    }
    return poll;
}

enum status recovery_page_end(struct consumer *c, struct diag *diag)
{
    struct checkpoint_lock lock = {.epoch = 0};
    struct recorded recorded = {.count = 0};
    struct poll poll;
    bool run;
    enum status status;

    if (c->recovery.counted.page_through == 0)
        return STATUS_OK;
    status = transaction_begin(c, &run, &lock, diag);
    if (status != STATUS_OK || !run)
        return status;
    arena_reset(&c->arena);
    poll = counted_partitions(c);
    if (poll.npartitions > 0)
        status = recorded_read(c, &poll, c->recovery.counted.page_through,
                               &recorded, diag);
    if (status == STATUS_OK)
        status = recovery_page_undo_count(c, &poll, &recorded, diag);
    status = db_end(c->env->db, status, diag);
    if (status == STATUS_OK)
        recovery_page_passed(c, &poll);
    return status;
}
