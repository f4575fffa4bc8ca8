#include "feature/query/query_exact.h"

#include "driver/db/exact.h"
#include "feature/query/query_compare.h"

#include <stdlib.h>

#define PICK_FIRST "min max first_value last_value nth_value likely unlikely"
#define KEEP_KIND  "abs ceil ceiling floor trunc mod total"
#define JSON_LISTS "json json_array json_group_array"

static bool is(const struct query_editor *editor,
               const struct query_token *token, const char *words)
{
    return query_text_is(&editor->text, (size_t)(token - editor->text.tokens),
                         words);
}

/* A decimal field would refuse the error of a long sum of doubles. */
static bool is_exact(const struct query_value *value)
{
    return value->kind == QUERY_DOUBLE
               ? (value->first->uses & QUERY_FILLS_FRACTION) != 0
               : value->kind >= QUERY_ANY;
}

/* The exact functions read a text themselves. */
static void take(struct query_editor *editor, struct query_value *result,
                 struct query_value *operand)
{
    if (operand->form != QUERY_TEXT && result->kind != QUERY_DOUBLE)
        query_value_number(editor, operand);
    query_value_scale(editor, operand);
    result->origin = query_value_join(editor, result->origin, operand->origin);
}

/* --- operators ------------------------------------------------------------ */

/* A text for SQLite alone keeps SQLite's rules, and never fails. Its amounts
 * pass through EXACT_CALC only so that a loss of digits is counted. */
static bool replaces(const struct query_editor *editor,
                     const struct query_value *result, char sign)
{
    return is_exact(result) &&
           (editor->is_shared ||
            (sign != '%' && (result->first->uses & QUERY_FILLS_FRACTION)));
}

/* SQLite's own operators take all forms but the stored integers. */
static void take_operand(struct query_editor *editor,
                         struct query_value *result,
                         struct query_value *operand, bool is_replaced)
{
    if (is_replaced) {
        take(editor, result, operand);
        return;
    }
    query_value_scale(editor, operand);
    result->origin = query_value_join(editor, result->origin, operand->origin);
}

static bool is_whole(const struct query_value *value)
{
    return value->kind <= QUERY_PLAIN ||
           (value->kind == QUERY_DECIMAL && value->scale == 0);
}

/* Adding whole numbers leaves the fraction of a quotient as it is. */
static struct query_origin *quotients_of_sum(const struct query_value *operands,
                                             size_t count)
{
    const struct query_value *other = NULL;

    for (size_t i = 0; i < count; i++) {
        if (is_whole(&operands[i]))
            continue;
        if (other != NULL)
            return NULL;
        other = &operands[i];
    }
    return other != NULL ? other->quotients : NULL;
}

/* Returns the sign for EXACT_CALC. A field without places would refuse the
 * fraction of its last quotient. */
static char sign_of(struct query_editor *editor, struct query_value *result,
                    struct query_token *token)
{
    result->quotients = NULL;
    if (*token->text.data != '/' || !editor->is_shared ||
        result->kind != QUERY_DECIMAL)
        return *token->text.data;
    result->quotients = query_value_origin(editor, &token->uses);
    return token->uses & QUERY_FILLS_WHOLE ? '/' : EXACT_QUOTIENT;
}

struct query_value query_exact_chain(struct query_editor *editor,
                                     struct query_value *operands, size_t count)
{
    struct query_value result = {.first = operands->first,
                                 .kind = operands->kind,
                                 .scale = QUERY_SCALE_ANY};
    size_t open = 0; /* operators in the call that is not closed yet */

    for (struct query_value *right = operands + 1; right < operands + count;
         right++) {
        struct query_token *token = right[-1].last + 1;
        const char *suffix;
        bool is_replaced;
        char sign;

        result.last = token - 1;
        result.kind = right->kind > result.kind ? right->kind : result.kind;
        sign = sign_of(editor, &result, token);
        is_replaced = replaces(editor, &result, sign);
        if (right == operands + 1)
            take_operand(editor, &result, operands, is_replaced);
        take_operand(editor, &result, right, is_replaced);
        suffix = query_value_site(editor, &result);
        if (open == EXACT_CALC_OPERATORS || (open > 0 && !is_replaced)) {
            query_value_wrap(editor, &result, "", ")");
            open = 0;
        }
        if (!is_replaced)
            continue;
        if (open++ == 0)
            query_value_wrap(
                editor, &result,
                query_text_print(&editor->text, " " EXACT_CALC "%s(",
                                 editor->is_shared ? suffix : EXACT_LENIENT),
                "");
        token->instead = query_text_print(&editor->text, ",'%c',", sign);
    }
    result.last = operands[count - 1].last;
    if (open > 0)
        query_value_wrap(editor, &result, "", ")");
    if (is(editor, operands->last + 1, "+ -"))
        result.quotients = quotients_of_sum(operands, count);
    return result;
}

/* --- calls ---------------------------------------------------------------- */

/* All arguments but the one at `skipped` are alternatives. */
static struct query_value merge(struct query_editor *editor,
                                struct query_value *args, size_t count,
                                size_t skipped, bool are_compared)
{
    struct query_value **list = arena_alloc(editor->text.arena,
                                            count * sizeof(void *));
    size_t kept = 0;

    for (size_t i = 0; i < count; i++)
        if (i != skipped)
            list[kept++] = &args[i];
    return query_value_merge(editor, list, kept, are_compared);
}

