#include "feature/erasure/copies/erasure_tables.h"

#include "app/deploy/facts/manifest.h"
#include "app/typed_events.h"
#include "model/outgoing.h"
#include "model/typed/typed_store.h"
#include "sql_statements.h"
#include "store/schema/rights.h"

#include <strings.h>

#define DELETE "delete the row"
#define EXPIRE "an id stays until its row expires or is deleted"

/* The roles are: id, name, key, cause, payload, metadata, number, stream. */
/* clang-format off */
static const struct erasure_layout LAYOUTS[] = {
    {"job-requests", TABLE_JOB_REQUESTS, KIND_WORK,
     {"id", "event_type", NULL, NULL, "payload"}, " options last_error ",
     "retry or delete the request"},
    {"inbox-letters", TABLE_INBOX_PARTS, KIND_WORK,
     {"letter_id", NULL, NULL, NULL, "content"}, "",
     "retry or delete the refused message"},
    {"events", TABLE_EVENT_STORE, KIND_EVENT,
     {"id", "event_type", "aggregate_id", NULL, "payload", "metadata",
      "event_revision", "aggregate_type"}, " aggregate_id ", NULL},
    {"events", TABLE_CAPTURE, KIND_EVENT,
     {"id", "event_type", "message_key", NULL, "payload", "metadata",
      "event_revision"}, " message_key ", NULL},
    {"typed-events", TABLE_COUNT, KIND_TYPED,
     {"event_id", NULL, "event_key", NULL, NULL, "event_metadata"},
     " event_stored event_id event_size occurred_at occurred_at_nanos ", NULL},
    {"typed-events", TABLE_COUNT, KIND_ITEM,
     {"event_id", NULL, NULL, "event_id", NULL, NULL, "event_item"},
     " event_parent event_id event_item ", NULL},
    {"snapshots", TABLE_SNAPSHOTS, KIND_WORK,
     {"id", "aggregate_type", "aggregate_id", NULL, "payload", NULL, NULL,
      "aggregate_type"}, "", DELETE},
    {"read-models", TABLE_COUNT, KIND_MODEL,
     {"message_id", NULL, "read_model_id", NULL, "state"}, " message_id ",
     "erase the events that bring it, and rebuild these keys"},
    {"topics", TABLE_READ_MODEL_RECORDS, KIND_STATE,
     {"id", "topic", "read_model_key", NULL, "payload", "metadata"},
     " read_model_key ",
     "wait for compaction, or delete the messages of these keys"},
    {"sql-projections", TABLE_COUNT, KIND_HANDLER, {NULL}, "",
     "correct it in a handler for " MESSAGE_FORGOTTEN ", or " DELETE},
    {"undelivered", TABLE_UNDELIVERED, KIND_LETTER,
     {"id", NULL, "resolved_key", NULL, "message_copy"},
     " resolved_key failure_reason stack_trace ", "retry or skip the message"},
    {"command-results", TABLE_COMMAND_RESULTS, KIND_WORK,
     {"id", "aggregate_type", "aggregate_id", NULL, "outcome", NULL, NULL,
      "aggregate_type"}, " aggregate_id ", DELETE},
    {"deadlines", TABLE_SAGA_DEADLINES, KIND_SAGA,
     {"id", "saga_type", "saga_id", NULL, "payload_json", "metadata_json"},
     " failure_reason stack_trace ",
     "let the deadline pass, or delete the saga"},
    {"saga-steps", TABLE_SAGA_STEPS, KIND_SAGA,
     {"id", "saga_type", "saga_id", NULL, "message_json"}, " failure_reason ",
     "let the saga continue, or delete it"},
    {"saga-rounds", TABLE_SAGA_ROUNDS, KIND_SAGA,
     {"message_id", NULL, NULL, NULL, "message_json", "metadata_json"},
     " result_json note ", "let the saga continue, or delete it"},
    {"associations", TABLE_SAGA_ASSOCIATIONS, KIND_SAGA,
     {NULL, "saga_type", "saga_id"}, " value ", "delete the saga"},
    {"sagas", TABLE_SAGA_INSTANCES, KIND_SAGA,
     {"id", "saga_type", "saga_id", NULL, "state_json"}, " saga_id ",
     "let an active saga complete, or " DELETE},
    {"delayed-messages", TABLE_OUTBOX_DELAYS, KIND_WORK,
     {"id", "outbox_route", "ordering_key", "causation_id", "payload",
      "metadata"}, " ordering_key ", DELETE},
    {"outbox", TABLE_OUTBOX, KIND_WORK,
     {"id", "outbox_route", "ordering_key", "causation_id", "payload",
      "metadata"}, " ordering_key last_error ", DELETE},
    {"jobs", TABLE_JOBS, KIND_WORK,
     {"id", "listener", "ordering_key", "event_id"},
     " ordering_key last_error unique_text gave_up errors stack_trace ",
     "delete the job"},
    {"ids", TABLE_INBOX, KIND_WORK, {"id", "inbox_name"}, " message_id ",
     EXPIRE},
    {"ids", TABLE_SKIPPED, KIND_WORK, {"id", "source_name", "resolved_key"},
     " resolved_key ", EXPIRE},
    {"ids", TABLE_REPLAY_SKIPS, KIND_WORK,
     {"message_id", "projection", "resolved_key"}, " resolved_key ",
     "rebuild the projection with --replay-skipped, or " DELETE},
};
/* clang-format on */

