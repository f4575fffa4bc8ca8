#include "observer.h"

#include "base/json.h"
#include "trace.h"

#include <limits.h>
#include <sqlite3.h>
#include <stdlib.h>

#define RULES_MAX  64
#define ROWS_SHOWN 4
#define NO_ROW     INT64_MIN

static struct {
    sqlite3 *db, *copy;
    struct rule {
        char *name;
        sqlite3_stmt *offenders; /* NULL until its first use */
    } rules[RULES_MAX];
    int count;
    bool early; /* hosts may not have created their tables yet */
} observer;

static void require(bool succeeded, const char *what)
{
    if (!succeeded)
        trace_fail("the observer failed in %s: %s", what,
                   sqlite3_errmsg(observer.db));
}

static int add_rule(void *arg, int count, char **values, char **columns)
{
    (void)arg, (void)count, (void)columns;
    if (observer.count == RULES_MAX)
        return SQLITE_FULL;
    observer.rules[observer.count++].name = sqlite3_mprintf("%s", values[0]);
    return SQLITE_OK;
}

static void load(const struct plan *plan, const char *file)
{
    struct buffer sql = BUFFER_EMPTY;
    char path[PATH_MAX];
    struct diag diag;

    (void)snprintf(path, sizeof(path), "%s/1-0/%s", plan->folder, file);
    if (buffer_read_file(&sql, path, SIZE_MAX, &diag) != STATUS_OK)
        trace_fail("%s", diag.message);
    observer_record("%s", sql.data);
    buffer_free(&sql);
}

/* Decodes the escapes of printable ASCII characters. The copy of a message has
 * JSON inside a string, so an escape may have several backslashes. */
static void append_unescaped(struct buffer *out, const char *at, size_t len)
{
    for (const char *end = at + len; at < end;) {
        const char *after = at;

        while (after < end && *after == '\\')
            after++;
        if (after > at && end - after >= 5 && memcmp(after, "u00", 3) == 0 &&
            after[3] >= '2' && after[3] <= '7') {
            const char digits[] = {after[3], after[4], '\0'};

            buffer_append_char(out, (char)strtol(digits, NULL, 16));
            at = after + 5;
            continue;
        }
        after = memchr(after, '\\', (size_t)(end - after));
        after = after != NULL ? after : end;
        buffer_append(out, at, (size_t)(after - at));
        at = after;
    }
}

/* rows_with(table, text) returns a JSON array with one string for each row that
 * has the ASCII text in any column, in any spelling. */
static void rows_with(sqlite3_context *context, int count, sqlite3_value **args)
{
    char *sql = sqlite3_mprintf("SELECT * FROM main.\"%w\"",
                                sqlite3_value_text(args[0]));
    const char *wanted = (const char *)sqlite3_value_text(args[1]);
    struct buffer rows = BUFFER_EMPTY, cells = BUFFER_EMPTY;
    sqlite3_stmt *row;

    (void)count;
    require(sqlite3_prepare_v2(observer.db, sql, -1, &row, NULL) == SQLITE_OK,
            sql);
    buffer_append_char(&rows, '[');
    while (sqlite3_step(row) == SQLITE_ROW) {
        buffer_clear(&cells);
        for (int i = 0; i < sqlite3_column_count(row); i++) {
            const char *cell = sqlite3_column_blob(row, i);

            if (cell != NULL)
                append_unescaped(&cells, cell,
                                 (size_t)sqlite3_column_bytes(row, i));
            buffer_append_char(&cells, ' ');
        }
        if (memmem(cells.data, cells.len, wanted, strlen(wanted)) == NULL)
            continue;
        if (rows.len > 1)
            buffer_append_char(&rows, ',');
        json_write_string(&rows, buffer_text(&cells));
    }
    buffer_append_char(&rows, ']');
    require(sqlite3_finalize(row) == SQLITE_OK, sql);
    sqlite3_result_text(context, sqlite3_mprintf("%s", rows.data), -1,
                        sqlite3_free);
    buffer_free(&cells);
    buffer_free(&rows);
    sqlite3_free(sql);
}

void observer_open(const struct plan *plan)
{
    require(sqlite3_open(plan->database, &observer.db) == SQLITE_OK &&
                sqlite3_open(":memory:", &observer.copy) == SQLITE_OK &&
                sqlite3_create_function(observer.db, "rows_with", 2,
                                        SQLITE_UTF8, NULL, rows_with, NULL,
                                        NULL) == SQLITE_OK,
            "opening");
    observer_record("PRAGMA temp_store = MEMORY");
    observer.early = true;
    load(plan, "rules.sql");
    load(plan, "releases.sql");
    load(plan, "text.sql");
    if ((plan->parts & PLAN_EXTRAS) != 0)
        load(plan, "extras.sql");
    if ((plan->parts & PLAN_KEYS) == 0)
        observer_record(
            "INSERT INTO undeclared VALUES ('rekeyed'), ('accepted')");
    if ((plan->parts & PLAN_CHANGES) != 0) {
        load(plan, "changes.sql");
        load(plan, "unrelated.sql");
    }
    if ((plan->parts & PLAN_ROLLOUTS) != 0)
        load(plan, "rollouts.sql");
    if ((plan->parts & PLAN_CRASHES) != 0)
        load(plan, "crashes.sql");
    if ((plan->parts & PLAN_CALLS) != 0)
        load(plan, "calls.sql");
    if ((plan->parts & PLAN_ARCHIVES) != 0)
        load(plan, "archives.sql");
    if ((plan->parts & PLAN_PEOPLE) != 0)
        load(plan, "people.sql");
    if ((plan->parts & PLAN_SAGAS) == 0)
        observer_record("INSERT INTO undeclared VALUES ('timer')");
    require(sqlite3_exec(observer.db,
                         "SELECT name FROM temp.sqlite_schema"
                         " WHERE name LIKE '%: %' ORDER BY rowid",
                         add_rule, NULL, NULL) == SQLITE_OK,
            "listing the rules");
}

