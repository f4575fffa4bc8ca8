/* The link for odbc: URLs. Text travels as UTF-16, because the encoding
 * of narrow text depends on the driver and on the locale. */
#include "base/arena.h"
#include "base/encoding.h"
#include "base/memory.h"
#include "base/module.h"
#include "driver/db/link/link.h"
#include "driver/db/link/link_text.h"

#include <assert.h>
#include <sql.h>
#include <sqlext.h>

#define PIECE_SIZE    8192 /* bytes of a value that one call fetches */
#define MESSAGE_SIZE  1024
#define INTEGER_PARAM 20
#define TEXT_PARAM    4000 /* the longest nvarchar that is not nvarchar(max) */

#define WIDE_ENCODING                                                          \
    (__BYTE_ORDER__ == __ORDER_LITTLE_ENDIAN__ ? ENCODING_UTF16LE              \
                                               : ENCODING_UTF16BE)

_Static_assert(sizeof(SQLWCHAR) == 2, "the driver manager must use UTF-16");

struct odbc {
    SQLHENV environment;
    SQLHDBC connection;
    bool connected;
    bool limits_time; /* the server accepts a query timeout */
    struct buffer raw, cells[LINK_COLUMNS];
};

/* Class 08 is a lost connection, HYT a timeout and 40 a deadlock. 1222 is SQL
 * Server's lock timeout. */
static enum status fail(SQLSMALLINT type, SQLHANDLE handle, struct diag *diag)
{
    char state[SQL_SQLSTATE_SIZE + 1] = "", clean[MESSAGE_SIZE];
    char message[MESSAGE_SIZE] = "the ODBC driver gave no reason";
    SQLINTEGER native = 0;
    SQLSMALLINT len;
    enum status status = STATUS_PERMANENT;

    (void)SQLGetDiagRec(type, handle, 1, (SQLCHAR *)state, &native,
                        (SQLCHAR *)message, sizeof(message), &len);
    if (strncmp(state, "08", 2) == 0)
        status = STATUS_LOST;
    else if (strncmp(state, "HYT", 3) == 0 || strncmp(state, "40", 2) == 0 ||
             native == 1222)
        status = STATUS_BUSY;
    text_clean((struct text){message, strcspn(message, "\n")}, clean,
               sizeof(clean));
    return diag_set(diag, status, "%s (SQLSTATE %s)", clean, state);
}

/* The driver reads the bound memory when the statement runs. Integers are sent
 * as text, because psqlODBC otherwise adds a cast that HSQLDB does not know. */
static SQLRETURN bind_param(SQLHSTMT statement, SQLUSMALLINT number,
                            const struct db_value *value, struct arena *arena)
{
    SQLLEN *length = arena_alloc(arena, sizeof(*length));
    struct text text = value->type == DB_TEXT ? value->as.text : TEXT_NONE;

    *length = value->type == DB_NULL ? SQL_NULL_DATA : SQL_NTS;
    if (value->type == DB_INT64)
        return SQLBindParameter(statement, number, SQL_PARAM_INPUT,
                                SQL_C_SBIGINT, SQL_VARCHAR, INTEGER_PARAM, 0,
                                (SQLPOINTER)&value->as.integer, 0, NULL);
    return SQLBindParameter(statement, number, SQL_PARAM_INPUT, SQL_C_WCHAR,
                            SQL_WVARCHAR, TEXT_PARAM, 0,
                            link_text_widen(arena, text), 0, length);
}

/* Fetches a value of any length in pieces. Text that is not valid UTF-16 gets a
 * byte that is not valid UTF-8, so that only its own row is refused. */
static enum status read_cell(struct odbc *odbc, SQLHSTMT statement,
                             SQLUSMALLINT column, bool binary,
                             struct text *cell, struct diag *diag)
{
    struct buffer *out = &odbc->cells[column - 1];
    struct buffer *raw = binary ? out : &odbc->raw;
    SQLWCHAR piece[PIECE_SIZE / sizeof(SQLWCHAR)];
    const SQLLEN room = binary ? PIECE_SIZE : PIECE_SIZE - sizeof(SQLWCHAR);
    struct text wide;
    bool more = true;

