#include "admin/openapi.h"

#include "base/json.h"
#include "base/json_member.h"

#include <inttypes.h>

/* clang-format off */
static const char components[] = ADMIN_JSON({
    "securitySchemes": {"token": {"type": "http", "scheme": "bearer"}},
    "responses": {"Problem": {
        "description": "An RFC 9457 problem document",
        "content": {"application/problem+json": {"schema": {
            "type": "object",
            "required": ["type", "title", "status", "detail"],
            "properties": {
                "type": {"type": "string"}, "title": {"type": "string"},
                "status": {"type": "integer"}, "detail": {"type": "string"}
            }}}}}}});
/* clang-format on */

static bool in_path(const struct admin_route *route,
                    const struct op_param *param)
{
    char name[OP_OPTION_SIZE + 2];

    snprintf(name, sizeof(name), "{%s}", param->name);
    return strstr(route->path, name) != NULL;
}

static bool is_post(const struct admin_route *route)
{
    return strcmp(route->method, "POST") == 0;
}

static bool in_body(const struct admin_route *route,
                    const struct op_param *param)
{
    return is_post(route) && route->body_schema == NULL && !param->repeated &&
           !in_path(route, param);
}

static void write_schema(struct buffer *out, const struct op_param *param)
{
    static const char *const types[] = {[OP_TEXT] = "string",
                                        [OP_FLAG] = "boolean",
                                        [OP_INTEGER] = "integer",
                                        [OP_DURATION] = "string",
                                        [OP_UUID] = "string"};
    bool first = true;

    buffer_append_string(
        out, param->repeated ? "{\"type\":\"array\",\"items\":{" : "{");
    json_member_string(out, &first, "type", types[param->type]);
    json_member_string(out, &first, "description", param->doc);
    if (param->type == OP_UUID)
        json_member_string(out, &first, "format", "uuid");
    if (param->type == OP_DURATION)
        json_member_string(out, &first, "pattern",
                           "^[0-9]+(\\.[0-9]+)?(ms|s|m|h|d)?$");
    if (param->type == OP_INTEGER) {
        json_member_string(out, &first, "format", "int64");
        json_member_int64(out, &first, "minimum", param->min);
        json_member_int64(out, &first, "maximum",
                          strcmp(param->name, "limit") == 0 &&
                                  param->max > ADMIN_PAGE_MAX
                              ? ADMIN_PAGE_MAX
                              : param->max);
        if (param->fallback != 0)
            json_member_int64(out, &first, "default", param->fallback);
    }
    for (size_t i = 0; param->choices != NULL && param->choices[i] != NULL;
         i++) {
        buffer_append_string(out, i == 0 ? ",\"enum\":[" : ",");
        json_write_string(out, text_of(param->choices[i]));
    }
    buffer_append_string(out, param->choices != NULL ? "]" : "");
    buffer_append_string(out, param->repeated ? "}}" : "}");
}

static void next_item(struct buffer *out)
{
    if (out->data[out->len - 1] != '[')
        buffer_append_char(out, ',');
}

static void write_parameter(struct buffer *out, const struct op_param *param,
                            const char *place)
{
    bool first = true;

    next_item(out);
    buffer_append_char(out, '{');
    json_member_string(out, &first, "name", param->name);
    json_member_string(out, &first, "in", place);
    json_member_bool(out, &first, "required",
                     param->required || strcmp(place, "path") == 0);
    json_write_key(out, &first, "schema");
    write_schema(out, param);
    buffer_append_char(out, '}');
}

static void write_arguments(struct buffer *out, const struct admin_route *route)
{
    const struct op_param *p;
    bool first = true;

    buffer_append_string(out, "{\"type\":\"object\",\"properties\":{");
    for (p = route->op->params; p->name != NULL; p++)
        if (in_body(route, p)) {
            json_write_key(out, &first, p->name);
            write_schema(out, p);
        }
    buffer_append_string(out, "},\"required\":[");
    for (p = route->op->params; p->name != NULL; p++)
        if (in_body(route, p) && p->required) {
            next_item(out);
            json_write_string(out, text_of(p->name));
        }
    buffer_append_string(out, "],\"additionalProperties\":false}");
}

