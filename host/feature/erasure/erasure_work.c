#include "feature/erasure/erasure_work.h"

#include "driver/db/shape.h"
#include "engine/rows/shadow.h"
#include "model/outgoing.h"
#include "model/typed/typed_store.h"
#include "store/topic/event_page.h"
#include "store/topic/events/event_stream.h"

#include <strings.h>

void erasure_work_free(struct erasure_work *work)
{
    map_free(&work->links);
    map_free(&work->members);
    map_free(&work->adopted);
    map_free(&work->origins);
    map_free(&work->accounted);
    map_free(&work->unstarted);
    buffer_free(&work->copies);
    arena_free(&work->arena);
}

struct text erasure_work_pair(struct arena *arena, struct text first,
                              struct text second)
{
    struct buffer name = BUFFER_EMPTY;
    struct text copy;

    buffer_append_text(&name, first);
    buffer_append_char(&name, '\0');
    buffer_append_text(&name, second);
    copy = arena_copy(arena, buffer_text(&name));
    buffer_free(&name);
    return copy;
}

void erasure_work_add_link(struct erasure_work *work, struct text id,
                           enum erasure_link kind)
{
    bool added;

    if (map_put(&work->links, id, kind, &added) < kind)
        map_set(&work->links, id, kind);
}

void erasure_work_add_key(struct erasure_work *work, struct text key,
                          enum erasure_link kind)
{
    if (key.data == NULL)
        return;
    if (map_get(&work->links, key) == MAP_ABSENT) {
        work->keys = arena_grow(&work->arena, work->keys, work->nkeys,
                                sizeof(*work->keys));
        work->keys[work->nkeys++] = key;
    }
    erasure_work_add_link(work, key, kind);
}

bool erasure_work_owns(const struct erasure_work *work, struct text id)
{
    const int64_t link = id.data != NULL ? map_get(&work->links, id)
                                         : MAP_ABSENT;

    return link == LINK_OWN || (link != LINK_AMBIGUOUS &&
                                event_rewrite_is_subject(work->subject, id));
}

bool erasure_work_may_own(const struct erasure_work *work, struct text id)
{
    return erasure_work_owns(work, id) ||
           (id.data != NULL && map_get(&work->links, id) == LINK_AMBIGUOUS);
}

void erasure_work_account_for(struct erasure_work *work, struct text id)
{
    bool added;

    (void)map_put(&work->accounted, arena_copy(&work->arena, id), 0, &added);
}

struct erasure_topic *erasure_work_topic(struct erasure_work *work,
                                         const char *name)
{
    struct erasure_topic *topic = work->topics;

    while (topic != NULL && strcmp(topic->name, name) != 0)
        topic = topic->next;
    if (topic != NULL)
        return topic;
    topic = arena_alloc_zero(&work->arena, sizeof(*topic));
    topic->name = arena_string(&work->arena, text_of(name));
    topic->next = work->topics;
    work->topics = topic;
    return topic;
}

struct erasure_topic *erasure_work_models(struct erasure_work *work,
                                          const char *projection)
{
    struct buffer name = BUFFER_EMPTY;
    struct erasure_topic *topic;

    buffer_printf(&name, TOPIC_READ_MODEL "%s", projection);
    topic = erasure_work_topic(work, name.data);
    buffer_free(&name);
    return topic;
}

void erasure_work_add(struct erasure_work *work, struct erasure_topic *topic,
                      const struct erasure_change *change)
{
    topic->changes = arena_grow(&work->arena, topic->changes, topic->count,
                                sizeof(*change));
    topic->changes[topic->count++] = *change;
}

const struct erasure_change *erasure_work_at(const struct erasure_topic *topic,
                                             int64_t position)
{
    size_t low = 0, high = topic->count;

    while (low < high) {
        size_t middle = low + (high - low) / 2;
        int64_t found = topic->changes[middle].before.position;

        if (found == position)
            return &topic->changes[middle];
        if (found < position)
            low = middle + 1;
        else
            high = middle;
    }
    return NULL;
}

bool erasure_work_reads(const struct declaration *d,
                        const struct message *message)
{
    bool listed = d->naggregates == 0 || message->aggregate_type.data == NULL;

    for (size_t i = 0; !listed && i < d->naggregates; i++)
        listed = text_equal(d->aggregates[i], message->aggregate_type);
    return listed && declaration_reads(d, message->type);
}

