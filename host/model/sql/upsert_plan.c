#include "model/sql/upsert_plan.h"

#include "base/map.h"
#include "base/sizes.h"
#include "driver/db/driver_bulk.h"
#include "driver/db/shape.h"
#include "model/sql/upsert_value.h"

#include <stdlib.h>
#include <strings.h>

#define NONE SIZE_MAX

struct target {
    struct target *next;
    const char *name;
    const struct traits *traits;
    const struct form *latest; /* form of the previous call */
    size_t first_open;         /* earlier statements take no more rows */
    size_t newest;             /* index of the table's last statement */
    struct map rows;           /* key identity -> the key's last row */
};

/* A shape together with the traits of its columns. */
struct form {
    struct form *next;
    const struct db_table *shape;
    struct target *target;
    const struct traits_column **columns;
    size_t nkeys;
    bool partial; /* omits a column that an insert requires */
};

struct row {
    struct db_value *values;
    size_t statement;
    size_t previous; /* row of the same key, or NONE */
};

struct statement {
    const struct form *form;
    struct db_column *columns; /* with the types of its values */
    bool update_first;
    bool exact; /* its keys can be compared (upsert_value_identify) */
    int64_t tag;
    size_t count;
    struct db_value *values; /* set when it is queued */
};

struct upsert_plan {
    struct db *db;
    struct arena *arena;
    struct target *targets;
    struct form *forms;
    struct row *rows;
    struct statement *statements;
    size_t nrows, nstatements;
    size_t first_open; /* earlier statements take no more rows, in any table */
    struct buffer key;
};

struct call {
    const struct form *form;
    struct db_value *values;
    int64_t tag;
    bool update_first;
    bool exact;      /* plan->key holds the identity of its key */
    size_t previous; /* last row of the same key, or NONE */
};

static size_t later(size_t a, size_t b)
{
    return a > b ? a : b;
}

struct upsert_plan *upsert_plan_new(struct db *db, struct arena *arena)
{
    struct upsert_plan *plan = arena_alloc(arena, sizeof(*plan));

    *plan = (struct upsert_plan){.db = db, .arena = arena};
    return plan;
}

void upsert_plan_free(struct upsert_plan *plan)
{
    for (struct target *at = plan->targets; at != NULL; at = at->next)
        map_free(&at->rows);
    buffer_free(&plan->key);
}

/* --- tables and columns --------------------------------------------------- */

static enum status target_of(struct upsert_plan *plan, const char *name,
                             struct target **target, struct diag *diag)
{
    for (*target = plan->targets; *target != NULL; *target = (*target)->next)
        if (strcasecmp((*target)->name, name) == 0)
            return STATUS_OK;
    *target = arena_alloc(plan->arena, sizeof(**target));
    **target = (struct target){.next = plan->targets, .name = name};
    plan->targets = *target;
    return traits_of(plan->db, name, &(*target)->traits, diag);
}

static size_t index_of(const struct form *form,
                       const struct traits_column *column)
{
    for (size_t i = 0; i < form->shape->ncolumns; i++)
        if (form->columns[i] == column)
            return i;
    return NONE;
}

static enum status form_of(struct upsert_plan *plan,
                           const struct db_table *shape,
                           const struct form **found, struct diag *diag)
{
    const struct traits *traits;
    struct form *form;
    enum status status;

    for (*found = plan->forms; *found != NULL; *found = (*found)->next)
        if ((*found)->shape == shape)
            return STATUS_OK;
    form = arena_alloc(plan->arena, sizeof(*form));
    *form = (struct form){.next = plan->forms, .shape = shape};
    status = target_of(plan, shape->name, &form->target, diag);
    if (status != STATUS_OK)
        return status;
    traits = form->target->traits;
    form->columns = arena_alloc(plan->arena, shape->ncolumns * sizeof(void *));
    for (size_t i = 0; i < shape->ncolumns; i++) {
        form->columns[i] = traits_column(traits, shape->columns[i].name);
        form->nkeys += shape->columns[i].role == DB_KEY;
    }
    for (size_t i = 0; i < traits->ncolumns; i++)
        form->partial |= traits->columns[i].required &&
                         index_of(form, &traits->columns[i]) == NONE;
    *found = plan->forms = form;
    return STATUS_OK;
}

