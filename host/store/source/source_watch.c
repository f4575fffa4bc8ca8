#include "store/source/source_watch.h"

#include "base/clock.h"
#include "base/hash.h"
#include "base/memory.h"
#include "driver/db/url.h"

#include <pthread.h>
#include <stdatomic.h>

/* One locked or slow store must not delay the others for long. */
#define QUERY_LIMIT_US (2 * CLOCK_SECOND)

struct source_watched {
    struct source_watch *watch;
    struct source_watched *next;
    int64_t number;
    struct buffer sql;
    uint64_t first, last; /* hashes of its rows */
    bool doubtful;        /* a query has failed */
};

struct source_watch {
    struct db_options options;
    char *url;
    atomic_int holders;
    _Atomic int64_t joined;
    pthread_mutex_t mutex; /* guards the remaining fields and all members */
    struct db *db;         /* NULL: closed */
    struct source_watched *members;
    int64_t ran_at; /* monotonic start of the last query */
    struct buffer sql;
};

struct source_watch *source_watch_new(const struct source_place *place)
{
    struct source_watch *w = mem_alloc(sizeof(*w));

    w->url = mem_copy_text(place->url, strlen(place->url));
    w->options = (struct db_options){.url = w->url,
                                     .busy_timeout = DB_LEAST_BUSY_US,
                                     .read_only = true,
                                     .foreign = true,
                                     .no_prepare = place->no_prepare,
                                     .renewal = place->renewal};
    w->holders = 1;
    pthread_mutex_init(&w->mutex, NULL);
    return w;
}

bool source_watch_reaches(const struct source_watch *w,
                          const struct source_place *place)
{
    return db_url_same_but_schema(w->url, place->url);
}

void source_watch_hold(struct source_watch *w)
{
    if (w != NULL)
        w->holders++;
}

void source_watch_release(struct source_watch *w)
{
    if (w == NULL || --w->holders > 0)
        return;
    pthread_mutex_destroy(&w->mutex);
    buffer_free(&w->sql);
    mem_free(w->url);
    mem_free(w);
}

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct source_watch *w = arg;
    const int64_t cells[] = {db_get_int64(row, 0), db_get_int64(row, 1),
                             db_get_int64(row, 2)};

    (void)diag;
    for (struct source_watched *m = w->members; m != NULL; m = m->next)
        if (m->number == cells[0])
            m->last += hash_fnv1a64(
                (struct text){(const char *)cells, sizeof(cells)});
    return STATUS_OK;
}

/* Reads one member, or all if `only` is NULL. */
static void run(struct source_watch *w, const struct source_watched *only)
{
    struct diag ignored; /* each feed finds its own error */
    struct db_sql sql;
    enum status status = w->db == NULL ? db_open(&w->options, &w->db, &ignored)
                                       : STATUS_OK;

    buffer_clear(&w->sql);
    for (struct source_watched *m = w->members; m != NULL; m = m->next) {
        if (m->doubtful || (only != NULL && m != only))
            continue;
        buffer_printf(&w->sql, "%s%s", w->sql.len > 0 ? " UNION ALL " : "",
                      m->sql.data);
        m->last = 0;
    }
    sql = db_sql_make(buffer_text(&w->sql), DB_HOST);
    if (status == STATUS_OK) {
        db_deadline(w->db, clock_monotonic() + QUERY_LIMIT_US);
        status = db_rows_each(w->db, DB_BIND(&sql), take_row, w, &ignored);
    }
    if (status == STATUS_OK)
        return;
    db_close(w->db);
    w->db = NULL;
    for (struct source_watched *m = w->members; m != NULL; m = m->next)
        m->doubtful = true;
}

static enum status take_name(void *sql, const struct text *cells,
                             struct diag *diag)
{
    (void)diag;
    buffer_append_text(sql, cells[0]);
    return STATUS_OK;
}

/* The watch's connection has another default schema. */
static bool add_table(struct buffer *sql, struct source_table *table,
                      const char *name)
{
    struct diag ignored;
    bool found = true;

    buffer_append_string(sql, " FROM ");
    if (source_table_has(table, SOURCE_QUERY_QUALIFIED))
        found = source_table_ask(table, SOURCE_QUERY_QUALIFIED,
                                 (struct db_value[]){db_string(name)}, 1,
                                 take_name, sql, &ignored) == STATUS_OK;
    else
        buffer_append_string(sql, name);
    buffer_append_string(sql, " t");
    return found;
}

/* Covers every value from which source_mark_poll derives the state. */
static bool describe(struct source_watched *m, struct source_table *table)
{
    const long long number = m->number;
    bool found;

    buffer_printf(&m->sql, "SELECT %lld, t.high_water_mark, t.topic_start",
                  number);
    found = add_table(&m->sql, table, table->marks);
    if (table->counter != NULL) {
        buffer_printf(&m->sql, " UNION ALL SELECT %lld, t.val, -1", number);
        found &= add_table(&m->sql, table, table->counter);
    }
    for (size_t i = 0; i < table->nparts; i++) {
        buffer_printf(&m->sql,
                      " UNION ALL SELECT %lld, COALESCE(MAX(%s), 0), -2",
                      number, table->parts[i].content[SOURCE_POSITION]);
        found &= add_table(&m->sql, table, table->parts[i].name);
    }
    return found;
}

struct source_watched *source_watch_join(struct source_watch *w,
                                         struct source_table *table)
{
    struct source_watched *m = mem_alloc(sizeof(*m));

    m->watch = w;
    m->number = ++w->joined;
    m->doubtful = !describe(m, table);
    pthread_mutex_lock(&w->mutex);
    m->next = w->members;
    w->members = m;
    if (!m->doubtful)
        run(w, m);
    m->first = m->last;
    pthread_mutex_unlock(&w->mutex);
    return m;
}

void source_watch_leave(struct source_watched *m)
{
    struct source_watched **at;
    struct source_watch *w;

    if (m == NULL)
        return;
    w = m->watch;
    pthread_mutex_lock(&w->mutex);
    for (at = &w->members; *at != m; at = &(*at)->next)
        continue;
    *at = m->next;
    if (w->members == NULL) {
        db_close(w->db);
        w->db = NULL;
    }
    pthread_mutex_unlock(&w->mutex);
    buffer_free(&m->sql);
    mem_free(m);
}

bool source_watch_is_quiet(struct source_watched *m, int64_t since)
{
    struct source_watch *w = m->watch;
    bool quiet;

    pthread_mutex_lock(&w->mutex);
    if (!m->doubtful && w->ran_at < since) {
        w->ran_at = clock_monotonic();
        run(w, NULL);
    }
    quiet = !m->doubtful && m->last == m->first;
    pthread_mutex_unlock(&w->mutex);
    return quiet;
}
