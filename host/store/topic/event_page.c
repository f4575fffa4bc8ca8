#include "store/topic/event_page.h"

#include "base/hash.h"
#include "base/memory.h"
#include "base/sizes.h"
#include "sql_statements.h"
#include "store/topic/high_water_mark.h"
#include "store/topic/previous_messages.h"
#include "store/topic/topic_external.h"
#include "store/topic/topic_parts.h"

#include <assert.h>

#define PAGE_PARAMS  8
#define COUNT_PARAMS 7

/* Whether a page's statement may scan many messages that do not match. */
static bool scans(const struct topic *topic, const struct event_filter *filter)
{
    if (filter->key.data != NULL)
        return topic->kind->streams;
    return filter->ntypes > 0 || filter->naggregates > 0 ||
           filter->npartitions > 0;
}

/* Selects the tables that can hold matching events. */
static void choose_tables(const struct topic *topic,
                          const struct event_filter *filter, bool *wanted)
{
    for (size_t t = 0; t < topic->ntables; t++)
        wanted[t] = filter->naggregates == 0;
    for (size_t i = 0; i < filter->naggregates; i++)
        wanted[topic_table_of(topic, filter->aggregates[i])] = true;
}

#define PAGE_END "\n ORDER BY global_position\n LIMIT ?3"

static size_t count_wanted(const struct topic *topic, const bool *wanted)
{
    size_t count = 0;

    for (size_t t = 0; t < topic->ntables; t++)
        count += wanted[t];
    return count;
}

/* Builds a UNION ALL in position order, with one indexed branch per table. If
 * the database sorts whole branches instead of merging them, each branch gets
 * its own limit. */
static enum status build_page_sql(const struct topic *topic, bool can_merge,
                                  struct topic_page_sql *page,
                                  struct diag *diag)
{
    bool cut = !can_merge && count_wanted(topic, page->wanted) > 1;
    bool first = true;

    for (size_t t = 0; t < topic->ntables; t++) {
        enum status status;

        if (!page->wanted[t])
            continue;
        if (!first)
            buffer_append_string(&page->text, "\nUNION ALL\n");
        first = false;
        buffer_append_string(&page->text, cut ? "(" : "");
        status = topic_fill(topic, t, page->statement, &page->text, diag);
        if (status != STATUS_OK)
            return status;
        buffer_append_string(&page->text, cut ? PAGE_END ")" : "");
    }
    buffer_append_string(&page->text, PAGE_END "\n");
    page->sql = db_sql_make(buffer_text(&page->text), DB_HOST);
    page->sql.large = true;
    return STATUS_OK;
}

static enum status find_page_sql(struct topic *topic, struct db *db,
                                 const struct event_filter *filter,
                                 enum sql_statement statement,
                                 const struct db_sql **sql, struct diag *diag)
{
    size_t size = topic->ntables * sizeof(bool);
    bool *wanted = mem_alloc(size);
    struct topic_page_sql *page;
    enum status status;

    choose_tables(topic, filter, wanted);
    for (page = topic->pages; page != NULL; page = page->next) {
        if (page->statement == statement &&
            memcmp(page->wanted, wanted, size) == 0) {
            mem_free(wanted);
            *sql = &page->sql;
            return STATUS_OK;
        }
    }
    page = mem_alloc(sizeof(*page));
    page->statement = statement;
    page->wanted = wanted;
    page->next = topic->pages;
    status = build_page_sql(topic, (db_abilities(db) & DB_CAN_MERGE) != 0, page,
                            diag);
    if (status != STATUS_OK) {
        buffer_free(&page->text);
        mem_free(page->wanted);
        mem_free(page);
        return status;
    }
    topic->pages = page;
    *sql = &page->sql;
    return STATUS_OK;
}

static struct db_value texts_or_null(const struct text *items, size_t count)
{
    return count > 0 ? db_texts(items, count) : db_null();
}