/* Returns whether the function's result is one of its arguments. */
static bool picks(struct query_editor *editor, const struct query_token *name,
                  struct query_value *args, size_t count,
                  struct query_value *result)
{
    if (is(editor, name, "nullif")) {
        for (size_t i = 0; i < count; i++)
            query_value_scale(editor, &args[i]);
        query_compare(editor, QUERY_SAME, args, count);
        *result = merge(editor, args, 1, count, false);
    } else if (is(editor, name, "min max")) {
        *result = merge(editor, args, count, count, true);
    } else if (is(editor, name, PICK_FIRST)) {
        *result = merge(editor, args, 1, count, false);
    } else if (is(editor, name, "coalesce ifnull iif lag lead")) {
        *result = merge(editor, args, count,
                        is(editor, name, "iif")        ? 0
                        : is(editor, name, "lag lead") ? 1
                                                       : count,
                        false);
    } else {
        return false;
    }
    return true;
}

static void total(struct query_editor *editor, struct query_value *call,
                  struct query_value *arg)
{
    const bool is_sum = is(editor, call->first, "sum");
    const char *suffix;

    /* DISTINCT must take '7.0' and '7.00' for one amount. */
    if (arg->form == QUERY_TEXT && is(editor, arg->first - 1, "distinct"))
        query_value_collate(editor, arg);
    if (is_sum && arg->form == QUERY_UNITS) {
        call->form = QUERY_UNITS;
        call->origin = arg->origin;
    } else {
        take(editor, call, arg);
    }
    suffix = query_value_site(editor, call);
    if (is_exact(call))
        call->first->instead = is_sum ? query_text_print(&editor->text,
                                                         EXACT_SUM "%s", suffix)
                                      : EXACT_AVG;
    if (!is_sum) {
        call->kind = call->kind == QUERY_DOUBLE ? QUERY_DOUBLE : QUERY_DECIMAL;
        call->scale = QUERY_SCALE_ANY;
    }
}

static void round_to(struct query_editor *editor, struct query_value *call,
                     struct query_value *args, size_t count)
{
    if (count > 1 && call->kind < QUERY_DECIMAL)
        call->kind = QUERY_DECIMAL;
    take(editor, call, args);
    (void)query_value_site(editor, call);
    call->scale = QUERY_SCALE_ANY;
    if (editor->is_shared && is_exact(call))
        call->first->instead = EXACT_ROUND;
}

/* Returns whether the function computes a number from its first argument. */
static bool computes(struct query_editor *editor, struct query_value *call,
                     struct query_value *args, size_t count)
{
    if (!is(editor, call->first, "sum avg round " KEEP_KIND))
        return false;
    call->kind = args->kind;
    call->scale = args->scale;
    if (is(editor, call->first, "sum avg")) {
        total(editor, call, args);
    } else if (is(editor, call->first, "round")) {
        round_to(editor, call, args, count);
    } else {
        if (args->form != QUERY_UNITS || !is(editor, call->first, "abs"))
            query_value_number(editor, args);
        call->form = args->form;
        call->origin = args->origin;
    }
    return true;
}

void query_exact_call(struct query_editor *editor, struct query_value *call,
                      struct query_value *args, size_t count)
{
    struct query_value picked;

    call->kind = is(editor, call->first, "json_extract") ? QUERY_ANY
                                                         : QUERY_PLAIN;
    if (count == 0)
        return;
    if (picks(editor, call->first, args, count, &picked)) {
        picked.first = call->first;
        picked.last = call->last;
        *call = picked;
    } else if (is(editor, call->first, "count")) {
        if (args->form == QUERY_TEXT && is(editor, args->first - 1, "distinct"))
            query_value_collate(editor, args);
    } else if (computes(editor, call, args, count)) {
        for (size_t i = 1; i < count; i++)
            query_value_scale(editor, &args[i]);
    } else {
        for (size_t i = 0; i < count; i++) {
            query_value_scale(editor, &args[i]);
            if (is(editor, call->first, JSON_LISTS))
                call->origin = query_value_join(editor, call->origin,
                                                args[i].origin);
        }
    }
}

/* --- casts ---------------------------------------------------------------- */

void query_exact_cast(struct query_editor *editor, struct query_value *cast,
                      struct query_value *operand)
{
    const struct query_token *type = operand->last + 2;

    query_value_scale(editor, operand);
    cast->kind = QUERY_PLAIN;
    if (is(editor, type, "real float double")) {
        cast->kind = QUERY_DOUBLE;
        (void)query_value_site(editor, cast);
        /* This changes no number, but counts a loss of digits. */
        if (operand->kind != QUERY_DOUBLE && is_exact(cast))
            query_value_wrap(editor, operand, " " EXACT_READ EXACT_LENIENT "(",
                             ", 0)");
    } else if (is(editor, type, "decimal numeric dec")) {
        cast->kind = QUERY_DECIMAL;
        cast->form = QUERY_PARSED;
        cast->scale = QUERY_SCALE_ANY;
    } else if (is(editor, type, "text char varchar character")) {
        cast->kind = QUERY_ANY;
        return;
    }
    if (cast->kind == QUERY_DECIMAL && editor->is_shared &&
        is(editor, type + 1, "(")) {
        cast->scale = is(editor, type + 3, ",")
                          ? (int)strtol(type[4].text.data, NULL, 10)
                          : 0;
        cast->form = QUERY_NUMBER;
        take(editor, cast, operand);
        query_value_wrap(editor, operand, " " EXACT_CAST "(",
                         query_text_print(&editor->text, ", %d)", cast->scale));
    } else if (cast->kind != QUERY_PLAIN) {
        cast->origin = query_value_join(editor, cast->origin, operand->origin);
    }
}
