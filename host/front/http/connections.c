#include "front/http/connections.h"

#include "app/application_steps.h"
#include "base/memory.h"
#include "driver/db/db_lend.h"

#include <pthread.h>

#define SWEEP_US (CLOCK_SECOND / 2)
/* MySQL closes a connection after six silent seconds at the earliest. */
#define PING_AFTER_US (4 * CLOCK_SECOND)
#define PING_FOR_US   (2 * CLOCK_SECOND)
/* A request waits this long for a ping before it opens another connection. */
#define AWAIT_PING_US (CLOCK_SECOND / 4)

#define BUSY_US CLOCK_SECOND /* since the last use of a connection */

/* If the server refuses a connection: the pause before the next attempt, and
 * how long a thread waits for the connection of another thread. */
#define REFUSED_PAUSE_US CLOCK_SECOND
#define REFUSED_FOR_US   (5 * CLOCK_SECOND)

struct admin_connection {
    struct admin_connection *next;
    struct db *db;
    struct db_lend_socket socket;
    uint64_t server;
    unsigned era;
    const struct admin_loan *user; /* the latest one */
    unsigned losses; /* admin_connections.losses when it last answered */
    int64_t used_at, answered_at;
    int64_t served_at; /* like used_at, but only for requests */
    bool taken, taken_long;
};

struct waiter {
    struct waiter *next;
    const struct admin_loan *loan;
    struct admin_connection *given;
};

struct admin_connections {
    const struct settings *settings;
    pthread_mutex_t mutex; /* static functions are called with it held */
    pthread_cond_t given, closes;
    pthread_t sweeper;
    struct admin_connection *first; /* the one that was opened last */
    struct waiter *waiters;         /* in order of arrival */
    unsigned eras, losses;
    int64_t refused_until, reserved_until;
    bool pinging, closing;
};

static bool wait_until(struct admin_connections *all, pthread_cond_t *signal,
                       int64_t at)
{
    const struct timespec time = {at / CLOCK_SECOND, at % CLOCK_SECOND * 1000};

    return pthread_cond_clockwait(signal, &all->mutex, CLOCK_MONOTONIC,
                                  &time) == 0;
}

/* Returns the era of an open connection to the server, or 0. */
static unsigned era_of(const struct admin_connections *all, uint64_t server)
{
    for (const struct admin_connection *c = all->first; c != NULL; c = c->next)
        if (c->server == server && db_lend_is_open(c->socket))
            return c->era;
    return 0;
}

/* Notes a new socket. A task that loses its connection reopens it itself. */
static void identify(struct admin_connections *all, struct admin_connection *c)
{
    const struct db_lend_socket socket = db_lend_socket_of(c->db);

    if (c->era != 0 && socket.inode == c->socket.inode)
        return;
    c->server = db_server_id(c->db);
    c->era = era_of(all, c->server);
    if (c->era == 0)
        c->era = ++all->eras;
    c->socket = socket;
}

static void discard(struct admin_connections *all, struct admin_connection *c)
{
    struct admin_connection **at = &all->first;

    while (*at != c)
        at = &(*at)->next;
    *at = c->next;
    pthread_mutex_unlock(&all->mutex);
    db_close(c->db);
    mem_free(c);
    pthread_mutex_lock(&all->mutex);
}

/* The server may refuse another connection, so slow queries must not take the
 * last one from commands and health checks. */
static bool may_take(const struct admin_connections *all,
                     const struct admin_loan *loan)
{
    size_t others = 0;

    if (loan->use != ADMIN_USE_LONG || clock_monotonic() >= all->reserved_until)
        return true;
    for (const struct admin_connection *c = all->first; c != NULL; c = c->next)
        others += !c->taken_long;
    return others > 1;
}

static void take(struct admin_connection *c, const struct admin_loan *loan)
{
    c->taken = true;
    c->taken_long = loan->use == ADMIN_USE_LONG;
}

/* A waiter gets the connection directly, or a busy thread would retake it. */
static void release(struct admin_connections *all, struct admin_connection *c,
                    bool works)
{
    if (!works) {
        all->losses++;
        discard(all, c);
        return;
    }
    c->losses = all->losses;
    identify(all, c);
    c->answered_at = clock_monotonic();
    c->taken = c->taken_long = false;
    for (struct waiter **at = &all->waiters; *at != NULL; at = &(*at)->next)
        if (may_take(all, (*at)->loan)) {
            take(c, (*at)->loan);
            (*at)->given = c;
            *at = (*at)->next;
            pthread_cond_broadcast(&all->given);
            return;
        }
}

