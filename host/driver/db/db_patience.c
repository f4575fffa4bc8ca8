#include "driver/db/db_patience.h"

#include "base/clock.h"
#include "driver/db/db_core.h"

#include <ctype.h>

#define REMEMBER_US (10 * CLOCK_SECOND)

static void set_wait(struct db *db, bool brief)
{
    struct diag why;

    if (db->patience.applied == brief || db->session == NULL ||
        db->driver->busy_timeout == NULL)
        return;
    db->patience.applied = brief;
    if (db->driver->busy_timeout(db->session,
                                 brief ? DB_LEAST_BUSY_US : db->busy_timeout,
                                 &why) != STATUS_OK)
        db_core_lost(db, &why);
}

bool db_patience_begin(struct db *db)
{
    const int64_t at = db->patience.ended_at;

    db->patience = (struct db_patience){
        .active = true,
        .ended = at != 0 && clock_monotonic() - at < REMEMBER_US,
        .ended_at = at,
    };
    return db->patience.ended;
}

void db_patience_end(struct db *db)
{
    set_wait(db, false);
    db->patience = (struct db_patience){.ended_at = db->patience.ended_at};
}

int db_patience_timeouts(const struct db *db)
{
    return db->patience.timeouts;
}

void db_patience_hurry(struct db *db)
{
    db->patience.ended = db->patience.active;
}

void db_patience_lose(struct db *db)
{
    db_patience_hurry(db);
    db->patience.ended_at = clock_monotonic();
}

void db_patience_avoid(struct db *db, const char *const *tables, size_t count)
{
    if ((db_abilities(db) & DB_ALWAYS_WAITS) == 0)
        return;
    db->patience.avoided = tables;
    db->patience.navoided = count;
}

void db_patience_record(struct db *db, const struct diag *diag)
{
    if (!db->patience.active || !db_is_lock_timeout(diag))
        return;
    db->patience.timeouts++;
    db_patience_lose(db);
}

void db_patience_apply(struct db *db)
{
    if (db->patience.ended && !db->in_transaction && !db->lost)
        set_wait(db, true);
}

static bool is_in_word(struct text sql, size_t at)
{
    return at < sql.len &&
           (isalnum((unsigned char)sql.data[at]) || sql.data[at] == '_');
}

static bool has_word(struct text sql, struct text word)
{
    for (size_t at = 1; at + word.len <= sql.len; at++)
        if (memcmp(sql.data + at, word.data, word.len) == 0 &&
            !is_in_word(sql, at - 1) && !is_in_word(sql, at + word.len))
            return true;
    return false;
}

enum status db_patience_check(const struct db *db, const struct db_sql *sql,
                              struct diag *diag)
{
    for (size_t i = 0; i < db->patience.navoided; i++) {
        if (!has_word(sql->text, text_of(db->patience.avoided[i])))
            continue;
        diag_set(diag, STATUS_CONFLICT, "table %s is locked",
                 db->patience.avoided[i]);
        memcpy(diag->constraint, DB_LOCK_TIMEOUT, sizeof(DB_LOCK_TIMEOUT));
        return STATUS_CONFLICT;
    }
    return STATUS_OK;
}
