#include "driver/net/module/amqp_session.h"

#include "base/module.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#define HEARTBEAT_S 10
#define CLOSE_US    (CLOCK_SECOND / 4)
/* RabbitMQ sends headers in one frame, even above the negotiated limit. It adds
 * to them when it dead-letters, and other protocols do not limit them. */
#define READ_FRAME_MAX (128 << 20)

enum status rabbit_status(struct rabbit *rabbit, int code, struct diag *diag)
{
    if (code == AMQP_STATUS_OK)
        return STATUS_OK;
    /* After an error in a frame, another read can crash the library. */
    rabbit->usable = false;
    if (rabbit->trust.failure != NULL)
        return tls_trust_error(&rabbit->trust, diag);
    if (clock_monotonic() >= rabbit->deadline)
        return transport_timeout(diag);
    return diag_set(diag, STATUS_UNAVAILABLE, "%s", amqp_error_string2(code));
}

static enum status check_closed(amqp_method_t method, struct diag *diag)
{
    amqp_bytes_t reason;

    if (method.id == AMQP_CHANNEL_CLOSE_METHOD)
        reason = ((amqp_channel_close_t *)method.decoded)->reply_text;
    else if (method.id == AMQP_CONNECTION_CLOSE_METHOD)
        reason = ((amqp_connection_close_t *)method.decoded)->reply_text;
    else
        return STATUS_OK;
    return diag_set(diag, STATUS_REFUSED, TEXT_FORMAT,
                    TEXT_ARGS(rabbit_text(reason)));
}

enum status rabbit_reply(struct rabbit *rabbit, amqp_rpc_reply_t reply,
                         struct diag *diag)
{
    if (reply.reply_type == AMQP_RESPONSE_NORMAL)
        return STATUS_OK;
    if (reply.reply_type == AMQP_RESPONSE_LIBRARY_EXCEPTION)
        return rabbit_status(rabbit, reply.library_error, diag);
    if (check_closed(reply.reply, diag) != STATUS_OK)
        return STATUS_REFUSED;
    return diag_set(diag, STATUS_UNAVAILABLE, "unexpected reply");
}

enum status rabbit_last_reply(struct rabbit *rabbit, struct diag *diag)
{
    return rabbit_reply(rabbit, amqp_get_rpc_reply(rabbit->connection), diag);
}

static struct timeval interval(int ms)
{
    return (struct timeval){ms / 1000, ms % 1000 * 1000L};
}

enum status rabbit_next(struct rabbit *rabbit, int wait_ms,
                        amqp_method_t *method, struct diag *diag)
{
    struct timeval wait = interval(wait_ms);
    amqp_frame_t frame;
    int code;

    *method = (amqp_method_t){.id = 0};
    amqp_maybe_release_buffers(rabbit->connection);
    code = amqp_simple_wait_frame_noblock(rabbit->connection, &frame, &wait);
    if (code == AMQP_STATUS_TIMEOUT)
        return STATUS_OK;
    if (code != AMQP_STATUS_OK)
        return rabbit_status(rabbit, code, diag);
    if (frame.frame_type == AMQP_FRAME_METHOD)
        *method = frame.payload.method;
    return check_closed(*method, diag);
}

enum status rabbit_frame(struct rabbit *rabbit, uint8_t type,
                         amqp_frame_t *frame, struct diag *diag)
{
    int code = amqp_simple_wait_frame(rabbit->connection, frame);

    if (code == AMQP_STATUS_OK && frame->frame_type != type)
        code = AMQP_STATUS_UNEXPECTED_STATE;
    return rabbit_status(rabbit, code, diag);
}

static void *watch(void *session)
{
    struct rabbit *rabbit = session;
    struct pollfd closed = {.fd = rabbit->watched};

    while (poll(&closed, 1, 100) <= 0) {
        int64_t deadline = rabbit->deadline;

        if (deadline != 0 && transport_left_ms(rabbit->endpoint, deadline) == 0)
            shutdown(rabbit->watched, SHUT_RDWR);
    }
    return NULL;
}

static enum status configure_tls(struct rabbit *rabbit, amqp_socket_t *socket,
                                 struct diag *diag)
{
    /* The library's own host name check does not accept IP addresses. */
    amqp_ssl_socket_set_verify_peer(socket, 1);
    amqp_ssl_socket_set_verify_hostname(socket, 0);
    rabbit->trust.host = rabbit->endpoint->host;
    return tls_trust_apply(&rabbit->trust, amqp_ssl_socket_get_context(socket),
                           rabbit->endpoint, diag);
}

static int start_watchdog(struct rabbit *rabbit, amqp_socket_t *socket)
{
    rabbit->watched = fcntl(amqp_socket_get_sockfd(socket), F_DUPFD_CLOEXEC, 0);
    if (rabbit->watched >= 0 &&
        pthread_create(&rabbit->watchdog, NULL, watch, rabbit) != 0) {
        close(rabbit->watched);
        rabbit->watched = -1;
    }
    return rabbit->watched >= 0 ? AMQP_STATUS_OK : AMQP_STATUS_NO_MEMORY;
}

