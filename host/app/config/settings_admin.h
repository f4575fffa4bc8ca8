/*
 * Settings of the HTTP server. The fixed keys are rows of settings_key.c; this
 * module reads the named tokens.
 */
#ifndef HOST_APP_CONFIG_SETTINGS_ADMIN_H
#define HOST_APP_CONFIG_SETTINGS_ADMIN_H

#include "base/arena.h"
#include "base/status.h"

#include <stdint.h>

struct settings;
struct table_entry;

enum admin_scope {
    ADMIN_READ = 1 << 0,
    ADMIN_WRITE = 1 << 1,
    ADMIN_OPERATE = 1 << 2,
    /* parts of ADMIN_READ */
    ADMIN_READ_MODELS = 1 << 3,
    ADMIN_EVENTS = 1 << 4,
    ADMIN_METRICS = 1 << 5,
    /* part of ADMIN_WRITE */
    ADMIN_COMMANDS = 1 << 6,
    /* part of ADMIN_READ */
    ADMIN_HISTORY = 1 << 7,
    ADMIN_FORGET = 1 << 8,  /* not a part of ADMIN_OPERATE */
    ADMIN_QUERIES = 1 << 9, /* part of ADMIN_READ */
    ADMIN_ANY_SCOPE = (1 << 10) - 1,
};

/** A scope for one aggregate or projection, such as "commands:shop.cart". */
struct admin_grant {
    unsigned scope;
    struct text name;
};

struct admin_token {
    const char *name;
    const char *secret; /* NULL if its environment variable is unset */
    unsigned scopes;
    struct admin_grant *grants;
    size_t ngrants;
};

/** Strings are "" unless they are set. */
struct admin_settings {
    char *listen, *token, *base_path, *certificate, *key;
    char **cors_origins; /* NULL-terminated, or NULL */
    int64_t max_body, timeout_us;
    int max_connections, max_requests;
    struct admin_token *tokens;
    size_t ntokens;
    struct arena arena;
};

#define SETTINGS_ADMIN_TOKENS "admin.tokens."

/** Removes the tokens that have no value, as when their variable is unset. If
 * no token is left, it also removes the origins, which need one. */
void settings_admin_drop_unset(struct admin_settings *admin);

/** Stores an entry whose key starts with SETTINGS_ADMIN_TOKENS. */
enum status settings_admin_take(struct settings *settings,
                                const struct table_entry *entry,
                                const char *where,
                                struct diag *diag) MUST_CHECK;
/** Validates the HTTP server's settings. It is called only when the server
 * starts, so other subcommands need no secrets. */
enum status settings_admin_check(const struct admin_settings *admin,
                                 struct diag *diag) MUST_CHECK;
bool settings_admin_has_tokens(const struct admin_settings *admin);
/** The name of the lowest scope in the set. */
const char *settings_admin_scope_word(unsigned scope);
void settings_admin_free(struct admin_settings *admin);

#endif
