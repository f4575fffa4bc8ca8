#include "model/typed/typed_store.h"

#include "base/map.h"
#include "base/sizes.h"
#include "sql_statements.h"

#include <stdio.h>

/* The statements use this table name as a placeholder, so that tests can
 * prepare them. */
#define PLACEHOLDER_TABLE " ${outbox_table}"

struct db_shape typed_store_shape(const struct typed_env *env,
                                  const struct typed_table *table)
{
    const char *name = typed_layout_name(env->arena, env->names->prefix,
                                         table->name);

    return (struct db_shape){name, table->columns, table->ncolumns};
}

struct text typed_store_id(struct arena *arena, const struct uuid *id)
{
    char *text = arena_alloc(arena, UUID_TEXT_LEN + 1);

    uuid_format(id, text);
    return (struct text){text, UUID_TEXT_LEN};
}

static enum db_type type_of(enum db_kind kind)
{
    static const enum db_type types[DB_KIND_OTHER + 1] = {
        [DB_KIND_INTEGER] = DB_INT64,       [DB_KIND_DOUBLE] = DB_DOUBLE,
        [DB_KIND_DECIMAL] = DB_DECIMAL,     [DB_KIND_BOOLEAN] = DB_BOOL,
        [DB_KIND_TIMESTAMP] = DB_TIMESTAMP, [DB_KIND_UUID] = DB_UUID,
        [DB_KIND_BYTES] = DB_BYTES,
    };

    return types[kind] != DB_NULL ? types[kind] : DB_TEXT;
}

static bool is_read_as_text(enum db_kind kind)
{
    return kind == DB_KIND_DECIMAL || kind == DB_KIND_DATE ||
           kind == DB_KIND_TIME;
}

static const char *stored_name(const struct typed_env *env,
                               const struct db_shape_column *column)
{
    return db_stored_name(env->db, column->name, column->scale, env->arena);
}

static void print_select(const struct typed_env *env,
                         const struct typed_table *table, struct buffer *out)
{
    for (size_t i = 0; i < table->ncolumns; i++) {
        bool cast = is_read_as_text(table->columns[i].kind);

        /* SQLite reads an unqualified unknown column as a string. */
        buffer_printf(out, "%s%st.", i > 0 ? ", " : "SELECT ",
                      cast ? "rtrim(CAST(" : "");
        db_print_name(env->db, stored_name(env, &table->columns[i]), out);
        buffer_append_string(out, cast ? " AS CHAR(80)))" : "");
    }
    buffer_append_string(out, " FROM");
}

static struct db_sql statement(const struct typed_env *env,
                               enum sql_statement which,
                               const struct typed_layout *layout, size_t table)
{
    struct text raw = catalog_raw(db_dialect(env->db), which);
    const char *at = memmem(raw.data, raw.len, PLACEHOLDER_TABLE,
                            strlen(PLACEHOLDER_TABLE));
    struct buffer out = BUFFER_EMPTY;
    struct db_sql sql;

    if (which == SQL_TYPED_ROWS)
        print_select(env, &layout->tables[table], &out);
    else
        buffer_append(&out, raw.data, (size_t)(at - raw.data));
    buffer_append_string(
        &out, which == SQL_TYPED_PAGE
                  ? " (SELECT event_id, event_stored AS created_at, event_key "
                    "AS ordering_key, event_size AS attempts FROM "
                  : " ");
    db_print_name(env->db, typed_store_shape(env, &layout->tables[table]).name,
                  &out);
    buffer_append_string(&out, which == SQL_TYPED_PAGE ? ")" : "");
    at += strlen(PLACEHOLDER_TABLE);
    buffer_append(&out, at, (size_t)(text_end(raw) - at));
    if (which == SQL_TYPED_ROWS && table > 0)
        buffer_append_string(&out, " ORDER BY event_parent, event_item");
    sql = db_sql_make(arena_copy(env->arena, buffer_text(&out)), DB_HOST);
    buffer_free(&out);
    return sql;
}

/* --- reading -------------------------------------------------------------- */

/* A database without decimals stores them as scaled integers. */
static struct text unscale(struct arena *arena, struct text text, size_t scale)
{
    size_t sign = text.len > 0 && *text.data == '-', len = text.len + scale + 1;
    char *out;

    if (scale == 0 || text.len == 0 || memchr(text.data, '.', text.len) != NULL)
        return arena_copy(arena, text);
    out = arena_alloc(arena, len);
    memset(out, '0', len);
    memcpy(out, text.data, sign);
    memcpy(out + sign + scale, text.data + sign, text.len - sign);
    memmove(out + len - scale, out + len - scale - 1, scale);
    out[len - scale - 1] = '.';
    return (struct text){out, len};
}

/* One database prints the hour without its leading zero. */
static struct text with_full_hour(struct arena *arena, struct text time)
{
    const size_t zeros = time.len > 1 && time.data[1] == ':';
    char *out = arena_alloc_zero(arena, zeros + time.len + 1);

