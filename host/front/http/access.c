#include "front/http/access.h"

#include "front/http/cors.h"
#include "front/http/ticket.h"

#include <arpa/inet.h>
#include <sodium.h>
#include <strings.h>

/* Whether the Host header names the local machine. An attacker could point any
 * other name at this machine by DNS rebinding. */
static bool is_local(const char *host)
{
    size_t len = host[0] == '[' ? strcspn(host, "]") + 1 : strcspn(host, ":");
    char name[INET_ADDRSTRLEN];
    struct in_addr address;

    if (len >= sizeof(name))
        return false;
    snprintf(name, sizeof(name), "%.*s", (int)len, host);
    return strcasecmp(name, "localhost") == 0 || strcmp(name, "[::1]") == 0 ||
           (inet_pton(AF_INET, name, &address) == 1 &&
            ntohl(address.s_addr) >> 24 == IN_LOOPBACKNET);
}

/* The scheme may differ, because a proxy can terminate TLS. */
static bool is_same_origin(const char *origin, const char *host)
{
    const char *name = strstr(origin, "://");

    return name != NULL && host != NULL && strcasecmp(name + 3, host) == 0;
}

/* A browser sends none of these types across origins without a preflight. */
static bool is_json(const char *type)
{
    static const char *const types[] = {"application/json",
                                        "application/x-ndjson",
                                        "application/jsonl",
                                        "application/cloudevents+json",
                                        "application/cloudevents-batch+json",
                                        NULL};

    for (size_t i = 0; type != NULL && types[i] != NULL; i++)
        if (strcspn(type, "; ") == strlen(types[i]) &&
            strncasecmp(type, types[i], strlen(types[i])) == 0)
            return true;
    return false;
}

/* Compares digests instead of the strings, so that the timing does not reveal
 * the secret's length either. */
static bool is_secret(const char *given, const char *secret)
{
    unsigned char a[crypto_generichash_BYTES], b[sizeof(a)];

    if (secret[0] == '\0')
        return false;
    crypto_generichash(a, sizeof(a), (const unsigned char *)given,
                       strlen(given), NULL, 0);
    crypto_generichash(b, sizeof(b), (const unsigned char *)secret,
                       strlen(secret), NULL, 0);
    return sodium_memcmp(a, b, sizeof(a)) == 0;
}

static const char *ticket_of(const struct admin_request *request)
{
    for (size_t i = 0; request->route->takes_ticket && i < request->query.count;
         i++)
        if (strcmp(request->query.items[i].name, ADMIN_TICKET_PARAM) == 0)
            return request->query.items[i].value.data;
    return NULL;
}

static const char *bearer_of(const struct admin_request *request)
{
    const char *given = admin_header(request, "Authorization");

    if (given == NULL || strncasecmp(given, "Bearer ", strlen("Bearer ")) != 0)
        return NULL;
    given += strlen("Bearer");
    return given + strspn(given, " ");
}

/* Sets request->token, or answers with 401. */
static void authenticate(struct admin_request *request)
{
    const struct admin_settings *admin = &request->settings->admin;
    const char *bearer = bearer_of(request), *ticket = ticket_of(request);
    const struct admin_token full = {.name = "admin",
                                     .secret = admin->token,
                                     .scopes = ADMIN_READ | ADMIN_WRITE |
                                               ADMIN_OPERATE | ADMIN_FORGET};

    if (!settings_admin_has_tokens(admin)) {
        request->token.secret = "";
        request->token.scopes = full.scopes;
        return;
    }
    for (size_t i = 0; i <= admin->ntokens; i++) {
        const struct admin_token *token = i < admin->ntokens ? &admin->tokens[i]
                                                             : &full;

        if (bearer != NULL
                ? is_secret(bearer, token->secret)
                : ticket != NULL &&
                      admin_ticket_valid(request, token->secret, ticket)) {
            request->token = *token;
            return;
        }
    }
    admin_set_header(request, "WWW-Authenticate", "Bearer");
    if (bearer == NULL && ticket != NULL)
        admin_problem_as(request, PROBLEM_INVALID_TICKET,
                         "the ticket has expired, or was issued for other "
                         "filters; request a new one");
    else
        admin_problem(request, 401,
                      "send a valid token as 'Authorization: Bearer TOKEN'");
}

