#include "app/ops/operate/op_seek.h"

#include "base/result.h"
#include "engine/operate/operation.h"

const struct op_param op_seek_params[] = {
    OP_PARAM_REQUIRED("consumer", "the name of the consumer"),
    {.name = "position",
     .type = OP_INTEGER,
     .max = INT64_MAX,
     .required = true,
     .no_option = true,
     .doc = "the consumer continues after this position"},
    {.name = "source",
     .argument = "TOPIC",
     .doc = "the topic; required if the consumer reads several"},
    {.name = "new_ids",
     .type = OP_FLAG,
     .doc = "give a source's rows after the position new ids, as after a "
            "restore"},
    {.name = "dry_run",
     .type = OP_FLAG,
     .doc = "report the effect, and change nothing"},
    {.name = NULL},
};

static void members(struct result *r, const void *value)
{
    const struct op_sought *s = value;

    result_string(r, "consumer", s->order.name.name);
    result_string(r, "type", s->order.name.type);
    result_string(r, "source", s->order.source);
    result_bool(r, "changed", s->result.changed && !s->order.dry_run);
    result_bool(r, "dry_run", s->order.dry_run);
    result_string(r, "state", consumer_state_word(s->result.state));
    result_integer(r, "position_before", s->result.before);
    result_integer(r, "position", s->order.position);
    result_integer(r, "skipped", s->result.skipped);
    result_integer(r, "repeated", s->result.repeated);
    result_integer(r, "undelivered", s->result.undelivered);
    result_bool(r, "incomplete", s->result.incomplete);
    result_bool(r, "new_ids", s->result.new_ids);
}

const struct result_type op_seek_result = RESULT(NULL, struct op_sought,
                                                 members);

static enum status refuse_unknown(struct op_call *call, const char *name,
                                  struct diag *diag)
{
    struct operation op = {.env = &call->env, .arena = ARENA_EMPTY};
    enum status status = operation_find(&op, name, diag);

    arena_free(&op.arena);
    call->missing = status == STATUS_USAGE;
    return status != STATUS_OK
               ? status
               : diag_set(diag, STATUS_REFUSED,
                          "no script declares '%s', so it reads nothing; "
                          "remove it with `moontide unsubscribe`",
                          name);
}

/* Replaces *d by the declaration for the selected topic. */
static enum status select_source(const struct declaration **d,
                                 const char *topic, struct diag *diag)
{
    const struct declaration *all = *d;

    for (size_t i = 0; i < all->nsources; i++)
        if (topic != NULL ? strcmp(topic, all->sources[i]) == 0
                          : all->nsources == 1) {
            *d = declaration_source(all, i);
            return STATUS_OK;
        }
    (void)diag_set(diag, STATUS_USAGE,
                   "--source must name a topic of '%s':", all->name);
    for (size_t i = 0; i < all->nsources; i++)
        (void)diag_append(diag, "%s %s", i > 0 ? "," : "", all->sources[i]);
    return STATUS_USAGE;
}

enum status op_seek_run(struct op_call *call, struct diag *diag)
{
    struct application *app = call->context.app;
    const char *name = op_text(call, "consumer");
    const struct declaration *d = op_declaration(call, name);
    struct op_sought *s = op_data(call, sizeof(*s));
    enum status status;

    if (d == NULL)
        return refuse_unknown(call, name, diag);
    status = select_source(&d, op_text(call, "source"), diag);
    if (status != STATUS_OK)
        return status;
    s->order = (struct seek_order){
        .name = {declaration_consumer_type(d), name},
        .topics = &app->topics,
        .source = arena_string(&call->arena, text_of(d->source)),
        .filter = declaration_filter(d),
        .partitions = app->settings->partitions,
        .own_key = d->own_key,
        .applies_all = d->applies_all,
        .position = op_integer(call, "position"),
        .new_ids = op_flag(call, "new_ids"),
        .dry_run = op_flag(call, "dry_run"),
        .log = &app->log,
    };
    return seek_run(&call->env, &s->order, &s->result, diag);
}
