#include "store/topic/append_lock.h"

#include "base/clock.h"
#include "driver/db/db_queue_query.h"
#include "sql_statements.h"
#include "store/topic/topic_parts.h"

#include <stdio.h>

#define LASTING_US CLOCK_SECOND
/* A writer that has waited to read the table first looks like a reader, and one
 * whose wait has timed out is not visible at all. Both get this time. */
#define ENDING_MIN_US CLOCK_SECOND
/* A writer that has waited may never append. */
#define ENDING_MAX_US (30 * CLOCK_SECOND)

struct check {
    struct append_lock *lock;
    struct db *db;
    const struct text *tables;
    size_t count;
    const char *positions; /* the counter or sequence; NULL: foreign tables */
    bool held;
    struct arena arena;
};

void append_lock_free(struct append_lock *lock)
{
    buffer_free(&lock->blockers);
    buffer_free(&lock->waiters);
}

static bool has_statement(const struct db *db, enum sql_statement statement)
{
    return catalog_raw(db_dialect(db), statement).data != NULL;
}

/* The connection of a source has no catalog. */
static struct db_sql plain(const struct db *db, enum sql_statement statement)
{
    return db_sql_make(catalog_raw(db_dialect(db), statement), DB_HOST);
}

static bool shows_locks(const struct db *db)
{
    return has_statement(db, SQL_APPEND_BLOCKER);
}

bool append_lock_is_possible(const struct db *db)
{
    return shows_locks(db) || has_statement(db, SQL_APPEND_PROBE_TIMED);
}

/* --- servers that show their locks ---------------------------------------- */

static void keep(struct buffer *list, struct db_rows *row, size_t column)
{
    buffer_clear(list);
    if (!db_is_null(row, column))
        buffer_append_text(list, db_get_text(row, column));
}

static void found(struct check *c, struct text table, const char *holder)
{
    c->held = true;
    (void)snprintf(c->lock->reason, sizeof(c->lock->reason),
                   "%s holds or awaits a lock on table " TEXT_FORMAT, holder,
                   TEXT_ARGS(table));
}

/* Writers may take turns at locking the table. So after the first check, only a
 * blocker that was seen before counts. */
static enum status take_blocker(void *arg, struct db_rows *row,
                                struct diag *diag)
{
    struct check *c = arg;
    char holder[48] = "a prepared transaction";

    (void)diag;
    keep(&c->lock->blockers, row, 3);
    if (c->lock->state != APPEND_LOCK_ABSENT && !db_get_bool(row, 2))
        return STATUS_OK;
    keep(&c->lock->waiters, row, 4);
    if (!db_is_null(row, 1))
        (void)snprintf(holder, sizeof(holder), "the session with pid %lld",
                       (long long)db_get_int64(row, 1));
    found(c, db_get_text(row, 0), holder);
    return STATUS_OK;
}

static enum status find_blocker(struct check *c, struct diag *diag)
{
    const struct db_sql sql = plain(c->db, SQL_APPEND_BLOCKER);
    const struct text before = arena_copy(&c->arena,
                                          buffer_text(&c->lock->blockers));

    buffer_clear(&c->lock->blockers);
    return db_rows_each(
        c->db,
        DB_BIND(&sql, db_texts(c->tables, c->count), db_text_value(before)),
        take_blocker, c, diag);
}

/* --- other servers -------------------------------------------------------- */

static enum status queue_on(struct check *c, enum sql_statement statement,
                            const char *table, int64_t tag, struct diag *diag)
{
    const struct catalog_name fill[] = {
        {names_placeholder(TABLE_EVENT_STORE), table}, {NULL, NULL}};
    struct db_sql *sql = arena_alloc(&c->arena, sizeof(*sql));
    struct buffer text = BUFFER_EMPTY;
    enum status status = catalog_fill(catalog_raw(db_dialect(c->db), statement),
                                      fill, &text, diag);

    if (status == STATUS_OK) {
        *sql = db_sql_make(arena_copy(&c->arena, buffer_text(&text)), DB_HOST);
        status = db_queue_query(c->db, DB_BIND(sql), db_queue_query_int64,
                                arena_alloc(&c->arena, sizeof(int64_t)), tag,
                                diag);
    }
    buffer_free(&text);
    return status;
}

/* The first test does not wait, because it could miss the end of a long lock.
 * Without the privilege, a test for reading still finds the exclusive locks.
 * The last table is the counter, which every host with a saga may update. */
static enum sql_statement probe_of(const struct check *c, size_t table)
{
    if (c->lock->denied && table + 1 < c->count)
        return SQL_LOCKED_TABLE_PROBE;
    return c->lock->state == APPEND_LOCK_ABSENT &&
                   has_statement(c->db, SQL_APPEND_PROBE)
               ? SQL_APPEND_PROBE
               : SQL_APPEND_PROBE_TIMED;
}

static enum status try_tables(struct check *c, struct diag *diag)
{
    int64_t failed = 0;
    enum status status = STATUS_OK;

