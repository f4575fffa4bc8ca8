#include "model/saga/saga_step_action.h"

#include "base/clock.h"
#include "base/json.h"
#include "base/json_member.h"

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

static bool string_of(struct json_value object, const char *name,
                      struct text *string)
{
    struct json_value value;

    if (!json_find(object, text_of(name), &value) || value.kind != JSON_STRING)
        return false;
    *string = (struct text){value.raw.data + 1, value.raw.len - 2};
    return true;
}

static bool parse(struct json_value item, struct saga_step_action *action)
{
    struct json_value back;
    struct text word, time;

    *action = (struct saga_step_action){
        .stored = true,
        .compensation = json_find(item, TEXT_LITERAL("compensation"), &back) &&
                        back.kind == JSON_TRUE};
    if (!string_of(item, "action", &word) || !string_of(item, "at", &time))
        return false;
    while (!text_equal(word, text_of(kinds[action->kind].word)))
        if (action->kind++ == SAGA_ACTION_CANCEL)
            return false;
    return clock_parse(time, &action->at, NULL) == STATUS_OK;
}

void saga_step_actions_load(struct saga_step_row *row, struct text json,
                            struct arena *arena)
{
    struct saga_step_action action;
    struct json_members items;
    struct json_value item;

    if (json.len == 0 || json_check(json, NULL, NULL) != STATUS_OK ||
        json_first(json).kind != JSON_ARRAY)
        return;
    items = json_members_of(json_first(json));
    while (json_items_next(&items, &item))
        if (parse(item, &action))
            put(row, action, arena);
}

struct text saga_step_actions_json(const struct saga_step_row *row,
                                   struct arena *arena)
{
    struct buffer out = BUFFER_EMPTY;
    struct text json;

    if (row->nactions == 0)
        return TEXT_NONE;
    for (size_t i = 0; i < row->nactions; i++) {
        const struct saga_step_action *action = &row->actions[i];
        bool first = true;

        buffer_append_string(&out, i == 0 ? "[{" : ",{");
        json_member_string(&out, &first, "action", kinds[action->kind].word);
        json_member_bool(&out, &first, "compensation", action->compensation);
        json_member_time(&out, &first, "at", action->at);
        buffer_append_char(&out, '}');
    }
    buffer_append_char(&out, ']');
    json = arena_copy(arena, buffer_text(&out));
    buffer_free(&out);
    return json;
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
