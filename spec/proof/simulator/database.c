#include "database.h"

#include "base/memory.h"
#include "chance.h"
#include "driver/db/driver_list.h"
#include "fault.h"
#include "observer.h"
#include "refusal.h"
#include "reuse.h"
#include "task.h"

struct connection {
    struct connection *next;
    struct db_session *session;
    struct task *owner;
    uint64_t server;
    bool in_transaction, writes;
    bool in_call; /* SQLite is waiting for a lock */
    bool lost;    /* every call fails until it reconnects */
};

static const struct db_driver *const real = &db_sqlite_driver;

static struct {
    struct db_driver driver;
    struct connection *connections;
    uint64_t id;
    int transactions; /* that could write */
    bool stopped, pooled;
} server = {.id = 1};

static struct connection **link_of(const struct db_session *session)
{
    struct connection **link = &server.connections;

    while ((*link)->session != session)
        link = &(*link)->next;
    return link;
}

static void cut(struct connection *c)
{
    (void)real->rollback(c->session, NULL);
    c->in_transaction = c->writes = false;
    c->lost = true;
}

static enum status lose(struct connection *c, struct diag *diag)
{
    cut(c);
    return diag_set(diag, STATUS_LOST, "the connection was lost");
}

/* --- calls that can fail ------------------------------------------------- */

struct call {
    struct connection *connection;
    enum fault fault;
    enum status status;
    struct diag *diag;
};

/* Returns whether the call reaches SQLite. */
static bool enter(struct call *call, struct db_session *session,
                  const char *name, struct diag *diag)
{
    struct connection *c = *link_of(session);

    *call = (struct call){c, fault_before(name, c->writes), STATUS_OK, diag};
    if (call->fault == FAULT_FREEZE) {
        /* A server ends an idle transaction, so that others can continue. */
        if (c->in_transaction && !chance_one_in(4))
            cut(c);
        task_sleep(0);
    }
    while (server.stopped && server.pooled && !c->lost)
        task_sleep(MILLISECOND);
    if (c->lost || server.stopped || call->fault == FAULT_LOSE_BEFORE)
        call->status = lose(c, diag);
    else if (call->fault == FAULT_CONFLICT)
        call->status = diag_set(diag, STATUS_CONFLICT, "a deadlock occurred");
    c->in_call = call->status == STATUS_OK;
    task_shield(c->in_call);
    return c->in_call;
}

static enum status leave(struct call *call)
{
    call->connection->in_call = false;
    if (call->status == STATUS_LOST)
        cut(call->connection);
    task_shield(false);
    return fault_after(call->fault) ? lose(call->connection, call->diag)
                                    : call->status;
}

static enum status begin(struct db_session *session, bool write,
                         struct diag *diag)
{
    struct call call;

    if (enter(&call, session, "BEGIN", diag)) {
        /* As in driver/db/postgres/postgres_pipe.c, only a transaction that
         * writes notices another server behind a pooler. */
        call.status = write && call.connection->server != server.id
                          ? lose(call.connection, diag)
                          : real->begin(session, write, diag);
        call.connection->in_transaction = call.status == STATUS_OK;
        call.connection->writes = write && call.status == STATUS_OK;
        server.transactions += call.connection->writes;
    }
    return leave(&call);
}

/* Runs the statements before the first one that the server refuses. */
static enum status run_allowed(struct db_session *session,
                               const struct db_queued *queue, size_t count,
                               enum db_ending end, size_t *failed,
                               struct diag *diag)
{
    for (size_t i = 0; i < count; i++) {
        enum status status = queue[i].bulk
                                 ? refusal_of_rows(queue[i].table, true, diag)
                                 : refusal_of_statement(&queue[i].sql, diag);

        if (status == STATUS_OK)
            continue;
        if (real->run(session, queue, i, DB_END_NONE, failed, diag) ==
            STATUS_OK)
            *failed = i;
        return diag->status;
    }
    return real->run(session, queue, count, end, failed, diag);
}

static enum status run(struct db_session *session,
                       const struct db_queued *queue, size_t count,
                       enum db_ending end, size_t *failed, struct diag *diag)
{
    struct call call;

    *failed = count;
    if (enter(&call, session, end == DB_END_NONE ? "the queue" : "COMMIT",
              diag))
        call.status = run_allowed(session, queue, count, end, failed, diag);
    if (call.status == STATUS_OK && end != DB_END_NONE) {
        call.connection->in_transaction = call.connection->writes = false;
        /* A retry would remove the evidence. */
        if (refusal_end() != 0)
            observer_require("always: no refusal");
    }
    return leave(&call);
}

static enum status execute(struct db_session *session, const struct db_sql *sql,
                           const struct db_value *params, size_t nparams,
                           int64_t *affected, struct diag *diag)
{
    struct call call;

    if (enter(&call, session, sql->text.data, diag))
        call.status = refusal_of_statement(sql, diag);
    if (call.status == STATUS_OK)
        call.status = real->execute(session, sql, params, nparams, affected,
                                    diag);
    return leave(&call);
}

static enum status query(struct db_session *session, const struct db_sql *sql,
                         const struct db_value *params, size_t nparams,
                         struct db_rows **rows, struct diag *diag)
{
    struct call call;

    if (enter(&call, session, sql->text.data, diag))
        call.status = refusal_of_statement(sql, diag);
    if (call.status == STATUS_OK)
        call.status = reuse_query(session, sql, params, nparams, rows, diag);
    if (call.status == STATUS_OK && call.fault == FAULT_LOSE_AFTER) {
        real->rows_close(*rows);
        *rows = NULL;
    }
    return leave(&call);
}

