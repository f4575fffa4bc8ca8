/* The owed indexes in a status report. */
#include "app/status/status_part.h"
#include "app/status/status_word.h"
#include "store/schema/owed_indexes.h"

static enum status read_owed(void *self, const struct status_reading *reading,
                             struct diag *diag)
{
    struct owed_list list = {.count = 0};
    const enum status status = owed_indexes_list(reading->app->db, &list, diag);

    (void)self;
    for (size_t i = 0; i < list.count; i++)
        status_word_say(reading->report, false, CODE_INDEXES_PENDING,
                        "table %s has no index yet on %s; a host creates the "
                        "indexes after position %lld, and `moontide schema "
                        "upgrade` creates them now",
                        list.tables[i].name, list.tables[i].columns,
                        (long long)list.tables[i].through);
    arena_free(&list.arena);
    return status;
}

const struct status_part status_indexes_part = {
    .size = 1, /* it has no state */
    .read[STATUS_SNAPSHOT] = read_owed,
};
