#include "front/cli/dev/dev_database.h"

#include "app/application_steps.h"
#include "base/path.h"
#include "sql_statements.h"

#include <errno.h>
#include <fcntl.h>
#include <strings.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#define MARK "moontide_dev"

enum status dev_database_lock(const char *folder, int *fd, struct diag *diag)
{
    struct buffer path = BUFFER_EMPTY;
    enum status status = STATUS_OK;

    path_join(folder, DEV_DATABASE_FOLDER, &path);
    *fd = -1;
    if (mkdir(path.data, 0777) == 0 || errno == EEXIST) {
        buffer_append_string(&path, "/.gitignore");
        *fd = open(path.data, O_WRONLY | O_CREAT | O_CLOEXEC, 0666);
    }
    if (*fd < 0 || write(*fd, "*\n", 2) != 2)
        status = diag_set(diag, STATUS_CONFIG, "cannot write %s: %s", path.data,
                          strerror(errno));
    else if (flock(*fd, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK)
        status = diag_set(diag, STATUS_BUSY,
                          "`moontide dev` is already running for this "
                          "application; stop it first");
    if (status != STATUS_OK && *fd >= 0) {
        close(*fd);
        *fd = -1;
    }
    buffer_free(&path);
    return status;
}

struct tables {
    struct arena arena;
    struct text *names;
    size_t count;
};

static void add(struct tables *tables, struct text name)
{
    name = arena_copy(&tables->arena, name);
    if (db_is_lock_table(name.data))
        return;
    tables->names = arena_grow(&tables->arena, tables->names, tables->count,
                               sizeof(name));
    tables->names[tables->count++] = name;
}

static enum status take_table(void *tables, struct db_rows *row,
                              struct diag *diag)
{
    (void)diag;
    if (db_is_null(row, 1))
        add(tables, db_get_text(row, 0));
    return STATUS_OK;
}

static enum status take_object(void *tables, struct db_rows *row,
                               struct diag *diag)
{
    (void)diag;
    if (text_equal(db_get_text(row, 0), TEXT_LITERAL("table")))
        add(tables, db_get_text(row, 1));
    return STATUS_OK;
}

/* Every dialect has at least one of the two statements. */
static enum status list_tables(struct db *db, struct tables *tables,
                               struct diag *diag)
{
    const struct text objects = catalog_raw(db_dialect(db), SQL_SCHEMA_OBJECTS);
    const struct db_sql sql = db_sql_make(
        objects.data != NULL ? objects
                             : catalog_raw(db_dialect(db), SQL_COPY_TABLES),
        DB_HOST);

    return db_rows_each(db, DB_BIND(&sql),
                        objects.data != NULL ? take_object : take_table, tables,
                        diag);
}

static bool contains(const struct text *names, size_t count, const char *name)
{
    for (size_t i = 0; i < count; i++)
        if (strcasecmp(names[i].data, name) == 0)
            return true;
    return false;
}

enum status dev_database_change(struct db *db, struct text sql,
                                struct diag *diag)
{
    enum status status = db_begin_schema(db, diag);

    if (status == STATUS_OK)
        status = db_script(db, sql, DB_HOST, diag);
    return db_end(db, status, diag);
}

static enum status take_text(void *out, struct db_rows *row, struct diag *diag)
{
    (void)diag;
    buffer_append_text(out, db_get_text(row, 0));
    return STATUS_OK;
}

static enum status drop_table(struct db *db, struct text table,
                              struct diag *diag)
{
    const struct db_sql sql = db_sql_make(
        catalog_raw(db_dialect(db), SQL_TABLE_DROP), DB_HOST);
    struct buffer drop = BUFFER_EMPTY;
    enum status status = db_rows_each(db, DB_BIND(&sql, db_text_value(table)),
                                      take_text, &drop, diag);

