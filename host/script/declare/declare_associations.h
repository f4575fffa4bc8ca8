/*
 * Declare associations -- copies the associations of a saga to C, after
 * lua/moontide/declare_associations.lua has validated them.
 */
#ifndef HOST_SCRIPT_DECLARE_DECLARE_ASSOCIATIONS_H
#define HOST_SCRIPT_DECLARE_DECLARE_ASSOCIATIONS_H

#include "script/declare/declare_build.h"

/** Fills the associations of the current saga, if it declares any. */
void declare_associations(const struct declare_build *b);

#endif
