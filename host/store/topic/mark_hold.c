#include "store/topic/mark_hold.h"

#include "base/clock.h"
#include "base/map.h"
#include "base/system.h"
#include "sql_statements.h"
#include "store/topic/mark_horizon.h"

#define LASTING_US     CLOCK_SECOND
#define FIRST_PAUSE_US (CLOCK_SECOND / 25)

/* In a row of mark_holders. */
enum { TRANSACTION = 5, LEAST_US, MOST_US };

struct hold {
    struct map suspects; /* the transactions that the first poll left open */
    bool first;
    bool suspected; /* the latest poll found a suspect */
    bool lasts;
};

/* An old transaction may have appended just now, so its age proves nothing. */
static enum status take_holder(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct hold *hold = arg;
    const struct text id = db_get_text(row, TRANSACTION);
    bool added;

    (void)diag;
    if (!db_is_null(row, LEAST_US) && db_get_int64(row, LEAST_US) >= LASTING_US)
        hold->lasts = true;
    if (hold->first &&
        (db_is_null(row, MOST_US) || db_get_int64(row, MOST_US) >= LASTING_US))
        (void)map_put(&hold->suspects, id, 0, &added);
    hold->suspected |= map_get(&hold->suspects, id) != MAP_ABSENT;
    return STATUS_OK;
}

static enum status poll_holders(struct db *db, const char *mark,
                                struct hold *hold, struct diag *diag)
{
    hold->suspected = false;
    return db_rows_each(
        db, SQL(MARK_HOLDERS, db_string(mark), db_integer(INT64_MAX)),
        take_holder, hold, diag);
}

enum status mark_hold_lasts(struct db *db, const char *topic, bool *lasts,
                            struct diag *diag)
{
    const char *mark = high_water_mark_of(db, topic);
    struct hold hold = {.suspects = MAP_EMPTY, .first = true};
    enum status status = mark_horizon_guarded(db, mark, &hold.lasts, diag);
    int64_t left = LASTING_US;

    if (status == STATUS_OK && !hold.lasts)
        status = poll_holders(db, mark, &hold, diag);
    hold.first = false;
    for (int64_t pause = FIRST_PAUSE_US;
         status == STATUS_OK && hold.suspected && !hold.lasts && left > 0;
         pause *= 2) {
        system_sleep(pause < left ? pause : left);
        left -= pause;
        status = poll_holders(db, mark, &hold, diag);
    }
    *lasts = status == STATUS_OK && (hold.lasts || hold.suspected);
    map_free(&hold.suspects);
    return status;
}