enum status erasure_work_link(struct erasure_work *work,
                              const struct declaration *d,
                              struct message *message, struct diag *diag)
{
    const struct event_filter filter = declaration_filter(d);
    struct first_event *first = arena_alloc(&work->arena, sizeof(*first));
    struct message *read = NULL;
    size_t count = 0;
    enum status status = STATUS_OK;

    if (filter.previous) { /* the next message retracts this state */
        read = arena_alloc(&work->arena, sizeof(*read));
        *read = *message;
        message->previous = read;
    }
    if (filter.firsts && message->aggregate_type.data != NULL)
        status = event_stream_read(
            work->app->store, work->app->db, message->aggregate_type,
            message->aggregate_id, 0, 1, &work->arena, &read, &count, diag);
    if (status == STATUS_OK && count > 0) {
        *first = (struct first_event){read->type, read->payload, read->revision,
                                      read->id};
        message->first = first;
    }
    return status;
}

const char *erasure_work_next_line(const char **lines, const char *words)
{
    const size_t len = strlen(words);

    while (*lines != NULL && **lines != '\0') {
        const char *line = *lines;

        *lines += strcspn(line, "\n");
        *lines += **lines != '\0';
        if (strncmp(line, words, len) == 0 && line[len] == ' ')
            return line + len + 1;
    }
    return NULL;
}

void erasure_work_keep_line(struct erasure_work *work, const char *words,
                            struct text rest)
{
    struct buffer line = BUFFER_EMPTY;

    buffer_printf(&line, "%s %.*s\n", words, (int)rest.len, rest.data);
    if (work->copies.len == 0 || strstr(work->copies.data, line.data) == NULL)
        buffer_append_text(&work->copies, buffer_text(&line));
    buffer_free(&line);
}

bool erasure_work_lists(const struct erasure_work *work, struct text type)
{
    for (size_t i = 0; i < work->ntypes; i++)
        if (text_equal(work->types[i], type))
            return true;
    return false;
}

void erasure_work_remaining(struct erasure_work *work, const char *place,
                            const char *table, const char *name,
                            const char *reason)
{
    const struct erasure_entry entry = {
        .place = place, .table = table, .name = name, .reason = reason};

    erasure_report_add(work->report, &work->report->remaining, &entry,
                       TEXT_NONE);
}

void erasure_work_advise(struct erasure_work *work, const char *place,
                         const char *table, const char *name,
                         const char *reason)
{
    const struct erasure_entry entry = {.place = place,
                                        .table = table,
                                        .name = name,
                                        .reason = reason,
                                        .advisory = true};

    erasure_report_add(work->report, &work->report->remaining, &entry,
                       TEXT_NONE);
}

void erasure_work_unclear(struct erasure_work *work, const char *place,
                          const char *table, const char *name,
                          const char *reason)
{
    const struct erasure_entry entry = {.place = place,
                                        .table = table,
                                        .name = name,
                                        .reason = reason,
                                        .unclear = true};

    erasure_report_add(work->report, &work->report->remaining, &entry,
                       TEXT_NONE);
}

void erasure_work_erased(struct erasure_work *work, const char *place,
                         const char *table, const char *name, int64_t count)
{
    const struct erasure_entry entry = {
        .place = place, .table = table, .name = name, .count = count};

    if (count == 0)
        return;
    work->changed = true;
    erasure_report_add(work->report, &work->report->erased, &entry, TEXT_NONE);
}

void erasure_work_obstacle(struct erasure_work *work, const char *place,
                           const char *name, const char *format, ...)
{
    struct erasure_entry entry = {.place = place, .name = name};
    struct buffer reason = BUFFER_EMPTY;
    va_list args;

    va_start(args, format);
    buffer_vprintf(&reason, format, args);
    va_end(args);
    entry.reason = erased_values_redact(work->values, buffer_text(&reason))
                       .data;
    erasure_report_add(work->report, &work->report->obstacles, &entry,
                       TEXT_NONE);
    buffer_free(&reason);
}

void erasure_work_add_name(struct erasure_work *work,
                           struct erasure_names *names, struct text name)
{
    names->items = arena_grow(&work->arena, names->items, names->count,
                              sizeof(*names->items));
    names->items[names->count++] = arena_string(&work->arena, name);
}

