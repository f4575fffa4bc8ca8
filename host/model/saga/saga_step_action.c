#include "model/saga/saga_step_action.h"

#include "base/buffer.h"
#include "base/clock.h"

#define COLUMN_MAX 1000
#define OPENING    "[operator: "
#define BACK       "compensation "
#define CUT        "..."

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
static void put(struct saga_step_row *row, struct saga_step_action action,
                struct arena *arena)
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
    put(row,
        (struct saga_step_action){.kind = kind,
                                  .compensation = row->has_compensation_id,
                                  .at = steps->now},
        steps->arena);
    row->changed = true;
}

/* Removes `word` from the start of the text, if it is there. */
static bool skip(struct text *rest, const char *word)
{
    const size_t len = strlen(word);

    if (rest->data == NULL || rest->len < len ||
        memcmp(rest->data, word, len) != 0)
        return false;
    *rest = (struct text){rest->data + len, rest->len - len};
    return true;
}

static bool parse(struct text *rest, struct saga_step_action *action)
{
    struct text time;
    const char *end;

    *action = (struct saga_step_action){.stored = true};
    while (!skip(rest, kinds[action->kind].word))
        if (action->kind++ == SAGA_ACTION_CANCEL)
            return false;
    if (!skip(rest, " "))
        return false;
    action->compensation = skip(rest, BACK);
    end = memchr(rest->data, 'Z', rest->len);
    if (end == NULL)
        return false;
    time = (struct text){rest->data, (size_t)(end + 1 - rest->data)};
    *rest = (struct text){end + 1, rest->len - time.len};
    return clock_parse(time, &action->at, NULL) == STATUS_OK;
}

void saga_step_action_load(struct saga_step_row *row, struct arena *arena)
{
    struct text rest = row->reason;
    struct saga_step_action action;

    for (bool more = skip(&rest, OPENING); more && parse(&rest, &action);
         more = skip(&rest, ", ")) {
        put(row, action, arena);
        if (skip(&rest, "]")) {
            row->reason = skip(&rest, " ") || rest.len > 0 ? rest : TEXT_NONE;
            return;
        }
    }
    row->nactions = 0;
}

struct text saga_step_action_column(const struct saga_step_row *row,
                                    struct arena *arena)
{
    struct buffer out = BUFFER_EMPTY;
    struct text reason = row->reason, kept;

    if (row->nactions == 0)
        return reason;
    for (size_t i = 0; i < row->nactions; i++) {
        const struct saga_step_action *action = &row->actions[i];
        char time[CLOCK_TEXT_SIZE];

        clock_format(action->at, time);
        buffer_printf(&out, "%s%s %s%s", i == 0 ? OPENING : ", ",
                      kinds[action->kind].word,
                      action->compensation ? BACK : "", time);
    }
    buffer_append_string(&out, reason.data != NULL ? "] " : "]");
    if (out.len + reason.len > COLUMN_MAX)
        reason.len = text_utf8_prefix(reason,
                                      COLUMN_MAX - out.len - strlen(CUT));
    if (reason.data != NULL)
        buffer_append_text(&out, reason);
    buffer_append_string(&out, reason.len < row->reason.len ? CUT : "");
    kept = arena_copy(arena, buffer_text(&out));
    buffer_free(&out);
    return kept;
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
