#include "script/script_needs.h"

#include "script/vm/installed.h"
#include "script/vm/lua_call.h"
#include "script/vm/require.h"
#include "script/vm/sandbox.h"
#include "script/vm/source_set.h"

#define GRANT  "grant "
#define MODULE "module "

struct listing {
    const char *const *grants;
    struct buffer text;
};

static bool has_module(lua_State *L, const char *name)
{
    const struct script_state *state = script_state_of(L);

    return (state->package_granted || installed_allows(state, name)) &&
           installed_exists(L, name);
}

static int list_needs(lua_State *L)
{
    const struct source_set *sources = script_state_of(L)->sources;
    struct listing *l = lua_touserdata(L, 1);
    const char *name, *chunk;
    struct text source;

    for (const char *const *g = l->grants; g != NULL && *g != NULL; g++)
        if (sandbox_grant_is_used(*g, sources))
            buffer_printf(&l->text, GRANT "%s\n", *g);
    for (size_t i = 0; (name = source_set_required(sources, i)) != NULL; i++)
        if (!source_set_module(sources, name, &chunk, &source) &&
            require_is_external(name) && has_module(L, name))
            buffer_printf(&l->text, MODULE "%s\n", name);
    return 0;
}

/* The beginning of a version depends only on the key's own text or field. */
static void digest_key(const struct declaration *d, char out[DIGEST_LEN + 1])
{
    struct digest digest;

    digest_begin(&digest);
    digest_text(&digest, (struct text){d->version, FINGERPRINT_VERSION_KEY});
    digest_text(&digest, text_of(d->key_reach));
    digest_end(&digest, out);
}

static enum status run(struct script_state *state, lua_CFunction step,
                       struct listing *listing, struct diag *diag)
{
    struct lua_failure failure;

    return lua_call_setup(state, step, listing, &failure) == LUA_CALL_OK
               ? STATUS_OK
               : diag_set(diag, STATUS_CONFIG, "%s", failure.message);
}

enum status script_needs_record(struct script_state *state,
                                const char *const *grants,
                                const struct declare_set *set,
                                struct diag *diag)
{
    const char *app = state->inputs.released;
    struct listing needs = {grants, BUFFER_EMPTY};
    struct buffer keys = BUFFER_EMPTY;
    const enum status status = run(state, list_needs, &needs, diag);

    for (size_t i = 0; strcmp(app, "{}") != 0 && i < set->count; i++) {
        char digest[DIGEST_LEN + 1];

        if (!set->items[i].own_key)
            continue;
        digest_key(&set->items[i], digest);
        buffer_printf(&keys, "%s %s\n", digest, set->items[i].name);
    }
    source_set_configure(state->sources, &(struct source_settings){
                                             .strict = state->inputs.strict,
                                             .app = text_of(app),
                                             .keys = buffer_text(&keys),
                                             .needs = buffer_text(&needs.text),
                                         });
    buffer_free(&keys);
    buffer_free(&needs.text);
    return status;
}

static void check_need(lua_State *L, const char *const *grants,
                       const char *line)
{
    const struct script_state *state = script_state_of(L);
    const char *name = strchrnul(line, ' ');

    name += *name != '\0';
    if (strncmp(line, GRANT, strlen(GRANT)) == 0) {
        while (grants != NULL && *grants != NULL && strcmp(*grants, name) != 0)
            grants++;
        if (grants == NULL || *grants == NULL)
            luaL_error(L,
                       "the scripts use \"%s\"; add it to `grants` in "
                       "moontide.conf.lua, and restart the host",
                       name);
    } else if (!state->package_granted && !installed_allows(state, name)) {
        luaL_error(L, "the scripts require \"%s\"; %s, and restart the host",
                   name, installed_hint(L, name));
    } else if (!installed_exists(L, name)) {
        luaL_error(L,
                   "the scripts require \"%s\"; install the missing module for "
                   "Lua 5.1 with apt or LuaRocks, and restart the host",
                   name);
    }
}

static int check_needs(lua_State *L)
{
    const struct listing *l = lua_touserdata(L, 1);
    const char *at = source_set_settings(script_state_of(L)->sources)
                         ->needs.data;

    for (const char *end; (end = strchr(at, '\n')) != NULL; at = end + 1) {
        lua_pushlstring(L, at, (size_t)(end - at));
        check_need(L, l->grants, lua_tostring(L, -1));
        lua_pop(L, 1);
    }
    return 0;
}

enum status script_needs_check(struct script_state *state,
                               const char *const *grants, struct diag *diag)
{
    return run(state, check_needs, &(struct listing){.grants = grants}, diag);
}

enum status script_needs_check_keys(const struct source_set *sources,
                                    const struct declare_set *set,
                                    struct diag *diag)
{
    const char *at = source_set_settings(sources)->keys.data, *end;

    for (; (end = strchr(at, '\n')) != NULL && end - at > DIGEST_LEN;
         at = end + 1) {
        const char *name = at + DIGEST_LEN + 1;

        for (size_t i = 0; i < set->count; i++) {
            const struct declaration *d = &set->items[i];
            char digest[DIGEST_LEN + 1];

            if (!text_equal(text_of(d->name),
                            (struct text){name, (size_t)(end - name)}))
                continue;
            digest_key(d, digest);
            if (memcmp(digest, at, DIGEST_LEN) != 0)
                return diag_set(
                    diag, STATUS_CONFIG,
                    "%s:%d: the key of '%s' reads a value that differs here "
                    "from the deployed one; give every host the same `app` "
                    "values from `env` and `file` for that key",
                    d->file, d->line, d->name);
        }
    }
    return STATUS_OK;
}
