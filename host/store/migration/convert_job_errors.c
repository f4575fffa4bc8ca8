/* Reads the state that releases up to 0.7.0 kept in the text of a job's error.
 */
#include "store/migration/conversions.h"

#include <stdlib.h>
#include <string.h>

#define POSTPONED "conflict: postponed, wait "
#define CONFIRMED "; requests that had succeeded: "
#define LEASE_EXPIRED                                                          \
    "crash: the worker stopped responding during this attempt, and its lease " \
    "expired"
#define WAITS_MAX 18

/* A number out of range is part of a user's message. */
static int64_t number_at(const char *digits, int64_t most)
{
    const long long number = strtoll(digits, NULL, 10);

    return number > 0 && number <= most ? number : 0;
}

static int64_t lock_waits(const char *error)
{
    return strncmp(error, POSTPONED, strlen(POSTPONED)) == 0
               ? number_at(error + strlen(POSTPONED), WAITS_MAX)
               : 0;
}

static int64_t confirmed_calls(const char *error)
{
    const char *note = strstr(error, CONFIRMED);

    return note != NULL ? number_at(note + strlen(CONFIRMED), INT32_MAX) : 0;
}

enum status convert_job_errors(struct migration_page *page, struct db_rows *row,
                               struct diag *diag)
{
    struct arena *arena = migration_arena(page);
    const char *last = arena_string(arena, db_get_text(row, 1));
    /* While on_failed is due, the last error may be that of on_failed. */
    const char *of_handler = db_is_null(row, 2)
                                 ? last
                                 : arena_string(arena, db_get_text(row, 2));
    const struct db_value values[] = {
        db_uuid(db_get_uuid(row, 0)), db_integer(lock_waits(last)),
        db_integer(confirmed_calls(of_handler)),
        db_boolean(strcmp(of_handler, LEASE_EXPIRED) == 0)};

    (void)diag;
    migration_write(page, "store", values, 4);
    return STATUS_OK;
}
