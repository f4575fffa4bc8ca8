#include "script/vm/app_table.h"

#include "base/secrets.h"

#include <lauxlib.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define SOURCE_MAX ((size_t)8 << 20)

void app_table_note(struct app_table *app, struct text value)
{
    app->external = arena_grow(&app->arena, app->external, app->nexternal,
                               sizeof(value));
    app->external[app->nexternal++] = arena_copy(&app->arena, value);
}

static bool is_escaped(char c)
{
    return (unsigned char)c < ' ' || c == '"' || c == '\\';
}

static void add_secret(struct app_table *app, struct text value)
{
    app->secrets = arena_grow(&app->arena, app->secrets, app->nsecrets,
                              sizeof(value));
    app->secrets[app->nsecrets++] = arena_copy(&app->arena, value);
}

static bool names_secret(lua_State *L, int index)
{
    const char *name = lua_type(L, index) == LUA_TSTRING
                           ? lua_tostring(L, index)
                           : "";

    return strcasestr(name, "secret") != NULL ||
           strcasestr(name, "token") != NULL ||
           strcasestr(name, "password") != NULL ||
           strcasestr(name, "key") != NULL;
}

/* As in "https://user:password@host/". */
static bool has_password(const char *text)
{
    const char *slashes = strstr(text, "://");
    const char *end = slashes != NULL ? strpbrk(slashes + 3, "/@") : NULL;

    return end != NULL && *end == '@' &&
           memchr(slashes + 3, ':', (size_t)(end - slashes - 3)) != NULL;
}

static bool is_withheld(const struct app_table *app, struct text value,
                        bool secret)
{
    if (app->withholds == NULL)
        return false;
    for (size_t i = 0; i < app->withholds->nsecrets; i++)
        secret |= value.len >= SECRETS_MIN_GUESSED &&
                  text_equal(value, app->withholds->secrets[i]);
    return secret || has_password(value.data);
}

static void write_string(struct app_table *app, struct text value, bool secret)
{
    if (secret)
        add_secret(app, value);
    for (size_t i = 0; i < app->nexternal; i++)
        if (app->external[i].len > 0 &&
            memmem(value.data, value.len, app->external[i].data,
                   app->external[i].len) != NULL)
            add_secret(app, app->external[i]);
    buffer_append_char(&app->source, '"');
    for (size_t i = 0; i < value.len; i++) {
        if (is_escaped(value.data[i]))
            buffer_printf(&app->source, "\\%03d", value.data[i]);
        else
            buffer_append_char(&app->source, value.data[i]);
    }
    buffer_append_char(&app->source, '"');
}

static void write_number(struct app_table *app, double number)
{
    char brief[32];

    (void)snprintf(brief, sizeof(brief), "%.15g", number);
    if (strtod(brief, NULL) == number)
        buffer_append_string(&app->source, brief);
    else
        buffer_printf(&app->source, "%.17g", number);
}

static int compare_texts(const void *a, const void *b)
{
    return text_compare(*(const struct text *)a, *(const struct text *)b);
}

static const char *write_value(struct app_table *app, lua_State *L, int index,
                               int depth, bool secret);

static void write_key(struct app_table *app, lua_State *L, int index, int depth,
                      const char **problem)
{
    const struct app_table *withholds = app->withholds;

    app->withholds = NULL; /* the name of a value is no secret */
    buffer_printf(&app->source, "\n%*s[", 2 * depth, "");
    *problem = write_value(app, L, index, depth, false);
    buffer_append_string(&app->source, "] = ");
    app->withholds = withholds;
}

/* The members are sorted, because the order of a traversal varies. */
static const char *write_table(struct app_table *app, lua_State *L, int index,
                               int depth, bool secret)
{
    const size_t start = app->source.len;
    const int top = lua_gettop(L);
    const char *problem = NULL;
    struct text *members = NULL;
    size_t count = 0;

    luaL_checkstack(L, 4, "app");
    for (lua_pushnil(L); problem == NULL && lua_next(L, index) != 0;
         lua_pop(L, 1)) {
        const size_t from = app->source.len;

        write_key(app, L, top + 1, depth + 1, &problem);
        if (problem == NULL)
            problem = write_value(app, L, top + 2, depth + 1,
                                  secret || names_secret(L, top + 1));
        buffer_append_char(&app->source, ',');
        members = arena_grow(&app->arena, members, count, sizeof(*members));
        members[count++] = arena_copy(
            &app->arena,
            (struct text){app->source.data + from, app->source.len - from});
    }
    lua_settop(L, top);
    app->source.len = start;
    buffer_append_char(&app->source, '{');
    if (count > 0) {
        qsort(members, count, sizeof(*members), compare_texts);
        for (size_t i = 0; i < count; i++)
            buffer_append_text(&app->source, members[i]);
        buffer_printf(&app->source, "\n%*s", 2 * depth, "");
    }
    buffer_append_char(&app->source, '}');
    return problem;
}

static const char *write_value(struct app_table *app, lua_State *L, int index,
                               int depth, bool secret)
{
    struct text text = TEXT_NONE;

    if (depth > APP_TABLE_DEPTH_MAX || app->source.len > SOURCE_MAX)
        return "exceeds 16 levels or 8 MiB";
    if (lua_type(L, index) == LUA_TSTRING)
        text.data = lua_tolstring(L, index, &text.len);
    if (text.data != NULL
            ? is_withheld(app, text, secret)
            : lua_islightuserdata(L, index) && app->withholds != NULL)
        buffer_append_string(&app->source, APP_TABLE_OWN);
    else if (text.data != NULL)
        write_string(app, text, secret);
    else if (lua_isnumber(L, index) && isfinite(lua_tonumber(L, index)))
        write_number(app, lua_tonumber(L, index));
    else if (lua_isboolean(L, index))
        buffer_append_string(&app->source,
                             lua_toboolean(L, index) ? "true" : "false");
    else if (lua_istable(L, index))
        return write_table(app, L, index, depth, secret);
    else
        return "may hold only strings, finite numbers, booleans and tables";
    return NULL;
}

const char *app_table_read(struct app_table *app, lua_State *L, int index)
{
    if (!lua_istable(L, index))
        return "must be a table, like { currency = \"EUR\" }";
    return write_value(app, L, index, 0, false);
}

void app_table_push(lua_State *L, const char *expression)
{
    const char *chunk = lua_pushfstring(L, "return %s", expression);

    if (luaL_loadbufferx(L, chunk, strlen(chunk), "=app", "t") != 0)
        (void)lua_error(L);
    lua_remove(L, -2);
    lua_newtable(L);
    lua_pushlightuserdata(L, NULL);
    lua_setfield(L, -2, APP_TABLE_OWN);
    lua_setfenv(L, -2);
    lua_call(L, 0, 1);
}

void app_table_free(struct app_table *app)
{
    arena_free(&app->arena);
    buffer_free(&app->source);
}