static bool same_keys(const struct form *a, const struct form *b)
{
    return a == b ||
           (a->nkeys == b->nkeys &&
            memcmp(a->columns, b->columns, a->nkeys * sizeof(void *)) == 0);
}

/* Whether to try an UPDATE first. A native upsert validates the row to insert
 * even if the key exists. */
static bool needs_update_first(const struct call *call)
{
    const struct form *form = call->form;
    bool needs = form->partial || form->target->traits->checked;

    for (size_t i = 0; i < form->shape->ncolumns; i++) {
        const struct db_value *value = &call->values[i];

        /* WHERE could compare the key as a number and match other rows */
        if (i < form->nkeys && form->columns[i]->kind == TRAITS_TEXT &&
            (value->type == DB_DOUBLE || value->type == DB_BOOL))
            return false;
        needs |= form->shape->columns[i].role == DB_ADD &&
                 form->columns[i]->kind == TRAITS_UNSIGNED &&
                 !upsert_value_fits(form->columns[i], value);
    }
    return needs;
}

/* Whether the call can join the statement. The value types must match, because
 * all values of a column are sent as one type and would otherwise be
 * converted. */
static bool takes(const struct statement *statement, const struct call *call)
{
    if (statement->form != call->form || statement->exact != call->exact ||
        statement->update_first != call->update_first)
        return false;
    for (size_t i = 0; i < call->form->shape->ncolumns; i++) {
        enum db_type has = statement->columns[i].type;
        enum db_type type = call->values[i].type;

        if (type != has && type != DB_NULL && has != DB_NULL)
            return false;
    }
    return true;
}

static void note_types(struct statement *statement, const struct call *call)
{
    for (size_t i = 0; i < call->form->shape->ncolumns; i++)
        if (call->values[i].type != DB_NULL)
            statement->columns[i].type = call->values[i].type;
}

/* --- merging into an earlier row ------------------------------------------ */

static bool merge_into(struct row *row, const struct call *call)
{
    const struct form *form = call->form;
    const struct db_table *shape = form->shape;
    struct db_value sum;

    for (size_t i = form->nkeys; i < shape->ncolumns; i++) {
        const struct db_value *old = &row->values[i], *next = &call->values[i];

        if (shape->columns[i].role == DB_ADD
                ? !upsert_value_sum(form->columns[i], old, next, &sum)
                : !upsert_value_replaceable(form->columns[i], old, next))
            return false;
    }
    for (size_t i = form->nkeys; i < shape->ncolumns; i++) {
        sum = call->values[i];
        if (shape->columns[i].role == DB_ADD)
            (void)upsert_value_sum(form->columns[i], &row->values[i],
                                   &call->values[i], &sum);
        row->values[i] = sum;
    }
    return true;
}

static bool commutes(const struct form *other, const struct row *row,
                     const struct call *call)
{
    const struct form *form = call->form;
    struct db_value sum;

    for (size_t i = form->nkeys; i < form->shape->ncolumns; i++) {
        size_t at = index_of(other, form->columns[i]);

        if (at != NONE && (form->shape->columns[i].role != DB_ADD ||
                           other->shape->columns[at].role != DB_ADD ||
                           !upsert_value_sum(form->columns[i], &row->values[at],
                                             &call->values[i], &sum)))
            return false;
    }
    return true;
}

static bool merge(struct upsert_plan *plan, const struct call *call)
{
    const struct target *target = call->form->target;
    size_t at = call->previous;

    /* constraints and triggers must see every intermediate value */
    if (target->traits->checked || target->traits->reach != TRAITS_ROW)
        return false;
    for (size_t n = 0; at != NONE && n < SIZE(UPSERT_ROWS_SEARCHED); n++) {
        struct row *row = &plan->rows[at];
        struct statement *statement = &plan->statements[row->statement];

        if (row->statement < later(plan->first_open, target->first_open))
            return false;
        if (takes(statement, call) && merge_into(row, call)) {
            note_types(statement, call);
            return true;
        }
        if (!commutes(statement->form, row, call))
            return false;
        at = row->previous;
    }
    return false;
}

/* --- adding a row to a statement ------------------------------------------ */

