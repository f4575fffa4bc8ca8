#include "connector/module/nats_session.h"

#include "base/json.h"
#include "connector/module.h"

enum status jetstream_status(natsStatus code, struct diag *diag)
{
    natsStatus last = NATS_OK;
    const char *text, *place_end;

    if (code == NATS_OK)
        return STATUS_OK;
    if (code == NATS_TIMEOUT)
        return transport_timeout(diag);
    text = nats_GetLastError(&last);
    if (text == NULL || last != code)
        text = natsStatus_GetText(code);
    else if (text[0] == '(' && (place_end = strstr(text, "): ")) != NULL)
        text = place_end + 3; /* skips the library's file and line */
    return diag_set(diag, STATUS_UNAVAILABLE, "%s", text);
}

static enum status jetstream_check(const struct endpoint *e, struct diag *diag)
{
    static const char *const known[] = {"token", "credentials", NULL};
    const char *subject = e->destination;

    if (strpbrk(subject, e->group != NULL ? " \t\r\n\"\\" : " \t\r\n\"\\*>") !=
            NULL ||
        strstr(subject, "..") != NULL || subject[0] == '.' ||
        subject[strlen(subject) - 1] == '.')
        return diag_set(diag, STATUS_CONFIG,
                        "'%s' is not a NATS subject; use words separated by "
                        "dots, with wildcards only in an inbox",
                        subject);
    return transport_check_options(e, known, diag);
}

static natsStatus set_servers(natsOptions *options, const char *servers)
{
    struct arena arena = ARENA_EMPTY;
    const char **list = arena_alloc(&arena, strlen(servers) * sizeof(*list));
    natsStatus code;
    int count = 0;

    while (*servers != '\0') {
        size_t len = strcspn(servers, ",");

        list[count++] = arena_string(&arena, (struct text){servers, len});
        servers += len + strspn(servers + len, ",");
    }
    code = natsOptions_SetServers(options, list, count);
    arena_free(&arena);
    return code;
}

/* The library pastes credentials into its JSON greeting without escaping. */
static const char *escaped(const char *value, struct buffer *json)
{
    json_write_string(json, text_of(value));
    json->data[json->len - 1] = '\0';
    return json->data + 1;
}

static natsStatus set_login(natsOptions *options, const struct endpoint *e)
{
    const char *credentials = transport_option(e, "credentials");
    const char *token = transport_option(e, "token");
    struct buffer user = BUFFER_EMPTY, secret = BUFFER_EMPTY;
    natsStatus code = NATS_OK;

    if (credentials != NULL)
        code = natsOptions_SetUserCredentialsFromFiles(options, credentials,
                                                       NULL);
    else if (e->username != NULL && e->password != NULL)
        code = natsOptions_SetUserInfo(options, escaped(e->username, &user),
                                       escaped(e->password, &secret));
    else if (token != NULL || e->username != NULL)
        code = natsOptions_SetToken(
            options, escaped(token != NULL ? token : e->username, &secret));
    buffer_free(&user);
    buffer_free(&secret);
    return code;
}

static natsStatus set_tls(natsOptions *options, const struct endpoint *e)
{
    natsStatus code = natsOptions_SetSecure(options, true);

    if (code == NATS_OK && e->tls_ca != NULL)
        code = natsOptions_LoadCATrustedCertificates(options, e->tls_ca);
    if (code == NATS_OK && e->tls_cert != NULL)
        code = natsOptions_LoadCertificatesChain(options, e->tls_cert,
                                                 e->tls_key);
    return code;
}

/* The default handler prints; these errors also make the waiting call fail. */
static void ignore_error(natsConnection *connection,
                         natsSubscription *subscription, natsStatus code,
                         void *data)
{
    (void)connection;
    (void)subscription;
    (void)code;
    (void)data;
}

static enum status jetstream_connect(void *session,
                                     const struct endpoint *endpoint,
                                     int64_t deadline, struct diag *diag)
{
    struct jetstream *js = session;
    int ms = transport_left_ms(endpoint, deadline) + 1;
    natsOptions *options = NULL;
    natsStatus code = natsOptions_Create(&options);

    js->endpoint = endpoint;
    if (code != NATS_OK)
        return jetstream_status(code, diag);
    natsOptions_SetName(options, "moontide");
    natsOptions_SetAllowReconnect(options, false);
    natsOptions_SetTimeout(options, ms);
    natsOptions_SetWriteDeadline(options, ms);
    natsOptions_SetPingInterval(options, 10000);
    natsOptions_SetErrorHandler(options, ignore_error, NULL);
    code = set_servers(options, endpoint->servers);
    if (code == NATS_OK)
        code = set_login(options, endpoint);
    if (code == NATS_OK && endpoint->tls)
        code = set_tls(options, endpoint);
    if (code == NATS_OK)
        code = natsConnection_Connect(&js->connection, options);
    natsOptions_Destroy(options);
    if (code != NATS_OK)
        return jetstream_status(code, diag);
    return endpoint->group != NULL ? jetstream_subscribe(js, diag)
                                   : jetstream_listen(js, diag);
}

static void jetstream_close(void *session)
{
    struct jetstream *js = session;

    for (size_t i = 0; i < js->held_count; i++) {
        natsMsg_Nak(js->held[i].message, NULL);
        natsMsg_Destroy(js->held[i].message);
    }
    natsConnection_Close(js->connection);
    natsSubscription_Destroy(js->subscription);
    jsStreamNamesList_Destroy(js->streams);
    buffer_free(&js->durable);
    jsCtx_Destroy(js->context);
    natsInbox_Destroy(js->inbox);
    natsConnection_Destroy(js->connection);
}

static const struct transport TRANSPORT = {
    .binding = CLOUDEVENT_HEADERS,
    .session_size = sizeof(struct jetstream),
    .check = jetstream_check,
    .connect = jetstream_connect,
    .close = jetstream_close,
    .publish = jetstream_publish,
    .receive = jetstream_receive,
    .acknowledge = jetstream_acknowledge,
};
MODULE_EXPORT(TRANSPORT);
