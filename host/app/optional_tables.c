#include "app/optional_tables.h"

#include "base/backoff.h"
#include "store/schema/keys.h"
#include "store/schema/rights.h"
#include "store/schema/schema.h"

#define READ_WRITE (RIGHT_SELECT | RIGHT_INSERT | RIGHT_UPDATE | RIGHT_DELETE)

static enum status prepare(struct application *app, table_bits tables,
                           bool create, struct diag *diag)
{
    const struct schema_options schema = {
        .names = &app->settings->names,
        .partitions = app->settings->partitions,
        .create = create,
        .copying = app->settings->copying,
        .optional = tables,
    };
    enum status status = schema_prepare(app->db, &schema, diag);

    if (status == STATUS_CONFIG && !create)
        return diag_append(diag, "; run `moontide schema upgrade`, or apply "
                                 "that script from `moontide schema print`");
    if (status != STATUS_OK)
        return status;
    return keys_require(app->db, schema.names, tables, NULL, diag);
}

static enum status blame_setting(enum status status, struct diag *diag)
{
    return status == STATUS_CONFIG || status == STATUS_REFUSED
               ? diag_wrap(diag, "schema.require_safeguards")
               : status;
}

enum status optional_tables_safeguard(struct application *app, bool create,
                                      struct diag *diag)
{
    if (!app->settings->require_safeguards)
        return STATUS_OK;
    return blame_setting(prepare(app, OPTIONAL_TABLES_SAFEGUARDS, create, diag),
                         diag);
}

enum status optional_tables_check(struct application *app, table_bits tables,
                                  struct diag *diag)
{
    return tables != 0 ? prepare(app, tables, false, diag) : STATUS_OK;
}

enum status optional_tables_survey(struct application *app, struct diag *diag)
{
    enum status status = prepare(app, TABLES_ALL & ~TABLES_CORE, false, diag);

    app->tables_surveyed = status == STATUS_OK;
    return backoff_helps(status) ? status : STATUS_OK;
}

enum status optional_tables_require(struct application *app, table_bits tables,
                                    struct diag *diag)
{
    const struct settings *settings = app->settings;
    struct rights_wanted wanted[TABLE_COUNT];
    size_t count = 0;
    enum status status = STATUS_OK;

    for (int id = 0; id < TABLE_COUNT; id++)
        if ((tables & TABLE_BIT(id)) != 0)
            wanted[count++] = (struct rights_wanted){settings->names.table[id],
                                                     READ_WRITE};
    if (count == 0)
        return STATUS_OK;
    if (!app->tables_surveyed)
        status = prepare(app, tables, settings->schema_create, diag);
    if (status != STATUS_OK)
        return status;
    return rights_check(app->db, wanted, count, diag);
}

enum status optional_tables_try(struct application *app, table_bits tables,
                                bool *usable, struct diag *diag)
{
    enum status status = optional_tables_require(app, tables, diag);

    /* After a failed reload, the running scripts must keep using the tables. */
    if (backoff_helps(status))
        return status;
    if (status != STATUS_OK && app->settings->require_safeguards &&
        (tables & OPTIONAL_TABLES_SAFEGUARDS) != 0)
        return blame_setting(status, diag);
    *usable = status == STATUS_OK;
    return STATUS_OK;
}

bool optional_tables_can_read(struct application *app, enum table_id id)
{
    const struct names *names = &app->settings->names;
    struct diag ignored;
    bool exists = false, held = false;

    return schema_has_table(app->db, names, id, &exists, &ignored) ==
               STATUS_OK &&
           exists &&
           rights_held(app->db, names->table[id], RIGHT_SELECT, &held,
                       &ignored) == STATUS_OK &&
           held;
}
