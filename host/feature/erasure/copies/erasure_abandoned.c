#include "feature/erasure/copies/erasure_abandoned.h"

#include "feature/erasure/copies/erasure_origins.h"
#include "feature/erasure/copies/erasure_owners.h"
#include "feature/erasure/copies/erasure_tables.h"
#include "feature/erasure/erasure_fence.h"
#include "sql_statements.h"
#include "store/schema/rights.h"

#include <stdlib.h>

#define REDACTED TEXT_LITERAL("***")

struct row {
    struct erasure_row read;
    bool own;
};

struct search {
    struct erasure_work *work;
    const struct erasure_table *table;
    bool of_jobs; /* the typed events exist only for their jobs */
    struct row *rows;
    size_t count;
};

/* A fold has shown that no other data of the row has an erased value. */
static bool is_sole(const struct search *s, struct text key)
{
    struct arena scratch = ARENA_EMPTY;
    const int64_t at = map_get(
        &s->work->accounted,
        erasure_work_pair(&scratch, text_of(s->table->owner), key));

    arena_free(&scratch);
    return at != MAP_ABSENT && s->work->judged[at]->count == 0;
}

static enum status take_row(void *arg, const struct erasure_row *read,
                            struct diag *diag)
{
    struct search *s = arg;
    struct erasure_work *work = s->work;
    const struct erasure_table *t = s->table;
    const struct text tag = erasure_tables_tag(read, work->subject);
    const bool typed = t->layout->kind > KIND_MODEL;
    struct arena scratch = ARENA_EMPTY;
    const struct text cause = erasure_tables_cause(read, &scratch);
    const bool outweighed =
        erasure_work_is_number(read->roles[ROLE_KEY]) && cause.data != NULL &&
        erasure_origins_of(work, TEXT_NONE, cause) == 0 &&
        !erasure_origins_has_command(work, cause, read->roles[ROLE_KEY]) &&
        erasure_origins_of_sender(work, read->roles[ROLE_METADATA]).origin == 0;
    struct row row = {*read, event_rewrite_is_subject(work->subject, tag)};

    (void)diag;
    if (tag.data == NULL || erased_values_any(work->values, tag))
        row.own |= (erasure_work_owns(work, read->roles[ROLE_KEY]) &&
                    !outweighed) ||
                   (typed && erasure_work_owns(work, cause)) ||
                   (!typed && is_sole(s, read->roles[ROLE_KEY]));
    row.own |= typed && erasure_work_owns(work, read->roles[ROLE_ID]);
    arena_free(&scratch);
    if (!row.own &&
        !erasure_owners_named(work, read->roles[ROLE_PAYLOAD]).subject)
        return STATUS_OK;
    row.read.cells = arena_alloc(&work->arena,
                                 t->ncolumns * sizeof(struct text));
    for (size_t i = 0; i < t->ncolumns; i++)
        row.read.cells[i] = arena_copy(&work->arena, read->cells[i]);
    for (size_t i = 0; i < ROLE_COUNT; i++)
        if (t->roles[i] >= 0)
            row.read.roles[i] = row.read.cells[t->roles[i]];
    s->rows = arena_grow(&work->arena, s->rows, s->count, sizeof(row));
    s->rows[s->count++] = row;
    return STATUS_OK;
}

/* Returns the cell's new text, or TEXT_NONE for NULL. */
static struct text redact(const struct search *s, const struct row *row,
                          size_t index)
{
    const struct erasure_table *t = s->table;
    const struct db_shape_column *column = &t->columns[index].shape;
    const struct text text = row->read.cells[index];
    struct erased_values values = *s->work->values;

    if ((int)index == t->roles[ROLE_PAYLOAD] ||
        (int)index == t->roles[ROLE_METADATA])
        return erasure_owners_redact(s->work, text, row->own);
    values.words = s->of_jobs && column->kind <= DB_KIND_DOCUMENT;
    if (!row->own || !erased_values_any(&values, text))
        return text;
    if (column->kind <= DB_KIND_DOCUMENT && !column->unique)
        return REDACTED;
    return column->not_null ? text : TEXT_NONE;
}

static enum status write_cell(const struct search *s, const struct row *row,
                              size_t index, struct diag *diag)
{
    const struct erasure_table *t = s->table;
    const bool model = t->layout->kind == KIND_MODEL;
    const enum erasure_role key = model ? ROLE_KEY : ROLE_ID;
    const struct text item = row->read.roles[ROLE_NUMBER];
    const struct db_column columns[] = {
        {db_shape_stored(&t->columns[index].shape), DB_TEXT, DB_SET},
        {t->layout->roles[key], model ? DB_TEXT : DB_UUID, DB_KEY},
        {t->layout->roles[ROLE_NUMBER], DB_INT64, DB_KEY}};
    const struct db_table table = {t->name, columns, item.data != NULL ? 3 : 2,
                                   DB_HOST};
    struct db_value values[] = {
        db_text_value(row->read.cells[index]),
        db_text_value(row->read.roles[key]),
        db_integer(item.data != NULL ? strtoll(item.data, NULL, 10) : 0)};
    struct db *db = s->work->app->db;
    struct uuid id;
    enum status status;

    if (!model && uuid_parse(row->read.roles[key], &id))
        values[1] = db_uuid(id);
    status = db_queue_bulk(db, DB_UPDATE, &table, values, 1, -1, diag);
    return status == STATUS_OK ? db_flush(db, NULL, diag) : status;
}

