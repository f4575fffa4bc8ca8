#include "app/ops/read/op_declarations.h"

#include "app/ops/read/read_progress.h"
#include "base/json.h"
#include "base/json_member.h"
#include "base/telemetry/metrics.h"
#include "model/saga/saga_steps.h"
#include "script/vm/source_bundle.h"

#include <inttypes.h>

/* Opens the next object of an array. */
static void open_item(struct buffer *out, const char *name)
{
    buffer_append_string(out, out->data[out->len - 1] == '[' ? "{\"name\":"
                                                             : ",{\"name\":");
    json_write_string(out, text_of(name));
}

static void open_declaration(struct buffer *out, const char *kind,
                             const char *name, const char *file, int line)
{
    bool first = false;

    open_item(out, name);
    json_member_string(out, &first, "kind", kind);
    json_member_string(out, &first, "file", file);
    json_member_int64(out, &first, "line", line);
}

static void write_texts(struct buffer *out, const char *key,
                        const struct text *texts, size_t count)
{
    buffer_printf(out, ",\"%s\":[", key);
    for (size_t i = 0; i < count; i++) {
        buffer_append_string(out, i > 0 ? "," : "");
        json_write_string(out, texts[i]);
    }
    buffer_append_char(out, ']');
}

static void write_consumer(struct op_call *call, const struct declaration *d)
{
    struct buffer *out = &call->json;
    bool first = false;

    open_declaration(out, declaration_kind_word(d->kind), d->name, d->file,
                     d->line);
    json_member_string(out, &first, "source", d->source);
    declaration_write_sources(d, out);
    if (d->topic)
        json_member_bool(out, &first, "topic", true);
    if (d->publisher != NULL)
        json_member_string(out, &first, "publisher", d->publisher->name);
    write_texts(out, "types", d->types, d->ntypes);
    buffer_append_string(out, ",\"fields\":[");
    for (size_t i = 0; i < d->nfields; i++) {
        open_item(out, d->fields[i].name);
        json_member_string(out, &first, "type",
                           declaration_field_word(d->fields[i].type));
        buffer_append_char(out, '}');
    }
    buffer_append_string(out, "],\"steps\":[");
    for (size_t i = 0; i < d->nsteps; i++) {
        const struct saga_step_rule *step = &d->steps[i];

        open_item(out, arena_string(&call->arena, step->name));
        if (step->forward.aggregate.data != NULL)
            json_member_text(out, &first, "aggregate", step->forward.aggregate);
        else
            json_member_text(out, &first, "publisher", step->forward.to);
        json_member_text(out, &first, "command", step->forward.command);
        json_member_bool(out, &first, "pivot", step->pivot);
        if (step->compensated) {
            json_member_text(out, &first, "compensation", step->back.command);
            if (step->back.aggregate.data != NULL)
                json_member_text(out, &first, "compensation_aggregate",
                                 step->back.aggregate);
            else
                json_member_text(out, &first, "compensation_publisher",
                                 step->back.to);
        }
        buffer_append_char(out, '}');
    }
    buffer_append_string(out, "]}");
}

static void write_typed_listeners(struct buffer *out,
                                  const struct event_types *types)
{
    for (size_t i = 0; i < types->nlisteners; i++) {
        const struct declaration *d = &types->listeners[i];

        open_declaration(out,
                         d->delivery.mode == DELIVERY_SYNC
                             ? "sync_listener"
                             : "deferred_listener",
                         d->name, d->file, d->line);
        write_texts(out, "types", d->types, d->ntypes);
        buffer_append_char(out, '}');
    }
}

/* Writes only the scheme of the address, because a URL may contain a secret. */
static void write_transport(struct buffer *out, const char *address)
{
    bool first = false;

    json_member_text(out, &first, "transport",
                     (struct text){address, strcspn(address, ":")});
}

