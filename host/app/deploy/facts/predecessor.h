/*
 * Predecessor -- what the manifest knows about the scripts that own a consumer.
 * The facts are missing or outdated if a program before 0.5.0 deployed last.
 */
#ifndef HOST_APP_DEPLOY_FACTS_PREDECESSOR_H
#define HOST_APP_DEPLOY_FACTS_PREDECESSOR_H

#include "app/deploy/facts/manifest.h"
#include "app/deploy/facts/scope.h"
#include "engine/rows/owner.h"

struct predecessor {
    struct owner owner;
    const char *key_reach, *key_core; /* NULL if unknown */
    bool strict;
    const struct text *sources; /* of a projection, if they are known */
    size_t nsources;
    struct scope scope; /* of any other consumer */
    bool known;         /* the following members are set */
    int64_t release;
    bool own_key;
    const char *key_logic;
    const char *reads; /* a digest of the sources and aggregates */
    const char *shape;
    /* The stored types that it reads, and then the awaited ones. */
    const struct text *types;
    size_t nread, ntypes;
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
                              int64_t release, struct arena *arena);

/** Whether the owner allows these scripts, whichever release deployed it. */
bool predecessor_has_same_code(const struct predecessor *predecessor,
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

/** Whether the type is read or awaited. */
bool predecessor_takes(const struct predecessor *predecessor, struct text type);

#endif
