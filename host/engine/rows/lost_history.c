#include "engine/rows/lost_history.h"

#include "engine/rows/shadow.h"
#include "sql_statements.h"
#include "store/schema/state_table.h"
#include "store/source/source.h"
#include "store/topic/message.h"
#include "store/topic/topic_mark.h"

#include <stdio.h>
#include <stdlib.h>

/* The name is the projection, the key the topic, and the value its start. */
#define KIND "accepted-start"

static const char *name_of(const struct lost_history *h, struct arena *arena)
{
    const size_t stem = shadow_name_stem(h->projection);

    return stem > 0 ? arena_string(arena, (struct text){h->projection, stem})
                    : h->projection;
}

enum status lost_history_read(const struct lost_history *h, const char *topic,
                              int64_t *through, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct high_water_mark mark = {.start = 0};
    const struct state_table state = state_table_of(h->db, h->names);
    const char *accepted = NULL;
    enum status status = topic_mark_read(h->topics, h->db, topic, &mark, diag);

    *through = mark.start;
    if (status != STATUS_OK || mark.start == 0 ||
        topic_table_source(topic) == NULL)
        return status;
    status = state_table_get(&state, KIND, name_of(h, &arena), topic, &arena,
                             &accepted, diag);
    if (accepted != NULL && strtoll(accepted, NULL, 10) >= mark.start)
        *through = 0;
    arena_free(&arena);
    return status;
}

bool lost_history_is_archived(const struct topics *topics, const char *topic)
{
    return topic_table_source(topic) != NULL &&
           source_is_event_store(topics_find(topics, topic));
}

enum status lost_history_check(const struct lost_history *h, const char *topic,
                               const char *action, int64_t *through,
                               struct diag *diag)
{
    enum status status = lost_history_read(h, topic, through, diag);

    if (status != STATUS_OK || *through == 0 ||
        !lost_history_is_archived(h->topics, topic))
        return status;
    return source_refuse_archived(topics_find(h->topics, topic), h->projection,
                                  action, diag);
}

enum status lost_history_accept(const struct lost_history *h,
                                const char *consumer_id, const char *topic,
                                int64_t start, struct diag *diag)
{
    const struct db_value params[] = {db_string(consumer_id), db_string(topic),
                                      db_integer(start)};
    struct arena arena = ARENA_EMPTY;
    const struct state_table state = state_table_of(h->db, h->names);
    char value[24];
    enum status status;

    (void)snprintf(value, sizeof(value), "%lld", (long long)start);
    status = start > 0 ? state_table_put(&state, KIND, name_of(h, &arena),
                                         topic, value, diag)
                       : state_table_delete(&state, KIND, name_of(h, &arena),
                                            topic, diag);
    arena_free(&arena);
    if (status != STATUS_OK || start == 0)
        return status;
    return db_write(h->db, DB_BIND_ALL(SQL_CHECKPOINT_SEEK, params), diag);
}

enum status lost_history_move(const struct lost_history *h, const char *to,
                              struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    const struct state_table state = state_table_of(h->db, h->names);
    struct state_row *rows = NULL;
    size_t count = 0;
    enum status status = state_table_list(&state, KIND, h->projection, &arena,
                                          &rows, &count, diag);

    for (size_t i = 0; status == STATUS_OK && to != NULL && i < count; i++)
        status = state_table_put(&state, KIND, to, rows[i].key, rows[i].value,
                                 diag);
    if (status == STATUS_OK && count > 0)
        status = state_table_delete(&state, KIND, h->projection, NULL, diag);
    arena_free(&arena);
    return status;
}
