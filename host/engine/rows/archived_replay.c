#include "engine/rows/archived_replay.h"

#include "base/json.h"
#include "sql_statements.h"

#include <inttypes.h>
#include <stdio.h>

/* The rows of MOONTIDE_STATE whose names are sources parts of fingerprints. The
 * key is the aggregate type, and the value a JSON list of event types. */
#define TYPES_KIND "stream-types"

struct progress {
    int64_t lowest, replay_through, incomplete_through;
};

static enum status take_progress(void *arg, struct db_rows *row,
                                 struct diag *diag)
{
    (void)diag;
    *(struct progress *)arg = (struct progress){
        db_get_int64(row, 0), db_get_int64(row, 1), db_get_int64(row, 2)};
    return STATUS_OK;
}

static enum status read_progress(struct db *db, const char *consumer_id,
                                 struct progress *p, struct diag *diag)
{
    return db_rows_each(db, SQL(ARCHIVED_PROGRESS, db_string(consumer_id)),
                        take_progress, p, diag);
}

/* Nothing is archived during a replay, so a replay that reaches `through` has
 * been judged. */
static bool has_passed(const struct progress *p, int64_t through)
{
    return p->lowest >= through || p->replay_through >= through;
}

enum status archived_replay_read(struct db *db, const char *consumer_id,
                                 const struct event_filter *filter,
                                 int64_t *through, bool *missing,
                                 struct buffer *files, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct archived_streams archived = {.db = db, .arena = &arena};
    struct progress p = {0, 0, 0};
    enum status status = archived_streams_read(&archived, diag);

    *through = archived_streams_match(&archived, filter, files)
                   ? archived.through
                   : 0;
    if (status == STATUS_OK && *through > 0)
        status = read_progress(db, consumer_id, &p, diag);
    *missing = !has_passed(&p, *through) && p.incomplete_through < *through;
    arena_free(&arena);
    return status;
}

enum status archived_replay_flag(struct db *db, const char *consumer_id,
                                 const char *source, int64_t through,
                                 struct diag *diag)
{
    const struct db_value params[] = {
        db_string(consumer_id), through > 0 ? db_integer(through) : db_null(),
        db_string(source)};

    return db_execute(db, DB_BIND_ALL(SQL_ARCHIVED_INCOMPLETE, params), NULL,
                      diag);
}

/* --- rebuilds ------------------------------------------------------------- */

static enum status read_types(const struct state_table *state,
                              const char *sources,
                              const struct event_filter *filter,
                              struct arena *arena, const char **json,
                              struct diag *diag)
{
    return state_table_get(state, TYPES_KIND, sources,
                           arena_string(arena, filter->aggregates[0]), arena,
                           json, diag);
}

enum status archived_replay_note_types(const struct state_table *state,
                                       const struct fingerprint *fingerprint,
                                       const struct event_filter *filter,
                                       size_t named, struct diag *diag)
{
    const char *sources = fingerprint->part[FINGERPRINT_SOURCES], *stored;
    struct arena arena = ARENA_EMPTY;
    struct buffer json = BUFFER_EMPTY;
    enum status status = read_types(state, sources, filter, &arena, &stored,
                                    diag);

    buffer_append_char(&json, '[');
    for (size_t i = 0; i < named; i++) {
        buffer_append_string(&json, i > 0 ? "," : "");
        json_write_string(&json, filter->types[i]);
    }
    buffer_append_char(&json, ']');
    if (status == STATUS_OK && stored == NULL)
        status = state_table_put(state, TYPES_KIND, sources,
                                 arena_string(&arena, filter->aggregates[0]),
                                 json.data, diag);
    buffer_free(&json);
    arena_free(&arena);
    return status;
}

/* Whether the type is named by both the JSON list and the rebuild, or by
 * neither. */
static bool agree(const char *json, const struct archived_rebuild *r,
                  struct text type)
{
    struct json_members items = json_members_of(json_first(text_of(json)));
    struct buffer name = BUFFER_EMPTY;
    struct json_value item;
    bool before = false, now = false;