    memset(out, '0', zeros);
    memcpy(out + zeros, time.data, time.len);
    return (struct text){out, zeros + time.len};
}

static struct db_value read_value(struct db_rows *row, size_t i,
                                  const struct db_shape_column *column,
                                  struct arena *arena)
{
    if (column->kind == DB_KIND_TIME && !db_is_null(row, i))
        return db_text_value(with_full_hour(arena, db_get_text(row, i)));
    switch (db_is_null(row, i) ? DB_NULL : type_of(column->kind)) {
    case DB_NULL:
        return db_null();
    case DB_INT64:
        return db_integer(db_get_int64(row, i));
    case DB_DOUBLE:
        return db_number(db_get_double(row, i));
    case DB_BOOL:
        return db_boolean(db_get_bool(row, i));
    case DB_TIMESTAMP:
        return db_timestamp(db_get_timestamp(row, i));
    case DB_UUID:
        return db_uuid(db_get_uuid(row, i));
    case DB_DECIMAL:
        return db_decimal(
            unscale(arena, db_get_text(row, i), (size_t)column->scale));
    default:
        return db_text_value(arena_copy(arena, db_get_text(row, i)));
    }
}

struct loading {
    struct arena *arena;
    struct typed_event *events;
    struct map places; /* bytes of an event id -> index */
    size_t table;
};

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    struct loading *l = arg;
    const struct uuid id = db_get_uuid(row, TYPED_ID);
    int64_t place = map_get(&l->places, uuid_bytes(&id));
    const struct typed_table *table;
    struct db_value *values;

    if (place == MAP_ABSENT)
        return diag_set(diag, STATUS_PERMANENT,
                        "a typed event has an invalid event_id");
    table = &l->events[place].type->layout->tables[l->table];
    values = typed_rows_add(&l->events[place].rows[l->table], table, l->arena);
    for (size_t i = TYPED_ID + 1; i < table->ncolumns; i++)
        values[i] = read_value(row, i, &table->columns[i], l->arena);
    return STATUS_OK;
}

static enum status load_type(const struct typed_env *env,
                             struct typed_event *events, size_t count,
                             struct diag *diag)
{
    const struct typed_layout *layout = events->type->layout;
    struct loading l = {.arena = env->arena, .events = events};
    struct text *ids = arena_alloc(env->arena, count * sizeof(*ids));
    enum status status = STATUS_OK;
    struct db_value param = db_texts(ids, 0);

    for (size_t i = 0; i < count; i++) {
        int64_t first;
        bool added;

        if (events[i].type != events->type)
            continue;
        first = map_put(&l.places, uuid_bytes(&events[i].message.id),
                        (int64_t)i, &added);
        events[i].rows = added ? typed_rows_new(layout, env->arena)
                               : events[first].rows;
        if (added)
            ids[param.as.texts.count++] = typed_store_id(env->arena,
                                                         &events[i].message.id);
    }
    for (; status == STATUS_OK && l.table < layout->ntables; l.table++) {
        const struct db_sql sql = statement(env, SQL_TYPED_ROWS, layout,
                                            l.table);

        status = db_rows_each(env->db, DB_BIND(&sql, param), take_row, &l,
                              diag);
    }
    map_free(&l.places);
    return status;
}

static struct text text_or_none(const struct db_value *value)
{
    return value->type == DB_NULL ? TEXT_NONE : value->as.text;
}

static void restore(struct typed_event *event, struct arena *arena)
{
    const struct db_value *row = event->rows->values;
    struct message *message = &event->message;
    struct diag diag;

    message->type = text_of(event->type->name);
    message->sequence = MESSAGE_NO_SEQUENCE;
    if (event->rows->count == 0) {
        event->error = "the event is not in its table";
        return;
    }
    message->key = text_or_none(&row[TYPED_KEY]);
    message->metadata = text_or_none(&row[TYPED_METADATA]);
    message->occurred_at = row[TYPED_OCCURRED_AT].as.integer;
    message->occurred_nanos = (int)row[TYPED_OCCURRED_NANOS].as.integer;
    if (typed_decode(event->type->layout, event->rows, arena, &message->payload,
                     &diag) != STATUS_OK)
        event->error = arena_string(arena, text_of(diag.message));
}

enum status typed_store_load(const struct typed_env *env,
                             struct typed_event *events, size_t count,
                             struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        if (events[i].type == NULL)
            continue;
        if (events[i].rows == NULL)
            status = load_type(env, events + i, count - i, diag);
        if (status == STATUS_OK)
            restore(&events[i], env->arena);
    }
    return status;
}

struct paging {
    struct arena *arena;
    struct typed_page *page;
};

static enum status take_entry(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct paging *p = arg;
    struct typed_page *page = p->page;

    (void)diag;
    page->after = (struct typed_entry){
        db_get_uuid(row, 0), db_get_timestamp(row, 1),
        arena_copy(p->arena, db_get_text(row, 2)), db_get_int64(row, 3)};
    page->ids[page->count] = typed_store_id(p->arena, &page->after.id);
    page->entries[page->count++] = page->after;
    return STATUS_OK;
}

