#include "feature/erasure/models/erasure_holders.h"

#include "driver/db/shape.h"
#include "feature/erasure/events/erasure_recall.h"
#include "sql_statements.h"

struct finding {
    struct erasure_holders *search;
    bool recalls;
};

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct finding *f = arg;
    struct erasure_work *work = f->search->work;
    const struct text key = db_get_text(row, 0);
    const struct text text = db_is_null(row, 1) ? TEXT_NONE
                                                : db_get_text(row, 1);

    if (f->recalls)
        erasure_recall_find(
            work, erasure_recall_words(work, f->search->table, key), text);
    if (erased_values_any(work->values, text))
        f->search->fn(f->search->arg, key, text);
    return erasure_work_check_stop(work, diag);
}

enum status erasure_holders_find(struct erasure_holders *search,
                                 struct diag *diag)
{
    struct erasure_work *work = search->work;
    struct finding f = {search, erasure_recall_has_rows(work, search->table)};
    const struct text all = TEXT_LITERAL("");
    const struct db_value param = !search->scans
                                      ? db_texts(work->keys, work->nkeys)
                                  : f.recalls
                                      ? db_texts(&all, 1)
                                      : erased_values_param(work->values);
    struct buffer source = BUFFER_EMPTY;
    struct db_sql sql;

    if (work->values->count == 0 && !f.recalls)
        return STATUS_OK;
    buffer_append_string(&source, "(SELECT read_model_id AS read_model_key, ");
    db_print_name(work->app->db, search->column, &source);
    buffer_append_string(&source, " AS payload FROM ");
    db_print_name(work->app->db, search->table, &source);
    buffer_append_char(&source, ')');
    sql = erasure_work_sql(
        work, search->scans ? SQL_ERASURE_HOLDERS : SQL_ERASURE_ROWS,
        source.data);
    sql.large = search->scans;
    buffer_free(&source);
    return db_rows_each(work->app->db, &sql, &param, 1, take_row, &f, diag);
}
