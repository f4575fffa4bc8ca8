#include "model/typed/typed_schema.h"

#include <strings.h>

/* Maximum length of an event table's name, leaving room for the name of its
 * index. */
#define EVENT_TABLE_MAX (TABLE_NAME_MAX - sizeof("idx__event_stored") + 1)

struct comparison {
    const struct typed_env *env;
    struct buffer *sql;
    const char *table; /* quoted */
    bool is_new;
    const char *digest;     /* digest of the declared fields */
    bool changed;           /* a host accepted different fields earlier */
    struct diag difference; /* the last difference found; OK if there is none */
};

static const char *quoted(const struct typed_env *env, const char *name)
{
    struct buffer out = BUFFER_EMPTY;

    db_print_name(env->db, name, &out);
    name = arena_string(env->arena, buffer_text(&out));
    buffer_free(&out);
    return name;
}

static const struct db_shape_column *find(const struct db_shape *shape,
                                          const char *name)
{
    for (size_t i = 0; i < shape->ncolumns; i++)
        if (strcasecmp(shape->columns[i].name, name) == 0)
            return &shape->columns[i];
    return NULL;
}

static void add_column(struct comparison *c,
                       const struct db_shape_column *column)
{
    struct buffer add = BUFFER_EMPTY;

    buffer_printf(&add, ";\nALTER TABLE %s ADD COLUMN ", c->table);
    buffer_append_string(c->sql, add.data + strlen(";\n"));
    db_print_column(c->env->db, column, add.data, c->sql);
    buffer_append_string(c->sql, ";\n");
    buffer_free(&add);
}

/* Finds an unused column name. An earlier migration, or a field, may already
 * use old_NAME. */
static const char *spare_name(const struct comparison *c,
                              const struct db_shape *wanted,
                              const struct db_shape *actual, const char *name)
{
    do
        name = typed_layout_name(c->env->arena, "old_", name);
    while (find(wanted, name) != NULL || find(actual, name) != NULL);
    return name;
}

/* Whether a database may store this kind of column as another kind. */
static bool is_encoded(enum db_kind kind)
{
    return kind == DB_KIND_DECIMAL || kind == DB_KIND_BOOLEAN ||
           kind == DB_KIND_DATE || kind == DB_KIND_TIME ||
           kind == DB_KIND_TIMESTAMP || kind == DB_KIND_UUID;
}

static enum status take_digest(void *arg, size_t index, struct db_rows *row,
                               struct diag *diag)
{
    struct comparison *c = arg;
    const struct text accepted = db_get_text(row, 0);

    (void)index, (void)diag;
    c->changed = accepted.len > 0 && !text_equal(accepted, text_of(c->digest));
    return STATUS_OK;
}

static enum status begin_comparison(struct comparison *c,
                                    const struct event_type *type,
                                    struct diag *diag)
{
    static const struct db_column columns[] = {{"event_type", DB_TEXT, DB_KEY},
                                               {"digest", DB_TEXT, DB_SET}};
    const struct db_table table = {c->env->names->table[TABLE_TYPED_TYPES],
                                   columns, 2, DB_HOST};
    const struct text name = text_of(type->name);
    enum status status;

    c->digest = type->layout->digest;
    /* Reading a missing table would abort the open transaction. */
    if (db_in_transaction(c->env->db))
        return STATUS_OK;
    status = db_lookup(c->env->db, &table, &name, 1, take_digest, c, diag);
    return status == STATUS_PERMANENT ? STATUS_OK : status;
}

/* After the declared fields have changed, it is not enough that the column can
 * hold the new values: SQLite would read the integer 1200 as the decimal
 * 12.00. */
static bool fits(const struct comparison *c,
                 const struct db_shape_column *wanted,
                 const struct db_shape_column *actual)
{
    return db_column_fits(c->env->db, wanted, actual) == NULL &&
           (!c->changed || !is_encoded(wanted->kind) ||
            wanted->kind == actual->kind);
}

static void print_rename(struct comparison *c, const char *prefix,
                         const char *from, const char *to)
{
    buffer_printf(c->sql,
                  (db_abilities(c->env->db) & DB_RENAMES_BY_ALTER) != 0
                      ? "%sALTER TABLE %s ALTER COLUMN %s RENAME TO %s;\n"
                      : "%sALTER TABLE %s RENAME COLUMN %s TO %s;\n",
                  prefix, c->table, quoted(c->env, from), quoted(c->env, to));
}

static void rename_column(struct comparison *c, const char *prefix,
                          const struct db_shape_column *from, const char *to)
{
    print_rename(c, prefix, from->name, to);
    if (from->units != NULL)
        print_rename(
            c, prefix, from->units,
            db_stored_name(c->env->db, to, from->scale, c->env->arena));
}

static void suggest_drop(struct comparison *c,
                         const struct db_shape_column *column)
{
    const char *const names[] = {column->name, column->units};

    buffer_append_string(
        c->sql,
        "-- No field uses this column. Dropping it deletes its data:\n");
    for (size_t i = 0; i < 2 && names[i] != NULL; i++)
        buffer_printf(c->sql, "-- ALTER TABLE %s DROP COLUMN %s;\n", c->table,
                      quoted(c->env, names[i]));
}