    buffer_clear(out);
    buffer_clear(raw);
    while (more) {
        SQLLEN left = 0;
        SQLRETURN result = SQLGetData(statement, column,
                                      binary ? SQL_C_BINARY : SQL_C_WCHAR,
                                      piece, PIECE_SIZE, &left);

        if (result == SQL_NO_DATA)
            break;
        if (!SQL_SUCCEEDED(result))
            return fail(SQL_HANDLE_STMT, statement, diag);
        if (left == SQL_NULL_DATA) {
            *cell = TEXT_NONE;
            return STATUS_OK;
        }
        more = left == SQL_NO_TOTAL || left > room;
        buffer_append(raw, piece, (size_t)(more ? room : left));
    }
    wide = buffer_text(raw);
    if (!binary &&
        encoding_convert(WIDE_ENCODING, &wide, true, out, NULL) != STATUS_OK)
        buffer_append_char(out, '\xff');
    *cell = buffer_text(out);
    return STATUS_OK;
}

static enum status read_rows(struct odbc *odbc, SQLHSTMT statement,
                             link_row_fn fn, void *arg, struct diag *diag)
{
    struct text cells[LINK_COLUMNS];
    bool binary[LINK_COLUMNS];
    SQLSMALLINT count = 0;
    SQLRETURN result;
    enum status status = STATUS_OK;

    if (!SQL_SUCCEEDED(SQLNumResultCols(statement, &count)))
        return fail(SQL_HANDLE_STMT, statement, diag);
    assert(count <= LINK_COLUMNS);
    for (SQLUSMALLINT i = 0; i < count; i++) {
        SQLLEN type = 0;

        if (!SQL_SUCCEEDED(SQLColAttribute(statement, (SQLUSMALLINT)(i + 1),
                                           SQL_DESC_CONCISE_TYPE, NULL, 0, NULL,
                                           &type)))
            return fail(SQL_HANDLE_STMT, statement, diag);
        binary[i] = type == SQL_BINARY || type == SQL_VARBINARY ||
                    type == SQL_LONGVARBINARY;
    }
    while (status == STATUS_OK &&
           (result = SQLFetch(statement)) != SQL_NO_DATA) {
        if (!SQL_SUCCEEDED(result))
            return fail(SQL_HANDLE_STMT, statement, diag);
        for (SQLUSMALLINT i = 0; status == STATUS_OK && i < count; i++)
            status = read_cell(odbc, statement, (SQLUSMALLINT)(i + 1),
                               binary[i], &cells[i], diag);
        if (status == STATUS_OK)
            status = fn(arg, cells, diag);
    }
    return status;
}

/* `fn` is NULL for a statement that returns no rows. */
static enum status query(void *self, const char *sql,
                         const struct db_value *params, size_t nparams,
                         link_row_fn fn, void *arg, struct diag *diag)
{
    struct odbc *odbc = self;
    struct arena arena = ARENA_EMPTY;
    SQLHSTMT statement;
    SQLRETURN result = SQL_SUCCESS;
    enum status status = STATUS_OK;

    if (!SQL_SUCCEEDED(
            SQLAllocHandle(SQL_HANDLE_STMT, odbc->connection, &statement)))
        return fail(SQL_HANDLE_DBC, odbc->connection, diag);
    if (odbc->limits_time)
        (void)SQLSetStmtAttr(statement, SQL_ATTR_QUERY_TIMEOUT,
                             (SQLPOINTER)LINK_QUERY_SECONDS, 0);
    for (size_t i = 0; SQL_SUCCEEDED(result) && i < nparams; i++)
        result = bind_param(statement, (SQLUSMALLINT)(i + 1), &params[i],
                            &arena);
    if (SQL_SUCCEEDED(result))
        result = SQLExecDirectW(statement,
                                link_text_widen(&arena, text_of(sql)), SQL_NTS);
    if (!SQL_SUCCEEDED(result) && result != SQL_NO_DATA)
        status = fail(SQL_HANDLE_STMT, statement, diag);
    else if (fn != NULL)
        status = read_rows(odbc, statement, fn, arg, diag);
    (void)SQLFreeHandle(SQL_HANDLE_STMT, statement);
    arena_free(&arena);
    return status;
}

