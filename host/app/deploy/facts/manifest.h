/*
 * Manifest -- the facts about a set of scripts that the next deployment needs
 * and that no fingerprint holds. Each deployment stores its entries in
 * MOONTIDE_STATE. Entries of other names stay, because a removed name may
 * return, and applications may share a database.
 */
#ifndef HOST_APP_DEPLOY_FACTS_MANIFEST_H
#define HOST_APP_DEPLOY_FACTS_MANIFEST_H

#include "model/manifest_kind.h"
#include "model/manifest_list.h"
#include "script/script.h"
#include "store/schema/state_table.h"

/* Keys of a consumer's entries. */
#define MANIFEST_KEY       "key"       /* declaration.key_reach */
#define MANIFEST_INPUTS    "inputs"    /* a projection's state_reach */
#define MANIFEST_CODE      "code"      /* a JSON array of declaration.code */
#define MANIFEST_STRICT    "strict"    /* "true" or "false" */
#define MANIFEST_DEADLINES "deadlines" /* a JSON array of names */
#define MANIFEST_SOURCES   "sources"   /* a JSON array of topics */
#define MANIFEST_FACTS     "facts"     /* see app/deploy/facts/predecessor.h */

/* The digest of the release that updates a projection's live table during a
 * side-by-side rebuild. */
#define MANIFEST_LIVE "live release"

#define MANIFEST_FILE     "file"     /* a hash of the `tables` file */
#define MANIFEST_CONSUMER "consumer" /* its type */

/* A JSON array with the name of a saga's step before each of its replies. */
#define MANIFEST_REPLIES "replies"
/* Under the name MESSAGE_FORGOTTEN: a JSON array with the tag, the event type
 * and the path of each personal member. */
#define MANIFEST_PERSONAL "personal"
/* Followed by the name of a table that a SQL projection has had. */
#define MANIFEST_TABLE "table "

/* Followed by the sources part of a fingerprint that a projection has had: its
 * stored types. */
#define MANIFEST_TYPES "types "

/* Of a publisher: a digest of its destination. */
#define MANIFEST_DESTINATION "destination"
/* Of an aggregate or decision: how `strict` spells its arguments, or "-". */
#define MANIFEST_SPELLING "spelling"
/* Of an HTTP inbox: the name of its secret. */
#define MANIFEST_WEBHOOK "webhook"
/* Under the name of another program's table: the outbox that reads it. */
#define MANIFEST_OUTBOX "outbox"

struct manifest {
    struct state_row *entries;
    size_t count;
};

/** The result lives in `arena`, and borrows from the script. */
struct manifest manifest_describe(const struct script *script,
                                  struct arena *arena);

/** The result lives in `arena`.  */
enum status manifest_read(const struct state_table *state, struct arena *arena,
                          struct manifest *manifest,
                          struct diag *diag) MUST_CHECK;

/** Returns NULL if there is no such entry. */
const char *manifest_get(const struct manifest *manifest, const char *name,
                         const char *key);

/** Reads one entry into `arena`. *value is NULL if there is none. */
enum status manifest_read_entry(const struct state_table *state,
                                const char *name, const char *key,
                                struct arena *arena, const char **value,
                                struct diag *diag) MUST_CHECK;

/** The key of a JSON array with the successes of a saga's step, which outlasts
 * the step. It lives in `arena`. See saga_declared_key for `step_key`. */
const char *manifest_successes_key(const char *step_key, struct arena *arena);

/** The value of MANIFEST_DESTINATION. */
void manifest_destination(const struct publisher *publisher,
                          char out[DIGEST_LEN + 1]);

/** Writes one entry unless `stored` has it, in the caller's transaction. */
enum status manifest_put(const struct state_table *state,
                         const struct manifest *stored,
                         const struct state_row *entry,
                         struct diag *diag) MUST_CHECK;

#endif
