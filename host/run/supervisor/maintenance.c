#include "run/supervisor/maintenance.h"

#include "app/application.h"
#include "app/declared_consumer.h"
#include "app/release_load.h"
#include "base/backoff.h"
#include "base/memory.h"
#include "engine/partition/instance.h"
#include "engine/rows/worker_row.h"
#include "run/upkeep/cleanup.h"
#include "run/upkeep/compactor.h"
#include "run/upkeep/mark_keeper.h"
#include "run/upkeep/wake.h"
#include "run/upkeep/wal_growth_watch.h"
#include "store/schema/schema_guard.h"
#include "store/topic/notify.h"

#include <errno.h>
#include <poll.h>
#include <pthread.h>
#include <sys/eventfd.h>
#include <unistd.h>

#define RETRY_FIRST_US (CLOCK_SECOND / 20)
#define RETRY_CAP_US   (5 * CLOCK_SECOND)

#define WAKE_GAP_US (CLOCK_SECOND / 1000)

struct dead_list {
    struct dead_worker *items;
    size_t count;
};

struct maintenance {
    const struct settings *settings; /* constant while the thread runs */
    bool quiet;                      /* constant while the thread runs */
    struct maintenance_events events;
    const char *id;  /* the host's; it owns the leases of the marks */
    uv_async_t wake; /* lets the thread wake the loop */
    uv_thread_t thread;

    /* Protected by the mutex: the loop's requests and the thread's results. */
    int asked; /* eventfd that signals a new request */
    pthread_mutex_t mutex;
    char (*kept_alive)[UUID_TEXT_LEN + 1];
    size_t nkept_alive;
    int64_t kept_alive_at; /* monotonic */
    int64_t beaten_at;     /* monotonic time of the last written heartbeat */
    struct dead_list dead;
    bool stop;
    bool expects;   /* see maintenance_expect_messages */
    unsigned moved; /* marks that advanced; the loop is not yet notified */
    bool ended;

    /* Used only by the thread, until it has ended. */
    struct diag refusal; /* OK, unless the schema excludes this program */
    struct application app;
    struct wake *hearing; /* notifications of appended events */
    bool connected;
    bool logged; /* the current outage has been logged */
    struct backoff backoff;
    struct mark_keeper marks;
    struct wal_growth_watch wal_growth;
    struct cleanup cleanup;
    struct compactor compactor;
    int64_t beat_at;    /* monotonic time of the next heartbeat */
    int64_t blocked_at; /* monotonic end of the backoff; 0: none */
};

/* --- requests from the loop ----------------------------------------------- */

int64_t maintenance_keep_alive(struct maintenance *maintenance,
                               const char *const *ids, size_t count)
{
    int64_t beaten_at;

    pthread_mutex_lock(&maintenance->mutex);
    if (count > maintenance->nkept_alive)
        maintenance->kept_alive = mem_grow(maintenance->kept_alive, count,
                                           sizeof(*maintenance->kept_alive));
    for (size_t i = 0; i < count; i++)
        memcpy(maintenance->kept_alive[i], ids[i],
               sizeof(maintenance->kept_alive[i]));
    maintenance->nkept_alive = count;
    maintenance->kept_alive_at = clock_monotonic();
    beaten_at = maintenance->beaten_at;
    pthread_mutex_unlock(&maintenance->mutex);
    return beaten_at;
}

static void ask(struct maintenance *maintenance)
{
    const uint64_t one = 1;
    ssize_t written = write(maintenance->asked, &one, sizeof(one));

    /* The write fails only if the eventfd is full, and it is then already
     * signalled. */
    (void)written;
}

void maintenance_record_exit(struct maintenance *maintenance,
                             const struct dead_worker *dead)
{
    struct dead_list *list = &maintenance->dead;

    pthread_mutex_lock(&maintenance->mutex);
    list->items = mem_grow(list->items, list->count + 1, sizeof(*list->items));
    list->items[list->count++] = *dead;
    pthread_mutex_unlock(&maintenance->mutex);
    ask(maintenance);
}

bool maintenance_exits_pending(struct maintenance *maintenance)
{
    bool pending;

    pthread_mutex_lock(&maintenance->mutex);
    pending = maintenance->dead.count > 0;
    pthread_mutex_unlock(&maintenance->mutex);
    return pending;
}