static void write_endpoints(struct buffer *out, const struct script *script)
{
    const struct publishers *publishers = script_publishers(script);
    const struct inbox_declarations *inboxes = script_inboxes(script);
    bool first = false;

    for (size_t i = 0; i < publishers->count; i++) {
        const struct publisher *p = &publishers->items[i];

        open_declaration(out, "publisher", p->name, p->file, p->line);
        write_transport(out, p->to != NULL ? p->to : "function");
        buffer_append_char(out, '}');
    }
    for (size_t i = 0; i < publishers->noutboxes; i++) {
        const struct foreign_outbox *o = &publishers->outboxes[i];

        open_declaration(out, "outbox", o->name, o->file, o->line);
        json_member_string(out, &first, "publisher", o->publisher->name);
        buffer_append_char(out, '}');
    }
    for (size_t i = 0; i < script_sources(script)->count; i++) {
        const struct source_declaration *s = &script_sources(script)->items[i];

        open_declaration(out, "source", s->text[SOURCE_NAME],
                         s->text[SOURCE_FILE], s->line);
        json_member_string(
            out, &first, "transport",
            s->text[SOURCE_LAYOUT] != NULL ? s->text[SOURCE_LAYOUT] : "table");
        buffer_append_char(out, '}');
    }
    for (size_t i = 0; i < inboxes->count; i++) {
        const struct inbox_declaration *in = &inboxes->items[i];

        open_declaration(out, "inbox", in->name, in->file, in->line);
        write_transport(out, in->from);
        json_member_string(out, &first, "target",
                           in->aggregate != NULL ? TOPIC_EVENT_STORE
                                                 : TOPIC_EVENT_CAPTURE);
        buffer_append_char(out, '}');
    }
}

/* Lists the event types that have a subject, and the member that holds it. */
static void write_personal(struct buffer *out, const struct event_types *types)
{
    for (size_t i = 0; i < types->count; i++) {
        const struct event_personal *personal = types->items[i].personal;
        bool first = true;

        if (personal == NULL || personal->subject.data == NULL)
            continue;
        buffer_append_string(out, out->data[out->len - 1] == '[' ? "{" : ",{");
        json_member_string(out, &first, "type", types->items[i].name);
        json_member_text(out, &first, "tag", personal->subject);
        json_member_text(out, &first, "member", personal->member);
        buffer_append_char(out, '}');
    }
}

static enum status run_list(struct op_call *call, struct diag *diag)
{
    const struct script *script = call->context.app->script;
    struct buffer *out = &call->json;
    size_t count;
    const struct declaration *d = script_aggregates(script, &count);

    (void)diag;
    buffer_append_string(out, "{\"declarations\":[");
    for (size_t i = 0; i < count; i++) {
        open_declaration(out, d[i].by_tags ? "decision" : "aggregate",
                         d[i].name, d[i].file, d[i].line);
        write_texts(out, "types", d[i].types, d[i].ntypes);
        write_texts(out, "commands", d[i].commands, d[i].ncommands);
        buffer_append_string(out, ",\"target\":\"" TOPIC_EVENT_STORE "\"}");
    }
    d = script_declarations(script, &count);
    for (size_t i = 0; i < count; i++)
        write_consumer(call, &d[i]);
    write_typed_listeners(out, script_event_types(script));
    write_endpoints(out, script);
    buffer_append_string(out, "],\"personal\":[");
    write_personal(out, script_event_types(script));
    buffer_append_string(out, "]}");
    return STATUS_OK;
}

/* Returns a script's source from the loaded scripts, so that a requested name
 * never reaches the file system. */
static enum status run_source(struct op_call *call, struct diag *diag)
{
    struct buffer bundle = BUFFER_EMPTY;
    struct source_set *set;
    struct text source;
    enum status status;

