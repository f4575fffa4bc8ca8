/*
 * Added sources -- a projection that only gains table sources keeps its read
 * models. Sources have no order between them, so a rebuild could give the same
 * result.
 */
#ifndef HOST_APP_DEPLOY_FACTS_ADDED_SOURCES_H
#define HOST_APP_DEPLOY_FACTS_ADDED_SOURCES_H

#include "app/deploy/facts/type_change.h"

/** Whether added table sources are the only difference from the stored
 * fingerprint. *before is then the fingerprint without them. */
bool added_sources_explain(const struct type_change *change,
                           const struct consumer_row *row,
                           struct fingerprint *before);

/** Whether two of the declaration's sources name the same tables. */
bool added_sources_repeat(const struct type_change *change,
                          const struct script *script);

#endif
