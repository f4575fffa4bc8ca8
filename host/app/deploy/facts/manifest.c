#include "app/deploy/facts/manifest.h"

#include "app/deploy/facts/formats.h"
#include "app/deploy/facts/scope.h"
#include "base/hash.h"
#include "base/json.h"
#include "model/manifest_kind.h"
#include "model/saga/saga_declared.h"
#include "model/tags/tag_spelling.h"
#include "sql_statements.h"

#include <stdio.h>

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
    struct buffer key = BUFFER_EMPTY;

    for (size_t i = 0; i < d->ntables; i++) {
        buffer_clear(&key);
        buffer_printf(&key, MANIFEST_TABLE "%s", d->tables[i]);
        if (names_identifier("table", d->tables[i], NULL) == STATUS_OK)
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

static void add_types(struct manifest *manifest, struct arena *arena,
                      const struct declaration *d)
{
    struct buffer key = BUFFER_EMPTY, types = BUFFER_EMPTY;

    buffer_printf(&key, MANIFEST_TYPES "%s",
                  d->fingerprint.part[FINGERPRINT_SOURCES]);
    manifest_list_write(d->stored, d->nstored, &types);
    add(manifest, arena, d->name, arena_string(arena, buffer_text(&key)),
        types.data);
    buffer_free(&key);
    buffer_free(&types);
}

static void add_sources(struct manifest *manifest, struct arena *arena,
                        const struct declaration *d)
{
    struct text *topics = arena_alloc(arena, d->nsources * sizeof(*topics));
    struct buffer list = BUFFER_EMPTY;

    for (size_t i = 0; i < d->nsources; i++)
        topics[i] = text_of(d->sources[i]);
    manifest_list_write(topics, d->nsources, &list);
    add(manifest, arena, d->name, MANIFEST_SOURCES, list.data);
    buffer_free(&list);
}

static void write_replies(struct text step, const struct text *types,
                          size_t count, struct buffer *json)
{
    for (size_t i = 0; i < count; i++) {
        buffer_append_string(json, json->len > 1 ? "," : "");
        json_write_string(json, step);
        buffer_append_char(json, ',');
        json_write_string(json, types[i]);
    }
}

static const char *describe_step(const struct saga_step_rule *r,
                                 struct arena *arena)
{
    const size_t nsucceeds = r->forward.nsucceeds;
    struct buffer entry = BUFFER_EMPTY;
    const char *kept;

    buffer_printf(&entry, "%s[",
                  r->compensated || r->pivot ? SAGA_DECLARED_REQUIRED
                                             : SAGA_DECLARED_REMOVABLE);
    for (size_t i = 0; i < nsucceeds + r->nfails; i++) {
        buffer_append_string(&entry, i > 0 ? "," : "");
        json_write_string(&entry, i < nsucceeds ? r->forward.succeeds[i]
                                                : r->fails[i - nsucceeds]);
    }
    buffer_append_char(&entry, ']');
    kept = arena_string(arena, buffer_text(&entry));
    buffer_free(&entry);
    return kept;
}

const char *manifest_successes_key(const char *step_key, struct arena *arena)
{
    struct buffer key = BUFFER_EMPTY;
    const char *kept;

    buffer_printf(&key, "successes of %s", step_key);
    kept = arena_string(arena, buffer_text(&key));
    buffer_free(&key);
    return kept;
}

static void add_step(struct manifest *manifest, struct arena *arena,
                     const char *saga, const struct saga_step_rule *r)
{
    const char *key = saga_declared_key(r->name, arena);
    struct buffer list = BUFFER_EMPTY;

    add(manifest, arena, saga, key, describe_step(r, arena));
    manifest_list_write(r->forward.succeeds, r->forward.nsucceeds, &list);
    add(manifest, arena, saga, manifest_successes_key(key, arena), list.data);
    buffer_free(&list);
}

static void add_steps(struct manifest *manifest, struct arena *arena,
                      const struct declaration *d)
{
    struct buffer list = BUFFER_EMPTY;

    buffer_append_char(&list, '[');
    for (size_t i = 0; i < d->nsteps; i++) {
        const struct saga_step_rule *r = &d->steps[i];

        add_step(manifest, arena, d->name, r);
        write_replies(r->name, r->forward.succeeds, r->forward.nsucceeds,
                      &list);
        write_replies(r->name, r->fails, r->nfails, &list);
        write_replies(r->name, r->back.succeeds, r->back.nsucceeds, &list);
    }
    buffer_append_char(&list, ']');
    add(manifest, arena, d->name, MANIFEST_REPLIES, list.data);
    buffer_free(&list);
}

void manifest_destination(const struct publisher *p, char out[DIGEST_LEN + 1])
{
    struct digest digest;

    digest_begin(&digest);
    digest_text(&digest, text_of(p->to));
    digest_text(&digest, text_of(p->broker));
    digest_text(&digest, text_of(p->exchange));
    digest_end(&digest, out);
}

static void add_personal(struct manifest *manifest, struct arena *arena,
                         const struct event_types *types)
{
    struct buffer json = BUFFER_EMPTY;
    struct text *list = NULL;
    size_t count = 0;

    for (size_t i = 0; i < types->count; i++) {
        const struct event_personal *rule = types->items[i].personal;

        for (size_t m = 0; rule != NULL && rule->subject.data != NULL &&
                           m < rule->erase.count + rule->metadata.count;
             m++) {
            const struct text member[] = {
                rule->subject, text_of(types->items[i].name),
                m < rule->erase.count
                    ? rule->erase.items[m].path
                    : rule->metadata.items[m - rule->erase.count].path};

            for (size_t k = 0; k < 3; k++) {
                list = arena_grow(arena, list, count, sizeof(*list));
                list[count++] = member[k];
            }
        }
    }
    manifest_list_write(list, count, &json);
    if (count > 0)
        add(manifest, arena, MESSAGE_FORGOTTEN, MANIFEST_PERSONAL, json.data);
    buffer_free(&json);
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
        add(&manifest, arena, d->name, MANIFEST_CONSUMER,
            declaration_consumer_type(d));
        add(&manifest, arena, d->name, MANIFEST_KEY, d->key_reach);
        add_tables(&manifest, arena, d);
        add(&manifest, arena, d->name, MANIFEST_STRICT,
            script_is_strict(script) ? "true" : "false");
        if (declaration_is_projection(d)) {
            add(&manifest, arena, d->name, MANIFEST_INPUTS, d->state_reach);
            buffer_clear(&names);
            manifest_list_write(d->code, d->ncode, &names);
            add(&manifest, arena, d->name, MANIFEST_CODE, names.data);
            add_types(&manifest, arena, d);
            add_sources(&manifest, arena, d);
            continue;
        }
        add(&manifest, arena, d->name, SCOPE_KEY, scope_write(d, arena));
        if (d->kind != DECLARATION_SAGA)
            continue;
        buffer_clear(&names);
        manifest_list_write(d->deadlines, d->ndeadlines, &names);
        add(&manifest, arena, d->name, MANIFEST_DEADLINES, names.data);
        add_steps(&manifest, arena, d);
    }
    for (size_t i = 0; i < script_publishers(script)->noutboxes; i++) {
        const struct foreign_outbox *o = &script_publishers(script)
                                              ->outboxes[i];
        char destination[DIGEST_LEN + 1];

        manifest_destination(o->publisher, destination);
        add(&manifest, arena, o->publisher->name, MANIFEST_DESTINATION,
            destination);
        if (o->table != NULL &&
            manifest_get(&manifest, o->table, MANIFEST_OUTBOX) == NULL)
            add(&manifest, arena, o->table, MANIFEST_OUTBOX, o->stored_as);
    }
    for (size_t i = 0; i < script_inboxes(script)->count; i++) {
        const struct inbox_declaration *inbox = &script_inboxes(script)
                                                     ->items[i];

        if (inbox->secret != NULL)
            add(&manifest, arena, inbox->stored_as, MANIFEST_WEBHOOK,
                inbox->secret);
    }
    buffer_free(&names);
    add_files(&manifest, arena, list, count);
    add_files(&manifest, arena, script_event_types(script)->listeners,
              script_event_types(script)->nlisteners);
    add_spellings(&manifest, arena, script);
    formats_describe(script, arena, &manifest);
    add_personal(&manifest, arena, script_event_types(script));
    return manifest;
}

enum status manifest_read(const struct state_table *state, struct arena *arena,
                          struct manifest *manifest, struct diag *diag)
{
    return state_table_list(state, MANIFEST_KIND, NULL, arena,
                            &manifest->entries, &manifest->count, diag);
}

enum status manifest_read_entry(const struct state_table *state,
                                const char *name, const char *key,
                                struct arena *arena, const char **value,
                                struct diag *diag)
{
    return state_table_get(state, MANIFEST_KIND, name, key, arena, value, diag);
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

enum status manifest_put(const struct state_table *state,
                         const struct manifest *stored,
                         const struct state_row *entry, struct diag *diag)
{
    const char *was = manifest_get(stored, entry->name, entry->key);

    if (was != NULL && strcmp(was, entry->value) == 0)
        return STATUS_OK;
    if (!db_in_transaction(state->db))
        return state_table_put(state, MANIFEST_KIND, entry->name, entry->key,
                               entry->value, diag);
    /* A first deployment writes several entries for each declaration. */
    return db_write(state->db,
                    SQL(STATE_PUT, db_string(MANIFEST_KIND),
                        db_string(entry->name), db_string(entry->key),
                        db_string(entry->value)),
                    diag);
}
