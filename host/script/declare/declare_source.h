/*
 * Declare source -- copies the moontide.source declarations to C. Private to
 * this folder.
 */
#ifndef HOST_SCRIPT_DECLARE_DECLARE_SOURCE_H
#define HOST_SCRIPT_DECLARE_DECLARE_SOURCE_H

#include "script/declare/declare_build.h"

/** Reads the field `sources` of the table at stack index `consumers`. */
void declare_sources(struct declare_build *b, int consumers);

#endif
