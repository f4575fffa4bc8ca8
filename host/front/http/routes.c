#include "front/http/routes.h"

#include "base/json.h"
#include "front/features.h"
#include "front/http/access.h"
#include "front/http/console.h"
#include "front/http/history.h"
#include "front/http/openapi.h"
#include "front/http/ticket.h"

extern const struct admin_route admin_health_routes[], admin_append_routes[],
    admin_command_routes[], admin_forget_routes[], admin_inbox_routes[],
    admin_query_routes[], admin_read_routes[], admin_replay_routes[],
    admin_status_routes[], admin_stream_routes[];

/* clang-format off */
static const struct admin_route *const lists[] = {
    admin_access_routes,
    admin_append_routes,
    admin_command_routes,
    admin_console_routes,
    admin_forget_routes,
    admin_inbox_routes,
    admin_query_routes,
    admin_read_routes,
    admin_replay_routes,
    admin_stream_routes,
    admin_status_routes,
    admin_history_routes,
    admin_health_routes,
    admin_openapi_routes,
    NULL,
};
/* clang-format on */

void admin_run_operation(const struct op_context *context,
                         struct admin_request **requests, size_t count)
{
    struct admin_request *request = requests[0];
    struct diag diag;

    (void)count;
    admin_finish(request, op_run(&request->call, context, &diag), &diag);
}

static const char *path_of(const struct op *op, struct arena *arena)
{
    size_t size = sizeof("/v1/") + strlen(op->name);
    char *path, *dot;

    if (op->path != NULL)
        return op->path;
    path = arena_alloc(arena, size);
    snprintf(path, size, "/v1/%s", op->name);
    dot = strchr(path, '.');
    if (dot != NULL)
        *dot = strcmp(dot, ".list") == 0 ? '\0' : '/';
    return path;
}

static void add(struct admin_routes *routes, const struct admin_route *route)
{
    for (size_t i = 0; i < routes->count; i++)
        if (route->op != NULL && routes->items[i].op == route->op)
            return;
    routes->items = arena_grow(&routes->arena, routes->items, routes->count,
                               sizeof(*route));
    routes->items[routes->count++] = *route;
}

void admin_routes_build(struct admin_routes *routes)
{
    const struct op *op;

    *routes = (struct admin_routes){.count = 0};
    for (size_t i = 0; lists[i] != NULL; i++)
        for (const struct admin_route *r = lists[i]; r->path != NULL; r++)
            add(routes, r);
    for (size_t i = 0; (op = features_op_at(i)) != NULL; i++) {
        bool writes = (op->needs & OP_WRITES) != 0;
        const struct admin_route route = {
            .method = writes ? "POST" : "GET",
            .path = path_of(op, &routes->arena),
            .scope = writes ? ADMIN_OPERATE : ADMIN_READ,
            .op = op,
            .large_body = (op->needs & OP_BULK) != 0,
            .task.run = admin_run_operation,
            .task.lane = writes ? ADMIN_LANE_OPERATE : ADMIN_LANE_INSPECT,
        };

        if ((op->needs & OP_LOCAL) == 0)
            add(routes, &route);
    }
}

/* Takes the next segment of a path that starts with a slash. */
static struct text segment(const char **path)
{
    struct text text = {*path + 1, strcspn(*path + 1, "/")};

    *path = text.data + text.len;
    return text;
}

static bool matches(const char *pattern, const char *path)
{
    while (*pattern == '/' && *path == '/') {
        struct text wanted = segment(&pattern), given = segment(&path);

        if (wanted.data[0] == '{' ? given.len == 0 : !text_equal(wanted, given))
            return false;
    }
    return *pattern == '\0' && *path == '\0';
}

void admin_routes_find(struct admin_request *request)
{
    struct buffer allowed = BUFFER_EMPTY;

    for (size_t i = 0; request->route == NULL && i < request->routes->count;
         i++) {
        const struct admin_route *route = &request->routes->items[i];

        if (!matches(route->path, request->path))
            continue;
        if (strcmp(route->method, request->method) == 0)
            request->route = route;
        else
            buffer_printf(&allowed, "%s%s", allowed.len > 0 ? ", " : "",
                          route->method);
    }
    if (request->route != NULL) {
        request->task = &request->route->task;
    } else if (allowed.len > 0) {
        admin_set_header(request, "Allow", allowed.data);
        admin_problem(request, 405, "this path accepts only %s", allowed.data);
    } else {
        admin_problem_as(request, PROBLEM_UNKNOWN_ROUTE,
                         "no such route; %s/openapi.json lists the routes",
                         request->settings->admin.base_path);
    }
    buffer_free(&allowed);
}

