/* MariaDB Connector/C, which can pipeline statements and bind arrays. */
#include "driver/db/mysql/mysql_client.h"

#include <errmsg.h>
#include <ma_pvio.h>
#include <mysql/plugin_auth.h>
#include <stdio.h>
#include <string.h>

#define EOF_PACKET 0xfe

/* The loaded library can be newer than the headers, which lack these names
 * before version 3.4. */
#define OPT_VERIFICATION_CALLBACK  ((enum mysql_option)7031)
#define INFO_VERIFY_STATUS         ((enum mariadb_value)37)
#define VERIFY_SELF_SIGNED_OR_HOST 3u
#ifndef MARIADB_TLS_VERIFY_OK
#define tls_verify_status unused_2
#endif

/* The start of MARIADB_TLS, whose header includes one that is not installed. */
struct tls_session {
    void *data;
    MARIADB_PVIO *pvio;
};

/* --- logging in ----------------------------------------------------------- */

/* Fails the login if the server has no TLS. Otherwise sends an empty reply,
 * after which the server asks for the account's own authentication plugin. */
static int log_in_over_tls(MYSQL_PLUGIN_VIO *vio, MYSQL *handle)
{
    if ((handle->server_capabilities & CLIENT_SSL) == 0)
        return CR_ERROR;
    return vio->write_packet(vio, NULL, 0) == 0 ? CR_OK : CR_ERROR;
}

/* If TLS was requested but not offered, the library's caching_sha2_password
 * would send the password in clear text, which the server also rejects. */
static int log_in_either_way(MYSQL_PLUGIN_VIO *vio, MYSQL *handle)
{
    if (vio->write_packet(vio, NULL, 0) != 0)
        return CR_ERROR;
    if (mysql_get_ssl_cipher(handle) == NULL)
        handle->options.use_ssl = 0;
    return CR_OK;
}

/* The library falls back to plain text unless it verifies the host name. An
 * authentication plugin is its only hook before the login is sent. */
static void guard_login(MYSQL *handle, bool required)
{
    /* Debian's <mysql/client_plugin.h> includes a header that is missing. */
    enum { AUTHENTICATION = 2, INTERFACE_VERSION = 0x0100 };
    static const struct {
        struct st_mysql_client_plugin header;
        int (*authenticate)(MYSQL_PLUGIN_VIO *vio, MYSQL *handle);
    } plugins[] = {
        {{.type = AUTHENTICATION,
          .interface_version = INTERFACE_VERSION,
          .name = "moontide_any"},
         log_in_either_way},
        {{.type = AUTHENTICATION,
          .interface_version = INTERFACE_VERSION,
          .name = "moontide_tls"},
         log_in_over_tls},
    };
    MYSQL *scratch = mysql_init(NULL); /* absorbs the "already loaded" error */

    if (scratch != NULL)
        (void)mysql_client_register_plugin(
            scratch, (struct st_mysql_client_plugin *)&plugins[required]);
    mysql_close(scratch);
    (void)mysql_options(handle, MYSQL_DEFAULT_AUTH,
                        plugins[required].header.name);
}

/* Replaces the library's verification, which would also compare the host name.
 * During OpenSSL's handshake, the library has recorded each fault of the chain
 * as a status and as an error. */
static int refuse_wrong_chain(struct tls_session *tls, unsigned checks)
{
    MYSQL *handle = tls->pvio->mysql;

    (void)checks;
    return handle->net.tls_verify_status != 0 || mysql_errno(handle) != 0;
}

static bool uses_openssl(void)
{
    const char *name = NULL;

    return mariadb_get_infov(NULL, MARIADB_TLS_LIBRARY, &name) == 0 &&
           name != NULL &&
           (strstr(name, "OpenSSL") != NULL ||
            strstr(name, "LibreSSL") != NULL);
}

/* Older releases report the version of the server that they came with. */
static bool is_before_3_4(void)
{
    const unsigned long version = mysql_get_client_version();

    return version < 30400 || (version >= 100000 && version < 110400);
}

/* Prepares a check of the chain alone, and returns whether the library's
 * verification must be on for it. Where the library offers no such check, its
 * verification also compares the host name. */
static bool check_chain(MYSQL *handle)
{
    if (!uses_openssl())
        return true;
    if (is_before_3_4()) /* ssl_ca alone makes it check the chain */
        return false;
    (void)mysql_optionsv(handle, OPT_VERIFICATION_CALLBACK, refuse_wrong_chain);
    return true;
}

