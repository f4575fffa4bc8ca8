#include "store/schema/query_table_change.h"

#include "base/memory.h"
#include "sql_statements.h"
#include "store/schema/generated_ddl.h"
#include "store/schema/query_table_fit.h"
#include "store/schema/table_swap.h"

#include <strings.h>

/* A single-column index. */
struct index {
    const char *name, *column;
    bool unique, hosts;
};

struct plan {
    const struct query_table_change *change;
    struct db *db;
    struct arena arena;
    struct db_shape wanted, actual;
    bool exists;
    struct index *indexes;
    size_t nindexes;
    struct db_column_change *changes;
    size_t count;
    struct buffer
        obstacle;         /* why the table cannot be altered; empty if it can */
    struct buffer losses; /* what dropping the table would lose */
};

static enum status take_index(void *arg, struct db_rows *row, struct diag *diag)
{
    struct plan *p = arg;

    (void)diag;
    p->indexes = arena_grow(&p->arena, p->indexes, p->nindexes,
                            sizeof(*p->indexes));
    p->indexes[p->nindexes++] = (struct index){
        arena_string(&p->arena, db_get_text(row, 0)),
        arena_string(&p->arena, db_get_text(row, 1)), db_get_bool(row, 2),
        db_get_bool(row, 3)};
    return STATUS_OK;
}

static enum status read_rows(struct plan *p, enum sql_statement statement,
                             db_row_fn fn, struct diag *diag)
{
    return db_rows_each(p->db, DB_BIND(statement, db_string(p->wanted.name)),
                        fn, p, diag);
}

static enum status plan_open(struct plan *p,
                             const struct query_table_change *change,
                             struct diag *diag)
{
    enum status status;

    *p = (struct plan){.change = change,
                       .db = change->db,
                       .wanted = query_table_shape(change->table)};
    status = db_describe_table(p->db, p->wanted.name, &p->arena, &p->actual,
                               &p->exists, diag);
    if (status != STATUS_OK || !p->exists)
        return status;
    return read_rows(p, SQL_TABLE_INDEXES, take_index, diag);
}

static void plan_close(struct plan *p)
{
    mem_free((void *)p->wanted.columns);
    buffer_free(&p->obstacle);
    buffer_free(&p->losses);
    arena_free(&p->arena);
}

static const struct index *find_index(const struct plan *p, const char *column,
                                      bool hosts)
{
    const struct db_shape_column *actual = db_shape_find(&p->actual, column);

    if (actual != NULL)
        column = db_shape_stored(actual);
    for (const struct index *i = p->indexes; i < p->indexes + p->nindexes; i++)
        if (strcasecmp(i->column, column) == 0 && i->hosts == hosts &&
            (hosts || i->unique))
            return i;
    return NULL;
}

/* --- the values of a column ----------------------------------------------- */

/* The name comes from the catalog, so its case must not be folded. */
static void print_column(const char *name, struct buffer *out)
{
    buffer_append_string(out, "t.\"");
    for (; *name != '\0'; name++)
        buffer_printf(out, "%c%s", *name, *name == '"' ? "\"" : "");
    buffer_append_char(out, '"');
}

static void print_values(const struct plan *p, const char *select,
                         const char *column, struct buffer *out)
{
    buffer_printf(out, "SELECT %s FROM ", select);
    db_print_name(p->db, p->wanted.name, out);
    buffer_append_string(out, " AS t WHERE ");
    print_column(column, out);
    buffer_append_string(out, " IS NOT NULL");
}

struct sample {
    struct buffer member, state;
    bool absent;
};

static enum status take_state(void *arg, struct db_rows *row, struct diag *diag)
{
    struct sample *sample = arg;

    (void)diag;
    buffer_clear(&sample->state);
    buffer_append_text(&sample->state, db_get_text(row, 0));
    sample->absent |= strcasestr(buffer_text(&sample->state).data,
                                 sample->member.data) == NULL;
    return STATUS_OK;
}

/* Whether a user has filled the column. Earlier declarations are not stored, so
 * a prior field is recognized by its column: it has the host's index, or its
 * values repeat a member of the state. */
static enum status has_users_values(const struct plan *p, const char *column,
                                    bool *found, struct diag *diag)
{
    struct sample sample = {.absent = false};
    struct buffer text = BUFFER_EMPTY;
    struct db_sql sql;
    enum status status = STATUS_OK;

    buffer_printf(&sample.member, "\"%s\":", column);
    print_values(p, "state", column, &text);
    buffer_append_string(&text, " LIMIT 100");
    sql = db_sql_make(buffer_text(&text), DB_HOST);
    if (find_index(p, column, true) == NULL &&
        db_shape_find(&p->actual, "state") != NULL)
        status = db_rows_each(p->db, DB_BIND(&sql), take_state, &sample, diag);
    *found = sample.absent;
    buffer_free(&text);
    buffer_free(&sample.member);
    buffer_free(&sample.state);
    return status;
}

