#include "script/call/ctx_sql.h"

#include "engine/core/attempt_slot.h"
#include "model/effect/effects.h"
#include "model/sql/sql_words.h"
#include "script/call/ctx_internal.h"
#include "script/call/ctx_read.h"
#include "script/call/ctx_wait.h"
#include "script/call/mistake.h"
#include "script/call/queued.h"
#include "script/call/sql_watch.h"
#include "script/value/json_tags.h"
#include "script/value/native.h"
#include "script/value/value.h"
#include "script/vm/lua_call.h"
#include "script/vm/pending_table.h"

#include <stdlib.h>

#define COLUMNS_MAX 64   /* per upsert */
#define ROWS_CHECK  1024 /* rows between clock checks */

/* --- errors ----------------------------------------------------------------
 */

/* A failed statement fails the call even inside pcall. A statement refused
 * before it reached the database raises an ordinary error. */
static int raise(struct handler_code *code, lua_State *L,
                 const struct diag *diag)
{
    if (diag->status == STATUS_INVALID)
        return luaL_error(L, "%s", diag->message);
    if (code->fault.where[0] == '\0')
        lua_call_where(L, code->fault.where);
    return lua_call_raise_host(L, diag);
}

static struct handler_sql *check_sql(struct handler_code *code, lua_State *L,
                                     const char *method)
{
    if (code->call->sql == NULL)
        luaL_error(L, "ctx:%s needs a database, and this call has none",
                   method);
    return code->call->sql;
}

static struct handler_sql *check_write(struct handler_code *code, lua_State *L,
                                       const char *method)
{
    struct handler_sql *sql = check_sql(code, L, method);

    if (!handler_sql_may_write(sql))
        luaL_error(L,
                   "ctx:%s is not available in a projection with state, "
                   "which may only query; use moontide.sql_projection",
                   method);
    return sql;
}

/* Even a queued write may first send the batch's commands. Without effects, it
 * never waits. */
static void queue_begin(struct handler_code *code, lua_State *L)
{
    if (code->call->effects != NULL)
        ctx_wait_begin(code, L);
}

static int queue_end(struct handler_code *code, lua_State *L,
                     enum status status, const struct diag *diag)
{
    if (code->call->effects != NULL)
        ctx_wait_end(code, L);
    return status == STATUS_OK ? 0 : raise(code, L, diag);
}

/* --- statements ------------------------------------------------------------
 */

/* Reads argument 2: SQL text, or a table with one text per dialect. */
static struct text check_text(struct handler_code *code, lua_State *L,
                              const char *method)
{
    struct text text;

    if (lua_istable(L, 2)) {
        lua_getfield(L, 2, code->set->dialect);
        if (lua_type(L, -1) != LUA_TSTRING)
            luaL_error(L, "ctx:%s: the table has no text for %s", method,
                       code->set->dialect);
        lua_replace(L, 2);
    } else if (lua_type(L, 2) != LUA_TSTRING) {
        luaL_error(L,
                   "ctx:%s takes SQL first, a string or a table by "
                   "dialect, not a %s",
                   method, value_type_name(L, 2));
    }
    text.data = lua_tolstring(L, 2, &text.len);
    return text;
}

/* Reads the statement and its parameters from argument 2 on. The parameters go
 * to code->parameters and borrow the strings on the stack. */
static const struct sql_text *check_statement(struct handler_code *code,
                                              lua_State *L, const char *method,
                                              size_t *nparams)
{
    struct text text = check_text(code, L, method);
    size_t count = (size_t)lua_gettop(L) - 2;
    const struct sql_text *statement;
    struct diag diag;

    luaL_checkstack(L, 16, NULL);
    if (sql_text_find(&code->texts, text, code->set->dialect, &statement,
                      &diag) != STATUS_OK)
        luaL_error(L, "ctx:%s: %s", method, diag.message);
    if (count > HANDLER_CODE_PARAMETERS)
        luaL_error(L, "ctx:%s: at most %d parameters", method,
                   HANDLER_CODE_PARAMETERS);
    if (count != statement->parameters)
        luaL_error(L,
                   "ctx:%s: the statement has %d placeholders, but %d "
                   "values were given",
                   method, (int)statement->parameters, (int)count);
    for (size_t i = 0; i < count; i++)
        if (value_parameter(L, (int)i + 3, &code->parameters[i], &diag) !=
            STATUS_OK)
            luaL_error(L, "ctx:%s: parameter %d %s", method, (int)i + 1,
                       diag.message);
    *nparams = count;
    return statement;
}

