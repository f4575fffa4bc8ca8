#include "admin/openapi_application.h"

#include "admin/shape.h"
#include "base/json.h"

/* --- fields --------------------------------------------------------------- */

static void write_field(struct buffer *out,
                        const struct declaration_field *field);

static void write_record(struct buffer *out,
                         const struct declaration_field *fields, size_t count,
                         bool extra_fields)
{
    bool first = true;

    buffer_append_string(out, "{\"type\":\"object\",\"properties\":{");
    for (size_t i = 0; i < count; i++) {
        json_write_key(out, &first, fields[i].name);
        write_field(out, &fields[i]);
    }
    buffer_append_string(out, "},\"required\":[");
    first = true;
    for (size_t i = 0; i < count; i++) {
        if (fields[i].optional)
            continue;
        buffer_append_string(out, first ? "" : ",");
        json_write_string(out, text_of(fields[i].name));
        first = false;
    }
    buffer_printf(out, "],\"additionalProperties\":%s}",
                  extra_fields ? "true" : "false");
}

/* A decimal is a string, because clients would round a JSON number. */
static void write_decimal(struct buffer *out,
                          const struct declaration_field *field)
{
    int whole = field->precision - field->scale;

    buffer_append_string(
        out,
        "{\"type\":\"string\",\"format\":\"decimal\",\"pattern\":\"^[-+]?");
    if (whole > 0)
        buffer_printf(out, "0*[0-9]{1,%d}", whole);
    else
        buffer_append_string(out, "0+");
    if (field->scale > 0)
        buffer_printf(out, "(\\\\.[0-9]{1,%d}0*)?$\"}", field->scale);
    else
        buffer_append_string(out, "(\\\\.0+)?$\"}");
}

static void write_type(struct buffer *out,
                       const struct declaration_field *field)
{
    /* clang-format off */
    static const char *const simple[] = {
        [FIELD_INTEGER] = ADMIN_JSON({"type": "integer", "format": "int64"}),
        [FIELD_DOUBLE] = ADMIN_JSON({"type": "number", "format": "double"}),
        [FIELD_BOOLEAN] = ADMIN_JSON({"type": "boolean"}),
        [FIELD_DATE] = ADMIN_JSON({"type": "string", "format": "date"}),
        [FIELD_TIME] = ADMIN_JSON({"type": "string", "pattern":
            "^([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9]([.][0-9]{1,9})?$"}),
        [FIELD_TIMESTAMP] =
            ADMIN_JSON({"type": "string", "format": "date-time"}),
        [FIELD_UUID] = ADMIN_JSON({"type": "string", "format": "uuid"}),
        [FIELD_BYTES] =
            ADMIN_JSON({"type": "string", "contentEncoding": "base64"}),
    };
    /* clang-format on */

    switch (field->type) {
    case FIELD_TEXT:
        buffer_append_string(out, "{\"type\":\"string\"");
        if (field->max > 0)
            buffer_printf(out, ",\"maxLength\":%d", field->max);
        buffer_append_char(out, '}');
        break;
    case FIELD_DECIMAL:
        write_decimal(out, field);
        break;
    case FIELD_ENUM:
        buffer_append_string(out, "{\"type\":\"string\",\"enum\":[");
        for (size_t i = 0; field->values[i] != NULL; i++) {
            buffer_append_string(out, i > 0 ? "," : "");
            json_write_string(out, text_of(field->values[i]));
        }
        buffer_append_string(out, "]}");
        break;
    case FIELD_LIST:
    case FIELD_SET:
        buffer_printf(out, "{\"type\":\"array\",%s\"items\":",
                      field->type == FIELD_SET ? "\"uniqueItems\":true," : "");
        write_field(out, field->inner);
        buffer_append_char(out, '}');
        break;
    case FIELD_RECORD:
        write_record(out, field->inner, field->ninner, field->extra_fields);
        break;
    default:
        buffer_append_string(out, simple[field->type]);
    }
}