static enum status has_duplicates(const struct plan *p, const char *column,
                                  bool *found, struct diag *diag)
{
    struct buffer text = BUFFER_EMPTY;
    struct db_sql sql;
    int64_t count;
    enum status status;

    print_values(p, "count(*)", column, &text);
    buffer_append_string(&text, " GROUP BY ");
    print_column(column, &text);
    buffer_append_string(&text, " HAVING count(*) > 1 LIMIT 1");
    sql = db_sql_make(buffer_text(&text), DB_HOST);
    status = db_query_int64(p->db, DB_BIND(&sql), &count, found, diag);
    buffer_free(&text);
    return status;
}

/* --- planning ------------------------------------------------------------- */

/* Chooses an index name. A renamed column keeps its index, so the usual name
 * may be taken. The alternative name is also recognized as the host's. */
static const char *name_index(struct plan *p,
                              const struct db_column_change *change)
{
    const char *table = p->wanted.name, *column = change->column.name;
    int room = TABLE_NAME_MAX - (int)strlen("idx___99_") - (int)strlen(column);
    struct buffer name = BUFFER_EMPTY;
    const char *result;
    int attempt = 0;

    buffer_printf(&name, "idx_%s_%s", table, column);
    for (size_t i = 0; i < p->nindexes;) {
        const char *taken = p->indexes[i++].name;

        if (strcasecmp(taken, name.data) != 0 || taken == change->drop_index)
            continue;
        buffer_clear(&name);
        buffer_printf(&name, "idx_%.*s__%d_%s", room > 0 ? room : 0, table,
                      attempt++, column);
        i = 0;
    }
    result = arena_string(&p->arena, buffer_text(&name));
    buffer_free(&name);
    return result;
}

static enum status plan_field(struct plan *p,
                              const struct db_shape_column *wanted,
                              struct diag *diag)
{
    const struct db_shape_column *actual = db_shape_find(&p->actual,
                                                         wanted->name);
    const struct index *hosts = find_index(p, wanted->name, true);
    const struct index *unique = find_index(p, wanted->name, false);
    struct db_column_change change = {
        .column = *wanted,
        .add = actual == NULL,
        .retype = actual != NULL &&
                  db_column_fits(p->db, wanted, actual) != NULL,
        .drop_index = hosts != NULL ? hosts->name : NULL,
    };
    bool users = false;
    enum status status = STATUS_OK;

    if (actual != NULL && !change.retype && actual->unique == wanted->unique)
        return STATUS_OK;
    if (unique != NULL && !wanted->unique && p->obstacle.len == 0)
        buffer_printf(&p->obstacle, "index %s makes the field %s unique",
                      unique->name, wanted->name);
    /* The replay writes every value again, and checks that it is unique. */
    if (actual != NULL && !change.retype && wanted->unique)
        status = has_duplicates(p, db_shape_stored(actual), &change.clear,
                                diag);
    if (status == STATUS_OK && actual != NULL &&
        (change.retype || change.clear) && !p->change->force)
        status = has_users_values(p, actual->name, &users, diag);
    if (users)
        return diag_set(
            diag, STATUS_REFUSED,
            "column %s of table %s holds values that are not from the "
            "projection, and does not fit the field; rename the field, or run "
            "`moontide rebuild %s --force` to discard them",
            wanted->name, p->wanted.name, p->change->table->projection);
    if (wanted->unique || (wanted->indexed && !p->change->trial))
        change.add_index = name_index(p, &change);
    p->changes = arena_grow(&p->arena, p->changes, p->count, sizeof(change));
    p->changes[p->count++] = change;
    return status;
}

static void add_loss(struct plan *p, const char *prefix, struct text name)
{
    buffer_printf(&p->losses, "%s%s" TEXT_FORMAT, p->losses.len > 0 ? "; " : "",
                  prefix, TEXT_ARGS(name));
}

static enum status take_object(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct plan *p = arg;
    const char *column = db_is_null(row, 1)
                             ? NULL
                             : arena_string(&p->arena, db_get_text(row, 1));
    struct text object = db_get_text(row, 0);

    (void)diag;
    if (column == NULL)
        add_loss(p, "", object);
    for (size_t i = 0; column != NULL && i < p->count; i++) {
        const struct db_column_change *change = &p->changes[i];
        const struct db_shape_column *old = db_shape_find(&p->actual,
                                                          change->column.name);

        if ((change->retype || change->clear) && p->obstacle.len == 0 &&
            (strcasecmp(old->name, column) == 0 ||
             strcasecmp(db_shape_stored(old), column) == 0))
            buffer_printf(&p->obstacle, TEXT_FORMAT " uses column %s",
                          TEXT_ARGS(object), column);
    }
    return STATUS_OK;
}

static enum status find_users_columns(struct plan *p, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < p->actual.ncolumns; i++) {
        const char *name = p->actual.columns[i].name;
        bool users = false;

        if (db_shape_find(&p->wanted, name) == NULL)
            status = has_users_values(p, name, &users, diag);
        if (users)
            add_loss(p, "column ", text_of(name));
    }
    return status;
}

