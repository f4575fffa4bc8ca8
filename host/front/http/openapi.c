#include "front/http/openapi.h"

#include "base/json.h"
#include "front/features.h"
#include "front/http/ticket.h"
#include "model/field_value.h"
#include "script/vm/tool.h"

#include <lauxlib.h>

struct api {
    const struct admin_routes *routes;
    const struct application *app;
    bool for_application;
    struct arena arena;
    struct buffer shapes; /* the members of an object, by name */
    struct map named;
    struct buffer json, scratch, *out;
};

/* --- routes --------------------------------------------------------------- */

static void param_members(struct result *r, const void *value)
{
    static const char *const types[] = {
        [OP_TEXT] = "string",     [OP_FLAG] = "boolean",
        [OP_INTEGER] = "integer", [OP_DURATION] = "duration",
        [OP_UUID] = "uuid",       [OP_OBJECT] = "object"};
    const struct op_param *param = value;
    const bool is_capped = strcmp(param->name, "limit") == 0 &&
                           param->max > ADMIN_PAGE_MAX;

    result_string(r, "name", param->name);
    result_string(r, "type", types[param->type]);
    result_string(r, "doc", param->doc);
    result_bool(r, "required", param->required);
    result_bool(r, "takes_cursor", param->takes_cursor);
    result_bool(r, "list", param->repeated && !param->one_in_body);
    result_strings(r, "choices?", param->choices);
    result_integer(r, "min", param->min);
    result_integer(r, "max", is_capped ? ADMIN_PAGE_MAX : param->max);
    result_integer(r, "default", param->fallback);
}

static const struct result_type param_type = RESULT(NULL, struct op_param,
                                                    param_members);

static void params_member(struct result *r, const char *key,
                          const struct op_param *params)
{
    size_t count = 0;

    while (params != NULL && params[count].name != NULL)
        count++;
    result_list(r, key, &param_type, params, count);
}

static void add_shape(void *arg, const char *name, const char *shape)
{
    struct api *api = arg;
    bool first = api->shapes.len == 0, added;

    map_put(&api->named, text_of(name), 0, &added);
    if (!added)
        return;
    json_write_key(&api->shapes, &first, name);
    buffer_append_string(&api->shapes, shape);
}

static void write_shape(struct api *api, struct buffer *out,
                        const struct result_type *type)
{
    result_write(&(struct result){.out = out,
                                  .named = add_shape,
                                  .arg = api,
                                  .plugins = features_all},
                 type, NULL);
}

static void route_members(struct result *r, const void *value)
{
    static const struct op_param ticket = {
        .name = ADMIN_TICKET_PARAM,
        .doc = "a ticket from events.ticket, in place of a token"};
    const struct admin_route *route = value;
    const char *scopes[sizeof(unsigned) * 8 + 1] = {NULL};
    size_t count = 0;

    for (unsigned scope = 1; scope < ADMIN_ANY_SCOPE; scope *= 2)
        if (((route->scope | route->narrow) & scope) != 0)
            scopes[count++] = settings_admin_scope_word(scope);
    result_string(r, "method", route->method);
    result_string(r, "path", route->path);
    result_string(r, "name", route->op->name);
    result_string(r, "doc", route->op->doc);
    result_strings(r, "scopes", scopes);
    params_member(r, "params", route->op->params);
    params_member(r, "headers", route->headers);
    result_object(r, "ticket?", &param_type,
                  route->takes_ticket ? &ticket : NULL);
    result_string(r, "body?", route->body_schema);
    result_string(r, "produces?", route->produces);
    result_bool(r, "has_position", route->scope == ADMIN_WRITE);
    if (result_member(r, "result?", "any", route->op->result == NULL))
        write_shape(r->arg, r->out, route->op->result);
}

/* --- declarations --------------------------------------------------------- */

static void field_members(struct result *r, const void *value);

static const struct result_type field_type = RESULT(
    NULL, struct declaration_field, field_members);

static void field_members(struct result *r, const void *value)
{
    const struct declaration_field *field = value;
    const struct api *api = r->arg;

    result_string(r, "name?", field->name);
    result_string(r, "type", declaration_field_word(field->type));
    result_bool(r, "optional", field->optional);
    result_integer(r, "max",
                   field_value_max(field, script_is_strict(api->app->script)));
    result_integer(r, "precision", field->precision);
    result_integer(r, "scale", field->scale);
    result_strings(r, "values?", field->values);
    result_bool(r, "extra_fields", field->extra_fields);
    result_list(r, "fields", &field_type, field->inner,
                field->type == FIELD_LIST || field->type == FIELD_SET
                    ? 1
                    : field->ninner);
}

/* An aggregate or a decision. */
static void owner_members(struct result *r, const void *value)
{
    const struct declaration *d = value;

    result_string(r, "name", d->name);
    result_bool(r, "decides", d->by_tags);
    result_texts(r, "types", d->types, d->ntypes);
    result_texts(r, "commands", d->commands, d->ncommands);
    result_texts(r, "internal", d->internal, d->ninternal);
    result_list(r, "arguments", &field_type, d->arguments, d->ncommands);
}