static void fill_params(const struct topic *topic,
                        const struct event_filter *filter, int64_t after,
                        int64_t upto, int64_t limit, struct db_value *params)
{
    params[0] = db_integer(after);
    params[1] = db_integer(upto);
    params[2] = db_integer(limit);
    params[3] = texts_or_null(filter->types, filter->ntypes);
    params[4] = topic->kind->shared
                    ? db_string(topic->label)
                    : texts_or_null(filter->aggregates, filter->naggregates);
    params[5] = filter->npartitions > 0
                    ? db_integers(filter->partitions, filter->npartitions)
                    : db_null();
    params[6] = db_text_value(filter->key);
}

static struct message *next_message(struct event_page *page)
{
    if (page->count == page->capacity) {
        page->capacity = page->capacity > 0 ? page->capacity * 2 : 64;
        page->messages = mem_grow(page->messages, page->capacity,
                                  sizeof(*page->messages));
    }
    return &page->messages[page->count];
}

void event_page_add(struct event_page *page, const struct message *message)
{
    struct message *copy = next_message(page);

    *copy = *message;
    message_keep(&page->arena, copy);
    page->count++;
}

/* db_next reports the errors of the previous row. */
static enum status next_row(struct db_rows *rows, const struct event_page *page,
                            bool *more, struct diag *diag)
{
    enum status status = db_next(rows, more, diag);

    if (status == STATUS_PERMANENT && page->count > 0)
        return diag_wrap(diag, "the event at position %lld cannot be read",
                         (long long)page->messages[page->count - 1].position);
    return status;
}

/* Reads the rows into the page. Sets *cut if unread rows may remain. */
static enum status read_rows(const struct topic *topic, struct db_rows *rows,
                             const struct event_range *range, size_t limit,
                             struct event_page *page, bool *cut,
                             struct diag *diag)
{
    size_t bytes = 0;

    for (;;) {
        bool more;
        size_t size;
        enum status status = next_row(rows, page, &more, diag);

        if (status != STATUS_OK || !more)
            return status;
        size = db_get_text(rows, PAGE_PAYLOAD).len;
        if (page->count > 0 && size > range->byte_limit - bytes) {
            *cut = true;
            return STATUS_OK;
        }
        bytes = size < range->byte_limit - bytes ? bytes + size
                                                 : range->byte_limit;
        topic_message_copy(&page->arena, rows, next_message(page));
        if (topic->kind->shared)
            page->messages[page->count].cascade_depth = (int)db_get_int64(
                rows, PAGE_DEPTH);
        if (topic->kind->deletes)
            page->start = db_get_int64(rows, PAGE_START);
        page->count++;
        if (page->count == limit) {
            *cut = true;
            return next_row(rows, page, &more, diag);
        }
    }
}

/* The statement and parameters that read a range, and the position it
 * reaches. */
struct page_query {
    const struct db_sql *sql;
    struct db_value params[PAGE_PARAMS];
    size_t nparams;
    int64_t upto;
};

/* Lowers the row limit after a page that hit the byte limit, and raises it
 * again when pages fit. If the server sends unread rows too, the first page is
 * small, because the message size is unknown. */
static size_t rows_wanted(struct db *db, const struct event_page *page,
                          const struct event_range *range)
{
    size_t fits = page->fits;

    if (fits == 0 && (db_abilities(db) & DB_SENDS_ALL) != 0)
        fits = SIZE(EVENT_FIRST_ROWS);
    return fits > 0 && fits < range->limit ? fits : range->limit;
}

/* Updates page->fits. The estimate is raised only after a full page. */
static void note_fit(const struct db *db, struct event_page *page, size_t limit,
                     bool cut)
{
    bool watched = page->fits > 0 || (db_abilities(db) & DB_SENDS_ALL) != 0;

    if (cut && page->count < limit)
        page->fits = page->count;
    else if (cut && watched && page->fits < 2 * limit)
        page->fits = 2 * limit;
}

