#include "feature/erasure/events/erasure_events.h"

#include "app/typed_events.h"
#include "driver/db/shape.h"
#include "feature/erasure/erasure_indexes.h"
#include "feature/erasure/events/erasure_checks.h"
#include "feature/erasure/events/erasure_due.h"
#include "feature/erasure/events/erasure_enqueued.h"
#include "feature/erasure/events/erasure_search.h"
#include "model/field_value.h"
#include "model/typed/typed_store.h"
#include "sql_statements.h"
#include "store/topic/events/archived_streams.h"
#include "store/topic/events/erased_events.h"
#include "store/topic/topic_mark.h"

#include <stdlib.h>

/* Events that may be the subject's. */
struct candidates {
    struct erasure_work *work;
    struct message *items;
    struct text *ids;
    bool *known;         /* an earlier run covered the event */
    struct text *causes; /* the causation ids; TEXT_NONE if there is none */
    bool *caused;        /* an erasure covered the cause */
    size_t count;
};

static void add_candidate(struct candidates *c, const struct message *message)
{
    struct arena *arena = &c->work->arena;

    c->items = arena_grow(arena, c->items, c->count, sizeof(*c->items));
    c->ids = arena_grow(arena, c->ids, c->count, sizeof(*c->ids));
    c->ids[c->count] = typed_store_id(arena, &message->id);
    c->items[c->count++] = *message;
}

static enum status read_known(struct candidates *c, struct diag *diag)
{
    struct application *app = c->work->app;
    struct arena *arena = &c->work->arena;
    const char *table = app->settings->names.table[TABLE_ERASED_EVENTS];
    struct text *ids = arena_alloc(arena, c->count * sizeof(*ids) + 1);
    enum status status;

    c->known = arena_alloc(arena, c->count + 1);
    c->caused = arena_alloc_zero(arena, c->count + 1);
    c->causes = arena_alloc(arena, c->count * sizeof(*c->causes) + 1);
    for (size_t i = 0; i < c->count; i++) {
        c->causes[i] = erasure_work_cause(arena, &c->items[i]);
        ids[i] = c->causes[i].data != NULL ? c->causes[i] : c->ids[i];
    }
    status = erased_events_find(app->db, table, c->ids, c->count, c->known,
                                diag);
    if (status != STATUS_OK || !c->work->takes_caused)
        return status;
    return erased_events_find(app->db, table, ids, c->count, c->caused, diag);
}

static size_t matches_in(const struct erasure_work *work,
                         const struct message *event)
{
    return erased_values_find(work->values, event->payload, NULL, NULL) +
           erased_values_find(work->values, event->metadata, NULL, NULL);
}

/* Whether a later event repeats an erased value. An appended event that does so
 * after the erasure is new data, but a handler's event is a copy. */
static bool is_echo(const struct candidates *c, size_t index,
                    const struct erasure_change *change)
{
    const struct erasure_work *work = c->work;
    const bool emitted = work->takes_caused && (c->causes[index].data != NULL ||
                                                c->items[index].position == 0);

    for (size_t i = 0; emitted && i < work->nevent_ids; i++)
        if (text_equal(work->event_ids[i], c->causes[index]))
            return true;
    return (work->takes_echoes || emitted) &&
           matches_in(work, &change->before) > matches_in(work, &change->after);
}

static void report_orphan(struct erasure_work *work, struct text id,
                          const struct message *event)
{
    const bool own = event_rewrite_is_subject(work->subject, event->key);
    const struct erasure_entry entry = {
        .place = "events",
        .name = arena_string(&work->arena, event->type),
        .reason =
            own ? "the event has personal members but no subject; set "
                  "personal.stream = true if its stream's id is the subject"
                : ERASURE_ORPHAN,
        .count = 1,
        .unclear = !own || erasure_work_is_number(event->key),
    };

    erasure_report_add(work->report, &work->report->remaining, &entry, id);
    erasure_due_keep(work, id, event->type);
}

static enum status record(struct erasure_work *work, const struct uuid *id,
                          struct diag *diag)
{
    const struct db_value row[] = {db_uuid(*id), db_uuid(work->subject->id)};

    work->fresh++;
    return db_write(work->app->db, DB_BIND_ALL(SQL_ERASURE_EVENT_ADD, row),
                    diag);
}