    if (status == STATUS_OK)
        status = dev_database_change(db, buffer_text(&drop), diag);
    buffer_free(&drop);
    return status == STATUS_OK
               ? status
               : diag_wrap(diag, "cannot drop table %s", table.data);
}

enum status dev_database_drop(struct db *db, const struct text *tables,
                              size_t count, struct diag *diag)
{
    struct tables found = {.count = 0};
    enum status status = count > 0 ? list_tables(db, &found, diag) : STATUS_OK;

    /* A foreign key protects a table until its own table is dropped. */
    for (bool again = status == STATUS_OK; again;) {
        again = false;
        status = STATUS_OK;
        for (size_t i = found.count; i-- > 0;) {
            const struct text name = found.names[i];

            if (strcasecmp(name.data, MARK) == 0 ||
                !contains(tables, count, name.data))
                continue;
            if (drop_table(db, name, diag) != STATUS_OK) {
                status = diag->status;
                continue;
            }
            found.names[i] = found.names[--found.count];
            again = true;
        }
    }
    arena_free(&found.arena);
    return status;
}

/* On a server, IF EXISTS alone could find the object in another schema. */
enum status dev_database_drop_object(struct db *db, const char *kind,
                                     const char *name, struct diag *diag)
{
    const struct db_sql find = db_sql_make(
        catalog_raw(db_dialect(db), SQL_SCHEMA_TABLE), DB_HOST);
    struct buffer sql = BUFFER_EMPTY;
    int64_t one;
    bool exists = true;
    enum status status = (db_abilities(db) & DB_CAN_MANY_HOSTS) != 0
                             ? db_query_int64(db,
                                              DB_BIND(&find, db_string(name)),
                                              &one, &exists, diag)
                             : STATUS_OK;

    if (status != STATUS_OK || !exists)
        return status;
    buffer_printf(&sql, "DROP %s IF EXISTS ", kind);
    db_print_name(db, name, &sql);
    status = dev_database_change(db, buffer_text(&sql), diag);
    buffer_free(&sql);
    return status;
}

/* Some databases have sequences in place of these tables. */
static enum status drop_counters(struct db *db, const struct names *names,
                                 struct diag *diag)
{
    static const enum table_id ids[] = {TABLE_EVENT_STORE_POSITION,
                                        TABLE_CAPTURE_POSITION,
                                        TABLE_READ_MODEL_POSITIONS};
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < sizeof(ids) / sizeof(*ids);
         i++)
        status = dev_database_drop_object(db, "SEQUENCE", names->table[ids[i]],
                                          diag);
    return status;
}

static enum status refuse_other(void *instance, struct db_rows *row,
                                struct diag *diag)
{
    if (!db_get_bool(row, 5) ||
        text_equal(db_get_text(row, 3), *(struct text *)instance))
        return STATUS_OK;
    return diag_set(diag, STATUS_BUSY,
                    "another host is running on this database, and `dev` would "
                    "discard its data; stop it, or use another database (a "
                    "killed host counts for lease.duration)");
}

enum status dev_database_check_unused(const struct settings *settings,
                                      const char *instance, struct diag *diag)
{
    struct text own = text_of(instance);
    struct application app;
    struct db *db;
    enum status status = application_load(settings, 0, TEXT_NONE, &app, diag);

    if (status != STATUS_OK)
        return status;
    /* The schema may be an earlier release's, whose host must be found too. */
    status = application_connect(settings, true, &db, diag);
    if (status == STATUS_OK)
        status = application_attach_unchecked(&app, db, diag);
    if (status == STATUS_OK)
        status = db_rows_each(db, SQL(STATUS_OWNERS), refuse_other, &own, diag);
    application_close(&app);
    /* --reset must still work if the tables are missing or damaged. */
    return status == STATUS_BUSY ? status : STATUS_OK;
}

enum status dev_database_init(const struct settings *settings, bool reset,
                              struct diag *diag)
{
    struct tables found = {.count = 0};
    struct db *db = NULL;
    enum status status = application_connect(settings, false, &db, diag);

    if (status == STATUS_OK)
        status = list_tables(db, &found, diag);
    if (status == STATUS_OK && found.count == 0)
        status = dev_database_change(
            db, TEXT_LITERAL("CREATE TABLE " MARK " (id INTEGER PRIMARY KEY)"),
            diag);
    else if (status == STATUS_OK && !contains(found.names, found.count, MARK))
        status = diag_set(diag, STATUS_REFUSED,
                          "%s has tables that `moontide dev` did not create, "
                          "such as %s; `dev` discards data, so give it an "
                          "empty database or omit --database",
                          db_url_shown(db), found.names[0].data);
    if (status == STATUS_OK && reset)
        status = dev_database_drop(db, found.names, found.count, diag);
    if (status == STATUS_OK && reset &&
        (db_abilities(db) & DB_CAN_SEQUENCE) != 0)
        status = drop_counters(db, &settings->names, diag);
    arena_free(&found.arena);
    db_close(db);
    return status;
}
