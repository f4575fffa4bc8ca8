#include "feature/archive/archive_holds.h"

#include "base/json.h"
#include "base/sizes.h"
#include "model/aggregate/command_results.h"
#include "sql_statements.h"

static void add(struct archive_holds *holds, struct map *streams,
                int64_t position)
{
    const struct text key = {(const char *)&position, sizeof(position)};
    bool added;

    if (!archive_holds_has(streams, position))
        (void)map_put(streams, arena_copy(&holds->arena, key), 0, &added);
}

bool archive_holds_has(const struct map *streams, int64_t position)
{
    return map_get(streams, (struct text){(const char *)&position,
                                          sizeof(position)}) != MAP_ABSENT;
}

static void lower(struct archive_holds *holds, const char *name,
                  int64_t position)
{
    if (position >= holds->passed)
        return;
    holds->passed = position;
    holds->slowest = name;
}

/* A declared consumer that has not started yet would otherwise halt at once. */
static enum status read_subscribers(const struct archive_work *work,
                                    struct archive_holds *holds,
                                    struct diag *diag)
{
    size_t count, ndeclared;
    const struct declaration *declared = script_declarations(work->app->script,
                                                             &ndeclared);
    struct archive_subscriber *list;
    enum status status = archive_work_subscribers(work, &list, &count, diag);

    for (size_t i = 0; i < count; i++)
        lower(holds, list[i].name, list[i].replays ? 0 : list[i].position);
    for (const struct declaration *d = declared; d < declared + ndeclared;
         d++) {
        bool started = d->starts_now || declaration_of_store(d) == NULL;

        for (size_t i = 0; !started && i < count; i++)
            started = strcmp(list[i].name, d->name) == 0;
        if (!started)
            lower(holds, d->name, 0);
    }
    return status;
}

struct reading {
    const struct archive_work *work;
    struct archive_holds *holds;
    struct arena arena; /* of a page */
    struct text *types, *ids;
    size_t count, results;
    struct uuid after;
};

static enum status take_undelivered(void *arg, struct db_rows *row,
                                    struct diag *diag)
{
    const struct reading *r = arg;

    (void)diag;
    add(r->holds, &r->holds->undelivered, db_get_int64(row, 0));
    if (!db_is_null(row, 1)) {
        const struct uuid id = db_get_uuid(row, 1);

        r->holds->holds_reserved |= uuid_equal(&id, &r->work->record.id);
    }
    return STATUS_OK;
}

enum status archive_holds_read(const struct archive_work *work, int64_t upto,
                               struct archive_holds *holds, struct diag *diag)
{
    const struct names *names = &work->app->settings->names;
    struct reading r = {.work = work, .holds = holds};
    enum status status;

    holds->passed = upto;
    status = read_subscribers(work, holds, diag);
    for (size_t i = 0; status == STATUS_OK && i < names_tables(names); i++) {
        enum table_id like;
        const char *table = names_table(names, i, &like);
        struct db_sql sql;

        if (table == NULL || like != TABLE_EVENT_STORE)
            continue;
        status = archive_work_sql(work, SQL_ARCHIVE_UNDELIVERED, like, table,
                                  &holds->arena, &sql, diag);
        if (status == STATUS_OK)
            status = db_rows_each(work->app->db, DB_BIND(&sql),
                                  take_undelivered, &r, diag);
    }
    return status;
}

static bool find_member(struct json_value object, const char *name,
                        struct json_value *value)
{
    struct buffer scratch = BUFFER_EMPTY;
    struct json_members members;
    struct text key;
    bool found = false;

    if (object.kind != JSON_OBJECT)
        return false;
    members = json_members_of(object);
    while (!found && json_members_next(&members, &scratch, &key, value))
        found = text_equal(key, text_of(name));
    buffer_free(&scratch);
    return found;
}

static struct text string_of(struct json_value object, const char *name,
                             struct arena *arena)
{
    struct buffer decoded = BUFFER_EMPTY;
    struct json_value value;
    struct text text;

    if (find_member(object, name, &value) && value.kind == JSON_STRING)
        json_decode_string(value, &decoded);
    text = arena_copy(arena, buffer_text(&decoded));
    buffer_free(&decoded);
    return text;
}

