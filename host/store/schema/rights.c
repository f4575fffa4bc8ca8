#include "store/schema/rights.h"

#include "base/json.h"
#include "driver/db/db_vouch.h"
#include "sql_statements.h"
#include "store/schema/fill.h"

#define SHOWN_MAX (DIAG_MESSAGE_SIZE - 400)

static const struct {
    unsigned right;
    const char *verb;
} VERBS[] = {
    {RIGHT_SCHEMA, "USAGE"},  {RIGHT_CREATE, "CREATE"},
    {RIGHT_SELECT, "SELECT"}, {RIGHT_INSERT, "INSERT"},
    {RIGHT_UPDATE, "UPDATE"}, {RIGHT_DELETE, "DELETE"},
};

/* A row of rights_lacking. */
struct gap {
    const char *verb, *object, *user;
    const char *to_test; /* a table, or NULL if the privilege is missing */
};

struct survey {
    struct db *db;
    struct arena arena;
    const char *user; /* as the statements name it, or NULL */
    size_t accounts;
    bool has_roles;
    struct gap *gaps;
    size_t count;
};

static bool has_statement(struct db *db, enum sql_statement statement)
{
    return catalog_raw(db_dialect(db), statement).data != NULL;
}

/* A file database has no privileges. */
static bool may_lack(struct db *db)
{
    return has_statement(db, SQL_RIGHTS_LACKING) && !db_vouch_holds(db);
}

static enum status each_row(struct survey *s, enum sql_statement statement,
                            struct text param, db_row_fn fn, struct diag *diag)
{
    const struct db_sql sql = db_sql_make(
        catalog_raw(db_dialect(s->db), statement), DB_HOST);

    return db_rows_each(s->db, DB_BIND(&sql, db_text_value(param)), fn, s,
                        diag);
}

static enum status take_gap(void *arg, struct db_rows *row, struct diag *diag)
{
    struct survey *s = arg;

    (void)diag;
    s->gaps = arena_grow(&s->arena, s->gaps, s->count, sizeof(*s->gaps));
    s->gaps[s->count++] = (struct gap){
        arena_string(&s->arena, db_get_text(row, 0)),
        arena_string(&s->arena, db_get_text(row, 1)),
        arena_string(&s->arena, db_get_text(row, 2)),
        db_is_null(row, 3) ? NULL
                           : arena_string(&s->arena, db_get_text(row, 3))};
    return STATUS_OK;
}

static enum status ask(struct survey *s, const struct rights_wanted *wanted,
                       size_t count, struct diag *diag)
{
    struct buffer json = BUFFER_EMPTY;
    enum status status;

    buffer_append_char(&json, '[');
    for (const struct rights_wanted *w = wanted; w < wanted + count; w++)
        for (size_t i = 0; i < sizeof(VERBS) / sizeof(VERBS[0]); i++) {
            if ((w->rights & VERBS[i].right) == 0)
                continue;
            /* Table names are identifiers, so they need no escapes. */
            buffer_printf(&json,
                          "%s{\"name\":\"%s\",\"verb\":\"%s\",\"absent\":%d",
                          json.len > 1 ? "," : "", w->table, VERBS[i].verb,
                          (w->rights & RIGHT_ABSENT) != 0);
            if (s->user != NULL) {
                buffer_append_string(&json, ",\"who\":");
                json_write_string(&json, text_of(s->user));
            }
            buffer_append_char(&json, '}');
        }
    buffer_append_char(&json, ']');
    status = each_row(s,
                      s->user != NULL &&
                              has_statement(s->db, SQL_RIGHTS_LACKING_OF)
                          ? SQL_RIGHTS_LACKING_OF
                          : SQL_RIGHTS_LACKING,
                      buffer_text(&json), take_gap, diag);
    buffer_free(&json);
    return status;
}

/* Tests the DELETE privilege with a statement that matches no row, on databases
 * that have no other way to check it. The server checks the privilege before it
 * waits for a locked table. */
static enum status try_delete(struct db *db, struct gap *gap, struct diag *diag)
{
    enum status status = db_lock_wait(db, DB_WAIT_SHORT, diag);

    if (status == STATUS_OK)
        status = fill_execute_on(db, gap->to_test, SQL_RIGHTS_DELETE, diag);
    if (status == STATUS_PERMANENT && diag->denied)
        gap->to_test = NULL;
    else if (status != STATUS_PERMANENT &&
             (status != STATUS_CONFLICT || !db_is_lock_timeout(diag)))
        return status;
    db_rollback(db);
    return db_begin(db, diag);
}

