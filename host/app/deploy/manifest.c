#include "app/deploy/manifest.h"

#include "base/hash.h"
#include "base/json.h"
#include "model/tags/tag_spelling.h"
#include "script/call/sql_text.h"

#include <stdio.h>

#define KIND "manifest"

static void add(struct manifest *manifest, struct arena *arena,
                const char *name, const char *key, const char *value)
{
    manifest->entries = arena_grow(arena, manifest->entries, manifest->count,
                                   sizeof(*manifest->entries));
    manifest->entries[manifest->count++] = (struct state_row){
        name, key, arena_string(arena, text_of(value))};
}

/* An erasure must find these tables after their script is gone. */
static void add_tables(struct manifest *manifest, struct arena *arena,
                       const struct declaration *d)
{
    struct text rest = d->tables_sql, table;
    struct buffer key = BUFFER_EMPTY;

    while (rest.len > 0 && sql_text_next_table(&rest, &table)) {
        buffer_clear(&key);
        buffer_printf(&key, MANIFEST_TABLE "%.*s", (int)table.len, table.data);
        if (names_identifier("table", key.data + strlen(MANIFEST_TABLE),
                             NULL) == STATUS_OK)
            add(manifest, arena, d->name,
                arena_string(arena, buffer_text(&key)), "");
    }
    buffer_free(&key);
}

static void add_files(struct manifest *manifest, struct arena *arena,
                      const struct declaration *list, size_t count)
{
    char hash[16];

    for (size_t i = 0; i < count; i++) {
        if (list[i].tables_file == NULL)
            continue;
        (void)snprintf(hash, sizeof(hash), "%08x",
                       hash_fnv1a32(list[i].tables_sql));
        add(manifest, arena, list[i].name, MANIFEST_FILE, hash);
    }
}

static void add_spellings(struct manifest *manifest, struct arena *arena,
                          const struct script *script)
{
    size_t count;
    const struct declaration *list = script_aggregates(script, &count);

    for (size_t i = 0; i < count; i++) {
        const struct text spelling = tag_spelling_of_arguments(&list[i], arena);

        if (spelling.len > 0)
            add(manifest, arena, list[i].name, MANIFEST_SPELLING,
                script_is_strict(script) ? arena_string(arena, spelling) : "-");
    }
}

struct manifest manifest_describe(const struct script *script,
                                  struct arena *arena)
{
    size_t count;
    const struct declaration *list = script_declarations(script, &count);
    struct manifest manifest = {.count = 0};
    struct buffer names = BUFFER_EMPTY;

    for (const struct declaration *d = list; d < list + count; d++) {
        add(&manifest, arena, d->name, MANIFEST_VERSION, d->version);
        add(&manifest, arena, d->name, MANIFEST_KEY, d->key_reach);
        add_tables(&manifest, arena, d);
        add(&manifest, arena, d->name, MANIFEST_STRICT,
            script_is_strict(script) ? "true" : "false");
        if (d->kind != DECLARATION_SAGA)
            continue;
        buffer_clear(&names);
        buffer_append_char(&names, '[');
        for (size_t i = 0; i < d->ndeadlines; i++) {
            buffer_append_string(&names, i > 0 ? "," : "");
            json_write_string(&names, d->deadlines[i]);
        }
        buffer_append_char(&names, ']');
        add(&manifest, arena, d->name, MANIFEST_DEADLINES, names.data);
    }
    for (size_t i = 0; i < script_publishers(script)->noutboxes; i++) {
        const struct foreign_outbox *o = &script_publishers(script)
                                              ->outboxes[i];

        if (o->table != NULL &&
            manifest_get(&manifest, o->table, MANIFEST_OUTBOX) == NULL)
            add(&manifest, arena, o->table, MANIFEST_OUTBOX, o->name);
    }
    buffer_free(&names);
    add_files(&manifest, arena, list, count);
    add_files(&manifest, arena, script_event_types(script)->listeners,
              script_event_types(script)->nlisteners);
    add_spellings(&manifest, arena, script);
    return manifest;
}

enum status manifest_read(const struct state_table *state, struct arena *arena,
                          struct manifest *manifest, struct diag *diag)
{
    return state_table_list(state, KIND, NULL, arena, &manifest->entries,
                            &manifest->count, diag);
}

const char *manifest_get(const struct manifest *manifest, const char *name,
                         const char *key)
{
    for (size_t i = 0; i < manifest->count; i++)
        if (strcmp(manifest->entries[i].name, name) == 0 &&
            strcmp(manifest->entries[i].key, key) == 0)
            return manifest->entries[i].value;
    return NULL;
}

enum status manifest_write(const struct state_table *state,
                           const struct script *script, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    const struct manifest next = manifest_describe(script, &arena);
    struct manifest stored;
    enum status status = manifest_read(state, &arena, &stored, diag);

    for (size_t i = 0; status == STATUS_OK && state->writable && i < next.count;
         i++) {
        const struct state_row *entry = &next.entries[i];
        const char *was = manifest_get(&stored, entry->name, entry->key);

        if (was == NULL || strcmp(was, entry->value) != 0)
            status = state_table_put(state, KIND, entry->name, entry->key,
                                     entry->value, diag);
    }
    arena_free(&arena);
    return status;
}
