/*
 * Declare outbox -- copies the moontide.outbox declarations to C.
 */
#ifndef HOST_SCRIPT_DECLARE_DECLARE_OUTBOX_H
#define HOST_SCRIPT_DECLARE_DECLARE_OUTBOX_H

#include "script/declare/declare_build.h"

/** Reads the field `outboxes` of the publisher list at stack index
 * `publishers`. Call it after the publishers are copied. */
void declare_outboxes(struct declare_build *b, int publishers);

#endif
