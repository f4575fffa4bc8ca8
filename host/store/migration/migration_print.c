#include "store/migration/migration.h"

#include "store/migration/migration_ddl.h"

struct print {
    const struct names *names;
    struct buffer *out;
};

/* One changeset per statement, because DDL may commit at once. */
static enum status print_one(void *arg, const char *table, const char *name,
                             struct text ddl, struct diag *diag)
{
    const struct print *print = arg;

    (void)diag;
    buffer_printf(print->out, "\n-- changeset moontide:schema-%d-%s-%s\n",
                  SCHEMA_VERSION, table, name);
    /* The fence has no default; see sql/common/migration/002-fence.sql. */
    if (strcmp(table, print->names->table[TABLE_INSTANCES]) == 0)
        buffer_printf(print->out, "DELETE FROM %s;\n", table);
    buffer_printf(print->out, "%.*s;\n", TEXT_ARGS(ddl));
    return STATUS_OK;
}

static enum status print_missing(struct db *db, const struct names *names,
                                 const struct inspection *found,
                                 struct buffer *out, struct diag *diag)
{
    struct names all;
    enum status status = migration_ddl_names(db, names, &found->columns, &all,
                                             diag);

    buffer_printf(out,
                  SCHEMA_CHANGELOG "-- Extends this database for schema "
                                   "version %d, and locks out the workers of\n"
                                   "-- earlier releases. Stop all hosts, back "
                                   "up the database, apply this once, and\n"
                                   "-- then run `moontide schema upgrade`.\n",
                  SCHEMA_VERSION);
    if (status == STATUS_OK)
        status = migration_ddl_missing(db, &all, &found->columns, TABLES_ALL,
                                       print_one, &(struct print){names, out},
                                       diag);
    names_free(&all);
    return status == STATUS_OK ? schema_print_scripts(db_dialect(db), names,
                                                      found->absent, out, diag)
                               : status;
}

enum status migration_print(struct db *db, const struct schema_options *options,
                            struct buffer *out, struct diag *diag)
{
    struct inspection found;
    enum status status = inspection_read(db, options, &found, diag);

    if (found.older && status == STATUS_OK)
        status = print_missing(db, options->names, &found, out, diag);
    columns_free(&found.columns);
    /* The whole DDL is the remedy for a current schema with differences. */
    return status == STATUS_REFUSED && !found.older ? STATUS_OK : status;
}