void maintenance_set_consumers(struct maintenance *maintenance, size_t count)
{
    mark_keeper_set_consumers(&maintenance->marks, count);
}

void maintenance_expect_messages(struct maintenance *maintenance)
{
    pthread_mutex_lock(&maintenance->mutex);
    maintenance->expects = true;
    pthread_mutex_unlock(&maintenance->mutex);
    ask(maintenance);
}

int64_t maintenance_wake_gap(const struct maintenance *maintenance)
{
    const int64_t gather = mark_keeper_gather(&maintenance->marks);

    return gather > WAKE_GAP_US ? gather : WAKE_GAP_US;
}

void maintenance_stop(struct maintenance *maintenance)
{
    pthread_mutex_lock(&maintenance->mutex);
    maintenance->stop = true;
    pthread_mutex_unlock(&maintenance->mutex);
    ask(maintenance);
}

/* --- notifications to the loop -------------------------------------------- */

static void on_closed(uv_handle_t *handle)
{
    struct maintenance *maintenance = handle->data;
    const struct diag *refusal = &maintenance->refusal;

    maintenance->events.ended(maintenance->events.arg,
                              refusal->status != STATUS_OK ? refusal : NULL);
}

static void on_wake(uv_async_t *wake)
{
    struct maintenance *maintenance = wake->data;
    unsigned moved;
    bool ended;

    pthread_mutex_lock(&maintenance->mutex);
    moved = maintenance->moved;
    ended = maintenance->ended;
    maintenance->moved = 0;
    pthread_mutex_unlock(&maintenance->mutex);
    if (moved != 0)
        maintenance->events.moved(maintenance->events.arg, moved);
    if (!ended)
        return;
    (void)uv_thread_join(&maintenance->thread);
    uv_close((uv_handle_t *)wake, on_closed);
}

static void tell_loop(struct maintenance *maintenance, unsigned moved,
                      bool ended)
{
    pthread_mutex_lock(&maintenance->mutex);
    maintenance->moved |= moved;
    maintenance->ended |= ended;
    pthread_mutex_unlock(&maintenance->mutex);
    (void)uv_async_send(&maintenance->wake);
}

/* --- the thread's work --------------------------------------------------- */

static enum status connect_now(struct maintenance *maintenance,
                               struct diag *diag)
{
    struct application *app = &maintenance->app;
    enum status status;

    mark_keeper_forget(&maintenance->marks);
    cleanup_forget(&maintenance->cleanup);
    compactor_forget(&maintenance->compactor);
    if (app->db != NULL) {
        status = db_reopen(app->db, diag);
        if (status == STATUS_OK || backoff_helps(status))
            return status;
        /* The file was replaced. The workers have restarted with the new one.
         */
        application_close(app);
    }
    return application_open(maintenance->settings, APPLICATION_ROWS, app, diag);
}

static enum status connect_once(struct maintenance *maintenance,
                                struct diag *diag)
{
    struct application *app = &maintenance->app;
    enum status status;

    if (maintenance->connected)
        return STATUS_OK;
    status = connect_now(maintenance, diag);
    if (maintenance->quiet && app->log.level < LOG_WARN)
        app->log.level = LOG_WARN;
    maintenance->connected = status == STATUS_OK;
    if (status == STATUS_OK && maintenance->hearing == NULL)
        maintenance->hearing = wake_open(maintenance->settings,
                                         notify_channel(app->db), &app->log);
    return status;
}

static enum status beat(struct maintenance *maintenance, struct diag *diag)
{
    int64_t heartbeat = maintenance->settings->lease_heartbeat_us;
    int64_t refreshed;
    const char **ids;
    char(*copy)[UUID_TEXT_LEN + 1];
    size_t count;
    int64_t began = clock_monotonic();
    enum status status;

    pthread_mutex_lock(&maintenance->mutex);
    count = maintenance->nkept_alive;
    if (clock_monotonic() - maintenance->kept_alive_at > heartbeat)
        count = 0;
    copy = mem_alloc(count * sizeof(*copy) + 1);
    if (count > 0)
        memcpy(copy, maintenance->kept_alive, count * sizeof(*copy));
    pthread_mutex_unlock(&maintenance->mutex);

