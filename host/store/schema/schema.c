#include "store/schema/schema.h"

#include "base/clock.h"
#include "driver/db/db_cluster.h"
#include "driver/db/db_vouch.h"
#include "sql_statements.h"
#include "store/schema/fill.h"
#include "store/schema/inspection.h"
#include "store/schema/routines.h"
#include "store/schema/seed.h"

#include <inttypes.h>
#include <stdio.h>

/* Causes of a refusal, in diag.constraint. */
#define OLDER    "older schema"
#define ABSENT   "no schema"
#define UNSEEDED "no rows"

static enum status with_cause(struct diag *diag, const char *cause)
{
    if (diag != NULL)
        (void)snprintf(diag->constraint, sizeof(diag->constraint), "%s", cause);
    return STATUS_REFUSED;
}

bool schema_is_older(const struct diag *diag)
{
    return diag->status == STATUS_REFUSED &&
           strcmp(diag->constraint, OLDER) == 0;
}

bool schema_is_absent(const struct diag *diag)
{
    return diag->status == STATUS_REFUSED &&
           strcmp(diag->constraint, ABSENT) == 0;
}

bool schema_is_unseeded(const struct diag *diag)
{
    return diag->status == STATUS_REFUSED &&
           strcmp(diag->constraint, UNSEEDED) == 0;
}

static enum status refuse_older(const struct schema_options *options,
                                const struct inspection *found,
                                struct diag *diag)
{
    if (found->version == SCHEMA_VERSION)
        (void)diag_set(
            diag, STATUS_REFUSED,
            "the migration of this database to schema version %d has not "
            "finished: wait for it, or continue it with `moontide schema "
            "upgrade`",
            SCHEMA_VERSION);
    else
        (void)diag_set(diag, STATUS_REFUSED,
                       "the schema of this database has version %" PRId64
                       " and this program needs %d; nothing was changed: stop "
                       "all hosts of the "
                       "earlier release, back up the database, %sand run "
                       "`moontide schema upgrade`",
                       found->version, SCHEMA_VERSION,
                       options->create
                           ? ""
                           : "apply the output of `moontide schema print`, ");
    return with_cause(diag, OLDER);
}

static enum status refuse_absent(struct db *db, struct diag *diag)
{
    (void)diag_set(
        diag, STATUS_REFUSED,
        "%s has no Moontide tables: `moontide append`, `moontide run` or "
        "`moontide schema upgrade` creates them",
        db_url_shown(db));
    return with_cause(diag, ABSENT);
}

static enum status refuse_unseeded(struct db *db, struct diag *diag)
{
    (void)diag_set(diag, STATUS_REFUSED,
                   "%s lacks the partition count, a counter or a mark: run "
                   "`moontide schema upgrade`",
                   db_url_shown(db));
    return with_cause(diag, UNSEEDED);
}

static enum status is_missing(struct db *db, const struct names *names,
                              const struct inspection *found,
                              enum status status, const char *remedy,
                              struct diag *diag)
{
    enum table_id like;
    const char *table = names_table(names, found->first, &like);
    const char *script = fill_script_of(db_dialect(db), like);

    return diag_set(
        diag, status,
        "table %s is missing in %s, or its user has no privileges on it (%zu "
        "of %zu tables found)%s; sql/%s/schema/*-%s.sql creates it",
        table, db_url_shown(db), found->tables, found->tables + found->missing,
        remedy, db_dialect(db), script != NULL ? script : "?");
}

/* --- preparing ------------------------------------------------------------ */

/* A script without a table has routines, which name every event table. */
static table_bits tables_of(struct text script)
{
    const table_bits creates = fill_created(script);

    return creates != 0 ? creates : TABLE_BIT(TABLE_EVENT_STORE);
}

/* Other scripts are skipped, because even with IF NOT EXISTS they lock tables
 * that are in use. */
enum status schema_create(struct db *db, const struct names *names,
                          table_bits tables, struct diag *diag)
{
    size_t count = 0;
    const struct catalog_script *scripts = catalog_scripts(db_dialect(db),
                                                           &count);

    for (size_t i = 0; i < count; i++) {
        enum status status;

        if ((tables & tables_of(scripts[i].text)) == 0)
            continue;
        status = fill_apply(db, scripts[i].text, names, diag);
        if (status != STATUS_OK && diag != NULL && diag->denied)
            return diag_wrap(
                diag,
                "grant this user CREATE, or let the database's owner run "
                "`moontide schema upgrade`: schema script \"%s\"",
                scripts[i].name);
        if (status != STATUS_OK)
            return diag_wrap(diag, "schema script \"%s\"", scripts[i].name);
    }
    return STATUS_OK;
}

static void report_tables(struct db *db, const struct names *names,
                          const struct inspection *found, struct buffer *report)
{
    for (size_t i = 0; i < names_tables(names); i++) {
        enum table_id like;
        const char *name = names_table(names, i, &like);

        if (name != NULL && !columns_has(&found->columns, name, NULL))
            buffer_printf(report, "created table %s (script %s)\n", name,
                          fill_script_of(db_dialect(db), like));
    }
}

/* MySQL commits each table at once, so the mark must precede the others. The
 * first script creates the table of the version. */
static enum status mark_copying(struct db *db, const struct names *names,
                                struct diag *diag)
{
    const struct db_value mark[] = {db_integer(SCHEMA_VERSION_COPYING),
                                    db_timestamp(clock_now(NULL))};
    size_t count;
    enum status status = fill_apply(
        db, catalog_scripts(db_dialect(db), &count)[0].text, names, diag);

