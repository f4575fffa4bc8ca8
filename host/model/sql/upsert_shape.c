#include "model/sql/upsert_shape.h"

#include "store/schema/names.h"

static enum status check_columns(const struct handler_value *keys, size_t nkeys,
                                 const struct handler_value *values,
                                 size_t nvalues, struct diag *diag)
{
    enum status status = STATUS_OK;

    if (nkeys == 0)
        return diag_set(diag, STATUS_INVALID,
                        "an upsert needs at least one key column");
    for (size_t i = 0; status == STATUS_OK && i < nkeys + nvalues; i++) {
        const struct handler_value *v = i < nkeys ? &keys[i]
                                                  : &values[i - nkeys];

        status = names_identifier("column", v->column, diag);
        for (size_t k = 0; status == STATUS_OK && i >= nkeys && k < nkeys; k++)
            if (strcmp(keys[k].column, v->column) == 0)
                status = diag_set(
                    diag, STATUS_INVALID,
                    "column '%s' is both a key and a value in one upsert",
                    v->column);
    }
    return status;
}

static bool matches(const struct upsert_shape *shape, const char *table,
                    const struct handler_value *keys, size_t nkeys,
                    const struct handler_value *values, size_t nvalues)
{
    const struct db_column *c = shape->table.columns;

    if (nkeys != shape->nkeys || nkeys + nvalues != shape->table.ncolumns ||
        strcmp(table, shape->table.name) != 0)
        return false;
    for (size_t i = 0; i < nkeys; i++)
        if (strcmp(c[i].name, keys[i].column) != 0)
            return false;
    for (size_t i = 0; i < nvalues; i++)
        if (strcmp(c[nkeys + i].name, values[i].column) != 0 ||
            (c[nkeys + i].role == DB_ADD) != values[i].add)
            return false;
    return true;
}

enum status upsert_shape_of(struct upsert_shape **list, struct arena *arena,
                            const char *table, const struct handler_value *keys,
                            size_t nkeys, const struct handler_value *values,
                            size_t nvalues, const char *where,
                            struct upsert_shape **shape, struct diag *diag)
{
    struct db_column *columns;

    for (*shape = *list; *shape != NULL; *shape = (*shape)->next)
        if (matches(*shape, table, keys, nkeys, values, nvalues) &&
            (where == NULL || (*shape)->where == NULL ||
             strcmp(where, (*shape)->where) == 0))
            return STATUS_OK;
    if (names_identifier("table", table, diag) != STATUS_OK ||
        check_columns(keys, nkeys, values, nvalues, diag) != STATUS_OK) {
        if (diag != NULL)
            diag->status = STATUS_INVALID;
        return STATUS_INVALID;
    }
    columns = arena_alloc(arena, (nkeys + nvalues) * sizeof(*columns));
    for (size_t i = 0; i < nkeys; i++)
        columns[i] = (struct db_column){
            .name = arena_string(arena, text_of(keys[i].column)),
            .role = DB_KEY,
        };
    for (size_t i = 0; i < nvalues; i++)
        columns[nkeys + i] = (struct db_column){
            .name = arena_string(arena, text_of(values[i].column)),
            .role = values[i].add ? DB_ADD : DB_SET,
        };
    *shape = arena_alloc(arena, sizeof(**shape));
    **shape = (struct upsert_shape){
        .next = *list,
        .table = {arena_string(arena, text_of(table)), columns, nkeys + nvalues,
                  DB_SCRIPT},
        .nkeys = nkeys,
    };
    *list = *shape;
    return STATUS_OK;
}
