#include "driver/db/db_vouch.h"

#include "driver/db/db_core.h"

void db_vouch(struct db *db, bool vouched)
{
    db->vouched = vouched;
}

bool db_vouch_holds(const struct db *db)
{
    return db->vouched;
}
