#include "front/cli/cli.h"

#include "app/application_steps.h"
#include "app/deploy/apply/upgrade.h"
#include "app/rebuild/owed_tables.h"
#include "app/tries.h"
#include "base/json.h"
#include "base/result.h"
#include "driver/db/url.h"
#include "feature/erasure/erasure_indexes.h"
#include "store/schema/counters.h"
#include "store/schema/schema.h"

/* The scripts only add optional indexes, so the schema does without scripts
 * that are missing or do not load. After true, the caller closes `app`. */
static bool load_scripts(struct cli *cli, const struct settings *settings,
                         struct application *app)
{
    struct diag diag;

    if (application_load(settings, APPLICATION_EVENT_TYPES, TEXT_NONE, app,
                         &diag) != STATUS_OK) {
        if (!cli->quiet)
            fputs("moontide: the scripts do not load, so any indexes for "
                  "`personal` are omitted; see `moontide check`\n",
                  cli->err);
        return false;
    }
    if (app->script != NULL)
        return true;
    application_close(app);
    return false;
}

static enum status print_whole(struct cli *cli, const char *dialect,
                               const struct settings *settings,
                               struct buffer *ddl, struct diag *diag)
{
    struct application app;
    enum status status = schema_print(
        dialect, settings != NULL ? &settings->names : NULL, ddl, diag);

    if (status == STATUS_OK && settings != NULL &&
        load_scripts(cli, settings, &app)) {
        status = erasure_indexes_print(&app, dialect, ddl, diag);
        application_close(&app);
    }
    return status;
}

/* `settings` is NULL for placeholders, and `db` without a connection. */
static enum status print_schema(struct cli *cli, const char *dialect,
                                const struct settings *settings, struct db *db,
                                struct diag *diag)
{
    struct buffer ddl = BUFFER_EMPTY;
    struct buffer out = BUFFER_EMPTY;
    struct result r;
    enum status status = STATUS_OK;

    if (db != NULL && settings != NULL && !settings->schema_create) {
        const struct schema_options options = application_schema(settings);

        status = migration_print(db, &options, &ddl, diag);
    }
    if (status == STATUS_OK && ddl.len == 0)
        status = print_whole(cli, dialect, settings, &ddl, diag);
    if (status == STATUS_OK && cli->json) {
        r = result_begin(&out);
        result_string(&r, "dialect", dialect);
        result_text(&r, "ddl", buffer_text(&ddl));
        result_end(&r);
        buffer_append_char(&out, '\n');
        fwrite(out.data, 1, out.len, cli->out);
    } else if (status == STATUS_OK) {
        fwrite(buffer_text(&ddl).data, 1, ddl.len, cli->out);
    }
    buffer_free(&ddl);
    buffer_free(&out);
    return status;
}

/* Prints the report, which has one line per change. */
static void print_report(struct cli *cli, struct text report)
{
    struct buffer out = BUFFER_EMPTY;

    if (!cli->json) {
        fwrite(report.data, 1, report.len, cli->out);
        return;
    }
    buffer_append_string(&out, "{\"changes\":[");
    for (size_t at = 0; at < report.len;) {
        const char *line = report.data + at;
        const char *end = memchr(line, '\n', report.len - at);
        size_t len = end != NULL ? (size_t)(end - line) : report.len - at;

        if (at > 0)
            buffer_append_char(&out, ',');
        json_write_string(&out, (struct text){line, len});
        at += len + 1;
    }
    buffer_append_string(&out, "]}\n");
    fwrite(out.data, 1, out.len, cli->out);
    buffer_free(&out);
}

struct upgrading {
    struct db *db;
    const struct schema_options *options;
    struct buffer *report;
};

static enum status upgrade(void *arg, struct diag *diag)
{
    const struct upgrading *u = arg;

    return schema_upgrade(u->db, u->options, u->report, diag);
}

/* The user need not be a host's, so its privileges are not checked. */
static enum status migrate(struct cli *cli, const struct settings *settings,
                           struct db *db, struct buffer *report,
                           struct diag *diag)
{
    struct application app;
    struct migration_options options;
    enum status status = application_load(settings, 0, TEXT_NONE, &app, diag);

    if (status != STATUS_OK)
        return status;
    if (cli->quiet && app.log.level < LOG_WARN)
        app.log.level = LOG_WARN;
    options = upgrade_options(&app);
    options.check = NULL;
    options.report = report;
    status = migration_run(db, &options, diag);
    application_close(&app);
    return status;
}

