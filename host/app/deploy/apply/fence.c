#include "app/deploy/apply/fence.h"

#include "app/deploy/facts/changed.h"
#include "engine/rows/checkpoint.h"
#include "sql_statements.h"

static bool has(const struct fence *f, const struct consumer_name *name)
{
    for (size_t i = 0; i < f->count; i++)
        if (text_equal(f->names[i], text_of(name->name)) &&
            text_equal(f->types[i], text_of(name->type)))
            return true;
    return false;
}

void fence_add(struct fence *f, const struct consumer_name *name)
{
    if (has(f, name))
        return;
    f->types = arena_grow(&f->arena, f->types, f->count, sizeof(*f->types));
    f->names = arena_grow(&f->arena, f->names, f->count, sizeof(*f->names));
    f->types[f->count] = arena_copy(&f->arena, text_of(name->type));
    f->names[f->count++] = arena_copy(&f->arena, text_of(name->name));
}

enum status fence_add_changed(struct fence *f, const struct script *previous,
                              const struct script *next, struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(
        previous != NULL ? previous : next, &count);
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        const struct consumer_name name = {declaration_consumer_type(&list[i]),
                                           list[i].name};
        struct consumer_row row;

        if (has(f, &name) ||
            (previous != NULL &&
             changed_in(previous, next, &list[i]) == CHANGED_NOT))
            continue;
        status = registry_read(f->app->db, &name, &row, diag);
        /* Checkpoints are locked before leases, as in a batch. */
        if (status == STATUS_OK && row.exists)
            status = checkpoint_lock_all(f->app->db, row.id, diag);
        if (status == STATUS_OK && row.exists)
            fence_add(f, &name);
    }
    return status;
}

/* Missing leases are created first, so that none can be taken unfenced. */
enum status fence_write(const struct fence *f, struct diag *diag)
{
    struct db *db = f->app->db;
    enum status status = STATUS_OK;

    if (f->count > 0)
        status = db_write(db,
                          SQL(OWNERSHIP_INSERT, db_texts(f->types, f->count),
                              db_texts(f->names, f->count),
                              db_integer(f->app->settings->partitions)),
                          diag);
    for (size_t i = 0; status == STATUS_OK && i < f->count; i++)
        status = db_write(db,
                          SQL(OWNERSHIP_FENCE, db_text_value(f->types[i]),
                              db_text_value(f->names[i]), db_texts(NULL, 0)),
                          diag);
    return status;
}

void fence_free(struct fence *f)
{
    arena_free(&f->arena);
}
