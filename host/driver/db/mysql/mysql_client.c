#include "driver/db/mysql/mysql_client.h"

bool mysql_client_log_in(MYSQL *handle, const struct mysql_login *login)
{
    const struct mysql_url *url = login->url;
    const unsigned no = 0;
    const unsigned protocol = url->host != NULL ? MYSQL_PROTOCOL_TCP
                                                : MYSQL_PROTOCOL_SOCKET;

    (void)mysql_options(handle, MYSQL_OPT_CONNECT_TIMEOUT,
                        &url->connect_timeout);
    (void)mysql_options(handle, MYSQL_OPT_READ_TIMEOUT, &login->answer_seconds);
    (void)mysql_options(handle, MYSQL_OPT_WRITE_TIMEOUT,
                        &login->answer_seconds);
    (void)mysql_options(handle, MYSQL_OPT_LOCAL_INFILE, &no);
    (void)mysql_options(handle, MYSQL_OPT_PROTOCOL, &protocol);
    (void)mysql_options(handle, MYSQL_SET_CHARSET_NAME, "utf8mb4");
    (void)mysql_options(handle, MYSQL_OPT_CONNECT_ATTR_RESET, NULL);
    (void)mysql_options4(handle, MYSQL_OPT_CONNECT_ATTR_ADD, "program_name",
                         "moontide");
    if (login->tls != MYSQL_TLS_DISABLED && url->ssl_key != NULL)
        (void)mysql_options(handle, MYSQL_OPT_SSL_KEY, url->ssl_key);
    if (login->tls != MYSQL_TLS_DISABLED && url->ssl_cert != NULL)
        (void)mysql_options(handle, MYSQL_OPT_SSL_CERT, url->ssl_cert);
    if (login->tls != MYSQL_TLS_DISABLED && url->ssl_ca != NULL)
        (void)mysql_options(handle, MYSQL_OPT_SSL_CA, url->ssl_ca);
    return mysql_real_connect(handle, url->host, url->user, url->password,
                              url->database, url->port, url->socket,
                              CLIENT_FOUND_ROWS) != NULL;
}
