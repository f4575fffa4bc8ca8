/*
 * Script inputs -- values that the configuration and the testing kit pass to
 * every Lua state of an application.
 */
#ifndef HOST_SCRIPT_VM_SCRIPT_INPUTS_H
#define HOST_SCRIPT_VM_SCRIPT_INPUTS_H

#include "base/secrets.h"

/** Lua states borrow these members, each of which may be NULL. Lists end with
 * NULL. */
struct script_inputs {
    char **modules; /* installed modules that scripts may require */
    char *config;   /* the host's `app`; see script/vm/app_table.h */
    char *spelled;  /* its part in a release; see script/vm/app_spelled.h */
    const char *released; /* that part of the release that is loaded */
    bool rereads;      /* `released` is from the host's edited configuration */
    bool stands_in;    /* see script/vm/stand_in.h */
    char **secrets;    /* masked in messages; see base/secrets.h */
    bool strict;       /* see script/value/declared_value.h */
    bool observes;     /* also warn of the mistakes that take time to find */
    bool in_spec;      /* the testing kit has loaded the scripts */
    bool folds_unique; /* testing.project enforces `unique` */
    bool calls_services; /* http.allow is set: reruns must be reproducible */
    /** Asks a spec about a mocked module. The reply lives until the next call,
     * and is TEXT_NONE on failure. */
    struct text (*mock)(void *arg, struct text request);
    void *mock_arg;
    /** Replaces handler_call_ops, for front/kit/trace.h. */
    const struct handler_ops *wrapper;
    struct script_probe *probe; /* see script/vm/probe.h */
    const char *probe_folder;   /* chunk names are relative to this folder */
};

struct lua_State;

/** The part of `app` in a release of the host's files. Values that come from no
 * configuration file, as in a spec, are all the host's own. */
const char *script_inputs_own_release(const struct script_inputs *inputs);

/** Adds `config`, `strict`, `breakpoint` and `mock` to the table on top of a
 * script state's stack. */
void script_inputs_register(struct lua_State *L);

/** Like text_clean, with the secrets masked first. */
void script_inputs_clean(const struct script_inputs *inputs, struct text text,
                         char *out, size_t size);

#endif
