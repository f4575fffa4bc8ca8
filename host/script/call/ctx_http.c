#include "script/call/ctx_http.h"

#include "base/telemetry/traceparent.h"
#include "engine/core/attempt_slot.h"
#include "model/http/journal.h"
#include "script/call/ctx_effect.h"
#include "script/call/ctx_internal.h"
#include "script/call/ctx_option.h"
#include "script/call/ctx_wait.h"
#include "script/value/json_codec.h"
#include "script/vm/lua_call.h"
#include "script/vm/pending_table.h"
#include "script/vm/stack_trace.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <strings.h>

#define OPTIONS       2 /* stack index */
#define ANCHORS       3 /* stack index of a table that keeps strings alive */
#define TIMEOUT_MAX_S 3600
#define QUERY_MAX     100
#define CALLS_MAX     100

struct journal *ctx_http_journal(const struct handler_code *code)
{
    return code->call->effects != NULL
               ? effects_scope(code->call->effects)->journal
               : NULL;
}

/* --- the request: its strings stay on the Lua stack ----------------------- */

static const char *string_at(lua_State *L, int index, const char *what)
{
    size_t len = 0;
    const char *string = lua_type(L, index) == LUA_TSTRING
                             ? lua_tolstring(L, index, &len)
                             : NULL;

    if (string != NULL && strlen(string) == len)
        return string;
    luaL_error(L, "ctx:http: %s must be a string without NUL characters", what);
    return "";
}

/* Converts the value on top of the stack to text. Numbers are encoded as JSON,
 * which keeps all their digits. */
static const char *scalar(struct handler_code *code, lua_State *L,
                          const char *what)
{
    struct text json;

    if (lua_type(L, -1) == LUA_TSTRING)
        return string_at(L, -1, what);
    json = ctx_option_json(code, L, lua_gettop(L), "http", what);
    if (strchr("-0123456789tf", *json.data) == NULL)
        luaL_error(L, "ctx:http: %s must be a string, number or boolean", what);
    lua_rawseti(L, ANCHORS, (int)lua_objlen(L, ANCHORS) + 1);
    return json.data;
}

/* Pushes the option's value, and returns whether the option is set. */
static bool has_option(lua_State *L, const char *name)
{
    lua_getfield(L, OPTIONS, name);
    return !lua_isnil(L, -1);
}

static bool has_table(lua_State *L, const char *name)
{
    if (has_option(L, name) && !lua_istable(L, -1))
        luaL_error(L, "ctx:http: %s must be a table", name);
    return lua_istable(L, -1);
}

/* Another host may have the setting, so no script can catch this error. A spec
 * has no other host. */
static int lack_setting(struct handler_code *code, lua_State *L,
                        struct diag *diag)
{
    struct journal *journal = ctx_http_journal(code);

    if (http_client_options(effects_http(code->call->effects))->mock != NULL)
        return luaL_error(L, "%s", diag->message);
    if (journal != NULL)
        journal->lacks = true;
    lua_call_where(L, code->fault.where);
    snprintf(code->fault.class, sizeof(code->fault.class), FAILURE_CONFIG);
    code->fault.waits = true;
    diag->status = STATUS_PERMANENT;
    return lua_call_raise_host(L, diag);
}

static const char *secret(struct handler_code *code, lua_State *L,
                          const struct http_options *options, const char *name)
{
    struct diag diag;

    if (options->mock != NULL) /* specs run without the real secrets */
        return name;
    for (size_t i = 0; i < options->secrets->secret_count; i++)
        if (strcmp(options->secrets->secrets[i].name, name) == 0)
            return options->secrets->secrets[i].value;
    /* The error omits the given name, in case the script passed the secret
     * itself. */
    diag_set(&diag, STATUS_CONFIG,
             "ctx:http: bearer and secret_headers take names from `secrets` in "
             "moontide.conf.lua, and this name is not set; check its spelling "
             "and its environment variable");
    lack_setting(code, L, &diag);
    return "";
}

static void default_header(struct http_request *request, const char *name,
                           const char *value)
{
    for (size_t i = 0; i < request->nheaders; i++)
        if (strcasecmp(request->headers[i].name, name) == 0)
            return;
    request->headers[request->nheaders++] = (struct connector_pair){name,
                                                                    value};
}

