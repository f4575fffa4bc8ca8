#include "engine/rows/failure_trace.h"

#include "base/hash.h"
#include "base/map.h"
#include "sql_statements.h"

#include <ctype.h>

enum {
    COLUMN_POSITION,
    COLUMN_CONSUMER,
    COLUMN_SOURCE,
    COLUMN_PARTITION,
    COLUMN_KEY_HASH,
    COLUMN_REASON_HASH,
    COLUMN_TRACE,
    COLUMNS,
};

static const struct db_column columns[COLUMNS] = {
    [COLUMN_POSITION] = {"message_position", DB_INT64, DB_KEY},
    [COLUMN_CONSUMER] = {"consumer_id", DB_TEXT, DB_KEY},
    [COLUMN_SOURCE] = {"source_name", DB_TEXT, DB_KEY},
    [COLUMN_PARTITION] = {"partition_no", DB_INT64, DB_KEY},
    [COLUMN_KEY_HASH] = {"key_hash", DB_INT64, DB_KEY},
    [COLUMN_REASON_HASH] = {"reason_hash", DB_INT64, DB_SET},
    [COLUMN_TRACE] = {"stack_trace", DB_TEXT, DB_SET},
};

static const struct {
    enum table_id table;
    enum sql_statement page;
} OWNERS[TRACE_OWNERS] = {
    [TRACE_OF_MESSAGE] = {TABLE_UNDELIVERED, SQL_FAILURE_TRACE_PAGE},
    [TRACE_OF_JOB] = {TABLE_JOBS, SQL_FAILURE_TRACE_JOBS},
    [TRACE_OF_DEADLINE] = {TABLE_SAGA_DEADLINES, SQL_FAILURE_TRACE_DEADLINES},
    [TRACE_OF_INBOX_LETTER] = {TABLE_INBOX_LETTERS, SQL_FAILURE_TRACE_INBOX},
};

static int64_t hash_of(struct text text)
{
    return (int64_t)hash_fnv1a64(text.data != NULL ? text : TEXT_LITERAL(""));
}

/* Hashes "class: file:line", or only the class. The rest of a reason may be
 * personal data, which a hash would let anyone confirm after its erasure. */
static int64_t cause_hash(const char *reason)
{
    const char *class_end = strstr(reason, ": ");
    const char *end = class_end != NULL ? strstr(class_end + 2, ": ") : NULL;
    const char *line = end;

    if (class_end == NULL)
        return 0;
    while (line != NULL && isdigit((unsigned char)line[-1]))
        line--;
    if (line == end || line[-1] != ':')
        end = class_end;
    return hash_of((struct text){reason, (size_t)(end - reason)});
}

static struct db_value position_of(enum trace_owner owner)
{
    return db_integer(-(int64_t)owner);
}

static struct text id_text(const struct uuid *id, struct arena *arena)
{
    char *text = arena_alloc(arena, UUID_TEXT_LEN + 1);

    uuid_format(id, text);
    return text_of(text);
}

/* --- writing -------------------------------------------------------------- */

/* The rows of one upsert. */
struct writing {
    struct db_value *values;
    size_t rows, most;
    struct arena *arena;
};

static bool is_traced(const char *trace)
{
    return trace != NULL && trace[0] != '\0';
}

/* Returns the new row, whose key columns the caller sets. */
static struct db_value *add_row(struct writing *w, const char *reason,
                                const char *trace)
{
    struct db_value *v;

    if (w->values == NULL)
        w->values = arena_alloc(w->arena, w->most * COLUMNS * sizeof(*v));
    v = w->values + w->rows++ * COLUMNS;
    v[COLUMN_REASON_HASH] = db_integer(cause_hash(reason));
    v[COLUMN_TRACE] = db_string(trace);
    return v;
}

