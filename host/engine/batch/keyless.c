#include "engine/batch/keyless.h"

#include "engine/batch/entries.h"
#include "sql_statements.h"

/* Whether this instance will retry the keyless row. */
static bool is_tried_here(const struct consumer *c,
                          const struct undelivered_recorded *row)
{
    return row->unresolved && row->status == UNDELIVERED_FAILED &&
           row->reason.data != NULL && leases_hold(&c->leases, row->partition);
}

/* Ranks two rows of one message. The higher failure count wins, then a known
 * error over a crash, then the later retry time. */
static bool outranks(const struct undelivered_recorded *a,
                     const struct undelivered_recorded *b)
{
    bool unknown_cause = failure_class_is(a->class, FAILURE_CRASH);

    if (a->failure_count != b->failure_count)
        return a->failure_count > b->failure_count;
    if (unknown_cause != failure_class_is(b->class, FAILURE_CRASH))
        return !unknown_cause;
    return a->next_retry_at > b->next_retry_at;
}

static bool says_the_same(const struct undelivered_recorded *a,
                          const struct undelivered_recorded *b)
{
    return a->failure_count == b->failure_count &&
           a->next_retry_at == b->next_retry_at &&
           failure_class_is(a->class, FAILURE_CRASH) ==
               failure_class_is(b->class, FAILURE_CRASH);
}

/* Adds to `differ` the rows of one message that differ from its highest-ranking
 * row. */
static void align_message(struct consumer *c,
                          const struct undelivered_recorded *rows, size_t count,
                          struct undelivered_failed *differ, size_t *ndiffer)
{
    const struct undelivered_recorded *first = NULL;
    struct undelivered_entry *entry;
    struct failure failure;

    for (size_t i = 0; i < count; i++)
        if (is_tried_here(c, &rows[i]) &&
            (first == NULL || outranks(&rows[i], first)))
            first = &rows[i];
    if (first == NULL)
        return;
    failure_restore(&failure, first->class, first->reason, first->trace);
    entry = arena_alloc(&c->arena, sizeof(*entry));
    *entry = (struct undelivered_entry){
        .status = UNDELIVERED_FAILED,
        .failure_count = first->failure_count,
        .failure = entries_keep_failure(c, &failure),
        .next_retry_at = first->next_retry_at,
    };
    for (size_t i = 0; i < count; i++)
        if (is_tried_here(c, &rows[i]) && !says_the_same(&rows[i], first))
            differ[(*ndiffer)++] = (struct undelivered_failed){rows[i].id,
                                                               entry};
}

/* Collects the distinct positions of the keyless rows. `due` is sorted by
 * position. */
static size_t positions_of(const struct undelivered_row *due, size_t count,
                           int64_t *positions)
{
    size_t found = 0;

    for (size_t i = 0; i < count; i++) {
        int64_t position = due[i].message.position;

        if (due[i].unresolved &&
            (found == 0 || positions[found - 1] != position))
            positions[found++] = position;
    }
    return found;
}

enum status keyless_align(struct consumer *c, const struct undelivered_row *due,
                          size_t count, bool *changed, struct diag *diag)
{
    const struct consumer_env *env = c->env;
    int64_t *positions = arena_alloc(&c->arena, count * sizeof(*positions));
    size_t npositions = positions_of(due, count, positions);
    struct undelivered_recorded *rows;
    struct undelivered_failed *differ;
    size_t nrows = 0, ndiffer = 0, end;
    enum status status;

    *changed = false;
    if (npositions == 0)
        return STATUS_OK;
    status = undelivered_keyless(env->db, c->row.id, c->source, positions,
                                 npositions, &c->arena, &rows, &nrows, diag);
    if (status != STATUS_OK)
        return status;
    differ = arena_alloc(&c->arena, nrows * sizeof(*differ));
    for (size_t i = 0; i < nrows; i = end) {
        end = i + 1;
        while (end < nrows && rows[end].position == rows[i].position)
            end++;
        align_message(c, rows + i, end - i, differ, &ndiffer);
    }
    *changed = ndiffer > 0;
    return undelivered_fail(env->db, env->names, differ, ndiffer, &c->arena,
                            diag);
}

struct earlier {
    struct text key;
    int64_t before;
    const struct undelivered_row *due;
    size_t count;
    enum key_hold hold;
};

static bool has_status(struct db_rows *row, enum undelivered_status status)
{
    return text_equal(db_get_text(row, 1),
                      text_of(undelivered_status_word(status)));
}

static enum status take_earlier(void *arg, struct db_rows *row,
                                struct diag *diag)
{
    struct earlier *e = arg;
    const int64_t position = db_get_int64(row, 0);
    const bool keyless = db_get_int64(row, 3) != 0;

    (void)diag;
    if (e->hold != KEY_FREE || position >= e->before || keyless ||
        has_status(row, UNDELIVERED_DEAD_LETTER))
        return STATUS_OK;
    for (size_t i = 0; i < e->count; i++)
        if (e->due[i].message.position == position &&
            text_equal(e->due[i].key, e->key))
            return STATUS_OK;
    e->hold = has_status(row, UNDELIVERED_DEAD_LETTER_KEY) ? KEY_DEAD
                                                           : KEY_WAITS;
    return STATUS_OK;
}

enum status keyless_hold(struct consumer *c, const struct undelivered_row *row,
                         struct text key, const struct undelivered_row *due,
                         size_t count, struct diag *diag)
{
    const struct db_value params[] = {db_string(c->row.id),
                                      db_string(c->source), db_text_value(key),
                                      db_integer(row->partition)};
    struct earlier e = {key, row->message.position, due, count, KEY_FREE};
    enum status status;

    if (c->held_known && undelivered_keys_held(&c->held, key) == KEY_FREE)
        return STATUS_OK;
    status = db_rows_each(c->env->db,
                          DB_BIND_ALL(SQL_UNDELIVERED_KEY_ROWS, params),
                          take_earlier, &e, diag);
    if (status == STATUS_OK && e.hold != KEY_FREE)
        undelivered_keys_hold(&c->batch.newly, key, e.hold);
    return status;
}