/* A cell that no script uses may hold a transformed value. */
static void advise(const struct search *s, const struct row *row)
{
    struct erasure_work *work = s->work;
    const struct erasure_table *t = s->table;
    const struct erasure_entry entry = {
        t->layout->place,
        t->name,
        t->owner,
        t->owner == NULL
            ? "no script declares this data of the subject; drop the table"
            : "no script declares this data of the subject; drop the "
              "undeclared columns",
        .count = 1,
        .advisory = true};
    const enum erasure_role shown = t->layout->kind > KIND_MODEL ? ROLE_ID
                                                                 : ROLE_KEY;

    if (!erasure_work_has_name(&work->kept, t->name))
        erasure_report_add(
            work->report, &work->report->remaining, &entry,
            erased_values_redact(work->values, row->read.roles[shown]));
}

static enum status is_finished(const struct search *s, const struct row *row,
                               bool *finished, struct diag *diag)
{
    struct application *app = s->work->app;
    int64_t count = 0;
    bool found;
    const enum status status = db_query_int64(
        app->db, SQL(ERASURE_JOBS_LEFT, db_texts(&row->read.roles[ROLE_ID], 1)),
        &count, &found, diag);

    *finished = count == 0;
    return status;
}

static enum status redact_row(const struct search *s, struct row *row,
                              struct diag *diag)
{
    struct erasure_work *work = s->work;
    const struct erasure_table *t = s->table;
    const struct text id = row->read.roles[ROLE_ID];
    bool finished = false, written = false, holds = false, derives = false;
    enum status status = s->of_jobs ? is_finished(s, row, &finished, diag)
                                    : STATUS_OK;

    if (t->layout->kind == KIND_TYPED &&
        row->own) { /* for its items and jobs */
        erasure_work_add_link(work, id, LINK_OWN);
        erasure_origins_add(work, id);
    }
    for (size_t i = 0; status == STATUS_OK && i < t->ncolumns; i++) {
        const struct erasure_column *column = &t->columns[i];
        const struct text text = row->read.cells[i];

        if (!column->searched)
            continue;
        if (!column->declared || (finished && (int)i != t->roles[ROLE_KEY]))
            row->read.cells[i] = redact(s, row, i);
        holds |= erased_values_any(work->values, row->read.cells[i]);
        derives |= !column->declared && row->read.cells[i].len > 0 &&
                   !text_equal(row->read.cells[i], REDACTED);
        if (text_equal(row->read.cells[i], text))
            continue;
        status = write_cell(s, row, i, diag);
        written = true;
    }
    erasure_work_erased(work, t->layout->place, t->name, t->owner, written);
    if (derives && !holds)
        advise(s, row);
    if (work->order->dry_run && written && !holds)
        erasure_work_account_for(work, id);
    return status;
}

static enum status redact_table(struct search *s, struct diag *diag)
{
    struct erasure_work *work = s->work;
    const struct erasure_table *t = s->table;
    bool wanted = false;
    enum status status;

    s->of_jobs = t->type != NULL && !t->type->recorded &&
                 t->type->personal == NULL;
    for (size_t i = 0; i < t->ncolumns; i++)
        wanted |= t->columns[i].searched &&
                  (s->of_jobs || !t->columns[i].declared);
    if (!wanted || !t->readable || t->alien ||
        t->layout->kind == KIND_HANDLER ||
        (t->owner == NULL && erasure_work_has_name(&work->elsewhere, t->name)))
        return STATUS_OK;
    status = rights_held(work->app->db, t->name, RIGHT_UPDATE, &wanted, diag);
    if (status == STATUS_OK && wanted)
        status = erasure_tables_read(work, t, NULL, take_row, s, diag);
    for (size_t i = 0; status == STATUS_OK && i < s->count; i++)
        status = redact_row(s, &s->rows[i], diag);
    return status;
}

enum status erasure_abandoned_redact(struct erasure_work *work,
                                     struct diag *diag)
{
    struct erasure_tables tables = {.count = 0};
    enum status status;

    if (work->nevent_ids == 0)
        return STATUS_OK;
    status = erasure_fence_undeclared(work, diag);
    if (status == STATUS_OK)
        status = erasure_tables_list(work, false, &tables, diag);
    for (size_t i = 0; status == STATUS_OK && i < tables.count; i++)
        status = redact_table(
            &(struct search){.work = work, .table = &tables.items[i]}, diag);
    return status;
}
