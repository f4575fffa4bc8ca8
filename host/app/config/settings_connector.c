#include "app/config/settings_connector.h"

#include "app/config/settings_origins.h"

#define MASK "***"

/* Returns the part of `key` after "TABLE.", "" if `key` equals `table`, and
 * NULL otherwise. */
static const char *under(const char *key, const char *table)
{
    size_t len = strlen(table);

    if (strncmp(key, table, len) != 0)
        return NULL;
    if (key[len] == '.')
        return key + len + 1;
    return key[len] == '\0' ? "" : NULL;
}

bool settings_connector_has_key(const char *key)
{
    return under(key, "brokers") != NULL || under(key, "secrets") != NULL;
}

/* Returns the entry's value as text, or NULL for a list or a string that
 * contains NUL. */
static const char *value_of(const struct table_entry *entry,
                            struct arena *arena)
{
    const char *copy;
    char number[32];

    switch (entry->kind) {
    case TABLE_STRING:
        copy = arena_string(arena, entry->string);
        return strlen(copy) == entry->string.len ? copy : NULL;
    case TABLE_NUMBER:
        (void)snprintf(number, sizeof(number), "%.17g", entry->number);
        return arena_string(arena, text_of(number));
    case TABLE_BOOLEAN:
        return entry->boolean ? "true" : "false";
    default:
        return NULL;
    }
}

static void add_pair(struct arena *arena, struct connector_pair **pairs,
                     size_t *count, const char *name, const char *value)
{
    *pairs = arena_grow(arena, *pairs, *count, sizeof(**pairs));
    (*pairs)[(*count)++] = (struct connector_pair){
        arena_string(arena, text_of(name)), value};
}

/* Masks the URL's credentials, including the user name, because NATS accepts a
 * token as the user name. */
static void mask_url(const char *url, struct buffer *out)
{
    const char *host = url + strcspn(url, ":@?");
    const char *at = strrchr(url, '@'), *query = strchrnul(url, '?');

    if (strncmp(host, "://", 3) != 0 || (at != NULL && at > query))
        return;
    host += 3;
    buffer_append(out, url, (size_t)(host - url));
    if (at != NULL) {
        buffer_append_string(out, MASK);
        host = at;
    }
    buffer_printf(out, "%.*s%s", (int)(query - host), host,
                  *query != '\0' ? "?" MASK : "");
}

static struct connector_broker *get_broker(struct connector_settings *all,
                                           const char *key)
{
    const char *name = arena_string(&all->arena,
                                    (struct text){key, strcspn(key, ".")});
    struct connector_broker *broker = connector_settings_broker(all, name);

    if (broker != NULL)
        return broker;
    all->brokers = arena_grow(&all->arena, all->brokers, all->broker_count,
                              sizeof(*broker));
    broker = &all->brokers[all->broker_count++];
    broker->name = name;
    return broker;
}

static bool take_broker(struct settings *settings, const char *key,
                        const char *value, struct buffer *shown)
{
    struct arena *arena = &settings->connectors.arena;
    struct connector_broker *broker = get_broker(&settings->connectors, key);
    const char *field = under(key, broker->name);
    const char *option = under(field, "options");

    if (strcmp(field, "url") == 0) {
        broker->url = value;
        mask_url(value, shown);
        return true;
    }
    if (option == NULL || option[0] == '\0')
        return false;
    if (value[0] != '/' && (strncmp(option, "tls_", 4) == 0 ||
                            strcmp(option, "credentials") == 0)) {
        struct buffer path = BUFFER_EMPTY;

        buffer_printf(&path, "%s/%s", settings->app_dir, value);
        value = arena_string(arena, buffer_text(&path));
        buffer_free(&path);
    }
    add_pair(arena, &broker->options, &broker->option_count, option, value);
    return true;
}

enum status settings_connector_take(struct settings *settings,
                                    const struct table_entry *entry,
                                    const char *where, struct diag *diag)
{
    struct connector_settings *all = &settings->connectors;
    const char *broker = under(entry->key, "brokers");
    const char *secret = under(entry->key, "secrets");
    const char *value = value_of(entry, &all->arena);
    struct table_entry masked = {.key = entry->key, .kind = TABLE_STRING};
    struct buffer shown = BUFFER_EMPTY;

    /* An unset environment variable leaves an empty table. That is an error
     * only for a command that needs the broker. */
    if (entry->kind == TABLE_LIST && entry->nitems == 0) {
        if (broker != NULL && broker[0] != '\0')
            get_broker(all, broker);
        return STATUS_OK;
    }
    if (secret != NULL && secret[0] != '\0' && value != NULL)
        add_pair(&all->arena, &all->secrets, &all->secret_count, secret, value);
    else if (broker == NULL)
        return diag_set(diag, STATUS_CONFIG,
                        "%s: invalid %s; write secrets = { NAME = env "
                        "\"VARIABLE\" }",
                        where, entry->key);
    else if (value == NULL || !take_broker(settings, broker, value, &shown))
        return diag_set(diag, STATUS_CONFIG,
                        "%s: invalid %s; write brokers = { NAME = { url = "
                        "\"...\", options = { KEY = VALUE } } }, with no dot "
                        "in NAME",
                        where, entry->key);
    masked.string = shown.len > 0 ? buffer_text(&shown) : TEXT_LITERAL(MASK);
    settings_origins_set(settings->origins, entry->key, &masked, where);
    buffer_free(&shown);
    return STATUS_OK;
}
