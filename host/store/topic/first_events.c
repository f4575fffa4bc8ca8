#include "store/topic/first_events.h"

#include "base/memory.h"
#include "base/sizes.h"
#include "sql_statements.h"
#include "store/topic/topic_parts.h"

/* The streams of one aggregate type. */
struct first_events_type {
    struct text name;
    struct map streams;  /* aggregate id -> index in first_events.events */
    struct text *wanted; /* the ids for the next query */
    size_t nwanted;
};

struct lookup {
    struct first_events *cache;
    struct first_events_type *type;
    size_t rows, bytes;
};

static struct first_events_type *type_of(struct first_events *cache,
                                         struct text name)
{
    int64_t index = map_get(&cache->type_indexes, name);
    bool added;

    if (index == MAP_ABSENT) {
        index = (int64_t)cache->type_indexes.count;
        cache->types = arena_grow(&cache->arena, cache->types, (size_t)index,
                                  sizeof(*cache->types));
        cache->types[index].name = arena_copy(&cache->arena, name);
        map_put(&cache->type_indexes, cache->types[index].name, index, &added);
    }
    return &cache->types[index];
}

/* Adds a stream whose first event is not known yet. */
static int64_t add_stream(struct first_events *cache,
                          struct first_events_type *type, struct text id)
{
    bool added;

    if (cache->count == cache->capacity) {
        cache->capacity = 2 * cache->count + 64;
        cache->events = mem_grow(cache->events, cache->capacity,
                                 sizeof(struct first_event *));
    }
    cache->events[cache->count] = arena_alloc_zero(&cache->arena,
                                                   sizeof(struct first_event));
    return map_put(&type->streams, arena_copy(&cache->arena, id),
                   (int64_t)cache->count++, &added);
}

static void fill(struct first_events *cache, struct first_event *event,
                 struct uuid id, struct text type, int revision,
                 struct text payload)
{
    *event = (struct first_event){
        .id = id,
        .type = arena_copy(&cache->arena, type),
        .revision = revision,
        .payload = arena_copy(&cache->arena, payload)};
}

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    struct lookup *lookup = arg;
    int64_t index = map_get(&lookup->type->streams, db_get_text(row, 0));
    struct text payload = db_get_text(row, 3);

    (void)diag;
    lookup->rows++;
    lookup->bytes += payload.len;
    if (index != MAP_ABSENT)
        fill(lookup->cache, lookup->cache->events[index], db_get_uuid(row, 4),
             db_get_text(row, 1), (int)db_get_int64(row, 2), payload);
    return STATUS_OK;
}

static enum status read_type(struct lookup *lookup, struct topic *topic,
                             struct db *db, struct diag *diag)
{
    const struct first_events_type *type = lookup->type;
    size_t index = topic_table_of(topic, type->name);
    struct topic_table *table = &topic->tables[index];
    const struct db_value params[] = {db_text_value(type->name),
                                      db_texts(type->wanted, type->nwanted)};
    enum status status = STATUS_OK;

    if (table->firsts_text.len == 0)
        status = topic_statement(topic, index, SQL_EVENT_FIRSTS,
                                 &table->firsts_text, &table->firsts, diag);
    if (status != STATUS_OK)
        return status;
    return db_rows_each(db, DB_BIND_ALL(&table->firsts, params), take_row,
                        lookup, diag);
}

/* Reads the wanted streams, with one query per aggregate type. */
static enum status read_wanted(struct first_events *cache, struct topic *topic,
                               struct db *db, struct diag *diag)
{
    struct lookup lookup = {.cache = cache};
    enum status status = STATUS_OK;

    for (size_t i = 0; i < cache->type_indexes.count; i++) {
        lookup.type = &cache->types[i];
        if (status == STATUS_OK && lookup.type->nwanted > 0)
            status = read_type(&lookup, topic, db, diag);
        mem_free(lookup.type->wanted);
        lookup.type->wanted = NULL;
        lookup.type->nwanted = 0;
    }
    if (lookup.rows > 0) {
        size_t fits = SIZE(FIRST_EVENTS_LOOKUP_BYTES) /
                          (lookup.bytes / lookup.rows + 1) +
                      1;

        cache->lookup_size = fits < SIZE(FIRST_EVENTS_LOOKUP_MAX)
                                 ? fits
                                 : SIZE(FIRST_EVENTS_LOOKUP_MAX);
    }
    return status;
}

/* Links messages to their streams' entries, until one query's worth of streams
 * is wanted. Returns the number of linked messages. */
static size_t link_entries(struct first_events *cache, struct message *messages,
                           size_t count)
{
    const size_t limit = cache->lookup_size > 0
                             ? cache->lookup_size
                             : SIZE(FIRST_EVENTS_LOOKUP_FIRST);
    struct first_events_type *type = NULL;
    size_t wanted = 0, i = 0;

    for (; i < count && wanted < limit; i++) {
        struct message *m = &messages[i];
        int64_t index;

        if (type == NULL || !text_equal(type->name, m->aggregate_type))
            type = type_of(cache, m->aggregate_type);
        index = map_get(&type->streams, m->aggregate_id);
        if (index == MAP_ABSENT) {
            index = add_stream(cache, type, m->aggregate_id);
            if (m->sequence == 0) {
                fill(cache, cache->events[index], m->id, m->type, m->revision,
                     m->payload);
            } else {
                if (type->wanted == NULL)
                    type->wanted = mem_grow(NULL, limit, sizeof(struct text));
                type->wanted[type->nwanted++] = m->aggregate_id;
                wanted++;
            }
        }
        m->first = cache->events[index];
    }
    return i;
}

enum status first_events_link(struct first_events *cache, struct topic *topic,
                              struct db *db, struct message *messages,
                              size_t count, size_t *linked, struct diag *diag)
{
    enum status status = STATUS_OK;

    if (cache->incomplete || cache->arena.used > SIZE(FIRST_EVENTS_CACHE_BYTES))
        first_events_free(cache);
    *linked = 0;
    while (status == STATUS_OK && *linked < count &&
           cache->arena.used <= SIZE(FIRST_EVENTS_CACHE_BYTES) +
                                    SIZE(FIRST_EVENTS_LOOKUP_BYTES)) {
        *linked += link_entries(cache, messages + *linked, count - *linked);
        status = read_wanted(cache, topic, db, diag);
    }
    for (size_t i = 0; i < *linked; i++)
        if (messages[i].first->type.data == NULL) {
            messages[i].first = NULL;
            cache->incomplete = true;
        }
    return status;
}

void first_events_free(struct first_events *cache)
{
    for (size_t i = 0; i < cache->type_indexes.count; i++)
        map_free(&cache->types[i].streams);
    map_free(&cache->type_indexes);
    mem_free(cache->events);
    arena_free(&cache->arena);
    *cache = (struct first_events){.lookup_size = cache->lookup_size};
}
