/* The hooks of this feature; see app/feature.h. */
#include "app/status/status_part.h"
#include "run/host/host_tasks.h"

extern const struct host_task host_notes_task;
extern const struct status_part status_notes_part;

const struct feature notes_feature = {
    .tasks = (const struct host_task *const[]){&host_notes_task, NULL},
    .status = &status_notes_part,
};
