#include "app/deploy/facts/formats.h"

#include "base/json.h"
#include "model/saga/saga_steps.h"

#include <stdio.h>

struct writer {
    struct manifest *manifest;
    struct arena *arena;
    struct buffer json;
};

static void add_pair(struct writer *w, struct text name, struct text value)
{
    if (value.data == NULL)
        return;
    buffer_append_char(&w->json, w->json.len > 0 ? ',' : '[');
    json_write_string(&w->json, name);
    buffer_append_char(&w->json, ',');
    json_write_string(&w->json, value);
}

static void add_revision(struct writer *w, struct text name, int revision)
{
    char text[16];

    (void)snprintf(text, sizeof(text), "%d", revision);
    add_pair(w, name, text_of(text));
}

static void end_entry(struct writer *w, const char *name, const char *key)
{
    struct manifest *m = w->manifest;

    buffer_append_string(&w->json, w->json.len > 0 ? "]" : "[]");
    m->entries = arena_grow(w->arena, m->entries, m->count,
                            sizeof(*m->entries));
    m->entries[m->count++] = (struct state_row){
        name, key, arena_string(w->arena, buffer_text(&w->json))};
    buffer_clear(&w->json);
}

static void add_types(struct writer *w, const struct event_types *types,
                      const struct declaration *d, const char *key)
{
    for (size_t i = 0; i < types->count; i++)
        if (declaration_reads(d, text_of(types->items[i].name)))
            add_revision(w, text_of(types->items[i].name),
                         types->items[i].revision);
    for (size_t i = 0; i < d->nstored; i++)
        if (event_types_find(types, d->stored[i]) == NULL)
            add_revision(w, d->stored[i], 0);
    end_entry(w, d->name, key);
}

const char *formats_kind(const struct saga_step_message *message)
{
    return message->listener.data != NULL    ? "call"
           : message->aggregate.data != NULL ? "aggregate"
           : message->to.data != NULL        ? "to"
                                             : NULL;
}

static void add_kinds(struct writer *w, const struct declaration *d)
{
    for (size_t i = 0; i < d->nsteps; i++)
        add_pair(w, d->steps[i].name,
                 text_of(formats_kind(&d->steps[i].forward)));
    end_entry(w, d->name, FORMATS_KINDS);
    for (size_t i = 0; i < d->nsteps; i++)
        add_pair(w, d->steps[i].name, text_of(formats_kind(&d->steps[i].back)));
    end_entry(w, d->name, FORMATS_BACK_KINDS);
}

static void add_saga(struct writer *w, const struct declaration *d)
{
    const struct saga_step_rule *steps = d->steps;

    add_revision(w, TEXT_LITERAL(FORMATS_STATE), d->state_revision);
    end_entry(w, d->name, FORMATS_STATE);
    for (size_t i = 0; i < d->nsteps; i++)
        add_pair(w, steps[i].name, steps[i].forward.command);
    end_entry(w, d->name, FORMATS_STEPS);
    for (size_t i = 0; i < d->nsteps; i++)
        for (size_t t = 0; t < steps[i].back.nsucceeds; t++)
            add_pair(w, steps[i].back.succeeds[t], steps[i].name);
    end_entry(w, d->name, FORMATS_CONFIRMATIONS);
    for (size_t i = 0; i < d->nsteps; i++) {
        add_pair(w, steps[i].forward.command, steps[i].forward.id_member);
        add_pair(w, steps[i].back.command, steps[i].back.id_member);
    }
    end_entry(w, d->name, FORMATS_ID_MEMBERS);
    if (d->nsteps > 0)
        add_kinds(w, d);
}

void formats_describe(const struct script *script, struct arena *arena,
                      struct manifest *manifest)
{
    const struct event_types *types = script_event_types(script);
    struct writer w = {manifest, arena, BUFFER_EMPTY};
    size_t count;
    const struct declaration *list = script_declarations(script, &count);

    for (size_t i = 0; i < count; i++) {
        add_types(&w, types, &list[i], FORMATS_READ);
        if (list[i].kind == DECLARATION_SAGA)
            add_saga(&w, &list[i]);
    }
    list = script_aggregates(script, &count);
    for (size_t i = 0; i < count; i++)
        add_types(&w, types, &list[i], FORMATS_APPLIED);
    buffer_free(&w.json);
}

struct formats formats_read(const struct manifest *manifest, const char *name,
                            const char *key, struct arena *arena)
{
    const char *json = manifest_get(manifest, name, key);
    struct formats formats = {.known = json != NULL};

    formats.items = manifest_list_read(json, arena, &formats.count);
    return formats;
}

const char *formats_get(const struct formats *formats, struct text name)
{
    for (size_t i = 0; i + 1 < formats->count; i += 2)
        if (text_equal(formats->items[i], name))
            return formats->items[i + 1].data;
    return NULL;
}
