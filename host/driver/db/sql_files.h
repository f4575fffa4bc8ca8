/*
 * SQL files -- the texts of sql/<dialect>/ as the build embedded them.
 *
 * The tables are made by sql/embed.py; driver/db/catalog.c is their only
 * reader.
 */
#ifndef HOST_DRIVER_DB_SQL_FILES_H
#define HOST_DRIVER_DB_SQL_FILES_H

#include "driver/db/catalog.h"

struct sql_file {
    const char *name; /* file name without .sql */
    struct text text; /* expanded, comments included */
};

struct sql_dialect {
    const char *name;
    const struct sql_file *statements; /* by enum sql_statement */
    const struct catalog_script *scripts;
    size_t nscripts;
    const struct catalog_part *parts;
    const struct catalog_step *steps;
};

struct sql_table {
    const char *placeholder;
    const char *const *columns;
};

/** Ends with an entry whose placeholder is NULL. */
extern const struct sql_table sql_tables[];

/** Ends with an entry whose name is NULL. */
extern const struct sql_dialect sql_dialects[];

#endif
