/*
 * Saga step action -- records what an operator did to a step. The actions are
 * stored at the start of failure_reason, which needs no change of the schema:
 *
 *     [operator: retry 2026-05-04T10:00:00.000000Z] no reply within 10 min
 *
 * Loading separates them again, so scripts see only the reason.
 */
#ifndef HOST_MODEL_SAGA_SAGA_STEP_ACTION_H
#define HOST_MODEL_SAGA_SAGA_STEP_ACTION_H

#include "base/log.h"
#include "model/saga/saga_steps.h"

enum saga_step_action_kind {
    SAGA_ACTION_RETRY,
    SAGA_ACTION_FRESH,
    SAGA_ACTION_CONFIRM,
    SAGA_ACTION_CANCEL,
};

struct saga_step_action {
    enum saga_step_action_kind kind;
    bool compensation;
    bool stored; /* it was loaded with the row */
    int64_t at;
};

/** Such as "confirm". */
const char *saga_step_action_word(const struct saga_step_action *action);

/** Records an action on the row's awaited message. It replaces an earlier one
 * of the same kind on that message, which bounds the list. */
void saga_step_action_add(const struct saga_steps *steps,
                          struct saga_step_row *row,
                          enum saga_step_action_kind kind);

/** Moves the actions out of a loaded row's reason. */
void saga_step_action_load(struct saga_step_row *row, struct arena *arena);
/** The value of failure_reason. A reason that no longer fits ends in "...". */
struct text saga_step_action_column(const struct saga_step_row *row,
                                    struct arena *arena);

/** Logs the actions that are not stored yet. */
void saga_step_action_log(const struct saga_steps *steps, const struct log *log,
                          const char *saga_type, struct text saga_id);

#endif
