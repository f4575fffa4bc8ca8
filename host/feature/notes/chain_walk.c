#include "feature/notes/chain_walk.h"

#include "app/typed_events.h"
#include "model/typed/job_store.h"
#include "sql_statements.h"
#include "store/topic/event_metadata.h"
#include "store/topic/read_model_topic.h"

#include <assert.h>

/* A job's created_at is its due time. A delayed event gets empty metadata, so
 * that the chain ends. */
static enum status read_typed(const struct typed_env *env,
                              const struct event_type *type,
                              const struct uuid *id, struct text *metadata,
                              struct diag *diag)
{
    struct typed_event event = {.type = type, .message.id = *id};
    const struct text text = typed_store_id(env->arena, id);
    struct jobs jobs = {.count = 0};
    enum status status = typed_store_load(env, &event, 1, diag);

    if (status != STATUS_OK || event.rows->count == 0)
        return status;
    *metadata = event.message.metadata;
    if (typed_has_listener(env->types, type, DELIVERY_DEFERRED))
        status = job_store_read(env, SQL(JOB_BY_EVENTS, db_texts(&text, 1)),
                                &jobs, diag);
    for (size_t i = 0; i < jobs.count; i++)
        if (jobs.items[i].created_at >
            event.rows->values[TYPED_STORED].as.integer)
            *metadata = TEXT_LITERAL("");
    return status;
}

/* Returns NULL unless some consumer reads a read model topic. */
static struct topic *any_read_model_topic(const struct application *app)
{
    size_t count;
    const struct declaration *list = script_declarations(app->script, &count);

    for (size_t i = 0; i < count; i++)
        for (size_t n = 0; n < list[i].nsources; n++) {
            const char *source = declaration_source(&list[i], n)->source;

            if (read_model_topic_projection(source) != NULL)
                return topics_find(&app->topics, source);
        }
    return NULL;
}

struct place {
    const struct topic *topic;
    const struct event_type *type; /* if `topic` is NULL */
};

static struct place *list_places(const struct application *app,
                                 const struct typed_env *env, size_t *count)
{
    struct place *places = arena_alloc_zero(
        env->arena, (TOPICS_MAX + 1 + env->types->count) * sizeof(*places));
    const struct topic *models = any_read_model_topic(app);

    for (*count = 0; *count < app->topics.count; ++*count)
        places[*count].topic = app->topics.list[*count];
    if (models != NULL)
        places[(*count)++].topic = models;
    for (size_t i = 0; i < env->types->count; i++)
        if (typed_is_stored(env->types, &env->types->items[i]))
            places[(*count)++].type = &env->types->items[i];
    return places;
}

enum status chain_walk_step(struct chain_walk *walk, struct application *app,
                            struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    const struct typed_env env = typed_events_env(app, app->script, &arena);
    size_t count;
    const struct place *place = list_places(app, &env, &count);
    struct text metadata = TEXT_NONE;
    enum status status;

    assert(count > 0); /* the event store is always a topic */
    place += walk->place % count;
    status = place->topic != NULL
                 ? event_metadata_read(place->topic, app->db,
                                       typed_store_id(&arena, &walk->id),
                                       &arena, &metadata, diag)
                 : read_typed(&env, place->type, &walk->id, &metadata, diag);
    if (metadata.data == NULL) {
        walk->place++;
        walk->ended = ++walk->misses >= count;
    } else {
        walk->misses = 0;
        walk->ended = !uuid_parse(
            outgoing_member(&arena, metadata, "causation_id"), &walk->id);
        walk->hops += !walk->ended;
    }
    arena_free(&arena);
    return status;
}
