#include "admin/access.h"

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

/* Returns the caller's scopes; 0 without a valid token. */
static unsigned authenticate(struct admin_request *request)
{
    const struct admin_settings *admin = &request->settings->admin;
    const char *given = admin_header(request, "Authorization");
    const unsigned all = ADMIN_READ | ADMIN_WRITE | ADMIN_OPERATE;

    if (!settings_admin_has_tokens(admin))
        return all;
    if (given == NULL || strncasecmp(given, "Bearer ", strlen("Bearer ")) != 0)
        return 0;
    given += strlen("Bearer");
    given += strspn(given, " ");
    if (is_secret(given, admin->token)) {
        request->caller = "admin";
        return all;
    }
    for (size_t i = 0; i < admin->ntokens; i++)
        if (is_secret(given, admin->tokens[i].secret)) {
            request->caller = admin->tokens[i].name;
            return admin->tokens[i].scopes;
        }
    return 0;
}

static void check_scope(struct admin_request *request)
{
    unsigned scopes = authenticate(request);

    if (scopes == 0) {
        admin_set_header(request, "WWW-Authenticate", "Bearer");
        admin_problem(request, 401,
                      "send a valid token as 'Authorization: Bearer TOKEN'");
    } else if ((scopes & request->route->scope) == 0) {
        admin_problem(request, 403, "the token '%s' lacks the scope '%s'",
                      request->caller,
                      settings_admin_scope_word(request->route->scope));
    } else if (strcmp(request->method, "GET") != 0 &&
               !is_json(admin_header(request, "Content-Type"))) {
        admin_problem(
            request, 415,
            "send 'Content-Type: application/json', even without a body");
    }
}

void admin_access_check(struct admin_request *request)
{
    const char *host = admin_header(request, "Host");
    const char *origin = admin_header(request, "Origin");

    request->caller = "anonymous";
    if (!settings_admin_has_tokens(&request->settings->admin) &&
        (host == NULL || !is_local(host)))
        admin_problem(request, 403,
                      "without admin.token, Host must be localhost or a "
                      "loopback address");
    else if (origin != NULL && !is_same_origin(origin, host))
        admin_problem(
            request, 403,
            "Origin does not match Host; a proxy must forward the Host header");
    else if (request->route->scope != 0)
        check_scope(request);
}