    ids = mem_alloc(count * sizeof(*ids) + 1);
    for (size_t i = 0; i < count; i++)
        ids[i] = copy[i];
    /* Even without live workers, a heartbeat checks the schema. */
    status = instance_refresh(maintenance->app.db, ids, count,
                              maintenance->settings->lease_duration_us,
                              &refreshed, diag);
    mem_free(ids);
    mem_free(copy);
    if (status != STATUS_OK)
        return status;
    maintenance->beat_at = clock_monotonic() + heartbeat;
    pthread_mutex_lock(&maintenance->mutex);
    maintenance->beaten_at = began;
    pthread_mutex_unlock(&maintenance->mutex);
    return STATUS_OK;
}

static void on_moved(void *maintenance, unsigned marks)
{
    tell_loop(maintenance, marks, false);
}

/* Runs before the dead worker's leases are released, so that no other worker
 * repeats the attempt uncounted. A permanent error is only logged, because it
 * must not block the records of other exits. */
static enum status count_attempt(struct maintenance *maintenance,
                                 const struct dead_worker *dead,
                                 struct diag *diag)
{
    const struct consumer_env env = declared_consumer_env(&maintenance->app);
    bool recorded;
    enum status status;

    if (!dead->has_attempt)
        return STATUS_OK;
    status = crash_record_attempt(&env, dead->instance, &dead->attempt,
                                  &dead->end, &recorded, diag);
    if (status == STATUS_OK || backoff_helps(status))
        return status;
    log_write(&maintenance->app.log, LOG_ERROR,
              &(struct log_about){.consumer = dead->attempt.name,
                                  .topic = dead->attempt.source,
                                  .position = dead->attempt.position},
              "the attempt of worker %d could not be counted: %s", dead->number,
              diag->message);
    return STATUS_OK;
}

/* Without a row, other hosts would take this host's release for abandoned. */
static enum status keep_row(struct maintenance *maintenance, const char *id,
                            struct diag *diag)
{
    struct db *db = maintenance->app.db;
    int64_t now = 0;
    enum status status = db_begin(db, diag);

    if (status == STATUS_OK)
        status = db_now(db, &now, diag);
    if (status == STATUS_OK)
        status = worker_row_linger(
            db, id, now + maintenance->settings->lease_duration_us, diag);
    return db_end(db, status, diag);
}

static enum status record_exit(struct maintenance *maintenance,
                               const struct dead_worker *dead,
                               struct diag *diag)
{
    const char *id = dead->instance;
    enum status status = count_attempt(maintenance, dead, diag);

    if (status == STATUS_OK)
        status = keep_row(maintenance, id, diag);
    return status == STATUS_OK ? instance_end(maintenance->app.db, &id, 1, diag)
                               : status;
}

static enum status record_exits(struct maintenance *maintenance,
                                struct diag *diag)
{
    struct dead_worker dead;
    enum status status = STATUS_OK;
    bool found = true;

    while (found && status == STATUS_OK) {
        pthread_mutex_lock(&maintenance->mutex);
        found = maintenance->dead.count > 0;
        if (found)
            dead = maintenance->dead.items[0];
        pthread_mutex_unlock(&maintenance->mutex);
        if (!found)
            break;
        status = record_exit(maintenance, &dead, diag);
        if (backoff_helps(status))
            break;
        if (status != STATUS_OK)
            log_write(&maintenance->app.log, LOG_ERROR, NULL,
                      "the end of worker %d could not be recorded: %s",
                      dead.number, diag->message);
        status = STATUS_OK;
        pthread_mutex_lock(&maintenance->mutex);
        maintenance->dead.count--;
        memmove(maintenance->dead.items, maintenance->dead.items + 1,
                maintenance->dead.count * sizeof(*maintenance->dead.items));
        pthread_mutex_unlock(&maintenance->mutex);
    }
    return status;
}

static enum status poll_marks(struct maintenance *maintenance, int64_t now,
                              struct diag *diag)
{
    if (now < mark_keeper_due(&maintenance->marks))
        return STATUS_OK;
    return mark_keeper_poll(&maintenance->marks, &maintenance->app, on_moved,
                            maintenance, diag);
}

static enum status work(struct maintenance *maintenance, struct diag *diag)
{
    int64_t now = clock_monotonic();
    enum status status = connect_once(maintenance, diag);