static void write_field(struct buffer *out,
                        const struct declaration_field *field)
{
    buffer_append_string(out, field->optional ? "{\"anyOf\":[" : "");
    write_type(out, field);
    buffer_append_string(out, field->optional ? ",{\"type\":\"null\"}]}" : "");
}

/* --- commands and projections --------------------------------------------- */

static const struct admin_route *
route_of(const struct openapi_document *document, const char *op)
{
    const struct admin_route *route = document->routes->items;

    while (route->op == NULL || strcmp(route->op->name, op) != 0)
        route++;
    return route;
}

static const char *segment(struct openapi_document *document, struct text name)
{
    struct buffer escaped = BUFFER_EMPTY;
    const char *copy;

    admin_escape(&escaped, name);
    copy = arena_string(&document->arena, buffer_text(&escaped));
    buffer_free(&escaped);
    return copy;
}

static void add_command(struct openapi_document *document,
                        const struct declaration *aggregate, size_t index)
{
    const char *name = arena_string(&document->arena,
                                    aggregate->commands[index]);
    const struct declaration_field *args = &aggregate->arguments[index];
    struct openapi_operation operation = {
        .route = route_of(document, "commands.run"),
        .path = openapi_format(document, "/v1/commands/%s/{id}/%s",
                               segment(document, text_of(aggregate->name)),
                               segment(document, text_of(name))),
        .id = openapi_format(document, "commands.%s.%s", aggregate->name, name),
        .summary = openapi_format(document, "Run the command %s of %s", name,
                                  aggregate->name),
    };

    if (aggregate->by_tags)
        operation = (struct openapi_operation){
            .route = route_of(document, "decisions.run"),
            .path = openapi_format(document, "/v1/decisions/%s",
                                   segment(document, text_of(aggregate->name))),
            .id = openapi_format(document, "decisions.%s.run", aggregate->name),
            .summary = openapi_format(document, "Run the decision %s",
                                      aggregate->name),
        };
    if (args->name != NULL) {
        operation.body = openapi_begin_schema(
            document,
            openapi_format(document, "%s %s args", aggregate->name, name));
        write_record(&document->schemas, args->inner, args->ninner,
                     args->extra_fields);
    }
    openapi_add_path(document, &operation, 1);
}

static void add_read_models(struct openapi_document *document,
                            const struct declaration *d)
{
    const char *path = openapi_format(document, "/v1/read-models/%s",
                                      segment(document, text_of(d->name)));
    const char *state = "any";
    struct openapi_operation show = {
        .route = route_of(document, "read-models.show"),
        .path = openapi_format(document, "%s/{key}", path),
        .id = openapi_format(document, "read-models.%s.show", d->name),
        .summary = openapi_format(document, "Read one read model of %s",
                                  d->name),
    };
    struct openapi_operation list = {
        .route = route_of(document, "read-models.list"),
        .path = path,
        .id = openapi_format(document, "read-models.%s.list", d->name),
        .summary = openapi_format(document, "List the read models of %s",
                                  d->name),
    };

    /* A state may have members besides the declared fields. */
    if (d->nfields > 0) {
        state = openapi_begin_schema(
            document, openapi_format(document, "%s state", d->name));
        write_record(&document->schemas, d->fields, d->nfields, true);
    }
    show.result = openapi_begin_schema(
        document, openapi_format(document, "%s read model", d->name));
    admin_shape_write(
        &document->schemas,
        openapi_format(
            document,
            "{\"key\":\"string\",\"state\":\"%s\",\"position\":\"integer\"}",
            state));
    list.result = openapi_begin_schema(
        document, openapi_format(document, "%s page", d->name));
    admin_shape_write(
        &document->schemas,
        openapi_format(document,
                       "{\"read_models\":[\"%s\"],\"cursor\":\"string|null\"}",
                       show.result));
    openapi_add_path(document, &show, 1);
    openapi_add_path(document, &list, 1);
}

