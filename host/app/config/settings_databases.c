#include "app/config/settings_databases.h"

#include "app/config/settings_origins.h"
#include "driver/db/url.h"
#include "store/source/source_linked.h"

#define TABLE     "databases"
#define TABLE_LEN (sizeof(TABLE) - 1)

bool settings_databases_has_key(const char *key)
{
    return strncmp(key, TABLE, TABLE_LEN) == 0 &&
           (key[TABLE_LEN] == '\0' || key[TABLE_LEN] == '.');
}

enum status settings_databases_take(struct settings *settings,
                                    const struct table_entry *entry,
                                    const char *where, struct diag *diag)
{
    struct arena *arena = &settings->connectors.arena;
    const char *name = entry->key + TABLE_LEN;
    const char *url = entry->kind == TABLE_STRING
                          ? arena_string(arena, entry->string)
                          : NULL;
    struct table_entry masked = {.key = entry->key, .kind = TABLE_STRING};
    struct buffer text = BUFFER_EMPTY;

    /* An unset environment variable leaves an empty table. */
    if (entry->kind == TABLE_LIST && entry->nitems == 0)
        return STATUS_OK;
    if (*name++ == '\0' || strchr(name, '.') != NULL || url == NULL ||
        strlen(url) != entry->string.len)
        return diag_set(diag, STATUS_CONFIG,
                        "%s: invalid %s; write databases = { NAME = env "
                        "\"VARIABLE\" }, with no dot in NAME",
                        where, entry->key);
    if (db_url_dialect(url) == NULL && !source_linked_accepts(url))
        return diag_set(diag, STATUS_CONFIG,
                        "%s: %s must be a URL: " DB_URL_FORMS
                        "; or " SOURCE_LINKED_FORMS,
                        where, entry->key);
    db_url_resolve(url, settings->app_dir, &text);
    settings->databases = arena_grow(arena, settings->databases,
                                     settings->ndatabases,
                                     sizeof(*settings->databases));
    settings->databases[settings->ndatabases++] = (struct connector_pair){
        arena_string(arena, text_of(name)),
        arena_string(arena, buffer_text(&text))};
    buffer_clear(&text);
    db_url_mask(url, &text);
    masked.string = buffer_text(&text);
    settings_origins_set(settings->origins, entry->key, &masked, where);
    buffer_free(&text);
    return STATUS_OK;
}

const char *settings_databases_url(const struct settings *settings,
                                   const char *name)
{
    for (size_t i = 0; i < settings->ndatabases; i++)
        if (strcmp(settings->databases[i].name, name) == 0)
            return settings->databases[i].value;
    return NULL;
}
