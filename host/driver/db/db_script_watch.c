#include "driver/db/db_script_watch.h"

#include "driver/db/db_core.h"

void db_script_watch(struct db *db, struct db_script_watch *watch)
{
    db->script_watch = watch;
}

void db_script_watch_show(const struct db *db, enum db_origin origin)
{
    if (db->script_watch != NULL &&
        (origin == DB_SCRIPT || origin == DB_SCRIPT_READ))
        db->script_watch->seen = true;
}

enum status db_script_watch_judge(const struct db *db, enum status status,
                                  struct diag *diag)
{
    if (status != STATUS_FAILED || db->script_watch == NULL ||
        !db->script_watch->seen || !db->script_watch->excuses)
        return status;
    return diag_set(diag, STATUS_BUSY,
                    "a statement has exceeded limits.time while a table lacks "
                    "its indexes; it is repeated without using an attempt");
}