/* Computes the change of one candidate. Sets *taken if this run covers it. */
static enum status take(struct candidates *c, size_t index,
                        struct erasure_change *change, bool *taken,
                        struct diag *diag)
{
    struct erasure_work *work = c->work;
    const struct message *event = &c->items[index];
    const bool due = c->known[index] || work->takes_new || c->caused[index] ||
                     erasure_due_has(work, c->ids[index]);
    struct erasure_subject subject = *work->subject;
    struct erased_values removed = {.arena = &work->arena,
                                    .key = work->values->key};
    struct diag cause;
    enum status status;

    *change = (struct erasure_change){.before = *event};
    subject.adopts = map_get(&work->adopted, c->ids[index]) != MAP_ABSENT;
    status = event_rewrite(work->app->script, &subject, event, &change->after,
                           taken, &removed, &cause);
    if (status == STATUS_OK && !*taken && due &&
        erasure_checks_is_orphan(work, event, &work->arena))
        report_orphan(work, c->ids[index], event);
    *taken = *taken && status == STATUS_OK &&
             (due || is_echo(c, index, change));
    if (*taken)
        erased_values_add_all(work->values, &removed);
    if (status != STATUS_OK && due)
        erasure_work_obstacle(work, "events",
                              arena_string(&work->arena, event->type),
                              "an event of revision %d cannot be erased: %s",
                              event->revision, cause.message);
    if (status != STATUS_OK && due)
        erasure_due_keep(work, c->ids[index], event->type);
    if (!*taken)
        return STATUS_OK;
    erasure_checks_note(work, event);
    work->report->events++;
    work->covered |= c->known[index];
    work->event_ids = arena_grow(&work->arena, work->event_ids,
                                 work->nevent_ids, sizeof(*work->event_ids));
    work->event_ids[work->nevent_ids++] = c->ids[index];
    erasure_work_add_link(work, c->ids[index], LINK_OWN);
    /* Only a stream shows whether other people's events have its key. */
    if (event->aggregate_type.data == NULL)
        erasure_work_add_key(work, event->key, LINK_SHARED);
    if (c->known[index] || !erasure_work_differs(change))
        return STATUS_OK;
    return record(work, &event->id, diag);
}

static enum status take_all(struct candidates *c, struct erasure_topic *topic,
                            struct diag *diag)
{
    enum status status = read_known(c, diag);

    for (size_t i = 0; status == STATUS_OK && i < c->count; i++) {
        struct erasure_change change;
        bool taken;

        status = take(c, i, &change, &taken, diag);
        if (taken)
            erasure_work_add(c->work, topic, &change);
    }
    return status;
}

/* --- the event store ------------------------------------------------------ */

static const char *table_of(const struct erasure_work *work,
                            const struct message *event)
{
    const struct names *names = &work->app->settings->names;

    for (size_t i = 0; i < names->naggregates; i++)
        if (text_equal(text_of(names->aggregates[i].aggregate_type),
                       event->aggregate_type))
            return names->aggregates[i].events;
    return names->table[TABLE_EVENT_STORE];
}

static enum status rewrite_store(struct erasure_work *work, struct diag *diag)
{
    const struct names *names = &work->app->settings->names;
    struct erasure_topic *topic = erasure_work_topic(work, TOPIC_EVENT_STORE);
    struct candidates c = {.work = work};
    struct message *events = NULL;
    size_t count = 0;
    const bool all_due = erasure_due_in_store(work);
    enum status status = archived_streams_hold(work->app->db, diag);

    if (status == STATUS_OK)
        status = erasure_search_store(work, all_due, &events, &count, diag);
    if (status == STATUS_REFUSED) {
        erasure_work_obstacle(work, "events", TOPIC_EVENT_STORE, "%s",
                              diag->message);
        if (all_due)
            erasure_due_keep_all(work);
        status = STATUS_OK;
    }
    for (size_t i = 0; i < count; i++)
        add_candidate(&c, &events[i]);
    if (status == STATUS_OK)
        status = take_all(&c, topic, diag);
    for (size_t i = 0; status == STATUS_OK && i < names_tables(names); i++) {
        enum table_id like;
        const char *table = names_table(names, i, &like);

        if (table != NULL && like == TABLE_EVENT_STORE)
            status = erasure_work_write(work, "events", table, topic, table_of,
                                        diag);
    }
    return status;
}

/* --- the capture topic ---------------------------------------------------- */

