/*
 * Operations on read models. They check `wait` once and never block; the
 * command line and the HTTP server repeat op_read_ready themselves.
 */
#ifndef HOST_APP_OPS_READ_OP_READ_MODELS_H
#define HOST_APP_OPS_READ_OP_READ_MODELS_H

#include "app/ops/ops.h"
#include "app/ops/read/read_chain.h"
#include "model/projection/read_model.h"

/* clang-format off */
#define OP_READ_WAIT_PARAMS                                                    \
    {.name = "timeout", .type = OP_DURATION, .argument = "TIME",               \
     .fallback = 10 * CLOCK_SECOND, .doc = "how long to wait (default 10s)"},  \
    {.name = "past_dead_letters", .type = OP_FLAG,                             \
     .doc = "ignore dead letters before the awaited position"},                 \
    {.name = "partial_rows", .type = OP_FLAG,                                  \
     .doc = "take incomplete rows during a rebuild in place"}
/* clang-format on */

enum { OP_READ_LIST, OP_READ_SHOW, OP_READ_WAIT };
extern const struct op op_read_models[];

/** The data of a checked call. */
struct op_read {
    struct read_model_request request; /* without the declaration */
    /* If its topic is TEXT_NONE, the wait is for the projection's source. */
    bool unreadable; /* a lookup before the end of the wait has failed */
    struct read_chain wait;
};

/** Finds a projection by name. USAGE if it is unknown, suggesting the nearest
 * name. */
enum status op_read_projection(const struct script *script, const char *name,
                               const struct declaration **found,
                               struct diag *diag) MUST_CHECK;
/** The name of the projection whose `renamed_from` lists `name`. Returns `name`
 * if there is none, or if the scripts declare `name` itself. */
const char *op_read_current_name(const struct script *script, const char *name);
/** Whether the awaited position is applied. BUSY if the position is not applied
 * and `waited_us` has reached the timeout. Other statuses are those of
 * read_progress_check. */
enum status op_read_ready(const struct op_call *call,
                          struct read_progress *progress, int64_t waited_us,
                          bool *ready, struct diag *diag) MUST_CHECK;
/** REFUSED during a replay in place, unless the call asks for partial rows. */
enum status op_read_check_replay(const struct op_call *call,
                                 const struct read_progress *progress,
                                 struct diag *diag) MUST_CHECK;
/** The parts of op_read_ready for other operations with OP_READ_WAIT_PARAMS.
 * `name` is the parameter that has the position. */
enum status op_read_parse_wait(struct op_call *call, const char *name,
                               struct read_chain *wait,
                               struct diag *diag) MUST_CHECK;
enum status op_read_await(const struct op_call *call, struct read_chain *wait,
                          struct read_progress *progress, int64_t waited_us,
                          bool *ready, struct diag *diag) MUST_CHECK;
/** Writes the result of read-models.list. */
enum status op_read_page(struct op_call *call,
                         const struct read_progress *progress,
                         struct diag *diag) MUST_CHECK;
/** Writes the result of read-models.show. FAILED if `state` is TEXT_NONE. */
enum status op_read_one(struct op_call *call,
                        const struct read_progress *progress, struct text state,
                        struct diag *diag) MUST_CHECK;
/** Adds a read model to a list; see result_add. */
void op_read_add(struct buffer *items, const struct read_progress *progress,
                 struct text key, struct text state);

#endif
