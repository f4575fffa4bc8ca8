#include "run/host/host_indexes.h"

#include "app/application_steps.h"
#include "app/rebuild/owed_tables.h"
#include "driver/db/db_script_watch.h"
#include "model/sql/sql_words.h"
#include "run/host/host_parts.h"
#include "run/host/index_builder.h"
#include "store/schema/index_build.h"

#include <strings.h>

#define POLL_US CLOCK_SECOND
/* A run until idle that has no other work polls more often. */
#define POLL_ENDING_US (CLOCK_SECOND / 20)

#define RETRY_FIRST_US (CLOCK_SECOND / 10)
#define RETRY_MOST_US  (60 * CLOCK_SECOND)
/* After this many failures in a row, no handler or run waits for indexes. */
#define TRIES 5

struct host_indexes {
    struct host *host;
    bool known;            /* false: `owed` must be read */
    struct owed_list owed; /* only the tables that the user owns */
    struct db_script_watch watch;
    struct index_builder *builder;
    bool waits;                  /* no table was due at the last poll */
    int64_t polled_at, retry_at; /* monotonic */
    int failures;
    struct diag error; /* of the last failure */
    struct backoff backoff;
    struct index_build seen, logged; /* see log_wait */
    int64_t seen_at;                 /* monotonic */
};

/* The readers are looked up only after a timeout, which is rare. */
static bool may_read(void *self, struct text sql)
{
    const struct owed_list *owed = &((struct host_indexes *)self)->owed;

    for (size_t i = 0; i < owed->nreaders; i++)
        if (sql_words_have(sql, owed->readers[i]))
            return true;
    return owed->nreaders == 0;
}

static enum status read_owed(struct host_indexes *own, struct diag *diag)
{
    struct db *db = own->host->app->db;
    struct owed_list *owed = &own->owed;
    enum status status = owed_indexes_list(db, owed, diag);
    size_t kept = 0;

    for (size_t i = 0; i < owed->count; i++)
        if (owed->tables[i].owned)
            owed->tables[kept++] = owed->tables[i];
    owed->count = kept;
    if (status == STATUS_OK && own->watch.excused)
        status = owed_indexes_read_readers(db, owed, diag);
    own->watch.may_read = may_read;
    own->watch.arg = own;
    own->known = status == STATUS_OK;
    own->polled_at = clock_monotonic();
    own->watch.seen &= !own->known || kept > 0;
    own->watch.excuses = own->failures < TRIES;
    db_script_watch(db, kept > 0 ? &own->watch : NULL);
    return status;
}

/* --- when the indexes are due --------------------------------------------- */

static const struct host_consumer *writer_of(const struct host *host,
                                             const struct owed_table *t)
{
    for (size_t i = 0; i < host->nconsumers; i++) {
        const struct declaration *d = host->consumers[i].declared.declaration;

        if (d->kind == DECLARATION_PROJECTION &&
            strcasecmp(d->table, t->name) == 0)
            return &host->consumers[i];
    }
    return NULL;
}

/* Other workers save their progress past irrelevant events only now and then,
 * so this worker's partitions stand for all. */
static bool is_due(const struct host_indexes *own, const struct owed_table *t)
{
    const struct host_consumer *hosted = writer_of(own->host, t);
    const struct consumer *c;

    if (hosted == NULL || own->watch.seen ||
        owed_tables_may_be_queried(own->host->app->script))
        return true;
    c = &hosted->declared.consumer;
    return hosted->stalled || host_shadow_may_switch(hosted) ||
           (hosted->started &&
            (!consumer_runs(c) || consumer_follows(c, t->through)));
}

/* All partitions may belong to hosts that create no indexes. */
static enum status others_have_read(const struct host *host,
                                    const struct owed_table *t, bool *read,
                                    struct diag *diag)
{
    const struct host_consumer *hosted = writer_of(host, t);
    const struct consumer *c = &hosted->declared.consumer;
    struct checkpoint_lock lock;
    struct checkpoints stored;
    enum status status;

