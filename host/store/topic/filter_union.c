#include "store/topic/filter_union.h"

#include "base/memory.h"

/* Adds `item` unless an item with the same `identity` is in the list. */
static void add(struct filter_union_list *list, struct text identity,
                const void *item, size_t size)
{
    bool added;

    (void)map_put(&list->seen, identity, 0, &added);
    if (!added)
        return;
    list->items = mem_grow(list->items, list->seen.count, size);
    memcpy((char *)list->items + (list->seen.count - 1) * size, item, size);
}

static void add_texts(struct filter_union_list *list, const struct text *texts,
                      size_t count)
{
    list->all |= count == 0;
    for (size_t i = 0; !list->all && i < count; i++)
        add(list, texts[i], &texts[i], sizeof(*texts));
}

void filter_union_add(struct filter_union *sum,
                      const struct event_filter *filter)
{
    sum->count++;
    add_texts(&sum->types, filter->types, filter->ntypes);
    add_texts(&sum->aggregates, filter->aggregates, filter->naggregates);
    sum->partitions.all |= filter->npartitions == 0;
    for (size_t i = 0; !sum->partitions.all && i < filter->npartitions; i++) {
        const int64_t *partition = &filter->partitions[i];

        add(&sum->partitions,
            (struct text){(const char *)partition, sizeof(*partition)},
            partition, sizeof(*partition));
    }
}

static size_t count_of(const struct filter_union_list *list)
{
    return list->all ? 0 : list->seen.count;
}

struct event_filter filter_union_get(const struct filter_union *sum)
{
    return (struct event_filter){
        .types = sum->types.items,
        .ntypes = count_of(&sum->types),
        .aggregates = sum->aggregates.items,
        .naggregates = count_of(&sum->aggregates),
        .partitions = sum->partitions.items,
        .npartitions = count_of(&sum->partitions),
    };
}

static void free_list(struct filter_union_list *list)
{
    map_free(&list->seen);
    mem_free(list->items);
}

void filter_union_free(struct filter_union *sum)
{
    free_list(&sum->types);
    free_list(&sum->aggregates);
    free_list(&sum->partitions);
}