/* The tables whose rows have a role in the rows that they refer to. */
static const struct parent {
    enum table_id child, table;
    const char *reference, *key;
    enum erasure_role role;
    const char *column;
} PARENTS[] = {
    {TABLE_INBOX_PARTS, TABLE_INBOX_LETTERS, "letter_id", "id", ROLE_NAME,
     "inbox_name"},
    {TABLE_UNDELIVERED, TABLE_CONSUMERS, "consumer_id", "id", ROLE_NAME,
     "consumer_name"},
    {TABLE_SAGA_ROUNDS, TABLE_SAGA_STEPS, "instance_id", "instance_id",
     ROLE_NAME, "saga_type"},
    {TABLE_SAGA_ROUNDS, TABLE_SAGA_STEPS, "instance_id", "instance_id",
     ROLE_KEY, "saga_id"},
};

#define PARENTS_END (PARENTS + sizeof(PARENTS) / sizeof(*PARENTS))

struct listing {
    struct erasure_work *work;
    struct erasure_tables *tables;
    const struct erasure_layout *layout;
    bool shares; /* applications with other prefixes use the schema */
};

static bool is_listed(const char *list, const char *name)
{
    const size_t len = strlen(name);

    for (const char *at = list; (at = strchr(at, ' ')) != NULL; at++)
        if (strncasecmp(at + 1, name, len) == 0 && at[1 + len] == ' ')
            return true;
    return false;
}

static void add_column(struct erasure_table *t,
                       const struct db_shape_column *shape,
                       const struct db_shape *declared)
{
    const struct erasure_layout *layout = t->layout;
    struct erasure_column column = {
        *shape,
        is_listed(layout->columns, shape->name) != (layout->kind >= KIND_MODEL),
        declared == NULL || db_shape_find(declared, shape->name) != NULL};
    bool used = column.searched;

    for (size_t r = 0; r < ROLE_COUNT; r++) {
        if (layout->roles[r] == NULL ||
            strcasecmp(layout->roles[r], shape->name) != 0)
            continue;
        t->roles[r] = (int)t->ncolumns;
        used = true;
        column.searched |= r == ROLE_PAYLOAD || r == ROLE_METADATA;
        column.declared |= r == ROLE_KEY || t->owner != NULL;
    }
    /* A handler's row is known by its primary key, or its first column. */
    if (layout->kind == KIND_HANDLER && shape->kind != DB_KIND_BOOLEAN &&
        (t->ncolumns == 0 ||
         (shape->primary && !t->columns[t->roles[ROLE_KEY]].shape.primary)))
        t->roles[ROLE_KEY] = (int)t->ncolumns;
    if (used && shape->kind != DB_KIND_BOOLEAN)
        t->columns[t->ncolumns++] = column;
}

static bool is_hosts(const struct names *names, const char *name)
{
    for (size_t i = 0; i < names_tables(names); i++) {
        enum table_id like;
        const char *table = names_table(names, i, &like);

        if (table != NULL && strcasecmp(table, name) == 0)
            return true;
    }
    return false;
}

