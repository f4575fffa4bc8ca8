#include "store/topic/previous_messages.h"

#include "sql_statements.h"
#include "store/topic/topic_parts.h"

/* The column with the position of the superseding message. */
#define COLUMN_NEXT (PAGE_PARTITION + 1)

struct lookup {
    struct arena *arena;
    struct map indexes; /* bytes of a position -> index in `found` */
    const struct message **found;
};

static struct text bytes_of(const int64_t *position)
{
    return (struct text){(const char *)position, sizeof(*position)};
}

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    struct lookup *lookup = arg;
    const int64_t next = db_get_int64(row, COLUMN_NEXT);
    int64_t index = map_get(&lookup->indexes, bytes_of(&next));
    struct message *previous = arena_alloc(lookup->arena, sizeof(*previous));

    (void)diag;
    topic_message_copy(lookup->arena, row, previous);
    if (index != MAP_ABSENT)
        lookup->found[index] = previous;
    return STATUS_OK;
}

enum status previous_messages_link(const struct topic *topic, struct db *db,
                                   struct message *const *messages,
                                   size_t count, struct arena *arena,
                                   struct diag *diag)
{
    struct lookup lookup = {.arena = arena};
    struct db_value params[] = {db_string(topic->label), db_null()};
    int64_t *positions;
    enum status status;

    if (count == 0)
        return STATUS_OK;
    positions = arena_alloc(arena, count * sizeof(*positions));
    lookup.found = arena_alloc_zero(arena, count * sizeof(struct message *));
    for (size_t i = 0; i < count; i++) {
        size_t index = lookup.indexes.count;
        bool added;

        positions[index] = messages[i]->position;
        map_put(&lookup.indexes, bytes_of(&positions[index]), (int64_t)index,
                &added);
    }
    params[1] = db_integers(positions, lookup.indexes.count);
    status = db_rows_each(db, DB_BIND_ALL(SQL_READ_MODEL_PREVIOUS, params),
                          take_row, &lookup, diag);
    for (size_t i = 0; i < count; i++)
        messages[i]->previous = lookup.found[map_get(
            &lookup.indexes, bytes_of(&messages[i]->position))];
    map_free(&lookup.indexes);
    return status;
}

enum status previous_messages_link_page(const struct topic *topic,
                                        struct db *db, struct message *messages,
                                        size_t count, struct arena *arena,
                                        struct diag *diag)
{
    struct message **firsts = arena_alloc(arena, (count + 1) *
                                                     sizeof(struct message *));

    return previous_messages_link(
        topic, db, firsts, previous_messages_chain(messages, count, firsts),
        arena, diag);
}

size_t previous_messages_chain(struct message *messages, size_t count,
                               struct message **firsts)
{
    struct map latest = MAP_EMPTY; /* key -> index of its latest message */
    size_t nfirsts = 0;

    for (size_t i = 0; i < count; i++) {
        struct message *m = &messages[i];
        bool added;
        int64_t before = map_put(&latest, m->key, (int64_t)i, &added);

        m->previous = NULL;
        if (added && firsts != NULL)
            firsts[nfirsts] = m;
        else if (!added && text_equal(messages[before].type,
                                      TEXT_LITERAL(READ_MODEL_CHANGED)))
            m->previous = &messages[before];
        nfirsts += added;
        map_set(&latest, m->key, (int64_t)i);
    }
    map_free(&latest);
    return nfirsts;
}