/* Returns the index of the first statement that the call may join. */
static size_t earliest(const struct upsert_plan *plan, const struct call *call)
{
    const struct target *target = call->form->target;
    enum traits_reach reach = target->traits->reach;
    bool sequential = target->traits->sequential && !call->update_first;
    size_t from = later(plan->first_open, target->first_open);

    if (!sequential && (!call->exact || reach == TRAITS_ANYTHING ||
                        (call->update_first && reach != TRAITS_ROW)))
        return plan->nstatements;
    if (reach >= TRAITS_TABLES && plan->nstatements > 0)
        from = later(from, plan->nstatements - 1);
    if (reach == TRAITS_TABLE || !call->exact)
        from = later(from, target->newest);
    if (call->previous != NONE)
        from = later(from, plan->rows[call->previous].statement + !sequential);
    return from;
}

static size_t statement_for(struct upsert_plan *plan, const struct call *call)
{
    const struct db_table *shape = call->form->shape;
    size_t size = shape->ncolumns * sizeof(*shape->columns);
    size_t from = earliest(plan, call);

    if (plan->nstatements > from + SIZE(UPSERT_STATEMENTS_SEARCHED))
        from = plan->nstatements - SIZE(UPSERT_STATEMENTS_SEARCHED);
    for (size_t i = from; i < plan->nstatements; i++)
        if (takes(&plan->statements[i], call))
            return i;
    plan->statements = arena_grow(plan->arena, plan->statements,
                                  plan->nstatements, sizeof(*plan->statements));
    plan->statements[plan->nstatements] = (struct statement){
        .form = call->form,
        .columns = memcpy(arena_alloc(plan->arena, size), shape->columns, size),
        .update_first = call->update_first,
        .exact = call->exact,
        .tag = call->tag,
    };
    return plan->nstatements++;
}

static void add_row(struct upsert_plan *plan, const struct call *call)
{
    struct target *target = call->form->target;
    size_t at = statement_for(plan, call);
    struct text key = buffer_text(&plan->key);
    bool added;

    note_types(&plan->statements[at], call);
    plan->statements[at].count++;
    target->newest = later(target->newest, at);
    if (target->traits->reach >= TRAITS_TABLES)
        plan->first_open = at;
    if (!call->exact) /* key may match any row: later calls must follow */
        target->first_open = at;
    else if (call->previous != NONE)
        map_set(&target->rows, key, (int64_t)plan->nrows);
    else
        (void)map_put(&target->rows, arena_copy(plan->arena, key),
                      (int64_t)plan->nrows, &added);
    plan->rows = arena_grow(plan->arena, plan->rows, plan->nrows,
                            sizeof(*plan->rows));
    plan->rows[plan->nrows++] = (struct row){call->values, at, call->previous};
}

static void identify(struct upsert_plan *plan, struct call *call)
{
    const struct form *form = call->form;
    struct target *target = form->target;
    int64_t row = MAP_ABSENT;

    /* identities of different key columns cannot be compared */
    if (target->latest != NULL && !same_keys(target->latest, form))
        target->first_open = plan->nstatements;
    target->latest = form;
    buffer_clear(&plan->key);
    call->exact = true;
    for (size_t i = 0; call->exact && i < form->nkeys; i++)
        call->exact = upsert_value_identify(form->columns[i], &call->values[i],
                                            &plan->key);
    if (call->exact)
        row = map_get(&target->rows, buffer_text(&plan->key));
    call->previous = row == MAP_ABSENT ? NONE : (size_t)row;
}

static bool loses_time(const struct call *call, size_t i)
{
    return i < call->form->nkeys && call->form->target->traits->keeps_times &&
           call->form->columns[i]->kind == TRAITS_DATE &&
           upsert_value_has_time(&call->values[i]);
}

/* Whether a row has the key with its time, as from ctx:execute or an earlier
 * release. The date alone would add a second row for that key. */
static enum status find_timed_row(struct upsert_plan *plan,
                                  const struct call *call, bool *found,
                                  struct diag *diag)
{
    const struct db_table *shape = call->form->shape;
    struct buffer text = BUFFER_EMPTY;
    struct db_sql sql;
    int64_t one;
    enum status status;