/* A renamed field looks like an added one and a removed one. */
static void suggest_renames(struct comparison *c, const struct db_shape *wanted,
                            const struct db_shape *actual,
                            const struct db_shape_column *added)
{
    for (size_t i = 0; i < actual->ncolumns; i++) {
        const struct db_shape_column *unused = &actual->columns[i];

        if (find(wanted, unused->name) != NULL ||
            db_column_fits(c->env->db, added, unused) != NULL)
            continue;
        buffer_append_string(c->sql,
                             "-- If the field was renamed, its stored values "
                             "are not read unless you\n-- replace the ADD "
                             "COLUMN below with:\n");
        rename_column(c, "-- ", unused, added->name);
    }
}

static void compare_columns(struct comparison *c, const struct db_shape *wanted,
                            const struct db_shape *actual)
{
    for (size_t i = 0; i < wanted->ncolumns; i++) {
        const struct db_shape_column *column = &wanted->columns[i],
                                     *old = find(actual, column->name);
        const char *name = quoted(c->env,
                                  db_stored_name(c->env->db, column->name,
                                                 column->scale, c->env->arena));

        if (old != NULL && fits(c, column, old))
            continue;
        diag_set(&c->difference, STATUS_CONFIG, "column %s of table %s %s",
                 column->name, wanted->name,
                 old != NULL ? "has a different type" : "is missing");
        if (old != NULL)
            rename_column(c, "", old,
                          spare_name(c, wanted, actual, column->name));
        else
            suggest_renames(c, wanted, actual, column);
        add_column(c, column);
        buffer_printf(
            c->sql, "-- %s:\n-- UPDATE %s SET %s = ...;\n",
            old != NULL
                ? "Convert the values of the renamed column"
                : "If the field is required, give the stored events a value",
            c->table, name);
    }
    for (size_t i = 0; i < actual->ncolumns; i++)
        if (find(wanted, actual->columns[i].name) == NULL)
            suggest_drop(c, &actual->columns[i]);
}

/* The event's own table is created last, so that an interrupted creation is
 * detected and resumed. */
static enum status compare(struct comparison *c,
                           const struct typed_layout *layout, bool create,
                           struct diag *diag)
{
    const struct typed_env *env = c->env;
    enum status status = STATUS_OK;

    c->difference.status = STATUS_OK;
    for (size_t i = layout->ntables; status == STATUS_OK && i-- > 0;) {
        const struct db_shape wanted = typed_store_shape(env,
                                                         &layout->tables[i]);
        struct db_shape actual;
        bool exists;

        status = db_describe_table(env->db, wanted.name, env->arena, &actual,
                                   &exists, diag);
        if (status != STATUS_OK)
            break;
        c->table = quoted(env, wanted.name);
        c->is_new = !exists;
        if (exists) {
            compare_columns(c, &wanted, &actual);
        } else if (create) {
            status = db_create_table(env->db, &wanted, diag);
        } else {
            db_print_table(env->db, &wanted, c->sql);
            diag_set(&c->difference, STATUS_CONFIG, "table %s is missing",
                     wanted.name);
        }
    }
    return status;
}

enum status typed_schema_migration(const struct typed_env *env,
                                   const struct event_type *type,
                                   struct buffer *out, struct diag *diag)
{
    struct comparison c = {.env = env, .sql = out};
    enum status status = begin_comparison(&c, type, diag);

    return status == STATUS_OK ? compare(&c, type->layout, false, diag)
                               : status;
}

enum status typed_schema_prepare(const struct typed_env *env,
                                 const struct event_type *type,
                                 enum typed_creation creation,
                                 struct diag *diag)
{
    struct buffer sql = BUFFER_EMPTY;
    struct comparison c = {.env = env, .sql = &sql};
    enum status status = begin_comparison(&c, type, diag);

    if (status == STATUS_OK)
        status = compare(&c, type->layout, false, diag);
    /* Compare again under the schema lock, which waits for any host that is
     * creating the tables. */
    if (status == STATUS_OK && c.difference.status != STATUS_OK &&
        creation == TYPED_CREATE) {
        status = db_begin_schema(env->db, diag);
        if (status == STATUS_OK)
            status = compare(&c, type->layout, c.is_new, diag);
        status = db_end(env->db, status, diag);
    }
    buffer_free(&sql);
    if (status != STATUS_OK || c.difference.status == STATUS_OK ||
        (c.is_new && creation == TYPED_MAY_BE_NEW))
        return status;
    return diag_set(
        diag, STATUS_CONFIG,
        "%s; `moontide jobs migration` prints SQL for you to review and apply",
        c.difference.message);
}

enum status typed_schema_check_names(const struct typed_env *env,
                                     const struct event_type *type,
                                     struct diag *diag)
{
    const char *prefix = env->names->prefix, *name = type->layout->tables->name;

    if (strlen(prefix) + strlen(name) > EVENT_TABLE_MAX)
        return diag_set(diag, STATUS_CONFIG,
                        "the table name %s%s exceeds %zu characters; set a "
                        "shorter one with table = \"...\"",
                        prefix, name, EVENT_TABLE_MAX);
    return STATUS_OK;
}