/* `declared` has the columns in use, or is NULL if all are. */
static enum status add(struct listing *l, struct erasure_table t,
                       const struct db_shape *declared, struct diag *diag)
{
    const struct names *names = &l->work->app->settings->names;
    struct erasure_tables *tables = l->tables;
    struct arena *arena = &l->work->arena;
    struct db_shape shape;
    bool exists = false;
    enum status status;

    for (size_t i = 0; i < tables->count; i++)
        if (strcasecmp(tables->items[i].name, t.name) == 0)
            return STATUS_OK;
    status = db_describe_table(l->work->app->db, t.name, arena, &shape, &exists,
                               diag);
    /* MariaDB hides a table on which the user has no privilege. */
    if (status == STATUS_OK && !exists && is_hosts(names, t.name))
        return diag_set(diag, STATUS_REFUSED,
                        "table %s is missing or hidden from the database "
                        "user; grant the privileges of an eraser",
                        t.name);
    if (status != STATUS_OK || !exists)
        return status;
    t.layout = l->layout;
    t.columns = arena_alloc(arena, shape.ncolumns * sizeof(*t.columns) + 1);
    memset(t.roles, -1, sizeof(t.roles));
    for (size_t i = 0; i < shape.ncolumns; i++)
        add_column(&t, &shape.columns[i], declared);
    for (size_t r = 0; r < ROLE_COUNT; r++)
        if (t.ncolumns == 0 || (t.layout->roles[r] != NULL && t.roles[r] < 0))
            return STATUS_OK; /* it only resembles such a table */
    t.readable = is_hosts(names, t.name);
    if (!t.readable)
        status = rights_held(l->work->app->db, t.name, RIGHT_SELECT,
                             &t.readable, diag);
    tables->items = arena_grow(arena, tables->items, tables->count, sizeof(t));
    tables->items[tables->count++] = t;
    return status;
}

static enum status add_hosts(struct listing *l, struct diag *diag)
{
    const struct names *names = &l->work->app->settings->names;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < names_tables(names); i++) {
        enum table_id like;
        const char *name = names_table(names, i, &like);

        if (name != NULL && like == l->layout->table)
            status = add(l, (struct erasure_table){.name = name}, NULL, diag);
    }
    return status;
}

static enum status add_declaration(struct listing *l,
                                   const struct declaration *d,
                                   struct diag *diag)
{
    struct erasure_work *work = l->work;
    struct erasure_table t = {
        .name = d->table,
        .owner = d->name,
        .cleans = declaration_reads(d, TEXT_LITERAL(MESSAGE_FORGOTTEN))};
    enum status status = STATUS_OK;

    if (l->layout->kind == KIND_MODEL && d->kind == DECLARATION_PROJECTION &&
        !erasure_work_has_name(&work->kept, d->table)) {
        struct db_shape_column *columns = arena_alloc_zero(
            &work->arena, (d->nfields + 1) * sizeof(*columns));

        for (size_t f = 0; f < d->nfields; f++)
            columns[f].name = d->fields[f].name;
        return add(l, t, &(struct db_shape){d->table, columns, d->nfields},
                   diag);
    }
    if (l->layout->kind != KIND_HANDLER)
        return STATUS_OK;
    for (size_t i = 0; status == STATUS_OK && i < d->ntables; i++) {
        t.name = d->tables[i];
        status = add(l, t, NULL, diag);
    }
    for (size_t i = 0; i < d->nqualified_tables; i++)
        erasure_work_add_name(work, &l->tables->qualified,
                              text_of(d->qualified_tables[i]));
    return status;
}

static enum status add_declared(struct listing *l, struct diag *diag)
{
    struct application *app = l->work->app;
    const struct typed_env env = typed_events_env(app, app->script,
                                                  &l->work->arena);
    const enum erasure_kind kind = l->layout->kind;
    size_t count;
    const struct declaration *list = script_declarations(app->script, &count);
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        status = add_declaration(l, &list[i], diag);
    for (size_t i = 0; status == STATUS_OK && i < env.types->nlisteners; i++)
        status = add_declaration(l, &env.types->listeners[i], diag);
    for (size_t i = 0; i < env.types->count; i++) {
        const struct event_type *type = &env.types->items[i];

        for (size_t t = 0; type->layout != NULL && t < type->layout->ntables;
             t++) {
            const struct db_shape shape = typed_store_shape(
                &env, &type->layout->tables[t]);

            if (status == STATUS_OK &&
                kind == (t == 0 ? KIND_TYPED : KIND_ITEM))
                status = add(l,
                             (struct erasure_table){.name = shape.name,
                                                    .owner = type->name,
                                                    .type = type},
                             &shape, diag);
        }
    }
    return status;
}

