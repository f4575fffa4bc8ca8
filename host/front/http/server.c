#include "front/http/server.h"

#include "base/log_limit.h"
#include "base/memory.h"
#include "front/http/access.h"
#include "front/http/admission.h"
#include "front/http/cors.h"
#include "front/http/history.h"
#include "front/http/linger.h"
#include "front/http/measure.h"
#include "front/http/pool.h"

#include <errno.h>
#include <inttypes.h>
#include <microhttpd.h>
#include <poll.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/ioctl.h>
#include <sys/queue.h>
#include <sys/resource.h>
#include <unistd.h>

#define HEADER_BYTES ((size_t)32 << 10)
#define FIELDS_MAX   500 /* headers, cookies and query fields */
/* The library needs room for the headers, a copy of the cookies, about 64 bytes
 * per field, and the response's headers. */
#define CONNECTION_BYTES ((size_t)112 << 10)
#define STREAM_BLOCK     ((size_t)32 << 10)
#define PEM_MAX          ((size_t)1 << 20)
/* Large request bodies may use this many times admin.max_body in total. */
#define BODIES_HELD 8
#define SWEEP_MS    200
/* When admin.max_connections is reached, connections without a request are
 * closed after this idle time. */
#define IDLE_WHEN_FULL_US CLOCK_SECOND
/* A client that has closed only its sending side looks as if it had left. It
 * still gets the result of a query that takes less than this. */
#define QUERY_GRACE_US CLOCK_SECOND
/* Time allowed at shutdown for sending the last responses. */
#define FLUSH_US CLOCK_SECOND

struct client {
    LIST_ENTRY(client) link;
    struct server *server;
    struct MHD_Connection *connection;
    struct admin_request *request;
    struct span span; /* the trace span of the request */
    int fd;
    /* monotonic deadline for receiving headers or a body; 0: none */
    int64_t deadline;
    int64_t answered_at; /* monotonic; when a large response began, or 0 */
    int64_t received;    /* bytes of this request's body */
    bool in_pool;        /* another thread owns the request */
    bool admitted;       /* counts towards the limit of its class */
    enum admin_class class;
    bool cut_short; /* the request was answered before its body was read */
};

struct server {
    const struct admin_options *options;
    const struct admin_settings *admin;
    struct log log;
    struct admin_routes routes;
    struct admin_followers followers;
    struct admin_pool *pool;
    struct admin_history *history;
    struct MHD_Daemon *daemon;
    struct buffer certificate, key;
    LIST_HEAD(, client) clients;
    int done_fd;
    struct admin_admission admission;
    struct admin_linger linger;
    int connections, in_pool;
    int64_t held; /* total bytes of request bodies in memory */
    _Atomic int64_t unsent;
    bool draining;
};

/* --- responses ------------------------------------------------------------ */

static void submit(struct client *client)
{
    client->in_pool = true;
    client->server->in_pool++;
    MHD_suspend_connection(client->connection);
    admin_pool_submit(client->server->pool, client->request);
}

static ssize_t on_read(void *arg, uint64_t offset, char *out, size_t size)
{
    struct client *client = arg;
    struct admin_request *request = client->request;
    ssize_t len;

    (void)offset;
    if (client->in_pool)
        return 0;
    len = request->code == 200 ? request->read(request->state, out, size) : -1;
    if (len < 0 || (len == 0 && client->server->draining))
        return MHD_CONTENT_READER_END_OF_STREAM;
    if (len == 0) {
        request->code = 0;
        submit(client);
    }
    return len;
}

static enum MHD_Result respond(struct client *client)
{
    struct admin_request *request = client->request;
    struct MHD_Response *response;
    enum MHD_Result result;

