#include "app/ops/operate/op_topics.h"

#include "base/system.h"

#include <inttypes.h>

/* Switching a topic off is retried for this long after conflicts with a
 * host. */
#define TRY_FOR_US (10 * CLOCK_SECOND)

static const struct op_param off_params[] = {
    OP_PARAM_REQUIRED("topic", "the name of a topic or of its projection"),
    {.name = NULL},
};

static void topic_member(struct result *r, struct text projection)
{
    struct buffer name = BUFFER_EMPTY;

    buffer_append_string(&name, TOPIC_READ_MODEL);
    buffer_append_text(&name, projection);
    result_text(r, "topic", buffer_text(&name));
    buffer_free(&name);
}

static void row_members(struct result *r, const void *value)
{
    const struct read_model_topic_row *row = value;

    topic_member(r, row->projection);
    result_time(r, "on_since|null", row->on_at);
    result_bool(r, "filled", row->filled);
    result_time(r, "off_since|null", row->off_at);
}

static void list_member(struct result *r, const void *value)
{
    const struct op_topic_list *list = value;

    result_list(r, "", RESULT_OF(*list->rows, row_members), list->rows,
                list->count);
}

static const struct result_type list_type = {
    .size = sizeof(struct op_topic_list), .members = list_member, .bare = true};

static void off_members(struct result *r, const void *value)
{
    const struct op_topic_off *off = value;

    topic_member(r, text_of(off->projection));
    result_bool(r, "changed", off->changed);
    result_integer(r, "deleted", off->deleted);
}

struct listing {
    struct op_call *call;
    struct op_topic_list *list;
};

static void take_row(void *arg, const struct read_model_topic_row *row)
{
    const struct listing *listing = arg;
    struct op_topic_list *list = listing->list;
    struct op_call *call = listing->call;
    struct text projection = arena_copy(&call->arena, row->projection);

    list->rows = arena_grow(&call->arena, list->rows, list->count,
                            sizeof(*row));
    list->rows[list->count] = *row;
    list->rows[list->count++].projection = projection;
}

static enum status run_list(struct op_call *call, struct diag *diag)
{
    struct listing listing = {call, op_data(call, sizeof(*listing.list))};

    return read_model_off_list(call->env.db, take_row, &listing, diag);
}

struct search {
    const char *name;
    bool found;
};

static void take_match(void *arg, const struct read_model_topic_row *row)
{
    struct search *search = arg;

    search->found |= text_equal(row->projection, text_of(search->name));
}

static bool reads_projection(const struct declaration *d, const char *name)
{
    for (size_t i = 0; i < d->nsources; i++) {
        const char *read = read_model_topic_projection(d->sources[i]);

        if (read != NULL && strcmp(read, name) == 0)
            return true;
    }
    return false;
}

/* Refuses a topic that the scripts would switch on again at the next start. */
static enum status check_scripts(const struct op_call *call, const char *name,
                                 bool *declared, struct diag *diag)
{
    size_t count = 0;
    const struct declaration *all = script_declarations(
        call->context.app->script, &count);

    *declared = false;
    for (size_t i = 0; i < count; i++) {
        const struct declaration *d = &all[i];

        if (reads_projection(d, name))
            return diag_set(
                diag, STATUS_REFUSED,
                "%s '%.200s' reads the topic " TOPIC_READ_MODEL
                "%.200s: remove it from the scripts and unsubscribe it",
                declaration_consumer_type(d), d->name, name);
        if (strcmp(d->name, name) != 0)
            continue;
        if (d->topic)
            return diag_set(
                diag, STATUS_REFUSED,
                "projection '%.200s' sets `topic = true`: remove that setting, "
                "or the next host switches its topic on again",
                name);
        *declared = true;
    }
    return STATUS_OK;
}

