/*
 * Saga instance -- bulk reads and writes of SAGA_INSTANCES, which has one row
 * per saga. model/saga/saga_batch.h holds the logic.
 *
 * The row's id identifies the instance, so a saga that is deleted and started
 * again gets a new one. The version starts at a random value and every write
 * checks it, so no write affects a row that has changed since it was read.
 */
#ifndef HOST_MODEL_SAGA_SAGA_INSTANCE_H
#define HOST_MODEL_SAGA_SAGA_INSTANCE_H

#include "base/arena.h"
#include "driver/db/db.h"
#include "store/schema/names.h"

/** A saga's row. Its texts are borrowed. */
struct saga_instance {
    struct text saga_id;
    bool stored; /* it has a row; otherwise the fields below are unset */
    struct uuid id;
    int64_t version;
    struct text state; /* JSON */
    int revision;      /* of the state */
    bool completed;
    int64_t completed_at; /* time of completion, in microseconds */
    bool completes;       /* the next write completes it */
};

/** The statements of one saga type. The fields are private. */
struct saga_instances {
    struct text saga_type;
    struct db_table insert, update, complete;
};

/** All arguments are borrowed and must outlive `instances`. */
void saga_instances_init(struct saga_instances *instances,
                         const char *saga_type, const struct names *names);

/**
 * Fills `count` items, whose distinct saga ids the caller has set, in a
 * constant number of round trips. Bytes go to `arena`.
 */
enum status saga_instances_load(const struct saga_instances *instances,
                                struct db *db, struct saga_instance *items,
                                size_t count, struct arena *arena,
                                struct diag *diag) MUST_CHECK;

/** An id that all instances with this saga id share. */
struct uuid saga_instance_lineage(const struct saga_instance *instance);
/** The namespace of the ids of an instance's commands; see model/cause.h. */
struct uuid saga_instance_id_space(const struct saga_instance *instance,
                                   const struct uuid *installation);

/** The first version of a new instance: the random part of its id. */
int64_t saga_instance_version(const struct uuid *id);

/**
 * These functions queue inserts of new rows and updates of stored rows. An
 * insert fails with UNIQUE if the saga already has a row. An update increments
 * `version`, and fails with CONFLICT if the stored version is not the one that
 * was read. All bytes must live until they are sent. Parameters are allocated
 * from `arena`.
 */
enum status saga_instances_insert(const struct saga_instances *instances,
                                  struct db *db,
                                  const struct saga_instance *const *rows,
                                  size_t count, int64_t tag,
                                  struct arena *arena,
                                  struct diag *diag) MUST_CHECK;
enum status saga_instances_update(const struct saga_instances *instances,
                                  struct db *db,
                                  const struct saga_instance *const *rows,
                                  size_t count, int64_t tag,
                                  struct arena *arena,
                                  struct diag *diag) MUST_CHECK;

#endif
