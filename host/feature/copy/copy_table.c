#include "feature/copy/copy_table.h"

#include "base/backoff.h"
#include "base/map.h"
#include "base/memory.h"

#define BATCH_ROWS  2000
#define BATCH_BYTES (4 << 20)
#define BUCKETS     65536

struct scan;
typedef enum status scan_fn(struct scan *scan, uint64_t hash,
                            struct diag *diag);

struct scan {
    const struct copy_table *table;
    enum copy_side side;
    struct arena *arena;     /* holds the row's texts */
    struct db_value *values; /* receives the row */
    scan_fn *take;           /* may replace the two fields above */
    void *arg;
    struct copy_sum sum;
};

/* Shows the key only, because other values may be private. */
static enum status name_row(const struct copy_table *table,
                            const struct db_value *values, int64_t number,
                            struct diag *diag)
{
    struct buffer key = BUFFER_EMPTY;

    for (size_t i = 0; i < table->count; i++) {
        const struct db_value *v = &values[i];

        if (!table->columns[i].shape[COPY_FROM]->primary ||
            (v->type != DB_INT64 && v->type != DB_TEXT))
            continue;
        buffer_printf(&key, "%s%s = ", key.len > 0 ? ", " : " with ",
                      table->columns[i].shape[COPY_FROM]->name);
        if (v->type == DB_INT64)
            buffer_printf(&key, "%lld", (long long)v->as.integer);
        else
            buffer_printf(&key, "'%.100s'", v->as.text.data);
    }
    if (key.len == 0)
        buffer_printf(&key, " number %lld", (long long)number);
    diag->status = STATUS_INVALID;
    diag_wrap(diag,
              "correct the value, or the column in the target, and copy again: "
              "table %s, row%s",
              table->name[COPY_FROM], key.data);
    buffer_free(&key);
    return STATUS_INVALID;
}

static uint64_t mix(uint64_t x)
{
    x = (x ^ x >> 30) * 0xbf58476d1ce4e5b9U;
    x = (x ^ x >> 27) * 0x94d049bb133111ebU;
    return x ^ x >> 31;
}

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    struct scan *s = arg;
    uint64_t hash = 1;
    bool fits = true;

    for (size_t i = 0; i < s->table->count; i++) {
        struct copy_column *column = &s->table->columns[i];

        if (copy_value_read(column, s->side, row, i, s->arena, &s->values[i],
                            diag) == STATUS_OK)
            hash = mix(hash + i + copy_value_hash(column, &s->values[i]));
        else
            fits = false;
    }
    s->sum.rows++;
    s->sum.hash += hash;
    return fits ? s->take(s, hash, diag)
                : name_row(s->table, s->values, s->sum.rows, diag);
}

/* A person's statement may return any type, and has the caller's deadline. */
static enum status scan(struct scan *s, struct diag *diag)
{
    const struct copy_table *table = s->table;
    struct db *db = table->db[s->side];
    struct buffer text = BUFFER_EMPTY;
    struct db_sql sql;
    enum status status;

    for (size_t i = 0; i < table->count; i++) {
        if (s->side == COPY_FROM)
            table->columns[i].rounded = 0;
        buffer_append_string(&text, i == 0 ? "SELECT " : ", ");
        db_print_name(db, db_shape_stored(table->columns[i].shape[s->side]),
                      &text);
    }
    buffer_append_string(&text, " FROM ");
    db_print_name(db, table->name[s->side], &text);
    sql = db_sql_make(buffer_text(&text), DB_PERSON);
    sql.large = true;
    status = db_rows_each(db, DB_BIND(&sql), take_row, s, diag);
    buffer_free(&text);
    return status == STATUS_PERMANENT
               ? diag_wrap(diag, "table %s", table->name[s->side])
               : status;
}

/* `take` must reset the arena. */
static enum status look(const struct copy_table *table, enum copy_side side,
                        scan_fn *take, void *arg, struct copy_sum *sum,
                        struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct scan s = {.table = table,
                     .side = side,
                     .arena = &arena,
                     .values = mem_alloc(table->count * sizeof(*s.values)),
                     .take = take,
                     .arg = arg};
    enum status status = scan(&s, diag);

    if (sum != NULL)
        *sum = s.sum;
    mem_free(s.values);
    arena_free(&arena);
    return status;
}

