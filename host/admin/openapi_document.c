#include "admin/openapi_document.h"

#include "admin/shape.h"
#include "admin/ticket.h"
#include "base/json.h"
#include "base/json_member.h"

#include <ctype.h>

/* --- names ---------------------------------------------------------------- */

void openapi_document_free(struct openapi_document *document)
{
    buffer_free(&document->paths);
    buffer_free(&document->schemas);
    map_free(&document->names);
    map_free(&document->described);
    arena_free(&document->arena);
}

const char *openapi_format(struct openapi_document *document,
                           const char *format, ...)
{
    struct buffer text = BUFFER_EMPTY;
    const char *copy;
    va_list args;

    va_start(args, format);
    buffer_vprintf(&text, format, args);
    va_end(args);
    copy = arena_string(&document->arena, buffer_text(&text));
    buffer_free(&text);
    return copy;
}

/* Keeps the ASCII letters and digits, in PascalCase or in lower case. */
static const char *join_words(struct openapi_document *document,
                              const char *words, bool pascal)
{
    char *joined = arena_alloc_zero(&document->arena, strlen(words) + 2),
         *end = joined;
    bool starts = true;

    for (const unsigned char *at = (const unsigned char *)words; *at != '\0';
         at++) {
        bool kept = *at < 0x80 && isalnum(*at);

        if (kept && end == joined && isdigit(*at))
            *end++ = pascal ? 'N' : 'n';
        if (kept && pascal)
            *end++ = (char)(starts ? toupper(*at) : *at);
        else if (kept)
            *end++ = (char)tolower(*at);
        starts = !kept;
    }
    return joined;
}

const char *openapi_reserve(struct openapi_document *document, const char *name)
{
    const char *tried = name;

    for (int n = 2;; n++) {
        bool added;

        map_put(&document->names, text_of(join_words(document, tried, false)),
                0, &added);
        if (added)
            return tried;
        tried = openapi_format(document, "%s%d", name, n);
    }
}

const char *openapi_begin_schema(struct openapi_document *document,
                                 const char *words)
{
    const char *name = openapi_reserve(document,
                                       join_words(document, words, true));

    buffer_printf(&document->schemas,
                  "%s\"%s\":", document->schemas.len > 0 ? ",\n" : "", name);
    return name;
}

static void add_named(void *arg, const char *name, const char *shape)
{
    struct openapi_document *document = arg;
    bool added;

    map_put(&document->described, text_of(name), 0, &added);
    if (!added)
        return;
    openapi_begin_schema(document, name);
    admin_shape_write(&document->schemas, shape);
}

const char *openapi_result_shape(struct openapi_document *document,
                                 const struct op *op)
{
    const struct admin_shape *listed = admin_result_shapes;
    struct buffer shape = BUFFER_EMPTY;
    const char *copy;

    if (op->result == NULL) {
        while (listed->name != NULL && strcmp(listed->name, op->name) != 0)
            listed++;
        return listed->shape;
    }
    result_write(
        &(struct result){.out = &shape, .named = add_named, .arg = document},
        op->result, NULL);
    copy = arena_string(&document->arena, buffer_text(&shape));
    buffer_free(&shape);
    return copy;
}

/* --- operations ----------------------------------------------------------- */

static bool in_path(const char *path, const struct op_param *param)
{
    char name[OP_OPTION_SIZE + 2];

    snprintf(name, sizeof(name), "{%s}", param->name);
    return strstr(path, name) != NULL;
}

static bool is_post(const struct admin_route *route)
{
    return strcmp(route->method, "POST") == 0;
}

static bool in_body(const struct admin_route *route,
                    const struct op_param *param)
{
    return is_post(route) && route->body_schema == NULL &&
           !in_path(route->path, param);
}

