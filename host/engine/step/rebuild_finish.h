/*
 * Rebuild finish -- the end of a replay, which deletes the read models that it
 * did not recreate.
 */
#ifndef HOST_ENGINE_STEP_REBUILD_FINISH_H
#define HOST_ENGINE_STEP_REBUILD_FINISH_H

#include "engine/core/consumer.h"

/** Runs one final step of a replay, once every owner has replayed its
 * partitions. It deletes some old read models, or ends the replay if none is
 * left. *worked is false while other owners still replay. */
enum status rebuild_finish(struct consumer *consumer, bool *worked,
                           struct diag *diag) MUST_CHECK;

#endif
