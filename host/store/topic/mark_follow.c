#include "store/topic/mark_follow.h"

#include "base/sizes.h"
#include "sql_statements.h"
#include "store/topic/topic_parts.h"

enum status mark_follow_queue(const struct topics *topics, struct db *db,
                              struct diag *diag)
{
    struct topic *topic = topics_find(topics, TOPIC_EVENT_STORE);

    if (topic == NULL || !topic->appended)
        return STATUS_OK;
    topic->appended = false;
    topic->followed = true;
    if ((db_abilities(db) & DB_CAN_SEQUENCE) == 0)
        return STATUS_OK;
    return db_write(db,
                    SQL(MARK_FOLLOW, db_null(), db_integer(0),
                        db_integer(SIZE(MARK_FOLLOW_POSITIONS))),
                    diag);
}

bool mark_follow_take(const struct topics *topics)
{
    struct topic *topic = topics_find(topics, TOPIC_EVENT_STORE);
    const bool followed = topic->followed;

    topic->followed = false;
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
