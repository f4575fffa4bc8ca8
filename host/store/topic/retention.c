#include "store/topic/retention.h"

#include "base/sizes.h"
#include "sql_statements.h"
#include "store/topic/high_water_mark.h"
#include "store/topic/message.h"

#include <assert.h>

/* Values chosen while the mark's row is locked. */
struct choice {
    struct high_water_mark mark;
    /* The new topic_start that the age and row limits require, at most
     * RETENTION_BATCH messages past the current one. */
    int64_t wanted;
    int64_t slowest; /* lowest checkpoint; INT64_MAX: no subscribers */
};

/* Finds the newest message that exceeds max_rows. */
static enum status find_goal(struct db *db,
                             const struct retention_policy *policy,
                             const struct high_water_mark *mark,
                             struct retention *retention, struct diag *diag)
{
    int64_t goal;
    bool found;
    enum status status;

    /* A range cannot hold more messages than positions. */
    if (mark->mark - mark->start <= policy->max_rows)
        return STATUS_OK;
    status = db_query_int64(db,
                            SQL(RETENTION_GOAL, db_integer(mark->start),
                                db_integer(mark->mark),
                                db_integer(policy->max_rows)),
                            &goal, &found, diag);
    if (status == STATUS_OK && found)
        retention->goal = goal;
    return status;
}

/* Finds how many of the oldest RETENTION_BATCH messages exceed the age or row
 * limit. */
static enum status choose(struct db *db, const struct retention_policy *policy,
                          int64_t now_us, const struct retention *retention,
                          struct choice *choice, struct diag *diag)
{
    const struct db_value params[] = {
        db_integer(choice->mark.start),
        db_integer(choice->mark.mark),
        db_integer(SIZE(RETENTION_BATCH)),
        policy->max_age_us > 0 ? db_timestamp(now_us - policy->max_age_us)
                               : db_null(),
        db_integer(retention->goal),
    };
    bool found;

    choice->wanted = choice->mark.start;
    return db_query_int64(db, DB_BIND_ALL(SQL_RETENTION_BATCH, params),
                          &choice->wanted, &found, diag);
}

static enum status find_slowest(struct db *db, int64_t *slowest,
                                struct diag *diag)
{
    bool found;
    enum status status;

    status = db_query_int64(
        db, SQL(RETENTION_SLOWEST, db_string(TOPIC_EVENT_CAPTURE)), slowest,
        &found, diag);
    if (!found)
        *slowest = INT64_MAX;
    return status;
}

static enum status move_start(struct db *db, int64_t start, struct diag *diag)
{
    return db_execute(
        db,
        SQL(RETENTION_START, db_string(TOPIC_EVENT_CAPTURE), db_integer(start)),
        NULL, diag);
}

static enum status decide(struct db *db, const struct retention_policy *policy,
                          int64_t now_us, bool counted,
                          struct retention *retention,
                          struct retention_report *report, struct diag *diag)
{
    struct choice choice;
    int64_t held, start;
    bool found;
    enum status status;

    /* The lock makes a concurrent subscriber see the new start. */
    status = db_query_int64(db,
                            SQL(RETENTION_LOCK, db_string(TOPIC_EVENT_CAPTURE)),
                            &held, &found, diag);
    if (status == STATUS_OK)
        status = high_water_mark_read(db, TOPIC_EVENT_CAPTURE, &choice.mark,
                                      diag);
    if (status == STATUS_OK && counted && policy->max_rows > 0)
        status = find_goal(db, policy, &choice.mark, retention, diag);
    if (status == STATUS_OK)
        status = choose(db, policy, now_us, retention, &choice, diag);
    if (status == STATUS_OK)
        status = find_slowest(db, &choice.slowest, diag);
    if (status != STATUS_OK)
        return status;
    start = choice.wanted;
    report->start = choice.mark.start;
    report->slowest = choice.slowest;
    if (start > choice.slowest && !policy->force)
        start = choice.slowest;
    if (start <= choice.mark.start)
        return STATUS_OK;
    report->passed = start > choice.slowest;
    report->start = start;
    report->more = start == choice.wanted;
    return move_start(db, start, diag);
}

/* Deletes rows up to the committed topic_start. It continues where the last
 * sweep ended, so it never scans deleted rows. */
static enum status sweep(struct db *db, struct retention *retention,
                         struct retention_report *report, struct diag *diag)
{
    enum status status = db_begin(db, diag);

    if (status != STATUS_OK)
        return status;
    status = db_execute(db,
                        SQL(RETENTION_DELETE, db_integer(retention->swept),
                            db_integer(report->start),
                            db_integer(SIZE(RETENTION_BATCH))),
                        &report->deleted, diag);
    if (status == STATUS_OK && report->deleted < SIZE(RETENTION_BATCH))
        status = db_execute(db,
                            SQL(REPLAY_SKIPS_EXPIRE,
                                db_string(TOPIC_EVENT_CAPTURE),
                                db_integer(report->start)),
                            NULL, diag);
    status = db_end(db, status, diag);
    if (status != STATUS_OK)
        return status;
    if (report->deleted < SIZE(RETENTION_BATCH))
        retention->swept = report->start;
    else
        report->more = true;
    return STATUS_OK;
}

enum status retention_step(struct db *db, const struct retention_policy *policy,
                           int64_t now_us, bool counted,
                           struct retention *retention,
                           struct retention_report *report, struct diag *diag)
{
    enum status status;

    assert(!db_in_transaction(db));
    *report = (struct retention_report){.deleted = 0};
    status = db_begin(db, diag);
    if (status != STATUS_OK)
        return status;
    status = db_end(
        db, decide(db, policy, now_us, counted, retention, report, diag), diag);
    if (status != STATUS_OK || retention->swept >= report->start)
        return status;
    return sweep(db, retention, report, diag);
}
