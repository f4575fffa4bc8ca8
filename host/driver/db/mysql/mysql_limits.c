#include "driver/db/mysql/mysql_session.h"

#include "base/clock.h"

#include <inttypes.h>

/* Delay before the watch interrupts an overdue statement. The server's own
 * SELECT time limit should act first, because it needs no second connection. */
#define WATCH_GRACE_US 50000

/* Under a deadline, the host's own statements get at least this time. */
#define HOST_STATEMENT_US (60 * CLOCK_SECOND)
/* After the host has been silent this long, the server releases its locks. */
#define SILENCE_SECONDS 120

/* Returns the busy timeout rounded up to whole seconds, the server's
 * resolution. Only MariaDB accepts 0. */
int64_t mysql_limits_lock_seconds(const struct db_session *session)
{
    int64_t seconds = (session->busy_timeout + CLOCK_SECOND - 1) / CLOCK_SECOND;

    if (session->busy_timeout == DB_LEAST_BUSY_US &&
        session->server->has_timeouts)
        return 0;
    return seconds > 0 ? seconds : 1;
}

int64_t mysql_limits_silence_seconds(const struct db_session *session)
{
    if (session->silence == 0)
        return SILENCE_SECONDS;
    return (session->silence + CLOCK_SECOND - 1) / CLOCK_SECOND;
}

/* The time left until the deadline shrinks with each statement. Updating the
 * server's limit each time would double the round trips, so a limit that is up
 * to a quarter too long is kept. */
static bool limit_fits(int64_t limit, int64_t left)
{
    return limit >= left && limit <= left + left / 4 + 10000;
}

/* MariaDB itself ends a script's overdue statement. */
static int64_t interrupt_at(const struct db_session *session, int64_t now)
{
    if (session->time_limit != 0)
        return session->server->has_timeouts
                   ? MYSQL_WATCH_NEVER
                   : now + session->time_limit + WATCH_GRACE_US;
    if (session->deadline == 0)
        return MYSQL_WATCH_NEVER;
    return session->deadline > now + HOST_STATEMENT_US
               ? session->deadline
               : now + HOST_STATEMENT_US;
}

void mysql_limits_watch(struct db_session *session, bool limited)
{
    int64_t now = clock_monotonic();
    int64_t silence = mysql_limits_silence_seconds(session) * CLOCK_SECOND;
    struct mysql_wait wait = {.probe_interval_us = driver_probe_interval(
                                  session->deadline, silence, now),
                              .deadline = session->deadline,
                              .overdue_at = session->deadline != 0
                                                ? session->deadline
                                                : now + silence,
                              .interrupt_at = MYSQL_WATCH_NEVER};

    if (session->deadline != 0)
        wait.abandoned = session->abandoned;
    if (limited)
        wait.interrupt_at = interrupt_at(session, now);
    session->active_at = now;
    mysql_watch_arm(session->watch, &wait, now);
}

static bool limits_host(enum db_wait wait)
{
    return wait == DB_WAIT_BRIEF || wait == DB_WAIT_SHORT;
}

static bool is_short(enum db_wait wait)
{
    return wait == DB_WAIT_SHORT || wait == DB_WAIT_NONE;
}

/* The host's statements keep the usual lock wait. Without any wait, they would
 * fail on the host's own frequently locked rows. */
static enum db_wait wait_of(const struct db_session *session,
                            enum db_origin origin)
{
    return origin == DB_HOST && !limits_host(session->script_wait) &&
                   session->script_wait != DB_WAIT_NONE
               ? DB_WAIT_USUAL
               : session->script_wait;
}

/* The reads between two short transactions take no locks, and keep the
 * setting. */
bool mysql_limits_changes_wait(const struct db_session *session,
                               enum db_origin origin)
{
    return wait_of(session, origin) != session->server_wait &&
           (!is_short(session->server_wait) || session->in_transaction);
}

/* InnoDB reports a deadlock as soon as a wait begins, so DB_WAIT_YIELD must not
 * wait at all. Only MariaDB supports that; MySQL waits for at least a
 * second. */
static void set_lock_wait(struct db_session *session, enum db_wait wait,
                          struct buffer *text)
{
    int64_t usual = mysql_limits_lock_seconds(session);
    int64_t seconds = limits_host(wait) || !session->server->has_timeouts;

    buffer_printf(text,
                  "SET SESSION innodb_lock_wait_timeout = %" PRId64
                  ", lock_wait_timeout = %" PRId64,
                  wait == DB_WAIT_USUAL ? usual : seconds,
                  is_short(wait) ? 1 : usual);
    session->server_wait = wait;
}

enum status mysql_limits_busy_timeout(struct db_session *session,
                                      int64_t timeout, struct diag *diag)
{
    if (timeout == session->busy_timeout && !is_short(session->server_wait))
        return STATUS_OK;
    session->busy_timeout = timeout;
    buffer_clear(&session->text);
    set_lock_wait(session, DB_WAIT_USUAL, &session->text);
    return mysql_owed_send(session, session->text.data, diag);
}

static void set_time_limit(struct db_session *session, int64_t limit,
                           struct buffer *text)
{
    buffer_append_string(text, text->len > 0 ? ", " : "SET SESSION ");
    if (session->server->has_timeouts)
        buffer_printf(text, "max_statement_time = %" PRId64 ".%06" PRId64,
                      limit / CLOCK_SECOND, limit % CLOCK_SECOND);
    else
        buffer_printf(text, "max_execution_time = %" PRId64,
                      (limit + 999) / 1000);
    session->time_limit = limit;
}

enum status mysql_limits_lift(struct db_session *session, struct diag *diag)
{
    if (session->time_limit == 0)
        return STATUS_OK;
    buffer_clear(&session->text);
    set_time_limit(session, 0, &session->text);
    return mysql_owed_send(session, session->text.data, diag);
}

enum status mysql_limits_append(struct db_session *session,
                                enum db_origin origin, struct buffer *text,
                                struct diag *diag)
{
    int64_t limit = 0;

    if (origin != DB_HOST && session->deadline != 0) {
        limit = session->deadline - clock_monotonic();
        if (limit <= 0)
            return diag_set(
                diag, STATUS_FAILED,
                "the time limit expired before the statement began");
        limit = session->time_limit != 0 &&
                        limit_fits(session->time_limit, limit)
                    ? session->time_limit
                    : limit + limit / 8;
    }
    if (mysql_limits_changes_wait(session, origin))
        set_lock_wait(session, wait_of(session, origin), text);
    if (limit != session->time_limit)
        set_time_limit(session, limit, text);
    return STATUS_OK;
}
