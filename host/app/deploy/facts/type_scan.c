/*
 * Event types have no index, so each search may read the whole topic. A plan
 * first collects its questions with a limit of 0. Each page is then read with
 * the combined filter of all open questions that have reached the same
 * position.
 *
 * Invariant: no event that a question asks for lies at or below its `clear`.
 * Positions up to a checkpoint are final, so that stays true in later
 * transactions.
 *
 * Example: `balances`, at 900, gains Refunded, and `stock`, at 1000, gains
 * Returned. Neither type has events. The scan reads up to 900 once for both
 * types, and 901 to 1000 for Returned. If `balances` has reached 920 when the
 * deployment locks it, only 901 to 920 are read under the lock, instead of the
 * whole topic again.
 */
#include "app/deploy/facts/type_scan.h"

#include "app/declared_consumer.h"

struct name_set {
    struct text *items;
    size_t count;
};

struct type_question {
    const char *source;
    struct name_set types, aggregates; /* no aggregates means all */
    int64_t upto, clear;
    bool found; /* at position clear + 1 */
};

static bool has(const struct name_set *set, struct text name)
{
    for (size_t i = 0; i < set->count; i++)
        if (text_equal(set->items[i], name))
            return true;
    return false;
}

static void add_all(struct name_set *set, const struct text *names,
                    size_t count, struct arena *arena)
{
    for (size_t i = 0; i < count; i++) {
        if (has(set, names[i]))
            continue;
        set->items = arena_grow(arena, set->items, set->count,
                                sizeof(*set->items));
        set->items[set->count++] = arena_copy(arena, names[i]);
    }
}

static bool is_same(const struct name_set *a, const struct name_set *b)
{
    for (size_t i = 0; i < a->count; i++)
        if (!has(b, a->items[i]))
            return false;
    return a->count == b->count;
}

static struct type_question *find_or_add(struct type_scan *scan,
                                         const char *source,
                                         const struct event_filter *filter)
{
    struct type_question asked = {
        .source = arena_string(&scan->arena, text_of(source))};

    add_all(&asked.types, filter->types, filter->ntypes, &scan->arena);
    add_all(&asked.aggregates, filter->aggregates, filter->naggregates,
            &scan->arena);
    for (size_t i = 0; i < scan->count; i++) {
        struct type_question *q = &scan->questions[i];

        if (strcmp(q->source, source) == 0 &&
            is_same(&q->types, &asked.types) &&
            is_same(&q->aggregates, &asked.aggregates))
            return q;
    }
    scan->questions = arena_grow(&scan->arena, scan->questions, scan->count,
                                 sizeof(asked));
    scan->questions[scan->count] = asked;
    return &scan->questions[scan->count++];
}

/* Whether the next page for `lead` also serves `q`. */
static bool joins(const struct type_question *q,
                  const struct type_question *lead)
{
    return !q->found && q->clear < q->upto && q->clear == lead->clear &&
           strcmp(q->source, lead->source) == 0;
}

static struct event_filter joint_filter(const struct type_scan *scan,
                                        const struct type_question *lead,
                                        struct arena *arena)
{
    struct name_set types = {.count = 0}, aggregates = {.count = 0};
    bool any_aggregate = false;

    for (size_t i = 0; i < scan->count; i++) {
        const struct type_question *q = &scan->questions[i];

        if (!joins(q, lead))
            continue;
        add_all(&types, q->types.items, q->types.count, arena);
        add_all(&aggregates, q->aggregates.items, q->aggregates.count, arena);
        any_aggregate |= q->aggregates.count == 0;
    }
    return (struct event_filter){
        .types = types.items,
        .ntypes = types.count,
        .aggregates = aggregates.items,
        .naggregates = any_aggregate ? 0 : aggregates.count};
}

static void take_page(struct type_question *q, const struct event_page *page)
{
    q->clear = page->through;
    for (size_t i = 0; !q->found && i < page->count; i++) {
        const struct message *m = &page->messages[i];

        q->found = has(&q->types, m->type) &&
                   (q->aggregates.count == 0 ||
                    m->aggregate_type.data == NULL ||
                    has(&q->aggregates, m->aggregate_type));
        if (q->found)
            q->clear = m->position - 1;
    }
}

/* Reads until a question is answered, because the filter changes then. */
static enum status advance(struct type_scan *scan, struct type_question lead,
                           int64_t upto, struct diag *diag)
{
    const struct consumer_env env = declared_consumer_env(scan->app);
    struct topic *topic = topics_find(&scan->app->topics, lead.source);
    struct arena arena = ARENA_EMPTY;
    const struct event_filter filter = joint_filter(scan, &lead, &arena);
    struct event_page page = {.count = 0};
    bool answered = false;
    enum status status = STATUS_OK;

    while (status == STATUS_OK && !answered && lead.clear < upto) {
        const struct event_range range = {lead.clear, upto, env.batch,
                                          env.batch_bytes};

        status = event_page_read(topic, scan->app->db, &filter, &range, &page,
                                 diag);
        for (size_t i = 0; status == STATUS_OK && i < scan->count; i++) {
            struct type_question *q = &scan->questions[i];

            if (!joins(q, &lead))
                continue;
            take_page(q, &page);
            answered |= q->found || q->clear >= q->upto;
        }
        lead.clear = page.through;
    }
    event_page_free(&page);
    arena_free(&arena);
    return status;
}

enum status type_scan_ask(struct type_scan *scan, const char *source,
                          const struct event_filter *filter, int64_t upto,
                          enum type_scan_answer *answer, struct diag *diag)
{
    struct type_question *q = find_or_add(scan, source, filter);
    const int64_t end = upto < scan->limit ? upto : scan->limit;
    enum status status = STATUS_OK;

    if (q->upto < upto)
        q->upto = upto;
    while (status == STATUS_OK && !q->found && q->clear < end)
        status = advance(scan, *q, end, diag);
    *answer = q->clear >= upto ? TYPE_SCAN_ABSENT
              : q->found       ? TYPE_SCAN_FOUND
                               : TYPE_SCAN_UNKNOWN;
    return status;
}