    buffer_append_string(&text, "SELECT 1 FROM ");
    db_print_name(plan->db, shape->name, &text);
    for (size_t i = 0; i < call->form->nkeys; i++) {
        buffer_append_string(&text, i == 0 ? " WHERE " : " AND ");
        db_print_name(plan->db, shape->columns[i].name, &text);
        buffer_append_string(&text, " = ?");
    }
    sql = db_sql_make(buffer_text(&text), DB_SCRIPT_READ);
    status = db_query_int64(plan->db,
                            DB_BIND_N(&sql, call->values, call->form->nkeys),
                            &one, found, diag);
    buffer_free(&text);
    return status;
}

static enum status convert(struct upsert_plan *plan, struct call *call,
                           struct diag *diag)
{
    bool timed = false, keeps = false;
    enum status status;

    for (size_t i = 0; i < call->form->nkeys; i++)
        timed |= loses_time(call, i);
    status = timed ? find_timed_row(plan, call, &keeps, diag) : STATUS_OK;
    for (size_t i = 0; i < call->form->shape->ncolumns; i++)
        if (!keeps || !loses_time(call, i))
            upsert_value_convert(call->form->columns[i], &call->values[i],
                                 plan->arena);
    return status;
}

enum status upsert_plan_add(struct upsert_plan *plan,
                            const struct db_table *shape,
                            struct db_value *values, int64_t tag,
                            struct diag *diag)
{
    struct call call = {.values = values, .tag = tag};
    enum status status = form_of(plan, shape, &call.form, diag);

    if (status == STATUS_OK)
        status = convert(plan, &call, diag);
    if (status != STATUS_OK)
        return status;
    call.update_first = needs_update_first(&call);
    identify(plan, &call);
    if (!merge(plan, &call))
        add_row(plan, &call);
    return STATUS_OK;
}

/* --- queueing ------------------------------------------------------------- */

static void copy_row(struct upsert_plan *plan, const struct row *row)
{
    struct statement *statement = &plan->statements[row->statement];
    size_t width = statement->form->shape->ncolumns;
    struct db_value *to;

    if (statement->values == NULL) {
        statement->values = arena_alloc(plan->arena,
                                        statement->count * width * sizeof(*to));
        statement->count = 0;
    }
    to = statement->values + statement->count++ * width;
    memcpy(to, row->values, width * sizeof(*to));
    /* the server must not add to a decimal in floating point */
    for (size_t i = 0; i < width; i++) {
        char digits[DRIVER_BULK_NUMBER_SIZE];

        if (to[i].type != DB_DOUBLE ||
            statement->form->columns[i]->kind != TRAITS_DECIMAL)
            continue;
        driver_bulk_number(to[i].as.number, digits);
        to[i] = db_decimal(arena_copy(plan->arena, text_of(digits)));
        statement->columns[i].type = DB_DECIMAL;
    }
}

static int by_first_key(const void *left, const void *right)
{
    const struct db_value *a = left, *b = right;

    if (a->type == DB_TEXT)
        return text_compare(a->as.text, b->as.text);
    return (a->as.integer > b->as.integer) - (a->as.integer < b->as.integer);
}

/* Rows in key order reuse the index pages that the database just visited. Only
 * a sequential statement can contain a key twice. */
static void sort_rows(const struct statement *statement)
{
    const struct form *form = statement->form;
    const struct traits *traits = form->target->traits;
    enum db_type type = statement->columns[0].type;

    if (statement->count >= SIZE(UPSERT_ROWS_SORTED) &&
        traits->reach == TRAITS_ROW && !traits->sequential &&
        (type == DB_TEXT || type == DB_INT64))
        qsort(statement->values, statement->count,
              form->shape->ncolumns * sizeof(*statement->values), by_first_key);
}

enum status upsert_plan_queue(struct upsert_plan *plan, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; i < plan->nrows; i++)
        copy_row(plan, &plan->rows[i]);
    for (size_t i = 0; status == STATUS_OK && i < plan->nstatements; i++) {
        const struct statement *statement = &plan->statements[i];
        struct db_table *table = arena_alloc(plan->arena, sizeof(*table));

        sort_rows(statement);
        *table = *statement->form->shape;
        table->columns = statement->columns;
        status = db_queue_bulk(
            plan->db, statement->update_first ? DB_MERGE : DB_UPSERT, table,
            statement->values, statement->count, statement->tag, diag);
    }
    return status;
}
