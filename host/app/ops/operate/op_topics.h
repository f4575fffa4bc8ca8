/*
 * Operations on read-model topics.
 */
#ifndef HOST_APP_OPS_OPERATE_OP_TOPICS_H
#define HOST_APP_OPS_OPERATE_OP_TOPICS_H

#include "app/ops/ops.h"
#include "store/topic/models/read_model_off.h"

extern const struct op op_topics[];

/** The data of topics.list. */
struct op_topic_list {
    struct read_model_topic_row *rows;
    size_t count;
};

/** The data of topics.off. */
struct op_topic_off {
    const char *projection;
    bool changed;
    int64_t deleted;
};

#endif