/* The manifest keeps the tables of `tables` files that are gone. */
static enum status add_recorded(struct listing *l, struct diag *diag)
{
    struct application *app = l->work->app;
    struct manifest stored = {.count = 0};
    const size_t len = strlen(MANIFEST_TABLE);
    const struct state_table state = state_table_of(app->db,
                                                    &app->settings->names);
    enum status status = manifest_read(&state, &l->work->arena, &stored, diag);

    for (size_t i = 0; status == STATUS_OK && i < stored.count; i++)
        if (strncmp(stored.entries[i].key, MANIFEST_TABLE, len) == 0)
            status = add(
                l, (struct erasure_table){.name = stored.entries[i].key + len},
                &(struct db_shape){.ncolumns = 0}, diag);
    return status;
}

/* Each kind has a column by which the catalog finds its tables. */
static enum status add_retired(struct listing *l, struct diag *diag)
{
    struct erasure_work *work = l->work;
    const enum erasure_kind kind = l->layout->kind;
    struct erasure_names found = {.count = 0};
    enum status status = erasure_work_names(work, SQL_ERASURE_TABLES,
                                            kind == KIND_MODEL ? "read_model_id"
                                            : kind == KIND_TYPED
                                                ? "event_stored"
                                            : kind == KIND_ITEM ? "event_parent"
                                                                : "state_json",
                                            &found, diag);

    for (size_t i = 0; status == STATUS_OK && i < found.count; i++)
        if (!is_hosts(&work->app->settings->names, found.items[i]))
            status = add(l,
                         (struct erasure_table){
                             .name = found.items[i],
                             .alien = l->shares &&
                                      !erasure_work_has_name(&work->kept,
                                                             found.items[i])},
                         &(struct db_shape){.ncolumns = 0}, diag);
    return status;
}

enum status erasure_tables_list(struct erasure_work *work, bool hosts,
                                struct erasure_tables *tables,
                                struct diag *diag)
{
    struct listing l = {work, tables, NULL, false};
    struct erasure_names installations;
    /* Each application has one table of consumers, which has this column. */
    enum status status = erasure_work_names(
        work, SQL_ERASURE_TABLES, "halt_reason", &installations, diag);

    *tables = (struct erasure_tables){.count = 0};
    l.shares = installations.count > 1;
    for (size_t i = 0; i < sizeof(LAYOUTS) / sizeof(LAYOUTS[0]); i++) {
        const bool declared = LAYOUTS[i].table == TABLE_COUNT;

        l.layout = &LAYOUTS[i];
        if (status == STATUS_OK && (declared || hosts))
            status = (declared ? add_declared : add_hosts)(&l, diag);
        if (status == STATUS_OK &&
            (declared || LAYOUTS[i].table == TABLE_SAGA_INSTANCES))
            status = (LAYOUTS[i].kind == KIND_HANDLER ? add_recorded
                                                      : add_retired)(&l, diag);
    }
    return status;
}

enum status erasure_tables_omitted(struct erasure_work *work,
                                   const struct erasure_tables *tables,
                                   struct erasure_names *omitted,
                                   struct diag *diag)
{
    struct erasure_names all;
    const enum status status = erasure_work_names(work, SQL_ERASURE_ALL_TABLES,
                                                  NULL, &all, diag);

    *omitted = (struct erasure_names){.count = 0};
    for (size_t i = 0; i < all.count; i++) {
        bool covered = is_hosts(&work->app->settings->names, all.items[i]) ||
                       db_is_lock_table(all.items[i]);

        for (size_t t = 0; t < tables->count; t++)
            if (strcasecmp(tables->items[t].name, all.items[i]) == 0)
                covered = tables->items[t].readable;
        if (!covered)
            erasure_work_add_name(work, omitted, text_of(all.items[i]));
    }
    for (size_t i = 0; i < tables->qualified.count; i++)
        if (!erasure_work_has_name(omitted, tables->qualified.items[i]))
            erasure_work_add_name(work, omitted,
                                  text_of(tables->qualified.items[i]));
    return status;
}

/* --- reading -------------------------------------------------------------- */

struct reading {
    const struct erasure_work *work;
    struct erasure_row row;
    erasure_row_fn fn;
    void *arg;
};

static enum status take_row(void *arg, struct db_rows *cells, struct diag *diag)
{
    struct reading *r = arg;
    const struct erasure_table *t = r->row.table;
    const enum status status = erasure_work_check_stop(r->work, diag);
    size_t column = t->ncolumns;

