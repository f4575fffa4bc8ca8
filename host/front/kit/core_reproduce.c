#include "front/kit/core_reproduce.h"

#include "app/declared_consumer.h"
#include "base/hash.h"
#include "driver/db/table_rows.h"
#include "engine/core/trial.h"
#include "front/kit/core_module.h"
#include "front/kit/test_host.h"
#include "model/effect/listener.h"
#include "model/saga/saga_instance.h"
#include "script/value/value.h"

#include <lauxlib.h>
#include <strings.h>

struct attempt {
    struct application *app;
    struct unit unit; /* the exported key, if any */
    struct arena arena;
    struct unit *units;
    size_t count;
};

static bool is_generated(lua_State *L, const char *column)
{
    for (int i = 4; lua_type(L, i) == LUA_TSTRING; i++)
        if (strcmp(lua_tostring(L, i), column) == 0)
            return true;
    return false;
}

/* Inserts the row at index 3. Never raises. A column that the table has lost
 * since the export is left out. */
static enum status insert_row(lua_State *L, struct db *db,
                              const struct db_shape *table, struct arena *arena,
                              struct diag *diag)
{
    struct db_shape_column *columns = arena_alloc(arena, table->ncolumns *
                                                             sizeof(*columns));
    struct db_value *row = arena_alloc(arena, table->ncolumns * sizeof(*row));
    size_t count = 0;

    for (size_t i = 0; i < table->ncolumns; i++) {
        const struct db_shape_column *column = &table->columns[i];

        if (is_generated(L, db_shape_stored(column)))
            continue;
        row[count] = db_null();
        for (lua_pushnil(L); lua_next(L, 3) != 0; lua_pop(L, 1))
            if (lua_type(L, -2) == LUA_TSTRING &&
                strcasecmp(lua_tostring(L, -2), column->name) == 0 &&
                value_parameter(L, lua_gettop(L), &row[count], diag) !=
                    STATUS_OK)
                return diag_wrap(diag, "%s", column->name);
        if (row[count].type != DB_NULL || !column->not_null)
            columns[count++] = *column;
    }
    return table_rows_insert(
        db, &(struct db_shape){table->name, columns, count}, row, diag);
}

/* host:insert(table, row, generated columns...) */
static int method_insert(lua_State *L)
{
    struct db *db = core_module_host(L, 1)->app.db;
    const char *name = luaL_checkstring(L, 2);
    struct arena arena = ARENA_EMPTY;
    struct db_shape shape;
    struct diag diag;
    bool exists = false;
    enum status status;

    luaL_checktype(L, 3, LUA_TTABLE);
    status = db_describe_table(db, name, &arena, &shape, &exists, &diag);
    if (status == STATUS_OK)
        status = exists ? insert_row(L, db, &shape, &arena, &diag)
                        : diag_set(&diag, STATUS_INVALID, "no such table");
    arena_free(&arena);
    if (status != STATUS_OK)
        return luaL_error(L, "cannot restore a row of %s: %s", name,
                          diag.message);
    return 0;
}

/* host:clear(table) */
static int method_clear(lua_State *L)
{
    struct db *db = core_module_host(L, 1)->app.db;
    struct buffer *text = core_module_scratch(L);
    struct db_sql sql;
    struct diag diag;

    buffer_append_string(text, "DELETE FROM ");
    db_print_name(db, luaL_checkstring(L, 2), text);
    sql = db_sql_make(buffer_text(text), DB_PERSON);
    return core_module_answer(L, db_execute(db, DB_BIND(&sql), NULL, &diag),
                              text, &diag);
}

static enum status put_state(struct application *app, const char *type,
                             const struct saga_instance *given,
                             struct arena *arena, struct diag *diag)
{
    const struct names *names = &app->settings->names;
    struct saga_instance row = {.saga_id = given->saga_id};
    const struct saga_instance *const rows[] = {&row};
    struct saga_instances instances;
    enum status status = db_begin(app->db, diag);

