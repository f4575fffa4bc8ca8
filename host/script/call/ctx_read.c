#include "script/call/ctx_read.h"

#include "base/memory.h"
#include "model/effect/effects.h"
#include "model/effect/read_ahead.h"
#include "script/call/ctx_internal.h"
#include "script/call/ctx_option.h"
#include "script/call/ctx_wait.h"
#include "script/value/json_codec.h"
#include "script/value/sql_names.h"
#include "script/value/sql_text.h"
#include "script/value/value.h"
#include "script/vm/limits.h"
#include "script/vm/lua_call.h"

#include <stdio.h>

/* --- waiting -------------------------------------------------------------- */

static const struct model_wait *wait_of(const struct handler_code *code)
{
    return &effects_options_of(code->call->effects)->models;
}

static struct model_read read_of(const struct handler_code *code, lua_State *L,
                                 const struct declaration *projection,
                                 struct text key)
{
    const struct handler_call *call = code->call;
    const struct handler_saga *saga = code->saga;
    const int64_t horizon = read_ahead_horizon(
        effects_read_ahead(call->effects));

    return (struct model_read){
        .projection = projection,
        .reader = call->declaration,
        .message = call->message,
        .key = key,
        .has_position = call->declaration->delivery.mode == DELIVERY_LOG &&
                        (saga == NULL || (!handler_saga_of_deadline(saga) &&
                                          saga->order.deadline == NULL)),
        .horizon = horizon > call->message->position ? horizon
                                                     : call->message->position,
        .appended = effects_have_appended(call->effects),
        .deadline = limits_of(L)->deadline,
    };
}

/* The tests' statements serve several calls, so their failure is no call's. */
static void check(struct handler_code *code, lua_State *L, enum status status,
                  struct diag *diag)
{
    status = handler_sql_ahead_done(code->call->sql, status, diag);
    ctx_wait_end(code, L);
    if (status != STATUS_OK)
        lua_call_raise_host(L, diag);
}

static struct model_test *queue_test(struct handler_code *code, lua_State *L,
                                     const struct model_read *read)
{
    const struct model_wait *wait = wait_of(code);
    struct model_test *test = NULL;
    struct diag diag;

    ctx_wait_begin(code, L);
    check(code, L,
          wait->ops->queue(wait->self, read,
                           read->key.data != NULL ? &read->key : NULL, 1,
                           &code->tests.arena, &test, &diag),
          &diag);
    return test;
}

static bool passes(struct handler_code *code, lua_State *L,
                   struct model_test *test, struct model_read *read)
{
    const struct model_wait *wait = wait_of(code);
    struct diag diag;
    bool passed = false;

    code->tests.arrived = true;
    read->appended = effects_have_appended(code->call->effects);
    ctx_wait_begin(code, L);
    check(code, L, wait->ops->passes(wait->self, test, read, &passed, &diag),
          &diag);
    return passed;
}

/* No script can catch the error, because it would continue without the data. */
static void await(struct handler_code *code, lua_State *L,
                  const struct model_read *read)
{
    const struct model_wait *wait = wait_of(code);
    struct failure failure;
    struct diag diag;
    bool passed = false;

    ctx_wait_begin(code, L);
    check(code, L, wait->ops->await(wait->self, read, &passed, &failure, &diag),
          &diag);
    if (passed)
        return;
    lua_call_where(L, code->fault.where);
    (void)snprintf(code->fault.class, sizeof(code->fault.class), "%.15s",
                   failure.class);
    code->fault.waits = failure.waits;
    code->fault.snooze_us = failure.snooze_us;
    diag_set(&diag, STATUS_PERMANENT, "%s",
             failure.reason + strlen(FAILURE_READ ": "));
    lua_call_raise_host(L, &diag);
}

/* --- statements ----------------------------------------------------------- */

static bool reads_table(const struct handler_code *code, struct text sql,
                        const char *table)
{
    return strcasestr(sql.data, table) != NULL &&
           sql_names_reads(sql, code->set->dialect, table);
}

static bool reads_tables(const struct handler_code *code, struct text sql,
                         const struct declaration *d)
{
    for (size_t i = 0; d->kind == DECLARATION_SQL_PROJECTION && i < d->ntables;
         i++)
        if (reads_table(code, sql, d->tables[i]))
            return true;
    return d->kind == DECLARATION_PROJECTION &&
           reads_table(code, sql, d->table);
}