    if (request->read != NULL && request->code == 200)
        response = MHD_create_response_from_callback(
            MHD_SIZE_UNKNOWN, STREAM_BLOCK, on_read, client, NULL);
    else
        response = MHD_create_response_from_buffer(request->response.len,
                                                   request->response.data,
                                                   MHD_RESPMEM_PERSISTENT);
    if (response == NULL)
        return MHD_NO;
    client->answered_at = request->held > 0 ? clock_monotonic() : 0;
    MHD_add_response_header(response, "Content-Type",
                            request->content_type != NULL
                                ? request->content_type
                                : "application/json");
    MHD_add_response_header(response, "X-Content-Type-Options", "nosniff");
    for (size_t i = 0; i < request->response_headers.count; i++) {
        const struct admin_field *field = &request->response_headers.items[i];

        MHD_add_response_header(response, field->name, field->value.data);
    }
    if (MHD_get_response_header(response, "Cache-Control") == NULL)
        MHD_add_response_header(response, "Cache-Control", "no-store");
    if (request->code == 503)
        MHD_add_response_header(response, "Retry-After", "1");
    result = MHD_queue_response(client->connection, (unsigned)request->code,
                                response);
    MHD_destroy_response(response);
    return result;
}

/* --- requests ------------------------------------------------------------- */

static void expect_input(struct client *client)
{
    client->deadline = clock_monotonic() + client->server->admin->timeout_us;
}

static enum MHD_Result on_field(void *arg, enum MHD_ValueKind kind,
                                const char *name, const char *value)
{
    struct admin_request *request = arg;
    struct arena *arena = &request->arena;
    struct text text = text_of(value != NULL ? value : "");

    if (kind == MHD_HEADER_KIND)
        admin_fields_add(&request->headers, arena, name, text);
    else
        admin_fields_add(&request->query, arena,
                         admin_unescape(arena, text_of(name)).data,
                         admin_unescape(arena, text));
    return MHD_YES;
}

static void check_size(const struct server *server,
                       struct admin_request *request, int64_t size)
{
    int64_t limit = request->route->body_schema != NULL ||
                            request->route->large_body
                        ? server->admin->max_body
                        : ADMIN_SMALL_BODY;

    if (size > limit)
        admin_problem(request, 413,
                      "the body exceeds the limit of %" PRId64 " bytes", limit);
    else if (size > ADMIN_SMALL_BODY &&
             server->held > BODIES_HELD * server->admin->max_body)
        admin_problem_as(request, PROBLEM_OVERLOADED,
                         "too many large requests are in progress");
}

static void check_headers(const struct client *client)
{
    size_t size = MHD_get_connection_info(
                      client->connection,
                      MHD_CONNECTION_INFO_REQUEST_HEADER_SIZE)
                      ->header_size;
    int fields = MHD_get_connection_values(
        client->connection,
        MHD_HEADER_KIND | MHD_COOKIE_KIND | MHD_GET_ARGUMENT_KIND, NULL, NULL);

    if (size > HEADER_BYTES || fields > FIELDS_MAX)
        admin_problem(client->request, 431,
                      "the URL and headers exceed %zu bytes or %d fields",
                      HEADER_BYTES, FIELDS_MAX);
}

static void begin_request(struct client *client, const char *method,
                          const char *url)
{
    struct server *server = client->server;
    struct admin_request *request = mem_alloc(sizeof(*request));
    size_t base = strlen(server->admin->base_path);
    const char *length;

    *request = (struct admin_request){
        .settings = server->options->settings,
        .routes = &server->routes,
        .history = server->history,
        .method = "GET",
        .path = "?", /* outside the base path: matches no route */
        .began_at = clock_monotonic(),
        .connection = client,
        .unsent = &server->unsent,
    };
    /* Copy the strings, because the library may reuse its buffer before they
     * are logged. */
    if (strcmp(method, "HEAD") != 0)
        request->method = arena_string(&request->arena, text_of(method));
    if (strncmp(url, server->admin->base_path, base) == 0)
        request->path = arena_string(&request->arena, text_of(url + base));
    client->request = request;
    client->received = 0;
    expect_input(client);
    MHD_get_connection_values(client->connection, MHD_HEADER_KIND, on_field,
                              request);
    MHD_get_connection_values(client->connection, MHD_GET_ARGUMENT_KIND,
                              on_field, request);
    admin_cors_begin(request);
    check_headers(client);
    if (request->code == 0 && server->options->unavailable != NULL)
        admin_problem_as(request, PROBLEM_UNAVAILABLE, "%s",
                         server->options->unavailable);
    if (request->code == 0)
        admin_routes_find(request);
    if (request->code == 0)
        admin_access_check(request);
    if (request->code == 0)
        admin_measure_begin(&server->options->telemetry, request,
                            &client->span);
    length = admin_header(request, "Content-Length");
    if (request->code == 0 && length != NULL)
        check_size(server, request, strtoll(length, NULL, 10));
}