static int note_row(void *number, int count, char **values, char **columns)
{
    (void)count, (void)columns;
    *(int64_t *)number = values[0] != NULL ? strtoll(values[0], NULL, 10) : 0;
    return SQLITE_OK;
}

/* Returns NO_ROW, or the first column of the last row. */
static int64_t execute(const char *format, va_list args)
{
    char *sql = sqlite3_vmprintf(format, args);
    int64_t number = NO_ROW;

    require(sqlite3_exec(observer.db, sql, note_row, &number, NULL) ==
                SQLITE_OK,
            format);
    sqlite3_free(sql);
    return number;
}

void observer_record(const char *format, ...)
{
    va_list args;

    va_start(args, format);
    (void)execute(format, args);
    va_end(args);
}

bool observer_finds(const char *format, ...)
{
    va_list args;
    bool found;

    va_start(args, format);
    found = execute(format, args) != NO_ROW;
    va_end(args);
    return found;
}

int64_t observer_number(const char *format, ...)
{
    va_list args;
    int64_t number;

    va_start(args, format);
    number = execute(format, args);
    va_end(args);
    return number != NO_ROW ? number : 0;
}

static void describe_row(sqlite3_stmt *row, struct buffer *out)
{
    for (int i = 0; i < sqlite3_column_count(row); i++) {
        const unsigned char *value = sqlite3_column_text(row, i);

        buffer_printf(out, "%s%s=%s", i == 0 ? "; " : " ",
                      sqlite3_column_name(row, i),
                      value != NULL ? (const char *)value : "NULL");
    }
}

static bool holds(struct rule *rule, struct buffer *why)
{
    int code = SQLITE_OK, rows = 0;

    if (rule->offenders == NULL) {
        char *sql = sqlite3_mprintf("SELECT * FROM \"%w\"", rule->name);

        code = sqlite3_prepare_v2(observer.db, sql, -1, &rule->offenders, NULL);
        sqlite3_free(sql);
    }
    buffer_clear(why);
    buffer_printf(why, "broken rule \"%s\"", rule->name);
    while (rule->offenders != NULL && rows++ < ROWS_SHOWN &&
           (code = sqlite3_step(rule->offenders)) == SQLITE_ROW)
        describe_row(rule->offenders, why);
    if (code == SQLITE_ERROR && observer.early &&
        strstr(sqlite3_errmsg(observer.db), "no such table") != NULL)
        code = SQLITE_DONE;
    if (code != SQLITE_ROW && code != SQLITE_DONE)
        buffer_printf(why, "; %s", sqlite3_errmsg(observer.db));
    (void)sqlite3_reset(rule->offenders);
    return code == SQLITE_DONE && rows <= 1;
}

bool observer_check(const char *prefix, struct buffer *why)
{
    for (int i = 0; i < observer.count; i++)
        if (strncmp(observer.rules[i].name, prefix, strlen(prefix)) == 0 &&
            !holds(&observer.rules[i], why))
            return false;
    return true;
}

void observer_expect_tables(void)
{
    observer.early = false;
}

void observer_require(const char *prefix)
{
    static struct buffer why;

    if (!observer_check(prefix, &why))
        trace_fail("%s", why.data);
}

static int mix_row(void *arg, int count, char **values, char **columns)
{
    (void)arg, (void)columns;
    for (int i = 0; i < count; i++)
        trace_mix(text_of(values[i] != NULL ? values[i] : ""));
    return SQLITE_OK;
}

void observer_mix(void)
{
    require(sqlite3_exec(observer.db,
                         "SELECT * FROM event_store; SELECT * FROM notes;"
                         "SELECT * FROM outbox; SELECT * FROM received",
                         mix_row, NULL, NULL) == SQLITE_OK,
            "reading the results");
}

static void copy_database(sqlite3 *from, sqlite3 *to)
{
    sqlite3_backup *backup = sqlite3_backup_init(to, "main", from, "main");

    require(backup != NULL && sqlite3_backup_step(backup, -1) == SQLITE_DONE &&
                sqlite3_backup_finish(backup) == SQLITE_OK,
            "copying the database");
}

void observer_copy(void)
{
    copy_database(observer.db, observer.copy);
}

void observer_restore(void)
{
    copy_database(observer.copy, observer.db);
}