    script_bundle(call->context.app->script, &bundle);
    status = source_bundle_read(buffer_text(&bundle), &set, diag);
    buffer_free(&bundle);
    if (status != STATUS_OK)
        return status;
    source = source_set_text(set, op_text(call, "file"));
    call->missing = source.data == NULL;
    if (!call->missing && !text_utf8_valid(source)) {
        char *ascii = (char *)arena_string(&call->arena, source);

        for (size_t i = 0; i < source.len; i++)
            if ((unsigned char)ascii[i] > 0x7f)
                ascii[i] = '?';
        source.data = ascii;
    }
    buffer_append_char(&call->json, '{');
    json_member_text(&call->json, &(bool){true}, "source", source);
    buffer_append_char(&call->json, '}');
    source_set_free(set);
    if (call->missing)
        return diag_set(diag, STATUS_FAILED,
                        "the live scripts have no file '%.255s'",
                        op_text(call, "file"));
    return STATUS_OK;
}

static enum status run_checkpoints(struct op_call *call, struct diag *diag)
{
    struct application *app = call->context.app;
    const char *name = op_text(call, "consumer");
    struct read_progress progress;
    size_t count, i = 0;
    const struct declaration *list = script_declarations(app->script, &count);
    enum status status;

    while (i < count && strcmp(list[i].name, name) != 0)
        i++;
    call->missing = i == count;
    if (call->missing)
        return diag_set(diag, STATUS_FAILED,
                        "no script declares a consumer '%.255s'", name);
    status = read_progress_load(&progress, app, &list[i], &call->arena, diag);
    if (status != STATUS_OK)
        return status;
    buffer_append_string(&call->json, "{\"checkpoints\":[");
    for (int p = 0; p < app->settings->partitions; p++)
        buffer_printf(&call->json, "%s%" PRId64, p > 0 ? "," : "",
                      progress.partitions[p].checkpoint);
    buffer_append_string(&call->json, "]}");
    return STATUS_OK;
}

/* `target` is KIND:NAME. */
static void write_connection(void *arg, const char *source, const char *target,
                             int64_t count)
{
    struct buffer *out = arg;
    size_t len = strcspn(target, ":");
    bool first = true;

    buffer_append_string(out, out->data[out->len - 1] == '[' ? "{" : ",{");
    json_member_string(out, &first, "consumer", source);
    json_member_text(out, &first, "kind", (struct text){target, len});
    json_member_string(out, &first, "target", target + len + 1);
    json_member_int64(out, &first, "count", count);
    buffer_append_char(out, '}');
}

static enum status run_connections(struct op_call *call, struct diag *diag)
{
    (void)diag;
    buffer_append_string(&call->json, "{\"connections\":[");
    metrics_each(call->context.app->telemetry.metrics, METRIC_HANDLER_EFFECTS,
                 write_connection, &call->json);
    buffer_append_string(&call->json, "]}");
    return STATUS_OK;
}

static const struct op_param source_params[] = {
    OP_PARAM_REQUIRED("file", "the name of a loaded file"),
    {.name = NULL},
};

static const struct op_param consumer_params[] = {
    OP_PARAM_REQUIRED("consumer", "the name of the consumer"),
    {.name = NULL},
};

const struct op op_declarations[] = {
    {.name = "declarations.list",
     .doc = "List the declarations of the live scripts",
     .params = op_no_params,
     .needs = OP_SCRIPTS,
     .run = run_list},
    {.name = "connections.list",
     .doc = "Count the effects of handlers by target since the host started",
     .params = op_no_params,
     .run = run_connections},
    {.name = "scripts.source",
     .doc = "Show the text of a live script",
     .params = source_params,
     .needs = OP_SCRIPTS,
     .run = run_source},
    {.name = "consumers.checkpoints",
     .doc = "List the saved checkpoints of a consumer, by partition",
     .path = "/v1/consumers/{consumer}/checkpoints",
     .params = consumer_params,
     .needs = OP_SCRIPTS,
     .run = run_checkpoints},
    {.name = NULL},
};