static enum status prepare_query(struct topic *topic, struct db *db,
                                 const struct event_filter *filter,
                                 const struct event_range *range, size_t limit,
                                 struct page_query *query, struct diag *diag)
{
    enum status status = find_page_sql(
        topic, db, filter,
        filter->key.data != NULL ? topic->kind->page_key : topic->kind->page,
        &query->sql, diag);

    query->nparams = COUNT_PARAMS - 1;
    query->upto = range->upto;
    if (scans(topic, filter) &&
        query->upto - range->after > SIZE(EVENT_SCAN_WINDOW))
        query->upto = range->after + SIZE(EVENT_SCAN_WINDOW);
    if (status != STATUS_OK)
        return status;
    fill_params(topic, filter, range->after, query->upto, (int64_t)limit,
                query->params);
    if (filter->key.data != NULL) {
        query->params[7] = db_integer(
            hash_partition(filter->key, topic->partitions));
        query->nparams = PAGE_PARAMS;
    }
    return STATUS_OK;
}

/* Prepares a query for the next positions of the shortlist. */
static enum status prepare_listed(struct topic *topic, struct db *db,
                                  const struct event_filter *filter,
                                  const struct event_range *range,
                                  const struct event_shortlist *list,
                                  struct page_query *query, struct diag *diag)
{
    static const int64_t none = 0;
    size_t first = event_shortlist_above(list, range->after);
    size_t count = event_shortlist_above(list, range->upto) - first;

    query->upto = range->upto < list->upto ? range->upto : list->upto;
    if (count > SIZE(EVENT_LISTED_POSITIONS)) {
        count = SIZE(EVENT_LISTED_POSITIONS);
        query->upto = list->positions[first + count - 1];
    }
    fill_params(topic, filter, 0, 0, (int64_t)range->limit, query->params);
    query->params[0] = db_integers(count > 0 ? list->positions + first : &none,
                                   count);
    query->params[1] = db_text_value(filter->key);
    query->nparams = COUNT_PARAMS - 1;
    return find_page_sql(topic, db, filter, SQL_EVENT_PAGE_LISTED, &query->sql,
                         diag);
}

/* Whether the next read should look up a shortlist first. Readers of frequent
 * events and readers near the mark never do. */
static bool needs_shortlist(const struct topic *topic,
                            const struct event_filter *filter,
                            const struct event_range *range,
                            const struct event_page *page)
{
    return page->sparse &&
           range->upto - range->after > SIZE(EVENT_SCAN_WINDOW) &&
           event_shortlist_suits(topic, filter) &&
           !event_shortlist_covers(&page->shortlist, filter, range->after);
}

static bool has_shortlist(const struct event_filter *filter,
                          const struct event_range *range,
                          const struct event_page *page)
{
    return page->shortlist.complete &&
           event_shortlist_covers(&page->shortlist, filter, range->after);
}

static enum status prepare_read(struct topic *topic, struct db *db,
                                const struct event_filter *filter,
                                const struct event_range *range,
                                struct event_page *page,
                                struct page_query *query, struct diag *diag)
{
    if (needs_shortlist(topic, filter, range, page)) {
        bool *wanted = mem_alloc(topic->ntables * sizeof(bool));
        enum status status;

        choose_tables(topic, filter, wanted);
        status = event_shortlist_read(&page->shortlist, topic, db, filter,
                                      wanted, range->after, range->upto, diag);
        mem_free(wanted);
        if (status != STATUS_OK)
            return status;
    }
    if (has_shortlist(filter, range, page))
        return prepare_listed(topic, db, filter, range, &page->shortlist, query,
                              diag);
    if (range->after >= page->shortlist.upto)
        event_shortlist_free(&page->shortlist);
    return prepare_query(topic, db, filter, range, range->limit, query, diag);
}

/* Whether the announced or fetched range is for this filter's partitions. */
static bool same_partitions(const struct event_page *page,
                            const struct event_filter *filter)
{
    return page->nahead_partitions == filter->npartitions &&
           (filter->npartitions == 0 ||
            memcmp(page->ahead_partitions, filter->partitions,
                   filter->npartitions * sizeof(*filter->partitions)) == 0);
}

