/*
 * Declare outbox -- copies the moontide.outbox declarations to C.
 */
#ifndef HOST_SCRIPT_DECLARE_DECLARE_OUTBOX_H
#define HOST_SCRIPT_DECLARE_DECLARE_OUTBOX_H

#include "script/declare/declare_build.h"

/** Reads the field `outboxes` of the list of publishers, after those. */
void declare_outboxes(struct declare_build *b, int publishers);

#endif
