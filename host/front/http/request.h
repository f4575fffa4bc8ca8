/*
 * Request -- one HTTP request and its response, independent of the HTTP
 * library. One thread owns it at a time: the server's, or one of a pool.
 */
#ifndef HOST_FRONT_HTTP_REQUEST_H
#define HOST_FRONT_HTTP_REQUEST_H

#include "app/ops/ops.h"
#include "front/http/problem.h"

#include <stdatomic.h>
#include <sys/types.h>

struct admin_history;
struct admin_route;
struct admin_routes;
struct admin_request;

/** Names and values end with NUL. */
struct admin_field {
    const char *name;
    struct text value;
};

struct admin_fields {
    struct admin_field *items;
    size_t count;
};

/** Runs on a pool thread, with its connection and the current release. It
 * answers or postpones every request. `count` is 1 unless the task has `batch`.
 */
typedef void (*admin_task_fn)(const struct op_context *context,
                              struct admin_request **requests, size_t count);

/** Separate threads keep one kind of work from delaying another. */
enum admin_lane {
    ADMIN_LANE_READ,
    ADMIN_LANE_QUERY,
    ADMIN_LANE_APPEND,
    ADMIN_LANE_COMMAND,
    ADMIN_LANE_OPERATE, /* an operator's changes */
    ADMIN_LANE_INBOX,
    ADMIN_LANE_STREAM,
    ADMIN_LANE_INSPECT, /* an operator's reads */
    ADMIN_LANE_MONITOR, /* the status and metrics */
    ADMIN_LANE_HEALTH,
    ADMIN_LANE_SCRIPTS,     /* has the scripts but no connection */
    ADMIN_LANE_LOCKED,      /* the pool moves writes here that found a lock */
    ADMIN_LANE_LOCKED_READ, /* and reads of ADMIN_LANE_READ here */
    ADMIN_LANES,
};

struct admin_task {
    admin_task_fn run;
    enum admin_lane lane;
    bool batch; /* one call handles all queued requests of this task */
};

struct admin_request {
    struct arena arena;
    const struct settings *settings;
    const struct admin_routes *routes;
    struct admin_history *history;
    const struct admin_route *route; /* NULL: none matches */
    const char *method;              /* HEAD is passed as GET */
    const char *path; /* percent-encoded, without the base path */
    struct admin_fields headers, query; /* the query is decoded */
    struct buffer body;
    struct op_call call; /* the checked arguments */
    /* The caller. Without configured tokens, it has every scope. */
    struct admin_token token;
    int64_t began_at; /* monotonic */

    const struct admin_task *task; /* initially the route's */
    void *state;                   /* private state of the task */
    void (*release)(void *state);  /* may be NULL */
    /* a stream or a waiting read; it ends if the client disconnects */
    bool waits;

    int code; /* 0: not answered yet */
    enum status failure;
    /* It has failed without an effect, and another release may accept it. */
    bool depends_on_release;
    const char *cause;        /* the detail of a problem, with script paths */
    const char *content_type; /* NULL: application/json */
    struct admin_fields response_headers;
    struct buffer response;
    /** Streams the response body. If it returns 0, the task runs again, and any
     * answer but 200 ends the stream. Returning -1 also ends the stream. */
    ssize_t (*read)(void *state, char *out, size_t size);

    /* private to the server and the pool */
    void *connection;
    struct admin_request *next;
    int64_t due_at;
    _Atomic int64_t *unsent; /* bytes of the server's large responses */
    int64_t held;            /* this request's part of *unsent */
    bool retried;
    bool locked;    /* runs in a lane for requests that found a lock */
    int64_t ran_at; /* when a wait last ran without finding a lock */
    atomic_bool abandoned;
};

/** Bodies up to this size are never refused for lack of memory. */
#define ADMIN_SMALL_BODY ((int64_t)64 << 10)
#define ADMIN_UNSENT_MAX ((int64_t)128 << 20)

void admin_fields_add(struct admin_fields *fields, struct arena *arena,
                      const char *name, struct text value);
/** NULL if the header is absent. */
const char *admin_header(const struct admin_request *request, const char *name);
/** Sets a response header. `name` is borrowed and `value` is copied. */
void admin_set_header(struct admin_request *request, const char *name,
                      const char *value);

/** Decodes the %XX escapes of a path segment or a query field. */
struct text admin_unescape(struct arena *arena, struct text text);
/** Appends `text` as a path segment or a query field. */
void admin_escape(struct buffer *out, struct text text);

/** Adds Moontide-Position, which a read accepts as `wait`. */
void admin_set_position(struct admin_request *request, const char *topic,
                        int64_t position);

/** Answers with an RFC 9457 problem document. On the routes for applications,
 * its detail has no script paths. */
void admin_problem_as(struct admin_request *request, enum admin_problem problem,
                      const char *format, ...) PRINTF_LIKE(3, 4);
/** Like admin_problem_as, with the general type of the status code. */
void admin_problem(struct admin_request *request, int code, const char *format,
                   ...) PRINTF_LIKE(3, 4);
/** Answers with 200 and call.json if `status` is OK; otherwise answers like
 * admin_fail. A read gets 503 if its response is large and the server already
 * holds ADMIN_UNSENT_MAX bytes of such responses. */
void admin_finish(struct admin_request *request, enum status status,
                  const struct diag *diag);
/** Responds with a small value of the operation's `result` type. */
void admin_answer(struct admin_request *request, const void *value);

extern const struct result_type admin_problem_type;
/** Answers with the problem for diag->status, or 404 if call.missing is set.
 * The pool runs a request that found a lock again, for up to ten seconds. */
void admin_fail(struct admin_request *request, const struct diag *diag);
/** Adds the members of a non-empty JSON object to the problem document. */
void admin_problem_extend(struct admin_request *request, struct text object);

/** Runs the task again within `interval_us`, together with the other requests
 * of that interval. Meanwhile the request holds no thread and no connection. */
void admin_postpone(struct admin_request *request, int64_t interval_us);

/** Moves the requests that `alike` matches with the first request to the front,
 * and returns their number. */
size_t admin_gather(struct admin_request **requests, size_t count,
                    bool (*alike)(const struct admin_request *,
                                  const struct admin_request *));

void admin_request_free(struct admin_request *request);

#endif
