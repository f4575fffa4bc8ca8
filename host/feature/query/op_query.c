#include "feature/query/op_query.h"

#include "app/ops/read/op_read_models.h"
#include "base/json.h"
#include "base/system.h"
#include "engine/rows/registry.h"

static const struct op_param params[] = {
    {.name = "args",
     .no_option = true,
     .doc = "the arguments, as a JSON object"},
    OP_PARAM_REQUIRED("query", "the name of the query"),
    {.name = "wait",
     .argument = "POSITION",
     .doc = "wait until this position is applied: event-store:42, or 42"},
    OP_READ_WAIT_PARAMS,
    {.name = NULL},
};

void op_query_add(struct op_call *call, const char *name, struct text value)
{
    struct op_query *q = (struct op_query *)call->data;

    q->args = arena_grow(&call->arena, q->args, q->nargs, sizeof(*q->args));
    q->args[q->nargs++] = (struct query_arg){name, value};
}

static enum status take_args(struct op_call *call, struct text json,
                             struct diag *diag)
{
    struct buffer scratch = BUFFER_EMPTY;
    struct json_members members;
    struct json_value value;
    struct text key;
    enum status status = STATUS_OK;

    if (json_check(json, NULL, NULL) != STATUS_OK ||
        json_first(json).kind != JSON_OBJECT)
        return diag_set(diag, STATUS_USAGE,
                        "the arguments must be a JSON object, such as "
                        "{\"reader\":\"ann\"}");
    members = json_members_of(json_first(json));
    while (status == STATUS_OK &&
           json_members_next(&members, &scratch, &key, &value)) {
        const char *name = arena_string(&call->arena, key);
        struct text text = value.kind == JSON_NULL ? TEXT_NONE : value.raw;

        if (strlen(name) < key.len) {
            status = diag_set(diag, STATUS_USAGE,
                              "an argument's name cannot contain NUL");
        } else if (value.kind == JSON_STRING) {
            buffer_clear(&scratch);
            json_decode_string(value, &scratch);
            text = arena_copy(&call->arena, buffer_text(&scratch));
        } else if (value.kind == JSON_OBJECT || value.kind == JSON_ARRAY) {
            status = diag_set(
                diag, STATUS_USAGE,
                "'%.100s' must be a string, a number or a boolean", name);
        }
        op_query_add(call, name, text);
    }
    buffer_free(&scratch);
    return status;
}

static enum status check(struct op_call *call, struct diag *diag)
{
    struct op_query *q = op_data(call, sizeof(*q));
    const char *args = op_text(call, "args");
    enum status status = args != NULL ? take_args(call, text_of(args), diag)
                                      : STATUS_OK;

    return status == STATUS_OK && op_given(call, "wait")
               ? op_read_parse_wait(call, "wait", &q->wait, diag)
               : status;
}

static enum status find(struct op_call *call, const struct script *script,
                        const struct query_declaration **found,
                        struct diag *diag)
{
    const struct query_declarations *all = script_queries(script);
    const char *name = op_text(call, "query"), *near, **names;

    for (*found = all->items; *found < all->items + all->count; ++*found)
        if (strcmp((*found)->name, name) == 0)
            return STATUS_OK;
    names = arena_alloc_zero(&call->arena, (all->count + 1) * sizeof(*names));
    for (size_t i = 0; i < all->count; i++)
        names[i] = all->items[i].name;
    near = text_nearest(name, names);
    return diag_set(
        diag, STATUS_USAGE, "no query is called '%.200s'; %s%s%s", name,
        near != NULL ? "did you mean '" : "moontide check lists them",
        near != NULL ? near : "", near != NULL ? "'?" : "");
}

/* A listener whose work the rows may lack. */
struct behind {
    const char *listener, *state;
};

struct answer {
    struct query_result result;
    struct behind *behind;
    size_t nbehind;
};

/* A listener often depends on another service. Unless the query names it, that
 * service's maintenance or outage must not fail the request. Sets *state if
 * the query runs without the listener. `status` is that of op_read_await. */
