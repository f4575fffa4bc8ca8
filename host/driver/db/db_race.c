#include "driver/db/db_race.h"

#include "driver/db/db_core.h"

void db_race_begin(struct db *db, bool *lost)
{
    db->queue.race = lost;
}

void db_race_end(struct db *db)
{
    db->queue.race = NULL;
}

int64_t db_race_losses(const struct db *db)
{
    return db->races_lost;
}

bool db_race_has_failed(const struct db *db)
{
    return db->doomed_by_race;
}

enum status db_race_flush(struct db *db, struct diag *diag)
{
    for (size_t i = 0; i < db->queue.count; i++)
        if (db->queue.items[i].race != NULL)
            return db_flush(db, NULL, diag);
    return STATUS_OK;
}