static void write_responses(struct buffer *out, const struct admin_route *route)
{
    buffer_append_string(out,
                         ",\"responses\":{\"200\":{\"description\":\"OK\",");
    if (route->scope == ADMIN_WRITE)
        buffer_append_string(out, "\"headers\":{\"Moontide-Position\":"
                                  "{\"schema\":{\"type\":\"string\"}}},");
    buffer_printf(out, "\"content\":{\"application/json\":{\"schema\":%s}",
                  route->result_schema != NULL ? route->result_schema : "{}");
    if (route->produces != NULL)
        buffer_printf(out, ",\"%s\":{}", route->produces);
    buffer_append_string(
        out, "}},\"default\":{\"$ref\":\"#/components/responses/Problem\"}}");
}

static void write_operation(struct buffer *out, const struct admin_route *route)
{
    const struct op *op = route->op;
    const struct op_param *p;
    bool first = true;

    buffer_printf(out, "\"%s\":{", is_post(route) ? "post" : "get");
    json_member_string(out, &first, "operationId", op->name);
    json_member_string(out, &first, "summary", op->doc);
    buffer_printf(out, ",\"tags\":[\"%.*s\"],\"security\":[",
                  (int)strcspn(op->name, "."), op->name);
    if (route->scope != 0)
        buffer_printf(out, "{\"token\":[\"%s\"]}",
                      settings_admin_scope_word(route->scope));
    buffer_append_string(out, "],\"parameters\":[");
    for (p = op->params; p->name != NULL; p++)
        if (!in_body(route, p))
            write_parameter(out, p, in_path(route, p) ? "path" : "query");
    for (p = route->headers; p != NULL && p->name != NULL; p++)
        write_parameter(out, p, "header");
    buffer_append_char(out, ']');
    if (is_post(route)) {
        buffer_append_string(out,
                             ",\"requestBody\":{\"required\":true,"
                             "\"content\":{\"application/json\":{\"schema\":");
        if (route->body_schema != NULL)
            buffer_append_string(out, route->body_schema);
        else
            write_arguments(out, route);
        buffer_append_string(out, "}}}");
    }
    write_responses(out, route);
    buffer_append_char(out, '}');
}

/* Writes all methods of a path, if `index` is its first route. */
static void write_path(struct buffer *out, bool *first,
                       const struct admin_routes *routes, size_t index)
{
    const char *path = routes->items[index].path;

    for (size_t i = 0; i < routes->count; i++) {
        if (routes->items[i].op == NULL ||
            strcmp(routes->items[i].path, path) != 0)
            continue;
        if (i < index)
            return;
        if (i == index)
            json_write_key(out, first, path);
        buffer_append_char(out, i == index ? '{' : ',');
        write_operation(out, &routes->items[i]);
    }
    buffer_append_string(out, "}\n");
}

static void answer(struct admin_request *request)
{
    const char *base = request->settings->admin.base_path;
    struct buffer *out = &request->response;
    bool first = true;

    buffer_printf(out,
                  "{\"openapi\":\"3.1.0\",\"info\":{\"title\":\"Moontide\","
                  "\"version\":\"%s\"},\"servers\":[{\"url\":",
                  MOONTIDE_VERSION);
    json_write_string(out, text_of(base[0] != '\0' ? base : "/"));
    buffer_printf(out, "}],\"components\":%s,\"paths\":{", components);
    for (size_t i = 0; i < request->routes->count; i++)
        if (request->routes->items[i].op != NULL)
            write_path(out, &first, request->routes, i);
    buffer_append_string(out, "}}");
    request->code = 200;
}

static const struct op document = {
    .name = "openapi", .doc = "Describe this API", .params = op_no_params};

const struct admin_route admin_openapi_routes[] = {
    {.method = "GET",
     .path = "/openapi.json",
     .scope = ADMIN_READ,
     .op = &document,
     .prepare = answer},
    {.path = NULL},
};