/* Refuses an unknown projection name, which is probably a typo. */
static enum status check_name(const struct op_call *call, const char *name,
                              bool declared, struct diag *diag)
{
    struct search search = {.name = name};
    const char *near = NULL;
    enum status status = STATUS_OK;

    if (!declared)
        status = read_model_off_list(call->env.db, take_match, &search, diag);
    if (status != STATUS_OK || declared || search.found)
        return status;
    near = text_nearest(name, call->env.declared);
    return diag_set(diag, STATUS_USAGE,
                    "no projection '%.200s' has a topic that is on%s%s%s; "
                    "`moontide topics` lists them",
                    name, near != NULL ? "; did you mean '" : "",
                    near != NULL ? near : "", near != NULL ? "'?" : "");
}

static enum status switch_off(const struct operate_env *env, const char *name,
                              bool *switched, struct diag *diag)
{
    int64_t end = clock_monotonic() + TRY_FOR_US;
    enum status status;

    do {
        status = read_model_switch_off(env->db, name, clock_now(env->clock),
                                       switched, diag);
    } while (status == STATUS_CONFLICT && clock_monotonic() < end);
    return status;
}

static enum status empty(const struct op_call *call, const char *name,
                         int64_t *deleted, struct diag *diag)
{
    const struct operate_env *env = &call->env;
    int64_t end = clock_monotonic() + TRY_FOR_US;
    bool left = true;
    enum status status = STATUS_OK;

    *deleted = 0;
    while (left) {
        int64_t began = clock_monotonic();
        int64_t some;

        if (env->stop != NULL && *env->stop) {
            status = diag_set(diag, STATUS_STOPPED, "stopped by a signal");
            break;
        }
        status = read_model_off_empty(env->db, name, &some, &left, diag);
        if (status == STATUS_CONFLICT && began < end) {
            left = true;
            continue;
        }
        if (status != STATUS_OK)
            break;
        *deleted += some;
        if (call->context.progress != NULL)
            call->context.progress(call->context.arg, *deleted);
        end = clock_monotonic() + TRY_FOR_US;
        /* The pause leaves half of the time to the consumers. */
        if (left)
            system_sleep(clock_monotonic() - began);
    }
    if (status == STATUS_OK)
        return status;
    return diag_append(diag,
                       " (the topic is off, and %" PRId64
                       " of its messages were removed before that; run the "
                       "command again to finish)",
                       *deleted);
}

static enum status run_off(struct op_call *call, struct diag *diag)
{
    struct op_topic_off *off = op_data(call, sizeof(*off));
    const char *name = read_model_topic_projection(op_text(call, "topic"));
    bool declared;
    enum status status;

    if (name == NULL)
        name = op_text(call, "topic");
    if (call->context.app->script == NULL)
        return diag_set(diag, STATUS_REFUSED,
                        "the scripts cannot be loaded and might read the "
                        "topic " TOPIC_READ_MODEL
                        "%.200s; run `moontide check`",
                        name);
    status = check_scripts(call, name, &declared, diag);
    if (status == STATUS_OK)
        status = check_name(call, name, declared, diag);
    call->missing = status == STATUS_USAGE;
    if (status == STATUS_OK)
        status = switch_off(&call->env, name, &off->changed, diag);
    if (status == STATUS_OK)
        status = empty(call, name, &off->deleted, diag);
    if (status != STATUS_OK)
        return status;
    off->projection = name;
    off->changed |= off->deleted > 0;
    return STATUS_OK;
}

const struct op op_topics[] = {
    {.name = "topics.list",
     .doc = "List read-model topics",
     .params = op_no_params,
     .run = run_list,
     .result = &list_type},
    {.name = "topics.off",
     .doc = "Switch a read-model topic off and delete its messages",
     .path = "/v1/topics/{topic}/off",
     .params = off_params,
     .needs = OP_WRITES | OP_DECLARATIONS | OP_STOPPABLE,
     .run = run_off,
     .result = RESULT_OF(struct op_topic_off, off_members)},
    {.name = NULL},
};
