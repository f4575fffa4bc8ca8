#include "driver/db/postgres/postgres.h"

#include "base/clock.h"
#include "base/uuid.h"

#include <ctype.h>

/* Name prefix of scratch schemas. No other schema is ever dropped. */
#define NAME    "moontide_scratch_"
#define PREFIX  "options=-csearch_path%3D" NAME
#define HEX_LEN 32

static enum status run(const char *url, const char *script, struct diag *diag)
{
    const struct db_options options = {.url = url,
                                       .busy_timeout = 10 * CLOCK_SECOND};
    struct db_session *session;
    enum status status = db_postgres_driver.connect(&options, &session, diag);

    if (status != STATUS_OK)
        return status;
    status = postgres_statement_script(session, text_of(script), DB_HOST, diag);
    db_postgres_driver.disconnect(session);
    return status;
}

static enum status make(const char *url, struct buffer *out, struct diag *diag)
{
    struct uuid_source source = {0};
    struct uuid uuid = uuid_v7(&source, clock_now(NULL));
    struct buffer script = BUFFER_EMPTY;
    char hex[HEX_LEN + 1];
    enum status status;

    for (size_t i = 0; i < sizeof(uuid.bytes); i++) {
        hex[2 * i] = "0123456789abcdef"[uuid.bytes[i] >> 4];
        hex[2 * i + 1] = "0123456789abcdef"[uuid.bytes[i] & 15];
    }
    hex[HEX_LEN] = '\0';
    buffer_printf(&script, "CREATE SCHEMA " NAME "%s", hex);
    status = run(url, script.data, diag);
    buffer_free(&script);
    if (status == STATUS_OK)
        buffer_printf(out, "%s%c%s%s", url,
                      strchr(url, '?') != NULL ? '&' : '?', PREFIX, hex);
    return status;
}

static enum status drop(const char *url, struct diag *diag)
{
    const char *found = strstr(url, PREFIX);
    struct buffer script = BUFFER_EMPTY;
    enum status status;

    if (found == NULL || strlen(found) != strlen(PREFIX) + HEX_LEN ||
        strspn(found + strlen(PREFIX), "0123456789abcdef") != HEX_LEN)
        return diag_set(
            diag, STATUS_PERMANENT,
            "the URL's schema was not created for a test and is kept");
    buffer_printf(&script, "DROP SCHEMA IF EXISTS " NAME "%s CASCADE",
                  found + strlen(PREFIX));
    status = run(url, script.data, diag);
    buffer_free(&script);
    return status;
}

enum status postgres_scratch(const char *url, struct buffer *out,
                             struct diag *diag)
{
    return out != NULL ? make(url, out, diag) : drop(url, diag);
}

/* Encodes a value for the URL's `options`, which splits at spaces. */
static void append_option(const char *value, struct buffer *out)
{
    for (const unsigned char *c = (const unsigned char *)value; *c != 0; c++)
        if (isalnum(*c) || *c == '_')
            buffer_append_char(out, (char)*c);
        else
            buffer_printf(out, "%s%%%02X",
                          isspace(*c) || *c == '\\' ? "%5C" : "", *c);
}

/* The application name lets scratch_drop.sql find the sessions that rely on the
 * placeholders. */
void postgres_scratch_url(const char *url, const char *path, const char *run,
                          struct buffer *out)
{
    buffer_printf(out, "%s%c", url, strchr(url, '?') != NULL ? '&' : '?');
    if (strchr(path, ',') != NULL)
        buffer_printf(out, "application_name=%s&", run);
    buffer_append_string(out, "options=-csynchronous_commit%3Doff"
                              "%20-csearch_path%3D");
    append_option(path, out);
}

bool postgres_scratch_hides(const struct db_session *session)
{
    return strstr(session->url, "%2C" NAME) != NULL;
}

struct text postgres_scratch_schema(const struct db_session *session)
{
    const char *end = strstr(session->url, "%2C" NAME), *start = end;

    while (start > session->url && strncmp(start, NAME, strlen(NAME)) != 0)
        start--;
    return (struct text){start, (size_t)(end - start)};
}

/* This keeps the prepared statements, unlike DISCARD ALL. A handler can change
 * the session through a function. */
enum status postgres_scratch_renew(struct db_session *session,
                                   struct diag *diag)
{
    enum status status;

    if (session->altered || session->conn == NULL || session->in_transaction ||
        session->in_flight || session->streaming)
        return diag_set(diag, STATUS_REFUSED, "the session is altered or busy");
    status = postgres_statement_script(
        session,
        TEXT_LITERAL("CLOSE ALL; RESET ALL; RESET ROLE; UNLISTEN *;"
                     " DISCARD TEMP; DISCARD SEQUENCES;"
                     " SELECT pg_advisory_unlock_all()"),
        DB_HOST, diag);
    return status == STATUS_OK ? postgres_settings_apply(session, diag)
                               : status;
}