static enum status lookup(struct db_session *session,
                          const struct db_table *table, const struct text *keys,
                          size_t nkeys, db_lookup_fn fn, void *arg,
                          struct diag *diag)
{
    struct call call;

    if (enter(&call, session, "a lookup", diag))
        call.status = refusal_of_rows(table, false, diag);
    if (call.status == STATUS_OK)
        call.status = real->lookup(session, table, keys, nkeys, fn, arg, diag);
    return leave(&call);
}

static enum status script(struct db_session *session, struct text text,
                          enum db_origin origin, struct diag *diag)
{
    struct call call;

    if (enter(&call, session, "a script", diag))
        call.status = real->script(session, text, origin, diag);
    return leave(&call);
}

static enum status savepoint(struct db_session *session, int depth,
                             struct diag *diag)
{
    struct call call;

    if (enter(&call, session, "SAVEPOINT", diag))
        call.status = real->savepoint(session, depth, diag);
    return leave(&call);
}

static enum status rollback_to(struct db_session *session, int depth,
                               struct diag *diag)
{
    struct call call;

    if (enter(&call, session, "ROLLBACK TO", diag))
        call.status = real->rollback_to(session, depth, diag);
    return leave(&call);
}

static enum status release(struct db_session *session, int depth,
                           struct diag *diag)
{
    struct call call;

    if (enter(&call, session, "RELEASE", diag))
        call.status = real->release(session, depth, diag);
    return leave(&call);
}

static enum status create_table(struct db_session *session,
                                const struct db_shape *shape, struct diag *diag)
{
    struct call call;

    if (enter(&call, session, "CREATE TABLE", diag))
        call.status = real->create_table(session, shape, diag);
    return leave(&call);
}

static enum status alter_table(struct db_session *session,
                               const struct db_alteration *alteration,
                               struct diag *diag)
{
    struct call call;

    if (enter(&call, session, "ALTER TABLE", diag))
        call.status = real->alter_table(session, alteration, diag);
    return leave(&call);
}

/* --- connections --------------------------------------------------------- */

static enum status reach(struct diag *diag)
{
    task_sleep(chance_below(2 * MILLISECOND));
    return server.stopped
               ? diag_set(diag, STATUS_UNAVAILABLE, "the server is down")
               : refusal_of_connection(diag);
}

static enum status connect_session(const struct db_options *options,
                                   struct db_session **session,
                                   struct diag *diag)
{
    enum status status = reach(diag);
    struct connection *c;

    task_shield(true);
    if (status == STATUS_OK)
        status = reuse_connect(options, session, diag);
    if (status == STATUS_OK) {
        c = mem_alloc(sizeof(*c));
        *c = (struct connection){.next = server.connections,
                                 .session = *session,
                                 .owner = task_self(),
                                 .server = server.id};
        server.connections = c;
    }
    task_shield(false);
    return status;
}

static void disconnect(struct db_session *session)
{
    struct connection **link = link_of(session);
    struct connection *c = *link;

    *link = c->next;
    mem_free(c);
    reuse_disconnect(session);
}

/* SQLite's connection is kept, because preparing its statements again would
 * take much of a run's time. */
static enum status reconnect(struct db_session *session, const char *url,
                             struct diag *diag)
{
    struct connection *c = *link_of(session);
    enum status status;

    (void)url;
    cut(c);
    status = reach(diag);
    c->lost = status != STATUS_OK;
    if (status == STATUS_OK)
        c->server = server.id;
    return status;
}

static bool rollback(struct db_session *session, struct diag *why)
{
    struct connection *c = *link_of(session);

    c->in_transaction = c->writes = false;
    return real->rollback(session, why) && !c->lost;
}

static uint64_t server_id(const struct db_session *session)
{
    return (*link_of(session))->server;
}

int database_transaction(void)
{
    return server.transactions;
}

void database_end_task(void)
{
    for (struct connection *c = server.connections, *next; c != NULL;
         c = next) {
        next = c->next;
        if (c->owner == task_self())
            disconnect(c->session);
    }
}

void database_stop(bool pooled)
{
    server.stopped = true;
    server.pooled = pooled;
    for (bool busy = true; busy; task_sleep(MILLISECOND)) {
        busy = false;
        for (struct connection *c = server.connections; c != NULL;
             c = c->next) {
            busy |= c->in_call;
            if (!c->in_call && (c->in_transaction || !pooled))
                cut(c);
        }
    }
}

void database_start(void)
{
    server.stopped = false;
    server.id++;
}

void database_open(void)
{
    struct db_driver *driver = &server.driver;

    *driver = *real;
    driver->listener = NULL;
    driver->connect = connect_session;
    driver->disconnect = disconnect;
    driver->reconnect = reconnect;
    driver->server_id = server_id;
    driver->begin = begin;
    driver->run = run;
    driver->rollback = rollback;
    driver->savepoint = savepoint;
    driver->rollback_to = rollback_to;
    driver->release = release;
    driver->execute = execute;
    driver->query = query;
    driver->lookup = lookup;
    driver->script = script;
    driver->create_table = create_table;
    driver->alter_table = alter_table;
}

const struct db_driver *driver_list_find(const char *url)
{
    return real->accepts(url) ? &server.driver : NULL;
}