static enum status make_plan(struct plan *p, struct diag *diag)
{
    const char *unfit = query_table_fit_host_column(p->db, &p->wanted,
                                                    &p->actual);
    enum status status = STATUS_OK;

    if (unfit != NULL)
        buffer_printf(&p->obstacle,
                      "its column %s is not as the host creates it", unfit);
    for (size_t i = QUERY_TABLE_HOST_COLUMNS;
         status == STATUS_OK && i < p->wanted.ncolumns; i++)
        status = plan_field(p, &p->wanted.columns[i], diag);
    return status == STATUS_OK
               ? read_rows(p, SQL_TABLE_OBJECTS, take_object, diag)
               : status;
}

/* --- acting --------------------------------------------------------------- */

/* If the database rejects the alteration, the reason is stored in `obstacle`
 * and the transaction stays usable. */
static enum status alter(struct plan *p, struct diag *diag)
{
    const struct db_alteration alteration = {&p->actual, p->changes, p->count,
                                             p->change->trial};
    bool undoes = (db_abilities(p->db) & DB_CAN_UNDO_DDL) != 0;
    enum status status = undoes ? db_savepoint(p->db, diag) : STATUS_OK;

    if (status == STATUS_OK)
        status = db_alter_table(p->db, &alteration, diag);
    if (status != STATUS_PERMANENT && status != STATUS_UNIQUE)
        return status == STATUS_OK && undoes ? db_release(p->db, diag) : status;
    buffer_append_string(&p->obstacle, diag->message);
    if (undoes)
        return db_rollback_to(p->db, diag);
    db_rollback(p->db);
    return db_begin_schema(p->db, diag);
}

static enum status create(struct plan *p, bool probe, struct diag *diag)
{
    struct db_shape shape = p->wanted;
    enum status status = probe ? table_swap_drop(p->db, DB_PROBE_TABLE, diag)
                               : STATUS_OK;

    shape.name = probe ? DB_PROBE_TABLE : shape.name;
    if (status == STATUS_OK)
        status = db_create_table(p->db, &shape, diag);
    if (status == STATUS_PERMANENT) {
        diag->status = STATUS_REFUSED;
        return diag_wrap(diag, "cannot create table %s", p->wanted.name);
    }
    return status == STATUS_OK && probe
               ? table_swap_drop(p->db, DB_PROBE_TABLE, diag)
               : status;
}

static enum status recreate(struct plan *p, const char **done,
                            struct diag *diag)
{
    const struct query_table_change *change = p->change;
    const struct db_value table = db_string(p->wanted.name);
    bool undoes = (db_abilities(p->db) & DB_CAN_UNDO_DDL) != 0;
    enum status status = p->exists ? find_users_columns(p, diag) : STATUS_OK;

    if (status == STATUS_OK && p->losses.len > 0 && !change->force)
        return diag_set(
            diag, STATUS_REFUSED,
            "table %s cannot be altered: %s. Remove the cause, or run "
            "`moontide "
            "rebuild %s --force`, which recreates the table and drops: %s",
            p->wanted.name, p->obstacle.data, change->table->projection,
            p->losses.data);
    if (status == STATUS_OK && !undoes && (p->exists || change->trial))
        status = create(p, true, diag);
    if (status != STATUS_OK || (change->trial && !undoes))
        return status;
    if (p->exists)
        status = generated_ddl_run(p->db, SQL(TABLE_DROP, table), diag);
    if (status == STATUS_OK && p->exists)
        *done = "recreated";
    if (status == STATUS_OK)
        status = create(p, false, diag);
    if (status == STATUS_OK && !p->exists)
        *done = "created";
    return status;
}

enum status query_table_change(struct query_table_change *change,
                               struct diag *diag)
{
    struct plan p;
    enum status status = plan_open(&p, change, diag);

    change->done = NULL;
    if (status == STATUS_OK && p.exists)
        status = make_plan(&p, diag);
    if (status == STATUS_OK && p.count > 0 && p.obstacle.len == 0)
        status = alter(&p, diag);
    if (status == STATUS_OK && (!p.exists || p.obstacle.len > 0))
        status = recreate(&p, &change->done, diag);
    else if (status == STATUS_OK && p.count > 0)
        change->done = "altered";
    plan_close(&p);
    if (status == STATUS_REFUSED)
        diag_wrap(diag, "projection '%s'", change->table->projection);
    return status;
}

enum status
query_table_change_check_columns(const struct query_table_change *change,
                                 struct diag *diag)
{
    struct plan p;
    enum status status = plan_open(&p, change, diag);

    if (status == STATUS_OK)
        status = find_users_columns(&p, diag);
    if (status == STATUS_OK && p.losses.len > 0)
        status = diag_set(
            diag, STATUS_REFUSED,
            "table %s cannot be replaced without losing values that are not "
            "from the projection (%s); rebuild it in place, or add --force",
            p.wanted.name, p.losses.data);
    plan_close(&p);
    return status;
}