bool admin_access_has(const struct admin_request *request, unsigned scopes,
                      struct text name)
{
    const struct admin_token *token = &request->token;

    for (size_t i = 0; name.data != NULL && i < token->ngrants; i++)
        if ((token->grants[i].scope & scopes) != 0 &&
            text_equal(token->grants[i].name, name))
            return true;
    return (token->scopes & scopes) != 0;
}

bool admin_access_require(struct admin_request *request, struct text name)
{
    const struct admin_route *route = request->route;

    if (admin_access_has(request, route->scope, TEXT_NONE) ||
        admin_access_has(request, route->narrow, name))
        return true;
    admin_problem(
        request, 403,
        "the token '%s' has no scope that allows this for '" TEXT_FORMAT "'",
        request->token.name, TEXT_ARGS(name));
    return false;
}

static void check_scope(struct admin_request *request)
{
    const struct admin_route *route = request->route;
    const struct admin_token *token = &request->token;
    unsigned named = 0;

    for (size_t i = 0; i < token->ngrants; i++)
        named |= token->grants[i].scope;
    if ((token->scopes & (route->scope | route->narrow)) == 0 &&
        (named & route->narrow) == 0)
        admin_problem(request, 403, "the token '%s' lacks the scope '%s'",
                      token->name, settings_admin_scope_word(route->scope));
    else if (strcmp(request->method, "GET") != 0 &&
             !is_json(admin_header(request, "Content-Type")))
        admin_problem(
            request, 415,
            "send 'Content-Type: application/json', even without a body");
}

void admin_access_check(struct admin_request *request)
{
    const char *host = admin_header(request, "Host");
    const char *origin = admin_header(request, "Origin");

    request->token.name = "anonymous";
    if (!settings_admin_has_tokens(&request->settings->admin) &&
        (host == NULL || !is_local(host)))
        admin_problem_as(request, PROBLEM_FOREIGN_HOST,
                         "without admin.token, Host must be localhost or a "
                         "loopback address");
    else if (origin != NULL && !request->route->is_static &&
             !is_same_origin(origin, host) && !admin_cors_allows(request))
        admin_problem_as(
            request, PROBLEM_FOREIGN_ORIGIN,
            "Origin does not match Host; a proxy must forward the Host header "
            "with its port, and another site must be in admin.cors_origins");
    else if (request->route->scope != 0)
        authenticate(request);
    if (request->code == 0 && request->route->scope != 0)
        check_scope(request);
}

static void caller_members(struct result *r, const void *value)
{
    const struct admin_token *token = value;
    struct arena arena = ARENA_EMPTY;
    struct text *scopes = arena_alloc(
        &arena, (sizeof(unsigned) * 8 + token->ngrants) * sizeof(*scopes));
    struct buffer word = BUFFER_EMPTY;
    size_t count = 0;

    for (unsigned scope = 1; scope < ADMIN_ANY_SCOPE; scope *= 2)
        if ((token->scopes & scope) != 0)
            scopes[count++] = text_of(settings_admin_scope_word(scope));
    for (size_t i = 0; i < token->ngrants; i++) {
        buffer_clear(&word);
        buffer_printf(&word,
                      "%s:", settings_admin_scope_word(token->grants[i].scope));
        buffer_append_text(&word, token->grants[i].name);
        scopes[count++] = arena_copy(&arena, buffer_text(&word));
    }
    result_string(r, "caller", token->name);
    result_texts(r, "scopes", scopes, count);
    buffer_free(&word);
    arena_free(&arena);
}

static void describe_caller(struct admin_request *request)
{
    admin_answer(request, &request->token);
}

static const struct op session = {
    .name = "session",
    .result = RESULT_OF(struct admin_token, caller_members),
    .doc = "Show the name and scopes of the caller's token",
    .params = op_no_params};

const struct admin_route admin_access_routes[] = {
    {.method = "GET",
     .path = "/v1/session",
     .scope = ADMIN_ANY_SCOPE,
     .narrow = ADMIN_ANY_SCOPE,
     .op = &session,
     .prepare = describe_caller},
    {.path = NULL},
};
