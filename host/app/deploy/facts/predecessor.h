/*
 * Predecessor -- what the manifest knows about the declaration with which a
 * consumer was last deployed.
 */
#ifndef HOST_APP_DEPLOY_FACTS_PREDECESSOR_H
#define HOST_APP_DEPLOY_FACTS_PREDECESSOR_H

#include "app/deploy/facts/manifest.h"
#include "app/deploy/facts/scope.h"
#include "engine/rows/registry.h"

struct predecessor {
    char consumer_id[UUID_TEXT_LEN + 1]; /* empty if it is not registered */
    char version[DIGEST_LEN + 1];        /* empty if it is unknown */

    const char *key_reach;                     /* NULL if unknown */
    char stored_key[FINGERPRINT_PART_MAX + 1]; /* of a projection's rows */
    bool strict;
    const struct text *sources; /* of a projection, if they are known */
    size_t nsources;
    const struct text *code; /* likewise */
    size_t ncode;
    struct scope scope; /* of any other consumer */
    bool known;         /* the following members are set */
    bool own_key;
    const char *key_logic;
    const char *reads; /* a digest of the sources and aggregates */
    const char *shape;
    const struct text *types; /* the stored types that it reads */
    size_t ntypes;
};

/** The result lives in `arena`. */
enum status predecessor_read(const struct state_table *state,
                             const struct manifest *manifest,
                             const struct consumer_name *name,
                             struct arena *arena,
                             struct predecessor *predecessor,
                             struct diag *diag) MUST_CHECK;

/** The value of MANIFEST_FACTS for a declaration. It lives in `arena`. */
const char *predecessor_facts(const struct declaration *declaration,
                              struct arena *arena);

/** Whether the consumer was last deployed with exactly this declaration. */
bool predecessor_is(const struct predecessor *predecessor,
                    const struct declaration *declaration);

/** Whether the key function's own text is unchanged. */
bool predecessor_keeps_key_text(const struct predecessor *predecessor,
                                const struct declaration *declaration);

/** Whether code or values that the key depends on are known to have changed. */
bool predecessor_has_other_key(const struct predecessor *predecessor,
                               const struct declaration *declaration);

/** Whether the key functions differ at most in the names of their locals. */
bool predecessor_has_same_key(const struct predecessor *predecessor,
                              const struct declaration *declaration,
                              bool strict);

/** Whether the sources and aggregates are known to be unchanged. */
bool predecessor_reads_same(const struct predecessor *predecessor,
                            const struct declaration *declaration);

/** Whether the type is read. */
bool predecessor_takes(const struct predecessor *predecessor, struct text type);

#endif
