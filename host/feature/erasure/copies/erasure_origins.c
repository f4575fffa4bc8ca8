#include "feature/erasure/copies/erasure_origins.h"

#include "app/rebuild/key_reader.h"
#include "feature/erasure/events/erasure_checks.h"
#include "model/handler_unit.h"
#include "model/typed/typed_store.h"
#include "sql_statements.h"
#include "store/topic/topic_mark.h"

static void add(struct erasure_work *work, struct text saga_type,
                struct text id, unsigned origin)
{
    const struct text name = erasure_work_pair(&work->arena, saga_type, id);
    struct erasure_ids *ids = saga_type.data != NULL ? &work->sagas
                                                     : &work->causes;
    bool added;
    const int64_t known = map_put(&work->origins, name, origin, &added);

    map_set(&work->origins, name, known | (origin & ~(unsigned)ORIGIN_SECRET));
    if (!added)
        return;
    ids->items = arena_grow(&work->arena, ids->items, ids->count,
                            sizeof(*ids->items));
    ids->items[ids->count++] = arena_copy(&work->arena, id);
}

void erasure_origins_add(struct erasure_work *work, struct text id)
{
    add(work, TEXT_NONE, id, ORIGIN_KNOWN);
}

struct saga_search {
    struct erasure_work *work;
    const struct declaration *saga;
    unsigned origin;
};

static void take_id(void *arg, struct text id)
{
    const struct saga_search *s = arg;

    add(s->work, text_of(s->saga->name), id, s->origin);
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
    struct erasure_work *work = s->work;
    struct application *app = work->app;
    const struct erasure_ids *ids = &work->sagas;
    const size_t end = ids->count;
    enum status status = STATUS_OK;

    /* Other people's events may arrive by values that are not known here. */
    s->origin = ORIGIN_KNOWN | ORIGIN_PERSONAL | ORIGIN_SHARED;
    for (size_t a = 0;
         status == STATUS_OK && end > first && a < s->saga->nassociations;
         a++) {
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
        status = db_rows_each(app->db,
                              SQL(ERASURE_OWNERS, db_string(s->saga->name),
                                  db_text_value(rule->stored_as),
                                  db_texts(values, count)),
                              take_owner, s, diag);
    }
    return status;
}

static enum status add_ids(struct saga_search *s, const struct declaration *d,
                           struct message message, unsigned origin,
                           struct diag *diag)
{
    struct erasure_work *work = s->work;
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

/* Whether an event may have brought data that is not the subject's. */
static bool is_others(struct erasure_work *work, const char *topic,
                      const struct message *event, struct arena *arena)
{
    struct erasure_census people = {.arena = arena};

    if (erasure_work_at(erasure_work_topic(work, topic), event->position) ||
        erasure_work_owns(work, event->key) ||
        erasure_work_owns(work, typed_store_id(arena, &event->id)))
        return false;
    erasure_checks_people(work, event, &people);
    return people.other.data != NULL ||
           (people.spellings.count == 0 &&
            erased_values_any(work->values, event->payload));
}

/* A number, or an id that is not the subject's own, may be that of a shared
 * saga. Only all events of the saga show that. */
static enum status find_shared(struct saga_search *s,
                               const struct declaration *d, size_t first,
                               struct diag *diag)
{
    struct erasure_work *work = s->work;
    struct application *app = work->app;
    struct text *keys = arena_alloc(&work->arena,
                                    (work->sagas.count + 1) * sizeof(*keys));
    struct key_reader reader = {.app = app, .declaration = d, .keys = keys};
    struct high_water_mark mark = {.end = 0};
    bool more = topic_table_source(d->source) == NULL;
    enum status status = STATUS_OK;

