/*
 * Copy limit -- what a server's column can hold, and what the server would have
 * made of a handler's value that is too precise for it.
 */
#ifndef HOST_FEATURE_COPY_COPY_LIMIT_H
#define HOST_FEATURE_COPY_COPY_LIMIT_H

#include "base/arena.h"
#include "driver/db/db.h"

/** From copy_rounding.sql. All zeros for SQLite, which stores any value. */
struct copy_server {
    const char *single;
    int time_digits;
    bool rounds_times, rounds_integers;
};

struct copy_limit {
    enum {
        COPY_UNLIMITED,
        COPY_CHARACTERS, /* `size` of them */
        COPY_DIGITS,     /* `size` in all, `scale` after the point */
        COPY_SINGLE,
        COPY_WHOLE,
        COPY_SECONDS, /* with `scale` digits after the point */
        COPY_CLOCK,   /* a time of day, likewise */
        COPY_DAY,
    } kind;
    int size, scale;
    bool cuts;     /* a time, instead of rounding it */
    bool has_zone; /* a time of day keeps its offset */
};

enum status copy_limit_server(struct db *db, struct arena *arena,
                              struct copy_server *server,
                              struct diag *diag) MUST_CHECK;

/** `declared` is a column's type, such as "DECIMAL(10, 2)". */
struct copy_limit copy_limit_of(const struct copy_server *server,
                                const char *declared);

/** Rounds a value as the server does, and returns whether that changed it. */
bool copy_limit_round(const struct copy_limit *limit, struct db_value *value,
                      struct arena *arena);

/** The same for the microseconds of a time. */
bool copy_limit_round_time(const struct copy_limit *limit, int64_t *us);

/** Whether a text is too long, or is not the number or the time that the column
 * needs. */
bool copy_limit_exceeds(const struct copy_limit *limit,
                        const struct db_value *value);

#endif
