/*
 * Removed steps -- whether a deployment suspends the steps that it removes from
 * a saga (model/saga/saga_declared.h).
 */
#ifndef HOST_APP_DEPLOY_FACTS_REMOVED_STEPS_H
#define HOST_APP_DEPLOY_FACTS_REMOVED_STEPS_H

#include "app/deploy/facts/predecessor.h"
#include "app/deploy/facts/release.h"
#include "model/saga/saga_declared.h"

/** Only a rollback keeps the replies that it passes, and only those of a source
 * that can be searched. It must not also restore a step that has a reply: sagas
 * would come to await both steps, and then neither release could run. */
bool removed_steps_are_suspended(const struct release *release,
                                 const struct manifest *stored,
                                 const struct predecessor *former,
                                 const struct declaration *declaration);

/** Returns the argument of saga_declared_inspect. */
struct saga_declared removed_steps_of(const struct application *app,
                                      const struct declaration *declaration,
                                      bool suspends);

#endif
