/*
 * Traits -- the properties of a user's table that decide whether writes to it
 * may be merged or reordered. They are read from the database's catalog and
 * cached per connection.
 */
#ifndef HOST_DRIVER_DB_TRAITS_H
#define HOST_DRIVER_DB_TRAITS_H

#include "driver/db/db.h"

enum traits_kind {
    TRAITS_OTHER,    /* nothing is known about its values */
    TRAITS_ANY,      /* accepts every value */
    TRAITS_INTEGER,  /* size: bits */
    TRAITS_UNSIGNED, /* size: bits */
    TRAITS_DECIMAL,  /* size: digits before the point */
    TRAITS_DOUBLE,
    TRAITS_BOOLEAN,
    TRAITS_TEXT, /* size: bytes that are certain to fit */
    TRAITS_UUID,
    TRAITS_DATE,
    TRAITS_TIMESTAMP, /* accepts RFC 3339 text */
    TRAITS_DATETIME,  /* does not accept RFC 3339 text */
    TRAITS_KINDS
};

struct traits_column {
    const char *name;
    enum traits_kind kind;
    int64_t size;
    /** Digits after the point, or fractional digits of a second. */
    int64_t scale;
    bool not_null;
    bool required;  /* an insert must give it a value */
    bool exact_key; /* in a unique index that compares it byte by byte */
};

/** The data that a write to one row can depend on. */
enum traits_reach {
    TRAITS_ROW,
    TRAITS_TABLE,  /* other rows, through a second unique index or a sequence */
    TRAITS_TABLES, /* other tables, through foreign keys */
    TRAITS_ANYTHING, /* triggers, or the table is unknown */
};

struct traits {
    struct traits_column *columns;
    size_t ncolumns;
    bool checked; /* has CHECK constraints or generated columns */
    enum traits_reach reach;
    bool sequential;  /* a bulk upsert acts like one statement per row */
    bool keeps_times; /* a DATE column can hold a time */
};

/** A driver's catalog query. Its parameter is the table's name. Each row has
 * the members of traits_column (the kind as a lower-case word), then `checked`
 * and `reach`. Flags are integers. */
struct traits_source {
    const char *query; /* NULL: the dialect's table_traits.sql */
    bool sequential, keeps_times;
};

extern const struct traits_source sqlite_traits, postgres_traits, mysql_traits;

/** *traits is valid until the next call for the same table. Does not send the
 * queue. Returns the same statuses as db_query. */
enum status traits_of(struct db *db, const char *table,
                      const struct traits **traits,
                      struct diag *diag) MUST_CHECK;
/** Never NULL: an unknown column is TRAITS_OTHER. */
const struct traits_column *traits_column(const struct traits *traits,
                                          const char *name);
/** `keeps_times` of every table, without a query. */
bool traits_keeps_times(const struct db *db);
/** Call when a table may have been altered. Also clears the driver's cache. */
void traits_expire(struct db *db);
void traits_free(struct db *db);

#endif
