#include "store/migration/migration.h"

#include "base/system.h"
#include "sql_statements.h"
#include "store/migration/migration_ddl.h"
#include "store/migration/migration_step.h"
#include "store/migration/old_hosts.h"
#include "store/schema/fill.h"
#include "store/schema/routines.h"

#include <inttypes.h>
#include <stdarg.h>

#define HOSTS_POLL_US    (CLOCK_SECOND / 4)
#define LOCK_PATIENCE_US (30 * CLOCK_SECOND)
#define PROGRESS_US      (2 * CLOCK_SECOND)

struct migration {
    struct db *db;
    const struct migration_options *options;
    struct inspection found; /* before this program's first step */
    struct names names;      /* see migration_ddl_names */
    /* The stored progress, as of the current or last transaction. */
    int done; /* the last completed step; 0 while the version is old */
    struct buffer key;
    int64_t rows; /* that this program has converted in the current step */
    int64_t logged_at;
};

typedef enum status work_fn(struct migration *m, struct diag *diag);

static void report(const struct migration *m, const char *format, ...)
    PRINTF_LIKE(2, 3);

static void report(const struct migration *m, const char *format, ...)
{
    struct buffer line = BUFFER_EMPTY;
    va_list args;

    va_start(args, format);
    buffer_vprintf(&line, format, args);
    va_end(args);
    if (m->options->report != NULL)
        buffer_printf(m->options->report, "%s\n", line.data);
    else
        log_write(m->options->schema.log, LOG_INFO,
                  &(struct log_about){.every = true}, "%s", line.data);
    buffer_free(&line);
}

static void report_step(struct migration *m, const struct catalog_step *step)
{
    if (m->rows > 0)
        report(m, "migration step %d: %s (%" PRId64 " row%s)", step->number,
               step->title, m->rows, m->rows == 1 ? "" : "s");
    else
        report(m, "migration step %d: %s", step->number, step->title);
    m->rows = 0;
}

static enum status check_stop(const struct migration *m, struct diag *diag)
{
    return m->options->stop != NULL && *m->options->stop
               ? diag_set(diag, STATUS_STOPPED,
                          "stopped during the migration, which the next start "
                          "continues")
               : STATUS_OK;
}

/* --- the record of the progress ------------------------------------------ */

static enum status take_progress(void *arg, struct db_rows *row,
                                 struct diag *diag)
{
    struct migration *m = arg;

    (void)diag;
    if (db_get_int64(row, 0) < SCHEMA_VERSION)
        return STATUS_OK;
    m->done = db_is_null(row, 1) ? STEP_FINISH : (int)db_get_int64(row, 1);
    if (!db_is_null(row, 2))
        buffer_append_text(&m->key, db_get_text(row, 2));
    return STATUS_OK;
}

static enum status read_progress(struct migration *m, struct diag *diag)
{
    m->done = 0;
    buffer_clear(&m->key);
    return fill_rows(m->db, &m->names, SQL_SCHEMA_PROGRESS_READ, take_progress,
                     m, diag);
}

static enum status record(struct migration *m, int done, struct diag *diag)
{
    const struct db_value values[] = {
        done == STEP_FINISH ? db_null() : db_integer(done),
        m->key.len > 0 ? db_text_value(buffer_text(&m->key)) : db_null()};

    m->done = done;
    return migration_step_run(m->db, &m->names, STEP_EXTEND, "record", values,
                              2, NULL, NULL, diag);
}

/* Repeats `work` while another program holds a lock that it needs. */
static enum status patiently(struct migration *m, work_fn *work, bool locks,
                             struct diag *diag)
{
    const int64_t end = clock_monotonic() + LOCK_PATIENCE_US;
    enum status status;

    while ((status = check_stop(m, diag)) == STATUS_OK) {
        status = locks ? schema_lock(m->db, diag) : STATUS_OK;
        if (status == STATUS_OK)
            status = work(m, diag);
        if (locks)
            status = db_end(m->db, status, diag);
        if (status != STATUS_CONFLICT || clock_monotonic() > end)
            break;
        system_sleep(DB_DDL_PAUSE_US);
    }
    return status;
}

/* --- before the earlier release is locked out ---------------------------- */

/* Waits for the records of killed hosts to expire. */
static enum status await_hosts(struct migration *m, struct diag *diag)
{
    struct old_hosts first, hosts;
    enum status status = old_hosts_read(m->db, m->options, &first, diag);

