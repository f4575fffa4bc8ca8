/*
 * The settings that the driver's statements need. A session of its own keeps
 * them. Otherwise each transaction sets them, because a pooler may give the
 * session to another application next.
 */
#include "driver/db/postgres/postgres.h"

/* A host that stalls in a transaction (stopped, or in an endless handler) loses
 * its locks after half an hour. A batch of slow handlers takes minutes. */
#define IDLE_LIMIT_MS INT64_C(1800000)

/* A short command may never reuse a prepared statement, and then works even in
 * a transaction pool. Its settings must not be the first. */
#define UNPREPARED_SENDS 100

static const struct setting {
    const char *name, *value;
    bool optional; /* no result depends on it */
    int since;     /* the first server version that has it */
} settings[] = {
    {"TimeZone", "UTC", false, 0},
    {"DateStyle", "ISO, MDY", false, 0},
    {"IntervalStyle", "iso_8601", false, 0},
    {"extra_float_digits", "1", false, 0},
    {"bytea_output", "hex", false, 0},
    {"standard_conforming_strings", "on", false, 0},
    {"statement_timeout", "0", true, 0},
    {"idle_session_timeout", "0", true, 0},
    {"transaction_timeout", "0", true, 170000},
    /* A killed host's statement ends soon, which releases its locks. A server
     * on Windows refuses this setting. */
    {"client_connection_check_interval", "2000", true, 0},
    /* The host's statements join with unnest, which both generic and custom
     * plans handle well. */
    {"plan_cache_mode", "auto", true, 0},
};

#define SETTINGS (sizeof(settings) / sizeof(settings[0]))

static bool is_local(const struct db_session *session)
{
    return session->pooled || !session->prepare;
}

bool postgres_settings_last(const struct db_session *session)
{
    return !is_local(session);
}

static bool is_omitted(const struct db_session *session, size_t i)
{
    return (session->omitted_settings >> i & 1) != 0;
}

static void append_all(const struct db_session *session, struct buffer *out)
{
    const char *local = is_local(session) ? "true" : "false";
    int64_t silence = session->silence > 0 ? session->silence / 1000
                                           : IDLE_LIMIT_MS;

    buffer_printf(out,
                  "SELECT num_nulls(set_config('lock_timeout', '%lld', %s),"
                  " set_config('idle_in_transaction_session_timeout',"
                  " '%lld', %s)",
                  (long long)(session->busy_timeout / 1000), local,
                  (long long)silence, local);
    for (size_t i = 0; i < SETTINGS; i++)
        if (!is_omitted(session, i))
            buffer_printf(out, ", set_config('%s', '%s', %s)", settings[i].name,
                          settings[i].value, local);
    if (session->read_only)
        buffer_printf(out, ", set_config('%stransaction_read_only', 'on', %s)",
                      is_local(session) ? "" : "default_", local);
    buffer_append_char(out, ')'); /* one column keeps the answer short */
}

/* Frees `text`. */
static enum status run_alone(struct db_session *session, struct buffer *text,
                             struct diag *diag)
{
    enum status status = postgres_pipe_open(session, diag);

    if (status == STATUS_OK)
        status = postgres_pipe_text(session, PG_SENT_SETTING, text->data, diag);
    if (status == STATUS_OK)
        status = postgres_pipe_finish(session, NULL, NULL, diag);
    buffer_free(text);
    return status;
}

void postgres_settings_reset(struct db_session *session)
{
    buffer_clear(&session->settings);
    session->omitted_settings = 0;
    for (size_t i = 0; i < SETTINGS; i++)
        if (PQserverVersion(session->conn) < settings[i].since)
            session->omitted_settings |= 1u << i;
}

enum status postgres_settings_apply(struct db_session *session,
                                    struct diag *diag)
{
    struct buffer text = BUFFER_EMPTY;

    if (!session->prepare) /* the first statement has already tried them */
        return STATUS_OK;
    append_all(session, &text);
    return run_alone(session, &text, diag);
}

bool postgres_settings_drop_refused(struct db_session *session)
{
    const unsigned before = session->omitted_settings;

    for (size_t i = 0; i < SETTINGS; i++) {
        struct buffer text = BUFFER_EMPTY;
        struct diag why;

        if (!settings[i].optional || is_omitted(session, i))
            continue;
        buffer_printf(&text, "SELECT set_config('%s', '%s', true)",
                      settings[i].name, settings[i].value);
        if (run_alone(session, &text, &why) == STATUS_PERMANENT)
            session->omitted_settings |= 1u << i;
    }
    buffer_clear(&session->settings);
    return session->omitted_settings != before;
}

static enum status send_prepared(struct db_session *session, struct diag *diag)
{
    const struct db_sql sql = db_sql_make(buffer_text(&session->settings),
                                          DB_HOST);
    const enum status status = postgres_cache_send(
        session, &sql, &(struct postgres_params){.count = 0}, true, PG_NO_ITEM,
        diag);

    if (status == STATUS_OK)
        session->commands[session->ncommands - 1].sent = PG_SENT_SESSION;
    return status;
}

enum status postgres_settings_send(struct db_session *session,
                                   struct diag *diag)
{
    if (!is_local(session) && !session->timeout_unset)
        return STATUS_OK;
    if (session->settings.len == 0)
        append_all(session, &session->settings);
    if (session->pooled && session->prepare &&
        session->settings_sent++ >= UNPREPARED_SENDS)
        return send_prepared(session, diag);
    return postgres_pipe_text(session, PG_SENT_SESSION, session->settings.data,
                              diag);
}

enum status postgres_settings_busy_timeout(struct db_session *session,
                                           int64_t timeout, struct diag *diag)
{
    (void)diag;
    if (timeout == session->busy_timeout)
        return STATUS_OK;
    session->busy_timeout = timeout;
    buffer_clear(&session->settings);
    session->timeout_unset = !is_local(session);
    if (session->timeout_unset)
        buffer_printf(&session->settings, "SET lock_timeout = %lld",
                      (long long)(timeout / 1000));
    return STATUS_OK;
}