    for (size_t t = 0; status == STATUS_OK && t < c->count; t++) {
        failed = (int64_t)t;
        status = queue_on(c, probe_of(c, t), c->tables[t].data, failed, diag);
    }
    if (status == STATUS_OK)
        status = db_flush(c->db, &failed, diag);
    db_rollback(c->db);
    /* FAILED is the end of the statement's own time limit. */
    if (status != STATUS_FAILED &&
        (status != STATUS_CONFLICT || !db_is_lock_timeout(diag)))
        return status;
    found(c, c->tables[failed > 0 ? failed : 0], "another session");
    return STATUS_OK;
}

/* --- a check -------------------------------------------------------------- */

static enum status find(struct check *c, struct diag *diag)
{
    if (shows_locks(c->db))
        return c->lock->denied ? STATUS_OK : find_blocker(c, diag);
    return c->positions != NULL ? try_tables(c, diag) : STATUS_OK;
}

/* Sets *served unless a writer that has waited still lacks its position. */
static enum status find_waiters(struct check *c, bool *served,
                                struct diag *diag)
{
    int64_t count = 0;
    bool any;
    enum status status = STATUS_OK;

    if (c->lock->waiters.len > 0) {
        const struct db_sql sql = plain(c->db, SQL_APPEND_WAITERS);

        status = db_query_int64(c->db,
                                DB_BIND(&sql, db_string(c->lock->waiters.data),
                                        db_string(c->positions)),
                                &count, &any, diag);
    } else if (!shows_locks(c->db) && c->positions != NULL) {
        status = queue_on(c, SQL_APPEND_PROBE_COUNTER, c->positions, -1, diag);
        if (status == STATUS_OK)
            status = db_flush(c->db, NULL, diag);
        db_rollback(c->db);
    }
    *served = status == STATUS_OK && count == 0;
    return status == STATUS_CONFLICT ? STATUS_OK : status;
}

static void enter(struct append_lock *lock, enum append_lock_state state)
{
    const int64_t now = clock_monotonic();

    if (lock->state != state) {
        lock->since = now;
        lock->prolonged = false;
    }
    lock->state = state;
    lock->lasts = state == APPEND_LOCK_HELD && now - lock->since >= LASTING_US;
}

static enum status follow(struct check *c, struct diag *diag)
{
    struct append_lock *lock = c->lock;
    const int64_t lasted = clock_monotonic() - lock->since;
    bool served = lasted >= ENDING_MAX_US;
    enum status status = STATUS_OK;

    if (c->held || lock->state == APPEND_LOCK_HELD) {
        enter(lock, c->held ? APPEND_LOCK_HELD : APPEND_LOCK_ENDING);
        return STATUS_OK;
    }
    if (lock->state == APPEND_LOCK_ABSENT || lasted < ENDING_MIN_US)
        return STATUS_OK;
    /* Only the next check shows whether a new blocker lasts. */
    if (lock->blockers.len > 0 && !lock->prolonged) {
        lock->prolonged = true;
        return STATUS_OK;
    }
    if (!served)
        status = find_waiters(c, &served, diag);
    if (served)
        enter(lock, APPEND_LOCK_ABSENT);
    return status;
}

static enum status run(struct check *c, struct diag *diag)
{
    enum status status = find(c, diag);

    if (status == STATUS_PERMANENT && diag->denied && !c->lock->denied) {
        c->lock->denied = true;
        status = find(c, diag);
    }
    if (status == STATUS_OK)
        status = follow(c, diag);
    arena_free(&c->arena);
    return status;
}

enum status append_lock_check(struct append_lock *lock, struct db *db,
                              const struct names *names,
                              const struct topic *topic,
                              const struct event_filter *filter,
                              struct diag *diag)
{
    struct check c = {.lock = lock,
                      .db = db,
                      .positions = names->table[topic->kind->positions],
                      .arena = ARENA_EMPTY};
    struct text *tables = arena_alloc(&c.arena,
                                      (topic->ntables + 1) * sizeof(*tables));

    for (size_t t = 0; t < topic->ntables; t++) {
        bool wanted = filter->naggregates == 0;

        for (size_t i = 0; !wanted && i < filter->naggregates; i++)
            wanted = topic_table_of(topic, filter->aggregates[i]) == t;
        if (wanted)
            tables[c.count++] = text_of(topic->tables[t].name);
    }
    tables[c.count++] = text_of(c.positions);
    c.tables = tables;
    return run(&c, diag);
}

enum status append_lock_check_foreign(struct append_lock *lock, struct db *db,
                                      const struct text *tables, size_t count,
                                      struct diag *diag)
{
    struct check c = {lock, db, tables, count, .arena = ARENA_EMPTY};

    return run(&c, diag);
}

void append_lock_met(struct append_lock *lock)
{
    enter(lock, APPEND_LOCK_HELD);
    lock->lasts = false;
}

void append_lock_log(const struct log *log, const struct log_about *about,
                     const char *reason, bool *logged)
{
    if (reason != NULL && !*logged)
        log_write(log, LOG_WARN, about,
                  "deadlines wait, because replies cannot be appended: %s",
                  reason);
    if (reason == NULL && *logged)
        log_write(log, LOG_INFO, about,
                  "deadlines fire again, because the lock has ended");
    *logged = reason != NULL;
}
