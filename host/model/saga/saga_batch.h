/*
 * Saga batch -- the sagas of one transaction. They are loaded together, changed
 * in memory by successive units of work, and saved once with their effects. A
 * unit of work is an event or a due deadline (model/saga/saga.c). A failed unit
 * leaves no state, deadlines, events or SQL.
 *
 * Call order per transaction: begin, add for each saga id, load, run for each
 * unit, finish, and end after the commit or rollback. This header is private to
 * model/saga.
 */
#ifndef HOST_MODEL_SAGA_SAGA_BATCH_H
#define HOST_MODEL_SAGA_SAGA_BATCH_H

#include "base/log.h"
#include "base/map.h"
#include "engine/core/applier.h"
#include "model/effect/effects.h"
#include "model/handler.h"
#include "model/saga/saga_association.h"
#include "model/saga/saga_deadline.h"
#include "model/saga/saga_instance.h"
#include "model/saga/saga_moved.h"
#include "model/saga/saga_step_store.h"
#include "model/sql/sql_unit.h"
#include "store/schema/state_table.h"
#include "store/topic/topic.h"

struct saga_batch_options {
    const struct declaration *declaration;
    struct handler handler;
    const struct names *names;
    struct uuid_source *ids;
    const struct clock *clock;
    struct db *db;
    const struct topics *topics;
    int partitions; /* 0: a UUID finds only its exact saga */
    struct effects_options effects;
    int64_t time_limit;    /* microseconds that queued statements may take */
    const struct log *log; /* for conditions that need an operator */
};

/** One saga of the transaction. Its index in the list is its slot number. */
struct saga_slot {
    struct saga_instance row; /* as stored, or as it will be inserted */
    int partition;            /* of the saga id; set before a unit runs */
    /* state after the units run so far */
    bool present; /* there is an instance */
    bool completed;
    struct text state;           /* JSON; set if present */
    int revision;                /* of `state` */
    bool held;                   /* the script's slot holds `state` */
    bool dirty;                  /* the row has to be written */
    struct saga_steps *steps;    /* set for a present orchestrated saga */
    struct text chain;           /* see model/saga/saga_correlation.h */
    int restarts;                /* instances that this batch has replaced */
    struct saga_instance former; /* the first of them, if it is `stored` */
    struct saga_steps *passed;   /* their rounds whose problems are unsaved */
    int64_t ignored, ignored_at; /* start events, and the last one's position */
    struct saga_alert *alerts;   /* model/saga/saga_alert.c */
};

struct saga_batch {
    struct saga_batch_options options;
    struct saga_instances instances;
    struct saga_step_store steps;
    struct effects *effects;
    struct saga_deadlines *deadlines;
    struct handler_sql *sql;
    struct state_table state;
    bool has_suspended; /* some sagas await a suspended step */
    struct saga_moved moved;

    /* the current transaction */
    struct arena arena;
    struct map ids; /* saga id -> slot */
    struct saga_slot *slots;
    size_t nslots, slots_capacity;
    struct buffer json;
    bool is_woken;                   /* a unit brings the outcome of a call */
    const char *suspended_deadlines; /* SAGA_DECLARED_DEADLINES, or NULL */
    struct saga_associations associations;
    struct map request_ids;        /* command id -> place in `requests` */
    struct saga_request *requests; /* model/saga/saga_request.c */
    struct saga_stray *strays;     /* model/saga/saga_stray.c */
    size_t nstrays;
};

/** Everything in `options` is borrowed and must outlive the batch. */
void saga_batch_init(struct saga_batch *batch,
                     const struct saga_batch_options *options);
void saga_batch_free(struct saga_batch *batch);

/** The units are borrowed until the batch ends. */
void saga_batch_begin(struct saga_batch *batch, const struct unit *units,
                      size_t count);
/**
 * Returns the slot for a saga id. The id's bytes must live until the batch
 * ends.
 */
size_t saga_batch_add(struct saga_batch *batch, struct text saga_id);
/** Adds the sagas that a key can reach. With `strict`, a UUID without a saga
 * reaches the one that is written in the other case. */
void saga_batch_expect(struct saga_batch *batch, struct text key);
/** After the load: returns the slot of a unit, and sets its partition. */
size_t saga_batch_find(struct saga_batch *batch, const struct unit *unit);
enum status saga_batch_load(struct saga_batch *batch, struct db *db,
                            struct diag *diag) MUST_CHECK;

/**
 * One unit of work on one saga. On FAILED with *failure, the unit is undone.
 * Any other failure is a database error.
 */
typedef enum status (*saga_work_fn)(void *arg, struct saga_batch *batch,
                                    size_t slot, struct failure *failure,
                                    struct diag *diag);
/** Runs a unit of work, with the contract of applier_ops.apply. */
enum status saga_batch_run(struct saga_batch *batch, struct db *db, size_t unit,
                           size_t slot, saga_work_fn work, void *arg,
                           enum apply_verdict *verdict, struct failure *failure,
                           struct diag *diag) MUST_CHECK;
/**
 * Calls a script function on the slot's state, creating the instance if there
 * is none. Use it inside a unit of work. The caller sets the declaration,
 * message and attempt of `call`, and the function and arguments of `saga`.
 */
enum status saga_batch_call(struct saga_batch *batch, size_t slot,
                            struct handler_call *call,
                            struct handler_saga *saga, struct failure *failure,
                            struct diag *diag) MUST_CHECK;

/** Returns the variant of the declaration for the unit's source. */
const struct declaration *saga_batch_declaration(const struct saga_batch *batch,
                                                 const struct unit *unit);

/** Creates an instance in an empty slot. Use it inside a unit of work. */
void saga_batch_begin_instance(struct saga_batch *batch, size_t slot);

/**
 * Queues the units' changes and writes their effects. FAILED with *failure if a
 * unit's result cannot be written. CONFLICT if another transaction created or
 * updated the same saga.
 */
enum status saga_batch_finish(struct saga_batch *batch, struct db *db,
                              struct failure *failure,
                              struct diag *diag) MUST_CHECK;
/** Returns the "script:line" of the queued statement with this tag, or "". */
const char *saga_batch_where(const struct saga_batch *batch, int64_t tag);
void saga_batch_end(struct saga_batch *batch);

/** The row id for a deadline that the running unit sets. */
struct uuid saga_batch_deadline_id(struct saga_batch *batch, struct text name);

#endif