static void close_odbc(void *self)
{
    struct odbc *odbc = self;

    if (odbc->connected)
        (void)SQLDisconnect(odbc->connection);
    if (odbc->connection != NULL)
        (void)SQLFreeHandle(SQL_HANDLE_DBC, odbc->connection);
    if (odbc->environment != NULL)
        (void)SQLFreeHandle(SQL_HANDLE_ENV, odbc->environment);
    for (size_t i = 0; i < LINK_COLUMNS; i++)
        buffer_free(&odbc->cells[i]);
    buffer_free(&odbc->raw);
    mem_free(odbc);
}

static enum status dial(struct odbc *odbc, const char *settings,
                        struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;

    if (!SQL_SUCCEEDED(SQLAllocHandle(SQL_HANDLE_ENV, SQL_NULL_HANDLE,
                                      &odbc->environment)) ||
        !SQL_SUCCEEDED(SQLSetEnvAttr(odbc->environment, SQL_ATTR_ODBC_VERSION,
                                     (SQLPOINTER)SQL_OV_ODBC3, 0)) ||
        !SQL_SUCCEEDED(SQLAllocHandle(SQL_HANDLE_DBC, odbc->environment,
                                      &odbc->connection)))
        return diag_set(diag, STATUS_FAILED, "cannot initialize unixODBC");
    (void)SQLSetConnectAttr(odbc->connection, SQL_ATTR_LOGIN_TIMEOUT,
                            (SQLPOINTER)LINK_CONNECT_SECONDS, 0);
    /* After a narrow call here, psqlODBC converts text through the locale. */
    odbc->connected = SQL_SUCCEEDED(SQLDriverConnectW(
        odbc->connection, NULL, link_text_widen(&arena, text_of(settings)),
        SQL_NTS, NULL, 0, NULL, SQL_DRIVER_NOPROMPT));
    arena_free(&arena);
    if (odbc->connected)
        return STATUS_OK;
    (void)fail(SQL_HANDLE_DBC, odbc->connection, diag);
    if (diag != NULL)
        diag->status = STATUS_UNAVAILABLE;
    return STATUS_UNAVAILABLE;
}

static enum status note_hsqldb(void *arg, const struct text *cells,
                               struct diag *diag)
{
    (void)cells;
    (void)diag;
    *(enum link_product *)arg = LINK_HSQLDB;
    return STATUS_OK;
}

static enum status identify(struct odbc *odbc, enum link_product *product,
                            struct diag *diag)
{
    char name[64] = "";

    if (!SQL_SUCCEEDED(SQLGetInfo(odbc->connection, SQL_DBMS_NAME, name,
                                  sizeof(name), NULL)))
        return fail(SQL_HANDLE_DBC, odbc->connection, diag);
    if (strcmp(name, "Microsoft SQL Server") == 0) {
        *product = LINK_SQL_SERVER;
        /* A session's text size would otherwise cut long payloads silently. */
        return query(odbc,
                     "SET TEXTSIZE 2147483647; SET LOCK_TIMEOUT 5000; "
                     "SET TRANSACTION ISOLATION LEVEL READ COMMITTED",
                     NULL, 0, NULL, NULL, diag);
    }
    if (strcmp(name, "PostgreSQL") != 0)
        return diag_set(diag, STATUS_CONFIG,
                        "the ODBC driver is for %s; an odbc: source must be "
                        "SQL Server, HSQLDB or PostgreSQL",
                        name);
    /* psqlODBC reports its own product's name for HSQLDB too. */
    *product = LINK_POSTGRES;
    return query(odbc,
                 "SELECT 1 FROM information_schema.tables "
                 "WHERE table_schema = 'INFORMATION_SCHEMA' "
                 "AND table_name = 'SYSTEM_INDEXINFO'",
                 NULL, 0, note_hsqldb, product, diag);
}

static enum status open_odbc(const char *url, void **self,
                             enum link_product *product, struct diag *diag)
{
    struct odbc *odbc = mem_alloc(sizeof(*odbc));
    enum status status;

    *odbc = (struct odbc){.connected = false};
    status = dial(odbc, url + strlen("odbc:"), diag);
    if (status == STATUS_OK)
        status = identify(odbc, product, diag);
    if (status != STATUS_OK) {
        close_odbc(odbc);
        return status;
    }
    odbc->limits_time = *product != LINK_HSQLDB;
    *self = odbc;
    return STATUS_OK;
}

static const struct link odbc_link = {open_odbc, query, close_odbc, false};

MODULE_EXPORT(odbc_link);
