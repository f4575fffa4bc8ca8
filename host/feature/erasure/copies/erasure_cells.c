#include "feature/erasure/copies/erasure_cells.h"

#include "feature/erasure/copies/erasure_owners.h"
#include "feature/erasure/events/erasure_recall.h"
#include "sql_statements.h"
#include "store/schema/rights.h"

#include <strings.h>

enum { KEY, ITEM, OWNER, LEADING }; /* the first columns of the query */

struct row {
    struct text key, owner, *texts;
    int64_t item;
    bool names; /* it names the subject under its tag */
    bool holds; /* it holds an erased value */
    bool own;   /* a value is known to be the subject's */
};

struct search {
    const struct erasure_cells *cells;
    struct erasure_work *work;
    struct db_shape_column *columns; /* those to search */
    size_t ncolumns;
    bool recalls, writable;
    struct row *rows;
    size_t count, remembered;
};

static bool is_document(const struct search *s, const char *column)
{
    const char *document = s->cells->layout->document;

    return document != NULL && strcasecmp(column, document) == 0;
}

static void list_columns(struct search *s)
{
    const struct erasure_cells *cells = s->cells;

    s->columns = arena_alloc(&s->work->arena,
                             cells->shape.ncolumns * sizeof(*s->columns));
    for (size_t c = 0; c < cells->shape.ncolumns; c++) {
        const struct db_shape_column *column = &cells->shape.columns[c];
        bool fixed = false;

        for (size_t i = 0; i < ERASURE_FIXED_MAX; i++)
            fixed |= cells->layout->fixed[i] != NULL &&
                     strcasecmp(cells->layout->fixed[i], column->name) == 0;
        if ((!fixed || is_document(s, column->name)) &&
            column->kind != DB_KIND_BOOLEAN &&
            db_shape_find(&cells->declared, column->name) == NULL)
            s->columns[s->ncolumns++] = *column;
    }
}

/* --- reading -------------------------------------------------------------- */

static enum status take_row(void *arg, struct db_rows *cells, struct diag *diag)
{
    struct search *s = arg;
    struct erasure_work *work = s->work;
    const struct text key = db_get_text(cells, KEY);
    const char *words = s->recalls ? erasure_recall_words(
                                         work, s->cells->shape.name, key)
                                   : NULL;
    struct row row = {.item = db_get_int64(cells, ITEM)};

    for (size_t i = 0; i < s->ncolumns; i++) {
        const struct text text = db_get_text(cells, LEADING + i);

        if (words != NULL)
            erasure_recall_find(work, words, text);
        row.holds |= erased_values_any(work->values, text);
        row.names |= is_document(s, s->columns[i].name)
                         ? erasure_owners_named(work, text)
                         : erasure_owners_is(work, s->columns[i].name, text);
    }
    if (!row.holds && !row.names &&
        map_get(&work->links, db_get_text(cells, OWNER)) == MAP_ABSENT)
        return erasure_work_check_stop(work, diag);
    row.key = erasure_work_text(work, cells, KEY);
    row.owner = erasure_work_text(work, cells, OWNER);
    row.texts = arena_alloc(&work->arena, s->ncolumns * sizeof(*row.texts));
    for (size_t i = 0; i < s->ncolumns; i++)
        row.texts[i] = erasure_work_text(work, cells, LEADING + i);
    s->rows = arena_grow(&work->arena, s->rows, s->count, sizeof(row));
    s->rows[s->count++] = row;
    return STATUS_OK;
}

static void print_cell(struct erasure_work *work, const char *column, bool raw,
                       struct buffer *out)
{
    const struct text sql = raw ? TEXT_LITERAL("SELECT ?1")
                                : catalog_raw(db_dialect(work->app->db),
                                              SQL_ERASURE_CELL);
    const char *start = sql.data + strlen("SELECT ");
    const char *parameter = memmem(sql.data, sql.len, "?1", 2);

    buffer_append(out, start, (size_t)(parameter - start));
    db_print_name(work->app->db, column, out);
    buffer_append(out, parameter + 2, (size_t)(text_end(sql) - parameter - 2));
}

