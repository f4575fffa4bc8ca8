/*
 * A hole is a range of positions that had no rows when a consumer passed it.
 * The owner of partition 0 searches the stored holes periodically.
 *
 * Invariant: a hole commits with the checkpoints that pass it. A position
 * leaves the hole in the transaction that writes its row's dead letters, so a
 * late row is recorded once. A hole expires after HOLE_KEEP_US and one last
 * search. Only the HOLES_MAX highest holes are kept; the others can be deleted
 * without a search. A row in a deleted hole is not noticed.
 *
 * Example: a page has rows 10 and 14, so the hole 11-13 is stored. A slow
 * writer then commits row 12, which no later page will read. The search finds
 * it, and one transaction writes a dead letter and replaces the hole with 11-11
 * and 13-13. Row 14 is already applied, so an operator decides whether to apply
 * row 12 out of order.
 */
#include "engine/step/late.h"

#include "base/sizes.h"
#include "engine/batch/entries.h"
#include "engine/batch/page_units.h"
#include "engine/batch/pending_commit.h"
#include "engine/batch/transaction.h"
#include "engine/core/attempt_slot.h"
#include "engine/rows/hole.h"
#include "engine/step/step.h"
#include "store/source/source.h"

/* Limits on the number and age of stored holes; see
 * docs/reference/rules/sources.md. */
#define HOLES_MAX    10000
#define HOLE_KEEP_US (24 * 3600 * CLOCK_SECOND)

/* The pause between searches grows with the number of holes. */
#define PAUSE_US          CLOCK_SECOND
#define PAUSE_PER_HOLE_US 1000

/* Without an index, each search scans the table. */
#define PAUSE_UNINDEXED_US (30 * CLOCK_SECOND)

static struct hole_owner owner_of(const struct consumer *c)
{
    return (struct hole_owner){c->env->db, c->env->names, c->row.id, c->source};
}

enum status late_note_holes(struct consumer *c, const struct poll *poll,
                            int64_t through, struct diag *diag)
{
    const struct hole_owner owner = owner_of(c);
    const size_t width = (size_t)c->env->partitions;
    struct hole *holes;
    size_t count = 0;
    char *set;

    if (c->page.nholes == 0)
        return STATUS_OK;
    set = arena_alloc_zero(&c->arena, width + 1);
    for (size_t p = 0; p < width; p++)
        set[p] = '0';
    for (size_t i = 0; i < poll->npartitions; i++)
        set[poll->partitions[i]] = '1';
    holes = arena_alloc(&c->arena, c->page.nholes * sizeof(*holes));
    for (; count < c->page.nholes && c->page.holes[count].last <= through;
         count++)
        holes[count] = (struct hole){c->page.holes[count], text_of(set),
                                     consumer_clock(c->env)};
    return holes_write(&owner, DB_UPSERT, holes, count, &c->arena, diag);
}

/* Only one process searches for late rows, because writing dead letters needs
 * no lease. */
bool late_is_watched(const struct consumer *c)
{
    const struct source *source = source_of(c->topic);

    return source != NULL && source_has_late_rows(source) && consumer_runs(c) &&
           c->leases.count > 0 && leases_hold(&c->leases, 0);
}

/* --- recording ------------------------------------------------------------ */

struct late_row {
    int64_t position;
    struct message message;
    bool wanted; /* the consumer handles this message */
};

struct recording {
    struct arena *arena;
    struct late_row *rows; /* by position */
    size_t count;
    struct failure failure;
    struct hole *gone,
        *rest; /* the holes to delete, and their parts that are still empty */
    size_t ngone, nrest;
};

/* A key function runs only when the dead letter is retried. Until then, the
 * message has a keyless row in each partition that missed it. */
static void add_letters(struct consumer *c, struct recording *r,
                        const struct message *m, struct text partitions)
{
    const bool unresolved = c->options.own_key || message_is_unplaced(m);
    struct undelivered_entry entry = {
        .message = m,
        .key = unresolved ? TEXT_NONE : page_units_key(c, m),
        .status = UNDELIVERED_DEAD_LETTER,
        .failure_count = 1,
        .failure = &r->failure,
        .unresolved = unresolved,
    };

    for (int p = 0; (size_t)p < partitions.len; p++) {
        entry.partition = p;
        if (partitions.data[p] == '1' &&
            (unresolved || (p == m->partition && entry.key.data != NULL)))
            entries_add(c, &entry);
    }
}

static void add_hole(struct arena *arena, struct hole **list, size_t *count,
                     struct hole hole)
{
    if (hole.range.first > hole.range.last)
        return;
    *list = arena_grow(arena, *list, *count, sizeof(hole));
    (*list)[(*count)++] = hole;
}

/* Splits the hole at the rows that have appeared in it. */
static void fill_hole(struct consumer *c, struct recording *r,
                      const struct hole *hole)
{
    struct hole rest = *hole;

    for (size_t i = 0; i < r->count; i++) {
        const struct late_row *row = &r->rows[i];
        struct hole before = rest;

        if (row->position < rest.range.first || row->position > rest.range.last)
            continue;
        if (row->wanted)
            add_letters(c, r, &row->message, hole->partitions);
        before.range.last = row->position - 1;
        add_hole(r->arena, &r->rest, &r->nrest, before);
        rest.range.first = row->position + 1;
    }
    if (rest.range.first == hole->range.first)
        return;
    add_hole(r->arena, &r->gone, &r->ngone, *hole);
    add_hole(r->arena, &r->rest, &r->nrest, rest);
}

/* Deleting a hole fails if another process has already deleted it. This
 * prevents a second dead letter for the same row. */