static enum status excuse(const struct read_progress *progress,
                          enum status status, bool *applied, const char **state,
                          struct diag *diag)
{
    const bool timed_out = status == STATUS_BUSY;
    bool lags = timed_out || (status == STATUS_OK && !*applied);
    bool retries = false;

    for (const struct read_progress *p = progress; p != NULL; p = p->next)
        lags |= status == STATUS_OK && p->only_backlog;
    if (timed_out && !progress->paused) {
        struct diag why;

        if (read_progress_retries(progress, &retries, &why) != STATUS_OK) {
            *diag = why;
            return why.status;
        }
    }
    if (!lags || !(progress->paused || retries))
        return status;
    *state = progress->paused ? "paused" : "retrying";
    *applied = true;
    return STATUS_OK;
}

/* A projection of another topic has nothing to wait for. */
static enum status await_reads(struct op_call *call, struct application *app,
                               const struct query_declaration *query,
                               int64_t waited_us, struct arena *arena,
                               struct answer *out, bool *ready,
                               struct diag *diag)
{
    struct read_chain *wait = &((struct op_query *)call->data)->wait;
    const char *topic = NULL;
    bool of_projection = false;
    enum status status = STATUS_OK;

    *ready = true;
    for (size_t i = 0; status == STATUS_OK && i < query->nreads; i++) {
        const struct declaration *d;
        struct read_progress progress;
        const char *state = NULL;
        bool applied = false;

        status = op_read_projection(app->script, query->reads[i], &d, diag);
        /* A bare position belongs to the projections' topic. */
        if (status == STATUS_OK && of_projection &&
            !declaration_is_projection(d) && wait->topic.data == NULL)
            wait->topic = arena_copy(&call->arena, text_of(topic));
        if (status != STATUS_OK ||
            (wait->topic.data != NULL &&
             !read_chain_reaches(app->script, d, wait->topic)))
            continue;
        if (wait->topic.data == NULL && topic != NULL &&
            strcmp(topic, d->source) != 0)
            return diag_set(diag, STATUS_USAGE,
                            "query '%s' reads several topics; name the one to "
                            "wait for, as in %s:42",
                            query->name, topic);
        topic = d->source;
        of_projection |= declaration_is_projection(d);
        status = read_progress_load(&progress, app, d, arena, diag);
        if (status != STATUS_OK)
            return status;
        status = op_read_await(call, wait, &progress, waited_us, &applied,
                               diag);
        if (!declaration_is_projection(d) && !query->listed[i])
            status = excuse(&progress, status, &applied, &state, diag);
        if (state != NULL) {
            out->behind = arena_grow(arena, out->behind, out->nbehind,
                                     sizeof(*out->behind));
            out->behind[out->nbehind++] = (struct behind){d->name, state};
        }
        *ready &= applied;
    }
    if (status == STATUS_OK && topic == NULL)
        return diag_set(diag, STATUS_USAGE,
                        "query '%s' cannot wait, because its `reads` lists no "
                        "projection of that topic",
                        query->name);
    return status;
}

static void behind_members(struct result *r, const void *value)
{
    const struct behind *behind = value;

    result_string(r, "listener", behind->listener);
    result_string(r, "state", behind->state);
}

static void result_members(struct result *r, const void *value)
{
    const struct answer *answer = value;
    const struct query_result *result = &answer->result;

    if (result_member(r, "rows", "[\"object\"]", false)) {
        buffer_append_char(r->out, '[');
        buffer_append_text(r->out, buffer_text(&result->rows));
        buffer_append_char(r->out, ']');
    }
    result_bool(r, "truncated", result->truncated);
    if (result_if(r, answer->nbehind > 0))
        result_list(r, "behind?",
                    RESULT_AS("ListenerBehind", struct behind, behind_members),
                    answer->behind, answer->nbehind);
}

static const struct result_type result_type = RESULT(
    "QueryResult", struct answer, result_members);

