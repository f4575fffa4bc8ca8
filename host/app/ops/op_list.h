/*
 * Operator lists -- the search arguments and the cursors that they share. A
 * cursor holds the sort key of a page's last row, so rows that are added or
 * deleted meanwhile do not shift later pages.
 */
#ifndef HOST_APP_OPS_OP_LIST_H
#define HOST_APP_OPS_OP_LIST_H

#include "app/ops/ops.h"
#include "driver/db/search.h"

/* clang-format off */
#define OP_PARAM_CURSOR                                                        \
    {.name = "cursor", .argument = "C",                                        \
     .doc = "continue after the page with this JSON cursor"}
#define OP_PARAM_COUNT                                                         \
    {.name = "count", .type = OP_FLAG, .role = OP_JSON_OUTPUT,                 \
     .doc = "add the number of all matches to the JSON"}
/** `fields` names the searched fields, and `time` is a verb such as "staged". */
#define OP_PARAMS_SEARCH(fields, time)                                         \
    {.name = "text", .argument = "TEXT", .role = OP_FILTER,                    \
     .doc = "only with this text in " fields},                                 \
    {.name = "since", .argument = "TIME", .role = OP_FILTER,                   \
     .doc = "only " time " since this time or age, like 2h"},                  \
    {.name = "until", .argument = "TIME", .role = OP_FILTER,                   \
     .doc = "only " time " before this time or age"}
/* clang-format on */

#define OP_CURSOR_INVALID "the cursor is invalid, or belongs to another list"

/** USAGE for an invalid time or an empty text. */
enum status op_search_check(struct op_call *call, struct diag *diag) MUST_CHECK;
/** The search of a checked call. It borrows from the call. */
struct search op_search_of(const struct op_call *call);

/**
 * Decodes the argument `cursor` into the call's arena. `kinds` has one letter
 * per part: s for a string, i for an integer, t for a time, u for a UUID. All
 * parts are NULL without a cursor. USAGE if the cursor is not from this
 * operation.
 */
enum status op_cursor_read(struct op_call *call, const char *kinds,
                           const char **parts, struct diag *diag) MUST_CHECK;
/** Encodes a cursor in the call's arena. */
const char *op_cursor_text(struct op_call *call, const char *const *parts,
                           size_t count);

/** These functions convert the parts of a cursor to and from text. An absent
 * part converts to zero. */
const char *op_cursor_from_integer(struct op_call *call, int64_t value);
const char *op_cursor_from_id(struct op_call *call, const struct uuid *id);
int64_t op_cursor_integer(const char *part);
struct uuid op_cursor_id(const char *part);

#endif