    while (json_items_next(&items, &item) && item.kind == JSON_STRING) {
        buffer_clear(&name);
        json_decode_string(item, &name);
        before |= text_equal(buffer_text(&name), type);
    }
    for (size_t i = 0; i < r->named; i++)
        now |= text_equal(r->filter.types[i], type);
    buffer_free(&name);
    return before == now;
}

/* Sets *why unless the changed sources select the same events of the archived
 * streams. The events that stayed count too, because a replay skips them. */
static enum status compare_types(const struct archived_rebuild *r,
                                 const struct archived_streams *archived,
                                 const struct consumer_row *row,
                                 const char **why, struct diag *diag)
{
    const char *sources = row->fingerprint.part[FINGERPRINT_SOURCES];
    const char *json = NULL;
    const struct state_table state = state_table_of(r->db, r->names);
    const enum status status = read_types(&state, sources, &r->filter,
                                          archived->arena, &json, diag);

    if (json == NULL || json[0] != '[' ||
        json_check(text_of(json), NULL, NULL) != STATUS_OK ||
        !agree(json, r, TEXT_LITERAL("*"))) {
        *why = "its sources changed";
        return status;
    }
    for (size_t i = 0; i < archived->ntypes; i++)
        if (text_equal(archived->types[i].aggregate_type,
                       r->filter.aggregates[0]) &&
            !agree(json, r, archived->types[i].event_type))
            *why = "it has gained or lost an event type of archived streams";
    return status;
}

/* Appends the statement that counts the rows of the query table. */
static enum status write_count(const struct archived_rebuild *r,
                               struct buffer *out, struct diag *diag)
{
    struct catalog_name names[TABLE_COUNT + 1];

    memcpy(names, r->names->fill, sizeof(names));
    names[TABLE_EVENT_STORE].value = "mt_keys";
    buffer_printf(
        out, "WITH mt_keys AS (SELECT read_model_id AS aggregate_id FROM %s)\n",
        r->table);
    return catalog_fill(catalog_raw(db_dialect(r->db), SQL_ARCHIVED_ROWS_COUNT),
                        names, out, diag);
}

static enum status take_counts(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    (void)diag;
    for (size_t i = 0; i < 2; i++)
        ((int64_t *)arg)[i] = db_get_int64(row, i);
    return STATUS_OK;
}

static enum status count_rows(struct archived_rebuild *r, int64_t *lost,
                              struct diag *diag)
{
    const struct db_value params[] = {db_string(r->projection),
                                      db_text_value(r->filter.aggregates[0])};
    struct buffer text = BUFFER_EMPTY;
    int64_t counts[2] = {0, 0};
    enum status status = write_count(r, &text, diag);
    const struct db_sql sql = db_sql_make(buffer_text(&text), DB_HOST);

    if (status == STATUS_OK)
        status = db_rows_each(r->db, DB_BIND_ALL(&sql, params), take_counts,
                              counts, diag);
    r->rows = counts[0];
    *lost = counts[1];
    buffer_free(&text);
    return status;
}

/* Sets *why unless the read models of archived streams can be kept. */
static enum status find_obstacle(struct archived_rebuild *r,
                                 const struct archived_streams *archived,
                                 const char **why, struct diag *diag)
{
    const struct consumer_name name = {CONSUMER_TYPE_PROJECTION, r->projection};
    struct consumer_row row = {.exists = false};
    struct progress p = {0, 0, 0};
    int64_t lost = 0;
    enum status status = registry_read(r->db, &name, &row, diag);
    const struct fingerprint_change change = fingerprint_compare(
        &row.fingerprint, r->fingerprint);

    if (status == STATUS_OK && row.exists)
        status = read_progress(r->db, row.id, &p, diag);
    if (status != STATUS_OK)
        return status;
    if (r->table == NULL)
        *why = "only a keyed projection with the default key and one type in "
               "`aggregates` can keep its rows";
    else if (r->table_changes || change.part[FINGERPRINT_KEY] ||
             change.part[FINGERPRINT_SHAPE])
        *why = "its key or shape changed";
    else if (!has_passed(&p, archived->through) || p.incomplete_through > 0)
        *why = "it has not applied them all";
    else if (change.part[FINGERPRINT_SOURCES])
        status = compare_types(r, archived, &row, why, diag);
    if (status == STATUS_OK && *why == NULL)
        status = count_rows(r, &lost, diag);
    if (lost > 0)
        *why = "rows of archived streams are missing from its table";
    return status;
}