/* Also fails on a former primary that has kept its connections. */
static bool ping(struct admin_connections *all, struct admin_connection *c)
{
    struct diag ignored;
    enum status status;

    pthread_mutex_unlock(&all->mutex);
    db_deadline(c->db, clock_monotonic() + PING_FOR_US);
    status = db_check_writable(c->db, &ignored);
    db_deadline(c->db, 0);
    pthread_mutex_lock(&all->mutex);
    return status != STATUS_LOST && status != STATUS_FAILED;
}

/* --- taking --------------------------------------------------------------- */

/* A busy thread keeps its connection. Occasional requests share the earliest
 * one, which has the most prepared statements. */
static struct admin_connection *find_idle(const struct admin_connections *all,
                                          const struct admin_loan *loan)
{
    struct admin_connection *found = NULL;

    if (!may_take(all, loan))
        return NULL;
    for (struct admin_connection *c = all->first; c != NULL; c = c->next) {
        if (c->taken)
            continue;
        if (c->user == loan && clock_monotonic() - c->used_at < BUSY_US)
            return c;
        found = c;
    }
    return found;
}

static struct admin_connection *await_release(struct admin_connections *all,
                                              const struct admin_loan *loan,
                                              int64_t until)
{
    struct waiter self = {.loan = loan}, **at = &all->waiters;

    while (*at != NULL)
        at = &(*at)->next;
    *at = &self;
    while (self.given == NULL && wait_until(all, &all->given, until))
        continue;
    for (at = &all->waiters; *at != NULL; at = &(*at)->next)
        if (*at == &self) {
            *at = self.next;
            break;
        }
    return self.given;
}

static bool has_open(const struct admin_connections *all)
{
    for (const struct admin_connection *c = all->first; c != NULL; c = c->next)
        if (db_lend_is_open(c->socket))
            return true;
    return false;
}

/* The cause of another connection's loss may have hit this one too. After a
 * pause, a ping finds a silent loss much sooner than a request would. */
static bool is_doubtful(const struct admin_connections *all,
                        const struct admin_connection *c,
                        const struct admin_loan *loan)
{
    const int64_t now = clock_monotonic();

    return c->losses != all->losses || (loan->use != ADMIN_USE_BACKGROUND &&
                                        now - c->served_at >= DB_IDLE_US);
}

/* Returns NULL if the thread should open a connection. */
static struct admin_connection *reuse(struct admin_connections *all,
                                      const struct admin_loan *loan)
{
    for (;;) {
        struct admin_connection *c = find_idle(all, loan);
        const int64_t now = clock_monotonic();

        if (c == NULL && now < all->refused_until && has_open(all))
            c = await_release(all, loan, all->refused_until);
        else if (c == NULL && all->pinging)
            c = await_release(all, loan, now + AWAIT_PING_US);
        if (c == NULL)
            return NULL;
        take(c, loan);
        if (db_lend_is_open(c->socket) &&
            (!is_doubtful(all, c, loan) || ping(all, c)))
            return c;
        discard(all, c);
    }
}

/* Takes over `db`. The schema check reads every table, so it would wait for
 * locks that do not concern the request. */
static enum status add(struct admin_connections *all, struct db *db,
                       struct admin_connection **added, struct diag *diag)
{
    struct admin_connection *c;
    enum status status = STATUS_OK;

    if (era_of(all, db_server_id(db)) == 0) {
        pthread_mutex_unlock(&all->mutex);
        status = application_verify(all->settings, db, diag);
        if (status != STATUS_OK)
            db_close(db);
        pthread_mutex_lock(&all->mutex);
    }
    if (status != STATUS_OK)
        return status;
    *added = c = mem_alloc(sizeof(*c));
    *c = (struct admin_connection){
        .next = all->first, .db = db, .losses = all->losses, .taken = true};
    identify(all, c);
    all->first = c;
    return STATUS_OK;
}

static enum status obtain(struct admin_connections *all,
                          const struct db_options *options,
                          struct admin_loan *loan, struct diag *diag)
{
    const int64_t end = clock_monotonic() + REFUSED_FOR_US;

    while ((loan->connection = reuse(all, loan)) == NULL) {
        struct db *db;
        enum status status;

        pthread_mutex_unlock(&all->mutex);
        status = db_open(options, &db, diag);
        pthread_mutex_lock(&all->mutex);
        if (status == STATUS_OK)
            return add(all, db, &loan->connection, diag);
        all->refused_until = clock_monotonic() + REFUSED_PAUSE_US;
        if (!has_open(all) ||
            (clock_monotonic() >= end && find_idle(all, loan) == NULL))
            return status;
    }
    return STATUS_OK;
}

