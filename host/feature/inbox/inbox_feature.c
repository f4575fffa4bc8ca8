/* The hooks of this feature; see app/feature.h. */
#include "app/feature.h"
#include "app/ops/ops.h"
#include "feature/inbox/host_inbox.h"
#include "feature/inbox/inbox_rename.h"
#include "feature/inbox/inboxes.h"
#include "feature/inbox/status_inbox.h"

extern const struct op op_inbox[];

const struct feature inbox_feature = {
    .ops = (const struct op *const[]){op_inbox, NULL},
    .deploy.phase[FEATURE_CHECK_SETTINGS] = inboxes_check,
    .deploy.plan[FEATURE_BEFORE_ARCHIVES] = inbox_rename_inspect,
    .deploy.record = inbox_rename_hold,
    .tasks = (const struct host_task *const[]){&host_inbox_task, NULL},
    .status = &status_inbox_part,
    .cleanup = &host_inbox_cleanup,
};