/* The library cannot respond in the middle of a request body, so the rest of a
 * refused body is read and discarded, until admin.timeout at most. */
static enum MHD_Result take_body(struct client *client, const char *data,
                                 size_t *size)
{
    struct server *server = client->server;
    struct admin_request *request = client->request;

    client->received += (int64_t)*size;
    if (request->code == 0)
        check_size(server, request, client->received);
    if (request->code == 0) {
        buffer_append(&request->body, data, *size);
        server->held += (int64_t)*size;
    }
    *size = 0;
    return MHD_YES;
}

static void admit(struct client *client)
{
    struct server *server = client->server;
    struct admin_request *request = client->request;
    struct diag diag;

    if (admin_routes_bind(request, &diag) != STATUS_OK)
        admin_fail(request, &diag);
    else if (request->route->prepare != NULL)
        request->route->prepare(request);
    if (request->code == 0 && server->draining)
        admin_problem_as(request, PROBLEM_STOPPING, "the host is stopping");
    if (request->code != 0)
        return;
    client->class = admin_admission_class(request);
    client->admitted = admin_admission_enter(&server->admission, request,
                                             client->class, server->pool);
}

static enum MHD_Result on_request(void *arg, struct MHD_Connection *connection,
                                  const char *url, const char *method,
                                  const char *version, const char *data,
                                  size_t *size, void **context)
{
    struct client *client = *context;

    (void)arg;
    (void)version;
    if (client == NULL) {
        client = MHD_get_connection_info(connection,
                                         MHD_CONNECTION_INFO_SOCKET_CONTEXT)
                     ->socket_context;
        *context = client;
        begin_request(client, method, url);
        client->cut_short = client->request->code != 0;
        return client->cut_short ? respond(client) : MHD_YES;
    }
    if (*size > 0)
        return take_body(client, data, size);
    if (client->in_pool)
        return MHD_YES;
    client->deadline = 0;
    if (client->request->code == 0)
        admit(client);
    if (client->request->code != 0)
        return respond(client);
    submit(client);
    return MHD_YES;
}

static void on_completed(void *arg, struct MHD_Connection *connection,
                         void **context, enum MHD_RequestTerminationCode reason)
{
    struct server *server = arg;
    struct client *client = *context;

    (void)connection;
    (void)reason;
    if (client == NULL)
        return;
    *context = NULL;
    admin_measure_log(&server->log, client->request);
    admin_measure_end(&server->options->telemetry, client->request,
                      &client->span);
    server->held -= (int64_t)client->request->body.len;
    server->unsent -= client->request->held;
    if (client->admitted)
        admin_admission_leave(&server->admission, client->class);
    client->admitted = false;
    client->answered_at = 0;
    admin_request_free(client->request);
    client->request = NULL;
    expect_input(client);
}

/* --- connections ---------------------------------------------------------- */

static void on_connection(void *arg, struct MHD_Connection *connection,
                          void **context,
                          enum MHD_ConnectionNotificationCode event)
{
    struct server *server = arg;
    struct client *client = *context;
    int unread = 0;

    server->connections += event == MHD_CONNECTION_NOTIFY_CLOSED ? -1 : 1;
    if (event == MHD_CONNECTION_NOTIFY_CLOSED) {
        /* The library closes the socket after this call. */
        if (client->cut_short ||
            (ioctl(client->fd, FIONREAD, &unread) == 0 && unread > 0))
            admin_linger_add(&server->linger, client->fd,
                             clock_monotonic() + server->admin->timeout_us);
        LIST_REMOVE(client, link);
        mem_free(client);
        return;
    }
    *context = client = mem_alloc(sizeof(*client));
    client->server = arg;
    client->connection = connection;
    client->fd = MHD_get_connection_info(connection,
                                         MHD_CONNECTION_INFO_CONNECTION_FD)
                     ->connect_fd;
    LIST_INSERT_HEAD(&client->server->clients, client, link);
    expect_input(client);
}

/* Disables the library's URL decoding. Routes decode each segment, so that a
 * key can contain a slash. */
static size_t keep_escapes(void *arg, struct MHD_Connection *connection,
                           char *text)
{
    (void)arg;
    (void)connection;
    return strlen(text);
}

