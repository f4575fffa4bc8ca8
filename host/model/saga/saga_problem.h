/*
 * Saga problem -- the problems in MOONTIDE_SAGA_ROUNDS, as an operator reads
 * and resolves them. A saga raises its own through model/saga/saga_round.h.
 */
#ifndef HOST_MODEL_SAGA_SAGA_PROBLEM_H
#define HOST_MODEL_SAGA_SAGA_PROBLEM_H

#include "base/arena.h"
#include "driver/db/db.h"
#include "store/schema/names.h"

#define SAGA_PROBLEM_NOTE_MAX     1000 /* characters */
#define SAGA_PROBLEM_LATE_REMOVED "late_removed"

struct saga_problem {
    struct uuid instance, message_id;
    struct text step, word; /* the word is as in the column `problem` */
    int64_t raised_at;
    int64_t resolved_at; /* 0 while it is open */
    struct text note;
};

/** The oldest is first. */
struct saga_problems {
    struct saga_problem *items;
    size_t count;
};

/** Reads the open and resolved problems of instances into `arena`. */
enum status saga_problems_read(struct db *db, const struct uuid *instances,
                               size_t count, struct arena *arena,
                               struct saga_problems *problems,
                               struct diag *diag) MUST_CHECK;

/** The oldest open problem, or NULL. */
const struct saga_problem *
saga_problems_open(const struct saga_problems *problems);

/** These say what has happened to the step, and what a person has to do. */
const char *saga_problem_cause(const struct saga_problem *problem);
const char *saga_problem_remedy(const struct saga_problem *problem);

/** Resolves the open problems of a saga in the caller's transaction, and sets
 * *count. */
enum status saga_problems_resolve(struct db *db, struct text saga_type,
                                  struct text saga_id, int64_t now,
                                  const char *note, int64_t *count,
                                  struct diag *diag) MUST_CHECK;

/** Ends each problem of a removed step whose success the saga has taken after
 * the step's return. No transaction may be open. */
enum status saga_problems_review(struct db *db, struct diag *diag) MUST_CHECK;

/** Opens a problem for the saga's current instance, in the caller's
 * transaction. It replaces any other problem of the message. Does nothing if
 * the saga is gone or the message has had this problem. The instance and the
 * resolution in `problem` are not read. */
enum status saga_problem_raise(struct db *db, const struct names *names,
                               struct text saga_type, struct text saga_id,
                               const struct saga_problem *problem,
                               struct arena *arena,
                               struct diag *diag) MUST_CHECK;

#endif
