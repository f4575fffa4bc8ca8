#include "driver/db/mysql/mysql_watch.h"

#include "base/clock.h"
#include "base/memory.h"
#include "driver/db/mysql/mysql_session.h"

#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <sys/socket.h>

#define NEVER MYSQL_WATCH_NEVER
/* Interval between interruptions; a pipeline may hold more slow statements. */
#define REPEAT_US 20000

struct mysql_watch {
    struct mysql_watched watched;
    pthread_t thread;
    pthread_mutex_t lock;
    pthread_cond_t changed;
    struct mysql_wait wait;
    uint64_t changes; /* number of changes to `wait` */
    int64_t due;
    int64_t wakes_at;
    /* The time after which the running probe indicates a hung server, or
     * NEVER. */
    int64_t hung_at;
    bool cuts; /* gives up at `due`, without a probe */
    bool fired;
    bool gave_up;
    bool closing;
};

enum finding { FOUND_UNKNOWN, FOUND_SESSION, FOUND_OTHER_SERVER, FOUND_HUNG };

static bool send_query(MYSQL *handle, const char *text, int64_t timeout_us)
{
    struct pollfd fd = {.fd = mysql_client.socket(handle), .events = POLLIN};

    return mysql_send_query(handle, text, strlen(text)) == 0 &&
           poll(&fd, 1, (int)(timeout_us / 1000)) > 0 &&
           mysql_read_query_result(handle) == 0;
}

/* A quick refusal, such as "too many connections", proves that the server is
 * alive. */
static enum finding probe(const struct mysql_watched *watched, MYSQL **handle)
{
    struct mysql_url url = *watched->url;
    int64_t began = clock_monotonic();
    enum finding finding = FOUND_UNKNOWN;
    MYSQL_RES *result;
    char text[160];

    url.connect_timeout = (unsigned)(watched->probe_timeout_us / CLOCK_SECOND);
    *handle = mysql_connect_plain(&url);
    (void)snprintf(text, sizeof(text),
                   "SELECT 1 FROM DUAL WHERE IS_USED_LOCK('%s') IS NOT NULL",
                   watched->lock);
    if (*handle != NULL &&
        send_query(*handle, watched->lock[0] != '\0' ? text : "SELECT 1",
                   watched->probe_timeout_us) &&
        (result = mysql_store_result(*handle)) != NULL) {
        finding = mysql_num_rows(result) > 0 ? FOUND_SESSION
                                             : FOUND_OTHER_SERVER;
        mysql_free_result(result);
    } else if (clock_monotonic() - began >=
               url.connect_timeout * CLOCK_SECOND * 9 / 10) {
        finding = FOUND_HUNG;
    }
    return finding;
}

static int64_t next_due(const struct mysql_wait *wait, int64_t now)
{
    int64_t due = now + wait->probe_interval_us;

    return wait->interrupt_at > now && wait->interrupt_at < due
               ? wait->interrupt_at
               : due;
}

static void give_up(struct mysql_watch *watch)
{
    watch->gave_up = true;
    watch->due = NEVER;
    (void)shutdown(watch->watched.socket, SHUT_RDWR);
}

/* The library's timeouts are whole seconds. A shorter hang is therefore noticed
 * only when it ends, by whichever thread gets its answer first. */
static void notice_hang(struct mysql_watch *watch)
{
    if (watch->hung_at != NEVER && clock_monotonic() >= watch->hung_at)
        give_up(watch);
}

static void end_wait(struct mysql_watch *watch)
{
    notice_hang(watch);
    watch->hung_at = watch->due = NEVER;
    watch->wait.abandoned = NULL;
    watch->cuts = false;
    watch->changes++;
}

/* The mutex is held during KILL, so that KILL cannot hit a later statement. */
static void act(struct mysql_watch *watch, enum finding finding, MYSQL *handle)
{
    int64_t now = clock_monotonic();
    char text[128];

    watch->due = next_due(&watch->wait, now);
    notice_hang(watch);
    watch->hung_at = NEVER;
    if (finding == FOUND_HUNG || watch->gave_up ||
        (finding == FOUND_OTHER_SERVER && now >= watch->wait.overdue_at)) {
        give_up(watch);
    } else if (finding == FOUND_SESSION && now >= watch->wait.interrupt_at) {
        (void)snprintf(text, sizeof(text), "KILL QUERY IS_USED_LOCK('%s')",
                       watch->watched.lock);
        if (send_query(handle, text, watch->watched.probe_timeout_us)) {
            watch->fired = true;
            watch->due = clock_monotonic() + REPEAT_US;
        }
    }
}

static void check(struct mysql_watch *watch)
{
    uint64_t changes = watch->changes;
    int64_t now = clock_monotonic();
    enum finding finding;
    MYSQL *handle;

    watch->hung_at = now +
                     driver_probe_patience(watch->watched.probe_timeout_us,
                                           watch->wait.deadline, now);
    pthread_mutex_unlock(&watch->lock);
    finding = probe(&watch->watched, &handle);
    pthread_mutex_lock(&watch->lock);
    if (changes == watch->changes)
        act(watch, finding, handle);
    mysql_close(handle);
}