static enum status take_captured(void *arg, struct db_rows *row,
                                 struct diag *diag)
{
    struct candidates *c = arg;
    struct erasure_work *work = c->work;
    struct message message = {
        .key = db_get_text(row, 2),
        .type = db_get_text(row, 3),
        .revision = (int)db_get_int64(row, 4),
        .payload = db_get_text(row, 5),
        .metadata = db_is_null(row, 6) ? TEXT_NONE : db_get_text(row, 6),
        .id = db_get_uuid(row, 1),
        .occurred_at = db_get_timestamp(row, 7),
        .sequence = MESSAGE_NO_SEQUENCE};

    /* The statement selects other people's events too. An event that has the id
     * in another member may lack its subject. */
    if (erased_values_locate(message.payload, work->subject->value, true) !=
            NULL ||
        erasure_checks_concerns(work, &message)) {
        message = erasure_work_message(work, row);
        add_candidate(c, &message);
    }
    return erasure_work_check_stop(work, diag);
}

static enum status rewrite_captured(struct erasure_work *work,
                                    struct diag *diag)
{
    struct application *app = work->app;
    struct erasure_topic *topic = erasure_work_topic(work, TOPIC_EVENT_CAPTURE);
    const struct erasure_subject *subject = work->subject;
    const struct db_value params[] = {
        db_texts(work->types, work->ntypes),
        db_texts(subject->parts, subject->nparts),
        db_texts(subject->spellings, subject->nspellings)};
    struct candidates c = {.work = work};
    enum status status = db_rows_each(app->db,
                                      DB_BIND_ALL(SQL_ERASURE_CAPTURED, params),
                                      take_captured, &c, diag);

    if (status == STATUS_OK)
        status = take_all(&c, topic, diag);
    if (status != STATUS_OK)
        return status;
    return erasure_work_write(work, "events",
                              app->settings->names.table[TABLE_CAPTURE], topic,
                              NULL, diag);
}

/* --- typed events --------------------------------------------------------- */

struct typed_search {
    struct arena *arena;
    const struct event_type *type;
    struct typed_event *events;
    size_t count;
    struct map unfinished; /* the ids of events that have an unfinished job */
};

static enum status take_typed_id(void *arg, struct db_rows *row,
                                 struct diag *diag)
{
    struct typed_search *s = arg;

    (void)diag;
    s->events = arena_grow(s->arena, s->events, s->count, sizeof(*s->events));
    s->events[s->count++] = (struct typed_event){
        .type = s->type, .message.id = db_get_uuid(row, 0)};
    return STATUS_OK;
}

static enum status take_unfinished(void *arg, struct db_rows *row,
                                   struct diag *diag)
{
    struct typed_search *s = arg;
    const struct uuid id = db_get_uuid(row, 0);
    bool added;

    (void)diag;
    (void)map_put(&s->unfinished, typed_store_id(s->arena, &id), 0, &added);
    return STATUS_OK;
}

/* Converts the subject to the field's type. Returns false if the column must be
 * compared as text instead, which no index can serve. */
static bool convert_subject(const struct declaration_field *field,
                            struct text subject, struct arena *arena,
                            struct db_value *value)
{
    const char *wanted;
    char *end;
    const int64_t number = strtoll(subject.data, &end, 10);

    if (field_value_kind(field) != CANONICAL_NONE &&
        field_value_from_text(field, subject, arena, value, &wanted))
        return field->type != FIELD_TIME; /* no parameter has that type */
    *value = db_text_value(subject);
    if (field->type == FIELD_INTEGER && *end == '\0')
        *value = db_integer(number);
    else
        return field->type == FIELD_TEXT || field->type == FIELD_ENUM;
    return true;
}

/* Some databases print a time with all six digits of its fraction, and one
 * drops the leading zero of its hour. */
static enum status find_padded_time(const struct typed_env *env,
                                    const struct db_sql *sql,
                                    const struct tag *subject,
                                    struct typed_search *s, struct diag *diag)
{
    char padded[] = "00:00:00.000000";
    const struct db_value value = db_string(padded),
                          shorter = db_string(padded + 1);
    enum status status = STATUS_OK;

    if (subject->kind != CANONICAL_TIME)
        return STATUS_OK;
    memcpy(padded, subject->canonical.data, subject->canonical.len);
    if (subject->canonical.len != strlen(padded))
        status = db_rows_each(env->db, DB_BIND(sql, value), take_typed_id, s,
                              diag);
    if (status == STATUS_OK && padded[0] == '0')
        status = db_rows_each(env->db, DB_BIND(sql, shorter), take_typed_id, s,
                              diag);
    return status;
}

