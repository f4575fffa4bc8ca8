#include "front/http/admission.h"

enum admin_class admin_admission_class(const struct admin_request *request)
{
    if (request->waits)
        return ADMIN_CLASS_WAITING;
    switch (request->task->lane) {
    case ADMIN_LANE_QUERY:
        return ADMIN_CLASS_QUERY;
    case ADMIN_LANE_HEALTH:
        return ADMIN_CLASS_HEALTH;
    case ADMIN_LANE_OPERATE:
        return ADMIN_CLASS_OPERATE;
    case ADMIN_LANE_INSPECT:
    case ADMIN_LANE_MONITOR:
    case ADMIN_LANE_SCRIPTS:
        return ADMIN_CLASS_INSPECT;
    default:
        return ADMIN_CLASS_APPLICATION;
    }
}

bool admin_admission_enter(struct admin_admission *admission,
                           struct admin_request *request,
                           enum admin_class class, struct admin_pool *pool)
{
    /* The pool limits the requests that wait for a lock. */
    const int locked = admin_pool_locked(pool);
    const struct admin_settings *admin = &request->settings->admin;
    int *counts = admission->counts;
    int count = counts[class] - (class == ADMIN_CLASS_APPLICATION ? locked : 0);
    int held = counts[ADMIN_CLASS_WAITING] + counts[ADMIN_CLASS_QUERY] +
               counts[ADMIN_CLASS_APPLICATION];

    if (count >= admin->max_requests) {
        admin_problem_as(request, PROBLEM_OVERLOADED,
                         "%d requests are in progress (admin.max_requests)",
                         count);
        return false;
    }
    /* The response to a write cannot be refused, so the write is. */
    if ((class == ADMIN_CLASS_APPLICATION || class == ADMIN_CLASS_QUERY) &&
        *request->unsent >= 2 * ADMIN_UNSENT_MAX) {
        admin_problem_as(request, PROBLEM_OVERLOADED,
                         "too many large responses are being sent");
        return false;
    }
    /* An eighth of the connections is left for operators and health checks. */
    if (class <= ADMIN_CLASS_APPLICATION &&
        held >= admin->max_connections - admin->max_connections / 8 &&
        (request->task->lane == ADMIN_LANE_QUERY ||
         !admin_pool_shed_query(pool))) {
        admin_problem_as(request, PROBLEM_OVERLOADED,
                         "%d requests are in progress (admin.max_connections)",
                         held);
        return false;
    }
    counts[class]++;
    admission->total++;
    return true;
}

void admin_admission_leave(struct admin_admission *admission,
                           enum admin_class class)
{
    admission->counts[class]--;
    admission->total--;
}
