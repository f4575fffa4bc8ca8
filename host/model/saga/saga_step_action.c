#include "model/saga/saga_step_action.h"

static const struct {
    const char *word, *done;
} kinds[] = {
    [SAGA_ACTION_RETRY] = {"retry", "resent"},
    [SAGA_ACTION_FRESH] = {"fresh", "replaced"},
    [SAGA_ACTION_CONFIRM] = {"confirm", "confirmed"},
    [SAGA_ACTION_CANCEL] = {"cancel", "cancelled the saga during"},
};

const char *saga_step_action_word(const struct saga_step_action *action)
{
    return kinds[action->kind].word;
}

/* Makes a new list, because the copy of the row for an undo shares the old. */
void saga_step_action_put(struct saga_step_row *row,
                          struct saga_step_action action, struct arena *arena)
{
    struct saga_step_action *list = arena_alloc(arena, (row->nactions + 1) *
                                                           sizeof(*list));
    size_t count = 0;

    for (size_t i = 0; i < row->nactions; i++)
        if (row->actions[i].kind != action.kind ||
            row->actions[i].compensation != action.compensation)
            list[count++] = row->actions[i];
    list[count++] = action;
    row->actions = list;
    row->nactions = count;
}

void saga_step_action_add(const struct saga_steps *steps,
                          struct saga_step_row *row,
                          enum saga_step_action_kind kind)
{
    saga_step_action_put(
        row,
        (struct saga_step_action){.kind = kind,
                                  .compensation = row->has_compensation_id,
                                  .at = steps->now},
        steps->arena);
    row->changed = true;
}

void saga_step_action_log(const struct saga_steps *steps, const struct log *log,
                          const char *saga_type, struct text saga_id)
{
    const struct log_about about = {.consumer = saga_type};

    for (size_t r = 0; r < steps->nrows; r++)
        for (size_t i = 0; i < steps->rows[r].nactions; i++) {
            const struct saga_step_action *action = &steps->rows[r].actions[i];

            if (!action->stored)
                log_write(log, LOG_INFO, &about,
                          "saga '%.*s': an operator %s the %s of step '%.*s'",
                          TEXT_ARGS(saga_id), kinds[action->kind].done,
                          action->compensation ? "compensation" : "command",
                          TEXT_ARGS(steps->rows[r].name));
        }
}