    saga_instances_init(&instances, type, names);
    if (status == STATUS_OK)
        status = saga_instances_load(&instances, app->db, &row, 1, arena, diag);
    if (!row.stored)
        row.id = uuid_v7(&app->ids, clock_now(&app->clock));
    row.state = given->state;
    row.revision = given->revision;
    if (status == STATUS_OK)
        status = (row.stored ? saga_instances_update : saga_instances_insert)(
            &instances, app->db, rows, 1, -1, arena, diag);
    return db_end(app->db, status, diag);
}

/* host:saga_state(type, id, json, revision) */
static int method_saga_state(lua_State *L)
{
    struct application *app = &core_module_host(L, 1)->app;
    const char *type = luaL_checkstring(L, 2);
    const struct saga_instance given = {
        .saga_id = text_of(luaL_checkstring(L, 3)),
        .state = text_of(luaL_checkstring(L, 4)),
        .revision = luaL_checkint(L, 5)};
    struct arena arena = ARENA_EMPTY;
    struct diag diag;
    enum status status = put_state(app, type, &given, &arena, &diag);

    arena_free(&arena);
    return status == STATUS_OK ? 0 : luaL_error(L, "%s", diag.message);
}

static void take_key(void *arg, struct text key)
{
    struct attempt *a = arg;

    a->units = arena_grow(&a->arena, a->units, a->count, sizeof(*a->units));
    a->units[a->count] = a->unit;
    a->units[a->count].key = arena_copy(&a->arena, key);
    a->units[a->count++].partition = hash_partition(
        key, a->app->settings->partitions);
}

/* Computes the message's keys again, because the user may have fixed the key
 * function. If the keys include the exported key, the other keys are dropped,
 * because their states were not exported. */
static enum status find_units(struct attempt *a, const struct consumer *c,
                              struct failure *failure)
{
    const struct message *m = a->unit.message;
    enum status status = STATUS_OK;

    if (c->options.own_key)
        status = c->applier.ops->keys(c->applier.self, m, a->unit.attempt,
                                      take_key, a, failure);
    else if (m->key.data != NULL || a->unit.key.data != NULL)
        take_key(a, m->key.data != NULL ? m->key : a->unit.key);
    /* The exported key is the saga that the alias led to. */
    if (a->count == 1 && c->applier.ops->resolve != NULL &&
        applier_is_alias(a->units[0].key) && a->unit.key.data != NULL) {
        a->count = 0;
        take_key(a, a->unit.key);
    }
    for (size_t i = 0; a->unit.key.data != NULL && i < a->count; i++)
        if (text_equal(a->units[i].key, a->unit.key)) {
            a->units += i;
            a->count = 1;
        }
    return status;
}

static void discard(void *arg, const struct message *message,
                    struct text headers, int part)
{
    (void)headers;
    (void)arg;
    (void)message;
    (void)part;
}

static enum status apply_unit(struct attempt *a,
                              const struct declared_consumer *c,
                              const struct unit *unit, struct failure *failure,
                              struct diag *diag)
{
    const struct handler handler = script_handler(a->app->script);
    const struct handler_call call = {.declaration = c->declaration,
                                      .message = unit->message,
                                      .key = unit->key,
                                      .attempt = unit->attempt,
                                      .mapped = discard};
    const struct trial trial = {c->consumer.applier, a->app->db, 0, &a->arena};
    const char *reason = NULL;
    enum status status;

    if (c->route != NULL)
        return c->declaration->maps
                   ? handler.ops->apply(handler.code, &call, failure, diag)
                   : STATUS_OK;
    status = trial_apply(&trial, unit, 1, &reason, diag);
    if (reason == NULL)
        return status;
    failure_recorded(failure, text_of(reason));
    return STATUS_FAILED;
}

static enum status apply(struct attempt *a, const struct declaration *d,
                         struct failure *failure, struct diag *diag)
{
    const struct consumer_env env = declared_consumer_env(a->app);
    struct handler_reads *reads = a->app->reads;
    struct declared_consumer c;
    enum status status;

