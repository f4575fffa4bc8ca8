#include "model/saga/saga_association_store.h"

#include "model/saga/saga_table.h"
#include "sql_statements.h"

static enum status refuse_row(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct declaration *d = arg;
    struct text name = db_get_text(row, 0), saga_id = db_get_text(row, 1);
    struct text saga_type = db_get_text(row, 2);

    if (!text_equal(saga_type, text_of(d->name)))
        return diag_set(diag, STATUS_REFUSED,
                        "the associations of sagas such as '%.*s' still have "
                        "the former saga name '%.*s'; set their saga_type to "
                        "'%s' in the table of saga associations",
                        TEXT_ARGS(saga_id), TEXT_ARGS(saga_type), d->name);
    return diag_set(diag, STATUS_REFUSED,
                    "%s:%d: active sagas such as '%.*s' use the association "
                    "'%.*s', which is no longer declared; keep it, or give its "
                    "successor stored_as = \"%.*s\"",
                    d->file, d->line, TEXT_ARGS(saga_id), TEXT_ARGS(name),
                    TEXT_ARGS(name));
}

enum status saga_association_store_check(struct db *db,
                                         const struct declaration *d,
                                         struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct text *names;
    enum status status;

    if (d->nassociations == 0)
        return STATUS_OK;
    names = arena_alloc(&arena, d->nassociations * sizeof(*names));
    for (size_t i = 0; i < d->nassociations; i++)
        names[i] = d->associations[i].stored_as;
    status = db_rows_each(
        db,
        DB_BIND(saga_table_sql(db, text_of(d->name),
                               SQL_SAGA_ASSOCIATIONS_UNDECLARED),
                db_string(d->name), db_texts(names, d->nassociations)),
        refuse_row, (void *)d, diag);
    arena_free(&arena);
    return status;
}

struct listing {
    struct arena *arena;
    struct saga_association_list *list;
};

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct listing *l = arg;
    struct saga_association_list *list = l->list;

    (void)diag;
    list->items = arena_grow(l->arena, list->items, list->count,
                             sizeof(*list->items));
    list->items[list->count++] = (struct saga_association_listed){
        arena_copy(l->arena, db_get_text(row, 0)),
        arena_copy(l->arena, db_get_text(row, 1)), db_get_int64(row, 2) != 0};
    return STATUS_OK;
}

enum status saga_association_store_list(struct db *db,
                                        const struct uuid *instance,
                                        size_t limit, struct arena *arena,
                                        struct saga_association_list *list,
                                        struct diag *diag)
{
    struct listing listing = {arena, list};
    char id[UUID_TEXT_LEN + 1];

    *list = (struct saga_association_list){.count = 0};
    uuid_format(instance, id);
    return db_rows_each(
        db,
        SQL(SAGA_ASSOCIATIONS_OF, db_string(id), db_integer((int64_t)limit)),
        take_row, &listing, diag);
}

struct finding {
    struct arena *arena;
    const char **saga_id;
};

static enum status take_id(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct finding *f = arg;

    (void)diag;
    *f->saga_id = arena_string(f->arena, db_get_text(row, 1));
    return STATUS_OK;
}

enum status saga_association_store_find(struct db *db, const char *saga_type,
                                        struct text name, struct text value,
                                        struct arena *arena,
                                        const char **saga_id, struct diag *diag)
{
    struct finding finding = {arena, saga_id};

    return db_rows_each(db,
                        DB_BIND(saga_table_sql(db, text_of(saga_type),
                                               SQL_SAGA_ASSOCIATIONS_LOAD),
                                db_string(saga_type), db_text_value(name),
                                db_texts(&value, 1)),
                        take_id, &finding, diag);
}
