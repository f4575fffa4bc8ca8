/*
 * Manifest -- the facts about a set of scripts that the next deployment needs
 * and that no fingerprint holds. Each deployment stores its entries in
 * MOONTIDE_STATE. Entries of other names stay, because hosts with different
 * scripts may share a database.
 */
#ifndef HOST_APP_DEPLOY_MANIFEST_H
#define HOST_APP_DEPLOY_MANIFEST_H

#include "script/script.h"
#include "store/schema/state_table.h"

/* Keys of a consumer's entries. */
#define MANIFEST_VERSION   "version"
#define MANIFEST_KEY       "key"       /* declaration.key_reach */
#define MANIFEST_STRICT    "strict"    /* "true" or "false" */
#define MANIFEST_DEADLINES "deadlines" /* a JSON array of names */
#define MANIFEST_FILE      "file"      /* a hash of the `tables` file */
/* Followed by the name of a table that a SQL projection has had. */
#define MANIFEST_TABLE "table "

/* Of an aggregate or decision: how `strict` spells its arguments, or "-". */
#define MANIFEST_SPELLING "spelling"
/* Under the name of another program's table: the outbox that reads it. */
#define MANIFEST_OUTBOX "outbox"

struct manifest {
    struct state_row *entries;
    size_t count;
};

/** The result lives in `arena`, and borrows from the script. */
struct manifest manifest_describe(const struct script *script,
                                  struct arena *arena);

/** The result lives in `arena`. It is empty if the table cannot be read. */
enum status manifest_read(const struct state_table *state, struct arena *arena,
                          struct manifest *manifest,
                          struct diag *diag) MUST_CHECK;

/** Returns NULL if there is no such entry. */
const char *manifest_get(const struct manifest *manifest, const char *name,
                         const char *key);

/** Writes the entries that differ from the stored ones, in the caller's
 * transaction. Does nothing unless the table is writable. */
enum status manifest_write(const struct state_table *state,
                           const struct script *script,
                           struct diag *diag) MUST_CHECK;

#endif
