#include "store/topic/notify.h"

#include "sql_statements.h"

static bool can_notify(const struct db *db)
{
    return (db_abilities(db) & DB_CAN_NOTIFY) != 0;
}

struct text notify_channel(const struct db *db)
{
    if (!can_notify(db))
        return TEXT_LITERAL("");
    return db_sql_of(db, SQL_NOTIFY_CHANNEL)->text;
}

enum status notify_send(struct db *db, struct diag *diag)
{
    if (!can_notify(db))
        return STATUS_OK;
    return db_queue(db, SQL(NOTIFY_SEND), DB_ANY_ROWS, 0, diag);
}