static void take_headers(struct handler_code *code, lua_State *L,
                         const char *option, const struct http_options *secrets,
                         struct http_request *request)
{
    if (!has_table(L, option))
        return;
    pending_table_complete(L, -1);
    for (lua_pushnil(L); lua_next(L, -2) != 0; lua_pop(L, 1)) {
        const char *value = scalar(code, L, "a header's value");

        if (request->nheaders == HTTP_HEADERS_MAX)
            luaL_error(L, "ctx:http: a request has at most %d headers",
                       HTTP_HEADERS_MAX);
        default_header(request, string_at(L, -2, "a header's name"),
                       secrets != NULL ? secret(code, L, secrets, value)
                                       : value);
    }
}

static void append_escaped(struct buffer *out, const char *text)
{
    for (const unsigned char *c = (const unsigned char *)text; *c != '\0'; c++)
        if ((*c < 128 && isalnum(*c)) || strchr("-_.~", *c) != NULL)
            buffer_append_char(out, (char)*c);
        else
            buffer_printf(out, "%%%02X", *c);
}

static int compare_pairs(const void *a, const void *b)
{
    return strcmp(((const struct connector_pair *)a)->name,
                  ((const struct connector_pair *)b)->name);
}

/* Percent-encodes the table on top of the stack, with sorted keys so that every
 * run gives the same text. */
static const char *push_encoded(struct handler_code *code, lua_State *L)
{
    struct buffer *out = &code->scratch;
    struct connector_pair pairs[QUERY_MAX];
    size_t count = 0;

    pending_table_complete(L, -1);
    for (lua_pushnil(L); lua_next(L, -2) != 0; lua_pop(L, 1)) {
        if (count == QUERY_MAX)
            luaL_error(L, "ctx:http: query and form take at most %d fields",
                       QUERY_MAX);
        pairs[count].name = string_at(L, -2, "a name in query or form");
        pairs[count++].value = scalar(code, L, "a value in query or form");
    }
    qsort(pairs, count, sizeof(*pairs), compare_pairs);
    buffer_clear(out);
    for (size_t i = 0; i < count; i++) {
        buffer_append_string(out, i > 0 ? "&" : "");
        append_escaped(out, pairs[i].name);
        buffer_append_char(out, '=');
        append_escaped(out, pairs[i].value);
    }
    return lua_pushfstring(L, "%s", buffer_text(out).data);
}

/* Appends the list of segments on top of the stack to the path of `url`. */
static const char *push_with_path(struct handler_code *code, lua_State *L,
                                  const char *url)
{
    const char *segments[QUERY_MAX], *query = url + strcspn(url, "?");
    struct buffer *out = &code->scratch;
    int count = 0;

    /* Count the entries, because the length operator would not reveal a nil
     * between segments. */
    for (lua_pushnil(L); lua_next(L, -2) != 0; lua_pop(L, 1))
        count++;
    if (count == 0 || count > QUERY_MAX)
        luaL_error(L, "ctx:http: path takes 1 to %d segments", QUERY_MAX);
    for (int i = 0; i < count; i++) {
        lua_rawgeti(L, -1, i + 1);
        segments[i] = lua_isnil(L, -1) ? ""
                                       : scalar(code, L, "a segment of path");
        if (strstr("..", segments[i]) != NULL)
            luaL_error(
                L, "ctx:http: path[%d] must not be nil, empty, \".\" or \"..\"",
                i + 1);
        lua_pop(L, 1);
    }
    buffer_clear(out);
    buffer_append(out, url,
                  (size_t)(query - url) - (query > url && query[-1] == '/'));
    for (int i = 0; i < count; i++) {
        buffer_append_char(out, '/');
        append_escaped(out, segments[i]);
    }
    return lua_pushfstring(L, "%s%s", buffer_text(out).data, query);
}

static const char *push_url(struct handler_code *code, lua_State *L)
{
    const char *url;

    if (!has_option(L, "url"))
        luaL_error(L, "ctx:http: url is missing");
    url = string_at(L, -1, "url");
    /* Remove the fragment. It is never sent, and an appended path or query
     * would become part of it. */
    lua_pushlstring(L, url, strcspn(url, "#"));
    url = lua_tostring(L, -1);
    if (has_table(L, "path"))
        url = push_with_path(code, L, url);
    if (has_table(L, "query"))
        url = lua_pushfstring(L, "%s%s%s", url,
                              strchr(url, '?') != NULL ? "&" : "?",
                              push_encoded(code, L));
    return url;
}

static void take_body(struct handler_code *code, lua_State *L,
                      struct http_request *request)
{
    const char *type = "application/octet-stream";
    int bodies;

