#include "model/saga/saga_step_reason.h"

#include "base/buffer.h"
#include "base/clock.h"
#include "model/saga/saga_step_action.h"

#include <stdio.h>
#include <stdlib.h>

#define OPENING       "[operator: "
#define BACK          "compensation "
#define CANCEL_MARK   "cancellation requested"
#define REPLACED_BY   "replaced by round "
#define OWN_SIZE      48
#define CUT           "..."
#define LATE_WORDS    " declined later"
#define DECLINED_LATE ";" LATE_WORDS

/* Removes `word` from the start of the text, if it is there. */
static bool skip(struct text *rest, const char *word)
{
    const size_t len = strlen(word);

    if (rest->len < len || memcmp(rest->data, word, len) != 0)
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

static void load_own(struct saga_step_row *row)
{
    struct text rest = row->reason;

    row->cancel_requested = row->state == SAGA_STEP_SENT &&
                            text_equal(rest, TEXT_LITERAL(CANCEL_MARK));
    if (row->state == SAGA_STEP_REPLACED && skip(&rest, REPLACED_BY))
        row->replaced_by = (int)strtol(rest.data, NULL, 10);
    if (row->cancel_requested || row->replaced_by > 0)
        row->reason = TEXT_NONE;
}

/* The row's reason, or the host's text in its place. */
static struct text reason_of(const struct saga_step_row *row,
                             char own[OWN_SIZE])
{
    if (row->cancel_requested)
        return TEXT_LITERAL(CANCEL_MARK);
    if (row->replaced_by == 0)
        return row->reason;
    snprintf(own, OWN_SIZE, REPLACED_BY "%d", row->replaced_by);
    return text_of(own);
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
    load_own(row);
}

/* An empty list escapes a reason that starts like a list. */
static void append_actions(struct buffer *out, const struct saga_step_row *row,
                           struct text reason)
{
    const bool more = reason.len > 0 || row->declined_late;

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
    buffer_append_string(out, more ? "] " : "]");
}

struct text saga_step_reason_column(const struct saga_step_row *row,
                                    struct arena *arena)
{
    const char *late = row->declined_late ? DECLINED_LATE : "";
    const size_t room = SAGA_STEP_REASON_CHARS - strlen(late);
    char own[OWN_SIZE];
    const struct text reason = reason_of(row, own);
    struct buffer out = BUFFER_EMPTY;

    append_actions(&out, row, reason);
    append_reason(&out, reason, true);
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
    char own[OWN_SIZE];
    const struct text reason = reason_of(row, own);

    if (!row->declined_late && reason.data != own)
        return reason;
    snprintf(out, SAGA_STEP_REASON_SIZE, "%.*s%s", (int)reason.len,
             reason.len > 0 ? reason.data : "",
             row->declined_late ? DECLINED_LATE : "");
    return text_of(out);
}
