#include "store/migration/migration_step.h"

#include "base/json.h"
#include "store/migration/conversions.h"
#include "store/schema/fill.h"

#include <assert.h>
#include <inttypes.h>

#define PAGE_ROWS 1000
#define KEY_MAX   4 /* columns; sql/embed.py has the same limit */

struct write {
    const char *statement;
    struct db_value *values;
    size_t count;
};

struct migration_page {
    struct db *db;
    const struct names *names;
    const struct catalog_step *step;
    conversion_fn *convert;
    struct arena arena;
    enum table_id like;
    const char *table; /* takes the place of `like` */
    size_t nkeys;
    /* The key before the page, followed by the page's last key. */
    struct db_value keys[2 * KEY_MAX];
    int64_t rows;
    struct write *writes;
    size_t nwrites;
};

const struct catalog_step *migration_step_find(const struct db *db, int number)
{
    const struct catalog_step *step = catalog_steps(db_dialect(db));

    for (; step->number != number; step++)
        assert(step->name != NULL);
    return step;
}

struct text migration_step_text(const struct catalog_step *step,
                                const char *statement)
{
    const struct catalog_script *at = step->statements;

    while (at->name != NULL && strcmp(at->name, statement) != 0)
        at++;
    return at->text;
}

static bool mentions(const struct catalog_step *step, enum table_id id)
{
    for (const struct catalog_script *at = step->statements; at->name != NULL;
         at++)
        if (fill_mentions(at->text, id))
            return true;
    return false;
}

bool migration_step_can_run(struct text sql, const struct names *names,
                            const struct columns *columns)
{
    for (enum table_id id = TABLE_FIRST_RETIRED; id < TABLE_COUNT; id++)
        if (fill_mentions(sql, id) &&
            !columns_has(columns, names->table[id], NULL))
            return false;
    return true;
}

bool migration_step_applies(const struct catalog_step *step,
                            const struct names *names,
                            const struct columns *columns)
{
    for (const struct catalog_script *at = step->statements; at->name != NULL;
         at++)
        if (!migration_step_can_run(at->text, names, columns))
            return false;
    return step->statements[0].name != NULL;
}

/* The text lasts as long as the page, because the queue borrows it. */
static enum status prepare(struct migration_page *page, const char *statement,
                           struct db_sql *sql, struct diag *diag)
{
    const struct text raw = migration_step_text(page->step, statement);
    struct buffer text = BUFFER_EMPTY;
    enum status status;

    assert(raw.data != NULL);
    status = fill_for(raw, page->names, page->like, page->table, &text, diag);
    *sql = db_sql_make(arena_copy(&page->arena, buffer_text(&text)), DB_HOST);
    buffer_free(&text);
    return status;
}

static enum status run(struct migration_page *page, const char *statement,
                       const struct db_value *params, size_t nparams,
                       db_row_fn fn, void *arg, struct diag *diag)
{
    struct db_sql sql;
    const enum status status = prepare(page, statement, &sql, diag);
    const struct db_statement bound = DB_BIND_N(&sql, params, nparams);

    if (status != STATUS_OK)
        return status;
    return fn != NULL ? db_rows_each(page->db, bound, fn, arg, diag)
                      : db_execute(page->db, bound, NULL, diag);
}

static struct migration_page page_of(struct db *db, const struct names *names,
                                     const struct catalog_step *step)
{
    const enum table_id like = mentions(step, TABLE_SNAPSHOTS)
                                   ? TABLE_SNAPSHOTS
                                   : TABLE_SAGA_INSTANCES;

    return (struct migration_page){.db = db,
                                   .names = names,
                                   .step = step,
                                   .convert = conversions_find(step->name),
                                   .like = like,
                                   .table = names->table[like],
                                   .nkeys = strlen(step->key)};
}

enum status migration_step_run(struct db *db, const struct names *names,
                               int number, const char *statement,
                               const struct db_value *params, size_t nparams,
                               db_row_fn fn, void *arg, struct diag *diag)
{
    struct migration_page page = page_of(db, names,
                                         migration_step_find(db, number));
    const enum status status = run(&page, statement, params, nparams, fn, arg,
                                   diag);

    arena_free(&page.arena);
    return status;
}

/* --- the key ------------------------------------------------------------- */

/* The step's table that follows `after` by name, or NULL. The order of the
 * configuration could differ in the program that continues the step. */
static const char *table_after(const struct migration_page *page,
                               const char *after)
{
    const char *next = NULL;

    for (size_t i = 0; i < names_tables(page->names); i++) {
        enum table_id like;
        const char *name = names_table(page->names, i, &like);

        if (name != NULL && like == page->like &&
            (i < TABLE_COUNT || mentions(page->step, like)) &&
            strcmp(name, after) > 0 && (next == NULL || strcmp(name, next) < 0))
            next = name;
    }
    return next;
}

static struct text string_of(struct migration_page *page,
                             struct json_value value)
{
    struct buffer decoded = BUFFER_EMPTY;
    struct text text;

    if (value.kind == JSON_STRING)
        json_decode_string(value, &decoded);
    text = arena_copy(&page->arena, buffer_text(&decoded));
    buffer_free(&decoded);
    return text;
}

/* A key is the table, followed by the last converted key unless that table has
 * yet to begin. */
static enum status read_key(struct migration_page *page, struct text key,
                            struct diag *diag)
{
    struct json_members items;
    struct json_value item;

