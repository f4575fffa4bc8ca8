#include "engine/recovery/recovery_count.h"

#include "engine/batch/entries.h"
#include "engine/batch/outcome.h"
#include "engine/batch/page_units.h"
#include "engine/core/recorded.h"

#include <limits.h>

static void keep(struct consumer *c, int64_t position, int partition,
                 struct text key, bool unresolved, int failures)
{
    struct consumer_counted *own = &c->recovery.counted;

    own->position = position;
    own->partition = partition;
    own->unresolved = unresolved;
    own->retried = false;
    own->failures = failures;
    buffer_clear(&own->key);
    buffer_append_text(&own->key, key);
}

/* Returns the key under which the attempt is counted. With a key function, the
 * row is keyless and is written for one partition. A page that finds the row
 * copies it to the other partitions. */
static struct text counted_key(struct consumer *c, const struct message *m)
{
    return c->options.own_key ? TEXT_NONE : page_units_key(c, m);
}

static int counted_partition(const struct consumer *c, const struct poll *poll,
                             const struct message *m)
{
    return c->options.own_key ? (int)poll->partitions[0] : m->partition;
}

void recovery_count_keep(struct consumer *c, const struct poll *poll,
                         const struct message *m)
{
    keep(c, m->position, counted_partition(c, poll, m), counted_key(c, m),
         c->options.own_key, 1);
    c->retries.any = true;
}

static void set_reason(struct failure *failure)
{
    failure_unfinished(failure, false);
}

/*
 * Whether the counted attempt applies to the partition. The count of a keyless
 * retry applies to all partitions of this process. Another host that finds a
 * count copies the row to its own partitions and advances past the message, so
 * that copy is the only record of the message there.
 */
static bool counts_for(const struct consumer *c, int partition)
{
    return c->recovery.counted.partition == partition ||
           (c->recovery.counted.unresolved && c->recovery.counted.retried &&
            leases_hold(&c->leases, partition));
}

/* Whether a row is the attempt count that this process wrote. Compares all
 * fields, because another process may have changed the row. */
static bool is_own(const struct consumer *c, int64_t position, int partition,
                   struct text key, bool unresolved, int failures)
{
    const struct consumer_counted *own = &c->recovery.counted;

    return own->position == position && own->unresolved == unresolved &&
           own->failures == failures && counts_for(c, partition) &&
           (unresolved || text_equal(buffer_text(&own->key), key));
}

bool recovery_count_is_own(const struct consumer *c,
                           const struct undelivered_recorded *row)
{
    return row->status == UNDELIVERED_FAILED &&
           is_own(c, row->position, row->partition, row->key, row->unresolved,
                  row->failure_count);
}

bool recovery_count_tries(struct consumer *c, const struct message *m,
                          const struct recorded *recorded)
{
    struct text key = counted_key(c, m);

    for (size_t i = 0; i < recorded->count; i++)
        if (recorded->rows[i].position == m->position &&
            !recorded_counts_page(&recorded->rows[i]))
            return false;
    return c->options.own_key ||
           (key.data != NULL &&
            undelivered_keys_held(&c->held, key) == KEY_FREE);
}

/* --- messages of a page --------------------------------------------------- */

enum status recovery_count_queue(struct consumer *c, const struct poll *poll,
                                 const struct message *m, struct diag *diag)
{
    const struct consumer_env *env = c->env;
    int64_t now = consumer_clock(env);
    struct undelivered_entry *entry = arena_alloc(&c->arena, sizeof(*entry));
    struct failure failure;

    set_reason(&failure);
    *entry = (struct undelivered_entry){
        .message = m,
        .key = counted_key(c, m),
        .partition = counted_partition(c, poll, m),
        .status = UNDELIVERED_FAILED,
        .failure_count = 1,
        .failure = entries_keep_failure(c, &failure),
        .next_retry_at = outcome_retry_at(&c->options.policy.retry, m, 1, now),
        .unresolved = c->options.own_key,
    };
    alias_index_added(&c->aliases, entry, 1);
    return undelivered_record(env->db, env->names, c->row.id, c->source, entry,
                              1, env->ids, now, &c->arena, diag);
}

enum status recovery_count_message(struct consumer *c, const struct poll *poll,
                                   const struct message *m, struct diag *diag)
{
    enum status status = recovery_count_queue(c, poll, m, diag);

    if (status == STATUS_OK)
        status = db_commit(c->env->db, NULL, diag);
    if (status == STATUS_OK)
        recovery_count_keep(c, poll, m);
    return status;
}

/* --- retries -------------------------------------------------------------- */

void recovery_count_flag(const struct consumer *c, struct undelivered_row *row)
{
    /* If the row's reason is an error other than a crash, its counted attempt
     * has already finished. */
    row->counted = failure_class_is(row->class, FAILURE_CRASH) &&
                   is_own(c, row->message.position, row->partition, row->key,
                          row->unresolved, row->failure_count);
}

static const struct undelivered_entry *retry_entry(struct consumer *c,
                                                   int failures)
{
    struct undelivered_entry *entry = arena_alloc(&c->arena, sizeof(*entry));
    struct failure failure;

    set_reason(&failure);
    *entry = (struct undelivered_entry){
        .status = UNDELIVERED_FAILED, /* due immediately */
        .failure_count = failures,
        .failure = entries_keep_failure(c, &failure),
    };
    return entry;
}

/* Counts the attempt in all rows of a keyless message together. */
enum status recovery_count_row(struct consumer *c,
                               const struct undelivered_row *row,
                               struct diag *diag)
{
    const struct consumer_env *env = c->env;
    int64_t position = row->message.position;
    int failures = row->failure_count < INT_MAX ? row->failure_count + 1
                                                : INT_MAX;
    const struct undelivered_entry *entry = retry_entry(c, failures);
    struct undelivered_failed *failed;
    struct undelivered_recorded *rows;
    size_t count = 0, nfailed = 0;
    enum status status = undelivered_recorded(env->db, c->row.id, c->source,
                                              position - 1, position, &c->arena,
                                              &rows, &count, diag);

    if (status != STATUS_OK)
        return status;
    failed = arena_alloc(&c->arena, (count + 1) * sizeof(*failed));
    for (size_t i = 0; i < count; i++)
        if (leases_hold(&c->leases, rows[i].partition) &&
            rows[i].failure_count == row->failure_count &&
            rows[i].unresolved == row->unresolved &&
            (row->unresolved || (rows[i].partition == row->partition &&
                                 text_equal(rows[i].key, row->key))))
            failed[nfailed++] = (struct undelivered_failed){rows[i].id, entry};
    keep(c, position, row->partition, row->key, row->unresolved, failures);
    c->recovery.counted.retried = true;
    return undelivered_fail(env->db, env->names, failed, nfailed, &c->arena,
                            diag);
}

enum status recovery_count_undo_row(struct consumer *c,
                                    const struct undelivered_recorded *rows,
                                    size_t count, struct diag *diag)
{
    const int failures = c->recovery.counted.failures - 1;
    const struct undelivered_entry *entry = retry_entry(c, failures);
    struct undelivered_failed *failed;
    size_t nfailed = 0;

    failed = arena_alloc(&c->arena, (count + 1) * sizeof(*failed));
    for (size_t i = 0; i < count; i++)
        if (recovery_count_is_own(c, &rows[i]) &&
            failure_class_is(rows[i].class, FAILURE_UNFINISHED))
            failed[nfailed++] = (struct undelivered_failed){rows[i].id, entry};
    return undelivered_fail(c->env->db, c->env->names, failed, nfailed,
                            &c->arena, diag);
}
