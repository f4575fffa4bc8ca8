#include "store/topic/event_shortlist.h"

#include "base/memory.h"
#include "base/sizes.h"
#include "sql_statements.h"
#include "store/topic/event_page.h"
#include "store/topic/topic_parts.h"

#include <stdlib.h>

/* Reading one row through the index costs about as much as scanning this many
 * rows. */
#define INDEX_COST 10

struct lookup {
    struct event_shortlist *list;
    const struct event_filter *filter;
    struct db *db;
    const struct text *keys; /* if not NULL, replaces the filter's key */
    size_t nkeys;
    int64_t upto;
    int64_t left; /* rows that may still be read; 0: there are too many */
    struct db_sql positions, next_type;
    struct buffer type; /* the current aggregate type of a skip scan */
    bool found_type;
};

bool event_shortlist_suits(const struct topic *topic,
                           const struct event_filter *filter)
{
    return topic->kind->streams &&
           (filter->key.data != NULL || filter->naggregates > 0);
}

static void describe(const struct event_filter *filter, struct buffer *out)
{
    for (size_t i = 0; i < filter->naggregates; i++) {
        buffer_printf(out, "%zu:", filter->aggregates[i].len);
        buffer_append_text(out, filter->aggregates[i]);
    }
    if (filter->key.data != NULL) {
        buffer_append_char(out, '=');
        buffer_append_text(out, filter->key);
    }
}

bool event_shortlist_covers(const struct event_shortlist *list,
                            const struct event_filter *filter, int64_t after)
{
    struct buffer subject = BUFFER_EMPTY;
    bool same;

    if (list->upto == 0 || after >= list->upto)
        return false;
    describe(filter, &subject);
    same = text_equal(buffer_text(&subject), buffer_text(&list->subject));
    buffer_free(&subject);
    return same;
}

static enum status take_position(void *arg, struct db_rows *row,
                                 struct diag *diag)
{
    struct lookup *lookup = arg;
    struct event_shortlist *list = lookup->list;
    int64_t position = db_get_int64(row, 0);

    (void)diag;
    lookup->left--;
    if (position > lookup->upto)
        return STATUS_OK;
    if (list->count == list->capacity) {
        list->capacity = list->capacity > 0 ? list->capacity * 2 : 64;
        list->positions = mem_grow(list->positions, list->capacity,
                                   sizeof(*list->positions));
    }
    list->positions[list->count++] = position;
    return STATUS_OK;
}

static enum status read_type(struct lookup *lookup, struct text type,
                             struct diag *diag)
{
    const struct text key = lookup->filter->key;
    struct db_value params[] = {db_text_value(type), db_integer(lookup->left),
                                db_text_value(key)};
    enum status status = STATUS_OK;

    if (lookup->left == 0)
        return STATUS_OK;
    if (lookup->keys == NULL)
        return db_rows_each(
            lookup->db,
            DB_BIND_N(&lookup->positions, params, key.data != NULL ? 3 : 2),
            take_position, lookup, diag);
    for (size_t at = 0;
         status == STATUS_OK && at < lookup->nkeys && lookup->left > 0;
         at += SIZE(SHORTLIST_KEYS)) {
        size_t rest = lookup->nkeys - at;

        params[1] = db_integer(lookup->left);
        params[2] = db_texts(lookup->keys + at, rest < SIZE(SHORTLIST_KEYS)
                                                    ? rest
                                                    : SIZE(SHORTLIST_KEYS));
        status = db_rows_each(lookup->db,
                              DB_BIND_ALL(&lookup->positions, params),
                              take_position, lookup, diag);
    }
    return status;
}

static enum status take_type(void *arg, struct db_rows *row, struct diag *diag)
{
    struct lookup *lookup = arg;

    (void)diag;
    buffer_append_text(&lookup->type, db_get_text(row, 0));
    lookup->found_type = true;
    return STATUS_OK;
}

/* The stream index starts with the aggregate type, so a key alone is looked up
 * under each type that the table has. */
static enum status read_every_type(struct lookup *lookup, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct text type = TEXT_LITERAL("");
    enum status status = STATUS_OK;

    lookup->found_type = true;
    for (int n = 0; status == STATUS_OK && lookup->found_type; n++) {
        const struct db_value param = db_text_value(type);

        if (n > (int)SIZE(SHORTLIST_TYPES))
            lookup->left = 0;
        lookup->found_type = false;
        buffer_clear(&lookup->type);
        status = read_type(lookup, type, diag);
        if (status == STATUS_OK && lookup->left > 0)
            status = db_rows_each(lookup->db,
                                  DB_BIND(&lookup->next_type, param), take_type,
                                  lookup, diag);
        type = arena_copy(&arena, buffer_text(&lookup->type));
    }
    arena_free(&arena);
    return status;
}

