/*
 * State table -- MOONTIDE_STATE, a table of small text values.
 *
 * A row is identified by a kind, a name and a key. Each kind belongs to one
 * module. A kind has at most 40 characters, and a name or key at most 255.
 * Either may be "".
 *
 * A structured value is JSON. Every function runs in the caller's transaction,
 * if one is open. An error for a missing privilege names that privilege.
 */
#ifndef HOST_STORE_SCHEMA_STATE_TABLE_H
#define HOST_STORE_SCHEMA_STATE_TABLE_H

#include "driver/db/db.h"
#include "store/schema/names.h"

/** Owns nothing. A copy may use another connection of the same user. */
struct state_table {
    struct db *db;
    const struct names *names;
};

struct state_row {
    const char *name, *key, *value;
};

static inline struct state_table state_table_of(struct db *db,
                                                const struct names *names)
{
    return (struct state_table){db, names};
}

/** *value lives in `arena`. It is NULL if there is no such row. */
enum status state_table_get(const struct state_table *state, const char *kind,
                            const char *name, const char *key,
                            struct arena *arena, const char **value,
                            struct diag *diag) MUST_CHECK;

/** Lists the rows of a name, or of the whole kind if `name` is NULL. The rows
 * live in `arena`, and are sorted by name and key. */
enum status state_table_list(const struct state_table *state, const char *kind,
                             const char *name, struct arena *arena,
                             struct state_row **rows, size_t *count,
                             struct diag *diag) MUST_CHECK;

/** Inserts or replaces a row. */
enum status state_table_put(const struct state_table *state, const char *kind,
                            const char *name, const char *key,
                            const char *value, struct diag *diag) MUST_CHECK;

/** Deletes a row, or all rows of the name if `key` is NULL. */
enum status state_table_delete(const struct state_table *state,
                               const char *kind, const char *name,
                               const char *key, struct diag *diag) MUST_CHECK;

#endif
