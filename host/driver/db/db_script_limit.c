#include "driver/db/db_script_limit.h"

#include "base/clock.h"
#include "driver/db/db_core.h"
#include "driver/db/db_script_watch.h"

void db_script_limit(struct db *db, int64_t limit_us)
{
    db->script_limit = limit_us;
}

static bool is_of_script(const struct db_queued *item)
{
    return item->step == DB_STEP_NONE &&
           (item->bulk ? item->table->origin : item->sql.origin) == DB_SCRIPT;
}

bool db_script_limit_begin(struct db *db)
{
    bool began = false;

    for (size_t i = 0; i < db->queue.count; i++) {
        const struct db_queued *item = &db->queue.items[i];

        if (!is_of_script(item))
            continue;
        if (db->script_limit != 0 && db->deadline == 0) {
            db_deadline(db, clock_monotonic() + db->script_limit);
            began = true;
        }
        db_script_watch_show(db, DB_SCRIPT,
                             item->bulk ? text_of(item->table->name)
                                        : item->sql.text);
    }
    return began;
}

void db_script_limit_end(struct db *db, bool began)
{
    if (began)
        db_deadline(db, 0);
}