static void note_partitions(struct event_page *page,
                            const struct event_filter *filter)
{
    size_t count = filter->npartitions;

    if (count > page->ahead_capacity) {
        page->ahead_partitions = mem_grow(page->ahead_partitions, count,
                                          sizeof(*page->ahead_partitions));
        page->ahead_capacity = count;
    }
    if (count > 0)
        memcpy(page->ahead_partitions, filter->partitions,
               count * sizeof(*page->ahead_partitions));
    page->nahead_partitions = count;
}

void event_page_announce(struct topic *topic, struct db *db,
                         const struct event_filter *filter,
                         const struct event_range *range,
                         struct event_page *page)
{
    struct event_range ahead = *range;
    struct page_query query;

    ahead.limit = rows_wanted(db, page, range);
    page->announced.limit = 0;
    /* The shortlist may be freed before an announced statement is sent. */
    if (needs_shortlist(topic, filter, range, page) ||
        has_shortlist(filter, range, page))
        return;
    if (topic->external != NULL || range->upto <= range->after ||
        prepare_query(topic, db, filter, &ahead, ahead.limit, &query, NULL) !=
            STATUS_OK)
        return;
    db_announce(db, DB_BIND_N(query.sql, query.params, query.nparams));
    page->announced = ahead;
    note_partitions(page, filter);
}

/* Uses the announced range unchanged, even if the mark or the limit has changed
 * since. */
static struct event_range range_to_read(struct db *db, struct event_page *page,
                                        const struct event_filter *filter,
                                        const struct event_range *range)
{
    struct event_range ahead = page->announced;
    struct event_range own = *range;

    page->announced.limit = 0;
    if (ahead.limit > 0 && ahead.after == range->after &&
        ahead.upto <= range->upto && same_partitions(page, filter))
        return ahead;
    own.limit = rows_wanted(db, page, range);
    return own;
}

/* Uses the fetched page if it covers the beginning of the requested range. */
static bool take_fetched(struct event_page *page,
                         const struct event_filter *filter,
                         const struct event_range *range)
{
    struct event_range fetched = page->fetched;

    page->fetched.limit = 0;
    if (fetched.limit == 0 || fetched.after != range->after ||
        fetched.upto > range->upto || !same_partitions(page, filter))
        return false;
    if (page->count > range->limit) {
        page->count = range->limit;
        page->through = page->messages[page->count - 1].position;
    }
    return true;
}

void event_page_fetch(struct topic *topic, struct db *db,
                      const struct event_filter *filter,
                      struct event_page *page)
{
    struct event_range range = page->announced;
    struct diag unseen;

    if (range.limit > 0 &&
        event_page_read(topic, db, filter, &range, page, &unseen) == STATUS_OK)
        page->fetched = range;
}

/* Reads the topic's start for an empty page, which has no row to carry it.
 * Reading it after the page is safe, because the start only rises. */
static enum status read_start(const struct topic *topic, struct db *db,
                              struct event_page *page, struct diag *diag)
{
    struct high_water_mark mark;
    enum status status = high_water_mark_read(db, topic_name(topic), &mark,
                                              diag);

    if (status == STATUS_OK)
        page->start = mark.start;
    return status;
}

static enum status read_page(struct topic *topic, struct db *db,
                             const struct event_filter *filter,
                             const struct event_range *range,
                             struct event_page *page, struct diag *diag)
{
    const bool fetched = take_fetched(page, filter, range);
    const struct event_range own = range_to_read(db, page, filter, range);
    struct page_query query;
    struct db_rows *rows;
    bool cut = false;
    size_t limit;
    enum status status;

