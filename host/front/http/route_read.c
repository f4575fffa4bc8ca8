/* GET /v1/read-models. Concurrent reads of one projection share their queries.
 */
#include "app/ops/read/op_read_models.h"
#include "base/map.h"
#include "front/http/access.h"
#include "front/http/renamed.h"
#include "front/http/routes.h"

static void prepare(struct admin_request *request)
{
    const struct op_read *read = request->call.data;

    request->waits = read->wait.position > 0;
    if (!admin_access_require(request,
                              text_of(op_text(&request->call, "projection"))))
        return;
    if (op_integer(&request->call, "timeout") > ADMIN_WAIT_MAX)
        admin_problem(request, 400, "'timeout' is at most 60s");
}

/* Whether the read can proceed. If not, the request has been answered or
 * postponed. */
static bool is_ready(struct admin_request *request,
                     struct read_progress *progress)
{
    int64_t waited = clock_monotonic() - request->began_at;
    struct diag diag;
    bool ready;
    enum status status = op_read_ready(&request->call, progress, waited, &ready,
                                       &diag);

    if (status == STATUS_BUSY)
        admin_problem(request, 504, "%s", diag.message);
    else if (status != STATUS_OK)
        admin_fail(request, &diag);
    else if (!ready)
        admin_postpone(request, read_progress_interval(waited));
    return status == STATUS_OK && ready;
}

static struct text key_of(const struct admin_request *request)
{
    return text_of(op_text(&request->call, "key"));
}

static void read_keys(const struct read_progress *progress,
                      struct admin_request **requests, size_t count,
                      struct arena *arena)
{
    struct text *keys = arena_alloc(arena, count * sizeof(*keys));
    struct text *states = arena_alloc(arena, count * sizeof(*states));
    struct map places = MAP_EMPTY;
    struct diag diag;
    enum status status;
    bool added;

    for (size_t i = 0; i < count; i++) {
        struct text key = key_of(requests[i]);

        keys[map_put(&places, key, (int64_t)places.count, &added)] = key;
    }
    status = read_model_lookup(progress->app->db, progress->declaration, keys,
                               places.count, arena, states, &diag);
    for (size_t i = 0; i < count; i++) {
        struct admin_request *request = requests[i];
        struct text state = states[map_get(&places, key_of(request))];

        admin_finish(request,
                     status != STATUS_OK
                         ? status
                         : op_read_one(&request->call, progress, state, &diag),
                     &diag);
    }
    map_free(&places);
}

static void finish_wait(struct admin_request *request)
{
    op_write(&request->call, request->call.data);
    admin_finish(request, STATUS_OK, NULL);
}

/* Whether a request uses the progress before the read models are read. */
static bool needs_progress(struct admin_request **requests, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (requests[i]->waits || requests[i]->call.op != &op_read_models[OP_READ_SHOW])
            return true;
    return false;
}

static void read_projection(struct application *app, const char *name,
                            struct admin_request **requests, size_t count)
{
    struct arena arena = ARENA_EMPTY;
    struct admin_request **keyed = arena_alloc(&arena, count * sizeof(void *));
    const struct declaration *declaration;
    struct read_progress progress;
    struct diag diag;
    size_t nkeyed = 0;
    enum status status = op_read_projection(app->script, name, &declaration,
                                            &diag);

    if (status == STATUS_OK)
        status = read_progress_queue(&progress, app, declaration, &arena, &diag);
    if (status == STATUS_OK && needs_progress(requests, count))
        status = db_flush(app->db, NULL, &diag);
    for (size_t i = 0; i < count; i++) {
        struct admin_request *request = requests[i];

        if (status == STATUS_USAGE)
            admin_problem_as(request, PROBLEM_UNKNOWN_PROJECTION, "%s",
                             diag.message);
        else if (status != STATUS_OK)
            admin_fail(request, &diag);
        else if ((request->waits && progress.consumer_id[0] == '\0' &&
                  admin_renamed_refuse(app, request, name)) ||
                 !is_ready(request, &progress))
            continue;
        else if (request->call.op == &op_read_models[OP_READ_SHOW])
            keyed[nkeyed++] = request;
        else if (request->call.op == &op_read_models[OP_READ_WAIT])
            finish_wait(request);
        else
            admin_finish(request,
                         op_read_page(&request->call, &progress, &diag), &diag);
        /* The other requests would wait for the same lock. */
        if (request->failure == STATUS_CONFLICT)
            status = STATUS_CONFLICT;
    }
    if (nkeyed > 0)
        read_keys(&progress, keyed, nkeyed, &arena);
    db_rollback(app->db); /* the progress may still be queued */
    /* The read may have failed because the table was renamed with its
     * projection. */
    for (size_t i = 0; i < count; i++)
        if (requests[i]->failure == STATUS_PERMANENT)
            admin_renamed_refuse(app, requests[i], name);
    arena_free(&arena);
}

static const char *projection_of(const struct admin_request *request)
{
    return op_text(&request->call, "projection");
}

static bool same_projection(const struct admin_request *a,
                            const struct admin_request *b)
{
    return strcmp(projection_of(a), projection_of(b)) == 0;
}

static void run(const struct op_context *context,
                struct admin_request **requests, size_t count)
{
    for (size_t n; count > 0; requests += n, count -= n) {
        n = admin_gather(requests, count, same_projection);
        read_projection(context->app,
                        op_read_current_name(context->app->script,
                                             projection_of(requests[0])),
                        requests, n);
    }
}

const struct admin_route admin_read_routes[] = {
    {.method = "GET",
     .path = "/v1/read-models/{projection}/{key}",
     .scope = ADMIN_READ,
     .narrow = ADMIN_READ_MODELS,
     .op = &op_read_models[OP_READ_SHOW],
     .prepare = prepare,
     .task = {run, ADMIN_LANE_READ, true}},
    {.method = "GET",
     .path = "/v1/read-models/{projection}",
     .scope = ADMIN_READ,
     .narrow = ADMIN_READ_MODELS,
     .op = &op_read_models[OP_READ_LIST],
     .prepare = prepare,
     .task = {run, ADMIN_LANE_READ, true}},
    {.method = "GET",
     .path = "/v1/projections/{projection}/wait",
     .scope = ADMIN_READ,
     .narrow = ADMIN_READ_MODELS,
     .op = &op_read_models[OP_READ_WAIT],
     .prepare = prepare,
     .task = {run, ADMIN_LANE_READ, true}},
    {.path = NULL},
};
