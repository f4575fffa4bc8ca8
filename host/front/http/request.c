#include "front/http/request.h"

#include "base/memory.h"
#include "front/http/routes.h"

#include <ctype.h>
#include <microhttpd.h>
#include <strings.h>

void admin_fields_add(struct admin_fields *fields, struct arena *arena,
                      const char *name, struct text value)
{
    fields->items = arena_grow(arena, fields->items, fields->count,
                               sizeof(*fields->items));
    fields->items[fields->count++] = (struct admin_field){name, value};
}

const char *admin_header(const struct admin_request *request, const char *name)
{
    for (size_t i = 0; i < request->headers.count; i++)
        if (strcasecmp(request->headers.items[i].name, name) == 0)
            return request->headers.items[i].value.data;
    return NULL;
}

void admin_set_header(struct admin_request *request, const char *name,
                      const char *value)
{
    struct admin_fields *fields = &request->response_headers;
    const struct text copy = arena_copy(&request->arena, text_of(value));

    for (size_t i = 0; i < fields->count; i++)
        if (strcmp(fields->items[i].name, name) == 0) {
            fields->items[i].value = copy;
            return;
        }
    admin_fields_add(fields, &request->arena, name, copy);
}

struct text admin_unescape(struct arena *arena, struct text text)
{
    char *copy = (char *)arena_string(arena, text);

    return (struct text){copy, MHD_http_unescape(copy)};
}

void admin_escape(struct buffer *out, struct text text)
{
    for (size_t i = 0; i < text.len; i++) {
        unsigned char c = (unsigned char)text.data[i];

        if (c < 0x80 &&
            (isalnum(c) || c == '-' || c == '.' || c == '_' || c == '~'))
            buffer_append_char(out, (char)c);
        else
            buffer_printf(out, "%%%02X", c);
    }
}

void admin_set_position(struct admin_request *request, const char *topic,
                        int64_t position)
{
    char text[64];

    snprintf(text, sizeof(text), "%s:%lld", topic, (long long)position);
    admin_set_header(request, "Moontide-Position", text);
}

static bool hides_paths(const struct admin_request *request,
                        enum admin_problem problem)
{
    /* These two problem types quote only the user's own text, so they have no
     * script paths to hide. */
    if (problem == PROBLEM_REJECTED || problem == PROBLEM_NOT_FOUND ||
        request->route == NULL)
        return false;
    return request->route->scope == 0 || request->route->scope == ADMIN_WRITE ||
           request->route->narrow != 0;
}

struct problem {
    const char *type, *detail;
    int code;
};

static void problem_members(struct result *r, const void *value)
{
    const struct problem *problem = value;

    if (result_member(r, "type", "ProblemType", false))
        buffer_printf(r->out, "\"" ADMIN_PROBLEM_PREFIX "%s\"", problem->type);
    result_string(r, "title",
                  MHD_get_reason_phrase_for((unsigned)problem->code));
    result_integer(r, "status", problem->code);
    result_string(r, "detail", problem->detail);
    if (r->named == NULL)
        return;
    /* admin_problem_extend adds these for a rejected command. */
    result_string(r, "reason?", NULL);
    result_json(r, "details?", TEXT_NONE);
    result_constant(r, "outcome?", "rejected");
    result_id(r, "command_id?", NULL);
    result_bool(r, "repeated?", false);
    result_integer(r, "loaded?", 0);
    result_integer(r, "snapshot?|null", 0);
}

const struct result_type admin_problem_type = RESULT("Problem", struct problem,
                                                     problem_members);

static void write_problem(struct admin_request *request,
                          enum admin_problem problem, const char *format,
                          va_list args) PRINTF_LIKE(3, 0);