    if (status == STATUS_OK && now >= maintenance->beat_at)
        status = beat(maintenance, diag);
    if (status == STATUS_OK)
        status = record_exits(maintenance, diag);
    if (status == STATUS_OK)
        status = poll_marks(maintenance, now, diag);
    if (status == STATUS_OK)
        wal_growth_watch_poll(&maintenance->wal_growth, &maintenance->app);
    if (status == STATUS_OK)
        status = cleanup_step(&maintenance->cleanup, &maintenance->app, now,
                              false, diag);
    if (status == STATUS_OK &&
        now >= compactor_due(&maintenance->compactor, &maintenance->app, now))
        status = compactor_step(&maintenance->compactor, &maintenance->app, now,
                                diag);
    return status;
}

/* Logs the error once per outage and starts the backoff. Conflicts are normal
 * until they have lasted for the whole backoff. */
static void note_error(struct maintenance *maintenance, const struct diag *diag)
{
    const bool is_error = diag->status != STATUS_CONFLICT ||
                          maintenance->backoff.next_us == RETRY_CAP_US;

    if (!maintenance->logged && is_error)
        log_write(&maintenance->app.log, LOG_ERROR, NULL,
                  "heartbeats and the high-water mark: %s; trying again",
                  diag->message);
    maintenance->logged |= is_error;
    if (diag->status == STATUS_LOST || diag->status == STATUS_UNAVAILABLE)
        maintenance->connected = false;
    maintenance->blocked_at = clock_monotonic() +
                              backoff_next(&maintenance->backoff);
}

static void note_success(struct maintenance *maintenance)
{
    if (maintenance->logged)
        log_write(&maintenance->app.log, LOG_INFO, NULL,
                  "heartbeats and the high-water mark work again");
    maintenance->logged = false;
    maintenance->blocked_at = 0;
    backoff_reset(&maintenance->backoff);
}

/* Monotonic time at which periodic work is next due. */
static int64_t next_due(struct maintenance *maintenance)
{
    int64_t marks = mark_keeper_due(&maintenance->marks);
    int64_t due = maintenance->beat_at < marks ? maintenance->beat_at : marks;
    int64_t compaction;

    if (maintenance->blocked_at != 0)
        return maintenance->blocked_at;
    if (cleanup_has_more(&maintenance->cleanup))
        return 0;
    if (!maintenance->connected)
        return due;
    compaction = compactor_due(&maintenance->compactor, &maintenance->app,
                               clock_monotonic());
    return compaction < due ? compaction : due;
}

static void wait_until(struct maintenance *maintenance, int64_t until)
{
    struct pollfd asked = {.fd = maintenance->asked, .events = POLLIN};
    int64_t left = until - clock_monotonic();
    uint64_t times;

    if (maintenance->hearing == NULL)
        (void)poll(&asked, 1, left > 0 ? (int)(left / 1000) + 1 : 0);
    else if (wake_wait(maintenance->hearing, maintenance->asked, left))
        mark_keeper_notified(&maintenance->marks);
    (void)!read(maintenance->asked, &times, sizeof(times));
}

/* Waits until work is due or requested. Returns false if the thread must
 * stop. */
static bool wait_for_work(struct maintenance *maintenance)
{
    for (;;) {
        int64_t until;
        bool stop, due, over;

        pthread_mutex_lock(&maintenance->mutex);
        if (maintenance->expects)
            mark_keeper_expect(&maintenance->marks);
        maintenance->expects = false;
        stop = maintenance->stop;
        due = maintenance->dead.count > 0 && maintenance->blocked_at == 0;
        pthread_mutex_unlock(&maintenance->mutex);
        if (stop || due)
            return !stop;
        until = next_due(maintenance);
        /* consume pending notifications even if work is already due */
        over = clock_monotonic() >= until;
        wait_until(maintenance, until);
        if (over)
            return true;
    }
}

/* A worker that was replaced or killed has left its row. */
static enum status delete_rows(struct maintenance *maintenance,
                               struct diag *diag)
{
    const struct releases all = releases_of(&maintenance->app);
    struct arena arena = ARENA_EMPTY;
    struct worker_rows rows = {.count = 0};
    enum status status = db_begin(all.db, diag);