static enum status queue(struct db *db, const struct names *names,
                         const struct writing *w, struct diag *diag)
{
    struct db_table *table;

    if (w->rows == 0)
        return STATUS_OK;
    table = arena_alloc(w->arena, sizeof(*table));
    *table = (struct db_table){
        .name = names->table[TABLE_FAILURE_TRACES],
        .columns = columns,
        .ncolumns = COLUMNS,
        .origin = DB_HOST,
    };
    return db_queue_bulk(db, DB_UPSERT, table, w->values, w->rows, -1, diag);
}

enum status failure_trace_write(struct db *db, const struct names *names,
                                const char *consumer_id, const char *source,
                                const struct undelivered_entry *entries,
                                size_t count, struct arena *arena,
                                struct diag *diag)
{
    struct writing w = {.most = count, .arena = arena};

    for (const struct undelivered_entry *e = entries; count > 0; e++, count--) {
        struct db_value *v;

        if (e->failure == NULL || !is_traced(e->failure->trace))
            continue;
        v = add_row(&w, e->failure->reason, e->failure->trace);
        v[COLUMN_POSITION] = db_integer(e->message->position);
        v[COLUMN_CONSUMER] = db_string(consumer_id);
        v[COLUMN_SOURCE] = db_string(source);
        v[COLUMN_PARTITION] = db_integer(e->partition);
        v[COLUMN_KEY_HASH] = db_integer(hash_of(e->key));
    }
    return queue(db, names, &w, diag);
}

enum status failure_trace_write_rows(struct db *db, const struct names *names,
                                     enum trace_owner owner,
                                     const struct failed_row *rows,
                                     size_t count, struct arena *arena,
                                     struct diag *diag)
{
    struct writing w = {.most = count, .arena = arena};

    for (const struct failed_row *row = rows; count > 0; row++, count--) {
        struct db_value *v;

        if (!is_traced(row->trace))
            continue;
        v = add_row(&w, row->reason, row->trace);
        v[COLUMN_POSITION] = position_of(owner);
        v[COLUMN_CONSUMER] = db_text_value(id_text(&row->id, arena));
        v[COLUMN_SOURCE] = db_string("");
        v[COLUMN_PARTITION] = v[COLUMN_KEY_HASH] = db_integer(0);
    }
    return queue(db, names, &w, diag);
}

/* --- reading -------------------------------------------------------------- */

struct wanted {
    const char *reason;
    const char **trace;
};

struct reading {
    struct text *ids;
    struct wanted *wanted;
    size_t count;
    struct map by_id; /* row id -> index in `wanted` */
    struct arena *arena;
};

static void want(struct reading *r, struct text id, const char *reason,
                 const char **trace)
{
    bool added;

    r->ids = arena_grow(r->arena, r->ids, r->count, sizeof(*r->ids));
    r->wanted = arena_grow(r->arena, r->wanted, r->count, sizeof(*r->wanted));
    r->ids[r->count] = id;
    r->wanted[r->count] = (struct wanted){reason, trace};
    map_put(&r->by_id, id, (int64_t)r->count++, &added);
}

static enum status take_trace(void *arg, struct db_rows *row, struct diag *diag)
{
    struct reading *r = arg;
    int64_t at = map_get(&r->by_id, db_get_text(row, 0));

    (void)diag;
    if (at != MAP_ABSENT &&
        db_get_int64(row, 1) == cause_hash(r->wanted[at].reason))
        *r->wanted[at].trace = arena_string(r->arena, db_get_text(row, 2));
    return STATUS_OK;
}

/* Reads the wanted traces, and releases `r`. */
static enum status read_wanted(struct db *db, enum trace_owner owner,
                               struct reading *r, struct diag *diag)
{
    const struct db_value params[] = {db_texts(r->ids, r->count),
                                      position_of(owner)};
    bool of_message = owner == TRACE_OF_MESSAGE;
    enum status status = STATUS_OK;

    if (r->count > 0)
        status = db_rows_each(db,
                              DB_BIND_N(of_message ? SQL_FAILURE_TRACE_READ
                                                   : SQL_FAILURE_TRACE_BY_IDS,
                                        params, of_message ? 1 : 2),
                              take_trace, r, diag);
    map_free(&r->by_id);
    return status;
}

