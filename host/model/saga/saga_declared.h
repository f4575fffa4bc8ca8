/*
 * Saga declared -- checks that a declaration still has the steps that its
 * stored sagas need. The reply to an undeclared step would match no wanted type
 * and be skipped silently, so such a consumer must not run.
 *
 * A step with nothing to undo is the exception. A saga that has finished it no
 * longer needs it. Its removal only suspends it: the sagas that await it wait,
 * and its replies become dead letters when it returns. Scripts that read such a
 * reply for another purpose would consume it, so they must not run.
 */
#ifndef HOST_MODEL_SAGA_SAGA_DECLARED_H
#define HOST_MODEL_SAGA_SAGA_DECLARED_H

#include "driver/db/db.h"
#include "model/declaration.h"
#include "model/saga/saga_steps.h"
#include "store/schema/names.h"

/* A step's entry in the manifest outlasts the step. Its value is one of these
 * marks, followed by a JSON array of the replies to the step's command. */
#define SAGA_DECLARED_REQUIRED  "required step" /* compensated, or the pivot */
#define SAGA_DECLARED_REMOVABLE "removable step"

/** The key of that entry. It lives in `arena`. */
const char *saga_declared_key(struct text step, struct arena *arena);

/** Returns the replies of an entry that has the mark, and otherwise NULL. */
const char *saga_declared_replies(const char *entry, const char *mark);

/** The sagas that have one step in one state. */
struct saga_need {
    struct text example, step, state;
    int64_t count;
    bool awaits_reply, awaits_confirmation;
};

/** Lists the steps that the declaration lacks and that await a reply or may
 * need compensation, in one round trip. The list lives in `arena`. */
enum status saga_declared_needs(struct db *db,
                                const struct declaration *declaration,
                                struct arena *arena, struct saga_need **needs,
                                size_t *count, struct diag *diag) MUST_CHECK;

/** The caller sets the members before `missing`, and zeroes the rest. */
struct saga_declared {
    struct db *db;
    const struct names *names;
    const struct declaration *declaration;

    /* Each is empty, or a sentence about the first such step. */
    struct buffer missing;   /* it stalls the consumer */
    struct buffer suspended; /* some sagas wait for it */
};

/** Finds nothing unless the declaration is a saga. Call saga_declared_free,
 * also after a failure. */
enum status saga_declared_inspect(struct saga_declared *saga,
                                  struct diag *diag) MUST_CHECK;
void saga_declared_free(struct saga_declared *saga);

/** Whether a row awaits a reply to a step or compensation that is no longer
 * declared. */
bool saga_declared_lacks(const struct saga_steps *steps,
                         const struct saga_step_row *row);

/** Appends the sentence that describes a missing step. */
void saga_declared_describe(struct text saga_id, struct text step,
                            struct text state, struct buffer *out);

/* The manifest's key for a JSON array of the deadline handlers that
 * deployments have removed. */
#define SAGA_DECLARED_DEADLINES "suspended-deadlines"

/** Whether a JSON array of the manifest, which may be NULL, has the name. */
bool saga_declared_lists(const char *json, struct text wanted);

bool saga_declared_has_deadline(const struct declaration *declaration,
                                struct text name);

#endif