    if (!hosted->started || c->leases.count > 0)
        return STATUS_OK;
    checkpoints_init(&stored, host->app->settings->partitions);
    status = checkpoint_read(host->app->db, c->row.id, TOPIC_EVENT_STORE,
                             &stored, &lock, diag);
    *read = status == STATUS_REFUSED ||
            (status == STATUS_OK && checkpoints_lowest(&stored) >= t->through);
    checkpoints_free(&stored);
    return status == STATUS_REFUSED ? STATUS_OK : status;
}

/* --- creating them -------------------------------------------------------- */

static void note_result(struct host_indexes *own, const struct index_result *r)
{
    struct log *log = &own->host->app->log;

    own->polled_at = 0;
    if (r->status == STATUS_OK) {
        log_write(log, LOG_INFO, NULL, "table %s has its indexes", r->table);
        own->failures = 0;
        backoff_reset(&own->backoff);
    } else if (r->status == STATUS_BUSY && r->connected) {
        own->retry_at = clock_monotonic() + RETRY_FIRST_US;
    } else {
        own->error = r->diag;
        own->failures++;
        own->retry_at = clock_monotonic() + backoff_next(&own->backoff);
        (void)diag_wrap(&own->error, "table %s still lacks its indexes",
                        r->table);
        log_write(log, own->failures < TRIES ? LOG_INFO : LOG_WARN, NULL,
                  "%s; the host tries again, and `moontide schema upgrade` "
                  "creates them too",
                  own->error.message);
    }
}

/* If the server allows no second connection, a run that has nothing else to do
 * uses its own. */
static void collect(struct host_indexes *own, bool ending)
{
    struct index_result *r = index_builder_result(own->builder);

    if (r == NULL || (!r->connected && !own->host->env.live && !ending))
        return;
    if (!r->connected && ending)
        r->status = owed_indexes_create(own->host->app->db, r->table,
                                        r->unwanted, &r->diag);
    note_result(own, r);
    index_builder_free(own->builder);
    own->builder = NULL;
}

static void start(struct host_indexes *own, const struct owed_table *t)
{
    struct host *host = own->host;
    struct index_result failure = {.table = t->name};

    failure.status = host_wakeup_open(host, &failure.diag);
    if (failure.status == STATUS_OK)
        failure.status = index_builder_start(
            application_db_options(host->app->settings, 0), t->name,
            owed_tables_unwanted(host->app->script, t->name, &own->owed.arena),
            host_wakeup_send, host, &own->builder, &failure.diag);
    if (failure.status != STATUS_OK)
        note_result(own, &failure);
}

static bool gives_up(const struct host_indexes *own)
{
    return own->failures >= TRIES && !own->host->env.live;
}

static bool same_wait(const struct index_build *a, const struct index_build *b)
{
    return a->session == b->session && strcmp(a->awaited, b->awaited) == 0;
}

/* Every build waits briefly for ordinary transactions, so a wait is logged only
 * if two checks in a row find it. */
static void log_wait(struct host_indexes *own)
{
    struct application *app = own->host->app;
    const struct index_build before = own->seen;

    if (clock_monotonic() - own->seen_at < POLL_US)
        return;
    own->seen_at = clock_monotonic();
    for (size_t i = 0; i < own->owed.count; i++) {
        const char *table = own->owed.tables[i].name;

        own->seen = index_build_find(app->db, table);
        if (own->seen.awaited[0] == '\0')
            continue;
        if (same_wait(&own->seen, &before) &&
            !same_wait(&own->seen, &own->logged)) {
            log_write(&app->log, LOG_INFO, NULL,
                      "the indexes of table %s wait for %s; they are created "
                      "when it has ended",
                      table, own->seen.awaited);
            own->logged = own->seen;
        }
        return;
    }
}

/* `ending`: a run until idle has nothing left to apply. */
static enum status poll(struct host_indexes *own, bool ending,
                        struct diag *diag)
{
    const struct owed_list *owed = &own->owed;
    enum status status = read_owed(own, diag);

    own->waits = true;
    for (size_t n = 0; status == STATUS_OK && n < owed->count; n++) {
        /* The tables take turns, so that one that fails delays no other. */
        const struct owed_table
            *t = &owed->tables[(n + (size_t)own->failures) % owed->count];
        bool due = is_due(own, t);

        if (!due)
            status = ending ? host_lease_others_done(own->host, &due, diag)
                            : others_have_read(own->host, t, &due, diag);
        own->waits &= !due;
        if (status == STATUS_OK && due && !t->busy && own->builder == NULL &&
            !gives_up(own))
            start(own, t);
    }
    if (status == STATUS_OK && (own->builder != NULL || ending))
        log_wait(own);
    return status;
}

