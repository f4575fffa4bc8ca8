#include "model/typed/job_routes.h"

#include "model/typed/job_store.h"
#include "sql_statements.h"

#define KIND "job-route"

struct reading {
    const struct typed_env *env;
    struct job_routes *routes;
    int64_t now;
};

/* Whether the scripts handle the type with this listener, under any of its
 * names. A second job would then double its work. */
static bool is_declared(const struct event_types *types,
                        const struct job_route *route)
{
    for (size_t i = 0; i < types->nlisteners; i++) {
        const struct declaration *d = &types->listeners[i];

        if (declaration_reads(d, text_of(route->type)) &&
            (job_belongs_to(d->name, &route->listener) ||
             job_belongs_to(route->listener.name, d)))
            return true;
    }
    return false;
}

static void read_former(struct arena *arena, const char *value,
                        struct delivery_rule *rule)
{
    struct text *names = arena_alloc(arena, strlen(value) * sizeof(*names) + 1);
    const char *at = strchr(value, '\n'), *end;

    for (; at != NULL && (end = strchr(at + 1, '\n')) != NULL; at = end)
        names[rule->nformer++] = text_of(
            arena_string(arena, (struct text){at + 1, (size_t)(end - at - 1)}));
    rule->former = names;
}

static void add_undeclared(const struct typed_env *env,
                           const struct state_row *row,
                           struct job_routes *routes)
{
    struct job_route route = {.type = row->name, .listener.name = row->key};

    read_former(env->arena, row->value, &route.listener.delivery);
    if (is_declared(env->types, &route))
        return;
    routes->items = arena_grow(env->arena, routes->items, routes->count,
                               sizeof(route));
    routes->items[routes->count++] = route;
}

static enum status take_route(void *arg, struct db_rows *row, struct diag *diag)
{
    struct reading *r = arg;
    struct arena *arena = r->env->arena;
    struct job_routes *routes = r->routes;

    (void)diag;
    r->now = db_get_timestamp(row, 0);
    if (db_is_null(row, 1) ||
        typed_find(r->env->types, db_get_text(row, 1)) == NULL)
        return STATUS_OK;
    add_undeclared(
        r->env,
        &(struct state_row){arena_string(arena, db_get_text(row, 1)),
                            arena_string(arena, db_get_text(row, 2)),
                            arena_string(arena, db_get_text(row, 3))},
        routes);
    return STATUS_OK;
}

enum status job_routes_read(const struct typed_env *env,
                            struct job_routes *routes, int64_t *now,
                            struct diag *diag)
{
    struct reading reading = {.env = env, .routes = routes};
    char pattern[DIGEST_LEN + 2];
    enum status status;

    *routes = (struct job_routes){.count = 0};
    if (!typed_uses_jobs(env->types))
        return db_now(env->db, now, diag);
    (void)snprintf(pattern, sizeof(pattern), "%s%%", env->version);
    status = db_rows_each(env->db, SQL(JOB_ROUTES_READ, db_string(pattern)),
                          take_route, &reading, diag);
    *now = reading.now;
    /* In SQL, an embedded database's clock has only milliseconds. */
    if (status == STATUS_OK && (db_abilities(env->db) & DB_CAN_MANY_HOSTS) == 0)
        status = db_now(env->db, now, diag);
    return status;
}

enum status job_routes_list(const struct typed_env *env,
                            const struct state_table *state,
                            struct job_routes *routes, struct diag *diag)
{
    struct state_row *rows;
    size_t count;
    enum status status = state_table_list(state, KIND, NULL, env->arena, &rows,
                                          &count, diag);

    *routes = (struct job_routes){.count = 0};
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if (typed_find(env->types, text_of(rows[i].name)) != NULL)
            add_undeclared(env, &rows[i], routes);
    return status;
}

static enum status put(const struct typed_env *env,
                       const struct state_table *state, const char *type,
                       const struct declaration *d, struct diag *diag)
{
    struct buffer value = BUFFER_EMPTY;
    const char *kept;

    buffer_printf(&value, "%s\n", env->version);
    for (size_t i = 0; i < d->delivery.nformer; i++)
        buffer_printf(&value, TEXT_FORMAT "\n",
                      TEXT_ARGS(d->delivery.former[i]));
    kept = arena_string(env->arena, buffer_text(&value));
    buffer_free(&value);
    return state_table_put(state, KIND, type, d->name, kept, diag);
}

enum status job_routes_deploy(const struct typed_env *env, struct diag *diag)
{
    const struct state_table state = state_table_of(env->db, env->names);
    const struct event_types *types = env->types;
    enum status status = STATUS_OK;

    for (size_t t = 0; status == STATUS_OK && t < types->count; t++) {
        const char *type = types->items[t].name;

        if (types->items[t].layout == NULL)
            continue;
        status = state_table_delete(&state, KIND, type, NULL, diag);
        for (size_t i = 0; status == STATUS_OK && i < types->nlisteners; i++)
            if (types->listeners[i].delivery.mode == DELIVERY_DEFERRED &&
                declaration_reads(&types->listeners[i], text_of(type)))
                status = put(env, &state, type, &types->listeners[i], diag);
    }
    return status;
}
