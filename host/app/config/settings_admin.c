#include "app/config/settings_admin.h"

#include "app/config/settings.h"
#include "app/config/settings_origins.h"
#include "base/memory.h"

#define NAMED_SCOPES                                                           \
    (ADMIN_WRITE | ADMIN_COMMANDS | ADMIN_READ_MODELS | ADMIN_EVENTS |         \
     ADMIN_HISTORY | ADMIN_QUERIES)

const char *settings_admin_scope_word(unsigned scope)
{
    static const char *const words[] = {
        "read",    "write",    "operate", "read-models", "events",
        "metrics", "commands", "history", "forget",      "queries"};

    return words[__builtin_ctz(scope)];
}

static struct admin_token *get_token(struct admin_settings *admin,
                                     struct text name)
{
    for (size_t i = 0; i < admin->ntokens; i++)
        if (text_equal(name, text_of(admin->tokens[i].name)))
            return &admin->tokens[i];
    admin->tokens = arena_grow(&admin->arena, admin->tokens, admin->ntokens,
                               sizeof(*admin->tokens));
    admin->tokens[admin->ntokens].name = arena_string(&admin->arena, name);
    return &admin->tokens[admin->ntokens++];
}

/* Parses SCOPE or SCOPE:NAME and adds it to the token. */
static bool take_scope(struct admin_token *token, struct text given,
                       struct arena *arena)
{
    const char *colon = memchr(given.data, ':', given.len);
    struct text word = {given.data, colon != NULL ? (size_t)(colon - given.data)
                                                  : given.len};
    unsigned scope = (ADMIN_ANY_SCOPE + 1) / 2;

    while (scope != 0 &&
           !text_equal(word, text_of(settings_admin_scope_word(scope))))
        scope >>= 1;
    if (colon == NULL) {
        token->scopes |= scope;
        return scope != 0;
    }
    if ((scope & NAMED_SCOPES) == 0 || word.len + 1 == given.len)
        return false;
    token->grants = arena_grow(arena, token->grants, token->ngrants,
                               sizeof(*token->grants));
    token->grants[token->ngrants++] = (struct admin_grant){
        scope,
        arena_copy(arena, (struct text){colon + 1, given.len - word.len - 1})};
    return true;
}

/* An origin is SCHEME://HOST[:PORT], as a browser sends it. */
static enum status check_origins(const struct admin_settings *admin,
                                 struct diag *diag)
{
    for (char **origin = admin->cors_origins; origin != NULL && *origin != NULL;
         origin++) {
        const char *host = strstr(*origin, "://");

        if (!settings_admin_has_tokens(admin))
            return diag_set(
                diag, STATUS_CONFIG,
                "admin.cors_origins needs admin.token or admin.tokens");
        if (host == NULL || host == *origin || host[3] == '\0' ||
            strpbrk(host + 3, "/*?#@ ") != NULL)
            return diag_set(
                diag, STATUS_CONFIG,
                "admin.cors_origins: write '%.200s' like "
                "\"https://app.example.com\", without a path or wildcard",
                *origin);
    }
    return STATUS_OK;
}

enum status settings_admin_take(struct settings *settings,
                                const struct table_entry *entry,
                                const char *where, struct diag *diag)
{
    const char *name = entry->key + strlen(SETTINGS_ADMIN_TOKENS);
    size_t len = strcspn(name, ".");
    struct admin_token *token = get_token(&settings->admin,
                                          (struct text){name, len});
    struct table_entry shown = *entry;

    if (strcmp(name + len, ".token") == 0 && entry->kind == TABLE_STRING &&
        strlen(entry->string.data) == entry->string.len) {
        token->secret = arena_string(&settings->admin.arena, entry->string);
        shown.string = TEXT_LITERAL("***");
    } else if (strcmp(name + len, ".scopes") != 0 ||
               entry->kind != TABLE_LIST) {
        return diag_set(
            diag, STATUS_CONFIG,
            "%s: invalid %s; write tokens = { NAME = { token = env "
            "\"VARIABLE\", scopes = { \"read\", \"write\", \"operate\" } } }",
            where, entry->key);
    }
    for (size_t i = 0; entry->kind == TABLE_LIST && i < entry->nitems; i++)
        if (!take_scope(token, entry->items[i], &settings->admin.arena))
            return diag_set(diag, STATUS_CONFIG,
                            "%s: invalid %s: '" TEXT_FORMAT
                            "' is not one of read, write[:AGGREGATE], operate, "
                            "read-models[:PROJECTION], events[:AGGREGATE], "
                            "history[:PROJECTION], queries[:NAME], "
                            "commands[:AGGREGATE] and metrics",
                            where, entry->key, TEXT_ARGS(entry->items[i]));
    settings_origins_set(settings->origins, entry->key, &shown, where);
    return STATUS_OK;
}

enum status settings_admin_check(const struct admin_settings *admin,
                                 struct diag *diag)
{
    const char *base = admin->base_path;

    for (size_t i = 0; i < admin->ntokens; i++) {
        const struct admin_token *token = &admin->tokens[i];
        bool shared;

        if (token->secret == NULL || token->secret[0] == '\0' ||
            (token->scopes == 0 && token->ngrants == 0))
            return diag_set(diag, STATUS_CONFIG,
                            "admin.tokens.%s needs a token and at least one "
                            "scope; is its environment variable set?",
                            token->name);
        shared = strcmp(token->secret, admin->token) == 0;
        for (size_t k = 0; k < i; k++)
            shared |= strcmp(token->secret, admin->tokens[k].secret) == 0;
        if (shared)
            return diag_set(
                diag, STATUS_CONFIG,
                "admin.tokens.%s has the same value as another token",
                token->name);
    }
    if ((admin->certificate[0] == '\0') != (admin->key[0] == '\0'))
        return diag_set(diag, STATUS_CONFIG,
                        "admin.tls needs both certificate and key");
    if (base[0] != '\0' && (base[0] != '/' || base[strlen(base) - 1] == '/' ||
                            strpbrk(base, " ?#\r\n") != NULL))
        return diag_set(diag, STATUS_CONFIG,
                        "admin.base_path must look like \"/moontide\", without "
                        "a trailing slash");
    return check_origins(admin, diag);
}

void settings_admin_drop_unset(struct admin_settings *admin)
{
    size_t kept = 0;

    for (size_t i = 0; i < admin->ntokens; i++)
        if (admin->tokens[i].secret != NULL &&
            admin->tokens[i].secret[0] != '\0')
            admin->tokens[kept++] = admin->tokens[i];
    admin->ntokens = kept;
    if (settings_admin_has_tokens(admin) || admin->cors_origins == NULL)
        return;
    for (char **origin = admin->cors_origins; *origin != NULL; origin++)
        mem_free(*origin);
    mem_free(admin->cors_origins);
    admin->cors_origins = NULL;
}

bool settings_admin_has_tokens(const struct admin_settings *admin)
{
    return admin->token[0] != '\0' || admin->ntokens > 0;
}

void settings_admin_free(struct admin_settings *admin)
{
    mem_free(admin->listen);
    mem_free(admin->token);
    mem_free(admin->base_path);
    mem_free(admin->certificate);
    mem_free(admin->key);
    arena_free(&admin->arena);
}
