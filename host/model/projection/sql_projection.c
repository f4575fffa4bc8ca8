#include "model/projection/sql_projection.h"

#include "base/memory.h"
#include "model/handler_unit.h"
#include "model/sql/sql_unit.h"
#include "sql_statements.h"

#include <strings.h>

#define SHADOW_CLASS "shadow"

struct sql_projection {
    const struct declaration *declaration;
    struct handler handler;
    struct handler_sql *sql;
    struct effects *effects;
    const struct unit *units;
    bool replaying;
    struct sql_redirect redirect; /* only in a shadow */
    /* The query for views and routines, until it has run. */
    const struct db_sql *opaque_names;
};

static enum status take_opaque(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    (void)diag;
    sql_redirect_forbid(arg, db_get_text(row, 0), db_get_int64(row, 1) != 0);
    return STATUS_OK;
}

static enum status read_opaque(struct sql_projection *p, struct db *db,
                               struct diag *diag)
{
    enum status status = STATUS_OK;

    if (p->opaque_names != NULL)
        status = db_rows_each(db, DB_BIND(p->opaque_names), take_opaque,
                              &p->redirect, diag);
    if (status == STATUS_OK)
        p->opaque_names = NULL;
    return status;
}

/* Fails a call whose SQL was refused, even if the script caught the error.
 * Otherwise the new tables could lack its effect. */
static enum status unless_refused(const struct sql_projection *p,
                                  enum status status, struct failure *failure)
{
    const char *refusal = handler_sql_filter(p->sql)->refusal;

    if (refusal == NULL || (status != STATUS_OK && status != STATUS_FAILED))
        return status;
    failure_set(failure, true, SHADOW_CLASS,
                "%s:%d: %s; change the handler, or rebuild in place",
                p->declaration->file, p->declaration->line, refusal);
    return STATUS_FAILED;
}

static enum status sql_projection_begin(void *self, struct db *db,
                                        const struct unit *units, size_t count,
                                        int64_t replay_epoch, struct diag *diag)
{
    struct sql_projection *p = self;

    (void)count;
    p->units = units;
    p->replaying = replay_epoch > 0;
    handler_sql_batch_begin(p->sql, true);
    return read_opaque(p, db, diag);
}

/* The key that the handler sees: TEXT_NONE if there is no key function and the
 * message has no key. */
static struct text own_key_of(const struct sql_projection *p,
                              const struct unit *unit)
{
    return p->declaration->own_key || unit->message->key.data != NULL
               ? unit->key
               : TEXT_NONE;
}

struct unit_call {
    struct sql_projection *p;
    const struct unit *unit;
};

static enum status call_handler(void *arg, struct failure *failure,
                                struct diag *diag)
{
    const struct unit_call *of = arg;
    const struct sql_projection *p = of->p;
    const struct unit *unit = of->unit;
    const struct handler_call call = {
        .declaration = p->declaration,
        .message = unit->message,
        .key = own_key_of(p, unit),
        .partition = unit->partition,
        .attempt = unit->attempt,
        .replaying = p->replaying,
        .sql = p->sql,
        .effects = p->effects,
    };

    return unless_refused(
        p, p->handler.ops->apply(p->handler.code, &call, failure, diag),
        failure);
}

static enum status sql_projection_apply(void *self, struct db *db, size_t unit,
                                        enum apply_verdict *verdict,
                                        struct failure *failure,
                                        struct diag *diag)
{
    struct sql_projection *p = self;
    struct unit_call call = {.p = p, .unit = &p->units[unit]};

    return sql_unit_run(p->sql, db, call_handler, &call, verdict, failure,
                        diag);
}

static enum status sql_projection_finish(void *self, struct db *db,
                                         struct failure *failure,
                                         struct diag *diag)
{
    struct sql_projection *p = self;

    (void)db;
    (void)failure;
    return handler_sql_send(p->sql, diag);
}

/* `reset` runs like a handler, with a placeholder message. */
static enum status sql_projection_reset(void *self, struct db *db,
                                        struct failure *failure,
                                        struct diag *diag)
{
    const struct message none = {.type = TEXT_LITERAL("reset")};
    struct sql_projection *p = self;
    const struct handler_call call = {
        .declaration = p->declaration,
        .message = &none,
        .attempt = 1,
        .replaying = true,
        .sql = p->sql,
    };
    enum status status = read_opaque(p, db, diag);