enum status copy_table_run(struct db *db, const char *verb, const char *table,
                           int64_t *number, struct diag *diag)
{
    struct buffer text = BUFFER_EMPTY;
    struct db_sql sql;
    enum status status;
    bool found;

    buffer_printf(&text, "%s ", verb);
    db_print_name(db, table, &text);
    sql = db_sql_make(buffer_text(&text), DB_PERSON);
    status = number != NULL
                 ? db_query_int64(db, DB_BIND(&sql), number, &found, diag)
                 : db_execute(db, DB_BIND(&sql), NULL, diag);
    buffer_free(&text);
    return status;
}

/* --- loading -------------------------------------------------------------- */

struct batch {
    struct arena arena;
    struct db_value *values;
    size_t rows, bytes;
    int64_t before; /* the number of earlier rows */
};

/* The target commits one batch while the other is read. */
struct loading {
    const struct copy_table *table;
    struct db_table target;
    const struct copy_progress *progress;
    struct batch batches[2], *open, *sent; /* `sent` may be NULL */
    bool nested; /* in the caller's transaction, a batch has a savepoint */
};

/* Inserts the rows of a failed batch singly, to find the one that fails. */
static enum status blame(const struct loading *l, const struct batch *batch,
                         struct diag *diag)
{
    struct db *db = l->table->db[COPY_TO];
    struct diag why;
    enum status status;

    if (!l->nested)
        db_rollback(db);
    if (backoff_helps(diag->status))
        return diag->status;
    status = l->nested ? db_rollback_to(db, &why) : db_begin(db, &why);
    for (size_t i = 0; status == STATUS_OK && i < batch->rows; i++) {
        const struct db_value *row = &batch->values[i * l->table->count];

        status = db_queue_bulk(db, DB_INSERT, &l->target, row, 1, -1, &why);
        if (status == STATUS_OK)
            status = db_flush(db, NULL, &why);
        if (status != STATUS_OK && !backoff_helps(status)) {
            *diag = why;
            name_row(l->table, row, batch->before + (int64_t)i + 1, diag);
        }
    }
    db_rollback(db);
    return diag->status;
}

static enum status finish_sent(struct loading *l, struct diag *diag)
{
    const struct batch *sent = l->sent;

    l->sent = NULL;
    if (sent == NULL ||
        db_commit_end(l->table->db[COPY_TO], NULL, diag) == STATUS_OK)
        return STATUS_OK;
    return blame(l, sent, diag);
}

/* The first batch also deletes, so a small table is replaced atomically. */
static enum status send_open(struct loading *l, struct diag *diag)
{
    struct db *db = l->table->db[COPY_TO];
    struct batch *batch = l->open;
    enum status status = finish_sent(l, diag);

    if (status == STATUS_OK)
        status = l->nested ? db_savepoint(db, diag) : db_begin(db, diag);
    if (status == STATUS_OK && batch->before == 0)
        status = copy_table_run(db, "DELETE FROM", l->target.name, NULL, diag);
    if (status != STATUS_OK)
        return status;
    if (db_queue_bulk(db, DB_INSERT, &l->target, batch->values, batch->rows, -1,
                      diag) != STATUS_OK ||
        (l->nested ? db_flush(db, NULL, diag) : db_commit_begin(db, diag)) !=
            STATUS_OK)
        return blame(l, batch, diag);
    l->sent = l->nested ? NULL : batch;
    l->open = &l->batches[batch == l->batches];
    arena_reset(&l->open->arena);
    l->open->rows = l->open->bytes = 0;
    l->open->before = batch->before + (int64_t)batch->rows;
    l->progress->show(l->progress->arg, l->table->name[COPY_FROM],
                      l->open->before);
    return l->nested ? db_release(db, diag) : STATUS_OK;
}

static enum status add_row(struct scan *s, uint64_t hash, struct diag *diag)
{
    struct loading *l = s->arg;
    enum status status = STATUS_OK;

    (void)hash;
    for (size_t i = 0; i < s->table->count; i++)
        if (s->values[i].type == DB_TEXT || s->values[i].type == DB_BYTES)
            l->open->bytes += s->values[i].as.text.len;
    if (++l->open->rows == BATCH_ROWS || l->open->bytes >= BATCH_BYTES)
        status = send_open(l, diag);
    s->arena = &l->open->arena;
    s->values = &l->open->values[l->open->rows * s->table->count];
    return status;
}

