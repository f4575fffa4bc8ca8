#include "store/schema/routines.h"

#include "driver/db/db_vouch.h"
#include "sql_statements.h"
#include "store/schema/fill.h"

struct routine {
    const char *script;
    enum sql_statement state;
};

static const struct routine ROUTINES[] = {
    {"append", SQL_SCHEMA_ROUTINE_STATE},
    {"emit", SQL_SCHEMA_EMIT_STATE},
    {"enqueue", SQL_SCHEMA_ENQUEUE_STATE},
    {"tags", SQL_SCHEMA_TAGS_STATE},
};

#define ROUTINE_COUNT (sizeof(ROUTINES) / sizeof(ROUTINES[0]))

#define OUTDATED                                                               \
    "the SQL %s routine is outdated; run `moontide schema upgrade` as its "    \
    "owner, or apply the script \"%s\" from `moontide schema print`"

struct survey {
    struct db *db;
    size_t missing;
    size_t outdated;
};

static enum status survey_one(void *arg, struct text filled, const char *table,
                              struct diag *diag)
{
    struct survey *survey = arg;
    const struct db_sql sql = db_sql_make(filled, DB_HOST);
    int64_t current = 0;
    bool found = false;
    enum status status = db_query_int64(survey->db, DB_BIND(&sql), &current,
                                        &found, diag);

    (void)table;
    survey->missing += !found;
    survey->outdated += found && current != 1;
    return status;
}

static enum status survey_all(struct db *db, const struct names *names,
                              const struct routine *routine,
                              struct survey *survey, struct diag *diag)
{
    struct text query = catalog_raw(db_dialect(db), routine->state);
    enum status status;

    *survey = (struct survey){.db = db};
    /* Not every dialect has routines. */
    if (query.len == 0 || db_vouch_holds(db))
        return STATUS_OK;
    status = db_begin_read(db, diag);
    if (status == STATUS_OK)
        status = fill_each(query, names, survey_one, survey, diag);
    db_rollback(db);
    return status;
}

static enum status install(struct db *db, const struct names *names,
                           const struct routine *routine, struct diag *diag)
{
    size_t count = 0;
    const struct catalog_script *scripts = catalog_scripts(db_dialect(db),
                                                           &count);
    enum status status = db_begin_schema(db, diag);

    for (size_t i = 0; i < count && status == STATUS_OK; i++) {
        if (strcmp(scripts[i].name, routine->script) == 0)
            status = fill_apply(db, scripts[i].text, names, diag);
    }
    status = db_end(db, status, diag);
    if (status != STATUS_OK)
        (void)diag_wrap(diag, "cannot install the SQL %s routines",
                        routine->script);
    return status;
}

static enum status upgrade(struct db *db, const struct names *names,
                           const struct routine *routine, struct buffer *report,
                           struct diag *diag)
{
    struct survey survey;
    enum status status = survey_all(db, names, routine, &survey, diag);

    if (status != STATUS_OK || survey.missing + survey.outdated == 0)
        return status;
    status = install(db, names, routine, diag);
    if (status == STATUS_OK)
        buffer_printf(report,
                      "installed the %s routines (%zu missing, %zu "
                      "outdated)\n",
                      routine->script, survey.missing, survey.outdated);
    return status;
}

static enum status prepare(struct db *db, const struct routine *routine,
                           const struct schema_options *options,
                           struct diag *diag)
{
    struct survey survey;
    enum status status = survey_all(db, options->names, routine, &survey, diag);

    if (status == STATUS_OK && options->create &&
        survey.missing + survey.outdated > 0) {
        status = install(db, options->names, routine, diag);
        if (status == STATUS_OK)
            return status;
    }
    if (survey.outdated > 0 &&
        (status == STATUS_OK || status == STATUS_PERMANENT))
        return diag_set(diag, STATUS_REFUSED, OUTDATED, routine->script,
                        routine->script);
    /* A routine that looks missing may only be hidden from this user. */
    return survey.outdated == 0 &&
                   (status == STATUS_PERMANENT || status == STATUS_CONFLICT)
               ? STATUS_OK
               : status;
}

enum status routines_upgrade(struct db *db, const struct names *names,
                             struct buffer *report, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < ROUTINE_COUNT; i++)
        status = upgrade(db, names, &ROUTINES[i], report, diag);
    return status;
}

enum status routines_check(struct db *db, const struct names *names,
                           struct diag *diag)
{
    struct survey survey;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < ROUTINE_COUNT; i++) {
        status = survey_all(db, names, &ROUTINES[i], &survey, diag);
        if (status == STATUS_OK && survey.outdated > 0)
            status = diag_set(diag, STATUS_REFUSED, OUTDATED,
                              ROUTINES[i].script, ROUTINES[i].script);
    }
    return status;
}

enum status routines_prepare(struct db *db,
                             const struct schema_options *options,
                             struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < ROUTINE_COUNT; i++)
        status = prepare(db, &ROUTINES[i], options, diag);
    return status;
}
