#include "app/ops/read/live_fields.h"

#include "driver/db/shape.h"
#include "engine/rows/registry.h"

#include <strings.h>

static bool is_hosts(const char *name)
{
    return strcasecmp(name, "read_model_id") == 0 ||
           strcasecmp(name, "message_id") == 0 ||
           strcasecmp(name, "state") == 0;
}

static struct declaration_field field_of(const char *name,
                                         const struct db_shape_column *column)
{
    struct declaration_field field = {
        .name = name, .type = FIELD_TEXT, .optional = true};

    for (enum field_type type = FIELD_INTEGER; type <= FIELD_BYTES; type++)
        if (type != FIELD_ENUM && declaration_field_kind(type) == column->kind)
            field.type = type;
    if (field.type == FIELD_DECIMAL) {
        field.precision = column->precision;
        field.scale = column->scale;
    }
    return field;
}

/* Takes the field's name from the request, because a database may change the
 * case of the column name. */
static enum status add_field(const struct declaration *declared,
                             const struct db_shape *table, const char *name,
                             struct declaration_field *fields, size_t *count,
                             struct diag *diag)
{
    const struct db_shape_column *column = db_shape_find(table, name);

    if (column != NULL && !is_hosts(name))
        fields[(*count)++] = field_of(name, column);
    for (size_t i = 0; column == NULL && i < declared->nfields; i++)
        if (strcmp(declared->fields[i].name, name) == 0)
            return diag_set(
                diag, STATUS_FAILED,
                "table %s has no column for the field '%s' until projection "
                "'%s' is "
                "rebuilt with these scripts; see `moontide status %s`",
                table->name, name, declared->name, declared->name);
    return STATUS_OK;
}

enum status live_fields_adapt(struct application *app,
                              struct read_model_request *request,
                              struct arena *arena, struct diag *diag)
{
    const struct declaration *d = request->declaration;
    const struct consumer_name name = {CONSUMER_TYPE_PROJECTION, d->name};
    const char *order = request->order != NULL
                            ? request->order + (request->order[0] == '-')
                            : "key";
    bool sorts = strcmp(order, "key") != 0, exists = false;
    struct declaration_field *fields;
    struct declaration *live;
    struct consumer_row row;
    struct db_shape table;
    enum status status;

    if (d->kind != DECLARATION_PROJECTION || (request->nwhere == 0 && !sorts))
        return STATUS_OK;
    status = registry_read(app->db, &name, &row, diag);
    if (status == STATUS_OK &&
        fingerprint_compare(&row.fingerprint, &d->fingerprint)
            .part[FINGERPRINT_SHAPE])
        status = db_describe_table(app->db, d->table, arena, &table, &exists,
                                   diag);
    if (status != STATUS_OK || !exists)
        return status;
    fields = arena_alloc(arena, (request->nwhere + 1) * sizeof(*fields));
    live = arena_alloc(arena, sizeof(*live));
    *live = *d;
    live->fields = fields;
    live->nfields = 0;
    for (size_t i = 0; status == STATUS_OK && i < request->nwhere; i++)
        status = add_field(d, &table, request->where[i].field, fields,
                           &live->nfields, diag);
    if (status == STATUS_OK && sorts)
        status = add_field(d, &table, order, fields, &live->nfields, diag);
    request->declaration = live;
    return status;
}
