#include "feature/erasure/events/erasure_tags.h"

#include "app/tagging.h"
#include "sql_statements.h"

/* A head is the digest of a tag, by which anyone could confirm a guess. */
static enum status delete_heads(struct erasure_work *work,
                                const struct tag_rows *rows, struct diag *diag)
{
    struct application *app = work->app;
    struct text *tags = arena_alloc(&work->arena,
                                    rows->count * sizeof(*tags) + 1);

    if (catalog_raw(db_dialect(app->db), SQL_ERASURE_HEADS_DELETE).data == NULL)
        return STATUS_OK;
    for (size_t i = 0; i < rows->count; i++)
        tags[i] = rows->items[i].tag;
    return db_execute(app->db,
                      SQL(ERASURE_HEADS_DELETE, db_texts(tags, rows->count)),
                      NULL, diag);
}

enum status erasure_tags_replace(struct erasure_work *work, struct diag *diag)
{
    const struct erasure_topic *topic = erasure_work_topic(work,
                                                           TOPIC_EVENT_STORE);
    struct tag_index index = tagging_index(work->app, work->app->script);
    struct message *events = arena_alloc(&work->arena,
                                         topic->count * sizeof(*events) + 1);
    int64_t *positions = arena_alloc(&work->arena,
                                     topic->count * sizeof(*positions) + 1);
    struct tag_rows prior = {.arena = &work->arena};
    size_t count = 0;
    enum status status;

    for (size_t i = 0; i < topic->count; i++) {
        if (!erasure_work_differs(&topic->changes[i]))
            continue;
        positions[count] = topic->changes[i].after.position;
        events[count++] = topic->changes[i].after;
    }
    if (count == 0 || !tagging_is_used(work->app->script))
        return STATUS_OK;
    status = event_tags_at(index.db, positions, count, &prior, diag);
    if (status == STATUS_OK)
        status = tag_index_replace(&index, events, count, diag);
    if (status == STATUS_OK)
        status = db_flush(index.db, NULL, diag);
    return status == STATUS_OK ? delete_heads(work, &prior, diag) : status;
}