static void add_projection(struct openapi_document *document,
                           const struct declaration *d)
{
    const struct openapi_operation wait = {
        .route = route_of(document, "projections.wait"),
        .path = openapi_format(document, "/v1/projections/%s/wait",
                               segment(document, text_of(d->name))),
        .id = openapi_format(document, "projections.%s.wait", d->name),
        .summary = openapi_format(
            document, "Wait until %s has applied a position", d->name),
    };

    if (d->kind == DECLARATION_PROJECTION)
        add_read_models(document, d);
    openapi_add_path(document, &wait, 1);
}

/* --- events --------------------------------------------------------------- */

/* The body of a write route: the members that depend on the topic, and the
 * alternatives of its schema. */
struct writer {
    const char *name;
    const char *members, *required;
    struct buffer forms;
};

/* clang-format off */
#define NAME ADMIN_JSON({"type": "string", "minLength": 1, "maxLength": 255})
#define STREAM_MEMBERS                                                         \
    "\"aggregate_type\":" NAME ",\"aggregate_id\":" NAME ","                   \
    ADMIN_JSON("expected": {"anyOf": [                                         \
        {"type": "integer", "format": "int64", "minimum": 0},                  \
        {"type": "string", "enum": ["any", "none"]}]})
#define EMIT_MEMBERS "\"key\":" NAME ",\"unique\":" NAME "," ADMIN_JSON(       \
    "after": {"type": ["string", "number"]},                                   \
    "at": {"type": "string", "format": "date-time"},                           \
    "replace": {"type": "boolean"}, "priority": {"type": "integer"})
#define COMMON_MEMBERS ADMIN_JSON(                                             \
    "metadata": {"type": "object", "additionalProperties": true},              \
    "id": {"type": "string"},                                                  \
    "occurred_at": {"type": "string", "format": "date-time"})
#define REVISION ADMIN_JSON("revision": {"type": "integer", "minimum": 0})
/* clang-format on */

static void add_alternative(struct buffer *forms, const char *schema)
{
    buffer_printf(forms, "%s{\"$ref\":\"" ADMIN_SCHEMAS "%s\"}",
                  forms->len > 0 ? "," : "", schema);
}

/* `members` describes the type, the payload and any revision. */
static void add_form(struct openapi_document *document, struct writer *writer,
                     const char *name, const char *members, bool needs_revision)
{
    add_alternative(
        &writer->forms,
        openapi_begin_schema(
            document, openapi_format(document, "%s %s", writer->name, name)));
    buffer_printf(&document->schemas,
                  "{\"type\":\"object\",\"additionalProperties\":false,"
                  "\"required\":[%s\"type\",\"payload\"%s],"
                  "\"properties\":{%s,%s," COMMON_MEMBERS "}}",
                  writer->required, needs_revision ? ",\"revision\"" : "",
                  writer->members, members);
}

static void add_event_type(struct openapi_document *document,
                           const struct event_type *type, struct writer *append,
                           struct writer *emit, struct buffer *stored)
{
    struct buffer *out = &document->schemas, members = BUFFER_EMPTY;
    const char *payload = openapi_begin_schema(
        document, openapi_format(document, "%s payload", type->name));

    if (type->has_fields)
        write_record(out, type->fields, type->nfields, type->extra_fields);
    else
        buffer_append_string(out, "{}");
    buffer_append_string(&members, "\"type\":{\"type\":\"string\",\"const\":");
    json_write_string(&members, text_of(type->name));
    buffer_printf(&members, "},\"payload\":{\"$ref\":\"" ADMIN_SCHEMAS "%s\"}",
                  payload);
    add_form(document, emit, type->name, members.data, false);
    if (type->layout == NULL) {
        add_form(document, append, type->name, members.data, false);
        add_alternative(
            stored,
            openapi_begin_schema(
                document, openapi_format(document, "%s event", type->name)));
        buffer_printf(out,
                      "{\"type\":\"object\",\"required\":[\"type\","
                      "\"revision\",\"payload\"],"
                      "\"properties\":{%s,\"revision\":{\"type\":\"integer\","
                      "\"const\":%d}}}",
                      members.data, type->revision);
    }
    buffer_free(&members);
}