    if (status != STATUS_OK)
        return status;
    handler_sql_batch_begin(p->sql, true);
    handler_sql_call_begin(p->sql);
    status = unless_refused(
        p, p->handler.ops->reset(p->handler.code, &call, failure, diag),
        failure);
    return status == STATUS_OK ? handler_sql_send(p->sql, diag) : status;
}

static enum status sql_projection_keys(void *self,
                                       const struct message *message,
                                       int attempt, applier_key_fn emit,
                                       void *arg, struct failure *failure)
{
    struct sql_projection *p = self;

    return handler_unit_keys(&p->handler, p->declaration, message, attempt,
                             emit, arg, failure);
}

static enum status sql_projection_on_error(void *self, const struct unit *unit,
                                           int failures,
                                           const struct failure *failure,
                                           enum error_policy *policy,
                                           struct failure *refused)
{
    struct sql_projection *p = self;

    *policy = p->declaration->policy.on_error;
    if (failure_class_is(failure->class, SHADOW_CLASS)) {
        *policy = ON_ERROR_HALT;
        return STATUS_OK;
    }
    if (!p->declaration->policy.decides)
        return STATUS_OK;
    return handler_unit_on_error(&p->handler, p->declaration, unit, failures,
                                 failure, policy, refused);
}

static bool is_word(char c)
{
    return c == '_' || (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z') ||
           (c >= 'a' && c <= 'z') || (c & 0x80) != 0;
}

/* The projection owns every table that its DDL mentions. */
static bool sql_projection_owns(void *self, const char *table)
{
    const struct sql_projection *p = self;
    struct text ddl = p->declaration->tables_sql;
    size_t len = strlen(table);

    for (size_t i = 0; i + len <= ddl.len; i++)
        if (strncasecmp(ddl.data + i, table, len) == 0 &&
            (i == 0 || !is_word(ddl.data[i - 1])) &&
            (i + len == ddl.len || !is_word(ddl.data[i + len])))
            return true;
    return false;
}

static enum applier_sharing sql_projection_shares(void *self)
{
    const struct sql_projection *p = self;

    return handler_sql_sharing(p->sql);
}

static void sql_projection_join(void *self, bool on)
{
    struct sql_projection *p = self;

    handler_sql_join(p->sql, on);
}

static const char *sql_projection_where(void *self, int64_t tag)
{
    struct sql_projection *p = self;

    return handler_sql_where(p->sql, tag);
}

static void sql_projection_end(void *self)
{
    struct sql_projection *p = self;

    p->units = NULL;
    p->handler.ops->batch_end(p->handler.code);
}

static void sql_projection_trim(void *self)
{
    struct sql_projection *p = self;

    handler_sql_trim(p->sql);
}

static const struct applier_ops sql_projection_ops = {
    .owns = sql_projection_owns,
    .keys = sql_projection_keys,
    .shares = sql_projection_shares,
    .join = sql_projection_join,
    .begin = sql_projection_begin,
    .apply = sql_projection_apply,
    .finish = sql_projection_finish,
    .reset = sql_projection_reset,
    .on_error = sql_projection_on_error,
    .where = sql_projection_where,
    .end = sql_projection_end,
    .trim = sql_projection_trim,
};

struct sql_projection *sql_projection_new(const struct declaration *declaration,
                                          struct handler handler, struct db *db,
                                          struct effects *effects)
{
    struct sql_projection *p = mem_alloc(sizeof(*p));

    p->declaration = declaration;
    p->handler = handler;
    p->sql = handler_sql_new(db);
    p->effects = effects;
    return p;
}

const struct sql_redirect *sql_projection_isolate(struct sql_projection *p,
                                                  struct db *db)
{
    sql_redirect_init(&p->redirect, db_dialect(db), p->declaration->tables_sql,
                      p->declaration->suffix);
    p->opaque_names = db_sql_of(db, SQL_OPAQUE_NAMES);
    handler_sql_filter(p->sql)->redirect = &p->redirect;
    return &p->redirect;
}

void sql_projection_free(struct sql_projection *p)
{
    if (p == NULL)
        return;
    handler_sql_free(p->sql);
    sql_redirect_free(&p->redirect);
    mem_free(p);
}

struct applier sql_projection_applier(struct sql_projection *p)
{
    return (struct applier){.ops = &sql_projection_ops, .self = p};
}

struct handler_sql *sql_projection_sql(struct sql_projection *p)
{
    return p->sql;
}
