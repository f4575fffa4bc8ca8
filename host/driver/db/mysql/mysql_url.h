/*
 * MySQL URL -- parses mysql://user:password@host:port/database?options.
 *
 * mariadb:// is equivalent. Every part may be percent-encoded. A URL without a
 * host uses the Unix socket. Any host, including `localhost`, uses TCP. The
 * options are:
 *
 *   user, password             alternatives to the part before the @
 *   socket                     path of the server's socket
 *   connect_timeout            seconds, 1 to 3600
 *   ssl-mode                   disabled, preferred, required, verify_ca or
 *                              verify_identity
 *   tls_verify                 true is the same as ssl-mode=verify_identity
 *   ssl_ca, ssl_cert, ssl_key  files
 *
 * Option names ignore case, and treat `-` and `_` as equal.
 */
#ifndef HOST_DRIVER_DB_MYSQL_MYSQL_URL_H
#define HOST_DRIVER_DB_MYSQL_MYSQL_URL_H

#include "base/arena.h"
#include "base/status.h"

enum mysql_tls {
    MYSQL_TLS_PREFERRED, /* if the server supports it */
    MYSQL_TLS_DISABLED,
    MYSQL_TLS_REQUIRED,
    MYSQL_TLS_VERIFY_CA,       /* signed by ssl_ca */
    MYSQL_TLS_VERIFY_IDENTITY, /* signed by ssl_ca and issued for this host */
};

/** Strings live in `arena`, and are NULL if the URL omits them. */
struct mysql_url {
    const char *user;
    const char *password;
    const char *host; /* IPv6 without its brackets */
    unsigned port;    /* 0: the default */
    const char *database;
    const char *socket;
    unsigned connect_timeout; /* seconds */
    enum mysql_tls tls;
    const char *ssl_ca;
    const char *ssl_cert;
    const char *ssl_key;
    struct arena arena;
};

#define MYSQL_URL_CONNECT_TIMEOUT 10u /* default, in seconds */

bool mysql_url_accepts(const char *url);

/** CONFIG for an invalid URL; the message never shows the password. Free
 * `parsed` even after a failure. */
enum status mysql_url_parse(const char *url, struct mysql_url *parsed,
                            struct diag *diag) MUST_CHECK;
void mysql_url_free(struct mysql_url *parsed);

#endif
