/*
 * Saga step store -- bulk reads and writes of SAGA_STEPS.
 * model/saga/saga_steps.h interprets the rows.
 */
#ifndef HOST_MODEL_SAGA_SAGA_STEP_STORE_H
#define HOST_MODEL_SAGA_SAGA_STEP_STORE_H

#include "driver/db/db.h"
#include "model/saga/saga_steps.h"
#include "store/schema/names.h"

/** The statements of one saga type. The fields are private. */
struct saga_step_store {
    struct text saga_type;
    struct db_table insert, update;
};

/** A saga id and the steps of its instance. */
struct saga_step_owner {
    struct text saga_id;
    struct saga_steps *steps;
    struct text
        *chain; /* a load sets it to the metadata of the step deadline */
};

/** All arguments are borrowed and must outlive `store`. */
void saga_step_store_init(struct saga_step_store *store, const char *saga_type,
                          const struct names *names);

/**
 * Loads the rows of `count` distinct instances in a constant number of round
 * trips. Their `steps` must have only rules, instance and arena set. REFUSED if
 * a row awaits an undeclared step.
 */
enum status saga_step_store_load(const struct saga_step_store *store,
                                 struct db *db,
                                 const struct saga_step_owner *owners,
                                 size_t count, struct arena *arena,
                                 struct diag *diag) MUST_CHECK;

/**
 * Loads one saga's rows and instance id, ignoring the declaration. `steps` must
 * have only its arena set.
 */
enum status saga_step_store_read(struct db *db, struct text saga_type,
                                 struct text saga_id, struct saga_steps *steps,
                                 struct diag *diag) MUST_CHECK;

/** Relates the rows that saga_step_store_read has loaded to these rules. */
void saga_step_store_bind(struct saga_steps *steps,
                          const struct saga_step_rule *rules, size_t nrules);

/**
 * Queues the new and changed rows, assigning ids and the time `now_us`. Sending
 * returns CONFLICT or UNIQUE if another transaction wrote them. `arena` holds
 * the queued data.
 */
enum status
saga_step_store_save(const struct saga_step_store *store, struct db *db,
                     const struct saga_step_owner *owners, size_t count,
                     struct uuid_source *ids, int64_t now_us, int64_t tag,
                     struct arena *arena, struct diag *diag) MUST_CHECK;

#endif
