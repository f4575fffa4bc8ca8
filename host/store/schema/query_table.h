/*
 * Query table -- the table of one keyed projection: read_model_id, message_id,
 * state, and a column per declared field.
 *
 * An existing table is only checked here. An error names the table, the column,
 * both shapes and the remedy. A rebuild alters it (query_table_change.h).
 */
#ifndef HOST_STORE_SCHEMA_QUERY_TABLE_H
#define HOST_STORE_SCHEMA_QUERY_TABLE_H

#include "driver/db/db.h"
#include "driver/db/shape.h"
#include "store/schema/names.h"

struct query_field {
    const char *name;
    enum db_kind kind;
    int precision, scale;
    bool unique, unindexed;
};

struct query_table {
    const char *projection; /* the projection's name, for error messages */
    const char *name;       /* the table's name */
    const struct query_field *fields;
    size_t nfields;
};

/** Derives a projection's table name by replacing every character but ASCII
 * letters, digits and _ with _. CONFIG if it starts with a digit, or if it or
 * an index name exceeds 63 characters. */
enum status query_table_name(const char *projection, char out[], size_t size,
                             struct diag *diag) MUST_CHECK;

/** The checks that need no database: the names of fields and indexes. CONFIG
 * names the field. */
enum status query_table_check(const struct query_table *table,
                              struct diag *diag) MUST_CHECK;

enum query_table_state {
    QUERY_TABLE_FITS,
    QUERY_TABLE_MISSING,
    QUERY_TABLE_WRONG, /* a query table of another shape */
};

/** Compares the table with the declaration. For QUERY_TABLE_WRONG, `diag`
 * describes the difference. CONFIG if the name belongs to a host table or to a
 * table that is not a query table. */
enum status query_table_inspect(struct db *db, const struct names *names,
                                const struct query_table *table,
                                enum query_table_state *state,
                                struct diag *diag) MUST_CHECK;

/** The declared shape. The caller frees its columns with mem_free. */
struct db_shape query_table_shape(const struct query_table *table);

/**
 * Checks the table, or creates a missing one if `create` is set, in its own
 * transactions. CONFIG if it is a host table, is missing or is not a query
 * table, if message_id has the wrong type, if a field's column is missing or
 * too narrow, or if a unique index is missing or unexpected.
 */
enum status query_table_prepare(struct db *db, const struct names *names,
                                const struct query_table *table, bool create,
                                struct diag *diag) MUST_CHECK;

/** Creates the table, inside db_begin_schema. */
enum status query_table_create(struct db *db, const struct query_table *table,
                               struct diag *diag) MUST_CHECK;

/** CONFIG if the missing table must not be created, because its projection has
 * read events. It only reads. */
enum status query_table_check_new(struct db *db, const struct names *names,
                                  const struct query_table *table,
                                  struct diag *diag) MUST_CHECK;

#endif
