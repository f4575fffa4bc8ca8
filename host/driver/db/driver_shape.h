/*
 * Driver shape -- code that the drivers share for creating a table from a shape
 * and reading its shape back. A dialect describes a table with one row per
 * column and one row per single-column index.
 */
#ifndef HOST_DRIVER_DB_DRIVER_SHAPE_H
#define HOST_DRIVER_DB_DRIVER_SHAPE_H

#include "driver/db/driver.h"

/** PERMANENT unless the table's and columns' names are valid. */
enum status driver_shape_check_names(const struct db_shape *shape,
                                     struct diag *diag) MUST_CHECK;

/** Appends the PRIMARY KEY clause of a CREATE TABLE, if the shape has a key.
 * Names are quoted with `quote`. */
void driver_shape_print_key(const struct db_shape *shape, char quote,
                            struct buffer *out);

/** Prints the shape's DDL with `print` and runs it as a host script. */
enum status driver_shape_create(
    struct db_session *session, const struct db_shape *shape,
    void (*print)(const struct db_session *session,
                  const struct db_shape *shape, struct buffer *out),
    enum status (*script)(struct db_session *session, struct text script,
                          enum db_origin origin, struct diag *diag),
    struct diag *diag) MUST_CHECK;

/** Appends the statement that indexes one column. */
typedef void (*driver_shape_index_fn)(const char *name, const char *table,
                                      const struct db_shape_column *column,
                                      struct buffer *out);

/** For databases whose index names are unique per schema: creates the indexes
 * that IF NOT EXISTS skipped because another table has taken their names. */
enum status driver_shape_complete(const struct db_driver *driver,
                                  driver_shape_index_fn print_index,
                                  struct db_session *session,
                                  const struct db_shape *shape,
                                  struct diag *diag) MUST_CHECK;

/** Appends the statements for `drop_index` and `clear`, in standard SQL. */
void driver_shape_print_steps(const struct db_driver *driver, const char *table,
                              const struct db_column_change *change,
                              struct buffer *out);

/** Creates the indexes of an alteration, if index names are unique per schema.
 */
enum status driver_shape_add_indexes(const struct db_driver *driver,
                                     driver_shape_index_fn print_index,
                                     struct db_session *session,
                                     const struct db_alteration *alteration,
                                     struct diag *diag) MUST_CHECK;

/* State for reading a table's description. */
struct driver_shape {
    struct db_session *session;
    /** The driver's query function. */
    enum status (*query)(struct db_session *session, const struct db_sql *sql,
                         const struct db_value *params, size_t nparams,
                         struct db_rows **rows, struct diag *diag);
    struct text table;   /* the only parameter of each query */
    struct arena *arena; /* holds the results */
    struct db_shape_column *columns;
    size_t count;
};

/** Fills a zeroed column from a row. */
typedef void (*driver_shape_column_fn)(struct db_rows *rows,
                                       struct arena *arena,
                                       struct db_shape_column *column);

/** Reads the columns. A missing table has none. */
enum status driver_shape_columns(struct driver_shape *shape, const char *query,
                                 driver_shape_column_fn take,
                                 struct diag *diag) MUST_CHECK;

/** Marks the columns that have a single-column index. The query returns the
 * column's name and whether the index is unique. */
enum status driver_shape_indexes(struct driver_shape *shape, const char *query,
                                 struct diag *diag) MUST_CHECK;

#endif
