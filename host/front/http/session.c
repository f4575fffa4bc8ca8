#include "front/http/session.h"

#include "app/application_steps.h"
#include "app/call_connection.h"
#include "app/table_sources.h"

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

static enum status open_app(struct admin_session *session,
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
    return status;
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

static enum status follow(struct admin_session *session, struct diag *diag)
{
    const bool due = admin_follow_is_due(&session->follower, &session->app);
    enum status status = reach(session, diag);

    if (status != STATUS_OK || !due)
        return status;
    status = admin_follow(&session->follower, &session->app, diag);
    session->lost = status == STATUS_LOST || status == STATUS_UNAVAILABLE;
    return status;
}

enum status admin_session_refresh(struct admin_session *session,
                                  const struct admin_options *options,
                                  struct diag *diag)
{
    const bool was_open = session->app.db != NULL && !session->lost;
    enum status status = open_app(session, options, diag);

    if (status == STATUS_OK)
        status = follow(session, diag);
    if (status != STATUS_LOST || !was_open)
        return status;
    admin_session_release(session); /* it may have been closed while idle */
    return follow(session, diag);
}

enum status admin_session_load(struct admin_session *session,
                               const struct admin_options *options,
                               struct diag *diag)
{
    struct application *app = &session->app;
    enum status status = open_app(session, options, diag);

    if (status != STATUS_OK)
        return status;
    (void)admin_follow_is_due(&session->follower, app);
    if (!admin_follow_host(&session->follower, app))
        status = admin_session_refresh(session, options, diag);
    admin_session_disconnect(session);
    return app->script != NULL ? STATUS_OK : status;
}

void admin_session_preload(struct admin_session *session,
                           const struct admin_options *options,
                           const char *digest)
{
    struct diag ignored;

    if (open_app(session, options, &ignored) == STATUS_OK &&
        reach(session, &ignored) == STATUS_OK)
        admin_follow_preload(&session->follower, &session->app, digest);
}

void admin_session_rest(struct admin_session *session)
{
    struct application *app = &session->app;

    if (app->db == NULL)
        return;
    table_sources_rest(app);
    call_connection_rest(app, 0);
}

void admin_session_close(struct admin_session *session)
{
    admin_follow_free(&session->follower);
    if (session->app.settings != NULL)
        application_close(&session->app);
}