    for (size_t i = 0; i < t->ncolumns; i++)
        r->row.cells[i] = db_is_null(cells, i) ? TEXT_NONE
                                               : db_get_text(cells, i);
    for (size_t i = 0; i < ROLE_COUNT; i++)
        r->row.roles[i] = t->roles[i] >= 0 ? r->row.cells[t->roles[i]]
                                           : TEXT_NONE;
    for (const struct parent *p = PARENTS; p < PARENTS_END; p++) {
        if (p->child != t->layout->table)
            continue;
        if (!db_is_null(cells, column))
            r->row.roles[p->role] = db_get_text(cells, column);
        column++;
    }
    return status == STATUS_OK ? r->fn(r->arg, &r->row, diag) : status;
}

static void print_cell(struct db *db, const struct db_shape_column *column,
                       struct buffer *out)
{
    const struct text sql = column->kind == DB_KIND_BYTES
                                ? TEXT_LITERAL("SELECT ?1")
                                : catalog_raw(db_dialect(db), SQL_ERASURE_CELL);
    const char *start = sql.data + strlen("SELECT ");
    const char *parameter = memmem(sql.data, sql.len, "?1", 2);

    buffer_append(out, start, (size_t)(parameter - start));
    db_print_name(db, column->name, out);
    buffer_append(out, parameter + 2, (size_t)(text_end(sql) - parameter - 2));
}

enum status erasure_tables_read(struct erasure_work *work,
                                const struct erasure_table *table,
                                const struct uuid *id, erasure_row_fn fn,
                                void *arg, struct diag *diag)
{
    struct db *db = work->app->db;
    struct arena scratch = ARENA_EMPTY;
    struct reading r = {work, {.table = table}, fn, arg};
    const struct db_value param = id != NULL ? db_uuid(*id) : db_null();
    struct buffer text = BUFFER_EMPTY;
    struct db_sql sql;
    enum status status;

    r.row.cells = arena_alloc(&scratch, table->ncolumns * sizeof(struct text));
    for (size_t i = 0; i < table->ncolumns; i++) {
        buffer_append_string(&text, i > 0 ? ", " : "SELECT ");
        print_cell(db, &table->columns[i].shape, &text);
    }
    for (const struct parent *p = PARENTS; p < PARENTS_END; p++)
        if (p->child == table->layout->table)
            buffer_printf(
                &text, ", (SELECT min(p.%s) FROM %s AS p WHERE p.%s = %s.%s)",
                p->column, work->app->settings->names.table[p->table], p->key,
                table->name, p->reference);
    buffer_append_string(&text, " FROM ");
    if (table->layout->table != TABLE_COUNT &&
        is_hosts(&work->app->settings->names, table->name))
        buffer_append_string(&text, table->name);
    else
        db_print_name(db, table->name, &text);
    if (id != NULL) {
        const struct text value = catalog_raw(db_dialect(db), SQL_ERASURE_ID);

        buffer_printf(&text, " WHERE %s = %.*s", table->layout->roles[ROLE_ID],
                      (int)(value.len - strlen("SELECT ")),
                      value.data + strlen("SELECT "));
    }
    sql = db_sql_make(buffer_text(&text), DB_HOST);
    sql.large = id == NULL;
    status = db_rows_each(db, DB_BIND_N(&sql, &param, id != NULL), take_row, &r,
                          diag);
    buffer_free(&text);
    arena_free(&scratch);
    return status;
}

bool erasure_tables_holds(const struct erasure_row *row,
                          const struct erased_values *values)
{
    for (size_t i = 0; i < row->table->ncolumns; i++)
        if (row->table->columns[i].searched &&
            erased_values_any(values, row->cells[i]))
            return true;
    return false;
}

struct text erasure_tables_tag(const struct erasure_row *row,
                               const struct erasure_subject *subject)
{
    const struct erasure_table *t = row->table;

    for (size_t i = 0; t->layout->kind >= KIND_MODEL && i < t->ncolumns; i++)
        if (strcasecmp(t->columns[i].shape.name, subject->tag.data) == 0)
            return row->cells[i];
    return TEXT_NONE;
}

struct text erasure_tables_cause(const struct erasure_row *row,
                                 struct arena *arena)
{
    struct text id;

    if (row->roles[ROLE_CAUSE].data != NULL)
        return row->roles[ROLE_CAUSE];
    id = outgoing_member(arena, row->roles[ROLE_METADATA], "causation_id");
    return id.len == UUID_TEXT_LEN ? id : TEXT_NONE;
}