enum status copy_table_load(struct copy_table *table,
                            const struct copy_progress *progress,
                            struct diag *diag)
{
    struct db_column *columns = mem_alloc(table->count * sizeof(*columns));
    struct loading l = {
        .table = table,
        .target = {table->name[COPY_TO], columns, table->count, DB_PERSON},
        .progress = progress,
        .open = l.batches,
        .nested = db_in_transaction(table->db[COPY_TO])};
    struct scan s = {
        .table = table, .side = COPY_FROM, .take = add_row, .arg = &l};
    struct diag ignored;
    enum status status;

    for (size_t i = 0; i < table->count; i++)
        columns[i] = (struct db_column){
            db_shape_stored(table->columns[i].shape[COPY_TO]),
            table->columns[i].type, DB_SET};
    for (size_t i = 0; i < 2; i++)
        l.batches[i].values = mem_alloc(BATCH_ROWS * table->count *
                                        sizeof(*s.values));
    s.arena = &l.open->arena;
    s.values = l.open->values;
    status = scan(&s, diag);
    if (status == STATUS_OK)
        status = send_open(&l, diag);
    if (status == STATUS_OK)
        status = finish_sent(&l, diag);
    else
        (void)finish_sent(&l, &ignored);
    if (!l.nested)
        db_rollback(table->db[COPY_TO]);
    table->sum = s.sum;
    for (size_t i = 0; i < 2; i++) {
        arena_free(&l.batches[i].arena);
        mem_free(l.batches[i].values);
    }
    mem_free(columns);
    return status;
}

/* --- comparing ------------------------------------------------------------ */

static enum status drop_row(struct scan *s, uint64_t hash, struct diag *diag)
{
    (void)hash, (void)diag;
    arena_reset(s->arena);
    return STATUS_OK;
}

enum status copy_table_sum(const struct copy_table *table, enum copy_side side,
                           struct copy_sum *sum, struct diag *diag)
{
    return look(table, side, drop_row, NULL, sum, diag);
}

/* Narrows a difference to the rows of one bucket, which fit into memory. */
struct search {
    struct copy_sum *buckets; /* the source's, less the target's */
    size_t bucket;
    struct map stored; /* the target's hashes in that bucket */
    struct arena arena;
};

static enum status count_row(struct scan *s, uint64_t hash, struct diag *diag)
{
    struct copy_sum *bucket = &((struct search *)s->arg)
                                   ->buckets[hash % BUCKETS];

    bucket->rows += s->side == COPY_FROM ? 1 : -1;
    bucket->hash += s->side == COPY_FROM ? hash : -hash;
    return drop_row(s, hash, diag);
}

static enum status match_row(struct scan *s, uint64_t hash, struct diag *diag)
{
    struct search *search = s->arg;
    const struct text key = {(const char *)&hash, sizeof(hash)};
    bool added = false;

    if (hash % BUCKETS == search->bucket)
        (void)map_put(&search->stored, arena_copy(&search->arena, key), 0,
                      &added);
    if (!added || s->side == COPY_TO)
        return drop_row(s, hash, diag);
    (void)diag_set(diag, STATUS_INVALID,
                   "the target has changed a value, for "
                   "example by rounding it or in a trigger");
    return name_row(s->table, s->values, s->sum.rows, diag);
}

enum status copy_table_verify(const struct copy_table *table, struct diag *diag)
{
    struct search search = {.stored = MAP_EMPTY};
    struct copy_sum sum;
    enum status status = copy_table_sum(table, COPY_TO, &sum, diag);

    if (status != STATUS_OK ||
        (sum.rows == table->sum.rows && sum.hash == table->sum.hash))
        return status;
    search.buckets = mem_alloc(BUCKETS * sizeof(*search.buckets));
    status = look(table, COPY_FROM, count_row, &search, NULL, diag);
    if (status == STATUS_OK)
        status = look(table, COPY_TO, count_row, &search, NULL, diag);
    while (search.bucket < BUCKETS && (search.buckets[search.bucket].rows < 0 ||
                                       search.buckets[search.bucket].hash == 0))
        search.bucket++;
    if (status == STATUS_OK)
        status = look(table, COPY_TO, match_row, &search, NULL, diag);
    if (status == STATUS_OK)
        status = look(table, COPY_FROM, match_row, &search, NULL, diag);
    mem_free(search.buckets);
    map_free(&search.stored);
    arena_free(&search.arena);
    if (status != STATUS_OK)
        return status;
    return diag_set(
        diag, STATUS_INVALID,
        "table %s has %lld rows in the target instead of %lld: a "
        "trigger or another program writes to it; stop that, and copy again",
        table->name[COPY_TO], (long long)sum.rows, (long long)table->sum.rows);
}
