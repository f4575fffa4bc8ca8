#include "model/projection/projection_unique.h"

#include "base/sizes.h"
#include "driver/db/placeholder.h"
#include "driver/db/shape.h"

struct search {
    const struct projection_delete *of;
    struct db *db;
    struct projection_holders *holders;
};

static enum status take_holder(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    const struct search *search = arg;
    struct projection_holders *holders = search->holders;
    struct text key = arena_copy(search->of->arena, db_get_text(row, 0));
    bool added;

    (void)diag;
    (void)map_put(&holders->set, key, 0, &added);
    if (added) {
        holders->keys = arena_grow(search->of->arena, holders->keys,
                                   holders->count, sizeof(key));
        holders->keys[holders->count++] = key;
    }
    return STATUS_OK;
}

/* Finds the rows that hold any of the values. `values` has pairs of a value and
 * the key of the row that will receive it. */
static enum status
find_values(struct search *search, const char *field,
            struct db_value values[2 * SIZE_DEFAULT(UNIQUE_VALUES)],
            size_t count, struct diag *diag)
{
    struct buffer text = BUFFER_EMPTY, native = BUFFER_EMPTY;
    enum status status;

    buffer_append_string(&text, "SELECT read_model_id FROM ");
    db_print_name(search->db, search->of->declaration->table, &text);
    buffer_append_string(&text, " WHERE ");
    for (size_t i = 0; i < SIZE(UNIQUE_VALUES); i++) {
        buffer_append_string(&text, i == 0 ? "(" : " OR (");
        db_print_name(search->db, field, &text);
        buffer_append_string(&text, " = ? AND read_model_id <> ?)");
        if (i >= count)
            memcpy(&values[2 * i], values, 2 * sizeof(*values));
    }
    status = placeholder_rewrite(buffer_text(&text), db_dialect(search->db),
                                 &native, &count, diag);
    if (status == STATUS_OK) {
        /* with DB_PERSON, a text parameter takes the column's type, such as
         * date */
        struct db_sql sql = db_sql_make(buffer_text(&native), DB_PERSON);

        status = db_rows_each(search->db, DB_BIND_N(&sql, values, count),
                              take_holder, search, diag);
    }
    buffer_free(&text);
    buffer_free(&native);
    return status;
}

static enum status find_field(struct search *search, size_t field,
                              const struct read_model_row *rows, size_t count,
                              struct diag *diag)
{
    const struct declaration_field *declared = &search->of->declaration
                                                    ->fields[field];
    const char *column = db_stored_name(search->db, declared->name,
                                        declared->scale, search->of->arena);
    struct db_value values[2 * SIZE_DEFAULT(UNIQUE_VALUES)];
    size_t n = 0;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        if ((rows[i].changed & READ_MODEL_FIELD_BIT(field)) != 0 &&
            rows[i].fields[field].type != DB_NULL) {
            values[2 * n] = db_column_value(
                search->db, declaration_field_kind(declared->type),
                rows[i].fields[field], search->of->arena);
            values[2 * n++ + 1] = db_text_value(rows[i].key);
        }
        if (n == SIZE(UNIQUE_VALUES) || (n > 0 && i + 1 == count)) {
            status = find_values(search, column, values, n, diag);
            n = 0;
        }
    }
    return status;
}

enum status
projection_unique_find(const struct projection_delete *of, struct db *db,
                       const struct read_model_row *rows, size_t count,
                       struct projection_holders *holders, struct diag *diag)
{
    struct search search = {of, db, holders};
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < of->declaration->nfields; i++)
        if (of->declaration->fields[i].unique)
            status = find_field(&search, i, rows, count, diag);
    return status;
}

struct eviction {
    const struct text *keys;
    int64_t epoch;
    struct text *stale;
    size_t count;
};

static void take_epoch(void *arg, size_t index, int64_t epoch)
{
    struct eviction *eviction = arg;

    if (epoch < eviction->epoch)
        eviction->stale[eviction->count++] = eviction->keys[index];
}

enum status projection_unique_evict(const struct projection_delete *of,
                                    struct db *db, const struct text *keys,
                                    size_t count, int64_t epoch,
                                    struct diag *diag)
{
    struct eviction eviction = {
        keys, epoch, arena_alloc(of->arena, count * sizeof(*keys)), 0};
    struct projection_delete delete = *of;
    enum status status = read_model_table_epochs(of->table, db, keys, count,
                                                 take_epoch, &eviction, diag);

    if (status != STATUS_OK || eviction.count == 0)
        return status;
    /* use a separate list, so the tombstones precede the batch's own changes */
    delete.topic = arena_alloc(of->arena, sizeof(*delete.topic));
    projection_topic_init(delete.topic, of->declaration, of->topic->cascade,
                          &of->topic->writer);
    status = projection_delete_keys(&delete, db, eviction.stale, eviction.count,
                                    diag);
    projection_topic_free(delete.topic);
    return status;
}
