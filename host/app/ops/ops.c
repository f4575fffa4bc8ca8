#include "app/ops/ops.h"

#include "app/ops/letters/op_dead_letter_export.h"
#include "app/ops/letters/op_dead_letter_groups.h"
#include "app/ops/letters/op_dead_letters.h"
#include "app/ops/operate/op_close.h"
#include "app/ops/operate/op_consumers.h"
#include "app/ops/operate/op_deadlines.h"
#include "app/ops/operate/op_sagas.h"
#include "app/ops/operate/op_scripts.h"
#include "app/ops/operate/op_topics.h"
#include "app/ops/read/op_aggregates.h"
#include "app/ops/read/op_declarations.h"
#include "app/ops/read/op_event_search.h"
#include "app/ops/read/op_events.h"
#include "app/ops/read/op_history.h"
#include "app/ops/read/op_read_models.h"
#include "app/ops/read/op_tags.h"
#include "app/ops/replay/op_diff.h"
#include "feature/archive/op_archive.h"
#include "feature/erasure/op_forget.h"
#include "feature/inbox/op_inbox.h"
#include "feature/jobs/op_job_requests.h"
#include "feature/jobs/op_jobs.h"
#include "feature/jobs/op_schedules.h"
#include "feature/outbox/op_outbox.h"

#include <assert.h>

/* Each list ends with a NULL name. */
/* clang-format off */
static const struct op *const subjects[] = {
    op_consumers,
    op_dead_letters,
    op_deadlines,
    op_declarations,
    op_diff,
    op_event_search,
    op_events,
    op_dead_letter_export,
    op_dead_letter_groups,
    op_forget,
    op_jobs,
    op_job_requests,
    op_schedules,
    op_outbox,
    op_inbox,
    op_read_models,
    op_history,
    op_aggregates,
    op_archive,
    op_close,
    op_sagas,
    op_scripts,
    op_tags,
    op_topics,
    NULL,
};
/* clang-format on */

const struct op *op_at(size_t index)
{
    for (size_t i = 0; subjects[i] != NULL; i++)
        for (const struct op *op = subjects[i]; op->name != NULL; op++)
            if (index-- == 0)
                return op;
    return NULL;
}

const struct op *op_find(const char *name)
{
    for (size_t i = 0; subjects[i] != NULL; i++)
        for (const struct op *op = subjects[i]; op->name != NULL; op++)
            if (strcmp(op->name, name) == 0)
                return op;
    return NULL;
}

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
        .catalog = app->catalog,
        .names = &app->settings->names,
        .clock = &app->clock,
        .notify = app->settings->notify,
        .stop = context->stop,
        .selection.dry_run = op_flag(call, "dry_run"),
    };
    if (app->script != NULL)
        add_declarations(call, app->script);
    buffer_clear(&call->json);
    status = call->op->run(call, diag);
    if (status == STATUS_OK && call->op->result != NULL)
        result_write(&(struct result){.out = &call->json,
                                      .context = call,
                                      .details = call->details},
                     call->op->result, call->data);
    return status;
}

void op_end(struct op_call *call)
{
    buffer_free(&call->json);
    buffer_free(&call->reported);
    map_free(&call->selected);
    arena_free(&call->adopted);
    arena_free(&call->arena);
}