/* A repeated command reads its events again; see aggregate_result.c. */
static enum status take_result(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct reading *r = arg;
    const struct text outcome = db_get_text(row, 1);
    struct buffer scratch = BUFFER_EMPTY;
    struct json_members members;
    struct json_value events, event;
    struct text key;

    (void)diag;
    r->results++;
    r->after = db_get_uuid(row, 0);
    if (json_check(outcome, NULL, NULL) != STATUS_OK ||
        !find_member(json_first(outcome), "events", &events) ||
        events.kind != JSON_OBJECT)
        return STATUS_OK;
    members = json_members_of(events);
    while (json_members_next(&members, &scratch, &key, &event)) {
        r->types = arena_grow(&r->arena, r->types, r->count, sizeof(key));
        r->ids = arena_grow(&r->arena, r->ids, r->count, sizeof(key));
        r->types[r->count] = string_of(event, "aggregate_type", &r->arena);
        r->ids[r->count++] = string_of(event, "aggregate_id", &r->arena);
    }
    buffer_free(&scratch);
    return STATUS_OK;
}

static enum status take_closed(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct archive_holds *holds = arg;

    (void)diag;
    add(holds, &holds->commands, db_get_int64(row, 1));
    return STATUS_OK;
}

/* Keeps only the closed streams of a page, so that memory does not grow with
 * the number of results. */
static enum status add_closed(struct reading *r, struct diag *diag)
{
    const struct application *app = r->work->app;
    struct text *ids = arena_alloc(&r->arena, r->count * sizeof(*ids) + 1);
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < r->count; i++) {
        const struct text type = r->types[i];
        size_t count = 0;

        for (size_t k = i; type.len > 0 && k < r->count; k++)
            if (text_equal(r->types[k], type)) {
                ids[count++] = r->ids[k];
                r->types[k].len = 0;
            }
        if (count > 0)
            status = db_rows_each(app->db,
                                  SQL(CLOSED_STREAMS_AMONG, db_text_value(type),
                                      db_texts(ids, count)),
                                  take_closed, r->holds, diag);
    }
    return status;
}

struct expiry {
    int64_t before, deleted;
};

static enum status expire(struct archive_work *work, void *arg,
                          struct diag *diag)
{
    struct expiry *e = arg;

    return command_results_expire(work->app->db, e->before,
                                  SIZE(ARCHIVE_PAGE_RESULTS), &e->deleted,
                                  diag);
}

enum status archive_holds_read_commands(struct archive_work *work,
                                        struct archive_holds *holds,
                                        struct diag *diag)
{
    struct application *app = work->app;
    struct reading r = {
        .work = work, .holds = holds, .results = SIZE(ARCHIVE_PAGE_RESULTS)};
    struct expiry e = {
        .deleted = work->order->dry_run ? 0 : SIZE(ARCHIVE_PAGE_RESULTS)};
    enum status status = application_clock(app, &e.before, diag);

    e.before -= app->settings->commands_keep_us;
    while (status == STATUS_OK && e.deleted == SIZE(ARCHIVE_PAGE_RESULTS))
        status = archive_work_transact(work, false, expire, &e, diag);
    while (status == STATUS_OK && r.results == SIZE(ARCHIVE_PAGE_RESULTS)) {
        const struct db_value params[] = {
            db_uuid(r.after), db_timestamp(e.before),
            db_integer(SIZE(ARCHIVE_PAGE_RESULTS))};

        arena_reset(&r.arena);
        r.types = r.ids = NULL;
        r.count = r.results = 0;
        status = db_rows_each(app->db, DB_BIND_ALL(SQL_ARCHIVE_RESULTS, params),
                              take_result, &r, diag);
        if (status == STATUS_OK)
            status = add_closed(&r, diag);
    }
    arena_free(&r.arena);
    return status;
}

bool archive_holds_type(const struct archive_work *work, struct text name)
{
    const struct event_type *type = event_types_find(
        script_event_types(work->app->script), name);
    bool tagged = type != NULL && type->ntags > 0;

    for (size_t i = 0; !tagged && i < work->rules.count; i++)
        tagged = text_equal(work->rules.items[i].type, name);
    return tagged && (type == NULL || !type->archives);
}

void archive_holds_free(struct archive_holds *holds)
{
    map_free(&holds->undelivered);
    map_free(&holds->commands);
    arena_free(&holds->arena);
}
