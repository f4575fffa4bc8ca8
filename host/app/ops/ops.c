#include "app/ops/ops.h"

#include "model/event_correction.h"
#include "store/topic/event_page.h"

#include <assert.h>

void op_begin(struct op_call *call, const struct op *op)
{
    assert(op != NULL);
    *call = (struct op_call){.op = op};
}

static void add_declarations(struct op_call *call, const struct script *script)
{
    size_t count = 0;
    const struct declaration *list = script_declarations(script, &count);
    size_t size = (count + 1) * sizeof(void *);
    const char **names = arena_alloc_zero(&call->arena, size);
    const char **types = arena_alloc_zero(&call->arena, size);
    const char *const **sources = arena_alloc_zero(&call->arena, size);
    const struct fingerprint **prints = arena_alloc_zero(&call->arena, size);
    bool *applies_all = arena_alloc_zero(&call->arena, count + 1);
    bool *rebuilds = arena_alloc_zero(&call->arena, count + 1);
    struct event_filter *filters = arena_alloc_zero(
        &call->arena, (count + 1) * sizeof(*filters));

    for (size_t i = 0; i < count; i++) {
        names[i] = list[i].name;
        types[i] = declaration_consumer_type(&list[i]);
        sources[i] = list[i].sources;
        applies_all[i] = list[i].applies_all;
        rebuilds[i] = list[i].rebuild_on_change;
        if (declaration_of_store(&list[i]) != NULL)
            filters[i] = declaration_filter(declaration_of_store(&list[i]));
        if (declaration_is_projection(&list[i]))
            prints[i] = &list[i].fingerprint;
    }
    call->env.declared = names;
    call->env.types = types;
    call->env.sources = sources;
    call->env.fingerprints = prints;
    call->env.applies_all = applies_all;
    call->env.rebuilds = rebuilds;
    call->env.store_filters = filters;
    call->env.corrections = event_correction_digests(
        script_event_types(script));
}

enum status op_run(struct op_call *call, const struct op_context *context,
                   struct diag *diag)
{
    const struct application *app = context->app;
    enum status status;

    assert(app->script != NULL || (call->op->needs & OP_SCRIPTS) == 0);
    call->context = *context;
    call->env = (struct operate_env){
        .db = app->db,
        .names = &app->settings->names,
        .clock = &app->clock,
        .notify = app->settings->notify,
        .stop = context->stop,
        .selection.dry_run = op_flag(call, "dry_run"),
    };
    if (app->script != NULL)
        add_declarations(call, app->script);
    buffer_clear(&call->json);
    buffer_clear(&call->items);
    status = call->op->run(call, diag);
    if (status == STATUS_OK && call->op->result != NULL && call->json.len == 0)
        op_write(call, call->data);
    return status;
}

void op_write(struct op_call *call, const void *value)
{
    buffer_clear(&call->json);
    result_write(&(struct result){.out = &call->json,
                                  .context = call,
                                  .details = call->details},
                 call->op->result, value);
    buffer_free(&call->items);
}

void op_items(struct result *r, const char *key, const struct result_type *type)
{
    const struct op_call *call = r->context;

    result_added(r, key, type,
                 call != NULL ? buffer_text(&call->items) : TEXT_NONE);
}

void op_end(struct op_call *call)
{
    buffer_free(&call->items);
    buffer_free(&call->json);
    buffer_free(&call->reported);
    map_free(&call->selected);
    arena_free(&call->adopted);
    arena_free(&call->arena);
}

void op_note(struct op_notes *notes, const char *format, ...)
{
    struct buffer text = BUFFER_EMPTY;
    va_list args;

    va_start(args, format);
    buffer_vprintf(&text, format, args);
    va_end(args);
    notes->items = arena_grow(notes->arena, notes->items, notes->count,
                              sizeof(*notes->items));
    notes->items[notes->count++] = arena_copy(notes->arena, buffer_text(&text));
    buffer_free(&text);
}
