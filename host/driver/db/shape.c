#include "driver/db/shape.h"

#include "driver/db/db_core.h"
#include "driver/db/placeholder.h"

#include <strings.h>

enum status db_create_table(struct db *db, const struct db_shape *shape,
                            struct diag *diag)
{
    enum status status;

    diag = db_core_diag(db, diag);
    status = db_core_prepare(db, diag);
    if (status != STATUS_OK)
        return status;
    status = db->driver->create_table(db->session, shape, diag);
    return db_core_record_status(db, status, diag);
}

enum status db_alter_table(struct db *db,
                           const struct db_alteration *alteration,
                           struct diag *diag)
{
    const bool probes = alteration->trial &&
                        (db_abilities(db) & DB_CAN_UNDO_DDL) == 0;
    const struct text table = text_of(probes ? DB_PROBE_TABLE
                                             : alteration->actual->name);
    enum status status;

    diag = db_core_diag(db, diag);
    status = db_core_prepare(db, diag);
    if (status == STATUS_OK)
        status = ddl_wait_begin(db, table, diag);
    if (status != STATUS_OK)
        return status;
    traits_expire(db);
    status = db->driver->alter_table(db->session, alteration, diag);
    ddl_wait_end(db, table, status, diag);
    return db_core_record_status(db, status, diag);
}

const struct db_shape_column *db_shape_find(const struct db_shape *shape,
                                            const char *name)
{
    for (size_t i = 0; i < shape->ncolumns; i++)
        if (strcasecmp(shape->columns[i].name, name) == 0)
            return &shape->columns[i];
    return NULL;
}

enum status db_describe_table(struct db *db, const char *name,
                              struct arena *arena, struct db_shape *shape,
                              bool *exists, struct diag *diag)
{
    enum status status;

    *exists = false;
    diag = db_core_diag(db, diag);
    status = db_core_prepare(db, diag);
    if (status != STATUS_OK)
        return status;
    status = db->driver->describe_table(db->session, name, arena, shape, exists,
                                        diag);
    return db_core_record_status(db, status, diag);
}

void db_print_table(const struct db *db, const struct db_shape *shape,
                    struct buffer *out)
{
    db->driver->print_table(db->session, shape, out);
}

/* Every driver indents the columns of CREATE TABLE, one on each line. */
void db_print_column(const struct db *db, const struct db_shape_column *column,
                     const char *separator, struct buffer *out)
{
    struct db_shape_column plain = *column;
    struct buffer ddl = BUFFER_EMPTY;
    const char *line;

    plain.primary = false;
    db_print_table(db, &(struct db_shape){"t", &plain, 1}, &ddl);
    line = ddl.data + strcspn(ddl.data, "\n");
    for (bool more = true; more; line += strcspn(line, "\n")) {
        size_t len;

        line += strspn(line, "\n ");
        len = strcspn(line, "\n");
        more = line[len - 1] == ',';
        buffer_printf(out, "%.*s%s", (int)len - more, line,
                      more ? separator : "");
    }
    buffer_free(&ddl);
}

const char *db_stored_name(const struct db *db, const char *name, int scale,
                           struct arena *arena)
{
    char *units;

    if (scale == 0 || placeholder_has_decimals(db_dialect(db)))
        return name;
    units = arena_alloc(arena, strlen(name) + sizeof(DB_UNITS_SUFFIX));
    memcpy(stpcpy(units, name), DB_UNITS_SUFFIX, sizeof(DB_UNITS_SUFFIX));
    return units;
}

void db_print_name(const struct db *db, const char *name, struct buffer *out)
{
    db->driver->print_name(name, out);
}

bool db_is_lock_table(const char *name)
{
    return strcasecmp(name, "MOONTIDE_WRITE_LOCK") == 0 ||
           strcasecmp(name, "MOONTIDE_SCHEMA_LOCK") == 0;
}

const char *db_column_fits(const struct db *db,
                           const struct db_shape_column *wanted,
                           const struct db_shape_column *actual)
{
    return db->driver->column_fits(db->session, wanted, actual);
}

struct db_value db_column_value(const struct db *db, enum db_kind kind,
                                struct db_value value, struct arena *arena)
{
    struct buffer date = BUFFER_EMPTY;

    if (kind != DB_KIND_DATE || value.type != DB_TEXT ||
        db->driver->print_date == NULL)
        return value;
    db->driver->print_date(value.as.text, &date);
    value.as.text = arena_copy(arena, buffer_text(&date));
    buffer_free(&date);
    return value;
}

const char *db_kept_prefix(const char *name)
{
    static const char *const kept[] = {"sqlite_", "pg_"};

    for (size_t i = 0; i < sizeof(kept) / sizeof(kept[0]); i++)
        if (strncasecmp(name, kept[i], strlen(kept[i])) == 0)
            return kept[i];
    return NULL;
}