/* Lists the projections whose tables the statement names, once per text. */
static const struct sql_text_reads *reads_of(struct handler_code *code,
                                             const struct sql_text *statement)
{
    struct sql_text_reads *reads = statement->reads;

    for (size_t i = 0; !reads->known && i < code->set->count; i++) {
        if (!reads_tables(code, statement->sql.text, &code->set->items[i]))
            continue;
        reads->indexes = mem_grow(reads->indexes, reads->count + 1,
                                  sizeof(*reads->indexes));
        reads->indexes[reads->count++] = i;
    }
    reads->known = true;
    return reads;
}

/* A batch writes its states at the end, and another projection is at another
 * position in each rebuild. */
static void refuse_keyed(const struct handler_code *code, lua_State *L,
                         const char *method, const struct declaration *d)
{
    if (d->kind != DECLARATION_PROJECTION)
        return;
    if (d->index == code->call->declaration->index)
        luaL_error(L,
                   "ctx:%s: a projection cannot query its own table: the "
                   "changes of this batch are not written yet",
                   method);
    luaL_error(L,
               "ctx:%s: a projection cannot read the table of projection '%s', "
               "because a rebuild would find other rows there; add "
               "\"read-model:%s\" to its sources instead",
               method, d->name, d->name);
}

void ctx_read_await(struct handler_code *code, lua_State *L, const char *method,
                    const struct sql_text *statement)
{
    const struct sql_text_reads *reads = reads_of(code, statement);

    for (size_t i = 0; i < reads->count; i++) {
        const struct declaration *d = &code->set->items[reads->indexes[i]];

        if (code->call->effects == NULL) {
            refuse_keyed(code, L, method, d);
        } else {
            const struct model_read read = read_of(code, L, d, TEXT_NONE);

            await(code, L, &read);
        }
    }
}

static void begin_tests(struct handler_code *code, size_t count)
{
    struct handler_tests *tests = &code->tests;

    /* After an error, a test may still be queued. */
    if (tests->arrived)
        arena_reset(&tests->arena);
    tests->arrived = false;
    tests->list = arena_alloc(&tests->arena,
                              (count + 1) * sizeof(*tests->list));
    tests->count = 0;
}

void ctx_read_queue(struct handler_code *code, lua_State *L,
                    const struct sql_text *statement)
{
    const struct sql_text_reads *reads = reads_of(code, statement);
    struct handler_tests *tests = &code->tests;

    tests->count = 0;
    if (code->call->effects == NULL || reads->count == 0) {
        ctx_read_await(code, L, "query", statement);
        return;
    }
    begin_tests(code, reads->count);
    for (; tests->count < reads->count; tests->count++) {
        const struct model_read read = read_of(
            code, L, &code->set->items[reads->indexes[tests->count]],
            TEXT_NONE);

        tests->list[tests->count] = (struct handler_test){
            read.projection, queue_test(code, L, &read)};
    }
}

bool ctx_read_passes(struct handler_code *code, lua_State *L)
{
    for (size_t i = 0; i < code->tests.count; i++) {
        const struct handler_test *test = &code->tests.list[i];
        struct model_read read = read_of(code, L, test->projection, TEXT_NONE);

        if (!passes(code, L, test->test, &read))
            return false;
    }
    return true;
}

/* --- ctx:read ------------------------------------------------------------- */

static const struct declaration *
find_projection(const struct handler_code *code, lua_State *L, struct text name)
{
    for (size_t i = 0; i < code->set->count; i++) {
        const struct declaration *d = &code->set->items[i];

        if (!text_equal(text_of(d->name), name))
            continue;
        if (d->kind != DECLARATION_PROJECTION)
            luaL_error(L,
                       "ctx:read: '%s' is a %s, which keeps no read models; "
                       "use ctx:query",
                       d->name, declaration_kind_word(d->kind));
        return d;
    }
    luaL_error(L, "ctx:read: no projection is called '%s'", value_name(L, 2));
    return NULL;
}

