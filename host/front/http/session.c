#include "front/http/session.h"

#include "app/application_steps.h"
#include "app/call_connection.h"
#include "app/table_sources.h"

#include <sched.h>

void admin_session_release(struct admin_session *session)
{
    admin_connections_return(session->connections, &session->loan,
                             session->app.db, session->lost);
}

void admin_session_disconnect(struct admin_session *session)
{
    admin_session_release(session);
    application_disconnect(&session->app);
}

static enum status load(struct admin_session *session, int fd,
                        const struct script_place *place, struct diag *diag)
{
    struct buffer bundle = BUFFER_EMPTY;
    struct script *script = NULL;
    enum status status = script_store_read(fd, place, &bundle, diag);

    /* With a connection, loading reads the database. An outage must not keep
     * the scripts from the routes that need none. */
    if (session->lost ||
        (session->connections != NULL && session->loan.connection == NULL))
        admin_session_disconnect(session);
    if (status == STATUS_OK)
        status = application_script(&session->app, buffer_text(&bundle),
                                    &script, diag);
    buffer_free(&bundle);
    session->lost |= status == STATUS_LOST || status == STATUS_UNAVAILABLE;
    if (status != STATUS_OK)
        return status;
    script_close(session->app.script);
    session->app.script = script;
    script_watch(script, session->slot);
    return STATUS_OK;
}

/* Loads the live scripts. If a reload discards the version that is being read,
 * the next version is read. */
static enum status follow_scripts(struct admin_session *session,
                                  const struct admin_options *options,
                                  struct diag *diag)
{
    struct admin_shared *shared = options->shared;
    unsigned generation;

    while ((generation = shared->generation) != session->generation) {
        const struct script_place place = shared->scripts;

        atomic_thread_fence(memory_order_acquire);
        if (generation % 2 != 0 || generation != shared->generation)
            sched_yield();
        else if (load(session, options->scripts_fd, &place, diag) == STATUS_OK)
            session->generation = generation;
        else if (generation == shared->generation)
            return diag->status;
    }
    return STATUS_OK;
}

enum status admin_session_load(struct admin_session *session,
                               const struct admin_options *options,
                               struct diag *diag)
{
    struct application *app = &session->app;
    enum status status = STATUS_OK;

    if (app->settings == NULL)
        status = application_load(options->settings, 0, TEXT_NONE, app, diag);
    app->telemetry = options->telemetry;
    if (options->quiet && app->log.level < LOG_WARN)
        app->log.level = LOG_WARN;
    return status == STATUS_OK ? follow_scripts(session, options, diag)
                               : status;
}

static enum status borrow(struct admin_session *session, unsigned needs,
                          struct diag *diag)
{
    struct application *app = &session->app;
    struct db *db = app->db;
    enum status status = admin_connections_take(session->connections, needs,
                                                &session->loan, &db, diag);

    if (status != STATUS_OK)
        return status;
    if (app->db == NULL) {
        app->reconnects += session->era != session->loan.era;
        status = application_attach(app, db, diag);
    } else if (session->era != session->loan.era) {
        status = application_reconnected(app, diag);
    }
    session->era = session->loan.era;
    session->lost = false;
    if (status != STATUS_OK)
        admin_session_disconnect(session);
    return status;
}

static enum status reach(struct admin_session *session, struct diag *diag)
{
    const unsigned needs = APPLICATION_ROWS |
                           (session->no_wait ? APPLICATION_NO_WAIT : 0);
    struct application *app = &session->app;
    enum status status = STATUS_OK;

    if (session->connections != NULL && session->loan.connection == NULL) {
        status = borrow(session, needs, diag);
        if (status == STATUS_LOST) /* it may have died unnoticed */
            status = borrow(session, needs, diag);
    } else if (app->db == NULL) {
        status = application_reach(app, needs, diag);
    } else if (session->lost) {
        status = db_reopen(app->db, diag);
    }
    if (status == STATUS_OK)
        table_sources_wait_briefly(app);
    session->lost = status != STATUS_OK;
    return status;
}

enum status admin_session_refresh(struct admin_session *session,
                                  const struct admin_options *options,
                                  struct diag *diag)
{
    enum status status = STATUS_OK;

    /* A reload without a connection would close a busy thread's sources. */
    if (session->app.db != NULL && !session->lost && !session->rested)
        status = reach(session, diag);
    session->rested = false;
    if (status == STATUS_OK)
        status = admin_session_load(session, options, diag);
    return status == STATUS_OK ? reach(session, diag) : status;
}

void admin_session_rest(struct admin_session *session)
{
    struct application *app = &session->app;

    if (app->db == NULL)
        return;
    table_sources_rest(app);
    call_connection_rest(app, 0);
    session->rested = true;
}

void admin_session_close(struct admin_session *session)
{
    if (session->app.settings != NULL)
        application_close(&session->app);
}
