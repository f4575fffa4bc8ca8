/* Status of erasures -- notes the open requests, without naming a subject. */
#ifndef HOST_FEATURE_ERASURE_STATUS_ERASURES_H
#define HOST_FEATURE_ERASURE_STATUS_ERASURES_H

#include "app/status/status_part.h"

extern const struct status_part status_erasures_part;

#endif