    for (size_t i = first; i < work->sagas.count; i++)
        if (!erasure_work_owns(work, work->sagas.items[i]) ||
            erasure_work_is_number(work->sagas.items[i]))
            keys[reader.nkeys++] = work->sagas.items[i];
    if (reader.nkeys == 0 || work->values->count == 0)
        return STATUS_OK;
    if (more)
        status = topic_mark_read(&app->topics, app->db, d->source, &mark, diag);
    s->origin = ORIGIN_SHARED;
    for (size_t i = 0; (!more || mark.start > 0) && i < reader.nkeys; i++)
        if (!erasure_work_owns(work, keys[i]))
            take_id(s, keys[i]); /* some of its events cannot be read */
    s->origin |= ORIGIN_OTHERS;
    reader.from = mark.start;
    reader.upto = mark.end;
    while (status == STATUS_OK && more) {
        status = key_reader_next(&reader, &more, diag);
        for (size_t i = 0; status == STATUS_OK && more && i < reader.page.count;
             i++) {
            struct failure failure;
            struct diag ignored; /* such a message reached no saga */

            if (key_reader_keys(&reader, &reader.page.messages[i], &failure,
                                &ignored) != STATUS_OK)
                continue;
        }
        for (size_t i = 0; status == STATUS_OK && i < reader.nunits; i++)
            if (is_others(work, d->source, reader.units[i].message,
                          &reader.page.arena))
                take_id(s, reader.units[i].key);
        if (status == STATUS_OK)
            status = erasure_work_check_stop(work, diag);
    }
    key_reader_free(&reader);
    return status;
}

static enum status add_source(struct saga_search *s,
                              const struct declaration *d, struct diag *diag)
{
    const struct erasure_topic *topic = erasure_work_topic(s->work, d->source);
    const struct erasure_topic *followers = &s->work->followers;
    const unsigned personal = ORIGIN_KNOWN | ORIGIN_PERSONAL;
    enum status status = STATUS_OK;

    /* An id that only the original message gives is personal data. */
    for (size_t i = 0; status == STATUS_OK && i < topic->count; i++) {
        status = add_ids(s, d, topic->changes[i].after, personal, diag);
        if (status == STATUS_OK)
            status = add_ids(s, d, topic->changes[i].before,
                             personal | ORIGIN_SECRET, diag);
    }
    for (size_t i = 0; status == STATUS_OK && i < followers->count &&
                       strcmp(d->source, TOPIC_EVENT_STORE) == 0;
         i++)
        status = add_ids(s, d, followers->changes[i].before, ORIGIN_KNOWN,
                         diag);
    return status;
}

static enum status take_step(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct saga_search *s = arg;
    const unsigned origin = erasure_origins_of(s->work, text_of(s->saga->name),
                                               db_get_text(row, 0));

    (void)diag;
    for (size_t i = 1; i <= 2; i++)
        if (!db_is_null(row, i))
            add(s->work, TEXT_NONE, db_get_text(row, i),
                origin & ~(unsigned)ORIGIN_SECRET);
    return STATUS_OK;
}

/* The job of a call and its effects name the call's id, but not the saga. */
static enum status add_calls(struct saga_search *s, size_t first,
                             struct diag *diag)
{
    struct application *app = s->work->app;
    const struct erasure_ids *ids = &s->work->sagas;

    if (ids->count == first ||
        !erasure_work_has_calls(app->script, s->saga->name))
        return STATUS_OK;
    return db_rows_each(app->db,
                        SQL(ERASURE_STEP_IDS, db_string(s->saga->name),
                            db_texts(ids->items + first, ids->count - first)),
                        take_step, s, diag);
}

static enum status find_sagas(struct saga_search *s, struct diag *diag)
{
    const size_t first = s->work->sagas.count;
    enum status status = STATUS_OK;