/* Appends the types that these declarations handle without declaring them. */
static void list_handled(struct buffer *out, struct map *seen,
                         const struct event_types *types,
                         const struct declaration *list, size_t count)
{
    for (size_t i = 0; i < count; i++)
        for (size_t k = 0; k < list[i].ntypes; k++) {
            struct text name = list[i].types[k];
            bool added = false;

            if (event_types_find(types, name) == NULL &&
                !text_equal(name, DECLARATION_ANY_TYPE))
                map_put(seen, name, 0, &added);
            if (!added)
                continue;
            buffer_append_string(out, out->len > 0 ? "," : "");
            json_write_string(out, name);
        }
}

/* A type checker accepts an event if any alternative fits. An alternative for
 * all types would therefore hide a misspelt type or payload, so it requires a
 * revision once the application declares event types. */
static void finish_writer(struct openapi_document *document,
                          struct writer *writer, const char *schema,
                          const struct buffer *handled, bool declares)
{
    if (declares && handled->len > 0)
        add_form(
            document, writer, "undeclared",
            openapi_format(
                document,
                "\"type\":{\"type\":\"string\",\"enum\":[%s]},\"payload\":{}",
                handled->data),
            false);
    add_form(document, writer, "any",
             "\"type\":" NAME ",\"payload\":{}," REVISION, declares);
    buffer_printf(&document->schemas, ",\n\"%s\":{\"anyOf\":[%s]}", schema,
                  writer->forms.data);
    buffer_free(&writer->forms);
}

static void add_events(struct openapi_document *document,
                       const struct script *script)
{
    const struct event_types *types = script_event_types(script);
    struct writer append = {.name = "append",
                            .members = STREAM_MEMBERS,
                            .required = "\"aggregate_type\",\"aggregate_id\","};
    struct writer emit = {
        .name = "emit", .members = EMIT_MEMBERS, .required = ""};
    struct buffer stored = BUFFER_EMPTY, handled = BUFFER_EMPTY;
    struct map seen = MAP_EMPTY;
    size_t count;
    const struct declaration *list = script_aggregates(script, &count);

    list_handled(&handled, &seen, types, list, count);
    list = script_declarations(script, &count);
    list_handled(&handled, &seen, types, list, count);
    for (size_t i = 0; i < types->count; i++)
        add_event_type(document, &types->items[i], &append, &emit, &stored);
    finish_writer(document, &append, "NewEvent", &handled, types->count > 0);
    finish_writer(document, &emit, "NewCapturedEvent", &handled,
                  types->count > 0);
    if (stored.len > 0)
        buffer_printf(&document->schemas,
                      ",\n\"DeclaredEvent\":{\"anyOf\":[%s]}", stored.data);
    map_free(&seen);
    buffer_free(&handled);
    buffer_free(&stored);
}

void openapi_application_add(struct openapi_document *document,
                             const struct script *script)
{
    size_t count;
    const struct declaration *list = script_aggregates(script, &count);

    openapi_reserve(document, "NewEvent");
    openapi_reserve(document, "NewCapturedEvent");
    openapi_reserve(document, "DeclaredEvent");
    for (size_t i = 0; i < count; i++)
        for (size_t k = 0; k < list[i].ncommands; k++)
            add_command(document, &list[i], k);
    list = script_declarations(script, &count);
    for (size_t i = 0; i < count; i++)
        if (declaration_is_projection(&list[i]))
            add_projection(document, &list[i]);
    add_events(document, script);
}