    /* The letter brings its read models, so there is nothing to wait for. */
    a->app->reads = NULL;
    declared_consumer_init(&c, a->app, &env, d);
    /* Remove the gate: mocked HTTP calls never suspend the listener. */
    if (c.listener != NULL)
        listener_set_gate(c.listener, (struct listener_gate){.self = NULL});
    status = find_units(a, &c.consumer, failure);
    for (size_t i = 0; status == STATUS_OK && i < a->count; i++)
        status = apply_unit(a, &c, &a->units[i], failure, diag);
    declared_consumer_free(&c);
    a->app->reads = reads;
    arena_free(&a->arena);
    return status;
}

/* Reads a message from the table on top of the stack, which keeps its strings
 * alive. */
static struct message check_message(lua_State *L)
{
    struct append_event e;

    core_module_event(L, &e);
    if (e.type.data == NULL || e.payload.data == NULL)
        luaL_error(L, "the letter's message needs a type and a payload");
    lua_getfield(L, -1, "position");
    lua_getfield(L, -2, "sequence");
    return (struct message){
        .position = luaL_optinteger(L, -2, 1),
        .sequence = luaL_optinteger(L, -1, MESSAGE_NO_SEQUENCE),
        .id = e.id,
        .key = e.key,
        .type = e.type,
        .revision = e.revision,
        .payload = e.payload,
        .metadata = e.metadata,
        .occurred_at = e.occurred_at,
        .aggregate_type = e.aggregate_type,
        .aggregate_id = e.aggregate_id,
    };
}

/* host:apply(consumer, topic, key, attempt, message, first or previous message)
 * -> the failure, if any */
static int method_apply(lua_State *L)
{
    struct test_host *host = core_module_host(L, 1);
    const char *topic = luaL_checkstring(L, 3);
    const struct declaration *d = NULL;
    struct message message, earlier;
    struct first_event first;
    struct attempt a = {
        .app = &host->app,
        .unit = {.message = &message,
                 .key = text_of(luaL_optstring(L, 4, NULL)),
                 .attempt = luaL_optint(L, 5, 1)},
    };
    struct failure failure = {.reason = ""};
    struct diag diag = {.status = STATUS_OK};

    luaL_checktype(L, 6, LUA_TTABLE);
    lua_settop(L, 7);
    lua_pushvalue(L, 6);
    message = check_message(L);
    if (lua_istable(L, 7)) {
        lua_pushvalue(L, 7);
        earlier = check_message(L);
        first = (struct first_event){earlier.type, earlier.payload,
                                     earlier.revision, earlier.id};
        earlier.key = message.key;
        message.first = &first;
        message.previous = &earlier;
    }
    if (test_host_declaration(host, luaL_checkstring(L, 2), &d, &diag) !=
        STATUS_OK)
        return luaL_error(L, "no script declares the consumer '%s'",
                          lua_tostring(L, 2));
    for (size_t i = 0; i < d->nsources; i++)
        if (strcmp(d->sources[i], topic) == 0) {
            d = declaration_source(d, i);
            break;
        }
    if (strcmp(d->source, topic) != 0)
        return luaL_error(L, "'%s' no longer reads %s", d->name, topic);
    if (d->nstored > 0 && !declaration_reads(d, message.type))
        return 0; /* the corrected script has no handler for this message */
    if (apply(&a, d, &failure, &diag) == STATUS_OK)
        return 0;
    lua_pushstring(L,
                   failure.reason[0] != '\0' ? failure.reason : diag.message);
    return 1;
}

static const luaL_Reg methods[] = {
    {"insert", method_insert},
    {"clear", method_clear},
    {"saga_state", method_saga_state},
    {"apply", method_apply},
    {NULL, NULL},
};

void core_reproduce_register(lua_State *L)
{
    luaL_register(L, NULL, methods);
}
