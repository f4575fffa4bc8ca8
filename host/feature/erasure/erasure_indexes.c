#include "feature/erasure/erasure_indexes.h"

#include "app/typed_events.h"
#include "driver/db/shape.h"
#include "model/typed/typed_store.h"
#include "sql_statements.h"
#include "store/schema/generated_ddl.h"

struct index {
    const char *table, *column;
    struct text quoted[3]; /* the names of the index, table and column */
    bool is_text, has_table;
};

struct review {
    struct application *app;
    struct db *db;
    struct buffer *out;
    /* Receives each missing index. */
    enum status (*fn)(struct review *, const struct index *, struct diag *);
    struct arena arena;
};

static const struct db_shape_column EVENT_TYPE = {.name = "event_type",
                                                  .kind = DB_KIND_TEXT};

static bool reads_captured(const struct script *script)
{
    const struct event_types *types = script_event_types(script);

    for (size_t i = 0; i < types->count; i++)
        if (types->items[i].personal != NULL && types->items[i].layout == NULL)
            return true;
    return false;
}

const struct typed_node *erasure_indexes_subject(const struct event_type *type)
{
    const struct typed_node *member = type->layout->fields;

    while (!text_equal(text_of(member->field->name), type->personal->member))
        member++; /* the declaration has checked that the field exists */
    return member;
}

/* Returns NULL if the type needs no index. Only the usual types of ids get
 * one. */
static const struct db_shape_column *
subject_column(const struct event_types *types, const struct event_type *type)
{
    const struct typed_node *member;

    if (type->personal == NULL || type->layout == NULL ||
        type->personal->subject.data == NULL || !typed_is_stored(types, type))
        return NULL;
    member = erasure_indexes_subject(type);
    if (member->field->type != FIELD_TEXT &&
        member->field->type != FIELD_ENUM &&
        member->field->type != FIELD_INTEGER &&
        member->field->type != FIELD_UUID)
        return NULL;
    return &type->layout->tables->columns[member->column];
}

static enum status review_column(struct review *r, const char *table,
                                 const struct db_shape_column *column,
                                 const char *suffix, struct diag *diag)
{
    struct index index = {.table = table,
                          .column = column->name,
                          .is_text = column->kind == DB_KIND_DOCUMENT};
    const char *names[] = {NULL, table, column->name};
    struct buffer name = BUFFER_EMPTY;
    const struct db_shape_column *found = NULL;
    struct db_shape shape;
    enum status status = db_describe_table(r->db, table, &r->arena, &shape,
                                           &index.has_table, diag);

    if (status == STATUS_OK && index.has_table)
        found = db_shape_find(&shape, column->name);
    if (status != STATUS_OK || (found != NULL && found->indexed))
        return status;
    buffer_printf(&name, "%s_%s", table, suffix);
    names[0] = typed_layout_name(&r->arena, "idx_", name.data);
    for (size_t i = 0; i < 3; i++) {
        buffer_clear(&name);
        db_print_name(r->db, names[i], &name);
        index.quoted[i] = arena_copy(&r->arena, buffer_text(&name));
    }
    buffer_free(&name);
    return r->fn(r, &index, diag);
}

static enum status each_missing(struct review *r, bool captured,
                                struct diag *diag)
{
    const struct typed_env env = typed_events_env(r->app, r->app->script,
                                                  &r->arena);
    enum status status = STATUS_OK;

    if (captured && reads_captured(r->app->script))
        status = review_column(r, env.names->table[TABLE_CAPTURE], &EVENT_TYPE,
                               "type", diag);
    for (size_t i = 0; status == STATUS_OK && i < env.types->count; i++) {
        const struct event_type *type = &env.types->items[i];
        const struct db_shape_column *column = subject_column(env.types, type);

        if (column != NULL)
            status = review_column(
                r, typed_store_shape(&env, type->layout->tables).name, column,
                column->name, diag);
    }
    arena_free(&r->arena);
    return status;
}

static enum status generate(struct review *r, const struct index *index,
                            bool online, struct generated_ddl *ddl,
                            struct diag *diag)
{
    const struct db_sql query = db_sql_make(
        catalog_raw(db_dialect(r->db), SQL_ERASURE_INDEX_CREATE), DB_HOST);

    return generated_ddl_read(r->db,
                              DB_BIND(&query, db_text_value(index->quoted[0]),
                                      db_text_value(index->quoted[1]),
                                      db_text_value(index->quoted[2]),
                                      db_boolean(index->is_text),
                                      db_boolean(online)),
                              ddl, diag);
}

static enum status create(struct review *r, const struct index *index,
                          struct diag *diag)
{
    struct generated_ddl ddl = {.count = 0};
    enum status status;

    if (!index->has_table)
        return STATUS_OK;
    status = generate(r, index, true, &ddl, diag);
    /* db_script would open a transaction, which blocks writers. */
    for (size_t i = 0; status == STATUS_OK && i < ddl.count; i++) {
        struct db_sql sql = db_sql_make(text_of(ddl.lines[i]), DB_HOST);

        sql.alone = true;
        status = db_execute(r->db, DB_BIND(&sql), NULL, diag);
    }
    arena_free(&ddl.arena);
    if (status != STATUS_OK)
        return diag_wrap(diag, "cannot index %s in %s", index->column,
                         index->table);
    if (r->out != NULL)
        buffer_printf(r->out, "created an index on %s in %s\n", index->column,
                      index->table);
    return STATUS_OK;
}

static enum status refuse(struct review *r, const struct index *index,
                          struct diag *diag)
{
    (void)r;
    return index->has_table
               ? diag_set(diag, STATUS_CONFIG, "%s has no index on %s",
                          index->table, index->column)
               : STATUS_OK;
}

static enum status print(struct review *r, const struct index *index,
                         struct diag *diag)
{
    struct generated_ddl ddl = {.count = 0};
    /* Migration tools run their scripts in a transaction. */
    enum status status = generate(r, index, false, &ddl, diag);

    for (size_t i = 0; i < ddl.count; i++)
        buffer_printf(r->out, "%s;\n", ddl.lines[i]);
    arena_free(&ddl.arena);
    return status;
}

enum status erasure_indexes_create(struct application *app, struct db *db,
                                   struct buffer *report, struct diag *diag)
{
    return each_missing(
        &(struct review){.app = app, .db = db, .out = report, .fn = create},
        true, diag);
}

enum status erasure_indexes_try(struct application *app, struct diag *diag)
{
    struct review r = {.app = app,
                       .db = app->db,
                       .fn = app->settings->schema_create ? create : refuse};
    enum status status = each_missing(&r, true, diag);

    if (status == STATUS_OK || status == STATUS_LOST)
        return status;
    log_write(&app->log, LOG_WARN, NULL,
              "%s; erasures scan the table until its owner runs `moontide "
              "schema upgrade`",
              diag->message);
    return STATUS_OK;
}

enum status erasure_indexes_print(const struct application *app,
                                  const char *dialect, struct buffer *out,
                                  struct diag *diag)
{
    enum status status;

    if (!reads_captured(app->script))
        return STATUS_OK;
    buffer_append_string(out, "\n-- changeset moontide:erasure-index\n");
    status = catalog_fill(catalog_raw(dialect, SQL_ERASURE_INDEX_PRINT),
                          app->settings->names.fill, out, diag);
    buffer_append_string(out, ";\n");
    return status;
}

enum status erasure_indexes_migration(struct application *app,
                                      struct buffer *out, struct diag *diag)
{
    return each_missing(
        &(struct review){.app = app, .db = app->db, .out = out, .fn = print},
        false, diag);
}