/* A projection of the query whose table still has its former shape, or NULL. */
static const char *find_outdated(struct application *app,
                                 const struct query_declaration *query)
{
    for (size_t i = 0; i < query->nreads; i++) {
        const struct consumer_name name = {CONSUMER_TYPE_PROJECTION,
                                           query->reads[i]};
        const struct declaration *d;
        struct consumer_row row;
        struct diag ignored;

        if (op_read_projection(app->script, name.name, &d, &ignored) ==
                STATUS_OK &&
            registry_read(app->db, &name, &row, &ignored) == STATUS_OK &&
            row.exists &&
            fingerprint_compare(&row.fingerprint, &d->fingerprint)
                .part[FINGERPRINT_SHAPE])
            return name.name;
    }
    return NULL;
}

static enum status answer(struct op_call *call, struct application *app,
                          const struct query_declaration *query,
                          const struct db_value *values, struct answer *out,
                          struct diag *diag)
{
    const int64_t limit = query->time_limit_us > 0
                              ? query->time_limit_us
                              : app->settings->limit_time_us;
    struct query_result *result = &out->result;
    const char *outdated;
    enum status status = query_run(app->db, query, values, limit, result, diag);

    /* A deployment may just have switched or changed the tables. */
    if ((status == STATUS_PERMANENT ||
         (status == STATUS_CONFLICT && !db_is_lock_timeout(diag))) &&
        result->count == 0)
        status = query_run(app->db, query, values, limit, result, diag);
    if (result->replaying && !op_flag(call, "partial_rows"))
        status = read_progress_refuse_replay(text_of(result->projection), diag);
    outdated = status == STATUS_PERMANENT ? find_outdated(app, query) : NULL;
    if (status == STATUS_OK)
        op_write(call, out);
    else if (outdated != NULL)
        status = diag_set(
            diag, STATUS_BUSY,
            "projection '%s' still has its former table; see `moontide status`",
            outdated);
    else if (status == STATUS_FAILED)
        diag_set(diag, status,
                 "it did not finish within %g s; add an index, or raise its "
                 "time_limit",
                 (double)limit / CLOCK_SECOND);
    buffer_free(&result->rows);
    return status == STATUS_OK
               ? status
               : diag_wrap(diag, "%s:%d: query '%s'", query->file, query->line,
                           query->name);
}

enum status op_query_try(struct op_call *call, struct application *app,
                         int64_t waited_us, bool *ready, struct diag *diag)
{
    struct op_query *q = (struct op_query *)call->data;
    struct arena arena = ARENA_EMPTY;
    const struct query_declaration *query;
    struct db_value *values = NULL;
    struct answer out = {.nbehind = 0};
    enum status status = find(call, app->script, &query, diag);

    *ready = true;
    q->query = status == STATUS_OK ? query : NULL;
    if (status == STATUS_OK)
        status = query_bind(query, q->args, q->nargs, &arena, &values, diag);
    q->invalid = status != STATUS_OK;
    if (status == STATUS_OK && q->wait.position > 0)
        status = await_reads(call, app, query, waited_us, &arena, &out, ready,
                             diag);
    if (status == STATUS_OK && *ready)
        status = answer(call, app, query, values, &out, diag);
    arena_free(&arena);
    return status;
}

/* In the testing kit, no host runs meanwhile, so waiting would not help. */
static enum status run(struct op_call *call, struct diag *diag)
{
    const int64_t began = clock_monotonic();

    for (;;) {
        const int64_t waited = call->command_line ? clock_monotonic() - began
                                                  : INT64_MAX;
        bool ready;
        enum status status = op_query_try(call, call->context.app, waited,
                                          &ready, diag);

        if (status != STATUS_OK || ready)
            return status;
        system_sleep(read_progress_interval(waited));
    }
}

const struct op op_queries[] = {
    {.name = "queries.run",
     .doc = "Run a declared query",
     .params = params,
     .needs = OP_SCRIPTS | OP_LOCAL,
     .check = check,
     .run = run,
     .result = &result_type},
    {.name = NULL},
};

const struct op op_query_route = {
    .name = "queries.run",
    .doc = "Run a declared query; the URL also has its arguments",
    .params = params + 1,
    .check = check,
    .result = &result_type};
