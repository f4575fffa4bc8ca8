/*
 * Debugger prompt -- runs lua/moontide/debugger.lua in the stopped Lua state,
 * and gives it the stack and the terminal. A sandbox needs no grant for this,
 * and its scripts cannot reach these functions.
 */
#ifndef HOST_FRONT_KIT_DEBUGGER_PROMPT_H
#define HOST_FRONT_KIT_DEBUGGER_PROMPT_H

#include "front/kit/debugger.h"
#include "script/vm/limits.h"

/** A Lua state that is being observed. All members are borrowed. */
struct debugger_site {
    struct debugger *debugger;
    struct line_counts *files;
    const char *folder;    /* chunk names are relative to this folder */
    struct limits *limits; /* NULL in the state of the specs */
    char *const *secrets;  /* may be NULL */
};

/** The file of a frame whose source has been read, or LINE_NO_FILE if the code
 * belongs to Moontide or to an installed package. */
int debugger_site_file(const struct debugger_site *site,
                       const lua_Debug *frame);

/** Reads commands until one of them resumes the script, and sets the debugger's
 * mode. A nonzero `error` is the stack index of the error being raised. The
 * time limit does not run meanwhile. Never raises. */
void debugger_prompt(const struct debugger_site *site, lua_State *L, int error);

#endif