    if (status == STATUS_OK && first.count > 0)
        log_write(m->options->schema.log, LOG_WARN, NULL,
                  "a host on '%s' is running or was killed; the migration "
                  "waits until its record is renewed or expires",
                  first.machine);
    for (hosts = first; status == STATUS_OK && hosts.count > 0;) {
        system_sleep(HOSTS_POLL_US);
        status = check_stop(m, diag);
        if (status == STATUS_OK)
            status = old_hosts_read(m->db, m->options, &hosts, diag);
        if (status == STATUS_OK && hosts.seen_at > first.seen_at)
            return old_hosts_refuse(&hosts, diag);
    }
    return status;
}

static enum status apply(void *arg, const char *table, const char *name,
                         struct text ddl, struct diag *diag)
{
    const enum status status = db_script(arg, ddl, DB_HOST, diag);

    if (status == STATUS_OK)
        return status;
    return diag_wrap(
        diag, "%scannot add %s to table %s",
        diag->denied ? "let the tables' owner run `moontide schema upgrade`: "
                     : "",
        name, table);
}

static enum status back_up(struct migration *m, struct diag *diag)
{
    struct buffer path = BUFFER_EMPTY;
    const enum status status = db_backup(m->db, MIGRATION_BACKUP_SUFFIX, &path,
                                         diag);

    if (status == STATUS_OK && path.len > 0)
        report(m,
               "copied the database to %s; delete that file when you no longer "
               "need it",
               path.data);
    buffer_free(&path);
    return status;
}

/* The columns come first, because a script may index one of them. */
static enum status extend(struct migration *m, struct diag *diag)
{
    struct inspection now;
    enum status status = inspection_run(m->db, &m->options->schema, &now, diag);

    if (status == STATUS_OK && now.version < SCHEMA_VERSION) {
        status = back_up(m, diag);
        if (status == STATUS_OK)
            status = migration_ddl_missing(m->db, &m->names, &now.columns,
                                           ~TABLE_BIT(TABLE_INSTANCES), apply,
                                           m->db, diag);
        if (status == STATUS_OK)
            status = schema_create(m->db, m->options->schema.names, now.absent,
                                   diag);
    }
    columns_free(&now.columns);
    return status;
}

static enum status check(struct migration *m, struct diag *diag)
{
    struct inspection now;
    const enum status status = inspection_read(m->db, &m->options->schema, &now,
                                               diag);

    columns_free(&now.columns);
    return status == STATUS_OK && m->options->check != NULL
               ? m->options->check(m->options->arg, m->db, diag)
               : status;
}

/* --- the steps that are recorded ----------------------------------------- */

/* A host may have started since the first check. */
static enum status raise_version(struct migration *m, struct diag *diag)
{
    struct old_hosts hosts;
    int64_t now = 0;
    enum status status = old_hosts_read(m->db, m->options, &hosts, diag);

    if (status == STATUS_OK && hosts.count > 0)
        return old_hosts_refuse(&hosts, diag);
    if (status == STATUS_OK)
        status = db_now(m->db, &now, diag);
    if (status == STATUS_OK)
        status = fill_execute(
            m->db, &m->names, SQL_SCHEMA_VERSION_WRITE,
            (struct db_value[]){db_integer(SCHEMA_VERSION), db_timestamp(now)},
            2, diag);
    return status == STATUS_OK ? record(m, STEP_EXTEND, diag) : status;
}

static enum status fence_with(struct migration *m, const char *statement,
                              struct diag *diag)
{
    return migration_step_run(m->db, &m->names, STEP_FENCE, statement, NULL, 0,
                              NULL, NULL, diag);
}

/* Where DDL commits at once, a worker can register again before the column is
 * there, so the instances are deleted twice. */
static enum status fence(struct migration *m, struct diag *diag)
{
    static const char *const statements[] = {"instances", "leases", "members"};
    struct columns columns = COLUMNS_EMPTY;
    enum status status = read_progress(m, diag);

    if (status != STATUS_OK || m->done >= STEP_FENCE)
        return status;
    if (m->done < STEP_EXTEND)
        status = raise_version(m, diag);
    if (status == STATUS_OK)
        status = fence_with(m, "instances", diag);
    if (status == STATUS_OK)
        status = columns_read(m->db, &columns, diag);
    if (status == STATUS_OK)
        status = migration_ddl_missing(m->db, &m->names, &columns,
                                       TABLE_BIT(TABLE_INSTANCES), apply, m->db,
                                       diag);
    columns_free(&columns);
    for (size_t i = 0;
         status == STATUS_OK && i < sizeof(statements) / sizeof(*statements);
         i++)
        status = fence_with(m, statements[i], diag);
    return status == STATUS_OK ? record(m, STEP_FENCE, diag) : status;
}

