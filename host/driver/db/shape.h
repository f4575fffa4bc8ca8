/*
 * Shape -- the columns and indexes of a table that a declaration asks for,
 * independent of the dialect; the driver turns it into DDL and back.
 */
#ifndef HOST_DRIVER_DB_SHAPE_H
#define HOST_DRIVER_DB_SHAPE_H

#include "base/arena.h"
#include "base/buffer.h"
#include "base/status.h"
#include "driver/db/value.h"

#include <stdbool.h>

struct db;

enum db_kind {
    DB_KIND_KEY,      /* 255 characters, compared byte by byte */
    DB_KIND_TEXT,     /* 255 characters; exact comparison */
    DB_KIND_DOCUMENT, /* text of any size (JSON, long text) */
    DB_KIND_INTEGER,  /* 64 bits */
    DB_KIND_DOUBLE,
    DB_KIND_DECIMAL, /* precision, scale */
    DB_KIND_BOOLEAN,
    DB_KIND_DATE,
    DB_KIND_TIME,      /* 6 fractional digits */
    DB_KIND_TIMESTAMP, /* 6 fractional digits, UTC */
    DB_KIND_UUID,
    DB_KIND_BYTES,
    DB_KIND_OTHER, /* from db_describe_table: any other type */
};

struct db_shape_column {
    const char *name;
    enum db_kind kind;
    /** For DECIMAL, the total number of digits. For TEXT read from the
     * database, the length or 0. */
    int precision;
    int scale;
    bool not_null;
    bool primary;
    bool indexed;  /* wants an index idx_<table>_<column> */
    bool unique;   /* wants, or has, a unique single-column index */
    bool in_place; /* has no index, so updates can stay in their page */
    /** From db_describe_table: the database's name for the type. */
    const char *declared;
    /** From db_describe_table: the column from which a decimal is generated, or
     * NULL. The shape omits that column, and shows its type and indexes here.
     */
    const char *units;
};

/* A database without decimals stores a price of 12.50 as 1250 in the column
 * "price" DB_UNITS_SUFFIX, and generates the column "price" from it. */
#define DB_UNITS_SUFFIX "__units"

/** The column to write, and to read exactly, for a described column. */
static inline const char *db_shape_stored(const struct db_shape_column *column)
{
    return column->units != NULL ? column->units : column->name;
}

/** The same for a declared column. `scale` is 0 unless it is a decimal. Returns
 * `name`, or a text in `arena`. */
const char *db_stored_name(const struct db *db, const char *name, int scale,
                           struct arena *arena);

struct db_shape {
    const char *name;
    const struct db_shape_column *columns;
    size_t ncolumns;
};

/* The change to one column. A new or retyped column is NULL in every row. */
struct db_column_change {
    struct db_shape_column column; /* the column after the change */
    bool add, retype;
    bool clear;             /* sets every value to NULL */
    const char *drop_index; /* or NULL */
    const char *add_index;  /* or NULL */
};

struct db_alteration {
    const struct db_shape *actual;
    const struct db_column_change *changes;
    size_t count;
    /** A dry run; without DB_CAN_UNDO_DDL, alters an empty copy of the table.
     */
    bool trial;
};

/* The empty copy that a trial alteration uses. It exists only inside
 * db_begin_schema, or after a crash. */
#define DB_PROBE_TABLE "mt_probe"

/** Alters a table inside db_begin_schema. Without DB_CAN_UNDO_DDL it is one
 * statement, so a failure changes nothing. */
enum status db_alter_table(struct db *db,
                           const struct db_alteration *alteration,
                           struct diag *diag) MUST_CHECK;

/** Returns the column with this name, ignoring case, or NULL. */
const struct db_shape_column *db_shape_find(const struct db_shape *shape,
                                            const char *name);

/** Creates the table and its indexes; it must not exist. */
enum status db_create_table(struct db *db, const struct db_shape *shape,
                            struct diag *diag) MUST_CHECK;

/** Reads the shape of a table in the current schema into `arena`. *exists is
 * false if there is no such table. */
enum status db_describe_table(struct db *db, const char *name,
                              struct arena *arena, struct db_shape *shape,
                              bool *exists, struct diag *diag) MUST_CHECK;

/** Appends the statements that db_create_table would run. */
void db_print_table(const struct db *db, const struct db_shape *shape,
                    struct buffer *out);

/** Appends the definition of a column. If the database needs two columns for
 * it, `separator` stands between them. */
void db_print_column(const struct db *db, const struct db_shape_column *column,
                     const char *separator, struct buffer *out);

/** Appends a quoted table or column name as db_create_table stores it. Some
 * databases fold its case. */
void db_print_name(const struct db *db, const char *name, struct buffer *out);

/** Whether the JDBC bridge or the Galera driver keeps its lock in this table.
 */
bool db_is_lock_table(const char *name);

/** Returns the parameter that compares `value` with a column of this kind. Its
 * text may be in `arena`. */
struct db_value db_column_value(const struct db *db, enum db_kind kind,
                                struct db_value value, struct arena *arena);

/** Returns the prefix of `name` that some database reserves for its own tables,
 * or NULL. */
const char *db_kept_prefix(const char *name);

/** Returns NULL if the actual column can hold every value of the wanted one.
 * Otherwise returns the type it should have, for an error message. */
const char *db_column_fits(const struct db *db,
                           const struct db_shape_column *wanted,
                           const struct db_shape_column *actual);

#endif
