#include "app/ops/read/op_tags.h"

#include "app/archived_reads.h"
#include "app/tagging.h"
#include "app/tries.h"
#include "model/tags/tag_values.h"

#define SLICE_US (CLOCK_SECOND / 5) /* between two checks of the stop flag */

const char *op_tags_state(const struct tag_rule *rule)
{
    if (!rule->agrees)
        return rule->declared == NULL ? "undeclared" : "changed";
    if (rule->indexed_to < rule->backfill_to)
        return "indexing";
    return rule->first_pending > 0 ? "pending" : "ready";
}

static void rule_members(struct result *r, const void *value)
{
    const struct tag_rule *rule = value;

    result_text(r, "tag", rule->name);
    result_text(r, "type", rule->type);
    result_string(r, "state", op_tags_state(rule));
    result_integer(r, "indexed_to", rule->indexed_to);
    result_integer(r, "backfill_to", rule->backfill_to);
    result_integer_if(r, "first_pending|null", rule->first_pending > 0,
                      rule->first_pending);
}

static void list_members(struct result *r, const void *value)
{
    const struct op_tag_list *list = value;

    result_list(r, "rules", RESULT_OF(struct tag_rule, rule_members),
                list->rules.items, list->rules.count);
    result_integer(r, "changed", (int64_t)list->changed);
}

static const struct result_type list_type = RESULT(
    "TagRules", struct op_tag_list, list_members);

static enum status answer(struct op_call *call, size_t changed,
                          struct diag *diag)
{
    struct application *app = call->context.app;
    const struct tag_index index = tagging_index(app, app->script);
    struct op_tag_list *list = op_data(call, sizeof(*list));

    list->changed = changed;
    return tag_rules_read(&index, &call->arena, &list->rules, diag);
}

static enum status run_list(struct op_call *call, struct diag *diag)
{
    return answer(call, 0, diag);
}

static enum status run_index(struct op_call *call, struct diag *diag)
{
    struct application *app = call->context.app;
    struct tag_index index = tagging_index(app, app->script);
    const volatile sig_atomic_t *stop = call->context.stop;
    bool done = !tagging_is_used(app->script);
    enum status status = STATUS_OK;
    size_t changed = 0;

    if (!done && op_flag(call, "again"))
        archived_reads_distrust_tags(app);
    if (!done)
        status = tagging_change(
            app, app->script,
            op_flag(call, "again") ? TAGS_AGAIN : TAGS_DECLARE, &changed, diag);
    while (status == STATUS_OK && !done) {
        if (stop != NULL && *stop)
            return diag_set(diag, STATUS_STOPPED,
                            "stopped by a signal; `moontide tags index` or a "
                            "host continues from here");
        status = tagging_update(&index, SLICE_US, &done, diag);
    }
    return status == STATUS_OK ? answer(call, changed, diag) : status;
}

static enum status run_prune(struct op_call *call, struct diag *diag)
{
    struct application *app = call->context.app;
    char swept[TAG_DIGEST_LEN + 1] = "";
    size_t changed = 0;
    enum status status = tagging_change(app, app->script, TAGS_PRUNE, &changed,
                                        diag);

    for (bool more = true; status == STATUS_OK && more; more = *swept != '\0')
        status = event_tags_sweep(app->db, swept, diag);
    return status == STATUS_OK ? answer(call, changed, diag) : status;
}

static bool is_declared(const struct application *app, struct text name)
{
    const struct event_types *types = app->script != NULL
                                          ? script_event_types(app->script)
                                          : NULL;

    for (size_t i = 0; types != NULL && i < types->count; i++)
        for (size_t k = 0; k < types->items[i].ntags; k++)
            if (types->items[i].tags[k].form == TAG_TEXT &&
                text_equal(types->items[i].tags[k].name, name))
                return true;
    return false;
}

enum status op_tags_open(struct op_call *call, const struct application *app,
                         struct op_event_reader *reader, struct diag *diag)
{
    struct tag *tags = arena_alloc(&call->arena,
                                   (call->nargs + 1) * sizeof(*tags));
    const char *given;

    reader->tags = tags;
    while ((given = op_text_at(call, "tag", reader->ntags)) != NULL) {
        const struct text name = {given, strcspn(given, "=")};

        if (given[name.len] == '\0')
            return diag_set(diag, STATUS_USAGE, "a tag must be NAME=VALUE");
        if (strcmp(reader->topic, TOPIC_EVENT_STORE) != 0)
            return diag_set(diag, STATUS_USAGE,
                            "only the topic " TOPIC_EVENT_STORE " has tags");
        if (!is_declared(app, name))
            return diag_set(diag, STATUS_USAGE,
                            "no event type declares the tag '" TEXT_FORMAT "'",
                            TEXT_ARGS(name));
        tags[reader->ntags] = (struct tag){
            .name = name, .value = text_of(given + name.len + 1)};
        tag_values_fill(script_event_types(app->script), &tags[reader->ntags++],
                        &call->arena);
    }
    return STATUS_OK;
}

struct completing {
    const struct tag_index *index;
    const struct op_event_reader *reader;
};

static enum status complete_once(void *arg, struct diag *diag)
{
    const struct completing *c = arg;
    enum status status = db_begin(c->index->db, diag);

    if (status == STATUS_OK)
        status = tag_index_complete(c->index, c->reader->tags, c->reader->ntags,
                                    diag);
    return db_end(c->index->db, status, diag);
}

enum status op_tags_page(const struct op_event_reader *reader,
                         struct application *app,
                         const struct event_range *range,
                         struct event_page *page, struct diag *diag)
{
    const struct tag_index index = tagging_index(app, app->script);
    struct completing completing = {&index, reader};
    struct arena arena = ARENA_EMPTY;
    struct message *messages = NULL;
    size_t count = 0;
    enum status status = tries_run(app->db, complete_once, &completing, diag);

    if (status == STATUS_OK)
        status = tag_index_read(&index, reader->tags, reader->ntags,
                                range->after, range->limit, &arena, &messages,
                                &count, diag);
    arena_reset(&page->arena);
    page->count = 0;
    page->through = range->upto;
    if (count > 0 && count == range->limit &&
        messages[count - 1].position < range->upto)
        page->through = messages[count - 1].position;
    for (size_t i = 0; i < count && messages[i].position <= range->upto; i++)
        if (op_events_match(&reader->filter, &messages[i]))
            event_page_add(page, &messages[i]);
    arena_free(&arena);
    return status;
}

static const struct op_param index_params[] = {
    {.name = "again",
     .type = OP_FLAG,
     .doc = "use these scripts' tags, and index all events again"},
    {.name = NULL},
};

const struct op op_tags[] = {
    {.name = "tags.list",
     .doc = "List the tags of each event type and the state of their index",
     .params = op_no_params,
     .needs = OP_SCRIPTS,
     .run = run_list,
     .result = &list_type},
    {.name = "tags.index",
     .doc = "Store the declared tags and finish their index",
     .params = index_params,
     .needs = OP_WRITES | OP_SCRIPTS | OP_STOPPABLE,
     .run = run_index,
     .result = &list_type},
    {.name = "tags.prune",
     .doc = "Stop indexing the tags that the scripts do not declare",
     .params = op_no_params,
     .needs = OP_WRITES | OP_SCRIPTS,
     .run = run_prune,
     .result = &list_type},
    {.name = NULL},
};