static void announce_indexes(const char *table)
{
    fprintf(stderr,
            "creating the indexes of %s; a large table waits for all older "
            "transactions, such as a backup\n",
            table);
}

static enum status upgrade_schema(struct cli *cli,
                                  const struct settings *settings,
                                  struct diag *diag)
{
    struct schema_options options = {
        .names = &settings->names,
        .partitions = settings->partitions,
        .create = true,
    };
    struct buffer report = BUFFER_EMPTY;
    struct application app;
    struct db *db;
    bool loaded;
    enum status status = application_connect(settings, false, &db, diag);

    if (status != STATUS_OK)
        return status;
    status = migrate(cli, settings, db, &report, diag);
    if (status == STATUS_OK)
        status = tries_schema(upgrade,
                              &(struct upgrading){db, &options, &report}, diag);
    loaded = status == STATUS_OK && load_scripts(cli, settings, &app);
    if (loaded)
        status = erasure_indexes_create(&app, db, &report, diag);
    if (status == STATUS_OK)
        status = owed_tables_finish(
            db, loaded ? app.script : NULL,
            cli->quiet || cli->json ? NULL : announce_indexes, &report, diag);
    if (loaded)
        application_close(&app);
    /* The steps before a failure have been committed. */
    if (status == STATUS_OK || (!cli->json && report.len > 0))
        print_report(cli, buffer_text(&report));
    buffer_free(&report);
    db_close(db);
    return status;
}

static enum status repair_counters(struct cli *cli,
                                   const struct settings *settings,
                                   struct diag *diag)
{
    struct buffer report = BUFFER_EMPTY;
    struct db *db;
    enum status status = application_connect(settings, false, &db, diag);

    if (status == STATUS_OK)
        status = counters_repair(db, &settings->names, &report, diag);
    if (status == STATUS_OK && report.len == 0 && !cli->json && !cli->quiet)
        fputs("no counter is behind\n", cli->err);
    else if (status == STATUS_OK)
        print_report(cli, buffer_text(&report));
    buffer_free(&report);
    db_close(db);
    return status;
}

static void print_names(struct cli *cli, const struct names *names)
{
    struct buffer out = BUFFER_EMPTY;

    schema_names(names, cli->json, &out);
    fwrite(out.data, 1, out.len, cli->out);
    buffer_free(&out);
}

/* The database knows its dialect and the version of its schema. Printing must
 * also work while it is unreachable, so the result may be NULL. */
static struct db *ask_database(struct cli *cli, const struct settings *settings)
{
    const char *url = settings->database;
    struct diag diag;
    struct db *db = NULL;

    if (!db_url_is_ambiguous(url) && settings->schema_create)
        return NULL;
    if (application_connect(settings, true, &db, &diag) != STATUS_OK &&
        !db_url_is_embedded(url))
        fprintf(cli->err,
                "moontide: cannot ask the server for its dialect and version; "
                "assuming "
                "--dialect %s and an empty database\n",
                db_url_dialect(url));
    return db;
}

enum status cli_schema(struct cli *cli, struct diag *diag)
{
    const char *word = cli->nargs > 0 ? cli->args[0] : "print";
    const char *dialect = cli_value(cli, "dialect");
    bool raw = cli_given(cli, "raw");
    const struct settings *settings;
    struct db *db;
    enum status status;

    if (strcmp(word, "print") != 0) {
        if (dialect != NULL || raw)
            return diag_set(diag, STATUS_USAGE,
                            "schema %s does not accept --dialect or --raw; "
                            "they apply only to schema print",
                            word);
        status = cli_settings(cli, &settings, diag);
        if (status != STATUS_OK)
            return status;
        if (strcmp(word, "upgrade") == 0)
            return upgrade_schema(cli, settings, diag);
        if (strcmp(word, "repair-counters") == 0)
            return repair_counters(cli, settings, diag);
        print_names(cli, &settings->names);
        return STATUS_OK;
    }
    if (raw && dialect != NULL) /* needs no configuration */
        return print_schema(cli, dialect, NULL, NULL, diag);
    status = cli_settings(cli, &settings, diag);
    if (status != STATUS_OK)
        return status;
    db = dialect == NULL ? ask_database(cli, settings) : NULL;
    if (dialect == NULL)
        dialect = db != NULL ? db_dialect(db)
                             : db_url_dialect(settings->database);
    status = print_schema(cli, dialect, raw ? NULL : settings, db, diag);
    db_close(db);
    return status;
}