enum status admin_connections_take(struct admin_connections *all,
                                   unsigned needs, struct admin_loan *loan,
                                   struct db **db, struct diag *diag)
{
    const struct db_options options = application_db_options(all->settings,
                                                             needs);

    /* A new connection already has the limits, so this loop ends with it. */
    for (;;) {
        struct admin_connection *c;
        struct db *handle;
        enum status status;

        pthread_mutex_lock(&all->mutex);
        if (loan->use == ADMIN_USE_BRIEF)
            all->reserved_until = clock_monotonic() + DB_IDLE_US;
        status = obtain(all, &options, loan, diag);
        if (status == STATUS_OK)
            take(loan->connection, loan);
        pthread_mutex_unlock(&all->mutex);
        if (status != STATUS_OK)
            return status;
        c = loan->connection;
        c->user = loan;
        loan->era = c->era;
        handle = *db != NULL ? *db
                             : db_lend_handle(c->db, options.busy_timeout);
        if (db_lend(c->db, handle, diag) == STATUS_OK) {
            *db = handle;
            return STATUS_OK;
        }
        admin_connections_return(all, loan, handle, true);
        if (handle != *db)
            db_close(handle);
    }
}

void admin_connections_return(struct admin_connections *all,
                              struct admin_loan *loan, struct db *db,
                              bool suspect)
{
    struct admin_connection *c = loan->connection;
    bool works;

    if (c == NULL)
        return;
    loan->connection = NULL;
    works = db_lend_end(c->db, db);
    pthread_mutex_lock(&all->mutex);
    c->used_at = clock_monotonic();
    if (loan->use != ADMIN_USE_BACKGROUND)
        c->served_at = c->used_at;
    release(all, c, works && (!suspect || ping(all, c)));
    pthread_mutex_unlock(&all->mutex);
}

/* --- idle connections ----------------------------------------------------- */

/* Closes or pings one idle connection. Returns false if none is due. */
static bool sweep_one(struct admin_connections *all)
{
    const int64_t now = clock_monotonic();
    struct admin_connection *oldest = NULL, *latest = NULL;
    size_t idle = 0;

    for (struct admin_connection *c = all->first; c != NULL; c = c->next) {
        if (c->taken)
            continue;
        if (!db_lend_is_open(c->socket)) {
            discard(all, c);
            return true;
        }
        idle++;
        if (latest == NULL && now - c->used_at >= BUSY_US)
            latest = c;
        if (oldest == NULL || c->used_at < oldest->used_at)
            oldest = c;
    }
    if (idle > 1 && latest != NULL && now - oldest->used_at >= DB_IDLE_US) {
        discard(all, latest);
        return true;
    }
    if (idle != 1 || now - oldest->answered_at < PING_AFTER_US)
        return false;
    oldest->taken = all->pinging = true;
    release(all, oldest, ping(all, oldest));
    all->pinging = false;
    return true;
}

static void *sweep(void *arg)
{
    struct admin_connections *all = arg;

    pthread_mutex_lock(&all->mutex);
    while (!all->closing)
        if (!sweep_one(all))
            (void)wait_until(all, &all->closes, clock_monotonic() + SWEEP_US);
    while (all->first != NULL)
        discard(all, all->first);
    pthread_mutex_unlock(&all->mutex);
    return NULL;
}

enum status admin_connections_open(const struct settings *settings,
                                   struct admin_connections **all,
                                   struct diag *diag)
{
    int failure;

    *all = NULL;
    if (!db_lend_is_possible(settings->database))
        return STATUS_OK;
    *all = mem_alloc(sizeof(**all));
    **all = (struct admin_connections){.settings = settings,
                                       .mutex = PTHREAD_MUTEX_INITIALIZER,
                                       .given = PTHREAD_COND_INITIALIZER,
                                       .closes = PTHREAD_COND_INITIALIZER};
    failure = pthread_create(&(*all)->sweeper, NULL, sweep, *all);
    if (failure == 0)
        return STATUS_OK;
    mem_free(*all);
    *all = NULL;
    return diag_set(diag, STATUS_FAILED, "cannot start a thread: %s",
                    strerror(failure));
}

void admin_connections_close(struct admin_connections *all)
{
    if (all == NULL)
        return;
    pthread_mutex_lock(&all->mutex);
    all->closing = true;
    pthread_cond_signal(&all->closes);
    pthread_mutex_unlock(&all->mutex);
    pthread_join(all->sweeper, NULL);
    mem_free(all);
}
