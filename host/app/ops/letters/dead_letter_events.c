#include "app/ops/letters/dead_letter_events.h"

#include "app/tagging.h"
#include "base/map.h"
#include "model/tags/tag_values.h"
#include "store/topic/events/event_stream.h"

#include <stdlib.h>

#define VALUES_MAX 1000 /* that are tried per aggregate or tag */

/* `messages` is the result of a read with one more than the limit. */
static void add(struct dead_letter_events *e, const struct message *messages,
                size_t count, const char *what, struct text name)
{
    if (count > e->limit)
        op_note(e->notes,
                "a %s of " TEXT_FORMAT " is cut after %zu events; raise --rows",
                what, TEXT_ARGS(name), e->limit);
    for (size_t i = 0; i < count && i < e->limit; i++) {
        e->items = arena_grow(&e->call->arena, e->items, e->count,
                              sizeof(*e->items));
        e->items[e->count++] = messages[i];
    }
}

static enum status add_streams(struct dead_letter_events *e,
                               const char *aggregate, struct diag *diag)
{
    struct application *app = e->call->context.app;
    size_t before = e->count;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < e->nvalues; i++) {
        struct message *events = NULL;
        size_t count = 0;

        status = event_stream_read(app->store, app->db, text_of(aggregate),
                                   e->values[i], 0, e->limit + 1,
                                   &e->call->arena, &events, &count, diag);
        add(e, events, count, "stream", text_of(aggregate));
    }
    if (e->count == before && strcasestr(e->code, aggregate) != NULL)
        op_note(e->notes,
                "no related stream of %s was found; if the script computes its "
                "id, add --related ID",
                aggregate);
    return status;
}

static enum status add_tag(struct dead_letter_events *e,
                           const struct tag_index *index, struct tag tag,
                           struct diag *diag)
{
    enum status status = db_savepoint(index->db, diag);

    if (status != STATUS_OK)
        return status;
    /* On a read-only connection, this fails unless the index is complete. */
    if (tag_index_complete(index, &tag, 1, diag) == STATUS_OK) {
        status = db_release(index->db, diag);
    } else {
        op_note(e->notes,
                "events with the tag " TEXT_FORMAT " may be missing; run "
                "`moontide tags index`, and export again",
                TEXT_ARGS(tag.name));
        status = db_rollback_to(index->db, diag);
    }
    for (size_t i = 0; status == STATUS_OK && i < e->nvalues; i++) {
        struct message *events = NULL;
        size_t count = 0;

        tag = (struct tag){.name = tag.name, .value = e->values[i]};
        tag_values_fill(index->types, &tag, &e->call->arena);
        status = tag_index_read(index, &tag, 1, 0, e->limit + 1,
                                &e->call->arena, &events, &count, diag);
        add(e, events, count, "tag", tag.name);
    }
    return status;
}

static enum status add_tagged(struct dead_letter_events *e, struct diag *diag)
{
    struct application *app = e->call->context.app;
    const struct tag_index index = tagging_index(app, app->script);
    const struct event_types *types = index.types;
    struct map names = MAP_EMPTY;
    enum status status = STATUS_OK;

    for (size_t i = 0; i < types->count; i++)
        for (size_t k = 0; status == STATUS_OK && k < types->items[i].ntags;
             k++) {
            const struct tag tag = {.name = types->items[i].tags[k].name,
                                    .value = TEXT_LITERAL("")};
            bool added = false;

            if (types->items[i].tags[k].form == TAG_TEXT)
                map_put(&names, tag.name, 0, &added);
            if (added)
                status = add_tag(e, &index, tag, diag);
        }
    map_free(&names);
    /* REFUSED: the database has no tags yet. */
    return status == STATUS_REFUSED ? STATUS_OK : status;
}

static int by_position(const void *left, const void *right)
{
    const struct message *a = left, *b = right;

    return (a->position > b->position) - (a->position < b->position);
}

enum status dead_letter_events_read(struct dead_letter_events *e,
                                    struct diag *diag)
{
    size_t count = 0, kept = 0;
    const struct declaration *list = script_aggregates(
        e->call->context.app->script, &count);
    bool decides = false;
    enum status status = STATUS_OK;

    if (e->nvalues > VALUES_MAX) {
        op_note(e->notes, "only the first %d values were tried as ids and tags",
                VALUES_MAX);
        e->nvalues = VALUES_MAX;
    }
    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        decides |= list[i].by_tags;
        if (!list[i].by_tags)
            status = add_streams(e, list[i].name, diag);
    }
    if (status == STATUS_OK && decides)
        status = add_tagged(e, diag);
    if (e->count > 0)
        qsort(e->items, e->count, sizeof(*e->items), by_position);
    for (size_t i = 0; i < e->count; i++)
        if (kept == 0 || e->items[kept - 1].position != e->items[i].position)
            e->items[kept++] = e->items[i];
    e->count = kept;
    return status;
}