static enum status take_account(void *arg, struct db_rows *row,
                                struct diag *diag)
{
    struct survey *s = arg;

    (void)diag;
    s->accounts++;
    s->user = arena_string(&s->arena, db_get_text(row, 0));
    s->has_roles = db_get_int64(row, 1) != 0;
    return STATUS_OK;
}

static enum status find_user(struct survey *s, const char *user,
                             struct diag *diag)
{
    enum status status = each_row(s, SQL_RIGHTS_USER, text_of(user),
                                  take_account, diag);

    if (status != STATUS_OK || s->accounts == 1)
        return status;
    return s->accounts == 0
               ? diag_set(diag, STATUS_CONFIG,
                          "the database has no user '%s'; check its name", user)
               : diag_set(diag, STATUS_CONFIG,
                          "%zu accounts are called '%s'; name one as NAME@HOST",
                          s->accounts, user);
}

/* Merges the adjacent privileges of one object. */
static void write_grants(const struct survey *s, struct buffer *out)
{
    const struct gap *last = NULL;

    for (size_t i = 0; i <= s->count; i++) {
        const struct gap *gap = i < s->count ? &s->gaps[i] : NULL;

        if (gap != NULL && gap->to_test != NULL)
            continue;
        if (last != NULL &&
            (gap == NULL || strcmp(gap->object, last->object) != 0)) {
            buffer_printf(out, " ON %s TO %s;", last->object, last->user);
            last = NULL;
        }
        if (gap != NULL && last == NULL)
            buffer_printf(out, "%sGRANT %s", out->len > 0 ? " " : "",
                          gap->verb);
        else if (gap != NULL && strcmp(gap->verb, last->verb) != 0)
            buffer_printf(out, ", %s", gap->verb);
        last = gap;
    }
}

enum status rights_grants(struct db *db, const char *user,
                          const struct rights_wanted *wanted, size_t count,
                          struct buffer *out, struct diag *diag)
{
    struct survey s = {.db = db};
    enum status status;

    if (!may_lack(db))
        return STATUS_OK;
    status = db_begin(db, diag);
    if (status == STATUS_OK && user != NULL)
        status = find_user(&s, user, diag);
    if (status == STATUS_OK)
        status = ask(&s, wanted, count, diag);
    for (size_t i = 0; status == STATUS_OK && i < s.count; i++)
        if (s.gaps[i].to_test != NULL)
            status = try_delete(db, &s.gaps[i], diag);
    db_rollback(db);
    if (status == STATUS_OK && s.has_roles && s.count > 0) {
        status = diag_set(diag, STATUS_PERMANENT,
                          "%s may have privileges through roles, which only "
                          "its own connection can check",
                          s.user);
        diag->denied = true;
    }
    if (status == STATUS_OK)
        write_grants(&s, out);
    arena_free(&s.arena);
    return status;
}

enum status rights_check(struct db *db, const struct rights_wanted *wanted,
                         size_t count, struct diag *diag)
{
    struct buffer grants = BUFFER_EMPTY;
    enum status status = rights_grants(db, NULL, wanted, count, &grants, diag);
    size_t shown = grants.len;

    /* A long list is cut between two statements. */
    while (shown > SHOWN_MAX || (shown > 0 && grants.data[shown - 1] != ';'))
        shown--;
    if (status == STATUS_OK && grants.len > 0)
        status = diag_set(diag, STATUS_REFUSED,
                          "the database user lacks privileges; connect as "
                          "another user, or run: %.*s%s",
                          (int)shown, grants.data,
                          shown < grants.len
                              ? " -- `moontide plan --user NAME --role ROLE` "
                                "prints the rest"
                              : "");
    buffer_free(&grants);
    return status;
}

enum status rights_held(struct db *db, const char *table, unsigned rights,
                        bool *held, struct diag *diag)
{
    struct survey s = {.db = db};
    enum status status = STATUS_OK;

    if (may_lack(db))
        status = ask(&s, &(struct rights_wanted){table, rights}, 1, diag);
    *held = status == STATUS_OK;
    for (size_t i = 0; i < s.count; i++)
        *held &= s.gaps[i].to_test != NULL;
    arena_free(&s.arena);
    return status;
}