static int64_t next_wake(const struct mysql_watch *watch, int64_t now)
{
    return watch->wait.abandoned != NULL && now + DRIVER_WATCH_US < watch->due
               ? now + DRIVER_WATCH_US
               : watch->due;
}

static void notice_abandoned(struct mysql_watch *watch, int64_t now)
{
    if (watch->wait.abandoned == NULL || !*watch->wait.abandoned)
        return;
    watch->wait.abandoned = NULL;
    watch->due = watch->wait.interrupt_at = now;
}

static void *run(void *arg)
{
    struct mysql_watch *watch = arg;

    pthread_mutex_lock(&watch->lock);
    while (!watch->closing) {
        const int64_t now = clock_monotonic();
        const int64_t wake = next_wake(watch, now);
        const struct timespec until = {wake / CLOCK_SECOND,
                                       wake % CLOCK_SECOND * 1000};

        watch->wakes_at = wake;
        notice_abandoned(watch, now);
        if (watch->due == NEVER)
            pthread_cond_wait(&watch->changed, &watch->lock);
        else if (watch->due > now)
            pthread_cond_timedwait(&watch->changed, &watch->lock, &until);
        else if (watch->cuts)
            give_up(watch);
        else
            check(watch);
    }
    pthread_mutex_unlock(&watch->lock);
    return NULL;
}

static void destroy(struct mysql_watch *watch)
{
    pthread_cond_destroy(&watch->changed);
    pthread_mutex_destroy(&watch->lock);
    mem_free(watch);
}

enum status mysql_watch_open(const struct mysql_watched *watched,
                             struct mysql_watch **watch, struct diag *diag)
{
    struct mysql_watch *made = mem_alloc(sizeof(*made));
    pthread_condattr_t monotonic;
    sigset_t all, before;
    int error;

    made->watched = *watched;
    made->hung_at = made->due = NEVER;
    pthread_mutex_init(&made->lock, NULL);
    pthread_condattr_init(&monotonic);
    pthread_condattr_setclock(&monotonic, CLOCK_MONOTONIC);
    pthread_cond_init(&made->changed, &monotonic);
    pthread_condattr_destroy(&monotonic);
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &before);
    error = pthread_create(&made->thread, NULL, run, made);
    pthread_sigmask(SIG_SETMASK, &before, NULL);
    if (error != 0) {
        destroy(made);
        return diag_set(diag, STATUS_UNAVAILABLE, "cannot start a thread: %s",
                        strerror(error));
    }
    *watch = made;
    return STATUS_OK;
}

void mysql_watch_close(struct mysql_watch *watch)
{
    if (watch == NULL)
        return;
    pthread_mutex_lock(&watch->lock);
    watch->closing = true;
    pthread_cond_signal(&watch->changed);
    pthread_mutex_unlock(&watch->lock);
    pthread_join(watch->thread, NULL);
    destroy(watch);
}

void mysql_watch_arm(struct mysql_watch *watch, const struct mysql_wait *wait,
                     int64_t now)
{
    if (watch == NULL)
        return;
    pthread_mutex_lock(&watch->lock);
    end_wait(watch);
    watch->wait = *wait;
    watch->due = next_due(wait, now);
    watch->fired = false;
    if (next_wake(watch, now) < watch->wakes_at)
        pthread_cond_signal(&watch->changed);
    pthread_mutex_unlock(&watch->lock);
}

void mysql_watch_cut_at(struct mysql_watch *watch, int64_t time)
{
    if (watch == NULL)
        return;
    pthread_mutex_lock(&watch->lock);
    end_wait(watch);
    watch->cuts = true;
    watch->due = time;
    pthread_cond_signal(&watch->changed);
    pthread_mutex_unlock(&watch->lock);
}

bool mysql_watch_disarm(struct mysql_watch *watch)
{
    bool gave_up;

    if (watch == NULL)
        return false;
    pthread_mutex_lock(&watch->lock);
    end_wait(watch);
    gave_up = watch->gave_up;
    pthread_mutex_unlock(&watch->lock);
    return gave_up;
}

static bool read_flag(struct mysql_watch *watch, const bool *flag)
{
    bool value;

    pthread_mutex_lock(&watch->lock);
    notice_hang(watch);
    value = *flag;
    pthread_mutex_unlock(&watch->lock);
    return value;
}

bool mysql_watch_fired(struct mysql_watch *watch)
{
    return watch != NULL && read_flag(watch, &watch->fired);
}

bool mysql_watch_gave_up(struct mysql_watch *watch)
{
    return watch != NULL && read_flag(watch, &watch->gave_up);
}