static enum status find_typed(struct erasure_work *work,
                              const struct typed_env *env,
                              struct typed_search *s, struct diag *diag)
{
    const struct typed_layout *layout = s->type->layout;
    const struct typed_node *member = erasure_indexes_subject(s->type);
    const struct db_shape_column *column = &layout->tables
                                                ->columns[member->column];
    struct db_value subject;
    struct buffer source = BUFFER_EMPTY;
    struct db_sql sql;
    enum status status;

    /* SQLite reads an unqualified unknown column as a string. */
    buffer_append_string(&source, "(SELECT event_id, t.");
    db_print_name(
        env->db,
        db_stored_name(env->db, column->name, column->scale, env->arena),
        &source);
    buffer_append_string(&source, " AS ordering_key FROM ");
    db_print_name(env->db, typed_store_shape(env, layout->tables).name,
                  &source);
    buffer_append_string(&source, " AS t)");
    sql = erasure_work_sql(
        work,
        convert_subject(member->field, work->subject->value, s->arena, &subject)
            ? SQL_ERASURE_TYPED_EQUAL
            : SQL_ERASURE_TYPED,
        source.data);
    buffer_free(&source);
    status = db_rows_each(env->db, DB_BIND(&sql, subject), take_typed_id, s,
                          diag);
    for (size_t i = 1; status == STATUS_OK && i < work->subject->nspellings &&
                       member->field->type == FIELD_TEXT;
         i++) {
        subject = db_text_value(work->subject->spellings[i]);
        status = db_rows_each(env->db, DB_BIND(&sql, subject), take_typed_id, s,
                              diag);
    }
    if (status == STATUS_OK && member->field->type == FIELD_TIME)
        status = find_padded_time(env, &sql, &work->subject->as_tag, s, diag);
    return status == STATUS_OK
               ? typed_store_load(env, s->events, s->count, diag)
               : status;
}

/* Deletes the event's rows and inserts the new ones with the same time. */
static enum status replace_typed(const struct typed_env *env,
                                 const struct typed_event *stored,
                                 const struct message *after, struct diag *diag)
{
    const struct text id = typed_store_id(env->arena, &after->id);
    struct typed_event event = {
        .type = stored->type,
        .message = *after,
        .rows = typed_rows_new(stored->type->layout, env->arena),
    };
    enum status status = typed_encode(event.type->layout, after->payload, false,
                                      env->arena, event.rows, diag);

    if (status == STATUS_OK)
        status = typed_store_delete(env, event.type, &id, 1, diag);
    if (status != STATUS_OK)
        return status;
    return typed_store_insert(
        env, &event, 1, stored->rows->values[TYPED_STORED].as.integer, diag);
}

static enum status rewrite_found(struct erasure_work *work,
                                 const struct typed_env *env,
                                 struct typed_search *s, struct diag *diag)
{
    const struct erasure_entry held = {
        .place = "typed-events",
        .table = typed_store_shape(env, s->type->layout->tables).name,
        .name = s->type->name,
        .reason =
            "a job of the event is not finished; let it finish, or delete it",
        .count = 1,
    };
    struct candidates c = {.work = work};
    enum status status;

    for (size_t i = 0; i < s->count; i++)
        add_candidate(&c, &s->events[i].message);
    status = read_known(&c, diag);
    if (status == STATUS_OK)
        status = db_rows_each(env->db,
                              SQL(ERASURE_UNFINISHED, db_texts(c.ids, c.count)),
                              take_unfinished, s, diag);
    for (size_t i = 0; status == STATUS_OK && i < s->count; i++) {
        struct erasure_change change;
        bool taken = false;

        if (s->events[i].error == NULL) {
            status = take(&c, i, &change, &taken, diag);
        } else if (s->events[i].rows->count > 0) {
            erasure_work_obstacle(work, held.place, held.name,
                                  "the event %s does not match its fields; see "
                                  "`moontide jobs migration`",
                                  c.ids[i].data);
            if (work->takes_new || erasure_due_has(work, c.ids[i]))
                erasure_due_keep(work, c.ids[i], text_of(held.name));
        }
        if (taken)
            erasure_work_add(work, &work->typed, &change);
        if (status != STATUS_OK || !taken || !erasure_work_differs(&change))
            continue;
        if (map_get(&s->unfinished, c.ids[i]) != MAP_ABSENT) {
            erasure_report_add(work->report, &work->report->remaining, &held,
                               c.ids[i]);

            erasure_due_keep(work, c.ids[i], text_of(held.name));
            continue;
        }
        if (work->order->dry_run && matches_in(work, &change.after) == 0)
            erasure_work_account_for(work, c.ids[i]);
        status = replace_typed(env, &s->events[i], &change.after, diag);
        erasure_work_erased(work, held.place, held.table, held.name, 1);
    }
    return status;
}