    request->body = ctx_option_text(L, OPTIONS, "body");
    bodies = request->body.data != NULL;
    if (has_option(L, "json")) {
        request->body = ctx_option_json(code, L, lua_gettop(L), "http", "json");
        type = "application/json";
        bodies++;
    }
    if (has_table(L, "form")) {
        request->body = text_of(push_encoded(code, L));
        type = "application/x-www-form-urlencoded";
        bodies++;
    }
    if (bodies > 1)
        luaL_error(L, "ctx:http takes only one of json, form and body");
    if ((int64_t)request->body.len > code->payload)
        luaL_error(L, "ctx:http: the body exceeds limits.payload");
    default_header(request, "Content-Type", bodies > 0 ? type : "");
    request->method = bodies > 0 ? "POST" : "GET";
    if (has_option(L, "method"))
        request->method = string_at(L, -1, "method");
    if (bodies == 0 &&
        *request->method == 'P') /* POST, PUT and PATCH need a length */
        request->body = TEXT_LITERAL("");
}

static void take_timeout(lua_State *L, int64_t *us)
{
    if (has_option(L, "timeout") &&
        (!lua_isstring(L, -1) ||
         clock_parse_duration(text_of(lua_tostring(L, -1)), us, NULL) !=
             STATUS_OK ||
         *us <= 0 || *us > TIMEOUT_MAX_S * CLOCK_SECOND))
        luaL_error(
            L,
            "ctx:http: timeout must be a duration like \"10s\", up to an hour");
}

static void take_request(struct handler_code *code, lua_State *L,
                         struct http_client *client,
                         struct http_request *request)
{
    const struct http_options *options = http_client_options(client);
    char parent[TRACEPARENT_SIZE];
    /* Use the message's traceparent instead of the current span, because a
     * suspended run does not export its span. */
    const struct text traceparent = traceparent_get(
        code->call->message->metadata, parent);

    request->url = push_url(code, L);
    take_headers(code, L, "headers", NULL, request);
    take_headers(code, L, "secret_headers", options, request);
    if (has_option(L, "bearer"))
        default_header(request, "Authorization",
                       lua_pushfstring(L, "Bearer %s",
                                       secret(code, L, options,
                                              string_at(L, -1, "bearer"))));
    take_body(code, L, request);
    request->timeout_us = options->timeout_us;
    take_timeout(L, &request->timeout_us);
    if (traceparent.data != NULL) {
        lua_pushlstring(L, traceparent.data, traceparent.len);
        default_header(request, "traceparent", lua_tostring(L, -1));
    }
}

/* --- the response --------------------------------------------------------- */

static void set_header(lua_State *L, const char *name, const char *colon,
                       const char *end)
{
    const char *value = colon + 1;
    luaL_Buffer lower;

    while (value < end && isspace((unsigned char)*value))
        value++;
    while (end > value && isspace((unsigned char)end[-1]))
        end--;
    luaL_buffinit(L, &lower);
    for (; name < colon; name++)
        luaL_addchar(&lower, tolower((unsigned char)*name));
    luaL_pushresult(&lower);
    lua_pushvalue(L, -1);
    lua_rawget(L, -3);
    lua_pushfstring(L, lua_isnil(L, -1) ? "" : "%s, ", lua_tostring(L, -1));
    lua_pushlstring(L, value, (size_t)(end - value));
    lua_concat(L, 2);
    lua_remove(L, -2);
    lua_rawset(L, -3);
}

void ctx_http_push_headers(lua_State *L, struct text lines)
{
    const char *line = lines.data, *end;

    lua_newtable(L);
    for (; (end = memchr(line, '\n', (size_t)(text_end(lines) - line))) != NULL;
         line = end + 1) {
        const char *colon = memchr(line, ':', (size_t)(end - line));

        if (colon != NULL)
            set_header(L, line, colon, end);
    }
}

