/*
 * Probe -- lets `moontide test` observe and stop the scripts that it runs. The
 * testing kit implements it (front/kit/test_probe.h). A running host has no
 * probe, so a breakpoint cannot stop it.
 */
#ifndef HOST_SCRIPT_VM_PROBE_H
#define HOST_SCRIPT_VM_PROBE_H

#include <lua.h>

#include <pthread.h>
#include <stdbool.h>

/** None of the functions raises an error. */
struct script_probe {
    pthread_t thread; /* scripts on other threads are not observed */
    bool may_stop;    /* a person may keep a handler waiting */
    bool muted;       /* the calls are a repetition: ignore prints and stops */
    bool wants_lines; /* `line` must be called for each line */
    lua_Hook line;
    /** The script has called moontide.breakpoint. */
    void (*breakpoint)(lua_State *L);
    /** An error, at stack index 1, is about to unwind the stack. */
    void (*raised)(lua_State *L);
    /** The outermost call has ended. */
    void (*returned)(lua_State *L);
    void (*failed)(struct script_probe *self, const char *message,
                   const char *trace);
    void (*printed)(struct script_probe *self, const char *where,
                    const char *line);
    /** See script/call/mistake.h. */
    void (*mistaken)(struct script_probe *self, const char *warning);
};

/** Returns `probe`, which may be NULL, if it observes the calling thread. */
static inline struct script_probe *probe_here(struct script_probe *probe)
{
    return probe != NULL && pthread_equal(probe->thread, pthread_self()) != 0
               ? probe
               : NULL;
}

/** Sets `muted`. `probe` may be NULL. */
static inline void probe_mute(struct script_probe *probe, bool muted)
{
    if (probe != NULL)
        probe->muted = muted;
}

#endif
