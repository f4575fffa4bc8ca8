#include "store/schema/fill.h"

#include <stdio.h>

/* Tables that an aggregate or saga type may have of its own. */
static const enum table_id OWN[] = {TABLE_EVENT_STORE, TABLE_SNAPSHOTS,
                                    TABLE_SAGA_INSTANCES};

static bool contains(struct text text, const char *part)
{
    return memmem(text.data, text.len, part, strlen(part)) != NULL;
}

bool fill_mentions(struct text raw, enum table_id id)
{
    char part[TABLE_NAME_MAX + 4];

    snprintf(part, sizeof(part), "${%s}", names_placeholder(id));
    return contains(raw, part);
}

static bool is_name_char(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
           (c >= '0' && c <= '9') || c == '_';
}

/* Checks the length of every name outside comments. */
static enum status check_lengths(struct text filled, struct diag *diag)
{
    const char *at = filled.data;
    const char *end = at + filled.len;

    while (at < end) {
        const char *start = at;

        if (end - at >= 2 && at[0] == '-' && at[1] == '-') {
            at = memchr(at, '\n', (size_t)(end - at));
            if (at == NULL)
                break;
        } else if (!is_name_char(*at)) {
            at++;
        } else {
            while (at < end && is_name_char(*at))
                at++;
            if (at - start > TABLE_NAME_MAX)
                return diag_set(diag, STATUS_CONFIG,
                                "the name %.*s, derived from a table name, has "
                                "%d characters but the limit is %d: choose a "
                                "shorter schema.prefix or table name",
                                (int)(at - start), start, (int)(at - start),
                                TABLE_NAME_MAX);
        }
    }
    return STATUS_OK;
}

void fill_names(const struct catalog_name *tables, struct fill_names *out)
{
    static const struct {
        const char *placeholder, *verb, *usual_table;
        enum table_id table;
    } routines[FILL_ROUTINES] = {
        {"append_routine", "append", "EVENT_STORE", TABLE_EVENT_STORE},
        {"emit_routine", "emit", "EVENT_CAPTURE_RECORDS", TABLE_CAPTURE},
        {"enqueue_routine", "enqueue", "MOONTIDE_JOB_REQUESTS",
         TABLE_JOB_REQUESTS},
    };

    memcpy(out->list, tables, TABLE_COUNT * sizeof(*tables));
    for (size_t i = 0; i < FILL_ROUTINES; i++) {
        const char *table = tables[routines[i].table].value;
        char *name = out->routines[i];

        if (strcmp(table, routines[i].usual_table) == 0)
            snprintf(name, sizeof(out->routines[i]), "moontide_%s",
                     routines[i].verb);
        else
            snprintf(name, sizeof(out->routines[i]), "%s_%s", routines[i].verb,
                     table);
        out->list[TABLE_COUNT + i] = (struct catalog_name){
            routines[i].placeholder, name};
    }
    out->list[TABLE_COUNT + FILL_ROUTINES] = (struct catalog_name){NULL, NULL};
}

/* Returns the text before `separator`, or all of it, and advances past both. */
static struct text take_until(struct text *rest, const char *separator)
{
    const char *at = memmem(rest->data, rest->len, separator,
                            strlen(separator));
    struct text before = {rest->data,
                          at != NULL ? (size_t)(at - rest->data) : rest->len};
    size_t used = before.len + (at != NULL ? strlen(separator) : 0);

    *rest = (struct text){rest->data + used, rest->len - used};
    return before;
}

/* Repeats the script's "for each other event table" block for every event table
 * except `own`. The block is an SQL comment, so raw scripts need no additional
 * placeholder. */
static void repeat_for_others(struct text raw, const struct names *names,
                              const char *own, struct buffer *out)
{
    struct text tail = raw, block;

    (void)take_until(&tail, "/* for each other event table:");
    block = take_until(&tail, "*/");
    buffer_append(out, raw.data, raw.len - tail.len);
    for (size_t i = 0; i < names_tables(names); i++) {
        enum table_id like;
        const char *other = names_table(names, i, &like);

        if (other == NULL || like != TABLE_EVENT_STORE ||
            strcmp(other, own) == 0)
            continue;
        for (struct text rest = block; rest.len > 0;) {
            buffer_append_text(out, take_until(&rest, "OTHER_TABLE"));
            if (rest.len > 0)
                buffer_append_string(out, other);
        }
    }
    buffer_append_text(out, tail);
}

static enum status fill_once(struct text raw, const struct names *names,
                             const struct catalog_name *fill, const char *table,
                             fill_fn fn, void *arg, struct diag *diag)
{
    struct fill_names all;
    struct buffer repeated = BUFFER_EMPTY;
    struct buffer filled = BUFFER_EMPTY;
    enum status status;

    fill_names(fill, &all);
    repeat_for_others(raw, names, fill[TABLE_EVENT_STORE].value, &repeated);
    status = catalog_fill(buffer_text(&repeated), all.list, &filled, diag);
    buffer_free(&repeated);
    if (status == STATUS_OK)
        status = check_lengths(buffer_text(&filled), diag);
    if (status == STATUS_OK)
        status = fn(arg, buffer_text(&filled), table, diag);
    buffer_free(&filled);
    return status;
}

