#include "app/rebuild/key_reader.h"

#include "base/hash.h"
#include "base/sizes.h"
#include "model/handler_unit.h"

static bool reads_streams(const struct key_reader *r)
{
    return !r->declaration->own_key &&
           strcmp(r->declaration->source, TOPIC_EVENT_STORE) == 0;
}

/* Whether the keys are read one after another. Another program's table may
 * have no index on the key, so it is read only once. */
static bool takes_turns(const struct key_reader *r)
{
    bool foreign = topic_table_source(r->declaration->source) != NULL;

    return !r->declaration->own_key && !reads_streams(r) &&
           r->nkeys <= (foreign ? 1 : SIZE(KEY_READER_TURNS));
}

static enum status start(struct key_reader *r, const struct topic *topic,
                         const struct event_filter *filter, struct diag *diag)
{
    bool added;

    r->after = r->from;
    for (size_t i = 0; i < r->nkeys; i++)
        map_put(&r->indexes, r->keys[i], (int64_t)i, &added);
    if (!reads_streams(r) || r->upto <= r->from)
        return STATUS_OK;
    return event_shortlist_of_keys(&r->page.shortlist, topic, r->app->db,
                                   filter, r->keys, r->nkeys, r->upto, diag);
}

enum status key_reader_next(struct key_reader *r, bool *more, struct diag *diag)
{
    const struct declaration *d = r->declaration;
    struct topic *topic = topics_find(&r->app->topics, d->source);
    struct event_filter filter = declaration_filter(d);
    struct event_range range = {0, r->upto, SIZE(KEY_READER_PAGE_MESSAGES),
                                SIZE(KEY_READER_PAGE_BYTES)};
    enum status status = r->indexes.count == 0 ? start(r, topic, &filter, diag)
                                               : STATUS_OK;

    arena_reset(&r->arena);
    r->units = NULL;
    r->nunits = 0;
    if (r->after >= r->upto && takes_turns(r) && r->turn + 1 < r->nkeys) {
        r->turn++;
        r->after = r->from;
    }
    *more = status == STATUS_OK && r->after < r->upto;
    if (!*more)
        return status;
    range.after = r->after;
    filter.key = takes_turns(r) ? r->keys[r->turn] : TEXT_NONE;
    status = event_page_read(topic, r->app->db, &filter, &range, &r->page,
                             diag);
    r->after = r->page.through;
    return status;
}

static void take_key(void *arg, struct text key)
{
    struct key_reader *r = arg;
    int64_t index = map_get(&r->indexes, key);

    if (index == MAP_ABSENT)
        return;
    r->units = arena_grow(&r->arena, r->units, r->nunits, sizeof(*r->units));
    r->units[r->nunits++] = (struct unit){
        .message = r->message,
        .key = r->keys[index],
        .partition = hash_partition(key, r->app->settings->partitions),
        .attempt = 1,
        .origin = (size_t)index,
    };
}

enum status key_reader_keys(struct key_reader *r, const struct message *message,
                            struct failure *failure, struct diag *diag)
{
    const struct handler handler = script_handler(r->app->script);
    enum status status = STATUS_OK;

    r->message = message;
    if (r->declaration->own_key)
        status = handler_unit_keys(&handler, r->declaration, message, 1,
                                   take_key, r, failure);
    else if (message->key.data != NULL)
        take_key(r, message->key);
    return status == STATUS_OK ? status
                               : diag_set(diag, status, "%s", failure->reason);
}

void key_reader_free(struct key_reader *r)
{
    event_page_free(&r->page);
    map_free(&r->indexes);
    arena_free(&r->arena);
}