static const struct catalog_step *next_step(const struct migration *m)
{
    const struct catalog_step *step = catalog_steps(db_dialect(m->db));

    while (step->number != STEP_FINISH &&
           (step->number <= m->done ||
            !migration_step_applies(step, &m->names, &m->found.columns)))
        step++;
    return step;
}

/* Another program may have converted pages since this one's last. */
static enum status convert_page(struct migration *m, struct diag *diag)
{
    enum status status = read_progress(m, diag);
    const struct catalog_step *step = next_step(m);

    if (status != STATUS_OK || step->number == STEP_FINISH)
        return status;
    status = migration_step_page(m->db, &m->names, step, &m->key, &m->rows,
                                 diag);
    if (status != STATUS_OK)
        return diag_wrap(diag, "step %s", step->name);
    return record(m, m->key.len > 0 ? m->done : step->number, diag);
}

static enum status convert(struct migration *m, struct diag *diag)
{
    const struct catalog_step *step;

    while ((step = next_step(m))->number != STEP_FINISH) {
        const enum status status = patiently(m, convert_page, true, diag);

        if (status != STATUS_OK)
            return status;
        if (m->done >= step->number) {
            report_step(m, step);
        } else if (clock_monotonic() - m->logged_at >= PROGRESS_US) {
            m->logged_at = clock_monotonic();
            log_write(m->options->schema.log, LOG_INFO,
                      &(struct log_about){.every = true},
                      "migration step %d: %s (%" PRId64 " rows so far)",
                      step->number, step->title, m->rows);
        }
    }
    return STATUS_OK;
}

static enum status clean_up(struct migration *m, struct diag *diag)
{
    struct buffer lines = BUFFER_EMPTY, left = BUFFER_EMPTY;
    enum status status = routines_upgrade(m->db, m->options->schema.names,
                                          &lines, diag);

    if (status == STATUS_OK)
        status = migration_ddl_drop(m->db, &m->names, &left, diag);
    if (status == STATUS_OK && left.len > 0)
        report(m,
               "some unused tables or columns could not be dropped; let their "
               "owner run:%s",
               left.data);
    buffer_free(&left);
    buffer_free(&lines);
    return status;
}

static enum status finish(struct migration *m, struct diag *diag)
{
    return record(m, STEP_FINISH, diag);
}

static enum status run_step(struct migration *m, int number, work_fn *work,
                            struct diag *diag)
{
    const enum status status = patiently(m, work, true, diag);

    if (status == STATUS_OK)
        report_step(m, migration_step_find(m->db, number));
    return status;
}

static enum status run_steps(struct migration *m, struct diag *diag)
{
    enum status status = STATUS_OK;

    if (m->found.version < SCHEMA_VERSION) {
        status = await_hosts(m, diag);
        if (status == STATUS_OK)
            status = run_step(m, STEP_EXTEND, extend, diag);
        if (status == STATUS_OK)
            status = check(m, diag);
    }
    if (status == STATUS_OK)
        status = run_step(m, STEP_FENCE, fence, diag);
    if (status == STATUS_OK)
        status = convert(m, diag);
    if (status == STATUS_OK)
        status = patiently(m, clean_up, false, diag);
    if (status == STATUS_OK)
        status = run_step(m, STEP_FINISH, finish, diag);
    if (status == STATUS_OK)
        report(m, "migrated the schema to version %d", SCHEMA_VERSION);
    return status;
}

static enum status run_once(struct db *db,
                            const struct migration_options *options,
                            struct diag *diag)
{
    struct migration m = {
        .db = db, .options = options, .logged_at = clock_monotonic()};
    enum status status = inspection_read(db, &options->schema, &m.found, diag);

    if (status == STATUS_OK && m.found.older) {
        status = migration_ddl_names(db, options->schema.names,
                                     &m.found.columns, &m.names, diag);
        if (status == STATUS_OK)
            status = run_steps(&m, diag);
        names_free(&m.names);
    }
    buffer_free(&m.key);
    columns_free(&m.found.columns);
    return status;
}

bool migration_has_begun(struct db *db, const struct schema_options *options)
{
    struct inspection found;
    struct diag ignored;
    const bool begun = inspection_read(db, options, &found, &ignored) ==
                           STATUS_OK &&
                       found.version == SCHEMA_VERSION;

    columns_free(&found.columns);
    return begun;
}

enum status migration_run(struct db *db,
                          const struct migration_options *options,
                          struct diag *diag)
{
    const enum status status = run_once(db, options, diag);

    /* Another program may have overtaken this one. Its hosts then look like old
     * ones, and the old columns are gone. */
    return (status == STATUS_REFUSED || status == STATUS_PERMANENT) &&
                   migration_has_begun(db, &options->schema)
               ? run_once(db, options, diag)
               : status;
}
