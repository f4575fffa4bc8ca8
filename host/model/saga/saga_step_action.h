/* Saga step action -- records what an operator did to a step. */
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

/** Reads the column operator_json into the row. It skips damaged entries. */
void saga_step_actions_load(struct saga_step_row *row, struct text json,
                            struct arena *arena);

/** The value of that column, or TEXT_NONE if the row has no action. */
struct text saga_step_actions_json(const struct saga_step_row *row,
                                   struct arena *arena);

/** Logs the actions that are not stored yet. */
void saga_step_action_log(const struct saga_steps *steps, const struct log *log,
                          const char *saga_type, struct text saga_id);

#endif