static int push_response(struct handler_code *code, lua_State *L,
                         const char *method, struct http_transfer *transfer)
{
    const struct http_response *response = http_transfer_response(transfer,
                                                                  true);
    const struct text body = buffer_text(&response->body);
    bool ok = response->status / 100 == 2;
    struct diag diag;

    if (response->error[0] != '\0')
        return luaL_error(L, "ctx:http: %s to %s failed: %s", method,
                          http_transfer_peer(transfer), response->error);
    if (!ok && (!has_option(L, "check") || lua_toboolean(L, -1)))
        return luaL_error(L, "ctx:http: %s to %s returned status %d", method,
                          http_transfer_peer(transfer), response->status);
    lua_createtable(L, 0, 5);
    lua_pushboolean(L, ok);
    lua_setfield(L, -2, "ok");
    lua_pushinteger(L, response->status);
    lua_setfield(L, -2, "status");
    ctx_http_push_headers(L, buffer_text(&response->headers));
    lua_setfield(L, -2, "headers");
    lua_pushlstring(L, body.data, body.len);
    lua_setfield(L, -2, "body");
    code->json_error[0] = '\0';
    if (json_codec_decode(L, body, "body", &diag) == STATUS_OK) {
        lua_setfield(L, -2, "json");
        return 1;
    }
    text_clean(text_of(body.len > 0 ? diag.message : "the body is empty"),
               code->json_error, sizeof(code->json_error));
    lua_pushstring(L, code->json_error);
    lua_setfield(L, -2, "json_error");
    return 1;
}

void ctx_http_explain(const struct handler_code *code, struct failure *failure)
{
    static const char NIL[] = "a nil value";
    const struct failure plain = *failure;
    const char *text = strstr(plain.reason, "attempt to index");
    const char *nil = text != NULL ? strstr(text, NIL) : NULL;

    if (code->json_error[0] == '\0' || nil == NULL ||
        !failure_class_is(plain.class, "error"))
        return;
    failure_set(failure, plain.permanent, "error",
                "%.*snil; the last response is not usable JSON: %s%s",
                (int)(nil - plain.reason) - 7, plain.reason + 7,
                code->json_error, nil + strlen(NIL));
    memcpy(failure->trace, plain.trace, sizeof(plain.trace));
}

/* --- the call ------------------------------------------------------------- */

/* Suspends the handler by expiring its time limit, because neither pcall nor
 * ctx:try can catch that error. */
static int suspend(lua_State *L)
{
    limits_of(L)->suspended = true;
    limits_expire(L);
    limits_check(L);
    return 0;
}

/* Fails the attempt even if the script catches the error. Otherwise the script
 * could assume that the request was never sent. */
static int fail_attempt(struct handler_code *code, lua_State *L,
                        struct diag *diag)
{
    lua_call_where(L, code->fault.where);
    snprintf(code->fault.class, sizeof(code->fault.class), "http");
    diag->status = STATUS_PERMANENT;
    return lua_call_raise_host(L, diag);
}

int ctx_http_finish(struct handler_code *code, lua_State *L)
{
    const struct journal *journal = ctx_http_journal(code);
    const struct handler_call *call = code->call;
    char unused[384], id[UUID_TEXT_LEN + 1];
    struct diag diag;
    bool has_effect;

    if (journal == NULL || code->state->host_failed ||
        effects_scope(call->effects)->depth > 0)
        return 0;
    if (journal->suspended)
        return suspend(L);
    if (journal->unsafe != NULL) { /* ctx:try has caught the error */
        diag_set(&diag, STATUS_PERMANENT, "ctx:http: %s", journal->unsafe);
        code->fault.permanent = true;
        return fail_attempt(code, L, &diag);
    }
    if (!journal_unused(journal, &has_effect, unused, sizeof(unused)))
        return 0;
    diag_set(&diag, STATUS_PERMANENT,
             "ctx:http: %s was sent, but the handler's next run ended without "
             "using the result, probably because a row changed%s",
             unused,
             has_effect ? "; check what the service did before you retry" : "");
    /* Fail permanently: a retry would also skip the HTTP call, and would
     * succeed without recording its effect. */
    if (has_effect) {
        code->fault.permanent = true;
        return fail_attempt(code, L, &diag);
    }
    uuid_format(&call->message->id, id);
    log_write(code->log, LOG_WARN,
              &(struct log_about){.consumer = call->declaration->name,
                                  .message_id = id,
                                  .alike = "unused response"},
              "%s", diag.message);
    return 0;
}

static void write_commands(struct handler_code *code, lua_State *L)
{
    struct diag diag;
    enum status status;

    ctx_wait_resume(code, L);
    status = handler_sql_flush_buffer(code->call->sql, &diag);
    ctx_wait_end(code, L);
    if (status != STATUS_OK)
        lua_call_raise_host(L, &diag);
}

