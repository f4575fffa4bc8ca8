#include "app/deploy/facts/script_version.h"

#include "base/json_member.h"
#include "model/manifest_list.h"

/* A file name may contain any bytes, so make it printable. */
static const char *clean_name(struct arena *arena, const char *name)
{
    size_t size = strlen(name) + 1;
    char *clean = arena_alloc(arena, size);

    text_clean(text_of(name), clean, size);
    return clean;
}

static struct script_version_item *add_item(struct arena *arena,
                                            struct script_version_list *list,
                                            const char *kind, struct text name)
{
    list->items = arena_grow(arena, list->items, list->count,
                             sizeof(*list->items));
    list->items[list->count] = (struct script_version_item){
        .kind = arena_string(arena, text_of(kind)),
        .name = arena_string(arena, name)};
    return &list->items[list->count++];
}

static void add_former(struct arena *arena, struct script_version_item *item,
                       struct text name)
{
    item->former = arena_grow(arena, (void *)item->former, item->nformer,
                              sizeof(*item->former));
    item->former[item->nformer++] = arena_string(arena, name);
}

/* A NULL kind matches every kind. */
static struct script_version_item *find(const struct script_version_list *list,
                                        const char *kind, const char *name)
{
    for (size_t i = 0; i < list->count; i++)
        if (strcmp(list->items[i].name, name) == 0 &&
            (kind == NULL || strcmp(list->items[i].kind, kind) == 0))
            return &list->items[i];
    return NULL;
}

static void add_other(struct script_version *version, const char *kind,
                      const char *name, const struct text *former,
                      size_t nformer)
{
    struct script_version_item *item = add_item(
        &version->arena, &version->others, kind, text_of(name));

    for (size_t f = 0; f < nformer; f++)
        add_former(&version->arena, item, former[f]);
}

static void add_models(const struct script *script, struct script_version *v)
{
    const struct event_types *types = script_event_types(script);
    const struct query_declarations *queries = script_queries(script);
    const struct schedule_declarations *schedules = script_schedules(script);
    size_t count;
    const struct declaration *aggregates = script_aggregates(script, &count);

    for (size_t i = 0; i < types->nlisteners; i++) {
        const struct declaration *d = &types->listeners[i];

        add_other(v,
                  d->delivery.mode == DELIVERY_DEFERRED
                      ? "job handler"
                      : "synchronous listener",
                  d->name, d->delivery.former, d->delivery.nformer);
    }
    for (size_t i = 0; i < count; i++)
        add_other(v, aggregates[i].by_tags ? "decision" : "aggregate",
                  aggregates[i].name, NULL, 0);
    for (size_t i = 0; i < types->count; i++)
        add_other(v, "event type", types->items[i].name, NULL, 0);
    for (size_t i = 0; i < queries->count; i++)
        add_other(v, "query", queries->items[i].name, NULL, 0);
    for (size_t i = 0; i < schedules->count; i++) {
        const struct schedule_declaration *s = &schedules->items[i];
        const bool renamed = s->renamed_from != NULL;
        const struct text former = renamed ? text_of(s->renamed_from)
                                           : TEXT_NONE;

        add_other(v, "schedule", s->name, &former, renamed);
    }
}

static void add_connections(const struct script *script,
                            struct script_version *v)
{
    const struct publishers *publishers = script_publishers(script);
    const struct inbox_declarations *inboxes = script_inboxes(script);
    const struct source_declarations *sources = script_sources(script);

    for (size_t i = 0; i < publishers->count; i++)
        add_other(v, "publisher", publishers->items[i].name, NULL, 0);
    /* An outbox has one entry for each of its routes. */
    for (size_t i = 0; i < publishers->noutboxes; i++)
        if (find(&v->others, "outbox", publishers->outboxes[i].name) == NULL)
            add_other(v, "outbox", publishers->outboxes[i].name, NULL, 0);
    for (size_t i = 0; i < inboxes->count; i++)
        add_other(v, "inbox", inboxes->items[i].name,
                  inboxes->items[i].renamed_from,
                  inboxes->items[i].nrenamed_from);
    for (size_t i = 0; i < sources->count; i++)
        add_other(v, "source", sources->items[i].text[SOURCE_NAME], NULL, 0);
}

void script_version_of(const struct script *script,
                       struct script_version *version)
{
    const struct source_digest *files = script_files(script, &version->nfiles);
    size_t count;
    const struct declaration *list = script_declarations(script, &count);
    struct arena *arena = &version->arena;