static enum status read_table(struct lookup *lookup, const struct topic *topic,
                              size_t table, struct diag *diag)
{
    const struct event_filter *filter = lookup->filter;
    struct buffer positions = BUFFER_EMPTY, next_type = BUFFER_EMPTY;
    enum sql_statement one = filter->key.data != NULL
                                 ? SQL_EVENT_POSITIONS_STREAM
                                 : SQL_EVENT_POSITIONS_TYPE;
    enum status status = topic_statement(
        topic, table, lookup->keys != NULL ? SQL_EVENT_POSITIONS_STREAMS : one,
        &positions, &lookup->positions, diag);

    lookup->positions.large = true;
    if (status == STATUS_OK)
        status = topic_statement(topic, table, SQL_EVENT_AGGREGATE_NEXT,
                                 &next_type, &lookup->next_type, diag);
    if (status == STATUS_OK && filter->naggregates == 0)
        status = read_every_type(lookup, diag);
    for (size_t i = 0; status == STATUS_OK && i < filter->naggregates; i++)
        status = read_type(lookup, filter->aggregates[i], diag);
    buffer_free(&next_type);
    buffer_free(&positions);
    return status;
}

static int by_position(const void *a, const void *b)
{
    int64_t one = *(const int64_t *)a, other = *(const int64_t *)b;

    return (one > other) - (one < other);
}

/* If `tables` is NULL, all tables are searched. */
static enum status read_tables(struct lookup *lookup, const struct topic *topic,
                               const bool *tables, struct diag *diag)
{
    struct event_shortlist *list = lookup->list;
    enum status status = STATUS_OK;

    event_shortlist_free(list);
    for (size_t t = 0; status == STATUS_OK && t < topic->ntables; t++)
        if (tables == NULL || tables[t])
            status = read_table(lookup, topic, t, diag);
    buffer_free(&lookup->type);
    if (status != STATUS_OK || lookup->left == 0)
        event_shortlist_free(list);
    if (status != STATUS_OK)
        return status;
    describe(lookup->filter, &list->subject);
    list->upto = lookup->upto;
    list->complete = lookup->left > 0;
    if (list->count > 0)
        qsort(list->positions, list->count, sizeof(*list->positions),
              by_position);
    return STATUS_OK;
}

enum status event_shortlist_read(struct event_shortlist *list,
                                 const struct topic *topic, struct db *db,
                                 const struct event_filter *filter,
                                 const bool *tables, int64_t after,
                                 int64_t upto, struct diag *diag)
{
    struct lookup lookup = {
        .list = list,
        .filter = filter,
        .db = db,
        .upto = upto,
        .left = (upto - after) / INDEX_COST,
    };

    /* A search for a key widens its range step by step, so the range does not
     * tell how much would be scanned. */
    if (lookup.left > SIZE(SHORTLIST_POSITIONS) || filter->key.data != NULL)
        lookup.left = SIZE(SHORTLIST_POSITIONS);
    return read_tables(&lookup, topic, tables, diag);
}

enum status event_shortlist_of_keys(struct event_shortlist *list,
                                    const struct topic *topic, struct db *db,
                                    const struct event_filter *filter,
                                    const struct text *keys, size_t nkeys,
                                    int64_t upto, struct diag *diag)
{
    struct lookup lookup = {
        .list = list,
        .filter = filter,
        .db = db,
        .keys = keys,
        .nkeys = nkeys,
        .upto = upto,
        .left = SIZE(SHORTLIST_KEY_POSITIONS),
    };

    return read_tables(&lookup, topic, NULL, diag);
}

size_t event_shortlist_above(const struct event_shortlist *list,
                             int64_t position)
{
    size_t low = 0, high = list->count;

    while (low < high) {
        size_t middle = low + (high - low) / 2;

        if (list->positions[middle] <= position)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

void event_shortlist_free(struct event_shortlist *list)
{
    buffer_free(&list->subject);
    mem_free(list->positions);
    *list = (struct event_shortlist){.upto = 0};
}
