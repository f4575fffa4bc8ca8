/* Operations that describe the live scripts and their declarations. */
#include "app/ops/ops.h"
#include "app/ops/read/read_progress.h"
#include "base/telemetry/metrics.h"
#include "model/saga/saga_steps.h"
#include "script/vm/source_bundle.h"

/* One declaration of any kind. */
struct listed {
    const char *name, *kind, *file;
    int line;
    const struct declaration *d; /* if it has handlers */
    bool consumes, decides;
    const struct publisher *publisher;
    const char *address, *target;
    const char *saga, *step; /* of a call */
};

static void field_members(struct result *r, const void *value)
{
    const struct declaration_field *field = value;

    result_string(r, "name", field->name);
    result_string(r, "type", declaration_field_word(field->type));
}

static void step_members(struct result *r, const void *value)
{
    const struct saga_step_rule *step = value;

    result_text(r, "name", step->name);
    result_text(r, "aggregate?", step->forward.aggregate);
    result_text(r, "publisher?",
                step->forward.aggregate.data == NULL ? step->forward.to
                                                     : TEXT_NONE);
    result_text(r, "call?", step->forward.listener);
    result_text(r, "command", step->forward.command);
    result_bool(r, "pivot", step->pivot);
    if (!result_if(r, step->compensated))
        return;
    result_text(r, "compensation?", step->back.command);
    result_text(r, "compensation_aggregate?", step->back.aggregate);
    result_text(r, "compensation_publisher?",
                step->back.aggregate.data == NULL ? step->back.to : TEXT_NONE);
    result_text(r, "compensation_call?", step->back.listener);
}

static void declaration_members(struct result *r, const void *value)
{
    static const struct declaration none;
    const struct listed *item = value;
    const struct declaration *d = item->d != NULL ? item->d : &none;
    /* Only the scheme is shown, because a URL may contain a secret. */
    const struct text scheme = {
        item->address, item->address != NULL ? strcspn(item->address, ":") : 0};

    result_string(r, "name", item->name);
    result_string(r, "kind", item->kind);
    result_string(r, "file", item->file);
    result_integer(r, "line", item->line);
    result_string(r, "source?", item->consumes ? d->source : NULL);
    if (result_if(r, item->consumes && d->nsources > 1))
        result_words(r, "sources?", d->sources, d->nsources);
    if (result_if(r, item->consumes && d->topic))
        result_bool(r, "topic?", true);
    result_string(r, "publisher?",
                  item->publisher != NULL ? item->publisher->name : NULL);
    if (result_if(r, item->d != NULL))
        result_texts(r, "types?", d->types, d->ntypes);
    if (result_if(r, item->decides))
        result_texts(r, "commands?", d->commands, d->ncommands);
    if (result_if(r, d->ninternal > 0))
        result_texts(r, "internal?", d->internal, d->ninternal);
    result_text(r, "transport?", scheme);
    result_string(r, "target?", item->target);
    result_string(r, "saga?", item->saga);
    result_string(r, "step?", item->step);
    if (!result_if(r, item->consumes))
        return;
    result_list(r, "fields?", RESULT_OF(*d->fields, field_members), d->fields,
                d->nfields);
    result_list(r, "steps?", RESULT_OF(*d->steps, step_members), d->steps,
                d->nsteps);
}

static const struct result_type declaration_type = RESULT(
    "Declaration", struct listed, declaration_members);

static void add(struct op_call *call, const struct listed *item)
{
    result_add(&call->items, &declaration_type, item);
}

static void add_handlers(struct op_call *call, const struct script *script)
{
    const struct event_types *types = script_event_types(script);
    size_t count;
    const struct declaration *d = script_aggregates(script, &count);

    for (; count-- > 0; d++)
        add(call,
            &(struct listed){d->name, d->by_tags ? "decision" : "aggregate",
                             d->file, d->line, d, .decides = true,
                             .target = TOPIC_EVENT_STORE});
    for (d = script_declarations(script, &count); count-- > 0; d++)
        add(call, &(struct listed){d->name, declaration_kind_word(d->kind),
                                   d->file, d->line, d, .consumes = true,
                                   .publisher = d->publisher});
    for (d = types->listeners, count = types->nlisteners; count-- > 0; d++)
        if (d->delivery.saga != NULL)
            add(call, &(struct listed){d->name, "call", d->file, d->line,
                                       .saga = d->delivery.saga,
                                       .step = d->delivery.step});
        else
            add(call, &(struct listed){d->name,
                                       d->delivery.mode == DELIVERY_SYNC
                                           ? "sync_listener"
                                           : "deferred_listener",
                                       d->file, d->line, .d = d});
}