/* Call it after check_statement, which leaves the script's text at index 2. */
static void watch_statement(const struct handler_code *code, lua_State *L,
                            size_t nparams, const int64_t *affected)
{
    struct text text;

    if (code->sql_watch == NULL)
        return;
    text.data = lua_tolstring(L, 2, &text.len);
    code->sql_watch->statement(code->sql_watch, text, code->parameters, nparams,
                               affected);
}

/* ctx:execute(sql, ...): queues the statement; a later failure names the
 * calling line */
int ctx_sql_execute(lua_State *L)
{
    struct handler_code *code = ctx_check(L, "execute");
    struct handler_sql *sql = check_write(code, L, "execute");
    char where[LIMITS_TEXT_SIZE];
    const struct sql_text *statement;
    struct diag diag;
    const size_t used = code->texts.used;
    size_t nparams, bytes;
    enum status status;

    statement = check_statement(code, L, "execute", &nparams);
    bytes = code->texts.used - used;
    ctx_read_await(code, L, "execute", statement);
    for (size_t i = 0; i < nparams; i++)
        bytes += queued_value_size(&code->parameters[i]);
    queued_add(code, L, bytes);
    lua_call_where(L, where);
    queue_begin(code, L);
    status = handler_sql_execute(sql, &statement->sql, code->parameters,
                                 nparams, where, &diag);
    if (status == STATUS_OK)
        watch_statement(code, L, nparams, NULL);
    return queue_end(code, L, status, &diag);
}

/* ctx:update(sql, ...) -> number of rows */
int ctx_sql_update(lua_State *L)
{
    struct handler_code *code = ctx_check(L, "update");
    struct handler_sql *sql = check_write(code, L, "update");
    const struct sql_text *statement;
    int64_t affected = 0;
    struct diag diag;
    size_t nparams;
    enum status status;

    statement = check_statement(code, L, "update", &nparams);
    ctx_read_await(code, L, "update", statement);
    ctx_wait_begin(code, L);
    status = handler_sql_update(sql, &statement->sql, code->parameters, nparams,
                                &affected, &diag);
    ctx_wait_end(code, L);
    if (status != STATUS_OK)
        return raise(code, L, &diag);
    watch_statement(code, L, nparams, &affected);
    lua_pushnumber(L, (lua_Number)affected);
    return 1;
}

static bool next_row(struct handler_code *code, lua_State *L)
{
    struct diag diag;
    bool more = false;
    enum status status = db_next(code->rows, &more, &diag);

    if (handler_sql_other_done(code->call->sql, status, &diag) != STATUS_OK) {
        ctx_wait_end(code, L);
        handler_code_close_rows(code);
        raise(code, L, &diag);
    }
    return more;
}

/* Pushes the list of rows. `code` owns the result, because Lua may raise an
 * error. The column names are pushed once, starting at index `names`. */
static void push_rows(struct handler_code *code, lua_State *L)
{
    /* A streamed result has no columns until its first row is read. */
    bool more = next_row(code, L);
    size_t ncolumns = more ? db_columns(code->rows) : 0;
    int names, list, count = 0;

    luaL_checkstack(L, (int)ncolumns + 8, "too many columns");
    names = lua_gettop(L) + 1;
    for (size_t i = 0; i < ncolumns; i++)
        lua_pushstring(L, db_column_name(code->rows, i));
    lua_newtable(L);
    list = lua_gettop(L);
    json_tags_push_array(L);
    lua_setmetatable(L, list);
    for (; more; more = next_row(code, L)) {
        if (++count % ROWS_CHECK == 0) {
            limits_spent(L);
            limits_check(L);
        }
        lua_createtable(L, 0, (int)ncolumns);
        for (size_t i = 0; i < ncolumns; i++) {
            lua_pushvalue(L, names + (int)i);
            value_push_column(L, code->rows, i);
            lua_rawset(L, -3);
        }
        lua_rawseti(L, list, count);
    }
    ctx_wait_end(code, L);
}

static void push_result(struct handler_code *code, lua_State *L,
                        const struct sql_text *statement, size_t nparams)
{
    struct diag diag;
    enum status status;

    ctx_wait_begin(code, L);
    status = handler_sql_query(code->call->sql, &statement->sql,
                               code->parameters, nparams, &code->rows, &diag);
    limits_spent(L);
    if (status != STATUS_OK) {
        ctx_wait_end(code, L);
        raise(code, L, &diag);
    }
    push_rows(code, L); /* may still wait for rows */
    handler_code_close_rows(code);
}

/* ctx:query(sql, ...) -> list of { column = value } */
int ctx_sql_query(lua_State *L)
{
    struct handler_code *code = ctx_check(L, "query");
    const struct sql_text *statement;
    size_t nparams;

    (void)check_sql(code, L, "query");
    statement = check_statement(code, L, "query", &nparams);
    if (!sql_words_change_state(statement->sql.text)) {
        ctx_read_queue(code, L, statement);
        push_result(code, L, statement, nparams);
        if (ctx_read_passes(code, L))
            return 1;
    }
    ctx_read_await(code, L, "query", statement);
    push_result(code, L, statement, nparams);
    return 1;
}

