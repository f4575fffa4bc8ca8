/*
 * Registry -- a consumer's row in CONSUMERS: its id, state and epoch. Each
 * state change is one write of that row.
 */
#ifndef HOST_ENGINE_ROWS_REGISTRY_H
#define HOST_ENGINE_ROWS_REGISTRY_H

#include "base/uuid.h"
#include "driver/db/db.h"
#include "engine/rows/fingerprint.h"
#include "store/schema/names.h"

/** The states of a consumer. RUNNING is stored as NULL. */
enum consumer_state {
    CONSUMER_RUNNING,
    CONSUMER_PAUSED,
    CONSUMER_HALTED,
    CONSUMER_REBUILDING,
};

enum halt_reason {
    HALT_NONE,
    HALT_MISSING_HISTORY,
    HALT_APPLY_ERROR,
    HALT_DECLARATION_CHANGED,
};

#define CONSUMER_TYPE_PROJECTION "projection"
#define CONSUMER_TYPE_ROUTE      "route"
#define CONSUMER_TYPE_LISTENER   "listener"
#define CONSUMER_TYPE_SAGA       "saga"

/** Names one consumer. Strings are borrowed. */
struct consumer_name {
    const char *type;
    const char *name;
};

struct consumer_row {
    bool exists;
    char id[UUID_TEXT_LEN + 1];
    enum consumer_state state;
    enum halt_reason halt_reason;
    int64_t epoch; /* 0: never rebuilt (NULL) */
    int64_t state_since;
    /* registry_states leaves these empty. */
    struct stored_fingerprint fingerprint;
    char saga_table[TABLE_NAME_MAX + 1]; /* see model/saga/saga_table.h */
};

const char *consumer_state_word(enum consumer_state state); /* "RUNNING" ... */
const char *halt_reason_word(enum halt_reason reason);      /* "" for NONE */

/** Parses the stored state and halt reason; a text whose .data is NULL means
 * SQL NULL. PERMANENT for a word that this version does not know. */
enum status consumer_state_parse(struct text state, struct text reason,
                                 enum consumer_state *state_out,
                                 enum halt_reason *reason_out,
                                 struct diag *diag) MUST_CHECK;

/** Reads the row; row->exists is false when there is none. */
enum status registry_read(struct db *db, const struct consumer_name *name,
                          struct consumer_row *row,
                          struct diag *diag) MUST_CHECK;

/** Receives one consumer's row; valid during the call. */
typedef void (*registry_row_fn)(void *arg, const struct consumer_row *row);

/** Reads the rows of all consumers, in one statement. */
/* With an application, a further row changes with each of its deployments. */
enum status registry_states(struct db *db, const char *application,
                            registry_row_fn fn, void *arg,
                            struct diag *diag) MUST_CHECK;

/**
 * Creates the consumer's row and its checkpoints (position NULL in all
 * partitions) if they are missing, in the caller's transaction. REFUSED if the
 * database treats the name as equal to a different, existing one.
 */
enum status registry_subscribe(struct db *db, const struct consumer_name *name,
                               const char *source, int partitions,
                               struct uuid_source *ids, int64_t now_us,
                               struct consumer_row *row,
                               struct diag *diag) MUST_CHECK;

/** Reads the four digests and old_digests, which start at `column`. The rest
 * of the result is empty. */
struct stored_fingerprint registry_take_digests(struct db_rows *row,
                                                size_t column);

/** Also reads the four former digests and the note, which follow those. */
struct stored_fingerprint registry_take_fingerprint(struct db_rows *row,
                                                    size_t column);

/** Compares `declared` with the stored fingerprint. */
enum fingerprint_verdict registry_verdict(const struct consumer_row *row,
                                          const struct fingerprint *declared);

/**
 * These functions queue the write of the declared fingerprint. `accept` is for
 * a first start or an operator's --accept. `rebuild` belongs in the rebuild's
 * reset transaction. The commit returns CONFLICT if the stored value differs
 * from `row`.
 */
enum status registry_fingerprint_accept(struct db *db, struct consumer_row *row,
                                        const struct fingerprint *declared,
                                        struct diag *diag) MUST_CHECK;
enum status registry_fingerprint_rebuild(struct db *db,
                                         struct consumer_row *row,
                                         const struct fingerprint *declared,
                                         struct diag *diag) MUST_CHECK;

/** Queues the state after a rebuild's reset: running, with the new epoch. */
enum status registry_rebuilt(struct db *db, const struct consumer_row *row,
                             int64_t epoch, int64_t now_us,
                             struct diag *diag) MUST_CHECK;

/** Queues the change of state and reason. */
enum status registry_set_state(struct db *db, const struct consumer_row *row,
                               enum consumer_state state,
                               enum halt_reason reason, int64_t now_us,
                               struct diag *diag) MUST_CHECK;

/** Queues the write of a fingerprint.
 * CONFLICT as for registry_fingerprint_accept. */
enum status registry_fingerprint_set(struct db *db, struct consumer_row *row,
                                     const struct stored_fingerprint *next,
                                     struct diag *diag) MUST_CHECK;

#endif