/* Pushes the state in the first column of the open result, or nil. */
static void push_state(struct handler_code *code, lua_State *L,
                       struct diag *diag)
{
    bool more = false;

    if (db_next(code->rows, &more, diag) != STATUS_OK)
        lua_call_raise_host(L, diag);
    if (!more) {
        lua_pushnil(L);
        return;
    }
    if (json_codec_decode(L, db_get_text(code->rows, 0), "state", diag) !=
        STATUS_OK)
        luaL_error(L, "ctx:read: %s", diag->message);
    /* PostgreSQL cancels an unfinished result through another connection. */
    if (db_next(code->rows, &more, diag) != STATUS_OK)
        lua_call_raise_host(L, diag);
}

static void push_row(struct handler_code *code, lua_State *L,
                     const struct model_read *read)
{
    const struct db_value key = db_text_value(read->key);
    const struct sql_text *statement;
    struct text sql;
    struct diag diag;

    buffer_clear(&code->scratch);
    buffer_append_string(&code->scratch, "SELECT state FROM ");
    handler_sql_print_name(code->call->sql, read->projection->table,
                           &code->scratch);
    buffer_append_string(&code->scratch, " WHERE read_model_id = ?");
    lua_pushlstring(L, code->scratch.data, code->scratch.len);
    sql.data = lua_tolstring(L, -1, &sql.len);
    if (sql_text_find(&code->texts, sql, code->set->dialect, &statement,
                      &diag) != STATUS_OK)
        luaL_error(L, "ctx:read: %s", diag.message);
    ctx_wait_begin(code, L);
    if (handler_sql_read(code->call->sql, &statement->sql, &key, 1, &code->rows,
                         &diag) != STATUS_OK) {
        ctx_wait_end(code, L);
        lua_call_raise_host(L, &diag);
    }
    push_state(code, L, &diag);
    ctx_wait_end(code, L);
    handler_code_close_rows(code);
}

/* Takes the row that was read for the whole batch, if there is one. */
static void push_tested(struct handler_code *code, lua_State *L,
                        struct read_ahead_model *m)
{
    struct diag diag;
    enum status status;

    ctx_wait_begin(code, L);
    status = read_ahead_model(effects_read_ahead(code->call->effects), m,
                              &diag);
    ctx_wait_end(code, L);
    if (status != STATUS_OK)
        lua_call_raise_host(L, &diag);
    if (!m->done && m->wait != NULL) {
        begin_tests(code, 0);
        m->test = queue_test(code, L, m->read);
    }
    if (!m->done)
        push_row(code, L, m->read);
    else if (m->state.data == NULL)
        lua_pushnil(L);
    else if (json_codec_decode(L, m->state, "state", &diag) != STATUS_OK)
        luaL_error(L, "ctx:read: %s", diag.message);
}

static bool wants_wait(lua_State *L, int options)
{
    static const char *const names[] = {"wait", NULL};

    if (lua_isnoneornil(L, options))
        return true;
    ctx_option_check(L, options, "read", names);
    lua_getfield(L, options, "wait");
    if (!lua_isnil(L, -1) && !lua_isboolean(L, -1))
        luaL_error(L, "ctx:read: wait must be true or false, not a %s",
                   value_type_name(L, -1));
    return lua_isnil(L, -1) || lua_toboolean(L, -1) != 0;
}

int ctx_read(lua_State *L)
{
    struct handler_code *code = ctx_check(L, "read");
    struct read_ahead_model model = {.wait = NULL};
    struct model_read read;
    struct text name, key;

    ctx_option_effects(code, L, "read");
    name.data = luaL_checklstring(L, 2, &name.len);
    key.data = luaL_checklstring(L, 3, &key.len);
    read = read_of(code, L, find_projection(code, L, name), key);
    if (!text_utf8_valid(key) || memchr(key.data, '\0', key.len) != NULL)
        return luaL_error(L, "ctx:read: the key is not valid UTF-8 without NUL "
                             "characters");
    model.read = &read;
    model.wait = wants_wait(L, 4) ? wait_of(code) : NULL;
    push_tested(code, L, &model);
    if (model.wait != NULL && !passes(code, L, model.test, &read)) {
        await(code, L, &read);
        push_row(code, L, &read);
    }
    return 1;
}