/* --- upsert -----------------------------------------------------------------
 */

/* Insertion sort: the columns are few and usually sorted. */
static void sort_columns(struct handler_value *values, size_t count)
{
    for (size_t i = 1; i < count; i++) {
        struct handler_value value = values[i];
        size_t at = i;

        for (; at > 0 && strcmp(values[at - 1].column, value.column) > 0; at--)
            values[at] = values[at - 1];
        values[at] = value;
    }
}

/* Reads the table at `index` into `values`, sorted by column. */
static size_t check_columns(lua_State *L, int index, const char *what,
                            struct handler_value *values)
{
    size_t count = 0, len;
    struct diag diag;

    if (!lua_istable(L, index))
        luaL_error(L, "ctx:upsert: %s must be a table of columns, not a %s",
                   what, value_type_name(L, index));
    pending_table_complete(L, index);
    lua_pushnil(L);
    while (lua_next(L, index) != 0) {
        struct handler_value *value = &values[count];
        int at = lua_gettop(L);

        if (count++ == COLUMNS_MAX)
            luaL_error(L, "ctx:upsert: at most %d columns", COLUMNS_MAX);
        if (lua_type(L, at - 1) != LUA_TSTRING)
            luaL_error(L,
                       "ctx:upsert: %s: a column's name is a string, not "
                       "a %s",
                       what, value_type_name(L, at - 1));
        value->column = lua_tolstring(L, at - 1, &len);
        if (strlen(value->column) != len)
            luaL_error(L, "ctx:upsert: %s: a column's name has a NUL", what);
        value->add = native_kind(L, at) == NATIVE_ADD;
        if (value->add) {
            native_push_value(L, at);
            at++;
        }
        if (value_parameter(L, at, &value->value, &diag) != STATUS_OK)
            luaL_error(L, "ctx:upsert: %s.%s %s", what, value->column,
                       diag.message);
        lua_settop(L, value->add ? at - 2 : at - 1);
    }
    sort_columns(values, count);
    return count;
}

static size_t size_of(const struct handler_value *values, size_t count)
{
    size_t bytes = 0;

    for (size_t i = 0; i < count; i++)
        bytes += queued_value_size(&values[i].value);
    return bytes;
}

static void upsert_where(void *arg, char *out, size_t size)
{
    char where[LIMITS_TEXT_SIZE];

    lua_call_where(arg, where);
    snprintf(out, size, "%s", where);
}

/* ctx:upsert(table, keys, values) */
int ctx_sql_upsert(lua_State *L)
{
    struct handler_code *code = ctx_check(L, "upsert");
    struct handler_sql *sql = check_write(code, L, "upsert");
    struct handler_value keys[COLUMNS_MAX], values[COLUMNS_MAX];
    const char *table;
    size_t nkeys, nvalues, len;
    struct diag diag;
    enum status status;

    if (lua_type(L, 2) != LUA_TSTRING)
        return luaL_error(L,
                          "ctx:upsert takes the table's name first, not a "
                          "%s",
                          value_type_name(L, 2));
    lua_settop(L, 4);
    if (lua_isnil(L, 4)) {
        lua_newtable(L);
        lua_replace(L, 4);
    }
    luaL_checkstack(L, 8, NULL);
    table = lua_tolstring(L, 2, &len);
    if (strlen(table) != len)
        return luaL_error(L, "ctx:upsert: the table's name has a NUL");
    nkeys = check_columns(L, 3, "keys", keys);
    nvalues = check_columns(L, 4, "values", values);
    for (size_t i = 0; i < nkeys; i++)
        if (keys[i].add)
            return luaL_error(L,
                              "ctx:upsert: the key %s cannot be a "
                              "moontide.add",
                              keys[i].column);
    queued_add(code, L, size_of(keys, nkeys) + size_of(values, nvalues));
    mistake_check_upsert(code, L, table, keys, nkeys);
    mistake_check_upsert(code, L, table, values, nvalues);
    queue_begin(code, L);
    status = handler_sql_upsert(sql, table, keys, nkeys, values, nvalues,
                                upsert_where, L, &diag);
    if (status == STATUS_OK && code->sql_watch != NULL)
        code->sql_watch->upsert(code->sql_watch, table, keys, nkeys, values,
                                nvalues);
    return queue_end(code, L, status, &diag);
}

/* --- try --------------------------------------------------------------------
 */

