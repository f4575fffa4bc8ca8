#include "feature/jobs/job_poll.h"

#include "driver/db/db_queue_query.h"
#include "sql_statements.h"
#include "store/topic/message.h"

#define RECENT_US (CLOCK_SECOND / 20)

static enum status compare_mark(void *arg, struct db_rows *row,
                                struct diag *diag)
{
    struct job_poll *poll = arg;
    const struct high_water_mark *known = poll->mark;

    (void)diag;
    poll->mark_rests = known->mark == known->end && !db_is_null(row, 2) &&
                       db_get_int64(row, 0) == known->mark &&
                       db_get_int64(row, 1) == known->start &&
                       db_get_int64(row, 2) == known->end;
    return STATUS_OK;
}

/* Called before and after the commit. A sequence is read behind COMMIT, because
 * a writer that has read it would hold the mark back. */
static enum status read_mark(struct job_poll *poll, int64_t tag,
                             struct diag *diag)
{
    struct db *db = poll->env.db;
    const struct db_value params[] = {db_string(TOPIC_EVENT_STORE), db_null()};
    const bool behind = (db_abilities(db) & DB_CAN_SEQUENCE) != 0;

    if (poll->mark == NULL)
        return STATUS_OK;
    if (!db_in_transaction(db))
        return behind ? db_rows_each(db, DB_BIND_ALL(SQL_MARK_READ, params),
                                     compare_mark, poll, diag)
                      : STATUS_OK;
    if (!behind)
        return db_queue_query(db, DB_BIND_ALL(SQL_MARK_READ, params),
                              compare_mark, poll, tag, diag);
    db_announce(db, DB_BIND_ALL(SQL_MARK_READ, params));
    return STATUS_OK;
}

enum status job_poll_queue(struct job_poll *poll, bool waits, int64_t tag,
                           struct diag *diag)
{
    enum status status;

    job_poll_forget(poll);
    poll->mark_rests = false;
    poll->request.arrival = -1;
    arena_reset(&poll->arena);
    poll->env.arena = &poll->arena;
    status = job_store_queue_heads(&poll->env, &poll->heads, tag, diag);
    if (status == STATUS_OK && waits && poll->has_requests)
        status = request_store_queue_first(&poll->env, &poll->request, tag,
                                           diag);
    return status == STATUS_OK ? read_mark(poll, tag, diag) : status;
}

void job_poll_confirm(struct job_poll *poll)
{
    struct diag ignored; /* the host's own poll reports the error */

    if (read_mark(poll, -1, &ignored) != STATUS_OK)
        return;
    poll->until = clock_monotonic() + RECENT_US;
    poll->trips = db_round_trips(poll->env.db);
}

bool job_poll_end_step(struct job_poll *poll)
{
    if (db_round_trips(poll->env.db) != poll->trips)
        job_poll_forget(poll);
    return poll->until != 0;
}

void job_poll_forget(struct job_poll *poll)
{
    poll->until = 0;
}

bool job_poll_take(struct job_poll *poll, struct job_heads *heads,
                   struct arena *arena)
{
    const struct arena spare = *arena;

    if (clock_monotonic() >= poll->until)
        return false;
    *heads = poll->heads;
    *arena = poll->arena;
    poll->arena = spare;
    job_poll_forget(poll);
    return true;
}
