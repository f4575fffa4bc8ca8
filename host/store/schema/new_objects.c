#include "store/schema/new_objects.h"

#include "driver/db/catalog.h"
#include "driver/db/shape.h"
#include "sql_statements.h"

struct schema_object {
    const char *kind, *name, *table, *drop;
    bool unwanted;
};

static enum status take_object(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct new_objects *objects = arg;
    struct arena *arena = &objects->arena;

    (void)diag;
    objects->items = arena_grow(arena, objects->items, objects->count,
                                sizeof(*objects->items));
    objects->items[objects->count++] = (struct schema_object){
        .kind = arena_string(arena, db_get_text(row, 0)),
        .name = arena_string(arena, db_get_text(row, 1)),
        .table = arena_string(arena, db_get_text(row, 2)),
        .drop = arena_string(arena, db_get_text(row, 3))};
    return STATUS_OK;
}

static enum status list(struct new_objects *objects, struct diag *diag)
{
    const struct text text = catalog_raw(db_dialect(objects->db),
                                         SQL_SCHEMA_OBJECTS);
    struct db_sql sql;

    if (text.data == NULL)
        return STATUS_OK;
    sql = db_sql_make(text, DB_HOST);
    return db_rows_each(objects->db, DB_BIND(&sql), take_object, objects, diag);
}

enum status new_objects_begin(struct new_objects *objects, struct diag *diag)
{
    enum status status = list(objects, diag);

    objects->old = status == STATUS_OK ? objects->count : 0;
    return status;
}

/* An index of a new table is dropped or kept with that table. */
static bool is_new(const struct new_objects *objects,
                   const struct schema_object *object)
{
    bool has_old_table = false;

    for (size_t i = 0; i < objects->old; i++) {
        if (strcmp(objects->items[i].drop, object->drop) == 0)
            return false;
        has_old_table |= strcmp(objects->items[i].table, object->table) == 0;
    }
    return has_old_table == (strcmp(object->kind, "index") == 0);
}

static bool is_empty(struct db *db, const char *table)
{
    struct buffer text = BUFFER_EMPTY;
    struct db_sql sql;
    int64_t one;
    bool found, empty;

    buffer_append_string(&text, "SELECT 1 FROM ");
    db_print_name(db, table, &text);
    buffer_append_string(&text, " LIMIT 1");
    sql = db_sql_make(buffer_text(&text), DB_HOST);
    empty = db_query_int64(db, DB_BIND(&sql), &one, &found, NULL) ==
                STATUS_OK &&
            !found;
    buffer_free(&text);
    return empty;
}

static bool drop(struct db *db, const struct schema_object *object)
{
    const bool dropped = db_begin_schema(db, NULL) == STATUS_OK &&
                         (strcmp(object->kind, "table") != 0 ||
                          is_empty(db, object->name)) &&
                         db_script(db, text_of(object->drop), DB_HOST, NULL) ==
                             STATUS_OK;

    db_rollback(db);
    return dropped;
}

void new_objects_drop(struct new_objects *objects, new_objects_fn selects,
                      void *arg, struct diag *diag)
{
    struct schema_object *first, *end;
    struct diag error;

    if (objects->old == 0)
        return;
    if (list(objects, &error) != STATUS_OK) {
        diag_append(diag, "; new tables and indexes may remain: %s",
                    error.message);
        return;
    }
    first = objects->items + objects->old;
    end = objects->items + objects->count;
    for (struct schema_object *o = first; o < end; o++)
        o->unwanted = selects(arg, o->name, o->table) && is_new(objects, o);
    /* A foreign key protects an object until its own table is dropped. */
    for (bool again = true; again;) {
        again = false;
        for (struct schema_object *o = first; o < end; o++)
            if (o->unwanted && drop(objects->db, o)) {
                o->unwanted = false;
                again = true;
            }
    }
    for (const struct schema_object *o = first; o < end; o++)
        if (o->unwanted)
            diag_append(diag, "; the new %s %s remains", o->kind, o->name);
}
