/* The hooks of this feature; see app/feature.h. */
#include "app/feature.h"
#include "app/ops/ops.h"
#include "feature/outbox/host_outbox.h"
#include "feature/outbox/plan_outboxes.h"
#include "feature/outbox/publishing.h"
#include "feature/outbox/route.h"
#include "feature/outbox/status_outbox.h"

extern const struct op op_outbox[];

const struct feature outbox_feature = {
    .ops = (const struct op *const[]){op_outbox, NULL},
    .deploy.phase[FEATURE_CHECK_SETTINGS] = publishing_check,
    .deploy.plan[FEATURE_BEFORE_CONTRACTS] = plan_outboxes,
    .tasks = (const struct host_task *const[]){&host_outbox_task, NULL},
    .status = &status_outbox_part,
    .cleanup = &host_outbox_cleanup,
    .route = &(const struct feature_route){route_new, route_applier, route_step,
                                           route_is_sending, route_free},
};
