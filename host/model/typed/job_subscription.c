#include "model/typed/job_subscription.h"

#include "base/json.h"
#include "base/json_member.h"
#include "model/manifest_list.h"
#include "model/typed/job_store.h"
#include "sql_statements.h"
#include "store/schema/state_table.h"

#include <stdio.h>

#define KIND "job-subscription"

/* TEXT_NONE unless the object has such a member. */
static struct text member(struct json_value object, const char *name,
                          enum json_kind kind)
{
    struct json_value value;

    return json_find(object, text_of(name), &value) && value.kind == kind
               ? value.raw
               : TEXT_NONE;
}

static const char *string_member(struct json_value object, const char *name,
                                 struct arena *arena)
{
    const struct text raw = member(object, name, JSON_STRING);
    struct buffer decoded = BUFFER_EMPTY;
    const char *string;

    if (raw.data == NULL)
        return NULL;
    json_decode_string(json_first(raw), &decoded);
    string = arena_string(arena, decoded.len > 0 ? buffer_text(&decoded)
                                                 : TEXT_LITERAL(""));
    buffer_free(&decoded);
    return string;
}

/* A damaged value still gets its jobs. */
static struct job_subscription decode(const struct state_row *row,
                                      struct arena *arena)
{
    const struct json_value object = json_first(text_of(
        json_check(text_of(row->value), NULL, NULL) == STATUS_OK ? row->value
                                                                 : "{}"));
    struct job_subscription s = {
        .type = row->name,
        .listener = {.name = row->key, .delivery.mode = DELIVERY_DEFERRED},
        .application = string_member(object, "application", arena),
        .release = string_member(object, "release", arena),
        .missed = member(object, "missed", JSON_ARRAY)};

    s.listener.delivery.former = manifest_list_read(
        arena_string(arena, member(object, "former", JSON_ARRAY)), arena,
        &s.listener.delivery.nformer);
    return s;
}

enum status job_subscription_list(const struct typed_env *env,
                                  struct job_subscriptions *list,
                                  struct diag *diag)
{
    const struct state_table state = state_table_of(env->db, env->names);
    struct state_row *rows = NULL;
    size_t count = 0;
    const enum status status = state_table_list(&state, KIND, NULL, env->arena,
                                                &rows, &count, diag);

    *list = (struct job_subscriptions){
        arena_alloc(env->arena, count * sizeof(*list->items) + 1), count};
    for (size_t i = 0; i < count; i++)
        list->items[i] = decode(&rows[i], env->arena);
    return status;
}

bool job_subscription_is_of(const struct job_subscription *s,
                            const struct declaration *listener)
{
    return strcmp(s->listener.name, listener->name) == 0 ||
           job_belongs_to(s->listener.name, listener);
}

static bool is_owed(const struct event_types *types,
                    const struct job_subscription *s)
{
    for (size_t i = 0; i < types->nlisteners; i++)
        if (declaration_reads(&types->listeners[i], text_of(s->type)) &&
            job_subscription_is_of(s, &types->listeners[i]))
            return false;
    return typed_find(types, text_of(s->type)) != NULL;
}

struct reading {
    const struct typed_env *env;
    struct job_subscriptions *owed;
    int64_t now;
};

static enum status take_owed(void *arg, struct db_rows *row, struct diag *diag)
{
    struct reading *r = arg;
    struct arena *arena = r->env->arena;
    struct job_subscriptions *owed = r->owed;
    struct job_subscription s;

    (void)diag;
    r->now = db_get_timestamp(row, 0);
    if (db_is_null(row, 1) ||
        typed_find(r->env->types, db_get_text(row, 1)) == NULL)
        return STATUS_OK;
    s = decode(&(struct state_row){arena_string(arena, db_get_text(row, 1)),
                                   arena_string(arena, db_get_text(row, 2)),
                                   arena_string(arena, db_get_text(row, 3))},
               arena);
    if (!is_owed(r->env->types, &s))
        return STATUS_OK;
    owed->items = arena_grow(arena, owed->items, owed->count, sizeof(s));
    owed->items[owed->count++] = s;
    return STATUS_OK;
}

enum status job_subscription_read_owed(const struct typed_env *env,
                                       struct job_subscriptions *owed,
                                       int64_t *now, struct diag *diag)
{
    struct reading reading = {.env = env, .owed = owed};
    char pattern[DIGEST_LEN + 16];
    enum status status;

    *owed = (struct job_subscriptions){.count = 0};
    if (!typed_uses_jobs(env->types))
        return db_now(env->db, now, diag);
    (void)snprintf(pattern, sizeof(pattern), "{\"release\":\"%s%%",
                   env->version);
    status = db_rows_each(env->db,
                          SQL(JOB_SUBSCRIPTIONS_READ, db_string(pattern)),
                          take_owed, &reading, diag);
    *now = reading.now;
    /* In SQL, an embedded database's clock has only milliseconds. */
    if (status == STATUS_OK && (db_abilities(env->db) & DB_CAN_MANY_HOSTS) == 0)
        status = db_now(env->db, now, diag);
    return status;
}

enum status job_subscription_mark_types(const struct typed_env *env,
                                        struct diag *diag)
{
    const struct event_types *types = env->types;
    struct job_subscriptions list = {.count = 0};
    bool matters = false;
    enum status status = STATUS_OK;

    for (size_t i = 0; i < types->count; i++)
        matters |= types->items[i].layout != NULL &&
                   !typed_has_listener(types, &types->items[i],
                                       DELIVERY_DEFERRED);
    if (matters)
        status = job_subscription_list(env, &list, diag);
    for (size_t i = 0; status == STATUS_OK && i < types->count; i++)
        if (types->items[i].layout != NULL)
            types->items[i].layout->subscribed = false;
    JOB_SUBSCRIPTION_EACH (s, &list, status == STATUS_OK)
        if (is_owed(types, s))
            typed_find(types, text_of(s->type))->layout->subscribed = true;
    return status;
}

/* The release comes first, because job_subscription_read_owed matches it. */
enum status job_subscription_put(const struct typed_env *env,
                                 const struct job_subscription *s,
                                 struct diag *diag)
{
    const struct state_table state = state_table_of(env->db, env->names);
    struct buffer json = BUFFER_EMPTY;
    const char *value;
    bool first = true;

    buffer_append_char(&json, '{');
    json_member_string(&json, &first, "release", s->release);
    json_member_string(&json, &first, "application", s->application);
    json_write_key(&json, &first, "former");
    manifest_list_write(s->listener.delivery.former,
                        s->listener.delivery.nformer, &json);
    if (s->missed.data != NULL)
        json_member_raw(&json, &first, "missed", s->missed);
    buffer_append_char(&json, '}');
    value = arena_string(env->arena, buffer_text(&json));
    buffer_free(&json);
    return state_table_put(&state, KIND, s->type, s->listener.name, value,
                           diag);
}

enum status job_subscription_delete(const struct typed_env *env,
                                    const struct job_subscription *s,
                                    struct diag *diag)
{
    const struct state_table state = state_table_of(env->db, env->names);

    return state_table_delete(&state, KIND, s->type, s->listener.name, diag);
}