    return status == STATUS_OK
               ? fill_execute(db, names, SQL_SCHEMA_VERSION_WRITE, mark, 2,
                              diag)
               : status;
}

/* Creates and seeds as `found` requires, inside a write transaction. It then
 * updates `found`. */
static enum status complete(struct db *db, const struct schema_options *options,
                            struct inspection *found, struct buffer *report,
                            struct diag *diag)
{
    const struct names *names = options->names;
    bool seeded = true;
    enum status status = options->copying ? mark_copying(db, names, diag)
                                          : STATUS_OK;

    if (status == STATUS_OK && found->missing > 0) {
        status = schema_create(db, names, found->absent, diag);
        if (status == STATUS_OK && report != NULL)
            report_tables(db, names, found, report);
    }
    if (status == STATUS_OK)
        status = seed_complete(db, names, &seeded, diag);
    if (status == STATUS_OK && !seeded)
        status = seed_insert(db, names, options->partitions, diag);
    if (status != STATUS_OK)
        return status;
    if (report != NULL && !seeded)
        buffer_append_string(report, "inserted the rows that were missing "
                                     "(partition count, counters, marks)\n");

    columns_free(&found->columns);
    status = inspection_run(db, options, found, diag);
    if (status == STATUS_OK && found->missing > 0)
        status = is_missing(db, names, found, STATUS_PERMANENT,
                            " although its script was applied", diag);
    return status;
}

static bool in_place(const struct inspection *found)
{
    return found->missing == 0 && found->seeded;
}

static enum status check_allowed(struct db *db,
                                 const struct schema_options *options,
                                 const struct inspection *found, bool create,
                                 struct diag *diag)
{
    if (found->older)
        return refuse_older(options, found, diag);
    if (create)
        return found->tables == 0 ? db_cluster_check_engine(db, diag)
                                  : STATUS_OK;
    if (found->missing > 0)
        return is_missing(
            db, options->names, found, STATUS_CONFIG,
            " and schema.create is off: run `moontide schema upgrade`", diag);
    return STATUS_OK;
}

static enum status make_ready(struct db *db,
                              const struct schema_options *options, bool create,
                              struct buffer *report, struct diag *diag)
{
    struct inspection found = {.columns = COLUMNS_EMPTY};
    bool ready;
    enum status status;

    status = inspection_read(db, options, &found, diag);
    if (status == STATUS_OK)
        status = check_allowed(db, options, &found, create, diag);
    if (status == STATUS_OK && options->log != NULL)
        inspection_warn(db, options, &found);
    ready = in_place(&found);
    columns_free(&found.columns);
    if (status != STATUS_OK || ready)
        return status;

    /* Check again under the lock, because another program may have been
     * faster. */
    status = db_begin_schema(db, diag);
    if (status != STATUS_OK)
        return status;
    status = inspection_run(db, options, &found, diag);
    if (status == STATUS_OK)
        status = check_allowed(db, options, &found, create, diag);
    if (status == STATUS_OK && !in_place(&found))
        status = complete(db, options, &found, report, diag);
    columns_free(&found.columns);
    return db_end(db, status, diag);
}

enum status schema_prepare(struct db *db, const struct schema_options *options,
                           struct diag *diag)
{
    return db_vouch_holds_rows(db)
               ? STATUS_OK
               : make_ready(db, options, options->create, NULL, diag);
}

enum status schema_upgrade(struct db *db, const struct schema_options *options,
                           struct buffer *report, struct diag *diag)
{
    struct buffer lines = BUFFER_EMPTY; /* a failure may undo them */
    enum status status = make_ready(db, options, true, &lines, diag);

    if (status == STATUS_OK)
        buffer_append_text(report, buffer_text(&lines));
    buffer_free(&lines);
    if (status == STATUS_OK)
        status = routines_upgrade(db, options->names, report, diag);
    if (status == STATUS_OK && report->len == 0)
        buffer_printf(report,
                      "the schema has version %d and is complete: there was "
                      "nothing to do\n",
                      SCHEMA_VERSION);
    return status;
}

enum status schema_verify(struct db *db, const struct schema_options *options,
                          struct diag *diag)
{
    struct inspection found = {.columns = COLUMNS_EMPTY};
    enum status status;

    if (db_vouch_holds_rows(db))
        return STATUS_OK;
    status = inspection_read(db, options, &found, diag);
    if (status == STATUS_OK && found.tables == 0)
        status = refuse_absent(db, diag);
    else if (status == STATUS_OK && found.older)
        status = refuse_older(options, &found, diag);
    else if (status == STATUS_OK && found.missing > 0)
        status = is_missing(db, options->names, &found, STATUS_REFUSED,
                            ": run `moontide schema upgrade`", diag);
    else if (status == STATUS_OK && !found.seeded)
        status = refuse_unseeded(db, diag);
    columns_free(&found.columns);
    return status;
}

enum status schema_lock(struct db *db, struct diag *diag)
{
    enum status status = db_begin_schema(db, diag);

    /* With transactional DDL, a driver may lock only at the first script. */
    if (status == STATUS_OK && (db_abilities(db) & DB_CAN_UNDO_DDL) != 0)
        status = db_script(db, TEXT_LITERAL(""), DB_HOST, diag);
    if (status != STATUS_OK)
        db_rollback(db);
    return status;
}
