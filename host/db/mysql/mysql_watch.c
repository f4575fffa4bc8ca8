#include "db/mysql/mysql_watch.h"

#include "base/clock.h"
#include "base/memory.h"
#include "db/mysql/mysql_session.h"

#include <pthread.h>
#include <signal.h>
#include <stdio.h>

#define NEVER     INT64_MAX
#define REPEAT_US 20000 /* a pipeline may hold more slow statements */

struct mysql_watch {
    const struct mysql_url *url;
    char kill[128];
    pthread_t thread;
    pthread_mutex_t lock;
    pthread_cond_t changed;
    int64_t due;
    int64_t wakes_at;
    bool fired;
    bool closing;
};

/* The lock is held during KILL, so that it cannot hit a later statement. */
static void interrupt(struct mysql_watch *watch)
{
    MYSQL *handle;

    pthread_mutex_unlock(&watch->lock);
    handle = mysql_connect_plain(watch->url);
    pthread_mutex_lock(&watch->lock);
    if (watch->due <= clock_monotonic()) {
        bool sent = handle != NULL && mysql_query(handle, watch->kill) == 0;

        watch->fired |= sent;
        watch->due = clock_monotonic() + (sent ? REPEAT_US : CLOCK_SECOND);
    }
    mysql_close(handle);
}

static void *run(void *arg)
{
    struct mysql_watch *watch = arg;

    pthread_mutex_lock(&watch->lock);
    while (!watch->closing) {
        const struct timespec until = {watch->due / CLOCK_SECOND,
                                       watch->due % CLOCK_SECOND * 1000};

        watch->wakes_at = watch->due;
        if (watch->due == NEVER)
            pthread_cond_wait(&watch->changed, &watch->lock);
        else if (watch->due > clock_monotonic())
            pthread_cond_timedwait(&watch->changed, &watch->lock, &until);
        else
            interrupt(watch);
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

enum status mysql_watch_open(const struct mysql_url *url, const char *lock,
                             struct mysql_watch **watch, struct diag *diag)
{
    struct mysql_watch *made = mem_alloc(sizeof(*made));
    pthread_condattr_t monotonic;
    sigset_t all, before;
    int error;

    made->url = url;
    made->due = NEVER;
    (void)snprintf(made->kill, sizeof(made->kill),
                   "KILL QUERY IS_USED_LOCK('%s')", lock);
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

void mysql_watch_arm(struct mysql_watch *watch, int64_t at_us)
{
    if (watch == NULL)
        return;
    pthread_mutex_lock(&watch->lock);
    watch->due = at_us;
    if (at_us != NEVER)
        watch->fired = false;
    if (at_us < watch->wakes_at)
        pthread_cond_signal(&watch->changed);
    pthread_mutex_unlock(&watch->lock);
}

void mysql_watch_disarm(struct mysql_watch *watch)
{
    mysql_watch_arm(watch, NEVER);
}

bool mysql_watch_fired(struct mysql_watch *watch)
{
    bool fired;

    if (watch == NULL)
        return false;
    pthread_mutex_lock(&watch->lock);
    fired = watch->fired;
    pthread_mutex_unlock(&watch->lock);
    return fired;
}
