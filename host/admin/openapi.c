#include "admin/openapi.h"

#include "admin/openapi_application.h"
#include "base/json.h"

/* clang-format off */
static const char components[] = ADMIN_JSON(
    "securitySchemes": {"token": {"type": "http", "scheme": "bearer"}},
    "responses": {"Problem": {
        "description": "An RFC 9457 problem document",
        "content": {"application/problem+json": {
            "schema": {"$ref": "#/components/schemas/Problem"}}}}});

/* The members after `detail` belong to a rejected command. */
static const char problem[] = ADMIN_JSON({
    "type": "ProblemType", "title": "string", "status": "integer",
    "detail": "string", "reason?": "string", "details?": "any",
    "outcome?": "=rejected", "command_id?": "string", "repeated?": "boolean",
    "loaded?": "integer", "snapshot?": "integer|null"});
/* clang-format on */

static void add_schemas(struct openapi_document *document)
{
    struct buffer *out = &document->schemas;

    openapi_begin_schema(document, "ProblemType");
    buffer_append_string(out, "{\"type\":\"string\",\"enum\":[");
    for (enum admin_problem p = 0; p < ADMIN_PROBLEM_TYPES; p++)
        buffer_printf(out, "%s\"" ADMIN_PROBLEM_PREFIX "%s\"", p > 0 ? "," : "",
                      admin_problem_word(p));
    buffer_append_string(out, "]}");
    openapi_begin_schema(document, "Problem");
    admin_shape_write(out, problem);
    for (const struct admin_shape *s = admin_named_shapes; s->name != NULL;
         s++) {
        openapi_begin_schema(document, s->name);
        admin_shape_write(out, s->shape);
    }
}

/* Adds all methods of a path, if the route at `index` is the first route with
 * that path. */
static void add_path(struct openapi_document *document, size_t index)
{
    const struct admin_routes *routes = document->routes;
    struct openapi_operation operations[2]; /* GET and POST */
    size_t count = 0;

    for (size_t i = 0; i < routes->count && count < 2; i++) {
        if (routes->items[i].op == NULL ||
            strcmp(routes->items[i].path, routes->items[index].path) != 0)
            continue;
        if (i < index)
            return;
        operations[count++] = (struct openapi_operation){
            .route = &routes->items[i]};
    }
    if (count > 0)
        openapi_add_path(document, operations, count);
}

void admin_openapi_write(const struct admin_routes *routes,
                         const struct application *app, struct buffer *out)
{
    const char *base = app->settings->admin.base_path;
    struct openapi_document document = {.routes = routes};

    add_schemas(&document);
    for (size_t i = 0; i < routes->count; i++)
        if (routes->items[i].op != NULL)
            add_path(&document, i);
    openapi_application_add(&document, app->script);
    buffer_printf(out,
                  "{\"openapi\":\"3.1.0\",\"info\":{\"title\":\"Moontide\","
                  "\"version\":\"%s\"},\"servers\":[{\"url\":",
                  MOONTIDE_VERSION);
    json_write_string(out, text_of(base[0] != '\0' ? base : "/"));
    buffer_printf(
        out, "}],\"components\":{%s,\"schemas\":{\n%s}},\"paths\":{\n%s}}\n",
        components, document.schemas.data, document.paths.data);
    openapi_document_free(&document);
}

static void run(const struct op_context *context,
                struct admin_request **requests, size_t count)
{
    (void)count;
    admin_openapi_write(requests[0]->routes, context->app,
                        &requests[0]->response);
    requests[0]->code = 200;
}

static const struct op op = {
    .name = "openapi", .doc = "Describe this API", .params = op_no_params};

const struct admin_route admin_openapi_routes[] = {
    {.method = "GET",
     .path = "/openapi.json",
     .scope = ADMIN_READ,
     .op = &op,
     .task = {run, ADMIN_LANE_SCRIPTS, false}},
    {.path = NULL},
};