/* Without ssl_ca, version 3.4 continues after a failed verification, so that a
 * server can prove a self-signed certificate with the password. It then forgets
 * other faults, such as an unknown issuer. */
static bool check_forgotten_faults(MYSQL *handle)
{
    unsigned faults = 0;

    if (is_before_3_4() ||
        mariadb_get_infov(handle, INFO_VERIFY_STATUS, &faults) != 0 ||
        (faults & ~VERIFY_SELF_SIGNED_OR_HOST) == 0)
        return true;
    handle->net.last_errno = CR_SSL_CONNECTION_ERROR;
    (void)snprintf(handle->net.last_error, sizeof(handle->net.last_error),
                   "TLS/SSL error: the certificate is not trusted; set ssl_ca");
    return false;
}

static bool connect_once(const struct mysql_login *login, bool guarded,
                         MYSQL **made)
{
    MYSQL *handle = *made = mysql_init(NULL);
    const my_bool off = 0, tls = login->tls != MYSQL_TLS_DISABLED;
    my_bool verify = login->tls == MYSQL_TLS_VERIFY_IDENTITY;

    if (handle == NULL)
        return false;
    if (tls && !verify && login->url->ssl_ca != NULL)
        verify = check_chain(handle);
    (void)mysql_options(handle, MYSQL_OPT_RECONNECT, &off);
    (void)mysql_options(handle, MYSQL_OPT_SSL_ENFORCE, &tls);
    /* Since version 3.4, verification is on by default, and implies TLS. */
    (void)mysql_options(handle, MYSQL_OPT_SSL_VERIFY_SERVER_CERT, &verify);
    if (tls && !verify && login->tls != MYSQL_TLS_PREFERRED)
        guard_login(handle, true);
    else if (guarded && !verify)
        guard_login(handle, false);
    return mysql_client_log_in(handle, login) &&
           (!verify || check_forgotten_faults(handle));
}

static bool connect_server(const struct mysql_login *login, MYSQL **handle)
{
    const bool guarded = login->tls == MYSQL_TLS_PREFERRED &&
                         login->url->password != NULL;

    if (connect_once(login, guarded, handle))
        return true;
    /* A proxy for MariaDB may refuse the plugin of guard_login, which it does
     * not know. Retry without the plugin. */
    if (!guarded || *handle == NULL || (*handle)->server_capabilities == 0 ||
        ((*handle)->server_capabilities & CLIENT_MYSQL) != 0)
        return false;
    mysql_close(*handle);
    return connect_once(login, false, handle);
}

/* --- statements ----------------------------------------------------------- */

/* The library does not update mysql_warning_count after a streamed result, so
 * read the count from the EOF packet. Asking would cost a round trip. */
static bool has_warnings(MYSQL *handle)
{
    const unsigned char *packet = handle->net.read_pos;

    return packet[0] == EOF_PACKET && (packet[1] != 0 || packet[2] != 0);
}

static bool send_execution(MYSQL_STMT *stmt)
{
    MYSQL *handle = stmt->mysql;
    const my_bool on = 1, off = 0;
    bool sent;

    (void)mysql_options(handle, MARIADB_OPT_SKIP_READ_RESPONSE, &on);
    sent = mysql_stmt_execute(stmt) == 0;
    (void)mysql_options(handle, MARIADB_OPT_SKIP_READ_RESPONSE, &off);
    return sent;
}

static int receive(MYSQL_STMT *stmt)
{
    stmt->mysql->info = NULL; /* the library clears it only when sending */
    return stmt->mysql->methods->db_read_execute_response(stmt);
}

static void set_array_size(MYSQL_STMT *stmt, unsigned size)
{
    (void)mysql_stmt_attr_set(stmt, STMT_ATTR_ARRAY_SIZE, &size);
}

static void set_array_nulls(MYSQL_BIND *bind, char *is_null)
{
    _Static_assert(STMT_INDICATOR_NULL == 1 && STMT_INDICATOR_NONE == 0,
                   "the flags serve as indicators");
    bind->u.indicator = is_null;
}

const struct mysql_client mysql_client = {
    .name = "libmariadb",
    .connect = connect_server,
    .socket = mysql_get_socket,
    .has_warnings = has_warnings,
    .send = send_execution,
    .receive = receive,
    .set_array_size = set_array_size,
    .set_array_nulls = set_array_nulls,
};