static void write_problem(struct admin_request *request,
                          enum admin_problem problem, const char *format,
                          va_list args)
{
    struct buffer *out = &request->response;
    char detail[DIAG_MESSAGE_SIZE];

    buffer_clear(out);
    buffer_vprintf(out, format, args);
    request->cause = arena_string(&request->arena, buffer_text(out));
    if (hides_paths(request, problem)) {
        buffer_clear(out);
        admin_problem_hide_paths(request->cause, request->settings->scripts,
                                 out);
    }
    text_clean(buffer_text(out), detail, sizeof(detail));
    request->code = admin_problem_code(problem);
    request->depends_on_release = admin_problem_is_of_scripts(problem);
    request->content_type = "application/problem+json";
    buffer_clear(out);
    result_add(
        out, &admin_problem_type,
        &(struct problem){admin_problem_word(problem), detail, request->code});
}

void admin_problem_as(struct admin_request *request, enum admin_problem problem,
                      const char *format, ...)
{
    va_list args;

    va_start(args, format);
    write_problem(request, problem, format, args);
    va_end(args);
}

void admin_problem(struct admin_request *request, int code, const char *format,
                   ...)
{
    va_list args;

    va_start(args, format);
    write_problem(request, admin_problem_of_code(code), format, args);
    va_end(args);
}

void admin_problem_extend(struct admin_request *request, struct text object)
{
    request->response.data[request->response.len - 1] = ',';
    buffer_append(&request->response, object.data + 1, object.len - 1);
}

/* The error of a connection names the server, so only the log gets it. */
void admin_fail(struct admin_request *request, const struct diag *diag)
{
    const enum admin_problem problem = request->call.missing
                                           ? PROBLEM_NOT_FOUND
                                           : admin_problem_of_diag(diag);

    request->failure = diag->status;
    if (problem != PROBLEM_UNAVAILABLE) {
        admin_problem_as(request, problem, "%s", diag->message);
        /* A name may be new, or a table may have been renamed. */
        request->depends_on_release |= strcmp(request->method, "GET") == 0 &&
                                       (diag->status == STATUS_USAGE ||
                                        diag->status == STATUS_PERMANENT);
        return;
    }
    admin_problem_as(
        request, problem, "the database is unavailable%s; see the host's log",
        diag->status == STATUS_LOST && strcmp(request->method, "GET") != 0
            ? ", and the request may have taken effect"
            : "");
    request->cause = arena_string(&request->arena, text_of(diag->message));
}

/* A write has already happened, so its response is always kept. */
static bool hold_response(struct admin_request *request, int64_t size)
{
    if (size <= ADMIN_SMALL_BODY)
        return true;
    if (*request->unsent >= ADMIN_UNSENT_MAX &&
        strcmp(request->method, "GET") == 0)
        return false;
    request->held += size;
    *request->unsent += size;
    return true;
}

void admin_answer(struct admin_request *request, const void *value)
{
    result_write(&(struct result){.out = &request->response},
                 request->route->op->result, value);
    request->code = 200;
}

void admin_finish(struct admin_request *request, enum status status,
                  const struct diag *diag)
{
    if (status != STATUS_OK) {
        admin_fail(request, diag);
        return;
    }
    if (!hold_response(request, (int64_t)request->call.json.len)) {
        buffer_free(&request->call.json);
        admin_problem_as(request, PROBLEM_OVERLOADED,
                         "too many large responses are being sent; try again, "
                         "or request a smaller page");
        return;
    }
    buffer_free(&request->response);
    request->response = request->call.json;
    request->call.json = BUFFER_EMPTY;
    request->code = 200;
}

void admin_postpone(struct admin_request *request, int64_t interval_us)
{
    request->due_at = (clock_monotonic() / interval_us + 1) * interval_us;
}

size_t admin_gather(struct admin_request **requests, size_t count,
                    bool (*alike)(const struct admin_request *,
                                  const struct admin_request *))
{
    size_t found = 1;

    for (size_t i = 1; i < count; i++) {
        struct admin_request *request = requests[i];

        if (!alike(requests[0], request))
            continue;
        requests[i] = requests[found];
        requests[found++] = request;
    }
    return found;
}

void admin_request_free(struct admin_request *request)
{
    if (request->release != NULL)
        request->release(request->state);
    op_end(&request->call);
    buffer_free(&request->body);
    buffer_free(&request->response);
    arena_free(&request->arena);
    mem_free(request);
}
