/* The driver for H2 and HSQLDB. */
#include "driver/db/jdbc/jdbc_session.h"

#include "base/clock.h"
#include "base/memory.h"
#include "driver/db/catalog.h"
#include "driver/db/jdbc/jdbc_bridge.h"
#include "driver/db/url.h"

#include <inttypes.h>
#include <unistd.h>

#define SILENCE_US (120 * CLOCK_SECOND)
/* No schema without this prefix is ever dropped. */
#define SCRATCH_OPTION ";schema="
#define SCRATCH_PREFIX "moontide_scratch_"

enum {
    OPEN_READ_ONLY = 1,
    OPEN_FOREIGN = 2,
    OPEN_SCRATCH = 4,
    OPEN_UNLOCKED = 8
};

#define ABILITIES                                                              \
    (DB_SENDS_ALL | DB_READS_NO_JSON | DB_SWAPS_NO_TABLES | DB_SORTS_UTF16)

static const struct db_dialect DIALECTS[] = {
    {.name = "h2", .can = ABILITIES},
    {.name = "hsqldb", .can = ABILITIES | DB_RENAMES_BY_ALTER | DB_DDL_WAITS},
};

static const struct db_dialect *dialect_of(const char *url)
{
    const char *name = db_url_dialect(url);

    for (size_t i = 0; i < sizeof(DIALECTS) / sizeof(*DIALECTS); i++)
        if (name != NULL && strcmp(name, DIALECTS[i].name) == 0)
            return &DIALECTS[i];
    return NULL;
}

static bool accepts(const char *url)
{
    return dialect_of(url) != NULL;
}

static const struct db_dialect *dialect(const struct db_session *session)
{
    return session->dialect;
}

/* Returns the scratch schema that ends the URL, or NULL. */
static const char *scratch_of(const char *url)
{
    const char *option = strrchr(url, ';');
    const size_t len = strlen(SCRATCH_OPTION SCRATCH_PREFIX);

    if (option == NULL ||
        strncmp(option, SCRATCH_OPTION SCRATCH_PREFIX, len) != 0 ||
        option[len + strspn(option + len, "0123456789abcdef_")] != '\0')
        return NULL;
    return option + strlen(SCRATCH_OPTION);
}

static void disconnect(struct db_session *session)
{
    jdbc_link_close(session);
    jdbc_rows_detach(session);
    buffer_free(&session->opening);
    buffer_free(&session->request);
    buffer_free(&session->frame);
    mem_free(session);
}

static enum status open_session(const struct db_options *options, bool scratch,
                                struct db_session **session, struct diag *diag)
{
    struct db_session *made = mem_alloc(sizeof(*made));
    struct buffer *out = &made->opening, text = BUFFER_EMPTY;
    enum status status;

    made->fd = -1;
    made->dialect = dialect_of(options->url);
    status = jdbc_bridge_jar(made->dialect->name, &text, diag);
    jdbc_wire_number(out, JDBC_WIRE_VERSION);
    jdbc_wire_text(out, text_of(options->url));
    jdbc_wire_text(out, buffer_text(&text));
    jdbc_wire_number(out, (options->read_only ? OPEN_READ_ONLY : 0) |
                              (options->foreign ? OPEN_FOREIGN : 0) |
                              (options->unlocked ? OPEN_UNLOCKED : 0) |
                              (scratch ? OPEN_SCRATCH : 0));
    jdbc_wire_number(out, options->busy_timeout);
    jdbc_wire_number(out, options->silence > 0 ? options->silence : SILENCE_US);
    buffer_clear(&text);
    for (const struct catalog_name *table = options->host_tables;
         table != NULL && table->value != NULL; table++)
        buffer_printf(&text, "%s ", table->value);
    jdbc_wire_text(out, buffer_text(&text));
    buffer_free(&text);
    if (status == STATUS_OK)
        status = jdbc_link_open(made, diag);
    if (status == STATUS_OK)
        *session = made;
    else
        disconnect(made);
    return status;
}

static enum status connect_to(const struct db_options *options,
                              struct db_session **session, struct diag *diag)
{
    return open_session(options, scratch_of(options->url) != NULL, session,
                        diag);
}

/* A server that returns with unsafe settings stays an outage until they are
 * corrected. */
static enum status reconnect(struct db_session *session, const char *url,
                             struct diag *diag)
{
    (void)url;
    jdbc_link_close(session);
    jdbc_rows_detach(session);
    if (jdbc_link_open(session, diag) == STATUS_OK)
        return STATUS_OK;
    if (diag != NULL)
        diag->status = STATUS_UNAVAILABLE;
    return STATUS_UNAVAILABLE;
}

static enum status ask(struct db_session *session, char command,
                       struct diag *diag)
{
    jdbc_link_command(session, command);
    return jdbc_link_ask(session, NULL, diag);
}

static enum status check_writable(struct db_session *session, struct diag *diag)
{
    return ask(session, 'P', diag);
}

static enum status begin(struct db_session *session, bool write,
                         struct diag *diag)
{
    return ask(session, write ? 'W' : 'R', diag);
}

static enum status begin_schema(struct db_session *session, struct diag *diag)
{
    return ask(session, 'L', diag);
}

