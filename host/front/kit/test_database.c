#include "front/kit/test_database.h"

#include "app/application_steps.h"
#include "base/memory.h"
#include "driver/db/db_lend.h"
#include "driver/db/db_vouch.h"
#include "driver/db/scratch_mark.h"
#include "driver/db/scratch_run.h"
#include "store/schema/seed.h"

struct test_database {
    struct scratch_run *run;
    uint32_t number;
    struct buffer url;
    struct db *db;             /* or NULL; a host borrows its connection */
    struct db *borrower;       /* that host's handle, or NULL */
    struct db_options options; /* of `db` */
    struct arena arena;        /* for options.host_tables */
    struct scratch_mark *mark; /* the host's tables, or NULL */
    struct buffer names;       /* of those tables */
};

enum status test_database_create(struct scratch_run *run,
                                 struct test_database **database,
                                 struct diag *diag)
{
    struct test_database *made = mem_alloc(sizeof(*made));
    const enum status status = scratch_run_create(run, &made->number,
                                                  &made->url, diag);

    made->run = run;
    if (status != STATUS_OK)
        test_database_free(made);
    *database = status == STATUS_OK ? made : NULL;
    return status;
}

const char *test_database_url(const struct test_database *database)
{
    return database->url.data;
}

static void disconnect(struct test_database *database)
{
    db_close(database->db);
    database->db = NULL;
    arena_free(&database->arena);
}

void test_database_forget(struct test_database *database)
{
    if (database->borrower == NULL)
        disconnect(database);
    scratch_mark_free(database->mark);
    database->mark = NULL;
}

enum status test_database_drop(struct test_database *database,
                               struct diag *diag)
{
    test_database_forget(database);
    return scratch_run_drop(database->run, database->number, diag);
}

void test_database_free(struct test_database *database)
{
    if (database == NULL)
        return;
    test_database_forget(database);
    buffer_free(&database->url);
    buffer_free(&database->names);
    mem_free(database);
}

static enum status strip(struct test_database *database, struct diag *diag)
{
    const enum status status = database->mark != NULL
                                   ? scratch_mark_drop_unused(
                                         database->mark, database->db, diag)
                                   : STATUS_OK;

    test_database_forget(database);
    return status;
}

enum status test_database_share(struct test_database *database,
                                struct diag *diag)
{
    if (database->borrower == NULL)
        return strip(database, diag);
    db_vouch(database->borrower, false);
    return STATUS_OK;
}

/* The kept tables suit a host that would create the same ones. */
static enum status check_names(struct test_database *database,
                               const struct settings *settings,
                               struct diag *diag)
{
    struct buffer names = BUFFER_EMPTY;
    bool same;

    for (size_t i = 0; i < names_tables(&settings->names); i++) {
        enum table_id like;
        const char *name = names_table(&settings->names, i, &like),
                   *owner = names_owner(&settings->names, i);

        buffer_printf(&names, "%d %s %s\n", (int)like, name != NULL ? name : "",
                      owner != NULL ? owner : "");
    }
    same = text_equal(buffer_text(&names), buffer_text(&database->names));
    buffer_free(&database->names);
    database->names = names;
    return same && settings->schema_create ? STATUS_OK : strip(database, diag);
}

static const struct catalog_name *copy_names(const struct catalog_name *names,
                                             struct arena *arena)
{
    struct catalog_name *copy;
    size_t count = 0;

    while (names[count].value != NULL)
        count++;
    copy = arena_alloc_zero(arena, (count + 1) * sizeof(*copy));
    for (size_t i = 0; i < count; i++)
        copy[i] = (struct catalog_name){
            arena_string(arena, text_of(names[i].placeholder)),
            arena_string(arena, text_of(names[i].value))};
    return copy;
}

static enum status connect_like(struct test_database *database,
                                struct db_options options, struct diag *diag)
{
    if (database->db != NULL && options.silence == database->options.silence &&
        options.busy_timeout == database->options.busy_timeout &&
        options.no_prepare == database->options.no_prepare)
        return STATUS_OK;
    disconnect(database);
    /* The connection outlives the host's settings. */
    options.host_tables = copy_names(options.host_tables, &database->arena);
    options.renewal = (struct db_renewal){.fn = NULL};
    database->options = options;
    return db_open(&options, &database->db, diag);
}

static enum status seed(struct db *db, const struct settings *settings,
                        struct diag *diag)
{
    enum status status = db_begin(db, diag);

    if (status == STATUS_OK)
        status = seed_insert(db, &settings->names, settings->partitions, diag);
    return db_end(db, status, diag);
}

enum status test_database_reach(struct test_database *database,
                                struct application *app, unsigned needs,
                                struct diag *diag)
{
    const struct settings *settings = app->settings;
    struct diag ignored;
    bool blank = false;
    enum status status = check_names(database, settings, diag);

    if (status == STATUS_OK)
        status = connect_like(database, application_db_options(settings, needs),
                              diag);
    if (status == STATUS_OK && database->mark != NULL)
        status = seed(database->db, settings, diag);
    else if (status == STATUS_OK)
        blank = scratch_run_holds(database->run, database->number,
                                  database->db) &&
                scratch_mark_is_blank(database->db);
    if (status == STATUS_OK) {
        app->db = db_lend_handle(database->db, database->options.busy_timeout);
        db_vouch(app->db, database->mark != NULL);
        status = db_lend(database->db, app->db, diag);
    }
    if (status == STATUS_OK)
        status = application_reach(app, needs, diag);
    if (status != STATUS_OK) {
        application_disconnect(app);
        test_database_forget(database);
        return status;
    }
    if (blank)
        db_vouch(app->db, scratch_mark_take(app->db, &database->mark,
                                            &ignored) == STATUS_OK);
    database->borrower = app->db;
    return STATUS_OK;
}

void test_database_give_back(struct test_database *database,
                             struct application *app)
{
    struct diag ignored;

    database->borrower = NULL;
    (void)db_lend_end(database->db, app->db);
    if (database->mark == NULL ||
        db_lend_renew(database->db, &ignored) != STATUS_OK)
        test_database_forget(database);
}

bool test_database_reset(struct test_database *database)
{
    struct diag ignored;

    return database->mark != NULL &&
           scratch_run_holds(database->run, database->number, database->db) &&
           scratch_mark_restore(database->mark, database->db, &ignored) ==
               STATUS_OK;
}