enum status failure_trace_read(struct db *db, struct letters *letters,
                               struct arena *arena, struct diag *diag)
{
    struct reading r = {.by_id = MAP_EMPTY, .arena = arena};

    for (size_t i = 0; i < letters->count; i++) {
        struct letter *l = &letters->items[i];

        for (size_t k = 0; l->reason != NULL && k < l->nrows; k++)
            want(&r, text_of(l->rows[k].id), l->reason, &l->trace);
    }
    return read_wanted(db, TRACE_OF_MESSAGE, &r, diag);
}

enum status failure_trace_read_rows(struct db *db, enum trace_owner owner,
                                    struct failed_row *rows, size_t count,
                                    struct arena *arena, struct diag *diag)
{
    struct reading r = {.by_id = MAP_EMPTY, .arena = arena};

    for (size_t i = 0; i < count; i++)
        if (rows[i].reason != NULL)
            want(&r, id_text(&rows[i].id, arena), rows[i].reason,
                 &rows[i].trace);
    return read_wanted(db, owner, &r, diag);
}

/* --- sweeping ------------------------------------------------------------- */

enum table_id failure_trace_owner_table(enum trace_owner owner)
{
    return OWNERS[owner].table;
}

static enum status sweep_messages(struct db *db, struct trace_sweep *sweep,
                                  int64_t limit, bool *more, struct diag *diag)
{
    struct db_value params[] = {db_integer(sweep->after_position),
                                db_integer(limit)};
    int64_t through = 0;
    bool found = false;
    enum status status = db_query_int64(
        db, DB_BIND_ALL(OWNERS[sweep->owner].page, params), &through, &found,
        diag);

    params[1] = db_integer(through);
    *more = through > 0;
    if (status == STATUS_OK && *more)
        status = db_execute(db, DB_BIND_ALL(SQL_FAILURE_TRACE_SWEEP, params),
                            NULL, diag);
    if (status == STATUS_OK)
        sweep->after_position = through;
    return status;
}

struct page {
    struct arena arena;
    struct uuid last;
    int64_t seen;
    struct text *unused;
    size_t nunused;
};

static enum status take_unused(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct page *page = arg;

    (void)diag;
    page->seen++;
    page->last = db_get_uuid(row, 0);
    if (db_get_int64(row, 1) != 0) {
        page->unused = arena_grow(&page->arena, page->unused, page->nunused,
                                  sizeof(*page->unused));
        page->unused[page->nunused++] = id_text(&page->last, &page->arena);
    }
    return STATUS_OK;
}

/* Reads before it deletes, because a DELETE with a subquery can wait for the
 * row of a running job. */
static enum status sweep_rows(struct db *db, struct trace_sweep *sweep,
                              int64_t limit, bool *more, struct diag *diag)
{
    struct db_value params[] = {db_uuid(sweep->after_id),
                                position_of(sweep->owner), db_integer(limit)};
    struct page page = {.arena = ARENA_EMPTY};
    enum status status = db_rows_each(
        db, DB_BIND_ALL(OWNERS[sweep->owner].page, params), take_unused, &page,
        diag);

    params[0] = db_texts(page.unused, page.nunused);
    *more = page.seen == limit;
    if (status == STATUS_OK && page.nunused > 0)
        status = db_execute(db, DB_BIND_N(SQL_FAILURE_TRACE_DELETE, params, 2),
                            NULL, diag);
    if (status == STATUS_OK)
        sweep->after_id = page.last;
    arena_free(&page.arena);
    return status;
}

enum status failure_trace_sweep(struct db *db, struct trace_sweep *sweep,
                                int64_t limit, struct diag *diag)
{
    bool more = false;
    enum status status = sweep->owner == TRACE_OF_MESSAGE
                             ? sweep_messages(db, sweep, limit, &more, diag)
                             : sweep_rows(db, sweep, limit, &more, diag);

    if (status == STATUS_OK && !more)
        *sweep = (struct trace_sweep){.owner = sweep->owner + 1};
    return status;
}
