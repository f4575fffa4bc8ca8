#include "feature/erasure/copies/erasure_origins.h"

#include "model/handler_unit.h"
#include "model/typed/typed_store.h"
#include "sql_statements.h"

static struct text name_of(struct arena *arena, struct text saga_type,
                           struct text id)
{
    struct buffer name = BUFFER_EMPTY;
    struct text copy;

    buffer_append_text(&name, saga_type);
    buffer_append_char(&name, '\0');
    buffer_append_text(&name, id);
    copy = arena_copy(arena, buffer_text(&name));
    buffer_free(&name);
    return copy;
}

static void add(struct erasure_origins *origins, struct text saga_type,
                struct text id, enum erasure_origin origin)
{
    struct arena *arena = &origins->work->arena;
    struct erasure_ids *ids = saga_type.data != NULL ? &origins->sagas
                                                     : &origins->messages;
    bool added;

    (void)map_put(&origins->known, name_of(arena, saga_type, id), origin,
                  &added);
    if (!added)
        return;
    ids->items = arena_grow(arena, ids->items, ids->count, sizeof(*ids->items));
    ids->items[ids->count++] = arena_copy(arena, id);
}

struct saga_search {
    struct erasure_origins *origins;
    const struct declaration *saga;
    enum erasure_origin origin;
};

static void take_id(void *arg, struct text id)
{
    const struct saga_search *s = arg;

    add(s->origins, text_of(s->saga->name), id, s->origin);
}

static enum status take_owner(void *arg, struct db_rows *row, struct diag *diag)
{
    (void)diag;
    take_id(arg, db_get_text(row, 0));
    return STATUS_OK;
}

/* Adds the sagas that own the association values among the ids from `first`. */
static enum status add_owners(struct saga_search *s, size_t first,
                              struct diag *diag)
{
    struct erasure_work *work = s->origins->work;
    struct application *app = work->app;
    const struct erasure_ids *ids = &s->origins->sagas;
    const size_t end = ids->count;
    bool exists = false;
    enum status status = STATUS_OK;

    if (s->saga->nassociations > 0 && end > first)
        status = erasure_work_has_table(
            work, app->settings->names.table[TABLE_SAGA_ASSOCIATIONS], &exists,
            diag);
    s->origin = ORIGIN_KNOWN;
    for (size_t a = 0;
         status == STATUS_OK && exists && a < s->saga->nassociations; a++) {
        const struct declaration_association *rule = &s->saga->associations[a];
        const size_t skip = rule->prefix.len;
        struct text *values = arena_alloc(&work->arena,
                                          (end - first) * sizeof(*values));
        size_t count = 0;

        for (size_t i = first; i < end; i++)
            if (ids->items[i].len > skip &&
                memcmp(ids->items[i].data, rule->prefix.data, skip) == 0)
                values[count++] = (struct text){ids->items[i].data + skip,
                                                ids->items[i].len - skip};
        status = db_rows_each(
            app->db, catalog_sql(app->catalog, SQL_ERASURE_OWNERS),
            (struct db_value[]){db_string(s->saga->name),
                                db_text_value(rule->stored_as),
                                db_texts(values, count)},
            3, take_owner, s, diag);
    }
    return status;
}

static enum status add_ids(struct saga_search *s, const struct declaration *d,
                           struct message message, enum erasure_origin origin,
                           struct diag *diag)
{
    struct erasure_work *work = s->origins->work;
    const struct handler handler = script_handler(work->app->script);
    struct failure ignored; /* a message without ids reached no saga */
    enum status status;

    if (!erasure_work_reads(d, &message))
        return STATUS_OK;
    s->origin = origin;
    status = erasure_work_link(work, d, &message, diag);
    if (status == STATUS_OK &&
        handler_unit_keys(&handler, d, &message, 1, take_id, s, &ignored) !=
            STATUS_OK)
        return STATUS_OK;
    return status;
}

static enum status find_sagas(struct saga_search *s, struct diag *diag)
{
    const size_t first = s->origins->sagas.count;
    enum status status = STATUS_OK;

    for (size_t n = 0; n < s->saga->nsources; n++) {
        const struct declaration *d = declaration_source(s->saga, n);
        const struct erasure_topic *topic = erasure_work_topic(s->origins->work,
                                                               d->source);

        /* An id that only the original message gives is personal data. */
        for (size_t i = 0; status == STATUS_OK && i < topic->count; i++) {
            status = add_ids(s, d, topic->changes[i].after, ORIGIN_KNOWN, diag);
            if (status == STATUS_OK)
                status = add_ids(s, d, topic->changes[i].before, ORIGIN_SECRET,
                                 diag);
        }
    }
    return status == STATUS_OK ? add_owners(s, first, diag) : status;
}

enum status erasure_origins_find(struct erasure_origins *origins,
                                 struct diag *diag)
{
    struct erasure_work *work = origins->work;
    size_t count;
    const struct declaration *list = script_declarations(work->app->script,
                                                         &count);
    enum status status = STATUS_OK;

    for (size_t i = 0; i < work->nevent_ids; i++)
        add(origins, TEXT_NONE, work->event_ids[i], ORIGIN_KNOWN);
    for (const struct erasure_topic *t = work->topics; t != NULL; t = t->next)
        for (size_t i = 0;
             read_model_topic_projection(t->name) != NULL && i < t->count; i++)
            add(origins, TEXT_NONE,
                typed_store_id(&work->arena, &t->changes[i].before.id),
                ORIGIN_KNOWN);
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if (list[i].kind == DECLARATION_SAGA)
            status = find_sagas(
                &(struct saga_search){origins, &list[i], ORIGIN_NONE}, diag);
    return status;
}

enum erasure_origin erasure_origins_of(const struct erasure_origins *origins,
                                       struct text saga_type, struct text id)
{
    struct arena scratch = ARENA_EMPTY;
    const int64_t found = map_get(&origins->known,
                                  name_of(&scratch, saga_type, id));

    arena_free(&scratch);
    return found == MAP_ABSENT ? ORIGIN_NONE : (enum erasure_origin)found;
}

void erasure_origins_free(struct erasure_origins *origins)
{
    map_free(&origins->known);
}