struct listing {
    struct erasure_work *work;
    struct erasure_names *names;
};

static enum status take_name(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct listing *l = arg;

    (void)diag;
    erasure_work_add_name(l->work, l->names, db_get_text(row, 0));
    return STATUS_OK;
}

enum status erasure_work_names(struct erasure_work *work,
                               enum sql_statement statement, const char *param,
                               struct erasure_names *names, struct diag *diag)
{
    *names = (struct erasure_names){.count = 0};
    return db_rows_each(work->app->db,
                        DB_BIND_N(statement,
                                  (struct db_value[]){db_string(param)},
                                  param != NULL),
                        take_name, &(struct listing){work, names}, diag);
}

const struct declaration *
erasure_work_projection(const struct erasure_work *work, const char *name)
{
    size_t count;
    const struct declaration *list = script_declarations(work->app->script,
                                                         &count);

    for (size_t i = 0; i < count; i++)
        if (declaration_is_projection(&list[i]) &&
            strcmp(list[i].name, name) == 0)
            return &list[i];
    return NULL;
}

bool erasure_work_has_name(const struct erasure_names *names, const char *name)
{
    for (size_t i = 0; i < names->count; i++)
        if (strcasecmp(names->items[i], name) == 0)
            return true;
    return false;
}

static struct shadow shadow_of(const struct erasure_work *work,
                               const struct declaration *d)
{
    return (struct shadow){.db = work->app->db,
                           .names = &work->app->settings->names,
                           .projection = d->name};
}

enum status erasure_work_report_previous(struct erasure_work *work,
                                         const struct declaration *d,
                                         struct diag *diag)
{
    struct shadow shadow = shadow_of(work, d);
    enum status status = shadow_read(&shadow, diag);

    if (status == STATUS_OK && shadow.phase != SHADOW_NONE) {
        /* A real run would have dropped it. */
        if (!work->order->dry_run || shadow.phase == SHADOW_BUILDING)
            erasure_work_remaining(
                work, "kept-tables",
                shadow.phase == SHADOW_BUILDING ? shadow.live_table
                                                : shadow.table,
                d->name,
                "the previous version is kept for a rollback; drop it "
                "with `moontide rebuild --finish` after the switch");
        erasure_work_add_name(work, &work->kept, text_of(shadow.table));
        if (shadow.phase == SHADOW_BUILDING)
            erasure_work_add_name(work, &work->kept,
                                  text_of(shadow.live_table));
        buffer_printf(&work->copies, SHADOW_UNERASED,
                      shadow.phase == SHADOW_BUILDING ? shadow.live.id
                                                      : shadow.row.id);
    }
    shadow_free(&shadow);
    return status;
}

enum status erasure_work_check_shadow(struct erasure_work *work,
                                      const struct declaration *d,
                                      struct diag *diag)
{
    struct shadow shadow = shadow_of(work, d);
    enum status status = shadow_read(&shadow, diag);

    if (status == STATUS_OK && shadow.phase != SHADOW_NONE &&
        shadow.phase < SHADOW_KEPT)
        status = diag_set(diag, STATUS_REFUSED,
                          "a side-by-side rebuild is running; wait for its "
                          "switch, or cancel it");
    shadow_free(&shadow);
    return status;
}

enum status erasure_work_check_stop(const struct erasure_work *work,
                                    struct diag *diag)
{
    if (work->order->stop == NULL || *work->order->stop == 0)
        return STATUS_OK;
    return diag_set(diag, STATUS_STOPPED, "interrupted");
}

enum status erasure_work_has_table(struct erasure_work *work, const char *table,
                                   bool *exists, struct diag *diag)
{
    struct db_shape shape;

    return db_describe_table(work->app->db, table, &work->arena, &shape, exists,
                             diag);
}

bool erasure_work_has_calls(const struct script *script, const char *saga_type)
{
    const struct event_types *types = script_event_types(script);

    for (size_t i = 0; i < types->nlisteners; i++) {
        const char *saga = types->listeners[i].delivery.saga;

        if (saga != NULL && (saga_type == NULL || strcmp(saga, saga_type) == 0))
            return true;
    }
    return false;
}

