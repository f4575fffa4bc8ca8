/*
 * Saga operations -- the filters and rows of the list, which the actions on
 * many sagas share.
 */
#ifndef HOST_APP_OPS_OPERATE_OP_SAGAS_H
#define HOST_APP_OPS_OPERATE_OP_SAGAS_H

#include "app/ops/op_subject.h"
#include "model/saga/saga_list.h"

extern const char *const op_sagas_states[], *const op_sagas_outcomes[];

/* clang-format off */
#define OP_SAGAS_ONE                                                           \
    OP_PARAM_REQUIRED("type", "the saga type"),                                \
    OP_PARAM_REQUIRED("id", "the id of the saga")
/* A type alone selects nothing, because an empty shell variable in
 * `sagas delete TYPE $ID` must not delete every saga of the type. */
#define OP_SAGAS_FILTERS                                                       \
    {.name = "type", .argument = "TYPE", .role = OP_FILTER_PART,               \
     .doc = "only this saga type"},                                            \
    {.name = "id", .no_option = true, .role = OP_FILTER,                       \
     .doc = "only sagas with this id"},                                        \
    {.name = "state", .argument = "S", .choices = op_sagas_states,             \
     .role = OP_FILTER,                                                        \
     .doc = "only this state; unanswered means stuck or overdue"},             \
    {.name = "outcome", .argument = "O", .choices = op_sagas_outcomes,         \
     .role = OP_FILTER, .doc = "only sagas that ended this way"},              \
    {.name = "association", .argument = "NAME=VALUE", .role = OP_FILTER,       \
     .doc = "only the saga with this association; needs the type"},            \
    OP_PARAMS_SEARCH("the id or state", "started")
/* clang-format on */

/** Its rows are of `struct saga_listed`. */
extern const struct op_subject op_sagas_subject;

/** Reads OP_SAGAS_FILTERS. The filter borrows from the call. */
enum status op_sagas_filter(struct op_call *call, struct saga_filter *filter,
                            struct diag *diag) MUST_CHECK;

#endif