static enum status rewrite_typed(struct erasure_work *work,
                                 const struct event_type *type,
                                 struct diag *diag)
{
    const struct typed_env env = typed_events_env(work->app, work->app->script,
                                                  &work->arena);
    struct typed_search s = {.arena = &work->arena, .type = type};
    bool exists = false;
    enum status status = erasure_work_has_table(
        work, typed_store_shape(&env, type->layout->tables).name, &exists,
        diag);

    if (status == STATUS_OK && exists)
        status = find_typed(work, &env, &s, diag);
    if (status == STATUS_OK && s.count > 0)
        status = rewrite_found(work, &env, &s, diag);
    map_free(&s.unfinished);
    return status;
}

/* --- all events ----------------------------------------------------------- */

/* Lists the stored types that may become a personal event of the subject's
 * tag. */
static void list_types(struct erasure_work *work,
                       const struct event_types *types)
{
    size_t personal = 0;

    work->types = arena_alloc(&work->arena,
                              types->count * sizeof(*work->types) + 1);
    for (size_t i = 0; i < types->count; i++)
        if (erasure_work_erases(work, &types->items[i]) &&
            types->items[i].layout == NULL)
            work->types[personal++] = text_of(types->items[i].name);
    work->ntypes = personal;
    for (size_t i = 0; i < types->count; i++)
        if (!erasure_work_erases(work, &types->items[i]) &&
            event_types_lead(types, text_of(types->items[i].name), work->types,
                             personal))
            work->types[work->ntypes++] = text_of(types->items[i].name);
}

static bool reads_personal(const struct erasure_work *work,
                           const struct declaration *d)
{
    for (size_t i = 0; i < work->ntypes; i++)
        if (declaration_reads(d, work->types[i]))
            return true;
    return false;
}

static enum status find_blind(struct erasure_work *work, struct diag *diag)
{
    struct application *app = work->app;
    struct high_water_mark captured = {.start = 0};
    size_t count;
    const struct declaration *list = script_declarations(app->script, &count);
    const enum status status = topic_mark_read(
        &app->topics, app->db, TOPIC_EVENT_CAPTURE, &captured, diag);

    for (const struct declaration *d = list; d < list + count; d++) {
        for (size_t s = 0; s < d->nsources; s++) {
            const bool foreign = topic_table_source(d->sources[s]) != NULL;

            if (!reads_personal(work, declaration_source(d, s)) ||
                !(foreign || (captured.start > 0 &&
                              strcmp(d->sources[s], TOPIC_EVENT_CAPTURE) == 0)))
                continue;
            (void)erasure_work_topic(work, d->sources[s]);
            erasure_work_add_name(work, &work->blind, text_of(d->name));
            work->blind_effects |= !declaration_is_projection(d);
        }
    }
    return status;
}

enum status erasure_events_rewrite(struct erasure_work *work, struct diag *diag)
{
    const struct event_types *types = script_event_types(work->app->script);
    enum status status = STATUS_OK;

    for (size_t i = 0; i < work->subject->nspellings; i++)
        erasure_work_add_key(work, work->subject->spellings[i], LINK_OWN);
    list_types(work, types);
    if (work->ntypes > 0)
        status = rewrite_store(work, diag);
    if (status == STATUS_OK && work->ntypes > 0)
        status = rewrite_captured(work, diag);
    for (size_t i = 0; status == STATUS_OK && i < types->count; i++)
        if (erasure_work_erases(work, &types->items[i]) &&
            types->items[i].layout != NULL)
            status = rewrite_typed(work, &types->items[i], diag);
    if (status == STATUS_OK && work->takes_new)
        status = erasure_enqueued_read(work, diag);
    if (!work->takes_new)
        erasure_due_report_lost(work, types);
    if (status == STATUS_OK)
        status = erasure_search_numbers(work, diag);
    if (status == STATUS_OK)
        status = find_blind(work, diag);
    erasure_checks_keys(work);
    erasure_checks_warn(work);
    return status;
}