    memcpy(version->hash, script_version(script), sizeof(version->hash));
    version->files = arena_alloc(arena, (version->nfiles + 1) * sizeof(*files));
    for (size_t i = 0; i < version->nfiles; i++) {
        version->files[i] = files[i];
        version->files[i].file = clean_name(arena, files[i].file);
    }
    for (const struct declaration *d = list; d < list + count; d++) {
        struct script_version_item *item = add_item(
            arena, &version->consumers, declaration_kind_word(d->kind),
            text_of(d->name));

        item->fingerprint = d->fingerprint;
        for (size_t f = 0; f < d->nrenamed_from; f++)
            add_former(arena, item, d->renamed_from[f]);
    }
    add_models(script, version);
    add_connections(script, version);
}

void script_version_free(struct script_version *version)
{
    arena_free(&version->arena);
    *version = (struct script_version){.nfiles = 0};
}

/* --- differences ---------------------------------------------------------- */

static void add_change(struct buffer *out, size_t *count, const char *kind,
                       const char *name, const char *what)
{
    if ((*count)++ > 0)
        buffer_append_string(out, ", ");
    if (kind != NULL)
        buffer_printf(out, "%s '%s' %s", kind, name, what);
    else
        buffer_printf(out, "%s %s", name, what);
}

/* Both file lists are sorted by name. */
static size_t add_files(const struct script_version *from,
                        const struct script_version *to, struct buffer *out)
{
    size_t a = 0, b = 0, count = 0;

    while (a < from->nfiles || b < to->nfiles) {
        const struct source_digest *old = &from->files[a];
        const struct source_digest *new = &to->files[b];
        int order = a == from->nfiles ? 1
                    : b == to->nfiles ? -1
                                      : strcmp(old->file, new->file);

        if (order < 0)
            add_change(out, &count, NULL, old->file, "removed");
        else if (order > 0)
            add_change(out, &count, NULL, new->file, "added");
        else if (strcmp(old->digest, new->digest) != 0)
            add_change(out, &count, NULL, new->file, "changed");
        a += order <= 0;
        b += order >= 0;
    }
    return count;
}

/* Returns the item that `name` became through renamed_from, or NULL. */
static const struct script_version_item *
successor(const struct script_version_list *from,
          const struct script_version_list *to, const char *kind,
          const char *name)
{
    for (size_t i = 0; i < to->count; i++)
        for (size_t f = 0; f < to->items[i].nformer; f++)
            if (strcmp(to->items[i].former[f], name) == 0 &&
                (kind == NULL || strcmp(to->items[i].kind, kind) == 0) &&
                find(from, kind, to->items[i].name) == NULL)
                return &to->items[i];
    return NULL;
}

static bool was_renamed(const struct script_version_list *from,
                        const char *kind,
                        const struct script_version_item *item)
{
    for (size_t f = 0; f < item->nformer; f++)
        if (find(from, kind, item->former[f]) != NULL)
            return true;
    return false;
}

/* With `by_kind`, items of different kinds may share a name. */
static void add_items(const struct script_version_list *from,
                      const struct script_version_list *to, bool by_kind,
                      struct buffer *out, size_t *count)
{
    for (size_t i = 0; i < to->count; i++) {
        const struct script_version_item *new = &to->items[i];
        const char *kind = by_kind ? new->kind : NULL;
        const struct script_version_item *old = find(from, kind, new->name);

        if (old == NULL && !was_renamed(from, kind, new))
            add_change(out, count, new->kind, new->name, "added");
        else if (old != NULL &&
                 !fingerprint_equal(&old->fingerprint, &new->fingerprint))
            add_change(out, count, new->kind, new->name, "changed");
    }
    for (size_t i = 0; i < from->count; i++) {
        const struct script_version_item *old = &from->items[i];
        const char *kind = by_kind ? old->kind : NULL;
        const struct script_version_item *new;

        if (find(to, kind, old->name) != NULL)
            continue;
        new = successor(from, to, kind, old->name);
        add_change(out, count, old->kind, old->name,
                   new != NULL ? "renamed" : "removed");
        if (new != NULL)
            buffer_printf(out, " to '%s'", new->name);
    }
}

void script_version_changes(const struct script_version *from,
                            const struct script_version *to, struct buffer *out)
{
    static const struct script_version nothing;
    struct buffer items = BUFFER_EMPTY;
    size_t files, count = 0;

    if (from == NULL)
        from = &nothing;
    buffer_append_string(out, "");
    files = add_files(from, to, out);
    add_items(&from->consumers, &to->consumers, false, &items, &count);
    add_items(&from->others, &to->others, true, &items, &count);
    if (items.len > 0)
        buffer_printf(out, "%s%s", files > 0 ? "; " : "", items.data);
    buffer_free(&items);
}
