/*
 * Admission -- limits the requests in progress. Each class has its own limit,
 * so that requests of one class cannot lock out another.
 */
#ifndef HOST_FRONT_HTTP_ADMISSION_H
#define HOST_FRONT_HTTP_ADMISSION_H

#include "front/http/pool.h"
#include "front/http/routes.h"

enum admin_class {
    ADMIN_CLASS_WAITING, /* streams, and reads that wait for a position */
    ADMIN_CLASS_QUERY,
    ADMIN_CLASS_APPLICATION,
    ADMIN_CLASS_INSPECT,
    ADMIN_CLASS_OPERATE,
    ADMIN_CLASS_HEALTH,
    ADMIN_CLASSES,
};

/** Starts as all zero. */
struct admin_admission {
    int counts[ADMIN_CLASSES];
    int total;
};

enum admin_class admin_admission_class(const struct admin_request *request);

/** Counts the request, or answers with 503 and returns false. Other application
 * requests displace queued queries from `pool`. */
bool admin_admission_enter(struct admin_admission *admission,
                           struct admin_request *request,
                           enum admin_class class, struct admin_pool *pool);
void admin_admission_leave(struct admin_admission *admission,
                           enum admin_class class);

#endif
