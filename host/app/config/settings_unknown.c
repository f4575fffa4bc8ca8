#include "app/config/settings_unknown.h"

#include "app/config/settings_key.h"
#include "base/buffer.h"

/* Tables in which the user chooses the keys. */
static const char *const open_tables[] = {
    "admin.tokens", "app",           "brokers",           "databases",
    "secrets",      "schema.tables", "schema.aggregates", "schema.sagas"};

#define OPEN_COUNT (sizeof(open_tables) / sizeof(open_tables[0]))

/* Lists all valid names, for suggestions. The list ends with NULL. */
static void known_names(const char *names[])
{
    size_t count = 0;

    for (const struct settings_key *key = settings_keys; key->name != NULL;
         key++)
        names[count++] = key->name;
    for (size_t i = 0; i < OPEN_COUNT; i++)
        names[count++] = open_tables[i];
    names[count] = NULL;
}

static bool lies_under(const char *name, const char *table)
{
    size_t len = strlen(table);

    return strncmp(name, table, len) == 0 && name[len] == '.';
}

static enum status key_unknown(const char *where, const char *name,
                               const char *const *names, struct diag *diag)
{
    struct buffer list = BUFFER_EMPTY;
    const char *near = text_nearest(name, names);

    if (near != NULL)
        return diag_set(diag, STATUS_CONFIG,
                        "%s: unknown key '%.200s'; did you mean '%s'?", where,
                        name, near);
    for (const struct settings_key *key = settings_keys; key->name != NULL;
         key++)
        buffer_printf(&list, "%s, ", key->name);
    buffer_append_string(&list,
                         "schema.tables, schema.aggregates, schema.sagas");
    diag_set(diag, STATUS_CONFIG, "%s: unknown key '%.200s'; the keys are %s",
             where, name, list.data);
    buffer_free(&list);
    return STATUS_CONFIG;
}

enum status settings_unknown_check(const char *where,
                                   const struct table_entry *entry,
                                   struct diag *diag)
{
    const char *names[SETTINGS_KEY_MAX + OPEN_COUNT + 1];
    const char *name = entry->key;
    bool empty = entry->kind == TABLE_LIST && entry->nitems == 0;
    struct buffer inner = BUFFER_EMPTY;

    known_names(names);
    for (size_t i = 0; names[i] != NULL; i++) {
        if (lies_under(names[i], name))
            buffer_printf(&inner, "%s%s", inner.len > 0 ? ", " : "",
                          names[i] + strlen(name) + 1);
        else if (strcmp(names[i], name) == 0)
            buffer_append_string(&inner, "names");
    }
    if (inner.len == 0)
        return key_unknown(where, name, names, diag);
    if (!empty)
        diag_set(diag, STATUS_CONFIG, "%s: %s must be a table of: %s", where,
                 name, inner.data);
    buffer_free(&inner);
    return empty ? STATUS_OK : STATUS_CONFIG;
}