static enum status record(struct consumer *c, struct recording *r,
                          struct diag *diag)
{
    const struct hole_owner owner = owner_of(c);
    struct hole *holes;
    size_t count = 0;
    enum status status = holes_read(&owner, INT32_MAX, r->arena, &holes, &count,
                                    diag);

    c->batch.nentries = c->batch.nskipping = 0;
    for (size_t i = count; status == STATUS_OK && i-- > 0;)
        fill_hole(c, r, &holes[i]);
    if (status == STATUS_OK)
        status = holes_write(&owner, DB_DELETE, r->gone, r->ngone, r->arena,
                             diag);
    if (status == STATUS_OK)
        status = holes_write(&owner, DB_UPSERT, r->rest, r->nrest, r->arena,
                             diag);
    if (status == STATUS_OK && c->batch.nentries > 0 &&
        !leases_hold_all(&c->leases))
        status = entries_fence_others(c, diag);
    return status == STATUS_OK ? entries_record(c, false, diag) : status;
}

/* Records the rows at these positions, and deletes the holes up to `expired`.
 * Clears *done if the consumer no longer runs here. */
static enum status store_late_rows(struct consumer *c, struct arena *arena,
                                   const int64_t *positions, size_t count,
                                   int64_t expired, bool *done,
                                   struct diag *diag)
{
    const struct hole_owner owner = owner_of(c);
    struct checkpoint_lock lock = {.epoch = 0};
    struct recording r = {
        .arena = arena,
        .rows = arena_alloc(arena, count * sizeof(*r.rows) + 1),
        .count = count,
    };
    /* Only the deployed declaration may decide that a row is not wanted. */
    enum status status = step_check(c, diag);

    failure_set(&r.failure, true, "late",
                "the row appeared after its position had been passed; retry it "
                "to apply it out of order, and set or raise the source's "
                "`settle` if this recurs");
    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        r.rows[i].position = positions[i];
        status = source_read_one(source_of(c->topic), &c->options.filter,
                                 positions[i], arena, &r.rows[i].message,
                                 &r.rows[i].wanted, diag);
    }
    if (status == STATUS_OK)
        status = transaction_begin(c, done, &lock, diag);
    if (status != STATUS_OK || !*done)
        return status;
    status = record(c, &r, diag);
    if (status == STATUS_OK && expired > 0)
        status = holes_clear(&owner, expired, diag);
    if (status == STATUS_OK)
        status = transaction_commit(c, false, diag);
    db_rollback(c->env->db);
    if (status == STATUS_OK)
        entries_report(c);
    c->batch.nentries = 0;
    return status;
}

/* --- searching ------------------------------------------------------------ */

static enum status start_search(struct consumer *c, struct late_watch *w,
                                struct arena *arena, bool *worked,
                                struct diag *diag)
{
    const struct hole_owner owner = owner_of(c);
    const int64_t now = clock_monotonic();
    const int64_t oldest = consumer_clock(c->env) - HOLE_KEEP_US;
    struct event_hole *ranges;
    struct hole *holes = NULL;
    size_t count = 0, nranges = 0;
    enum status status = pending_commit_wait(c->env->pending_commit, worked,
                                             diag);

    if (status == STATUS_OK)
        status = holes_read(&owner, HOLES_MAX + 1, arena, &holes, &count, diag);
    if (status != STATUS_OK)
        return status;
    ranges = arena_alloc(arena, count * sizeof(*ranges) + 1);
    w->expired = 0;
    for (size_t i = 0; i < count; i++) {
        const struct event_hole *range = &holes[i].range;

        if (w->expired == 0 && (i == HOLES_MAX || holes[i].passed_at < oldest))
            w->expired = range->first;
        if (i == 0 || range->first != ranges[nranges - 1].first ||
            range->last != ranges[nranges - 1].last)
            ranges[nranges++] = *range;
    }
    w->due_at = now + PAUSE_US + (int64_t)count * PAUSE_PER_HOLE_US;
    if (count > 0 && !source_last_state(source_of(c->topic))->indexed)
        w->due_at += PAUSE_UNINDEXED_US;
    if (count == 0)
        w->checked_at = now;
    else if (source_probe_start(source_of(c->topic), c->row.id, ranges,
                                nranges))
        w->began = now;
    else
        w->due_at = now + PAUSE_US / 10;
    return STATUS_OK;
}

static enum status end_search(struct consumer *c, struct late_watch *w,
                              struct arena *arena, bool *worked,
                              struct diag *diag)
{
    const int64_t began = w->began;
    int64_t *positions;
    size_t count;
    bool done = true, more;
    enum source_probe probe = source_probe_take(source_of(c->topic), c->row.id,
                                                arena, &positions, &count);
    enum status status = STATUS_OK;

    if (probe != SOURCE_PROBE_RUNS)
        w->began = 0;
    if (probe != SOURCE_PROBE_DONE)
        return STATUS_OK;
    more = count > SIZE(LATE_BATCH_ROWS);
    if (count > 0 || w->expired > 0)
        status = store_late_rows(c, arena, positions,
                                 more ? SIZE(LATE_BATCH_ROWS) : count,
                                 more ? 0 : w->expired, &done, diag);
    *worked = count > 0;
    if (more)
        w->due_at = 0;
    else if (status == STATUS_OK && done)
        w->checked_at = began;
    return status;
}

enum status late_step(struct consumer *c, struct late_watch *w, bool *worked,
                      struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    enum status status = STATUS_OK;

    if (!late_is_watched(c))
        return STATUS_OK;
    if (w->began == 0 && clock_monotonic() >= w->due_at)
        status = start_search(c, w, &arena, worked, diag);
    if (status == STATUS_OK && w->began != 0 && !*worked)
        status = end_search(c, w, &arena, worked, diag);
    arena_free(&arena);
    return status;
}