static enum status run(struct db_session *session,
                       const struct db_queued *queue, size_t count,
                       enum db_ending end, size_t *failed, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; i < count; i++) {
        if (queue[i].bulk)
            status = jdbc_bulk_add(session, &queue[i], diag);
        else
            jdbc_link_statement(session, 'E', &queue[i].sql, queue[i].expect,
                                queue[i].values, 1, queue[i].count);
        if (status != STATUS_OK) {
            buffer_clear(&session->request);
            *failed = i;
            return status;
        }
    }
    if (end != DB_END_NONE)
        jdbc_link_command(session, 'C');
    status = jdbc_link_ask(session, NULL, diag);
    if (session->failed < count)
        *failed = session->failed;
    return status;
}

static bool rollback(struct db_session *session, struct diag *why)
{
    return ask(session, 'X', why) == STATUS_OK;
}

static enum status ask_depth(struct db_session *session, char command,
                             int depth, struct diag *diag)
{
    jdbc_link_command(session, command);
    jdbc_wire_number(&session->request, depth);
    return jdbc_link_ask(session, NULL, diag);
}

static enum status savepoint(struct db_session *session, int depth,
                             struct diag *diag)
{
    return ask_depth(session, 'S', depth, diag);
}

static enum status rollback_to(struct db_session *session, int depth,
                               struct diag *diag)
{
    return ask_depth(session, 'U', depth, diag);
}

/* The next savepoint of this depth replaces the old one. */
static enum status release(struct db_session *session, int depth,
                           struct diag *diag)
{
    (void)session;
    (void)depth;
    (void)diag;
    return STATUS_OK;
}

static enum status execute(struct db_session *session, const struct db_sql *sql,
                           const struct db_value *params, size_t nparams,
                           int64_t *affected, struct diag *diag)
{
    jdbc_link_statement(session, 'E', sql, DB_ANY_ROWS, params, 1, nparams);
    return jdbc_link_ask(session, affected, diag);
}

static enum status script(struct db_session *session, struct text text,
                          enum db_origin origin, struct diag *diag)
{
    jdbc_link_statement(session, 'D',
                        &(struct db_sql){.text = text, .origin = origin},
                        DB_ANY_ROWS, NULL, 1, 0);
    return jdbc_link_ask(session, NULL, diag);
}

static enum status now(struct db_session *session, int64_t *now_us,
                       struct diag *diag)
{
    jdbc_link_command(session, 'N');
    return jdbc_link_ask(session, now_us, diag);
}

static int64_t round_trips(const struct db_session *session)
{
    return session->round_trips;
}

static void deadline(struct db_session *session, int64_t at_us)
{
    session->deadline = at_us;
}

static enum status scratch(const char *url, struct buffer *out,
                           struct diag *diag)
{
    const struct db_options options = {.url = url,
                                       .busy_timeout = 5 * CLOCK_SECOND};
    struct buffer name = BUFFER_EMPTY, text = BUFFER_EMPTY;
    struct db_session *session;
    enum status status;

    if (out == NULL && scratch_of(url) == NULL)
        return diag_set(diag, STATUS_PERMANENT,
                        "the schema was not created for a test and is kept");
    status = open_session(&options, true, &session, diag);
    if (status != STATUS_OK)
        return status;
    buffer_printf(&name, SCRATCH_PREFIX "%d_%" PRIx64, (int)getpid(),
                  (uint64_t)clock_monotonic());
    if (out != NULL)
        buffer_printf(&text, "CREATE SCHEMA %s", name.data);
    else
        buffer_printf(&text, "SET SCHEMA PUBLIC; DROP SCHEMA %s CASCADE",
                      scratch_of(url));
    status = script(session, buffer_text(&text), DB_HOST, diag);
    if (status == STATUS_OK && out != NULL)
        buffer_printf(out, "%s" SCRATCH_OPTION "%s", url, name.data);
    buffer_free(&text);
    buffer_free(&name);
    disconnect(session);
    return status;
}

static const struct traits_source TRAITS = {.query = NULL};

const struct db_driver db_jdbc_driver = {
    .dialect = dialect,
    .accepts = accepts,
    .scratch = scratch,
    .connect = connect_to,
    .disconnect = disconnect,
    .reconnect = reconnect,
    .check_writable = check_writable,
    .begin = begin,
    .begin_schema = begin_schema,
    .run = run,
    .rollback = rollback,
    .savepoint = savepoint,
    .rollback_to = rollback_to,
    .release = release,
    .execute = execute,
    .query = jdbc_rows_query,
    .lookup = jdbc_bulk_lookup,
    .script = script,
    .now = now,
    .round_trips = round_trips,
    .deadline = deadline,
    .traits = &TRAITS,
    .create_table = jdbc_shape_create,
    .alter_table = jdbc_shape_alter,
    .describe_table = jdbc_shape_describe,
    .print_name = jdbc_shape_name,
    .print_table = jdbc_shape_print,
    .column_fits = jdbc_shape_fits,
    .next = jdbc_rows_next,
    .rows_close = jdbc_rows_close,
    .columns = jdbc_rows_columns,
    .column_name = jdbc_rows_name,
    .column_type = jdbc_rows_type,
    .get_int64 = jdbc_rows_int64,
    .get_double = jdbc_rows_double,
    .get_bool = jdbc_rows_bool,
    .get_text = jdbc_rows_text,
    .get_timestamp = jdbc_rows_timestamp,
    .get_uuid = jdbc_rows_uuid,
};
