/*
 * Up to 0.7.0, SAGA_STEPS.failure_reason also held operator actions and flags:
 *
 *     [operator: retry 2026-05-04T10:00:00.000000Z] no answer; declined later
 *
 * A rejection that resembled either part was escaped. The states SENT and
 * REPLACED had a flag in place of a reason, and REPLACED was stored as SKIPPED.
 */
#include "store/migration/conversions.h"

#include "base/clock.h"
#include "base/json_member.h"

#include <stdlib.h>

#define OPENING       "[operator: "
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

static bool take_action(struct text *rest, struct buffer *json)
{
    static const char *const words[] = {"retry", "fresh", "confirm", "cancel",
                                        NULL};
    const char *const *word = words, *end;
    bool first = true, compensation;
    struct text time;
    int64_t at;

    while (*word != NULL && !skip(rest, *word))
        word++;
    if (*word == NULL || !skip(rest, " "))
        return false;
    compensation = skip(rest, "compensation ");
    end = memchr(rest->data, 'Z', rest->len);
    if (end == NULL)
        return false;
    time = (struct text){rest->data, (size_t)(end + 1 - rest->data)};
    *rest = (struct text){end + 1, rest->len - time.len};
    if (clock_parse(time, &at, NULL) != STATUS_OK)
        return false;
    buffer_append_string(json, json->len == 0 ? "[{" : ",{");
    json_member_string(json, &first, "action", *word);
    json_member_bool(json, &first, "compensation", compensation);
    json_member_time(json, &first, "at", at);
    buffer_append_char(json, '}');
    return true;
}

/* Returns the rest of the column. A damaged list stays a part of the reason. */
static struct text take_actions(struct text column, struct buffer *json)
{
    struct text rest = column;

    if (skip(&rest, OPENING "] "))
        return rest;
    for (bool more = skip(&rest, OPENING); more && take_action(&rest, json);
         more = skip(&rest, ", "))
        if (skip(&rest, "] ") || skip(&rest, "]")) {
            buffer_append_char(json, ']');
            return rest;
        }
    buffer_clear(json);
    return column;
}

static bool take_late(struct text *rest)
{
    const struct text late = TEXT_LITERAL(DECLINED_LATE);

    if (rest->len < late.len ||
        memcmp(rest->data + rest->len - late.len, late.data, late.len) != 0)
        return false;
    rest->len -= late.len;
    return true;
}

/* Whether this starts with DECLINED_LATE, apart from any backslashes after the
 * semicolon. The column had one more of them than the reason. */
static bool resembles_late(struct text rest)
{
    if (!skip(&rest, ";"))
        return false;
    while (skip(&rest, "\\"))
        continue;
    return skip(&rest, LATE_WORDS);
}

static void unescape(struct text rest, struct buffer *reason)
{
    while (rest.len > 0) {
        const bool late = resembles_late(rest);

        buffer_append_char(reason, *rest.data++);
        rest.len--;
        if (late)
            (void)skip(&rest, "\\");
    }
}

static struct db_value text_or_null(const struct buffer *text)
{
    return text->len > 0 ? db_text_value(buffer_text(text)) : db_null();
}

enum status convert_saga_steps(struct migration_page *page, struct db_rows *row,
                               struct diag *diag)
{
    const struct text state = db_get_text(row, 1);
    const bool replaced = text_equal(state, TEXT_LITERAL("SKIPPED")) &&
                          db_get_int64(row, 2) > 0;
    struct buffer actions = BUFFER_EMPTY, reason = BUFFER_EMPTY;
    struct text rest = take_actions(db_get_text(row, 3), &actions);
    const bool late = take_late(&rest);
    const bool cancelled = text_equal(state, TEXT_LITERAL("SENT")) &&
                           text_equal(rest,
                                      TEXT_LITERAL("cancellation requested"));
    int replaced_by = 0;

    (void)diag;
    unescape(rest, &reason);
    rest = buffer_text(&reason);
    if (replaced && skip(&rest, "replaced by round ") && rest.len < 10)
        replaced_by = (int)strtol(rest.data, NULL, 10);
    if (cancelled || replaced_by > 0)
        buffer_clear(&reason);
    migration_write(page, "write",
                    (const struct db_value[]){
                        db_uuid(db_get_uuid(row, 0)),
                        replaced ? db_string("REPLACED") : db_text_value(state),
                        text_or_null(&reason), db_integer(late),
                        db_integer(cancelled),
                        replaced_by > 0 ? db_integer(replaced_by) : db_null(),
                        text_or_null(&actions)},
                    7);
    buffer_free(&actions);
    buffer_free(&reason);
    return STATUS_OK;
}
