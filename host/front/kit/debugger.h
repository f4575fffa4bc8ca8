/*
 * Debugger -- decides at which line to stop. The prompt is in
 * front/kit/debugger_prompt.h.
 */
#ifndef HOST_FRONT_KIT_DEBUGGER_H
#define HOST_FRONT_KIT_DEBUGGER_H

#include "front/kit/line_counts.h"

#include <lua.h>

#define DEBUGGER_ANY_FUNCTION (-1)

/** The order matches the names in debugger_prompt.c. */
enum debugger_mode {
    DEBUGGER_RUN,    /* stop only at breakpoints */
    DEBUGGER_STEP,   /* stop at any line */
    DEBUGGER_NEXT,   /* stop in the current function or a caller */
    DEBUGGER_FINISH, /* stop in a caller */
    DEBUGGER_QUIT,   /* never stop again */
};

/** The frame of the last stop. The pointers are compared but never followed,
 * because the state may have been closed. */
struct debugger_frame {
    const void *sandbox; /* NULL for the state of the specs */
    const void *thread;  /* NULL once the frame no longer matters */
    int depth;           /* the number of frames up to and including this one */
    int line;
    bool in_coroutine;
};

/** Zero is a debugger without breakpoints. */
struct debugger {
    enum debugger_mode mode;
    struct debugger_frame last;
    struct line_place *breaks;
    size_t nbreaks;
};

void debugger_add_break(struct debugger *debugger, struct line_place place);
/** Returns false if the line has no breakpoint. */
bool debugger_remove_break(struct debugger *debugger, struct line_place place);

/** Whether debugger_stops_at must see each line. */
bool debugger_wants_lines(const struct debugger *debugger);

/** Whether to stop at the line that `L` is about to run. Call it from a line
 * hook. */
bool debugger_stops_at(struct debugger *debugger, lua_State *L,
                       struct line_place place);

/** Call it when no function of the sandbox is running any more. */
void debugger_returned(struct debugger *debugger, const void *sandbox);

void debugger_free(struct debugger *debugger);

#endif
