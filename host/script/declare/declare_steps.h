/*
 * Declare steps -- copies the steps of an orchestrated saga to C, after
 * lua/moontide/declare_steps.lua has validated them.
 */
#ifndef HOST_SCRIPT_DECLARE_DECLARE_STEPS_H
#define HOST_SCRIPT_DECLARE_DECLARE_STEPS_H

#include "script/declare/declare_build.h"

/** Fills the steps of the current saga, if it declares any. */
void declare_steps(const struct declare_build *b);

#endif
