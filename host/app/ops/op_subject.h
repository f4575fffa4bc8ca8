/*
 * Subjects -- the kinds of rows that an operator lists and changes. A subject
 * describes its rows, filters and order once. Pages, their JSON, the checks of
 * a selection and dry runs are derived from that.
 */
#ifndef HOST_APP_OPS_OP_SUBJECT_H
#define HOST_APP_OPS_OP_SUBJECT_H

#include "app/ops/op_list.h"

#include <stddef.h>

#define OP_CURSOR_PARTS 6

/* clang-format off */
/** Members of a text parameter that op_filters_read copies into a filter. */
#define OP_INTO(filter, member_) .member = (offsetof(filter, member_) + 1)
#define OP_PARAM_DRY_RUN                                                       \
    {.name = "dry_run", .type = OP_FLAG,                                       \
     .doc = "print what the action would change, and change nothing"}
/** The parameters of an action on all rows that match the filters. */
#define OP_PARAMS_ACTION(all)                                                  \
    {.name = "all", .type = OP_FLAG, .doc = (all)},                            \
    {.name = "limit", .type = OP_INTEGER, .argument = "N", .min = 1,           \
     .max = INT32_MAX, .doc = "only among the first N rows of the list"},      \
    {.name = "ids", .repeated = true, .no_option = true, .role = OP_FILTER,    \
     .doc = "only the rows with these ids, as a dry run returns them"},        \
    {.name = "ids_only", .type = OP_FLAG, .no_option = true,                   \
     .doc = "a dry run returns ids in place of rows"},                         \
    OP_PARAM_DRY_RUN
/** The result of op_list and op_show. */
#define OP_PAGE(name_, subject)                                                \
    {.name = (name_), .size = sizeof(struct op_page),                          \
     .members = op_page_members, .arg = &(subject)}
/* clang-format on */

struct op_page {
    const char *after[OP_CURSOR_PARTS]; /* all NULL on the first page */
    size_t limit;
    bool details, counts; /* whether payloads and `total` are wanted */
    /* set by the subject's `read` */
    const void *rows;
    size_t count;
    bool more;
    int64_t total;
    /* set by op_list */
    const char *cursor;
};

enum op_total { OP_TOTAL_ON_REQUEST, OP_TOTAL_ALWAYS, OP_TOTAL_NEVER };

struct op_subject {
    const char *member; /* of a page: "jobs" */
    const struct result_type *row;
    enum op_total total;
    /** Reads the rows that match the call's filters. For an action, it applies
     * the action's default status. */
    enum status (*read)(struct op_call *call, struct op_page *page,
                        struct diag *diag);
    const char *order; /* the kinds of a cursor's parts; see op_cursor_read */
    void (*position)(struct op_call *call, const void *row, const char **parts);
    /** The id that actions pass to the selection; NULL without actions. */
    const char *(*id)(struct op_call *call, const void *row);
    /* for messages */
    const char *one;   /* "a single job" */
    const char *which; /* "jobs: an id, --listener or --all" */
};

void op_page_fill(struct op_page *page, const void *rows, size_t count,
                  bool more, int64_t total);

/** `run` functions. op_show includes the details. If it finds nothing, it sets
 * call->missing, and the caller returns the error. */
enum status op_list(struct op_call *call, struct diag *diag) MUST_CHECK;
enum status op_show(struct op_call *call, struct diag *diag) MUST_CHECK;
void op_page_members(struct result *r, const void *value);

/** Copies the arguments that have OP_INTO into the filter. */
void op_filters_read(const struct op_call *call, void *filter);
/** `check` functions. op_selection_check also requires a filter or --all. */
enum status op_filters_check(struct op_call *call,
                             struct diag *diag) MUST_CHECK;
enum status op_selection_check(struct op_call *call,
                               struct diag *diag) MUST_CHECK;

/** Sets call->env.selection from `ids`, `limit` and `dry_run`. `reported` is
 * the type of the rows that the action passes to the selection. */
enum status op_select(struct op_call *call, const struct result_type *reported,
                      struct diag *diag) MUST_CHECK;
/** The members that a dry run adds to the result of an action. */
void op_dry_run_members(struct result *r);

/** The result of an action whose call->data is an int64_t. */
extern const struct result_type op_changed;

#endif
