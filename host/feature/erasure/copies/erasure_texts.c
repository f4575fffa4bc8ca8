#include "feature/erasure/copies/erasure_texts.h"

#include "sql_statements.h"

struct place {
    const char *word;
    enum table_id table;
    const char *column;
    const char *keys[2]; /* the primary key; its last column is first */
};

/* clang-format off */
static const struct place PLACES[] = {
    {"errors", TABLE_OUTBOX_PUBLISHERS, "outage", {"publisher_name"}},
    {"errors", TABLE_OUTBOX_PUBLISHERS, "pause_reason", {"publisher_name"}},
    {"errors", TABLE_OUTBOX_CLAIMS, "last_error", {"row_id", "outbox_name"}},
    {"errors", TABLE_INBOX_STATE, "last_error", {"inbox_name"}},
    {"errors", TABLE_SCHEDULES, "last_error", {"schedule_name"}},
    {"errors", TABLE_REBUILDS, "last_error", {"projection"}},
    {"unique-texts", TABLE_JOB_UNIQUES, "unique_text", {"unique_text"}},
};
/* clang-format on */

struct search {
    struct erasure_work *work;
    const struct place *place;
    const char *table;

    struct db_value *cells; /* per row: the text, then the keys */
    size_t count;
};

static size_t width_of(const struct place *place)
{
    return place->keys[1] != NULL ? 3 : 2;
}

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    struct search *s = arg;
    struct erasure_work *work = s->work;
    const struct text text = db_get_text(row, 2);

    (void)diag;
    if (!erased_values_any(work->values, text))
        return STATUS_OK;
    for (size_t i = 0; i < width_of(s->place); i++) {
        s->cells = arena_grow(&work->arena, s->cells, s->count,
                              sizeof(*s->cells));
        s->cells[s->count++] = db_text_value(
            erasure_work_text(work, row, 2 - i));
    }
    return STATUS_OK;
}

static enum status read_rows(struct search *s, struct diag *diag)
{
    const struct place *place = s->place;
    struct buffer source = BUFFER_EMPTY;
    struct db_sql sql;

    buffer_printf(&source,
                  "(SELECT %s AS topic, %s AS read_model_key, %s AS payload "
                  "FROM %s)",
                  place->keys[width_of(place) - 2], place->keys[0],
                  place->column, s->table);
    sql = erasure_work_sql(s->work, SQL_ERASURE_TEXTS, source.data);
    sql.large = true;
    buffer_free(&source);
    return db_rows_each(s->work->app->db, DB_BIND(&sql), take_row, s, diag);
}

static enum status redact_rows(struct search *s, struct diag *diag)
{
    const struct place *place = s->place;
    const size_t width = width_of(place), rows = s->count / width;
    const struct db_column columns[] = {{place->column, DB_TEXT, DB_SET},
                                        {place->keys[0], DB_TEXT, DB_KEY},
                                        {place->keys[1], DB_TEXT, DB_KEY}};
    const struct db_table table = {s->table, columns, width, DB_HOST};
    struct db *db = s->work->app->db;
    enum status status;

    for (size_t i = 0; i < s->count; i += width)
        s->cells[i] = db_text_value(
            erased_values_redact(s->work->values, s->cells[i].as.text));
    erasure_work_erased(s->work, place->word, s->table, NULL, (int64_t)rows);
    status = db_queue_bulk(db, DB_UPDATE, &table, s->cells, rows, -1, diag);
    return status == STATUS_OK ? db_flush(db, NULL, diag) : status;
}

/* A text that a job still has stays, and that job is reported. */
static enum status delete_uniques(struct search *s, struct diag *diag)
{
    struct application *app = s->work->app;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < s->count; i += 2) {
        int64_t deleted = 0;

        status = db_execute(app->db, SQL(ERASURE_UNIQUES_DELETE, s->cells[i]),
                            &deleted, diag);
        erasure_work_erased(s->work, s->place->word, s->table, NULL, deleted);
    }
    return status;
}

static enum status redact_place(struct search *s, struct diag *diag)
{
    const enum status status = s->work->values->count > 0 ? read_rows(s, diag)
                                                          : STATUS_OK;

    if (status != STATUS_OK || s->count == 0)
        return status;
    return s->place->table == TABLE_JOB_UNIQUES ? delete_uniques(s, diag)
                                                : redact_rows(s, diag);
}

enum status erasure_texts_redact(struct erasure_work *work, struct diag *diag)
{
    const struct names *names = &work->app->settings->names;
    enum status status = db_flush(work->app->db, NULL, diag);

    for (size_t i = 0;
         status == STATUS_OK && i < sizeof(PLACES) / sizeof(PLACES[0]); i++)
        status = redact_place(
            &(struct search){.work = work,
                             .place = &PLACES[i],
                             .table = names->table[PLACES[i].table]},
            diag);
    return status;
}