static enum status read_rows(struct search *s, struct diag *diag)
{
    const struct erasure_layout *layout = s->cells->layout;
    struct buffer text = BUFFER_EMPTY;
    struct db_sql sql;
    enum status status;

    buffer_append_string(&text, "SELECT ");
    print_cell(s->work, layout->key.name, false, &text);
    buffer_printf(&text, ", %s, ", layout->item != NULL ? layout->item : "0");
    print_cell(s->work, layout->owner, false, &text);
    for (size_t i = 0; i < s->ncolumns; i++) {
        buffer_append_string(&text, ", ");
        print_cell(s->work, s->columns[i].name,
                   s->columns[i].kind == DB_KIND_BYTES, &text);
    }
    buffer_append_string(&text, " FROM ");
    db_print_name(s->work->app->db, s->cells->shape.name, &text);
    sql = db_sql_make(buffer_text(&text), DB_HOST);
    sql.large = true;
    status = db_rows_each(s->work->app->db, &sql, NULL, 0, take_row, s, diag);
    buffer_free(&text);
    return status;
}

/* --- redacting ------------------------------------------------------------ */

/* Returns the cell's new text, or TEXT_NONE for NULL. */
static struct text redact(const struct search *s, size_t index,
                          struct text text, const struct erasure_matches *found)
{
    const struct erased_values *values = s->work->values;
    const struct db_shape_column *column = &s->columns[index];

    if (column->kind > DB_KIND_DOCUMENT)
        return column->not_null || map_get(&values->known, text) == MAP_ABSENT
                   ? text
                   : TEXT_NONE;
    if (column->unique)
        return column->not_null ? text : TEXT_NONE;
    return found->redacted;
}

static enum status write_cell(const struct search *s, const struct row *row,
                              size_t index, struct diag *diag)
{
    const struct erasure_layout *layout = s->cells->layout;
    const struct text text = row->texts[index];
    const struct db_column columns[] = {
        {s->columns[index].name, DB_TEXT, DB_SET},
        layout->key,
        {layout->item, DB_INT64, DB_KEY}};
    const struct db_table table = {s->cells->shape.name, columns,
                                   layout->item != NULL ? 3 : 2, DB_HOST};
    struct db_value values[] = {db_text_value(text), db_text_value(row->key),
                                db_integer(row->item)};
    struct db *db = s->work->app->db;
    struct uuid id;
    enum status status;

    if (layout->key.type == DB_UUID && uuid_parse(row->key, &id))
        values[1] = db_uuid(id);
    status = db_queue_bulk(db, DB_UPDATE, &table, values, 1, -1, diag);
    return status == STATUS_OK ? db_flush(db, NULL, diag) : status;
}

static enum status redact_row(const struct search *s, struct row *row,
                              const struct erasure_owners *owners,
                              struct diag *diag)
{
    bool written = false;
    enum status status = STATUS_OK;

    row->holds = false;
    for (size_t i = 0; status == STATUS_OK && i < s->ncolumns; i++) {
        const struct text text = row->texts[i];
        const bool json = is_document(s, s->columns[i].name);
        struct erasure_matches found = erasure_owners_match(owners, text, json);

        if (found.own && s->writable) {
            row->texts[i] = redact(s, i, text, &found);
            found = erasure_owners_match(owners, row->texts[i], json);
        }
        row->own |= found.own;
        row->holds |= found.own || found.unclear;
        if (text_equal(row->texts[i], text))
            continue;
        status = write_cell(s, row, i, diag);
        written = true;
    }
    erasure_work_erased(s->work, s->cells->layout->place, s->cells->shape.name,
                        s->cells->name, written);
    return status;
}

/* --- reporting ------------------------------------------------------------ */

/* Whether a cell may hold a transformed value, which the search misses. */
static bool may_derive(const struct search *s, const struct row *row)
{
    for (size_t i = 0; i < s->ncolumns; i++)
        if (row->texts[i].len > 0 &&
            !text_equal(row->texts[i], TEXT_LITERAL("***")))
            return true;
    return false;
}