/* The library does not watch the socket of a suspended connection. */
static bool has_left(const struct client *client)
{
    return poll(&(struct pollfd){.fd = client->fd, .events = POLLRDHUP}, 1, 0) >
           0;
}

static bool ends_with_client(const struct client *client, int64_t now)
{
    return client->class == ADMIN_CLASS_WAITING ||
           (client->class == ADMIN_CLASS_QUERY &&
            now - client->request->began_at >= QUERY_GRACE_US);
}

static void sweep(struct server *server, int64_t now)
{
    bool full = server->connections >= server->admin->max_connections;
    int64_t idle_deadline = now + server->admin->timeout_us - IDLE_WHEN_FULL_US;

    /* Enforce the deadlines here, because the library's own timeout restarts
     * with every byte. */
    for (struct client *c = LIST_FIRST(&server->clients); c != NULL;
         c = LIST_NEXT(c, link)) {
        if (c->deadline != 0 &&
            (c->deadline < now ||
             (full && c->request == NULL && c->deadline < idle_deadline)))
            (void)shutdown(c->fd, SHUT_RDWR);
        /* A slow reader is dropped only while others are refused for it. */
        if (c->answered_at != 0 && server->unsent >= ADMIN_UNSENT_MAX &&
            c->answered_at + server->admin->timeout_us < now)
            (void)shutdown(c->fd, SHUT_RDWR);
        if (c->request != NULL && c->in_pool && ends_with_client(c, now) &&
            has_left(c))
            c->request->abandoned = true;
    }
    admin_pool_sweep_queries(server->pool, now);
    admin_linger_run(&server->linger, now);
    log_report(&server->log, false);
    if (admin_pool_is_hung(server->pool)) {
        log_write(&server->log, LOG_ERROR, NULL,
                  "a script exceeded limits.time and cannot be interrupted; "
                  "the HTTP server exits");
        _exit(1);
    }
}

static void resume_answered(struct server *server)
{
    eventfd_t count;

    (void)eventfd_read(server->done_fd, &count);
    for (struct admin_request *r = admin_pool_take(server->pool); r != NULL;
         r = r->next) {
        struct client *client = r->connection;

        server->in_pool--;
        client->in_pool = false;
        MHD_resume_connection(client->connection);
    }
}

static void run(struct server *server)
{
    struct pollfd fds[] = {
        {.fd = server->options->stop_fd, .events = POLLIN},
        {.fd = server->done_fd, .events = POLLIN},
        {.fd = MHD_get_daemon_info(server->daemon, MHD_DAEMON_INFO_EPOLL_FD)
                   ->epoll_fd,
         .events = POLLIN},
        {.fd = server->linger.epoll_fd, .events = POLLIN},
    };
    int64_t now, sweep_at = 0, end_at = 0;

    do {
        MHD_UNSIGNED_LONG_LONG wait;

        if (MHD_get_timeout(server->daemon, &wait) != MHD_YES ||
            wait > SWEEP_MS)
            wait = SWEEP_MS;
        (void)poll(fds, 4, (int)wait);
        now = clock_monotonic();
        if (!server->draining || server->in_pool > 0)
            end_at = now + FLUSH_US;
        if (fds[0].revents != 0) {
            fds[0].fd = -1;
            server->draining = true;
            admin_pool_drain(server->pool);
        }
        if (fds[1].revents != 0)
            resume_answered(server);
        if (fds[3].revents != 0)
            admin_linger_run(&server->linger, now);
        (void)MHD_run(server->daemon);
        admin_pool_wake(server->pool);
        if (now >= sweep_at) {
            sweep(server, now);
            sweep_at = now + SWEEP_MS * INT64_C(1000);
        }
    } while (!server->draining ||
             (server->admission.total > 0 && now < end_at));
}

static enum status read_pem(const struct server *server, const char *name,
                            struct buffer *out, struct diag *diag)
{
    struct buffer path = BUFFER_EMPTY;
    enum status status;

    if (name[0] != '/')
        buffer_printf(&path, "%s/", server->options->settings->app_dir);
    buffer_append_string(&path, name);
    status = buffer_read_file(out, path.data, PEM_MAX, diag);
    buffer_free(&path);
    return status;
}

static enum status start(struct server *server, struct diag *diag)
{
    const struct admin_settings *admin = server->admin;
    bool tls = admin->certificate[0] != '\0';
    struct rlimit files;

