#include "driver/db/db_script_watch.h"

#include "driver/db/db_core.h"

void db_script_watch(struct db *db, struct db_script_watch *watch)
{
    db->script_watch = watch;
}

void db_script_watch_begin(const struct db *db, int64_t deadline)
{
    if (db->script_watch != NULL && deadline != 0)
        db->script_watch->reads = false;
}

void db_script_watch_show(const struct db *db, enum db_origin origin,
                          struct text sql)
{
    struct db_script_watch *watch = db->script_watch;

    if (watch == NULL || (origin != DB_SCRIPT && origin != DB_SCRIPT_READ))
        return;
    watch->seen = true;
    watch->reads |= watch->may_read(watch->arg, sql);
}

enum status db_script_watch_judge(const struct db *db, enum status status,
                                  struct diag *diag)
{
    if (status != STATUS_FAILED || db->script_watch == NULL ||
        !db->script_watch->reads || !db->script_watch->excuses)
        return status;
    db->script_watch->excused = true;
    return diag_set(diag, STATUS_BUSY,
                    "a statement has exceeded limits.time while a table lacks "
                    "its indexes; it is repeated without using an attempt");
}