enum status archived_rebuild_judge(struct archived_rebuild *r, bool locks,
                                   struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct archived_streams archived = {.db = r->db, .arena = &arena};
    struct buffer files = BUFFER_EMPTY;
    const char *why = NULL;
    bool needs;
    enum status status = locks ? archived_streams_hold(r->db, diag) : STATUS_OK;

    if (status == STATUS_OK)
        status = archived_streams_read(&archived, diag);
    needs = archived_streams_match(&archived, &r->filter, &files);
    if (status == STATUS_OK && needs)
        status = find_obstacle(r, &archived, &why, diag);
    r->used = archived.used;
    r->keeps = needs && why == NULL;
    r->loses_to = why != NULL ? archived.through : 0;
    if (status == STATUS_OK && why != NULL && !r->force)
        status = archived_streams_refuse(
            &files, diag, "projection '%s' cannot be rebuilt completely (%s)",
            r->projection, why);
    buffer_free(&files);
    arena_free(&arena);
    return status;
}

static enum status note_rows(const struct archived_rebuild *r,
                             const char *consumer_id, struct diag *diag)
{
    const struct state_table state = state_table_of(r->db, r->names);
    char count[24];

    (void)snprintf(count, sizeof(count), "%" PRId64, r->rows);
    return r->keeps && r->rows > 0
               ? state_table_put(&state, ARCHIVED_REPLAY_KIND, consumer_id, "",
                                 count, diag)
               : state_table_delete(&state, ARCHIVED_REPLAY_KIND, consumer_id,
                                    "", diag);
}

enum status archived_rebuild_apply(const struct archived_rebuild *r,
                                   const char *consumer_id, int64_t epoch,
                                   struct diag *diag)
{
    enum status status;

    if (!r->used)
        return STATUS_OK;
    status = archived_replay_flag(r->db, consumer_id, TOPIC_EVENT_STORE,
                                  r->loses_to, diag);
    if (status == STATUS_OK && r->keeps) {
        status = db_execute(r->db,
                            SQL(ARCHIVED_ROWS_KEEP, db_string(r->projection),
                                db_text_value(r->filter.aggregates[0]),
                                db_integer(epoch)),
                            NULL, diag);
    }
    return status == STATUS_OK ? note_rows(r, consumer_id, diag) : status;
}

enum status archived_rebuild_copy(const struct archived_rebuild *r,
                                  const char *consumer_id, const char *table,
                                  const char *columns, struct diag *diag)
{
    struct buffer text = BUFFER_EMPTY;
    struct db_value type;
    struct db_sql sql;
    enum status status;

    if (!r->keeps)
        return STATUS_OK;
    type = db_text_value(r->filter.aggregates[0]);
    buffer_printf(&text,
                  "INSERT INTO %s (%s) SELECT %s FROM %s WHERE read_model_id "
                  "IN (\n",
                  table, columns, columns, r->table);
    buffer_append_text(&text, db_sql_of(r->db, SQL_ARCHIVED_ROWS_COPY)->text);
    buffer_append_string(&text, "\n)");
    sql = db_sql_make(buffer_text(&text), DB_HOST);
    status = db_execute(r->db, DB_BIND(&sql, type), NULL, diag);
    buffer_free(&text);
    return status == STATUS_OK ? note_rows(r, consumer_id, diag) : status;
}
