#include "admin/request.h"

#include "base/json_member.h"
#include "base/memory.h"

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
    admin_fields_add(&request->response_headers, &request->arena, name,
                     arena_copy(&request->arena, text_of(value)));
}

void admin_set_position(struct admin_request *request, const char *topic,
                        int64_t position)
{
    char text[64];

    snprintf(text, sizeof(text), "%s:%lld", topic, (long long)position);
    admin_set_header(request, "Moontide-Position", text);
}

void admin_problem(struct admin_request *request, int code, const char *format,
                   ...)
{
    struct buffer *out = &request->response;
    char detail[DIAG_MESSAGE_SIZE];
    bool first = true;
    va_list args;

    buffer_clear(out);
    va_start(args, format);
    buffer_vprintf(out, format, args);
    va_end(args);
    text_clean(buffer_text(out), detail, sizeof(detail));
    buffer_clear(out);
    buffer_append_char(out, '{');
    json_member_string(out, &first, "type", "about:blank");
    json_member_string(out, &first, "title",
                       MHD_get_reason_phrase_for((unsigned)code));
    json_member_int64(out, &first, "status", code);
    json_member_string(out, &first, "detail", detail);
    buffer_append_char(out, '}');
    request->code = code;
    request->content_type = "application/problem+json";
}

void admin_problem_extend(struct admin_request *request, struct text object)
{
    request->response.data[request->response.len - 1] = ',';
    buffer_append(&request->response, object.data + 1, object.len - 1);
}

static int code_of(enum status status)
{
    switch (status) {
    case STATUS_USAGE:
    case STATUS_INVALID:
        return 400;
    case STATUS_REFUSED:
    case STATUS_FAILED:
    case STATUS_CONFIG:
    case STATUS_UNIQUE:
        return 409;
    case STATUS_LIMIT:
        return 413;
    case STATUS_PERMANENT:
        return 500;
    default:
        return 503;
    }
}

void admin_fail(struct admin_request *request, const struct diag *diag)
{
    request->failure = diag->status;
    admin_problem(request, request->call.missing ? 404 : code_of(diag->status),
                  "%s", diag->message);
}

void admin_finish(struct admin_request *request, enum status status,
                  const struct diag *diag)
{
    if (status != STATUS_OK) {
        admin_fail(request, diag);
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
