/*
 * Catalog -- the statements and scripts of sql/<dialect>/, embedded at build
 * time, with their ${name} placeholders replaced by the configured table names.
 *
 * statement/NAME.sql is one statement, known as SQL_<NAME> (see sql/README.md).
 * schema/NN-NAME.sql is one DDL script. Parameters are written ?1, ?2 ... and
 * the driver converts them to its own style. A placeholder's value must be an
 * identifier. Unknown and unused names are errors.
 *
 * Every dialect has every statement, unless a `-- not for: DIALECT ...` line in
 * the statement's comment excludes it. Asking for an excluded statement is a
 * bug in the caller.
 */
#ifndef HOST_DRIVER_DB_CATALOG_H
#define HOST_DRIVER_DB_CATALOG_H

#include "base/buffer.h"
#include "driver/db/db.h"

struct catalog; /* driver/db/catalog.c */

struct catalog_name {
    const char *placeholder; /* without ${} */
    const char *value;       /* a checked identifier */
};

/** Fills in the table names in every statement of the dialect. `names` ends
 * with {NULL, NULL}. */
enum status catalog_open(const char *dialect, const struct catalog_name *names,
                         struct catalog **catalog,
                         struct diag *diag) MUST_CHECK;
void catalog_close(struct catalog *catalog);

/** Adds a catalog with other table names, and takes ownership of it. `key` is
 * borrowed. */
void catalog_add_variant(struct catalog *catalog, const char *key,
                         struct catalog *variant);
/** The variant with this key, or else the catalog itself. */
const struct catalog *catalog_variant(const struct catalog *catalog,
                                      struct text key);
/** Iterates from a catalog over its variants; NULL after the last. */
const struct catalog *catalog_next(const struct catalog *catalog);

/** Replaces each statement, also those of the variants, with the text that `fn`
 * appends for it. Call it before the catalog is used. */
void catalog_rewrite(struct catalog *catalog,
                     void (*fn)(void *arg, struct text sql, struct buffer *out),
                     void *arg);

/** Returns a statement, never NULL. It lives as long as the catalog. */
const struct db_sql *catalog_sql(const struct catalog *catalog,
                                 enum sql_statement statement);

/** Replaces the placeholders in one text, such as a script or a per-table
 * statement. CONFIG for an unknown placeholder. */
enum status catalog_fill(struct text text, const struct catalog_name *names,
                         struct buffer *out, struct diag *diag) MUST_CHECK;

struct catalog_script {
    const char *name; /* "event-store" for 02-event-store.sql */
    struct text text; /* raw, with placeholders */
};

/** Returns the *count DDL scripts of a dialect in the order they are applied,
 * or NULL if it has none. */
const struct catalog_script *catalog_scripts(const char *dialect,
                                             size_t *count);

/** The columns that the scripts give a table, followed by NULL. Returns NULL if
 * no script creates the table. */
const char *const *catalog_columns(const char *placeholder);

enum catalog_part_kind {
    CATALOG_COLUMN,
    CATALOG_COLUMN_WITHOUT_DEFAULT, /* only an empty table can get it */
    CATALOG_INDEX,
};

/** A column or index of the scripts. The texts have placeholders. */
struct catalog_part {
    const char *table; /* a placeholder without ${} */
    const char *name;
    enum catalog_part_kind kind;
    const char *ddl;   /* adds the part to an existing table */
    const char *blank; /* a column's constant default, or else a NULL */
};

/** Ends with an entry whose table is NULL. The dialect must exist. */
const struct catalog_part *catalog_parts(const char *dialect);

/** A file of sql/DIALECT/migration. */
struct catalog_step {
    int number;
    const char *name;  /* "200-job-details" */
    const char *title; /* "move the details of jobs into their rows" */
    const char *key;   /* per column of the paging key: u(uid), t(ext), i(nt) */
    const struct catalog_script *statements; /* ends with a NULL name */
};

/** Ordered by number, and ends with an entry whose name is NULL. The dialect
 * must exist. */
const struct catalog_step *catalog_steps(const char *dialect);

/** Returns a statement's text with its placeholders and without its leading
 * comment, for per-table statements. */
struct text catalog_raw(const char *dialect, enum sql_statement statement);

#endif
