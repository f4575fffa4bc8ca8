/*
 * Owner -- the version of a consumer's declaration that was deployed last. Only
 * hosts with that version may run the consumer, because another version could
 * skip event types or undo a rebuild.
 *
 * A host reads the owner before it starts the consumer and after every change
 * of its leases. A deployment raises the generation of the leases in the
 * transaction that changes the owner, and every batch checks that generation.
 *
 * Older scripts can become the acting owner if the owner's hosts are gone. They
 * stop before the first message of an awaited type, which only that owner
 * handles.
 *
 * The owner is a row of SCRIPT_VERSIONS with the consumer's id. Every supported
 * database has that table, so the check needs no schema change.
 */
#ifndef HOST_ENGINE_ROWS_OWNER_H
#define HOST_ENGINE_ROWS_OWNER_H

#include "base/digest.h"
#include "engine/rows/registry.h"
#include "store/schema/state_table.h"

/** docs/internals/deployments.md draws the transitions. */
enum owner_role {
    OWNER_NONE,     /* nothing is stored, so any declaration may run */
    OWNER_ANY,      /* the deployed declaration cannot run yet, so any may */
    OWNER_DEPLOYED, /* only `version` may run */
    OWNER_HELD,     /* none may run, because its key is being changed */
    OWNER_RETIRED,  /* it was removed, and another consumer took its types */
};

struct owner {
    /* Empty if the consumer is not registered. */
    char consumer_id[UUID_TEXT_LEN + 1];
    enum owner_role role;
    bool is_acting;   /* it has awaited types */
    bool is_reserved; /* see engine/rows/reservation.h */
    /* Only a part may be known, so compare it with the functions below. */
    char version[DIGEST_LEN + 1];
};

/** An owner with the role OWNER_DEPLOYED. */
struct owner owner_deployed(const char *consumer_id, const char *version);

enum status owner_read(struct db *db, const struct consumer_name *name,
                       struct owner *owner, struct diag *diag) MUST_CHECK;

/** Convert from and to the stored text, which has at most DIGEST_LEN bytes. */
void owner_decode(struct text stored, struct owner *owner);
void owner_encode(const struct owner *owner, char stored[DIGEST_LEN + 1]);

/** Whether both would be stored as the same text. */
bool owner_equal(const struct owner *a, const struct owner *b);

/** Whether exactly this version is deployed, and not as an acting owner. */
bool owner_is(const struct owner *owner, const char *version);

/** Whether a declaration with this version may run the consumer. */
bool owner_allows(const struct owner *owner, const char *version);

/** Whether the known part of its version matches, whatever its role. */
bool owner_matches(const struct owner *owner, const char *version);

/** Whether at least its sources, key and shape are known. */
bool owner_is_known(const struct owner *owner);

/** Whether its key function has the same text as that of `version`. */
bool owner_has_key_of(const struct owner *owner, const char *version);

/** Whether it is not an acting owner, and differs from `version` at most in its
 * code. */
bool owner_has_declaration_of(const struct owner *owner, const char *version);

struct owner_awaited {
    const struct text *types;
    size_t count;
    int64_t after; /* only later positions count */
};

/** Reads the awaited types into `arena`. Only an acting owner has some. */
enum status owner_awaited_read(const struct state_table *state,
                               const struct owner *owner, struct arena *arena,
                               struct owner_awaited *awaited,
                               struct diag *diag) MUST_CHECK;

/** Replaces the awaited types. */
enum status owner_awaited_write(const struct state_table *state,
                                const char *consumer_id,
                                const struct owner_awaited *awaited,
                                struct diag *diag) MUST_CHECK;

/** Queues the write of the owner. Without `replace`, a stored owner stays. The
 * caller must also fence running hosts, by the epoch, the state or the leases.
 */
enum status owner_write(struct db *db, const struct owner *owner, bool replace,
                        struct diag *diag) MUST_CHECK;

/** The same for the result of owner_deployed. */
enum status owner_deploy(struct db *db, const char *consumer_id,
                         const char *version, bool replace,
                         struct diag *diag) MUST_CHECK;

/** Queues the write of `is_reserved`, which owner_write leaves alone. */
enum status owner_set_reserved(struct db *db, const char *consumer_id,
                               bool reserved, struct diag *diag) MUST_CHECK;

/** Queues the deletion of the owner of a consumer that is being deleted. */
enum status owner_forget(struct db *db, const char *consumer_id,
                         struct diag *diag) MUST_CHECK;

/** Queues the record that this host cannot run the consumer, although no other
 * host does. The record expires unless it is repeated every few seconds. A NULL
 * reason stands for OWNER_ABANDONED. */
enum status owner_await(struct db *db, const char *consumer_id,
                        const char *reason, struct diag *diag) MUST_CHECK;

/** Why a consumer of owner_each_abandoned has stopped, and the remedy. */
#define OWNER_ABANDONED                                                        \
    "no running host has the scripts that were deployed last; deploy them "    \
    "again, or run `moontide reload` on a running host or restart it "         \
    "to go back to its scripts"

/** Calls `fn` with the type, the name and the reason, as columns 0 to 2, of
 * each consumer that has a current record of owner_await and that no host runs.
 */
enum status owner_each_abandoned(struct db *db, db_row_fn fn, void *arg,
                                 struct diag *diag) MUST_CHECK;

#endif
