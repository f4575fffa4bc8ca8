/*
 * Cancel request -- a job request that cancels the waiting jobs of a unique
 * text. Among a page's events, it is one that has only job.unique.
 */
#ifndef HOST_FEATURE_JOBS_CANCEL_REQUEST_H
#define HOST_FEATURE_JOBS_CANCEL_REQUEST_H

#include "app/application.h"
#include "feature/jobs/request_store.h"
#include "store/topic/events/append.h"

/** Any status but OK gives the reason why the request is a dead letter. */
enum status cancel_request_read(const struct typed_env *env,
                                const struct request *request,
                                struct append_event *event,
                                struct diag *diag) MUST_CHECK;

/** Like emit_write, for events with cancellations between them. */
enum status cancel_request_emit(struct application *app,
                                const struct typed_env *env,
                                const struct append_options *options,
                                struct append_event *events, size_t count,
                                struct diag *diag) MUST_CHECK;

#endif