    if (key.len == 0)
        key = TEXT_LITERAL("[]");
    if (json_check(key, NULL, NULL) != STATUS_OK ||
        json_first(key).kind != JSON_ARRAY)
        return diag_set(diag, STATUS_REFUSED,
                        "%s.migration_key is damaged; restore the backup",
                        page->names->table[TABLE_SCHEMA_VERSION]);
    items = json_members_of(json_first(key));
    page->table = json_items_next(&items, &item) ? string_of(page, item).data
                                                 : table_after(page, "");
    for (size_t i = 0; i < page->nkeys; i++) {
        struct db_value *value = &page->keys[i];

        if (!json_items_next(&items, &item))
            item = (struct json_value){.kind = JSON_NULL};
        if (page->step->key[i] == 't') {
            *value = db_text_value(string_of(page, item));
        } else if (page->step->key[i] == 'u') {
            *value = db_uuid((struct uuid){{0}});
            (void)uuid_parse(string_of(page, item), &value->as.uuid);
        } else {
            /* Not every driver can compare a 32-bit column with less. */
            *value = db_integer(INT32_MIN);
            if (item.kind == JSON_NUMBER)
                (void)json_decode_int64(item, &value->as.integer);
        }
    }
    return STATUS_OK;
}

static void write_key(const struct migration_page *page, struct buffer *key)
{
    const bool more = page->rows == PAGE_ROWS;
    const char *table = more ? page->table : table_after(page, page->table);

    buffer_clear(key);
    if (table == NULL)
        return;
    buffer_printf(key, "[\"%s\"", table);
    for (size_t i = 0; more && i < page->nkeys; i++) {
        const struct db_value *value = &page->keys[page->nkeys + i];
        char id[UUID_TEXT_LEN + 1];

        buffer_append_char(key, ',');
        if (value->type == DB_INT64) {
            buffer_printf(key, "%" PRId64, value->as.integer);
        } else if (value->type == DB_UUID) {
            uuid_format(&value->as.uuid, id);
            json_write_string(key, text_of(id));
        } else {
            json_write_string(key, value->as.text);
        }
    }
    buffer_append_char(key, ']');
}

/* --- a page -------------------------------------------------------------- */

struct arena *migration_arena(struct migration_page *page)
{
    return &page->arena;
}

void migration_write(struct migration_page *page, const char *statement,
                     const struct db_value *values, size_t count)
{
    struct db_value *copy = arena_alloc(&page->arena,
                                        (count + 1) * sizeof(*copy));

    for (size_t i = 0; i < count; i++) {
        copy[i] = values[i];
        if (copy[i].type == DB_TEXT || copy[i].type == DB_BYTES)
            copy[i].as.text = arena_copy(&page->arena, values[i].as.text);
    }
    page->writes = arena_grow(&page->arena, page->writes, page->nwrites,
                              sizeof(*page->writes));
    page->writes[page->nwrites++] = (struct write){statement, copy, count};
}

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    struct migration_page *page = arg;

    for (size_t i = 0; i < page->nkeys; i++) {
        struct db_value *last = &page->keys[page->nkeys + i];

        if (page->step->key[i] == 't')
            *last = db_text_value(
                arena_copy(&page->arena, db_get_text(row, i)));
        else if (page->step->key[i] == 'u')
            *last = db_uuid(db_get_uuid(row, i));
        else
            *last = db_integer(db_get_int64(row, i));
    }
    page->rows++;
    return page->convert != NULL ? page->convert(page, row, diag) : STATUS_OK;
}

static enum status write_rows(struct migration_page *page, struct diag *diag)
{
    const char *prepared = NULL;
    struct db_sql sql;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < page->nwrites; i++) {
        const struct write *write = &page->writes[i];

        if (write->statement != prepared)
            status = prepare(page, write->statement, &sql, diag);
        prepared = write->statement;
        if (status == STATUS_OK)
            status = db_write(
                page->db, DB_BIND_N(&sql, write->values, write->count), diag);
    }
    return status == STATUS_OK ? db_flush(page->db, NULL, diag) : status;
}

static enum status convert_page(struct migration_page *page, struct diag *diag)
{
    const bool paged = migration_step_text(page->step, "page").data != NULL;
    enum status status = STATUS_OK;

    if (paged) {
        struct db_value params[KEY_MAX + 1];

        memcpy(params, page->keys, page->nkeys * sizeof(*params));
        params[page->nkeys] = db_integer(PAGE_ROWS);
        status = run(page, "page", params, page->nkeys + 1, take_row, page,
                     diag);
    }
    if (status == STATUS_OK)
        status = write_rows(page, diag);
    if (status == STATUS_OK && (!paged || page->rows > 0) &&
        migration_step_text(page->step, "convert").data != NULL)
        status = run(page, "convert", page->keys, 2 * page->nkeys, NULL, NULL,
                     diag);
    return status;
}

enum status migration_step_page(struct db *db, const struct names *names,
                                const struct catalog_step *step,
                                struct buffer *key, int64_t *rows,
                                struct diag *diag)
{
    struct migration_page page = page_of(db, names, step);
    enum status status = read_key(&page, buffer_text(key), diag);

    if (status == STATUS_OK)
        status = convert_page(&page, diag);
    if (status == STATUS_OK) {
        write_key(&page, key);
        *rows += page.rows;
    }
    arena_free(&page.arena);
    return status;
}
