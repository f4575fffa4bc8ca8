/*
 * Filter union -- a filter that allows at least what each of several filters
 * allows.
 */
#ifndef HOST_STORE_TOPIC_FILTER_UNION_H
#define HOST_STORE_TOPIC_FILTER_UNION_H

#include "base/map.h"
#include "store/topic/event_page.h"

/** One merged list, such as the types. Private to filter_union.c. */
struct filter_union_list {
    bool all;
    struct map seen;
    void *items;
};

/** Zero-initialize. It borrows the texts of the filters. */
struct filter_union {
    size_t count; /* number of filters added */
    struct filter_union_list types, aggregates, partitions;
};

void filter_union_add(struct filter_union *sum,
                      const struct event_filter *filter);
/** The result is valid until the next change. */
struct event_filter filter_union_get(const struct filter_union *sum);
void filter_union_free(struct filter_union *sum);

#endif