enum status typed_store_page(const struct typed_env *env,
                             const struct event_type *type, int64_t until,
                             struct typed_page *page, struct diag *diag)
{
    const struct db_sql sql = statement(env, SQL_TYPED_PAGE, type->layout, 0);
    const struct db_value params[] = {
        db_timestamp(page->after.stored_at), db_uuid(page->after.id),
        db_timestamp(until), db_integer(SIZE(TYPED_PAGE_ROWS))};
    struct paging paging = {env->arena, page};

    page->count = 0;
    page->entries = arena_alloc(env->arena,
                                SIZE(TYPED_PAGE_ROWS) * sizeof(*page->entries));
    page->ids = arena_alloc(env->arena,
                            SIZE(TYPED_PAGE_ROWS) * sizeof(*page->ids));
    return db_rows_each(env->db, DB_BIND_ALL(&sql, params), take_entry, &paging,
                        diag);
}

/* --- writing -------------------------------------------------------------- */

static void fill_header(struct db_value *row, const struct message *message,
                        int64_t now)
{
    row[TYPED_STORED] = db_timestamp(now);
    row[TYPED_KEY] = db_text_value(message->key);
    row[TYPED_SIZE] = db_integer(
        (int64_t)(message->payload.len + message->metadata.len));
    row[TYPED_METADATA] = db_text_value(message->metadata);
    row[TYPED_OCCURRED_AT] = db_timestamp(message->occurred_at);
    row[TYPED_OCCURRED_NANOS] = db_integer(message->occurred_nanos);
}

static enum status insert_rows(const struct typed_env *env,
                               const struct typed_table *table,
                               const struct typed_rows *rows, struct diag *diag)
{
    struct db_table *target = arena_alloc(env->arena, sizeof(*target));
    struct db_column *columns = arena_alloc(env->arena,
                                            table->ncolumns * sizeof(*columns));

    for (size_t i = 0; i < table->ncolumns; i++) {
        const struct db_shape_column *column = &table->columns[i];

        columns[i] = (struct db_column){stored_name(env, column),
                                        type_of(column->kind),
                                        column->primary ? DB_KEY : DB_SET};
    }
    *target = (struct db_table){typed_store_shape(env, table).name, columns,
                                table->ncolumns, DB_HOST};
    return db_queue_bulk(env->db, DB_INSERT, target, rows->values, rows->count,
                         -1, diag);
}

static void gather(const struct typed_event *event, struct typed_rows *all,
                   struct arena *arena)
{
    const struct typed_layout *layout = event->type->layout;

    for (size_t t = 0; t < layout->ntables; t++) {
        size_t width = layout->tables[t].ncolumns;

        for (size_t i = 0; i < event->rows[t].count; i++) {
            struct db_value *row = typed_rows_add(&all[t], &layout->tables[t],
                                                  arena);

            memcpy(row, event->rows[t].values + i * width,
                   width * sizeof(*row));
            row[TYPED_ID] = db_uuid(event->message.id);
        }
    }
}

enum status typed_store_insert(const struct typed_env *env,
                               const struct typed_event *events, size_t count,
                               int64_t now, struct diag *diag)
{
    struct typed_rows **by_type = arena_alloc_zero(
        env->arena, env->types->count * sizeof(void *));
    enum status status = STATUS_OK;

    for (size_t i = 0; i < count; i++) {
        struct typed_rows **all;

        if (events[i].repeated)
            continue;
        all = &by_type[events[i].type->index];
        if (*all == NULL)
            *all = typed_rows_new(events[i].type->layout, env->arena);
        /* Distinct times keep the batch's order for a replay. */
        fill_header(events[i].rows->values, &events[i].message,
                    now + (int64_t)i);
        gather(&events[i], *all, env->arena);
    }
    for (size_t i = 0; i < env->types->count; i++) {
        const struct typed_layout *layout = env->types->items[i].layout;

        for (size_t t = 0; by_type[i] != NULL && t < layout->ntables; t++)
            if (status == STATUS_OK && by_type[i][t].count > 0)
                status = insert_rows(env, &layout->tables[t], &by_type[i][t],
                                     diag);
    }
    return status;
}

enum status typed_store_delete(const struct typed_env *env,
                               const struct event_type *type,
                               const struct text *ids, size_t count,
                               struct diag *diag)
{
    const struct db_value param = db_texts(ids, count);
    enum status status = STATUS_OK;

    for (size_t t = 0;
         status == STATUS_OK && count > 0 && t < type->layout->ntables; t++) {
        const struct db_sql sql = statement(env, SQL_TYPED_DELETE, type->layout,
                                            t);

        status = db_execute(env->db, DB_BIND(&sql, param), NULL, diag);
    }
    return status;
}
