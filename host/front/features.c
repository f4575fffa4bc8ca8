#include "front/features.h"

#include "app/ops/letters/op_dead_letter_export.h"
#include "app/ops/operate/op_consumers.h"
#include "app/ops/operate/op_deadlines.h"
#include "app/ops/operate/op_releases.h"
#include "app/ops/operate/op_scripts.h"
#include "app/ops/operate/op_topics.h"
#include "app/ops/read/op_aggregates.h"
#include "app/ops/read/op_events.h"
#include "app/ops/read/op_history.h"
#include "app/ops/read/op_read_models.h"
#include "app/ops/read/op_tags.h"
#include "app/ops/replay/op_diff.h"
#include "app/status/status_part.h"
#include "run/host/host_indexes.h"

extern const struct op op_dead_letter_groups[], op_dead_letters[], op_close[],
    op_sagas[], op_saga_actions[], op_saga_resolve[], op_declarations[],
    op_event_search[];
extern const struct feature outbox_feature, inbox_feature, jobs_feature,
    archive_feature, erasure_feature, query_feature, notes_feature;

extern const struct status_part status_indexes_part;

static const struct feature core = {
    .tasks = (const struct host_task *const[]){&host_indexes_task, NULL},
    .status = &status_indexes_part,
    .ops = (const struct op *const[]){op_consumers,
                                      op_dead_letters,
                                      op_deadlines,
                                      op_declarations,
                                      op_diff,
                                      op_event_search,
                                      op_events,
                                      op_dead_letter_export,
                                      op_dead_letter_groups,
                                      op_read_models,
                                      op_history,
                                      op_aggregates,
                                      op_close,
                                      op_releases,
                                      op_sagas,
                                      op_saga_actions,
                                      op_saga_resolve,
                                      op_scripts,
                                      op_tags,
                                      op_topics,
                                      NULL}};

/* The order is that of the tasks' steps, and of the parts of `status`. */
const struct feature *const features_all[] = {
    &core,          &outbox_feature,  &inbox_feature,
    &jobs_feature,  &archive_feature, &erasure_feature,
    &query_feature, &notes_feature,   NULL};

const struct op *features_op_at(size_t index)
{
    for (const struct feature *const *f = features_all; *f != NULL; f++)
        for (size_t i = 0; (*f)->ops != NULL && (*f)->ops[i] != NULL; i++)
            for (const struct op *op = (*f)->ops[i]; op->name != NULL; op++)
                if (index-- == 0)
                    return op;
    return NULL;
}

const struct op *features_op_find(const char *name)
{
    const struct op *op = features_op_at(0);

    for (size_t i = 1; op != NULL && strcmp(op->name, name) != 0; i++)
        op = features_op_at(i);
    return op;
}
