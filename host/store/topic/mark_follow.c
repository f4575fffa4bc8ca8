#include "store/topic/mark_follow.h"

#include "base/sizes.h"
#include "sql_statements.h"
#include "store/topic/topic_parts.h"

void mark_follow_note(struct mark_follow *follow, int64_t position)
{
    if (!follow->appended)
        follow->after = position - 1;
    follow->appended = follow->wrote = true;
}

static enum status follow_append(struct db *db, int64_t after,
                                 struct diag *diag)
{
    const enum status status = db_write(
        db, SQL(MARK_FOLLOW_HOLD, db_integer(after)), diag);

    return status == STATUS_OK
               ? db_write(db, DB_BIND(SQL_MARK_FOLLOW_APPEND), diag)
               : status;
}

enum status mark_follow_queue(const struct topics *topics, struct db *db,
                              struct diag *diag)
{
    struct topic *topic = topics_find(topics, TOPIC_EVENT_STORE);

    if (topic == NULL || !topic->follow.appended)
        return STATUS_OK;
    topic->follow.appended = false;
    topic->follow.followed = true;
    if ((db_abilities(db) & DB_CAN_MANY_HOSTS) == 0)
        return STATUS_OK;
    if ((db_abilities(db) & DB_CAN_SEQUENCE) == 0)
        return follow_append(db, topic->follow.after, diag);
    return db_write(db,
                    SQL(MARK_FOLLOW, db_null(), db_integer(0),
                        db_integer(SIZE(MARK_FOLLOW_POSITIONS))),
                    diag);
}

bool mark_follow_take(const struct topics *topics, bool *wrote)
{
    struct topic *events = topics_find(topics, TOPIC_EVENT_STORE);
    struct topic *capture = topics_find(topics, TOPIC_EVENT_CAPTURE);
    const bool followed = events->follow.followed;

    *wrote = events->follow.wrote || capture->follow.wrote;
    events->follow = capture->follow = (struct mark_follow){.wrote = false};
    return followed;
}

enum status mark_follow_counter(struct db *db, struct high_water_mark *mark,
                                struct diag *diag)
{
    const int64_t end = high_water_mark_readable(db, mark);
    const struct db_value param = db_integer(end);
    enum status status;

    if (end == mark->mark)
        return STATUS_OK;
    status = db_begin(db, diag);
    if (status == STATUS_OK)
        status = db_write(db, SQL(MARK_FOLLOW_COUNTER, param), diag);
    status = db_end(db, status, diag);
    if (status == STATUS_OK)
        mark->mark = end;
    return status == STATUS_CONFLICT ? STATUS_OK : status;
}