/* The segment "-" stands for an argument in the query or the body. Browsers
 * remove the segments "." and "..", so those values need this form. */
static enum status bind_path(struct admin_request *request, struct diag *diag)
{
    const char *pattern = request->route->path, *path = request->path;
    struct arena *arena = &request->arena;
    enum status status = STATUS_OK;

    while (status == STATUS_OK && *pattern == '/') {
        struct text wanted = segment(&pattern), value = segment(&path);
        const char *name;

        if (wanted.data[0] != '{')
            continue;
        name = arena_string(arena,
                            (struct text){wanted.data + 1, wanted.len - 2});
        if (!text_equal(value, TEXT_LITERAL("-")) ||
            op_text(&request->call, name) == NULL)
            status = op_set(&request->call, name, admin_unescape(arena, value),
                            diag);
    }
    return status;
}

static enum status bind_query(struct admin_request *request, struct diag *diag)
{
    const struct admin_route *route = request->route;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && !route->ignores_query &&
                       i < request->query.count;
         i++) {
        const struct admin_field *field = &request->query.items[i];

        if (!route->takes_ticket ||
            strcmp(field->name, ADMIN_TICKET_PARAM) != 0)
            status = op_set(&request->call, field->name, field->value, diag);
    }
    return status;
}

static enum status bind_value(struct op_call *call, const char *name,
                              struct json_value value, struct diag *diag)
{
    struct buffer text = BUFFER_EMPTY;
    enum status status;

    /* Ignoring null would silently widen the filter of a deletion. */
    if (value.kind == JSON_NULL || value.kind == JSON_OBJECT ||
        value.kind == JSON_ARRAY)
        return diag_set(diag, STATUS_USAGE,
                        "'%.100s' must be a string, a number or a boolean",
                        name);
    if (value.kind != JSON_STRING)
        return op_set(call, name, value.raw, diag);
    json_decode_string(value, &text);
    status = op_set(call, name, buffer_text(&text), diag);
    buffer_free(&text);
    return status;
}

static enum status bind_member(struct op_call *call, const char *name,
                               struct json_value value, struct diag *diag)
{
    const struct op_param *param = op_param_find(call->op, name);
    struct json_members items;
    enum status status;

    if (param != NULL && param->type == OP_OBJECT)
        return op_set(call, name, value.raw, diag);
    if (value.kind != JSON_ARRAY)
        return bind_value(call, name, value, diag);
    items = json_members_of(value);
    status = op_set_list(call, name, diag);
    while (status == STATUS_OK && json_items_next(&items, &value))
        status = bind_value(call, name, value, diag);
    return status;
}

static enum status bind_body(struct admin_request *request, struct diag *diag)
{
    struct text body = buffer_text(&request->body), key;
    struct buffer scratch = BUFFER_EMPTY;
    struct json_members members;
    struct json_value value;
    enum status status = json_check(body, NULL, diag);

    if (status != STATUS_OK)
        return diag_wrap(diag, "body");
    if (json_first(body).kind != JSON_OBJECT)
        return diag_set(diag, STATUS_USAGE,
                        "the body must be a JSON object of arguments");
    members = json_members_of(json_first(body));
    while (status == STATUS_OK &&
           json_members_next(&members, &scratch, &key, &value))
        status = bind_member(&request->call, arena_string(&request->arena, key),
                             value, diag);
    buffer_free(&scratch);
    return status;
}

enum status admin_routes_bind(struct admin_request *request, struct diag *diag)
{
    enum status status;

    if (request->route->op == NULL)
        return STATUS_OK;
    op_begin(&request->call, request->route->op);
    status = bind_query(request, diag);
    if (status == STATUS_OK && request->route->body_schema == NULL &&
        request->body.len > 0)
        status = bind_body(request, diag);
    if (status == STATUS_OK)
        status = bind_path(request, diag);
    if (status != STATUS_OK)
        return status;
    if (op_integer(&request->call, "limit") > ADMIN_PAGE_MAX)
        return diag_set(diag, STATUS_USAGE, "'limit' is at most %d over HTTP",
                        ADMIN_PAGE_MAX);
    return op_check(&request->call, diag);
}
