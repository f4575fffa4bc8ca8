#include "app/deploy/facts/table_change.h"

#include "app/declared_table.h"
#include "driver/db/shape.h"

#include <ctype.h>

static bool has_shape_of(const struct script *previous,
                         const struct declaration *declaration)
{
    size_t count = 0;
    const struct declaration *list = previous != NULL
                                         ? script_declarations(previous, &count)
                                         : NULL;

    for (size_t i = 0; i < count; i++)
        if (strcmp(list[i].name, declaration->name) == 0)
            return strcmp(list[i].fingerprint.part[FINGERPRINT_SHAPE],
                          declaration->fingerprint.part[FINGERPRINT_SHAPE]) ==
                   0;
    return false;
}

enum status table_change_inspect(struct application *app,
                                 const struct script *previous,
                                 const struct declaration *d, bool *creates,
                                 struct diag *diag)
{
    bool skips = false;
    enum status status;

    *creates = false;
    if (has_shape_of(previous, d))
        return STATUS_OK;
    status = declared_table_on_change(app, d, &skips, diag);
    if (status != STATUS_OK || skips)
        return status;
    *creates = true;
    return d->kind == DECLARATION_PROJECTION
               ? declared_table_check(app, d, creates, diag)
               : STATUS_OK;
}

/* A database may store an unquoted name in lower case. */
static enum status find_table(struct db *db, struct text name, bool *exists,
                              struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    char *lower = arena_alloc_zero(&arena, name.len + 1);
    struct db_shape shape;
    enum status status = db_describe_table(db, arena_string(&arena, name),
                                           &arena, &shape, exists, diag);

    for (size_t i = 0; i < name.len; i++)
        lower[i] = (char)tolower((unsigned char)name.data[i]);
    if (status == STATUS_OK && !*exists)
        status = db_describe_table(db, lower, &arena, &shape, exists, diag);
    arena_free(&arena);
    return status;
}

enum status table_change_find_missing(struct db *db,
                                      const struct declaration *d,
                                      struct text *missing, struct diag *diag)
{
    struct text table = TEXT_NONE;
    bool exists = true;
    enum status status;

    *missing = TEXT_NONE;
    if (d->tables_sql.data == NULL)
        return STATUS_OK;
    status = db_begin_read(db, diag);
    for (size_t i = 0; status == STATUS_OK && exists && i < d->ntables; i++) {
        table = text_of(d->tables[i]);
        status = find_table(db, table, &exists, diag);
    }
    db_rollback(db);
    if (status == STATUS_OK && !exists)
        *missing = table;
    return status;
}