    assert(range->limit > 0);
    if (topic->external != NULL)
        return topic->external->read(topic->external_self, filter, range, page,
                                     diag);
    if (fetched)
        return STATUS_OK;
    arena_reset(&page->arena);
    page->count = 0;
    page->through = range->after;
    page->start = 0;
    if (range->upto <= range->after)
        return STATUS_OK;
    status = prepare_read(topic, db, filter, &own, page, &query, diag);
    if (status != STATUS_OK)
        return status;
    status = db_query(db, DB_BIND_N(query.sql, query.params, query.nparams),
                      &rows, diag);
    if (status != STATUS_OK)
        return status;
    /* If the announced page was larger, its extra rows stay unread. */
    limit = own.limit < range->limit ? own.limit : range->limit;
    status = read_rows(topic, rows, range, limit, page, &cut, diag);
    db_rows_close(rows);
    if (status != STATUS_OK)
        return status;
    if (topic->kind->deletes && page->count == 0)
        status = read_start(topic, db, page, diag);
    note_fit(db, page, limit, cut);
    page->through = cut ? page->messages[page->count - 1].position : query.upto;
    if (own.upto - own.after > SIZE(EVENT_SCAN_WINDOW))
        page->sparse = !cut && page->count < SIZE(EVENT_SPARSE_MATCHES);
    return status;
}

enum status event_page_read(struct topic *topic, struct db *db,
                            const struct event_filter *filter,
                            const struct event_range *range,
                            struct event_page *page, struct diag *diag)
{
    enum status status = read_page(topic, db, filter, range, page, diag);
    size_t linked;

    if (status == STATUS_OK && filter->previous)
        return previous_messages_link_page(topic, db, page->messages,
                                           page->count, &page->arena, diag);
    if (status != STATUS_OK || !filter->firsts)
        return status;
    status = first_events_link(&page->firsts, topic, db, page->messages,
                               page->count, &linked, diag);
    if (status == STATUS_OK && linked < page->count) {
        page->count = linked;
        page->through = page->messages[linked - 1].position;
    }
    return status;
}

void event_page_cancel(struct event_page *page)
{
    page->announced.limit = page->fetched.limit = 0;
}

void event_page_forget(struct event_page *page)
{
    event_page_cancel(page);
    event_shortlist_free(&page->shortlist);
    first_events_free(&page->firsts);
    page->sparse = false;
}

void event_page_trim(struct event_page *page)
{
    if (page->fetched.limit > 0)
        return;
    arena_free(&page->arena);
    mem_free(page->messages);
    page->messages = NULL;
    page->count = page->capacity = page->nholes = 0;
}

void event_page_free(struct event_page *page)
{
    arena_free(&page->arena);
    event_shortlist_free(&page->shortlist);
    first_events_free(&page->firsts);
    mem_free(page->ahead_partitions);
    mem_free(page->messages);
    *page = (struct event_page){.arena = ARENA_EMPTY};
}

enum status event_page_count(struct topic *topic, struct db *db,
                             const struct event_filter *filter, int64_t after,
                             int64_t upto, int64_t limit, int64_t *count,
                             struct diag *diag)
{
    const struct event_range range = {after, upto, (size_t)limit, 0};
    enum status status = STATUS_OK;
    int64_t total = 0;
    bool *wanted;

    if (topic->external != NULL)
        return topic->external->count(topic->external_self, filter, &range,
                                      count, diag);
    wanted = mem_alloc(topic->ntables * sizeof(bool));
    choose_tables(topic, filter, wanted);
    for (size_t t = 0; t < topic->ntables && total < limit; t++) {
        struct db_value params[COUNT_PARAMS];
        int64_t matching = 0;
        bool found;

        if (!wanted[t])
            continue;
        fill_params(topic, filter, after, upto, limit - total, params);
        status = db_query_int64(
            db, DB_BIND_N(&topic->tables[t].count, params, COUNT_PARAMS),
            &matching, &found, diag);
        if (status != STATUS_OK)
            break;
        total += matching;
    }
    mem_free(wanted);
    if (status == STATUS_OK)
        *count = total;
    return status;
}