static void write_schema(struct buffer *out, const struct op_param *param)
{
    static const char *const types[] = {[OP_TEXT] = "string",
                                        [OP_FLAG] = "boolean",
                                        [OP_INTEGER] = "integer",
                                        [OP_DURATION] = "string",
                                        [OP_UUID] = "string"};
    bool first = true, list = param->repeated && !param->one_in_body;

    buffer_append_string(out, list ? "{\"type\":\"array\",\"items\":{" : "{");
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
    buffer_append_string(out, list ? "}}" : "}");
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

static void write_parameters(struct buffer *out,
                             const struct admin_route *route, const char *path)
{
    static const struct op_param ticket = {
        .name = ADMIN_TICKET_PARAM,
        .doc = "a ticket from events.ticket, in place of a token"};
    const struct op_param *p;

    buffer_append_string(out, ",\"parameters\":[");
    for (p = route->op->params; p->name != NULL; p++)
        if (in_path(path, p))
            write_parameter(out, p, "path");
        else if (!in_path(route->path, p) && !in_body(route, p))
            write_parameter(out, p, "query");
    if (route->takes_ticket)
        write_parameter(out, &ticket, "query");
    for (p = route->headers; p != NULL && p->name != NULL; p++)
        write_parameter(out, p, "header");
    buffer_append_char(out, ']');
}

/* Lists each scope that allows the route, the broad one first. */
static void write_security(struct buffer *out, const struct admin_route *route)
{
    buffer_append_string(out, ",\"security\":[");
    for (unsigned scope = 1; scope < ADMIN_ANY_SCOPE; scope *= 2) {
        if (((route->scope | route->narrow) & scope) == 0)
            continue;
        next_item(out);
        buffer_printf(out, "{\"token\":[\"%s\"]}",
                      settings_admin_scope_word(scope));
    }
    buffer_append_char(out, ']');
}

static void write_body(struct buffer *out,
                       const struct openapi_operation *operation)
{
    buffer_append_string(out, ",\"requestBody\":{\"required\":true,\"content\":"
                              "{\"application/json\":{\"schema\":");
    if (operation->body != NULL)
        buffer_printf(out, "{\"$ref\":\"" ADMIN_SCHEMAS "%s\"}",
                      operation->body);
    else if (operation->route->body_schema != NULL)
        buffer_append_string(out, operation->route->body_schema);
    else
        write_arguments(out, operation->route);
    buffer_append_string(out, "}}}");
}

static void write_responses(struct buffer *out,
                            const struct openapi_operation *operation,
                            const char *shape)
{
    const struct admin_route *route = operation->route;
    bool first = true;

    /* A generator would merge a second media type into the type of the JSON
     * result, so only the description names it. */
    buffer_append_string(out, ",\"responses\":{\"200\":{\"description\":\"OK");
    if (shape != NULL && route->produces != NULL)
        buffer_printf(out, "; %s if the Accept header asks for it",
                      route->produces);
    buffer_append_string(out, "\",");
    if (route->scope == ADMIN_WRITE)
        buffer_append_string(out, "\"headers\":{\"Moontide-Position\":{"
                                  "\"schema\":{\"type\":\"string\"}}},");
    buffer_append_string(out, "\"content\":{");
    if (shape != NULL) {
        json_write_key(out, &first, "application/json");
        buffer_append_string(out, "{\"schema\":");
        if (operation->result != NULL)
            buffer_printf(out, "{\"$ref\":\"" ADMIN_SCHEMAS "%s\"}",
                          operation->result);
        else
            admin_shape_write(out, shape);
        buffer_append_char(out, '}');
    } else if (route->produces != NULL) {
        json_write_key(out, &first, route->produces);
        buffer_append_string(out, "{\"schema\":{\"type\":\"string\"}}");
    }
    buffer_append_string(
        out, "}},\"default\":{\"$ref\":\"#/components/responses/Problem\"}}");
}

static void write_operation(struct openapi_document *document,
                            const struct openapi_operation *operation,
                            const char *path)
{
    const struct admin_route *route = operation->route;
    const struct op *op = route->op;
    struct buffer *out = &document->paths;
    bool first = true;

    buffer_printf(out, "\"%s\":{", is_post(route) ? "post" : "get");
    json_member_string(out, &first, "operationId",
                       operation->id != NULL
                           ? openapi_reserve(document, operation->id)
                           : op->name);
    json_member_string(out, &first, "summary",
                       operation->summary != NULL ? operation->summary
                                                  : op->doc);
    buffer_printf(out, ",\"tags\":[\"%.*s\"]", (int)strcspn(op->name, "."),
                  op->name);
    write_security(out, route);
    write_parameters(out, route, path);
    if (is_post(route))
        write_body(out, operation);
    write_responses(out, operation, openapi_result_shape(document, op));
    buffer_append_char(out, '}');
}

void openapi_add_path(struct openapi_document *document,
                      const struct openapi_operation *operations, size_t count)
{
    const char *path = operations->path != NULL ? operations->path
                                                : operations->route->path;
    struct buffer *out = &document->paths;

    buffer_append_string(out, out->len > 0 ? ",\n" : "");
    json_write_string(out, text_of(path));
    for (size_t i = 0; i < count; i++) {
        buffer_append_string(out, i == 0 ? ":{" : ",");
        write_operation(document, &operations[i], path);
    }
    buffer_append_char(out, '}');
}