static const char *reason_of(const struct search *s, const struct row *row)
{
    struct buffer text = BUFFER_EMPTY;
    const char *reason;

    if (s->cells->alien)
        return "the table may be another application's; forget the subject "
               "there, or drop the table";
    buffer_printf(&text, "%s; drop the %s",
                  !row->holds ? "no script declares this data of the subject"
                  : !row->own ? "it holds an erased value, but may be another "
                                "person's"
                  : s->writable || s->cells->read_only
                      ? "an erased value cannot be redacted"
                      : "the user lacks UPDATE on the table",
                  s->cells->name == NULL ? "table" : "undeclared columns:");
    for (size_t i = 0; s->cells->name != NULL && i < s->ncolumns; i++)
        buffer_printf(&text, "%s %s", i > 0 ? "," : "", s->columns[i].name);
    reason = arena_string(&s->work->arena, buffer_text(&text));
    buffer_free(&text);
    return reason;
}

static void report_row(struct search *s, const struct row *row)
{
    struct erasure_work *work = s->work;
    const struct erasure_cells *cells = s->cells;
    const struct erasure_entry entry = {.place = cells->layout->place,
                                        .table = cells->shape.name,
                                        .name = cells->name,
                                        .reason = reason_of(s, row),
                                        .count = 1,
                                        .advisory = !row->holds,
                                        .unclear = row->holds &&
                                                   (!row->own || cells->alien)};

    if (!cells->kept)
        erasure_report_add(work->report, &work->report->remaining, &entry,
                           erased_values_redact(work->values, row->owner));
    if (!row->holds || s->remembered++ >= ERASURE_RECALL_ROWS)
        return;
    for (size_t i = 0; i < s->ncolumns; i++)
        erasure_recall_keep(
            work, erasure_recall_words(work, cells->shape.name, row->key),
            row->texts[i]);
}

static enum status treat_row(struct search *s, struct row *row,
                             struct diag *diag)
{
    const struct erasure_cells *cells = s->cells;
    struct erasure_owners owners = erasure_owners_new(s->work);
    enum status status = erasure_owners_add_key(&owners, cells->name,
                                                row->owner, diag);

    owners.own |= row->names;
    for (size_t i = 0; status == STATUS_OK && i < s->ncolumns; i++)
        if (is_document(s, s->columns[i].name))
            erasure_owners_add_json(&owners, row->texts[i]);
        else if (strcasecmp(s->columns[i].name, s->work->subject->tag.data) ==
                     0 &&
                 !row->names)
            status = erasure_owners_add_key(&owners, NULL, row->texts[i], diag);
    /* A declared table shows that the subject's events reach no other row. */
    if (status != STATUS_OK || (!owners.own && !owners.linked &&
                                (cells->name != NULL || cells->alien)))
        return status;
    status = redact_row(s, row, &owners, diag);
    if (row->holds || ((owners.own || owners.mentions) && !cells->alien &&
                       may_derive(s, row)))
        report_row(s, row);
    return status;
}

enum status erasure_cells_redact(const struct erasure_cells *cells,
                                 struct diag *diag)
{
    struct erasure_work *work = cells->work;
    const char *table = cells->shape.name;
    struct search s = {.cells = cells,
                       .work = work,
                       .recalls = erasure_recall_has_rows(work, table)};
    bool readable = false;
    enum status status;

    list_columns(&s);
    if (s.ncolumns == 0)
        return STATUS_OK;
    status = rights_held(work->app->db, table, RIGHT_SELECT, &readable, diag);
    if (status == STATUS_OK && !readable && !cells->alien && !cells->kept)
        erasure_work_unclear(work, cells->layout->place, table, cells->name,
                             "no script declares the table, and the user "
                             "lacks SELECT on it; drop the table");
    if (status == STATUS_OK && readable && !cells->alien && !cells->read_only)
        status = rights_held(work->app->db, table, RIGHT_UPDATE, &s.writable,
                             diag);
    if (status == STATUS_OK && readable)
        status = read_rows(&s, diag);
    for (size_t i = 0; status == STATUS_OK && i < s.count; i++)
        status = treat_row(&s, &s.rows[i], diag);
    return status;
}
