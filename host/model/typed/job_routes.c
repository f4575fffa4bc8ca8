#include "model/typed/job_routes.h"

#include "model/typed/job_store.h"
#include "sql_statements.h"

#include <inttypes.h>
#include <stdlib.h>

#define KIND        "job-route"
#define MARKS       "marks"
#define DEFERRAL    "unmarked-until"
#define DEFERRAL_US (INT64_C(7) * 86400 * CLOCK_SECOND)
#define SIGNATURE   '+'
#define RETRY_US    (2 * CLOCK_SECOND)

struct reading {
    const struct typed_env *env;
    struct job_routes *routes;
    int64_t now, unmarked_until;
};

static bool has_routes(const struct typed_env *env)
{
    return env->routes != NULL && env->routes->usable;
}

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

static bool is_signed(struct text value)
{
    return value.len > 0 && value.data[value.len - 1] == SIGNATURE;
}

static void take_setting(struct reading *r, struct text key, struct text value)
{
    r->routes->marks |= text_equal(value, TEXT_LITERAL(MARKS));
    if (text_equal(key, TEXT_LITERAL(DEFERRAL)))
        r->unmarked_until = strtoll(arena_string(r->env->arena, value), NULL,
                                    10);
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
    if (db_is_null(row, 1))
        return STATUS_OK;
    if (db_get_text(row, 1).len == 0)
        take_setting(r, db_get_text(row, 2), db_get_text(row, 3));
    if (typed_find(r->env->types, db_get_text(row, 1)) == NULL)
        return STATUS_OK;
    if (!is_signed(db_get_text(row, 3)))
        routes->by_older |= db_is_null(row, 4) ||
                            is_signed(db_get_text(row, 4));
    add_undeclared(
        r->env,
        &(struct state_row){arena_string(arena, db_get_text(row, 1)),
                            arena_string(arena, db_get_text(row, 2)),
                            arena_string(arena, db_get_text(row, 3))},
        routes);
    return STATUS_OK;
}

static enum status regain(const struct typed_env *env, struct diag *diag)
{
    struct job_routes_access *access = env->routes;
    struct state_table state;
    enum status status;

    if (access == NULL || access->usable || access->retry_at == 0 ||
        clock_monotonic() < access->retry_at)
        return STATUS_OK;
    status = state_table_open(&state, env->db, env->names, diag);
    access->usable = state.writable;
    access->retry_at = clock_monotonic() + RETRY_US;
    return status;
}

/* The failure may have aborted the transaction, so the caller must repeat it.
 * It may also belong to a statement that was queued earlier. */
static enum status lose(const struct typed_env *env, struct diag *diag)
{
    if (strcasestr(diag->message, env->names->table[TABLE_STATE]) == NULL)
        return STATUS_PERMANENT;
    log_write(env->log, LOG_WARN, NULL,
              "typed events get jobs only for the listeners of these scripts, "
              "until this is repaired: %s",
              diag->message);
    *env->routes = (struct job_routes_access){false,
                                              clock_monotonic() + RETRY_US};
    return diag_set(diag, STATUS_CONFLICT, "table %s can no longer be read",
                    env->names->table[TABLE_STATE]);
}

enum status job_routes_read(const struct typed_env *env,
                            struct job_routes *routes, int64_t *now,
                            struct diag *diag)
{
    struct reading reading = {.env = env, .routes = routes};
    char pattern[DIGEST_LEN + 3];
    struct db_value param;
    enum status status = regain(env, diag);

    *routes = (struct job_routes){.count = 0};
    if (status != STATUS_OK)
        return status;
    if (!has_routes(env))
        return db_now(env->db, now, diag);
    (void)snprintf(pattern, sizeof(pattern), "%s%%%c", env->version, SIGNATURE);
    param = db_string(pattern);
    status = db_rows_each(env->db, SQL(JOB_ROUTES_READ, param), take_route,
                          &reading, diag);
    if (status == STATUS_PERMANENT)
        return lose(env, diag);
    *now = reading.now;
    routes->marks &= !routes->by_older && *now >= reading.unmarked_until;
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
    buffer_append_char(&value, SIGNATURE);
    kept = arena_string(env->arena, buffer_text(&value));
    buffer_free(&value);
    return state_table_put(state, KIND, type, d->name, kept, diag);
}

enum status job_routes_deploy(const struct typed_env *env, struct diag *diag)
{
    const struct state_table state = {env->db, env->names, true, true};
    const struct event_types *types = env->types;
    enum status status = STATUS_OK;

    for (size_t t = 0;
         status == STATUS_OK && has_routes(env) && t < types->count; t++) {
        const char *type = types->items[t].name;

        if (types->items[t].layout == NULL)
            continue;
        status = state_table_delete(&state, KIND, type, NULL, diag);
        for (size_t i = 0; status == STATUS_OK && i < types->nlisteners; i++)
            if (types->listeners[i].delivery.mode == DELIVERY_DEFERRED &&
                declaration_reads(&types->listeners[i], text_of(type)))
                status = put(env, &state, type, &types->listeners[i], diag);
    }
    for (size_t i = 0;
         status == STATUS_OK && has_routes(env) && i < types->nlisteners; i++) {
        if (types->listeners[i].delivery.mode == DELIVERY_DEFERRED)
            status = db_write(
                env->db,
                SQL(JOB_ROUTES_SIGN, db_string(types->listeners[i].name)),
                diag);
    }
    return status;
}

enum status job_routes_set_marks(const struct state_table *state, bool marks,
                                 struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    const char *stored = NULL;
    enum status status = state_table_get(state, KIND, "", "", &arena, &stored,
                                         diag);

    if (status == STATUS_OK && state->writable && marks != (stored != NULL))
        status = marks ? state_table_put(state, KIND, "", "", MARKS, diag)
                       : state_table_delete(state, KIND, "", "", diag);
    arena_free(&arena);
    return status;
}

enum status job_routes_defer_marks(const struct state_table *state,
                                   struct diag *diag)
{
    char until[24];
    int64_t now = 0;
    enum status status = db_now(state->db, &now, diag);

    (void)snprintf(until, sizeof(until), "%" PRId64, now + DEFERRAL_US);
    return status == STATUS_OK
               ? state_table_put(state, KIND, "", DEFERRAL, until, diag)
               : status;
}