    if (status == STATUS_OK)
        status = worker_row_list(&all, &arena, &rows, diag);
    WORKER_EACH (w, &rows) {
        if (status == STATUS_OK && strcmp(w->host, maintenance->id) == 0)
            status = worker_row_delete(all.db, w->instance, diag);
    }
    arena_free(&arena);
    return db_end(all.db, status, diag);
}

/* Tries only once, so that an outage cannot delay the shutdown. */
static void leave(struct maintenance *maintenance)
{
    struct diag diag;

    if (connect_once(maintenance, &diag) == STATUS_OK &&
        record_exits(maintenance, &diag) != STATUS_OK)
        log_write(&maintenance->app.log, LOG_WARN, NULL,
                  "the end of a worker could not be recorded, so its leases "
                  "are left to expire: %s",
                  diag.message);
    if (maintenance->connected && delete_rows(maintenance, &diag) != STATUS_OK)
        log_write(&maintenance->app.log, LOG_WARN, NULL,
                  "the end of the host could not be recorded: %s",
                  diag.message);
    if (maintenance->connected)
        (void)!high_water_mark_leave(maintenance->app.db, maintenance->id,
                                     NULL);
}

static void run(void *arg)
{
    struct maintenance *maintenance = arg;
    struct diag diag;

    while (wait_for_work(maintenance)) {
        if (work(maintenance, &diag) == STATUS_OK) {
            note_success(maintenance);
        } else if (schema_guard_refused(&diag)) {
            maintenance->refusal = diag;
            maintenance->refusal.status = STATUS_REFUSED;
            break;
        } else {
            note_error(maintenance, &diag);
        }
        log_report(&maintenance->app.log, false);
    }
    if (maintenance->refusal.status == STATUS_OK)
        leave(maintenance);
    cleanup_forget(&maintenance->cleanup);
    wake_close(maintenance->hearing);
    compactor_free(&maintenance->compactor);
    application_close(&maintenance->app);
    tell_loop(maintenance, 0, true);
}

/* --- open and close ------------------------------------------------------ */

static void on_abandoned(uv_handle_t *handle)
{
    maintenance_close(handle->data);
}

enum status maintenance_open(uv_loop_t *loop, const struct settings *settings,
                             const char *host_id, bool quiet,
                             const struct maintenance_events *events,
                             struct maintenance **maintenance_out,
                             struct diag *diag)
{
    struct maintenance *maintenance = mem_alloc(sizeof(*maintenance));
    int failure;

    maintenance->settings = settings;
    maintenance->quiet = quiet;
    maintenance->events = *events;
    maintenance->cleanup.scopes = CLEANUP_SHARED;
    maintenance->backoff = backoff_make(RETRY_FIRST_US, RETRY_CAP_US);
    maintenance->id = host_id;
    mark_keeper_init(&maintenance->marks, settings, maintenance->id);
    pthread_mutex_init(&maintenance->mutex, NULL);
    maintenance->asked = eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC);
    failure = maintenance->asked < 0 ? uv_translate_sys_error(errno) : 0;
    if (failure != 0)
        goto fail_wake;
    failure = uv_async_init(loop, &maintenance->wake, on_wake);
    if (failure != 0)
        goto fail_wake;
    maintenance->wake.data = maintenance;
    failure = uv_thread_create(&maintenance->thread, run, maintenance);
    if (failure == 0) {
        *maintenance_out = maintenance;
        return STATUS_OK;
    }
    /* only the loop can close the handle; the callback frees the memory */
    uv_close((uv_handle_t *)&maintenance->wake, on_abandoned);
    return diag_set(diag, STATUS_FAILED, "cannot start a thread: %s",
                    uv_strerror(failure));
fail_wake:
    maintenance_close(maintenance);
    return diag_set(diag, STATUS_FAILED,
                    "cannot monitor the supervisor's thread: %s",
                    uv_strerror(failure));
}

void maintenance_close(struct maintenance *maintenance)
{
    if (maintenance == NULL)
        return;
    if (maintenance->asked >= 0)
        (void)close(maintenance->asked);
    pthread_mutex_destroy(&maintenance->mutex);
    mem_free(maintenance->dead.items);
    mem_free(maintenance->kept_alive);
    mem_free(maintenance);
}