/* --- the task ------------------------------------------------------------- */

static enum status open_task(void *self, struct diag *diag)
{
    struct host_indexes *own = self;
    struct application *app = own->host->app;
    enum status status;

    if (own->known || !app->settings->schema_create)
        return STATUS_OK;
    own->backoff = backoff_make(RETRY_FIRST_US, RETRY_MOST_US);
    status = read_owed(own, diag);
    own->waits = true;
    for (size_t i = 0; i < own->owed.count; i++)
        log_write(&app->log, LOG_INFO, NULL,
                  "table %s gets its indexes after the backlog",
                  own->owed.tables[i].name);
    return status;
}

static int64_t due(const void *self, int64_t us)
{
    const struct host_indexes *own = self;
    const struct host *host = own->host;
    int64_t at = own->polled_at +
                 (host->idle && !host->env.live ? POLL_ENDING_US : POLL_US);
    int64_t left;

    if (own->owed.count == 0)
        return us;
    for (size_t i = 0; own->waits && i < own->owed.count; i++)
        if (is_due(own, &own->owed.tables[i]))
            at = 0;
    left = (at > own->retry_at ? at : own->retry_at) - clock_monotonic();
    return left < 0 ? 0 : left < us ? left : us;
}

static enum status step(void *self, enum status status, bool *worked,
                        struct diag *diag)
{
    struct host_indexes *own = self;
    const bool ending = own->host->idle && !*worked && !own->host->env.live;
    const size_t count = own->owed.count;

    if (own->builder != NULL)
        collect(own, ending);
    own->watch.excuses = own->failures < TRIES;
    if (own->known && due(own, 1) == 0)
        status = poll(own, ending, diag);
    /* A side-by-side rebuild may switch now. */
    *worked |= own->owed.count < count;
    return status;
}

static bool is_idle(const void *self)
{
    const struct host_indexes *own = self;

    return own->builder == NULL && (own->owed.count == 0 || gives_up(own));
}

static enum status report(const void *self, struct diag *diag)
{
    const struct host_indexes *own = self;

    if (own->owed.count == 0)
        return STATUS_OK;
    return diag_set(diag, STATUS_BUSY,
                    "%s; run again, or run `moontide schema upgrade`",
                    own->error.message);
}

/* The builder continues during a reload. */
static void close_task(void *self, int64_t timeout_us)
{
    struct host_indexes *own = self;

    own->known = false;
    if (timeout_us != HOST_DISCARDS)
        return;
    for (size_t i = 0; i < own->owed.count; i++)
        log_write(&own->host->app->log, LOG_WARN, NULL,
                  "table %s may still lack its indexes; the next host or "
                  "`moontide schema upgrade` creates them",
                  own->owed.tables[i].name);
    if (own->host->app->db != NULL)
        db_script_watch(own->host->app->db, NULL);
    index_builder_free(own->builder);
    arena_free(&own->owed.arena);
    *own = (struct host_indexes){.host = own->host};
}

static void notify(void *self, enum host_notice notice)
{
    struct host_indexes *own = self;

    if (notice == HOST_ROWS_LOST)
        own->known = false;
    if (notice == HOST_WAKES)
        own->polled_at = own->retry_at = own->failures = 0;
}

const struct host_task host_indexes_task = {
    .size = sizeof(struct host_indexes),
    .stage = HOST_WORKS,
    .open = open_task,
    .step = step,
    .due = due,
    .is_idle = is_idle,
    .report = report,
    .close = close_task,
    .notify = notify,
};

bool host_indexes_are_owed(const struct host *host, const char *table)
{
    const struct host_indexes *own = host_tasks_self(host, &host_indexes_task);

    for (size_t i = 0; table != NULL && i < own->owed.count; i++)
        if (strcasecmp(own->owed.tables[i].name, table) == 0)
            return true;
    return false;
}

bool host_indexes_are_idle(const struct host *host)
{
    return is_idle(host_tasks_self(host, &host_indexes_task));
}
