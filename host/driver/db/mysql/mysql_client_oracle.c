/* Oracle's libmysqlclient, which waits for the answer to each statement. */
#include "driver/db/mysql/mysql_client.h"

#include "base/clock.h"

#include <errno.h>
#include <pthread.h>
#include <signal.h>
#include <sys/socket.h>

/* The library has no default for the trusted certificates. */
#define SYSTEM_CERTIFICATES "/etc/ssl/certs"
/* By default, the second signal during one wait loses the connection. */
#define INTERRUPTIONS_MAX 1000

/* --- the time limit of a login -------------------------------------------- */

/* The library's connect timeout ends with the server's greeting, and its read
 * timeout cannot change after the login. A thread limits the rest. */
struct timer {
    MYSQL *handle;
    struct timespec until;
    pthread_t thread;
    pthread_mutex_t lock;
    pthread_cond_t ended;
    bool has_ended;
};

static void *run_timer(void *arg)
{
    struct timer *timer = arg;
    int error = 0;

    pthread_mutex_lock(&timer->lock);
    while (!timer->has_ended && error != ETIMEDOUT)
        error = pthread_cond_clockwait(&timer->ended, &timer->lock,
                                       CLOCK_MONOTONIC, &timer->until);
    if (!timer->has_ended && timer->handle->net.vio != NULL)
        (void)shutdown(timer->handle->net.fd, SHUT_RDWR);
    pthread_mutex_unlock(&timer->lock);
    return NULL;
}

static bool log_in_in_time(MYSQL *handle, const struct mysql_login *login)
{
    /* The half second avoids the moments at which the library's own timeouts
     * close the socket. */
    const int64_t until = clock_monotonic() + CLOCK_SECOND / 2 +
                          2 * CLOCK_SECOND * login->url->connect_timeout;
    struct timer timer = {
        .handle = handle,
        .until = {until / CLOCK_SECOND, until % CLOCK_SECOND * 1000}};
    sigset_t all, before;
    bool runs, connected;

    pthread_mutex_init(&timer.lock, NULL);
    pthread_cond_init(&timer.ended, NULL);
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &before);
    runs = pthread_create(&timer.thread, NULL, run_timer, &timer) == 0;
    pthread_sigmask(SIG_SETMASK, &before, NULL);
    connected = mysql_client_log_in(handle, login);
    pthread_mutex_lock(&timer.lock);
    timer.has_ended = true;
    pthread_cond_signal(&timer.ended);
    pthread_mutex_unlock(&timer.lock);
    if (runs)
        pthread_join(timer.thread, NULL);
    pthread_cond_destroy(&timer.ended);
    pthread_mutex_destroy(&timer.lock);
    return connected;
}

/* --- the library ---------------------------------------------------------- */

static void start_library(void)
{
    (void)mysql_library_init(0, NULL, NULL);
}

/* The library's modes below VERIFY_CA ignore ssl_ca. */
static unsigned ssl_mode(const struct mysql_login *login)
{
    if (login->tls == MYSQL_TLS_DISABLED)
        return SSL_MODE_DISABLED;
    if (login->tls == MYSQL_TLS_VERIFY_IDENTITY)
        return SSL_MODE_VERIFY_IDENTITY;
    if (login->url->ssl_ca != NULL)
        return SSL_MODE_VERIFY_CA;
    return login->tls == MYSQL_TLS_PREFERRED ? SSL_MODE_PREFERRED
                                             : SSL_MODE_REQUIRED;
}

static bool connect_server(const struct mysql_login *login, MYSQL **made)
{
    /* The first mysql_init would start the library without a lock. */
    static pthread_once_t started = PTHREAD_ONCE_INIT;
    const unsigned mode = ssl_mode(login), interruptions = INTERRUPTIONS_MAX;
    const bool on = true;
    MYSQL *handle;

    pthread_once(&started, start_library);
    handle = *made = mysql_init(NULL);
    if (handle == NULL)
        return false;
    (void)mysql_options(handle, MYSQL_OPT_SSL_MODE, &mode);
    if (mode == SSL_MODE_VERIFY_IDENTITY && login->url->ssl_ca == NULL)
        (void)mysql_options(handle, MYSQL_OPT_SSL_CAPATH, SYSTEM_CERTIFICATES);
    /* Without TLS, caching_sha2_password needs the server's key. */
    (void)mysql_options(handle, MYSQL_OPT_GET_SERVER_PUBLIC_KEY, &on);
    (void)mysql_options(handle, MYSQL_OPT_RETRY_COUNT, &interruptions);
    return login->answer_seconds != 0 ? mysql_client_log_in(handle, login)
                                      : log_in_in_time(handle, login);
}

static int socket_of(MYSQL *handle)
{
    return handle->net.vio != NULL ? handle->net.fd : -1;
}

/* The library reads the count only from the newer kind of last packet. */
static bool has_warnings(MYSQL *handle)
{
    const unsigned char *packet = handle->net.read_pos;

    if ((handle->server_capabilities & CLIENT_DEPRECATE_EOF) != 0)
        return mysql_warning_count(handle) > 0;
    return packet[1] != 0 || packet[2] != 0;
}

const struct mysql_client mysql_client = {
    .name = "libmysqlclient",
    .connect = connect_server,
    .socket = socket_of,
    .has_warnings = has_warnings,
    .receive = mysql_stmt_execute,
};
