/*
 * Driver bulk -- code that the drivers share for turning bulk statements into
 * SQL. It checks names and columns, and builds single-row statements with one
 * parameter per value.
 */
#ifndef HOST_DRIVER_DB_DRIVER_BULK_H
#define HOST_DRIVER_DB_DRIVER_BULK_H

#include "driver/db/driver.h"

/** PERMANENT unless the name is a valid table or column name on every
 * database. */
enum status driver_bulk_check_name(const char *name,
                                   struct diag *diag) MUST_CHECK;

/** PERMANENT unless the table's and columns' names are valid. */
enum status driver_bulk_check_names(const struct db_table *table,
                                    struct diag *diag) MUST_CHECK;

/** PERMANENT unless the roles of the columns fit the statement. */
enum status driver_bulk_check_roles(enum db_bulk what,
                                    const struct db_table *table,
                                    struct diag *diag) MUST_CHECK;

/** PERMANENT unless exactly one column is the key, as a lookup requires. */
enum status driver_bulk_check_lookup(const struct db_table *table,
                                     struct diag *diag) MUST_CHECK;

/** Writes the fewest digits that read back as the same number. */
#define DRIVER_BULK_NUMBER_SIZE 32
void driver_bulk_number(double number, char out[DRIVER_BULK_NUMBER_SIZE]);

struct driver_bulk_text {
    struct buffer *out;
    const struct db_table *table;
    /** Appends the parameter that stands for a column's value. */
    void (*placeholder)(struct driver_bulk_text *text, size_t column);
    /** Appends the clause that handles an insert of an existing key. */
    void (*conflict)(struct driver_bulk_text *text);
    /** Appends the stored value of a DB_ADD column plus its parameter. */
    void (*sum)(struct driver_bulk_text *text, size_t column);
    void *arg; /* for the callbacks */
};

/** Checks names and roles, and replaces text->out with the statement for one
 * row. For DB_MERGE this is the statement to try first: an UPDATE, or a SELECT
 * if all columns are keys. Rows that it does not find need the DB_UPSERT
 * statement. */
enum status driver_bulk_build(struct driver_bulk_text *text, enum db_bulk what,
                              struct diag *diag) MUST_CHECK;

#endif