struct db_sql erasure_work_sql(struct erasure_work *work,
                               enum sql_statement statement, const char *source)
{
    const struct text raw = catalog_raw(db_dialect(work->app->db), statement);
    const char *at = memmem(raw.data, raw.len, "${", 2);
    const char *rest = memchr(at, '}', (size_t)(text_end(raw) - at));
    struct buffer out = BUFFER_EMPTY;
    struct db_sql sql;

    buffer_append(&out, raw.data, (size_t)(at - raw.data));
    buffer_append_string(&out, source);
    buffer_append(&out, rest + 1, (size_t)(text_end(raw) - rest - 1));
    sql = db_sql_make(arena_copy(&work->arena, buffer_text(&out)), DB_HOST);
    buffer_free(&out);
    return sql;
}

struct text erasure_work_text(struct erasure_work *work, struct db_rows *row,
                              size_t column)
{
    return db_is_null(row, column)
               ? TEXT_NONE
               : arena_copy(&work->arena, db_get_text(row, column));
}

struct message erasure_work_message(struct erasure_work *work,
                                    struct db_rows *row)
{
    return (struct message){
        .position = db_get_int64(row, 0),
        .id = db_get_uuid(row, 1),
        .key = erasure_work_text(work, row, 2),
        .type = erasure_work_text(work, row, 3),
        .revision = (int)db_get_int64(row, 4),
        .payload = erasure_work_text(work, row, 5),
        .metadata = erasure_work_text(work, row, 6),
        .occurred_at = db_get_timestamp(row, 7),
        .sequence = MESSAGE_NO_SEQUENCE,
    };
}

struct text erasure_work_cause(struct arena *arena, const struct message *event)
{
    struct uuid id;

    if (!uuid_parse(outgoing_member(arena, event->metadata, "causation_id"),
                    &id))
        return TEXT_NONE;
    return typed_store_id(arena, &id);
}

enum status erasure_work_write(struct erasure_work *work, const char *place,
                               const char *table,
                               const struct erasure_topic *topic,
                               const char *(*only)(const struct erasure_work *,
                                                   const struct message *),
                               struct diag *diag)
{
    static const struct db_column columns[] = {
        {"id", DB_UUID, DB_KEY},
        {"payload", DB_TEXT, DB_SET},
        {"metadata", DB_TEXT, DB_SET},
    };
    const struct db_table rows = {table, columns, 3, DB_HOST};
    struct db_value *values = arena_alloc(
        &work->arena, 3 * topic->count * sizeof(*values) + 1);
    size_t count = 0;
    enum status status;

    for (size_t i = 0; i < topic->count; i++) {
        const struct message *after = &topic->changes[i].after;

        if (!erasure_work_differs(&topic->changes[i]) ||
            (only != NULL && strcmp(only(work, after), table) != 0))
            continue;
        if (work->order->dry_run &&
            !erased_values_any(work->values, after->payload) &&
            !erased_values_any(work->values, after->metadata))
            erasure_work_account_for(work,
                                     typed_store_id(&work->arena, &after->id));
        values[3 * count] = db_uuid(after->id);
        values[3 * count + 1] = db_text_value(after->payload);
        values[3 * count++ + 2] = db_text_value(after->metadata);
    }
    if (count == 0)
        return STATUS_OK;
    erasure_work_erased(work, place, table, topic->name, (int64_t)count);
    status = db_queue_bulk(work->app->db, DB_UPDATE, &rows, values, count, -1,
                           diag);
    return status == STATUS_OK ? db_flush(work->app->db, NULL, diag) : status;
}

enum status erasure_work_update(struct erasure_work *work, const char *table,
                                const char *key, struct uuid id,
                                const char *column, struct text value,
                                struct diag *diag)
{
    struct update {
        struct db_table table;
        struct db_column columns[2];
        struct db_value values[2];
    } *u = arena_alloc(&work->arena, sizeof(*u));

    *u = (struct update){
        .table = {table, u->columns, 2, DB_HOST},
        .columns = {{key, DB_UUID, DB_KEY}, {column, DB_TEXT, DB_SET}},
        .values = {db_uuid(id), db_text_value(arena_copy(&work->arena, value))},
    };
    return db_queue_bulk(work->app->db, DB_UPDATE, &u->table, u->values, 1, -1,
                         diag);
}