enum status fill_each(struct text raw, const struct names *names, fill_fn fn,
                      void *arg, struct diag *diag)
{
    struct catalog_name fill[TABLE_COUNT + 1];
    enum status status;

    status = fill_once(raw, names, names->fill, NULL, fn, arg, diag);
    for (size_t i = 0; i < sizeof(OWN) / sizeof(OWN[0]); i++) {
        if (!fill_mentions(raw, OWN[i]))
            continue;
        memcpy(fill, names->fill, sizeof(fill));
        for (size_t j = TABLE_COUNT;
             j < names_tables(names) && status == STATUS_OK; j++) {
            enum table_id like;
            const char *own = names_table(names, j, &like);

            fill[OWN[i]].value = own;
            if (own != NULL && like == OWN[i])
                status = fill_once(raw, names, fill, own, fn, arg, diag);
        }
    }
    return status;
}

static enum status apply_one(void *arg, struct text filled, const char *table,
                             struct diag *diag)
{
    (void)table;
    return db_script(arg, filled, DB_HOST, diag);
}

enum status fill_apply(struct db *db, struct text raw,
                       const struct names *names, struct diag *diag)
{
    return fill_each(raw, names, apply_one, db, diag);
}

enum status fill_for(struct text raw, const struct names *names,
                     enum table_id like, const char *table, struct buffer *out,
                     struct diag *diag)
{
    struct catalog_name fill[TABLE_COUNT + 1];
    const size_t start = out->len;
    enum status status;

    memcpy(fill, names->fill, sizeof(fill));
    fill[like].value = table;
    status = catalog_fill(raw, fill, out, diag);
    return status == STATUS_OK
               ? check_lengths((struct text){buffer_text(out).data + start,
                                             out->len - start},
                               diag)
               : status;
}

enum status fill_rows(struct db *db, const struct names *names,
                      enum sql_statement statement, db_row_fn fn, void *arg,
                      struct diag *diag)
{
    struct buffer text = BUFFER_EMPTY;
    enum status status = catalog_fill(catalog_raw(db_dialect(db), statement),
                                      names->fill, &text, diag);

    if (status == STATUS_OK) {
        const struct db_sql sql = db_sql_make(buffer_text(&text), DB_HOST);

        status = db_rows_each(db, DB_BIND(&sql), fn, arg, diag);
    }
    buffer_free(&text);
    return status;
}

static enum status execute(struct db *db, const struct catalog_name *fill,
                           enum sql_statement statement,
                           const struct db_value *params, size_t nparams,
                           struct diag *diag)
{
    struct buffer text = BUFFER_EMPTY;
    struct db_sql sql;
    enum status status;

    status = catalog_fill(catalog_raw(db_dialect(db), statement), fill, &text,
                          diag);
    if (status == STATUS_OK) {
        sql = db_sql_make(buffer_text(&text), DB_HOST);
        status = db_execute(db, DB_BIND_N(&sql, params, nparams), NULL, diag);
    }
    buffer_free(&text);
    return status;
}

enum status fill_execute(struct db *db, const struct names *names,
                         enum sql_statement statement,
                         const struct db_value *params, size_t nparams,
                         struct diag *diag)
{
    return execute(db, names->fill, statement, params, nparams, diag);
}

enum status fill_execute_on(struct db *db, const char *table,
                            enum sql_statement statement, struct diag *diag)
{
    const struct catalog_name fill[] = {
        {names_placeholder(TABLE_EVENT_STORE), table}, {NULL, NULL}};

    return execute(db, fill, statement, NULL, 0, diag);
}

enum status fill_query(struct db *db, const struct names *names,
                       enum sql_statement statement, int64_t *value,
                       bool *found, struct diag *diag)
{
    struct buffer text = BUFFER_EMPTY;
    struct db_sql sql;
    enum status status;

    status = catalog_fill(catalog_raw(db_dialect(db), statement), names->fill,
                          &text, diag);
    if (status == STATUS_OK) {
        sql = db_sql_make(buffer_text(&text), DB_HOST);
        status = db_query_int64(db, DB_BIND(&sql), value, found, diag);
    }
    buffer_free(&text);
    return status;
}

static bool creates(struct text raw, enum table_id id)
{
    char part[TABLE_NAME_MAX + 32];

    snprintf(part, sizeof(part), "IF NOT EXISTS ${%s}", names_placeholder(id));
    return contains(raw, part);
}

table_bits fill_created(struct text raw)
{
    table_bits tables = 0;

    for (enum table_id id = 0; id < TABLE_COUNT; id++)
        if (creates(raw, id))
            tables |= TABLE_BIT(id);
    return tables;
}

const char *fill_script_of(const char *dialect, enum table_id id)
{
    size_t count = 0;
    const struct catalog_script *scripts = catalog_scripts(dialect, &count);

    for (size_t i = 0; i < count; i++)
        if (creates(scripts[i].text, id))
            return scripts[i].name;
    return NULL;
}
