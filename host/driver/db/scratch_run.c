#include "driver/db/scratch_run.h"

#include "base/clock.h"
#include "base/memory.h"
#include "driver/db/db_core.h"
#include "driver/db/scratch_sql.h"
#include "sql_statements.h"

#include <inttypes.h>
#include <stdio.h>
#include <unistd.h>

#define NAME_SIZE    64
#define PLACEHOLDERS 0 /* the number of their schema */

/* Some servers apply the limit for transactions to an idle session too. */
#define SILENCE (CLOCK_SECOND * 3600 * 24 * 7)

struct scratch_run {
    struct db *db;
    char id[25];
    struct buffer name; /* the start of its databases' names */
    struct buffer path; /* ",SCHEMA" for each schema with extensions */
    uint32_t count;
    struct scratch_rows rows;
};

bool scratch_run_is_possible(const char *url)
{
    const struct db_driver *driver = NULL;
    struct diag ignored;

    return db_core_driver(url, &driver, &ignored) == STATUS_OK &&
           driver->scratch_url != NULL;
}

static const char *name_of(const struct scratch_run *run, uint32_t number,
                           char name[NAME_SIZE])
{
    (void)snprintf(name, NAME_SIZE, "%s%08" PRIx32, run->name.data, number);
    return name;
}

static enum status claim(struct scratch_run *run, struct diag *diag)
{
    return scratch_sql_list(run->db, SQL(SCRATCH_CLAIM, db_string(run->id)),
                            &run->rows, diag);
}

/* The server may have closed the connection, which is mostly idle. */
static enum status list(struct scratch_run *run, struct db_statement statement,
                        struct diag *diag)
{
    enum status status = scratch_sql_list(run->db, statement, &run->rows, diag);

    if (status != STATUS_LOST)
        return status;
    status = db_reopen(run->db, diag);
    if (status != STATUS_OK)
        return status;
    (void)!claim(run, diag);
    return scratch_sql_list(run->db, statement, &run->rows, diag);
}

/* Runs each script that the statement returns. */
static enum status run_each(struct scratch_run *run,
                            struct db_statement statement, struct diag *diag)
{
    enum status status = list(run, statement, diag);

    for (size_t i = 0; status == STATUS_OK && i < run->rows.count; i++)
        status = db_script(run->db, text_of(run->rows.items[i].text), DB_HOST,
                           diag);
    return status;
}

/* A database that cannot be dropped now is left to the next run. */
static void sweep(struct scratch_run *run)
{
    struct diag ignored;

    if (list(run, SQL(SCRATCH_DROP, db_string("")), &ignored) != STATUS_OK)
        return;
    for (size_t i = 0; i < run->rows.count; i++)
        (void)!db_script(run->db, text_of(run->rows.items[i].text), DB_HOST,
                         &ignored);
}

/* Galera may refuse the lock. No other run drops the shorter name. */
static void choose_name(struct scratch_run *run)
{
    struct uuid_source source = {0};
    const struct uuid uuid = uuid_v7(&source, clock_now(NULL));
    struct diag ignored;
    uint64_t random;

    memcpy(&random, uuid.bytes + 8, sizeof(random));
    (void)snprintf(run->id, sizeof(run->id), "%08" PRIx32 "%016" PRIx64,
                   (uint32_t)getpid(), random);
    if (claim(run, &ignored) == STATUS_OK && run->rows.count == 1)
        buffer_append_string(&run->name, run->rows.items[0].text);
    else
        buffer_printf(&run->name, "moontide_scratch_%s", run->id);
}

static enum status create(struct scratch_run *run, uint32_t number,
                          struct diag *diag)
{
    char name[NAME_SIZE], script[2 * NAME_SIZE];
    enum status status = list(run, SQL(SCRATCH_CURRENT), diag); /* a ping */

    (void)snprintf(script, sizeof(script), "CREATE SCHEMA %s",
                   name_of(run, number, name));
    return status == STATUS_OK
               ? db_script(run->db, text_of(script), DB_HOST, diag)
               : status;
}

/* If something cannot be hidden, the run does without the extensions. */
static enum status find_extensions(struct scratch_run *run, struct diag *diag)
{
    enum status status = list(run, SQL(SCRATCH_PATH), diag);

    for (size_t i = 0; status == STATUS_OK && i < run->rows.count; i++)
        buffer_printf(&run->path, ",%s", run->rows.items[i].text);
    if (status != STATUS_OK || scratch_run_hide(run, diag) == STATUS_OK)
        return status;
    buffer_clear(&run->path);
    return scratch_run_drop(run, PLACEHOLDERS, diag);
}

enum status scratch_run_open(const char *url, struct scratch_run **run,
                             struct diag *diag)
{
    const struct db_options options = {
        .url = url, .busy_timeout = 10 * CLOCK_SECOND, .silence = SILENCE};
    struct scratch_run *made = mem_alloc(sizeof(*made));
    enum status status = db_open(&options, &made->db, diag);

    if (status == STATUS_OK) {
        sweep(made);
        choose_name(made);
        status = find_extensions(made, diag);
    }
    if (status != STATUS_OK)
        scratch_run_close(made);
    *run = status == STATUS_OK ? made : NULL;
    return status;
}

void scratch_run_close(struct scratch_run *run)
{
    struct diag ignored;

    if (run == NULL)
        return;
    if (run->path.len > 0)
        (void)!scratch_run_drop(run, PLACEHOLDERS, &ignored);
    db_close(run->db);
    buffer_free(&run->name);
    buffer_free(&run->path);
    arena_free(&run->rows.arena);
    mem_free(run);
}

enum status scratch_run_create(struct scratch_run *run, uint32_t *number,
                               struct buffer *url, struct diag *diag)
{
    struct buffer path = BUFFER_EMPTY;
    char name[NAME_SIZE];
    enum status status = scratch_run_hide(run, diag);

    *number = ++run->count;
    if (status == STATUS_OK)
        status = create(run, *number, diag);
    if (status != STATUS_OK)
        return status;
    buffer_append_string(&path, name_of(run, *number, name));
    if (run->path.len > 0)
        buffer_printf(&path, ",%s%s", name_of(run, PLACEHOLDERS, name),
                      run->path.data);
    run->db->driver->scratch_url(run->db->url.data, path.data, run->name.data,
                                 url);
    buffer_free(&path);
    return STATUS_OK;
}

enum status scratch_run_drop(struct scratch_run *run, uint32_t number,
                             struct diag *diag)
{
    char name[NAME_SIZE];

    return run_each(
        run, SQL(SCRATCH_DROP, db_string(name_of(run, number, name))), diag);
}

bool scratch_run_holds(const struct scratch_run *run, uint32_t number,
                       struct db *db)
{
    struct scratch_rows rows = {.count = 0};
    char name[NAME_SIZE];
    struct diag ignored;
    const bool holds = scratch_sql_list(db, SQL(SCRATCH_CURRENT), &rows,
                                        &ignored) == STATUS_OK &&
                       rows.count == 1 &&
                       strcmp(rows.items[0].text, name_of(run, number, name)) ==
                           0;

    arena_free(&rows.arena);
    return holds;
}

enum status scratch_run_hide(struct scratch_run *run, struct diag *diag)
{
    char name[NAME_SIZE];

    if (run->path.len == 0 ||
        run_each(run,
                 SQL(SCRATCH_HIDE, db_string(name_of(run, PLACEHOLDERS, name)),
                     db_string(run->path.data)),
                 diag) == STATUS_OK)
        return STATUS_OK;
    return diag_wrap(diag, "cannot hide the application's tables");
}
