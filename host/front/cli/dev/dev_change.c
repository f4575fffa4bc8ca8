#include "front/cli/dev/dev_change.h"

#include "app/ops/ops.h"
#include "base/json.h"
#include "front/features.h"

#include <stdlib.h>

static const char *mode_of(const struct dev_change *change)
{
    return change->app->settings->isolated ? "isolated" : "connected";
}

enum status dev_change_open(struct dev_change *change, struct application *app,
                            struct dev_screen *screen, struct diag *diag)
{
    const char *mode = NULL;
    enum status status;

    *change = (struct dev_change){.app = app, .screen = screen};
    change->list = script_declarations(app->script, &change->count);
    change->rebuilt = arena_alloc_zero(&change->arena, change->count + 1);
    change->state = state_table_of(app->db, &app->settings->names);
    status = state_table_get(&change->state, DEV_STATE, "", "mode",
                             &change->arena, &mode, diag);
    change->first = mode == NULL;
    change->switched = mode != NULL && strcmp(mode, mode_of(change)) != 0;
    return status;
}

void dev_change_close(struct dev_change *change)
{
    arena_free(&change->arena);
}

enum status dev_change_confirm(struct dev_change *change, struct diag *diag)
{
    return state_table_put(&change->state, DEV_STATE, "", "mode",
                           mode_of(change), diag);
}

const struct declaration *dev_change_find(const struct dev_change *change,
                                          const char *name)
{
    for (size_t i = 0; name != NULL && i < change->count; i++)
        if (strcmp(change->list[i].name, name) == 0)
            return &change->list[i];
    return NULL;
}

bool dev_change_replaces(const struct dev_change *change, const char *topic)
{
    const struct declaration *d = dev_change_find(
        change, read_model_topic_projection(topic));

    return d != NULL ? change->rebuilt[d - change->list]
                     : change->switched && topic_table_source(topic) != NULL;
}

enum status dev_change_run(struct dev_change *change, const char *op,
                           const char *const *args, int64_t *changed,
                           struct diag *diag)
{
    struct op_call call;
    struct text raw;
    enum status status = STATUS_OK;

    op_begin(&call, features_op_find(op));
    for (; status == STATUS_OK && *args != NULL; args += 2)
        status = op_set(&call, args[0], text_of(args[1]), diag);
    if (status == STATUS_OK)
        status = op_check(&call, diag);
    if (status == STATUS_OK)
        status = op_run(&call, &(struct op_context){.app = change->app}, diag);
    if (status == STATUS_OK && changed != NULL &&
        (json_find_scalar(buffer_text(&call.json), TEXT_LITERAL("changed"),
                          &raw) ||
         json_find_scalar(buffer_text(&call.json), TEXT_LITERAL("retried"),
                          &raw)))
        *changed += strtoll(raw.data, NULL, 10);
    op_end(&call);
    return status;
}

enum status dev_change_unsubscribe(struct dev_change *change,
                                   const struct consumer_name *name,
                                   bool *existed, struct diag *diag)
{
    struct consumer_row row = {.exists = false};
    enum status status = registry_read(change->app->db, name, &row, diag);
    const char *const *args = DEV_ARGS("consumer", name->name, "force", "true");

    *existed = row.exists;
    if (status != STATUS_OK || !row.exists)
        return status;
    status = dev_change_run(change, "consumers.unsubscribe", args, NULL, diag);
    if (status != STATUS_REFUSED)
        return status;
    /* A side-by-side rebuild prevents it. Its phase allows one of these. */
    (void)!dev_change_run(change, "consumers.rebuild",
                          DEV_ARGS("consumer", name->name, "cancel", "true"),
                          NULL, diag);
    (void)!dev_change_run(change, "consumers.rebuild",
                          DEV_ARGS("consumer", name->name, "finish", "true"),
                          NULL, diag);
    return dev_change_run(change, "consumers.unsubscribe", args, NULL, diag);
}
