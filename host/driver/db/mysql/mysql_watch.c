#include "driver/db/mysql/mysql_watch.h"

#include "base/clock.h"
#include "base/memory.h"
#include "driver/db/mysql/mysql_session.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>

#define NEVER MYSQL_WATCH_NEVER
/* Interval between interruptions; a pipeline may hold more slow statements. */
#define REPEAT_US 20000
/* After this silence, and again at this interval, the server must show that it
 * is working on the request. */
#define PROOF_US (60 * CLOCK_SECOND)
/* The answer may be on its way, so a missing proof is confirmed after this
 * time. */
#define CONFIRM_US (5 * CLOCK_SECOND)

struct mysql_watch {
    struct mysql_watched watched;
    pthread_t thread;
    pthread_mutex_t lock;
    pthread_cond_t changed;
    struct mysql_wait wait;
    uint64_t changes; /* number of changes to `wait` */
    int64_t proof_at; /* probes ask for the proof from this time on */
    bool unproven;    /* the last probe has found no proof */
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

enum finding {
    FOUND_NOTHING, /* no server answers, and the attempt ends quickly */
    FOUND_HUNG,
    FOUND_REFUSAL, /* such as "too many connections"; the server is alive */
    FOUND_OTHER_SERVER,
    FOUND_SESSION, /* if a proof was asked for, the session is working */
    FOUND_IDLE,
    FOUND_TRANSFER, /* the session waits for the network */
};

static bool send_query(MYSQL *handle, const char *text, int64_t timeout_us)
{
    struct pollfd fd = {.fd = mysql_client.socket(handle), .events = POLLIN};

    return mysql_send_query(handle, text, strlen(text)) == 0 &&
           poll(&fd, 1, (int)(timeout_us / 1000)) > 0 &&
           mysql_read_query_result(handle) == 0;
}

/* The query's only value is the finding. An account always sees its own
 * sessions in the process list. */
static void write_probe(const struct mysql_watched *watched, bool proves,
                        struct buffer *out)
{
    const bool has_lock = watched->lock[0] != '\0';
    char id[96];

    if (has_lock)
        (void)snprintf(id, sizeof(id), "IS_USED_LOCK('%s')", watched->lock);
    else
        (void)snprintf(id, sizeof(id), "%lu", watched->id);
    if (proves)
        buffer_printf(out,
                      "SELECT CASE WHEN command = 'Sleep' THEN %d"
                      " WHEN state IN ('Writing to net', 'Reading from net',"
                      " 'Sending to client', 'Receiving from client') THEN %d"
                      " ELSE %d END"
                      " FROM information_schema.processlist WHERE id = %s",
                      FOUND_IDLE, FOUND_TRANSFER, FOUND_SESSION, id);
    else
        buffer_printf(out, "SELECT %d FROM DUAL WHERE %s IS NOT NULL",
                      FOUND_SESSION, id);
}

static enum finding probe(const struct mysql_watched *watched, bool proves,
                          MYSQL **handle)
{
    struct mysql_url url = *watched->url;
    struct buffer text = BUFFER_EMPTY;
    int64_t began = clock_monotonic();
    enum finding finding = FOUND_NOTHING;
    MYSQL_RES *result;
    bool refused;

    url.connect_timeout = (unsigned)(watched->probe_timeout_us / CLOCK_SECOND);
    *handle = mysql_connect_plain(&url, &refused);
    write_probe(watched, proves, &text);
    if (*handle != NULL &&
        send_query(*handle, text.data, watched->probe_timeout_us) &&
        (result = mysql_store_result(*handle)) != NULL) {
        MYSQL_ROW row = mysql_fetch_row(result);

        finding = row != NULL && row[0] != NULL
                      ? (enum finding)strtol(row[0], NULL, 10)
                      : FOUND_OTHER_SERVER;
        mysql_free_result(result);
    } else if (clock_monotonic() - began >=
               url.connect_timeout * CLOCK_SECOND * 9 / 10) {
        finding = FOUND_HUNG;
    } else if (refused) {
        finding = FOUND_REFUSAL;
    }
    buffer_free(&text);
    return finding;
}

/* One wait may also be a long transfer, such as that of a result whose rows are
 * dropped. */
static bool is_proof(enum finding finding, int socket)
{
    struct tcp_info tcp;
    socklen_t size = sizeof(tcp);

    if (finding == FOUND_SESSION || finding == FOUND_REFUSAL)
        return true;
    if (getsockopt(socket, IPPROTO_TCP, TCP_INFO, &tcp, &size) != 0)
        return finding == FOUND_TRANSFER; /* a Unix socket loses no data */
    return tcp.tcpi_last_data_recv < CONFIRM_US / 1000 ||
           (finding == FOUND_TRANSFER &&
            tcp.tcpi_last_data_sent < CONFIRM_US / 1000);
}

/* A probe cannot tell whether the path of a working or hidden session is
 * intact. With these settings, the kernel notices a broken one within 75
 * seconds. */
static void keep_alive(int socket)
{
    const int on = 1, idle = 45, interval = 10, count = 3;

    (void)setsockopt(socket, SOL_SOCKET, SO_KEEPALIVE, &on, sizeof(on));
    (void)setsockopt(socket, IPPROTO_TCP, TCP_KEEPIDLE, &idle, sizeof(idle));
    (void)setsockopt(socket, IPPROTO_TCP, TCP_KEEPINTVL, &interval,
                     sizeof(interval));
    (void)setsockopt(socket, IPPROTO_TCP, TCP_KEEPCNT, &count, sizeof(count));
}

static int64_t sooner(int64_t due, int64_t other, int64_t now)
{
    return other > now && other < due ? other : due;
}

static int64_t next_due(const struct mysql_watch *watch, int64_t now)
{
    int64_t due = now + (watch->unproven ? CONFIRM_US : PROOF_US);

    if (!watch->unproven)
        due = sooner(due, now + watch->wait.probe_interval_us, now);
    due = sooner(due, watch->proof_at, now);
    return sooner(due, watch->wait.interrupt_at, now);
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
static void act(struct mysql_watch *watch, enum finding finding, bool proves,
                MYSQL *handle)
{
    const bool unproven = proves && !is_proof(finding, watch->watched.socket);
    const bool confirmed = unproven && watch->unproven;
    int64_t now = clock_monotonic();
    char text[128];

    watch->unproven = unproven;
    watch->due = next_due(watch, now);
    notice_hang(watch);
    watch->hung_at = NEVER;
    if (finding == FOUND_HUNG || watch->gave_up || confirmed ||
        (finding == FOUND_OTHER_SERVER && now >= watch->wait.overdue_at)) {
        give_up(watch);
    } else if ((finding == FOUND_SESSION || finding == FOUND_TRANSFER) &&
               now >= watch->wait.interrupt_at) {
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
    const bool proves = now >= watch->proof_at;
    enum finding finding;
    MYSQL *handle;

    watch->hung_at = now +
                     driver_probe_patience(watch->watched.probe_timeout_us,
                                           watch->wait.deadline, now);
    pthread_mutex_unlock(&watch->lock);
    finding = probe(&watch->watched, proves, &handle);
    pthread_mutex_lock(&watch->lock);
    if (changes == watch->changes)
        act(watch, finding, proves, handle);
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

    keep_alive(watched->socket);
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
    watch->proof_at = now + PROOF_US;
    watch->unproven = false;
    watch->due = next_due(watch, now);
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