    for (size_t n = 0; status == STATUS_OK && n < s->saga->nsources; n++)
        status = add_source(s, declaration_source(s->saga, n), diag);
    if (status == STATUS_OK)
        status = add_owners(s, first, diag);
    for (size_t n = 0; status == STATUS_OK && n < s->saga->nsources; n++)
        status = find_shared(s, declaration_source(s->saga, n), first, diag);
    return status == STATUS_OK ? add_calls(s, first, diag) : status;
}

static void add_messages(struct erasure_work *work,
                         const struct erasure_topic *topic, unsigned origin)
{
    for (size_t i = 0; i < topic->count; i++) {
        const struct message *message = &topic->changes[i].before;

        add(work, TEXT_NONE, typed_store_id(&work->arena, &message->id),
            origin |
                (erasure_work_owns(work, message->key) ? 0 : ORIGIN_SHARED));
    }
}

/* Causes are UUIDs, so they do not collide with the types of sagas. */
static void add_commands(struct erasure_work *work,
                         const struct erasure_topic *topic)
{
    for (size_t i = 0; i < topic->count; i++) {
        const struct message *event = &topic->changes[i].before;
        const struct text cause = erasure_work_cause(&work->arena, event);
        bool added;

        if (cause.data != NULL)
            map_put(&work->origins,
                    erasure_work_pair(&work->arena, cause, event->key),
                    ORIGIN_KNOWN, &added);
    }
}

bool erasure_origins_has_command(const struct erasure_work *work,
                                 struct text cause, struct text key)
{
    return erasure_origins_of(work, cause, key) != 0;
}

enum status erasure_origins_find(struct erasure_work *work, struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(work->app->script,
                                                         &count);
    enum status status = STATUS_OK;

    for (size_t i = 0; i < work->nevent_ids; i++)
        add(work, TEXT_NONE, work->event_ids[i],
            ORIGIN_KNOWN | ORIGIN_PERSONAL);
    add_messages(work, &work->followers, ORIGIN_KNOWN);
    add_commands(work, &work->followers);
    add_commands(work, erasure_work_topic(work, TOPIC_EVENT_STORE));
    for (const struct erasure_topic *t = work->topics; t != NULL; t = t->next)
        if (read_model_topic_projection(t->name) != NULL)
            add_messages(work, t, ORIGIN_KNOWN | ORIGIN_PERSONAL);
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if (list[i].kind == DECLARATION_SAGA)
            status = find_sagas(&(struct saga_search){work, &list[i], 0}, diag);
    return status;
}

unsigned erasure_origins_of(const struct erasure_work *work,
                            struct text saga_type, struct text id)
{
    struct arena scratch = ARENA_EMPTY;
    const int64_t found = map_get(&work->origins,
                                  erasure_work_pair(&scratch, saga_type, id));

    arena_free(&scratch);
    return found == MAP_ABSENT ? 0 : (unsigned)found;
}

static bool read_member(struct text json, const char *name, struct buffer *out)
{
    struct json_value value;

    if (json.len == 0 || json_check(json, NULL, NULL) != STATUS_OK ||
        !json_find(json_first(json), text_of(name), &value) ||
        value.kind != JSON_STRING)
        return false;
    json_decode_string(value, out);
    return true;
}

static struct text current_name(const struct script *script, struct text saga)
{
    size_t count;
    const struct declaration *list = script_declarations(script, &count);

    for (const struct declaration *d = list; d < list + count; d++)
        for (size_t i = 0; d->kind == DECLARATION_SAGA && i < d->nrenamed_from;
             i++)
            if (text_equal(d->renamed_from[i], saga))
                return text_of(d->name);
    return saga;
}

bool erasure_origins_cover(const struct erasure_work *work,
                           struct text saga_type)
{
    size_t count;
    const struct declaration *list = script_declarations(work->app->script,
                                                         &count);

    for (const struct declaration *d = list; d < list + count; d++)
        if (d->kind == DECLARATION_SAGA &&
            text_equal(text_of(d->name), saga_type))
            return !erasure_work_has_name(&work->blind, d->name);
    return false;
}

struct erasure_sender erasure_origins_of_sender(const struct erasure_work *work,
                                                struct text metadata)
{
    struct buffer type = BUFFER_EMPTY, id = BUFFER_EMPTY;
    struct erasure_sender sender = {0, false};

    if (read_member(metadata, "saga_type", &type) &&
        read_member(metadata, "saga_id", &id)) {
        const struct text name = current_name(work->app->script,
                                              buffer_text(&type));

        sender.origin = erasure_origins_of(work, name, buffer_text(&id));
        sender.covered = erasure_origins_cover(work, name);
    }
    buffer_free(&id);
    buffer_free(&type);
    return sender;
}
