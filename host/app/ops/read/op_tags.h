/*
 * Tag operations -- show, fill and prune the index of tags, and read the events
 * of a tag for app/ops/read/op_events.h.
 */
#ifndef HOST_APP_OPS_READ_OP_TAGS_H
#define HOST_APP_OPS_READ_OP_TAGS_H

#include "app/ops/read/op_events.h"
#include "model/tags/tag_rules.h"

/** call->data of each operation: the rules after it has run. */
struct op_tag_list {
    struct tag_rules rules;
    size_t changed;
};

extern const struct op op_tags[];

/** "ready", "indexing", "pending", "changed" or "undeclared". */
const char *op_tags_state(const struct tag_rule *rule);

/** Fills the reader's tags from the arguments `tag`. USAGE unless each is
 * NAME=VALUE with a declared name. */
enum status op_tags_open(struct op_call *call, const struct application *app,
                         struct op_event_reader *reader,
                         struct diag *diag) MUST_CHECK;

/** Like event_page_read, for a reader with tags. Updates the index first. */
enum status op_tags_page(const struct op_event_reader *reader,
                         struct application *app,
                         const struct event_range *range,
                         struct event_page *page, struct diag *diag) MUST_CHECK;

#endif