static struct http_transfer *
find_or_start(struct handler_code *code, lua_State *L, struct journal *journal,
              const struct http_request *request, struct journal_site site)
{
    struct http_transfer *transfer = NULL;
    char stack[FAILURE_TRACE_SIZE];
    struct uuid id;
    struct diag diag;
    enum status status;

    ctx_effect_push_delivery_id(code, L);
    (void)uuid_parse(text_of(lua_tostring(L, -1)), &id);
    attempt_slot_wait(code->slot, true);
    status = journal_keys(journal, &id, &site.keys, &diag);
    attempt_slot_wait(code->slot, false);
    if (handler_sql_other_done(code->call->sql, status, &diag) != STATUS_OK)
        lua_call_raise_host(L, &diag);
    stack_trace_write(L, stack);
    site.stack = stack;
    if (journal_call(journal, effects_http(code->call->effects), request, &site,
                     &transfer, &diag) == STATUS_OK)
        return transfer;
    status = diag_wrap(&diag, "ctx:http");
    code->fault.permanent |= status == STATUS_PERMANENT;
    if (status == STATUS_CONFIG)
        lack_setting(code, L, &diag);
    if (status == STATUS_REFUSED || status == STATUS_PERMANENT)
        fail_attempt(code, L, &diag);
    luaL_error(L, "%s", diag.message);
    return NULL;
}

static struct journal *unscoped_journal(struct handler_code *code,
                                        const struct effects_scope *scope)
{
    struct journal *journal = &code->unscoped[scope->depth];

    if (code->unscoped_keys == NULL)
        code->unscoped_keys = call_store_new(
            effects_options_of(code->call->effects));
    /* Nothing saves these keys after the transaction. */
    call_store_discard(code->unscoped_keys);
    if (scope->calls == 1)
        journal_clear(journal);
    journal_continue(journal, code->unscoped_keys);
    return journal;
}

int ctx_http(lua_State *L)
{
    static const char *const names[] = {
        "url",    "path", "method", "query", "headers", "secret_headers",
        "bearer", "json", "form",   "body",  "timeout", "check",
        NULL};
    struct handler_code *code = ctx_check(L, "http");
    struct journal *journal = ctx_http_journal(code);
    struct http_request request = {.nheaders = 0};
    struct journal_site site = {.keys = NULL};
    struct http_transfer *transfer;
    struct effects_scope *scope;
    struct http_client *client;
    int64_t left;
    struct diag diag;

    if (code->call->declaration->kind != DECLARATION_LISTENER ||
        code->call->effects == NULL)
        return luaL_error(L, "ctx:http is available only in listeners");
    if (!lua_istable(L, OPTIONS) || lua_gettop(L) != OPTIONS)
        return luaL_error(L, "ctx:http takes one table, as in ctx:http { url = "
                             "\"https://...\" }");
    luaL_checkstack(L, 64, NULL);
    lua_newtable(L); /* ANCHORS */
    ctx_option_check(L, OPTIONS, "http", names);
    scope = effects_scope(code->call->effects);
    client = effects_http(code->call->effects);
    if (journal != NULL && journal->suspended)
        return suspend(L);
    if (scope->depth == 0 && scope->calls >= CALLS_MAX)
        return luaL_error(L,
                          "ctx:http: a handler may make at most %d calls; emit "
                          "an event for each instead",
                          CALLS_MAX);
    if (handler_sql_require_own(code->call->sql, &diag) != STATUS_OK)
        return lua_call_raise_host(L, &diag);
    site.position = ++scope->calls;
    take_request(code, L, client, &request);
    limits_check(L);
    /* The request blocks instead of suspending the handler if it may depend on
     * the result of a write, which a second run would not repeat. */
    site.blocks = journal == NULL || scope->depth > 0 ||
                  handler_sql_call_wrote(code->call->sql);
    /* A suspended handler runs again in a new transaction. */
    if (site.blocks)
        write_commands(code, L);
    else
        handler_sql_deadline(code->call->sql, 0);
    left = limits_of(L)->deadline - clock_monotonic();
    if (site.blocks && request.timeout_us > left)
        request.timeout_us = left > 0 ? left : 0;
    if (journal == NULL)
        journal = unscoped_journal(code, scope);
    transfer = find_or_start(code, L, journal, &request, site);
    if (journal->suspended)
        return suspend(L);
    if (site.blocks &&
        handler_sql_note_effect(code->call->sql, &diag) != STATUS_OK)
        return lua_call_raise_host(L, &diag);
    attempt_slot_wait(code->slot, true);
    http_transfer_response(transfer, true);
    attempt_slot_wait(code->slot, false);
    limits_spent(L);
    return push_response(code, L, request.method, transfer);
}