static void add_endpoints(struct op_call *call, const struct script *script)
{
    const struct publishers *publishers = script_publishers(script);
    const struct inbox_declarations *inboxes = script_inboxes(script);

    for (size_t i = 0; i < publishers->count; i++) {
        const struct publisher *p = &publishers->items[i];

        add(call,
            &(struct listed){p->name, "publisher", p->file, p->line,
                             .address = p->to != NULL ? p->to : "function"});
    }
    for (size_t i = 0; i < publishers->noutboxes; i++) {
        const struct foreign_outbox *o = &publishers->outboxes[i];

        add(call, &(struct listed){o->name, "outbox", o->file, o->line,
                                   .publisher = o->publisher});
    }
    for (size_t i = 0; i < script_sources(script)->count; i++) {
        const struct source_declaration *s = &script_sources(script)->items[i];
        const char *layout = s->text[SOURCE_LAYOUT];

        add(call, &(struct listed){
                      s->text[SOURCE_NAME], "source", s->text[SOURCE_FILE],
                      s->line, .address = layout != NULL ? layout : "table"});
    }
    for (size_t i = 0; i < script_queries(script)->count; i++) {
        const struct query_declaration *q = &script_queries(script)->items[i];

        add(call, &(struct listed){q->name, "query", q->file, .line = q->line});
    }
    for (size_t i = 0; i < inboxes->count; i++) {
        const struct inbox_declaration *in = &inboxes->items[i];

        add(call, &(struct listed){in->name, "inbox", in->file, in->line,
                                   .address = in->from,
                                   .target = in->aggregate != NULL
                                                 ? TOPIC_EVENT_STORE
                                                 : TOPIC_EVENT_CAPTURE});
    }
}

/* An event type that has a subject, and the member that holds it. */
static void personal_members(struct result *r, const void *value)
{
    const struct event_type *type = value;
    const struct event_personal *personal = type->personal;

    result_string(r, "type", type->name);
    result_text(r, "tag", personal != NULL ? personal->subject : TEXT_NONE);
    result_text(r, "member|null",
                personal != NULL ? personal->member : TEXT_NONE);
}

static void list_members(struct result *r, const void *value)
{
    const struct event_types *types = value;
    const struct result_type personal = RESULT(NULL, struct event_type,
                                               personal_members);
    struct buffer items = BUFFER_EMPTY;

    for (size_t i = 0; i < types->count; i++)
        if (types->items[i].personal != NULL &&
            types->items[i].personal->subject.data != NULL)
            result_add(&items, &personal, &types->items[i]);
    op_items(r, "declarations", &declaration_type);
    result_added(r, "personal", &personal, buffer_text(&items));
    buffer_free(&items);
}

static enum status run_list(struct op_call *call, struct diag *diag)
{
    (void)diag;
    add_handlers(call, call->context.app->script);
    add_endpoints(call, call->context.app->script);
    call->data = script_event_types(call->context.app->script);
    return STATUS_OK;
}

static void source_member(struct result *r, const void *value)
{
    result_text(r, "source", *(const struct text *)value);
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
    op_write(call, &source);
    source_set_free(set);
    if (call->missing)
        return diag_set(diag, STATUS_FAILED,
                        "the live scripts have no file '%.255s'",
                        op_text(call, "file"));
    return STATUS_OK;
}

struct positions {
    int64_t *items;
    size_t count;
};

static void checkpoints_member(struct result *r, const void *value)
{
    const struct positions *all = value;

    result_integers(r, "checkpoints", all->items, all->count);
}

static enum status run_checkpoints(struct op_call *call, struct diag *diag)
{
    struct application *app = call->context.app;
    const char *name = op_text(call, "consumer");
    struct positions *all = op_data(call, sizeof(*all));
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
    all->count = (size_t)app->settings->partitions;
    all->items = arena_alloc(&call->arena, all->count * sizeof(int64_t));
    for (size_t p = 0; p < all->count; p++)
        all->items[p] = progress.partitions[p].checkpoint;
    return STATUS_OK;
}

struct connection {
    const char *source, *target; /* `target` is KIND:NAME */
    int64_t count;
};

static void connection_members(struct result *r, const void *value)
{
    const struct connection *c = value;
    const char *target = c->target != NULL ? c->target : ":";
    const size_t len = strcspn(target, ":");

    result_string(r, "consumer", c->source);
    result_text(r, "kind", (struct text){target, len});
    result_string(r, "target", target + len + 1);
    result_integer(r, "count", c->count);
}

static const struct result_type connection_type = RESULT(
    NULL, struct connection, connection_members);

static void add_connection(void *items, const char *source, const char *target,
                           int64_t count)
{
    result_add(items, &connection_type,
               &(struct connection){source, target, count});
}

static void connections_member(struct result *r, const void *value)
{
    (void)value;
    op_items(r, "connections", &connection_type);
}

static enum status run_connections(struct op_call *call, struct diag *diag)
{
    (void)diag;
    metrics_each(call->context.app->telemetry.metrics, METRIC_HANDLER_EFFECTS,
                 add_connection, &call->items);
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
     .run = run_list,
     .result = RESULT_OF(struct event_types, list_members)},
    {.name = "connections.list",
     .doc = "Count the effects of handlers by target since the host started",
     .params = op_no_params,
     .run = run_connections,
     .result = RESULT_OF(char, connections_member)},
    {.name = "scripts.source",
     .doc = "Show the text of a live script",
     .params = source_params,
     .needs = OP_SCRIPTS,
     .run = run_source,
     .result = RESULT_OF(struct text, source_member)},
    {.name = "consumers.checkpoints",
     .doc = "List the saved checkpoints of a consumer, by partition",
     .path = "/v1/consumers/{consumer}/checkpoints",
     .params = consumer_params,
     .needs = OP_SCRIPTS,
     .run = run_checkpoints,
     .result = RESULT_OF(struct positions, checkpoints_member)},
    {.name = NULL},
};