/* A savepoint recovers from a failed statement, but not from a lost connection
 * or a conflict. A handler must not continue without a write that failed
 * through the host's fault. */
static bool is_statement_fault(const struct diag *error)
{
    return error->blame != BLAME_HOST &&
           (error->status == STATUS_PERMANENT ||
            error->status == STATUS_UNIQUE || error->status == STATUS_INVALID);
}

/* Marks the call's buffered effects and deadlines, which a savepoint does not
 * undo. */
struct asked {
    struct effects_point effects;
    size_t ndeadlines, nassociations;
    size_t watched; /* the length of the SQL watch's text */
    bool completed;
    struct handler_fault fault; /* an earlier one, which pcall has caught */
};

static struct asked asked_so_far(const struct handler_code *code)
{
    struct asked asked = {.fault = code->fault};

    if (code->call->effects != NULL)
        asked.effects = effects_point(code->call->effects);
    if (code->sql_watch != NULL)
        asked.watched = code->sql_watch->text.len;
    if (code->saga != NULL) {
        asked.ndeadlines = code->saga->ndeadlines;
        asked.nassociations = code->saga->nassociations;
        asked.completed = code->saga->completed;
    }
    return asked;
}

static void back_to(const struct handler_code *code, const struct asked *asked)
{
    if (code->call->effects != NULL)
        effects_undo_to(code->call->effects, asked->effects);
    if (code->sql_watch != NULL && code->sql_watch->text.len > asked->watched) {
        code->sql_watch->text.len = asked->watched;
        code->sql_watch->text.data[asked->watched] = '\0';
    }
    if (code->saga != NULL) {
        code->saga->ndeadlines = asked->ndeadlines;
        code->saga->nassociations = asked->nassociations;
        code->saga->completed = asked->completed;
    }
}

/* Rolls back to the savepoint of ctx:try. Depending on the failure, the script
 * then continues or the whole call fails. */
static int give_up(struct handler_code *code, lua_State *L,
                   const struct asked *asked, const struct lua_failure *failure)
{
    char where[LIMITS_TEXT_SIZE];
    struct diag diag;
    enum status status = handler_sql_try_end(code->call->sql, false, &diag);
    bool host = failure->outcome == LUA_CALL_HOST;
    enum blame blame;

    back_to(code, asked);
    if (failure->outcome == LUA_CALL_TIMEOUT ||
        failure->outcome == LUA_CALL_MEMORY || failure->snooze_us > 0 ||
        queued_exceeds_limit(code) ||
        (host && (code->fault.waits || !is_statement_fault(&failure->host))))
        return lua_call_raise_failure(L, failure);
    if (status != STATUS_OK)
        return raise(code, L, &diag);
    memcpy(where, code->fault.where, sizeof(where));
    blame = host ? failure->host.blame : code->fault.blame;
    code->fault = asked->fault;
    code->fault.blame = blame;
    lua_pushboolean(L, 0);
    if (host && where[0] != '\0')
        lua_pushfstring(L, "%s: %s", where, failure->message);
    else
        lua_pushstring(L, failure->message);
    return 2;
}

/* ctx:try(fn) -> true and fn's results, or false and the reason */
int ctx_sql_try(lua_State *L)
{
    struct handler_code *code = ctx_check(L, "try");
    struct handler_sql *sql = check_sql(code, L, "try");
    struct lua_failure failure;
    struct asked asked;
    struct diag diag;
    enum status status;

    if (lua_type(L, 2) != LUA_TFUNCTION)
        return luaL_error(L, "ctx:try takes a function, not a %s",
                          value_type_name(L, 2));
    lua_settop(L, 2);
    ctx_wait_begin(code, L);
    status = handler_sql_try(sql, &diag);
    ctx_wait_end(code, L);
    if (status != STATUS_OK)
        return raise(code, L, &diag);
    asked = asked_so_far(code);
    lua_pushboolean(L, 1);
    lua_insert(L, 2);
    if (lua_call_protected(L, 0, LUA_MULTRET, &failure) != LUA_CALL_OK) {
        handler_code_close_rows(code);
        return give_up(code, L, &asked, &failure);
    }
    /* Its savepoint must still be open if a queued statement fails. */
    ctx_wait_resume(code, L);
    status = handler_sql_flush(sql, &diag);
    ctx_wait_end(code, L);
    if (status != STATUS_OK) {
        failure = (struct lua_failure){.outcome = LUA_CALL_HOST, .host = diag};
        snprintf(failure.message, sizeof(failure.message), "%s", diag.message);
        return give_up(code, L, &asked, &failure);
    }
    if (handler_sql_try_end(sql, true, &diag) != STATUS_OK)
        return raise(code, L, &diag);
    return lua_gettop(L) - 1;
}