static enum status open_socket(struct rabbit *rabbit, struct diag *diag)
{
    const struct endpoint *e = rabbit->endpoint;
    struct timeval wait = interval(transport_left_ms(e, rabbit->deadline));
    amqp_socket_t *socket = NULL;
    int code;

#if AMQP_VERSION < AMQP_VERSION_CODE(0, 13, 0, 0)
    /* OpenSSL initializes itself, and the database drivers share it. */
    amqp_set_initialize_ssl_library(0);
#endif
    rabbit->connection = amqp_new_connection();
    if (rabbit->connection != NULL)
        socket = e->tls ? amqp_ssl_socket_new(rabbit->connection)
                        : amqp_tcp_socket_new(rabbit->connection);
    if (socket == NULL)
        return rabbit_status(rabbit, AMQP_STATUS_NO_MEMORY, diag);
    if (e->tls && configure_tls(rabbit, socket, diag) != STATUS_OK)
        return STATUS_UNAVAILABLE;
    code = amqp_socket_open_noblock(socket, e->host, e->port, &wait);
    if (code == AMQP_STATUS_OK)
        code = start_watchdog(rabbit, socket);
    return rabbit_status(rabbit, code, diag);
}

/* Raises only the library's frame size limit, not the broker's. The memory is
 * used only if such a large frame arrives. */
static int accept_large_frames(amqp_connection_state_t connection)
{
    return amqp_tune_connection(connection, amqp_get_channel_max(connection),
                                READ_FRAME_MAX, amqp_get_heartbeat(connection));
}

static amqp_rpc_reply_t log_in(struct rabbit *rabbit)
{
    const struct endpoint *e = rabbit->endpoint;
    /* Without this capability, a reader never learns of a deleted queue. */
    amqp_table_entry_t notify = {amqp_cstring_bytes("consumer_cancel_notify"),
                                 {AMQP_FIELD_KIND_BOOLEAN, {.boolean = 1}}};
    amqp_table_entry_t capabilities = {
        amqp_cstring_bytes("capabilities"),
        {AMQP_FIELD_KIND_TABLE, {.table = {1, &notify}}}};

    /* An idle publisher makes no calls, so it cannot send heartbeats. */
    return amqp_login_with_properties(
        rabbit->connection, e->path != NULL ? e->path : "/", 0,
        AMQP_DEFAULT_FRAME_SIZE, e->group != NULL ? HEARTBEAT_S : 0,
        &(amqp_table_t){1, &capabilities}, AMQP_SASL_METHOD_PLAIN,
        e->username != NULL ? e->username : "guest",
        e->password != NULL ? e->password : "guest");
}

static enum status rabbit_connect(void *session,
                                  const struct endpoint *endpoint,
                                  int64_t deadline, struct diag *diag)
{
    struct rabbit *rabbit = session;

    rabbit->endpoint = endpoint;
    rabbit->watched = -1;
    rabbit->deadline = deadline;
    if (open_socket(rabbit, diag) != STATUS_OK ||
        rabbit_reply(rabbit, log_in(rabbit), diag) != STATUS_OK)
        return diag_wrap(diag, "cannot connect");
    rabbit->usable = true;
    if (endpoint->group != NULL &&
        rabbit_status(rabbit, accept_large_frames(rabbit->connection), diag) !=
            STATUS_OK)
        return STATUS_UNAVAILABLE;
    if (amqp_channel_open(rabbit->connection, RABBIT_CHANNEL) == NULL)
        return rabbit_last_reply(rabbit, diag);
    if (endpoint->group != NULL)
        return rabbit_open_queue(rabbit, diag);
    amqp_confirm_select(rabbit->connection, RABBIT_CHANNEL);
    return rabbit_last_reply(rabbit, diag);
}

static void rabbit_close(void *session)
{
    struct rabbit *rabbit = session;

    rabbit->deadline = clock_monotonic() + CLOSE_US;
    if (rabbit->usable)
        amqp_connection_close(rabbit->connection, AMQP_REPLY_SUCCESS);
    if (rabbit->watched >= 0) {
        shutdown(rabbit->watched, SHUT_RDWR);
        pthread_join(rabbit->watchdog, NULL);
        close(rabbit->watched);
    }
    amqp_destroy_connection(rabbit->connection);
}

static enum status rabbit_check(const struct endpoint *e, struct diag *diag)
{
    static const char *const known[] = {NULL};

    if (strlen(e->destination) > RABBIT_SHORT_MAX ||
        text_of(e->exchange).len > RABBIT_SHORT_MAX)
        return diag_set(
            diag, STATUS_CONFIG,
            "an AMQP queue, routing key or exchange has at most %d bytes",
            RABBIT_SHORT_MAX);
    return transport_check_options(e, known, diag);
}

static const struct transport TRANSPORT = {
    .binding = CLOUDEVENT_AMQP,
    .session_size = sizeof(struct rabbit),
    .check = rabbit_check,
    .connect = rabbit_connect,
    .close = rabbit_close,
    .publish = rabbit_publish,
    .receive = rabbit_receive,
    .acknowledge = rabbit_acknowledge,
    .measure = rabbit_measure,
};
MODULE_EXPORT(TRANSPORT);
