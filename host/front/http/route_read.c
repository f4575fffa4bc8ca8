/* GET /v1/read-models. Concurrent reads of one projection share their queries.
 */
#include "app/ops/read/op_read_models.h"
#include "base/map.h"
#include "front/http/access.h"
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

/* The round trip to a distant database is pause enough, early in a wait. */
static int64_t pause_after(int64_t waited_us, int64_t check_us)
{
    const int64_t interval = read_progress_interval(waited_us);

    return waited_us < READ_PROGRESS_EAGER_US && check_us > interval / 4
               ? read_progress_interval(0)
               : interval;
}

/* Whether the read can proceed. If not, the request has been answered or
 * postponed. */
static bool is_ready(struct admin_request *request,
                     struct read_progress *progress, int64_t check_us)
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
        admin_postpone(request, pause_after(waited, check_us));
    return status == STATUS_OK && ready;
}

static struct text key_of(const struct admin_request *request)
{
    return text_of(op_text(&request->call, "key"));
}

/* The read models of some requests. */
struct found {
    struct map places; /* index in `states`, by key */
    struct text *states;
    int64_t round_trips; /* of the connection after the lookup; -1: none */
};

static enum status look_up(const struct read_progress *progress,
                           struct admin_request **requests, size_t count,
                           struct arena *arena, struct found *found,
                           struct diag *diag)
{
    struct db *db = progress->app->db;
    struct text *keys = arena_alloc(arena, count * sizeof(*keys));
    enum status status;
    bool added;

    map_clear(&found->places);
    found->states = arena_alloc(arena, count * sizeof(*found->states));
    for (size_t i = 0; i < count; i++) {
        struct text key = key_of(requests[i]);

        keys[map_put(&found->places, key, (int64_t)found->places.count,
                     &added)] = key;
    }
    status = read_model_lookup(db, progress->declaration, keys,
                               found->places.count, arena, found->states, diag);
    found->round_trips = status == STATUS_OK ? db_round_trips(db) : -1;
    return status;
}

static void read_keys(const struct read_progress *progress,
                      struct admin_request **requests, size_t count,
                      struct arena *arena, struct found *found)
{
    struct diag diag;
    enum status status = STATUS_OK;

    /* The read models must be newer than every statement of the checks. */
    if (found->round_trips != db_round_trips(progress->app->db))
        status = look_up(progress, requests, count, arena, found, &diag);
    for (size_t i = 0; i < count; i++) {
        struct admin_request *request = requests[i];
        struct text state =
            found->states[map_get(&found->places, key_of(request))];
        /* The progress may have arrived only with the read models. */
        enum status own = status == STATUS_OK
                              ? op_read_check_replay(&request->call, progress,
                                                     &diag)
                              : status;

        if (own == STATUS_OK)
            own = op_read_one(&request->call, progress, state, &diag);
        admin_finish(request, own, &diag);
    }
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
        if (requests[i]->waits ||
            requests[i]->call.op != &op_read_models[OP_READ_SHOW])
            return true;
    return false;
}

static bool are_eager(struct admin_request **requests, size_t count)
{
    const int64_t now = clock_monotonic();

    for (size_t i = 0; i < count; i++)
        if (requests[i]->call.op != &op_read_models[OP_READ_SHOW] ||
            ((const struct op_read *)requests[i]->call.data)->unreadable ||
            now - requests[i]->began_at >= READ_PROGRESS_EAGER_US)
            return false;
    return true;
}

/* Sends the queued progress. The read models follow it in the same round trip,
 * because this check may end the wait. */
static enum status send_progress(struct read_progress *progress,
                                 const struct declaration *declaration,
                                 struct admin_request **requests, size_t count,
                                 struct arena *arena, struct found *found,
                                 struct diag *diag)
{
    struct application *app = progress->app;
    enum status status;

    if (declaration->kind != DECLARATION_PROJECTION ||
        !are_eager(requests, count))
        return db_flush(app->db, NULL, diag);
    status = look_up(progress, requests, count, arena, found, diag);
    if (status == STATUS_OK || status == STATUS_LOST)
        return status;
    /* The table may be readable when the wait ends. */
    for (size_t i = 0; i < count; i++)
        ((struct op_read *)requests[i]->call.data)->unreadable = true;
    db_rollback(app->db);
    return read_progress_load(progress, app, declaration, arena, diag);
}

static void read_projection(struct application *app, const char *name,
                            struct admin_request **requests, size_t count)
{
    struct arena arena = ARENA_EMPTY;
    struct admin_request **keyed = arena_alloc(&arena, count * sizeof(void *));
    const struct declaration *declaration;
    struct read_progress progress;
    struct diag diag;
    struct found found = {.places = MAP_EMPTY, .round_trips = -1};
    const int64_t began = clock_monotonic();
    size_t nkeyed = 0;
    enum status status = op_read_projection(app->script, name, &declaration,
                                            &diag);

    if (status == STATUS_OK)
        status = read_progress_queue(&progress, app, declaration, &arena,
                                     &diag);
    if (status == STATUS_OK && needs_progress(requests, count))
        status = send_progress(&progress, declaration, requests, count, &arena,
                               &found, &diag);
    for (size_t i = 0; i < count; i++) {
        struct admin_request *request = requests[i];

        if (status == STATUS_USAGE)
            admin_problem_as(request, PROBLEM_UNKNOWN_PROJECTION, "%s",
                             diag.message);
        else if (status != STATUS_OK)
            admin_fail(request, &diag);
        else if (!is_ready(request, &progress, clock_monotonic() - began))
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
        read_keys(&progress, keyed, nkeyed, &arena, &found);
    map_free(&found.places);
    db_rollback(app->db); /* the progress may still be queued */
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
