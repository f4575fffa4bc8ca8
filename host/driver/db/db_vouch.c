#include "driver/db/db_vouch.h"

#include "driver/db/db_core.h"
#include "driver/db/sql_scan.h"

#include <strings.h>

void db_vouch(struct db *db, bool vouched)
{
    db->vouched = db->vouched_rows = vouched;
}

static bool is_word(struct text token, const char *word)
{
    return token.len == strlen(word) &&
           strncasecmp(token.data, word, token.len) == 0;
}

void db_vouch_despite(struct db *db, struct text sql)
{
    struct text first = TEXT_NONE;

    if (sql_scan_next(&sql, db_dialect(db), &first) && is_word(first, "SELECT"))
        return;
    db->vouched_rows = false;
    db->vouched &= is_word(first, "INSERT") || is_word(first, "UPDATE") ||
                   is_word(first, "DELETE") || is_word(first, "WITH");
}

bool db_vouch_holds(const struct db *db)
{
    return db->vouched;
}

bool db_vouch_holds_rows(const struct db *db)
{
    return db->vouched_rows;
}
