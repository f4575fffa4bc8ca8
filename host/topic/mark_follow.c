#include "topic/mark_follow.h"

#include "sql_statements.h"
#include "topic/topic_parts.h"

enum status mark_follow_queue(const struct topics *topics, struct db *db,
                              struct diag *diag)
{
    const struct db_value no_lease[] = {db_null(), db_integer(0)};
    struct topic *topic = topics_find(topics, TOPIC_EVENT_STORE);

    if (topic == NULL || !topic->appended ||
        (db_abilities(db) & DB_CAN_SEQUENCE) == 0)
        return STATUS_OK;
    topic->appended = false;
    topic->followed = true;
    return db_queue(db, catalog_sql(topic->catalog, SQL_MARK_FOLLOW), no_lease,
                    2, DB_ANY_ROWS, -1, diag);
}

bool mark_follow_take(const struct topics *topics)
{
    struct topic *topic = topics_find(topics, TOPIC_EVENT_STORE);
    const bool followed = topic->followed;

    topic->followed = false;
    return followed;
}