    if (tls &&
        (read_pem(server, admin->certificate, &server->certificate, diag) !=
             STATUS_OK ||
         read_pem(server, admin->key, &server->key, diag) != STATUS_OK)) {
        diag->status = STATUS_CONFIG;
        return diag_wrap(diag, "admin.tls");
    }
    if (server->linger.epoll_fd < 0)
        return diag_set(
            diag, STATUS_FAILED,
            "cannot start the HTTP server: no epoll descriptor is available");
    if (getrlimit(RLIMIT_NOFILE, &files) == 0) {
        files.rlim_cur = files.rlim_max;
        (void)setrlimit(RLIMIT_NOFILE, &files);
    }
    /* clang-format off */
    server->daemon = MHD_start_daemon(
        MHD_USE_EPOLL | MHD_ALLOW_SUSPEND_RESUME | (tls ? MHD_USE_TLS : 0),
        0, NULL, NULL, on_request, server,
        MHD_OPTION_LISTEN_SOCKET, server->options->listen_fd,
        MHD_OPTION_CONNECTION_LIMIT, (unsigned)admin->max_connections,
        MHD_OPTION_CONNECTION_MEMORY_LIMIT, CONNECTION_BYTES,
        MHD_OPTION_CONNECTION_TIMEOUT,
            (unsigned)(admin->timeout_us / CLOCK_SECOND + 1),
        MHD_OPTION_NOTIFY_COMPLETED, on_completed, server,
        MHD_OPTION_NOTIFY_CONNECTION, on_connection, server,
        MHD_OPTION_UNESCAPE_CALLBACK, keep_escapes, NULL,
        MHD_OPTION_SIGPIPE_HANDLED_BY_APP, 1,
        tls ? MHD_OPTION_HTTPS_MEM_CERT : MHD_OPTION_END,
            server->certificate.data,
        MHD_OPTION_HTTPS_MEM_KEY, server->key.data,
        MHD_OPTION_END);
    /* clang-format on */
    if (server->daemon != NULL)
        return STATUS_OK;
    if (tls)
        return diag_set(diag, STATUS_CONFIG,
                        "admin.tls: %s and %s must be a PEM certificate and "
                        "its unencrypted key",
                        admin->certificate, admin->key);
    return diag_set(diag, STATUS_FAILED, "cannot start the HTTP server: %s",
                    strerror(errno));
}

enum status admin_serve(const struct admin_options *options, struct diag *diag)
{
    const struct settings *settings = options->settings;
    const struct clock clock = {.offset_us = settings->clock_offset_us};
    struct server server = {
        .options = options,
        .admin = &settings->admin,
        .log = {stderr, settings->log_level, settings->log_format, &clock,
                NULL},
        .followers = {.host = options->shared,
                      .texts.mutex = PTHREAD_MUTEX_INITIALIZER},
        .done_fd = eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC),
    };
    enum status status;

    if (server.done_fd < 0)
        return diag_set(diag, STATUS_FAILED, "eventfd: %s", strerror(errno));
    server.linger.epoll_fd = epoll_create1(EPOLL_CLOEXEC);
    server.log.limit = log_limit_new();
    if (options->quiet && server.log.level < LOG_WARN)
        server.log.level = LOG_WARN;
    admin_routes_build(&server.routes);
    status = admin_pool_open(options, &server.followers, server.done_fd,
                             &server.pool, diag);
    if (status == STATUS_OK && options->unavailable == NULL)
        status = admin_history_open(options, &server.followers,
                                    admin_pool_connections(server.pool),
                                    &server.history, diag);
    if (status == STATUS_OK)
        status = start(&server, diag);
    if (status == STATUS_OK) {
        run(&server);
        /* The supervisor shares the socket, so it must not be shut down. */
        (void)MHD_quiesce_daemon(server.daemon);
        MHD_stop_daemon(server.daemon);
    }
    admin_history_close(server.history);
    admin_pool_close(server.pool);
    admin_texts_free(&server.followers.texts);
    admin_linger_close(&server.linger);
    arena_free(&server.routes.arena);
    buffer_free(&server.certificate);
    buffer_free(&server.key);
    log_report(&server.log, true);
    log_limit_free(server.log.limit);
    close(server.done_fd);
    return status;
}
