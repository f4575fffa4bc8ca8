#include "model/saga/saga_step_reason.h"

#include "base/buffer.h"
#include "base/clock.h"
#include "model/saga/saga_step_action.h"

#include <stdio.h>

#define OPENING       "[operator: "
#define BACK          "compensation "
#define CUT           "..."
#define LATE_WORDS    " declined later"
#define DECLINED_LATE ";" LATE_WORDS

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

/* Whether this starts with DECLINED_LATE, apart from any backslashes after the
 * semicolon. The column has one more of them than the reason. */
static bool resembles_late(struct text rest)
{
    if (!skip(&rest, ";"))
        return false;
    while (skip(&rest, "\\"))
        continue;
    return skip(&rest, LATE_WORDS);
}

static void append_reason(struct buffer *out, struct text rest, bool escapes)
{
    while (rest.len > 0) {
        const bool late = resembles_late(rest);

        buffer_append_char(out, *rest.data++);
        rest.len--;
        if (late && escapes)
            buffer_append_char(out, '\\');
        else if (late)
            (void)skip(&rest, "\\");
    }
}

static struct text keep(struct buffer *text, struct arena *arena)
{
    const struct text kept = text->len > 0
                                 ? arena_copy(arena, buffer_text(text))
                                 : TEXT_NONE;

    buffer_free(text);
    return kept;
}

static bool parse(struct text *rest, struct saga_step_action *action)
{
    struct text time;
    const char *end;

    *action = (struct saga_step_action){.stored = true};
    while (!skip(rest, saga_step_action_word(action)))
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

/* Returns the rest of the column. */
static struct text load_actions(struct saga_step_row *row, struct arena *arena)
{
    struct text rest = row->reason;
    struct saga_step_action action;

    if (skip(&rest, OPENING "] "))
        return rest;
    for (bool more = skip(&rest, OPENING); more && parse(&rest, &action);
         more = skip(&rest, ", ")) {
        saga_step_action_put(row, action, arena);
        if (skip(&rest, "] ") || skip(&rest, "]"))
            return rest;
    }
    row->nactions = 0;
    return row->reason;
}

void saga_step_reason_load(struct saga_step_row *row, struct arena *arena)
{
    const struct text late = TEXT_LITERAL(DECLINED_LATE);
    struct text rest = load_actions(row, arena);
    struct buffer reason = BUFFER_EMPTY;

    row->declined_late = rest.len >= late.len &&
                         memcmp(rest.data + rest.len - late.len, late.data,
                                late.len) == 0;
    rest.len -= row->declined_late ? late.len : 0;
    append_reason(&reason, rest, false);
    row->reason = keep(&reason, arena);
}

/* An empty list escapes a reason that starts like a list. */
static void append_actions(struct buffer *out, const struct saga_step_row *row)
{
    struct text reason = row->reason;

    if (row->nactions == 0 && !skip(&reason, OPENING))
        return;
    buffer_append_string(out, OPENING);
    for (size_t i = 0; i < row->nactions; i++) {
        const struct saga_step_action *action = &row->actions[i];
        char time[CLOCK_TEXT_SIZE];

        clock_format(action->at, time);
        buffer_printf(out, "%s%s %s%s", i == 0 ? "" : ", ",
                      saga_step_action_word(action),
                      action->compensation ? BACK : "", time);
    }
    buffer_append_string(out, row->reason.len > 0 || row->declined_late ? "] "
                                                                        : "]");
}

struct text saga_step_reason_column(const struct saga_step_row *row,
                                    struct arena *arena)
{
    const char *late = row->declined_late ? DECLINED_LATE : "";
    const size_t room = SAGA_STEP_REASON_CHARS - strlen(late);
    struct buffer out = BUFFER_EMPTY;

    append_actions(&out, row);
    append_reason(&out, row->reason, true);
    if (text_utf8_length(buffer_text(&out)) > room) {
        out.len = text_utf8_prefix_chars(buffer_text(&out), room - strlen(CUT));
        buffer_append_string(&out, CUT);
    }
    buffer_append_string(&out, late);
    return keep(&out, arena);
}

struct text saga_step_reason_shown(const struct saga_step_row *row,
                                   char out[SAGA_STEP_REASON_SIZE])
{
    if (!row->declined_late)
        return row->reason;
    snprintf(out, SAGA_STEP_REASON_SIZE, "%.*s" DECLINED_LATE,
             (int)row->reason.len, row->reason.len > 0 ? row->reason.data : "");
    return text_of(out);
}