static void consumer_members(struct result *r, const void *value)
{
    const struct declaration *d = value;

    result_string(r, "name", d->name);
    result_bool(r, "projects", declaration_is_projection(d));
    result_texts(r, "types", d->types, d->ntypes);
    if (d->kind == DECLARATION_PROJECTION)
        result_list(r, "fields", &field_type, d->fields, d->nfields);
}

static void event_type_members(struct result *r, const void *value)
{
    const struct event_type *type = value;

    result_string(r, "name", type->name);
    result_integer(r, "revision", type->revision);
    result_bool(r, "typed", type->layout != NULL);
    result_bool(r, "extra_fields", type->extra_fields);
    if (type->has_fields)
        result_list(r, "fields", &field_type, type->fields, type->nfields);
}

static void query_members(struct result *r, const void *value)
{
    const struct query_declaration *query = value;

    result_string(r, "name", query->name);
    result_list(r, "args", &field_type, query->args, query->nargs);
    result_list(r, "fields", &field_type, query->fields, query->nfields);
}

/* --- the document --------------------------------------------------------- */

static void api_members(struct result *r, const void *value)
{
    struct api *api = r->arg;
    const struct script *script = value;
    const struct event_types *types = script_event_types(script);
    const char *base = api->app->settings->admin.base_path;
    const char *problems[ADMIN_PROBLEM_TYPES + 1] = {NULL};
    struct admin_route *routes = arena_alloc(&api->arena, api->routes->count *
                                                              sizeof(*routes));
    const struct declaration *list;
    size_t count = 0;

    for (enum admin_problem p = 0; p < ADMIN_PROBLEM_TYPES; p++)
        problems[p] = admin_problem_word(p);
    for (size_t i = 0; i < api->routes->count; i++)
        if (api->routes->items[i].op != NULL)
            routes[count++] = api->routes->items[i];
    write_shape(api, &api->scratch, &admin_problem_type);
    result_string(r, "version", MOONTIDE_VERSION);
    result_string(r, "url", base[0] != '\0' ? base : "/");
    result_bool(r, "for_application", api->for_application);
    result_string(r, "problem_prefix", ADMIN_PROBLEM_PREFIX);
    result_strings(r, "problems", problems);
    result_list(r, "routes", RESULT_OF(struct admin_route, route_members),
                routes, count);
    if (result_member(r, "shapes", "object", false))
        buffer_printf(r->out, "{%s}", api->shapes.data);
    list = script_aggregates(script, &count);
    result_list(r, "aggregates", RESULT_OF(struct declaration, owner_members),
                list, count);
    list = script_declarations(script, &count);
    result_list(r, "consumers", RESULT_OF(struct declaration, consumer_members),
                list, count);
    result_list(r, "queries",
                RESULT_OF(struct query_declaration, query_members),
                script_queries(script)->items, script_queries(script)->count);
    result_list(r, "event_types",
                RESULT_OF(struct event_type, event_type_members), types->items,
                types->count);
}

static int build(lua_State *L)
{
    struct api *api = lua_touserdata(L, 1);
    struct text document;

    lua_newtable(L); /* no member stays JSON text */
    tool_require(L, "moontide.openapi");
    tool_push_json(L, buffer_text(&api->json), 2, &api->scratch);
    lua_call(L, 1, 1);
    document.data = luaL_checklstring(L, -1, &document.len);
    buffer_append_text(api->out, document);
    return 0;
}

enum status admin_openapi_write(const struct admin_routes *routes,
                                const struct application *app,
                                bool for_application, struct buffer *out,
                                struct diag *diag)
{
    struct api api = {.routes = routes,
                      .app = app,
                      .for_application = for_application,
                      .out = out};
    enum status status;

    result_write(&(struct result){.out = &api.json, .arg = &api},
                 &(struct result_type){.members = api_members}, app->script);
    status = tool_run(build, &api, diag);
    buffer_free(&api.scratch);
    buffer_free(&api.json);
    map_free(&api.named);
    buffer_free(&api.shapes);
    arena_free(&api.arena);
    return status;
}

static void run(const struct op_context *context,
                struct admin_request **requests, size_t count)
{
    struct admin_request *request = requests[0];
    struct diag diag;

    (void)count;
    if (admin_openapi_write(request->routes, context->app,
                            op_flag(&request->call, "application"),
                            &request->response, &diag) == STATUS_OK)
        request->code = 200;
    else
        admin_problem(request, 500, "%s", diag.message);
}

static const struct op_param params[] = {
    {.name = "application", .type = OP_FLAG, .doc = "omit the operator routes"},
    {.name = NULL},
};

static void document_member(struct result *r, const void *value)
{
    (void)value, (void)result_member(r, "", "object", false);
}

static const struct op op = {
    .result = &(const struct result_type){.size = 1,
                                          .members = document_member,
                                          .bare = true},
    .name = "openapi",
    .doc = "Describe this API",
    .params = params};

const struct admin_route admin_openapi_routes[] = {
    {.method = "GET",
     .path = "/openapi.json",
     .scope = ADMIN_READ,
     .op = &op,
     .task = {run, ADMIN_LANE_SCRIPTS, false}},
    {.path = NULL},
};
