/*
 * Declare -- turns the values that the script files return into the host's
 * declarations. lua/moontide/declare.lua validates them, and this file copies
 * the result to C.
 *
 * script/script.c calls declare_begin, then declare_file for each file in
 * order, then declare_end. All three run in protected code, and raise errors of
 * the form "handlers/x.lua:12: problem and remedy".
 */
#ifndef HOST_SCRIPT_DECLARE_DECLARE_H
#define HOST_SCRIPT_DECLARE_DECLARE_H

#include "base/arena.h"
#include "model/declaration.h"
#include "model/event_types.h"
#include "model/first_name.h"
#include "model/inbox_declaration.h"
#include "model/publisher.h"
#include "model/query_declaration.h"
#include "model/schedule_declaration.h"
#include "script/vm/state.h"
#include "store/source/source_declaration.h"

/** The user's functions of one declaration, as registry references. */
struct declare_code {
    /* the field of moontide.by; otherwise .data is NULL */
    struct text key_field;

    int key;               /* LUA_NOREF: the message's own key */
    int initial;           /* LUA_NOREF: an empty table */
    bool initial_takes_id; /* of a decision, in place of the arguments */
    bool *omits_args;      /* of a decision, per handler */
    int reset;             /* LUA_NOREF: none */
    int on_error;          /* LUA_NOREF: a fixed policy */
    int *handlers;         /* one per declaration.types */
    int *commands;         /* one per declaration.commands */
    int *deadlines;        /* one per declaration.deadlines */
    int *messages;         /* per step: command, compensation and when */
    int map;               /* a route's `map`; LUA_NOREF: none */
    int on_failed;         /* LUA_NOREF: none */
    int query;             /* of a decision */
    int on_cancel_refused; /* LUA_NOREF: none */
    int on_end;            /* LUA_NOREF: none */

    int *upcast;       /* of a saga's state, oldest revision first */
    int *associations; /* the `value` of each association */
};

/**
 * Filled by declare_end. Memory comes from the arena, and references belong to
 * the Lua state.
 */
struct declare_set {
    struct arena *arena; /* set by the caller, who frees it */
    const char *dialect; /* set by the caller; selects per-dialect text */
    int partitions;      /* set by the caller */
    struct failure_policy policy; /* set by the caller; the default policy */
    struct declaration *items;
    struct declare_code *code; /* one per item */
    /* number of consumers; aggregates and typed listeners follow them in
     * `items` */
    size_t count;
    size_t total;
    struct event_types event_types;
    struct publishers publishers;
    struct schedule_declarations schedules;
    struct inbox_declarations inboxes;
    struct first_name *first_names; /* of the inboxes and outboxes */
    size_t nfirst_names;
    struct source_declarations sources;
    struct query_declarations queries;
    int **steps; /* per event type: upcast functions, oldest revision first */
    const struct text *exposed; /* see script_exposed */
    size_t nexposed;
    const struct text *ambiguous; /* warnings about parameters of decisions */
    size_t nambiguous;
    const char **warnings; /* NULL-terminated */
};

/** Fills the native functions and loads `moontide`. */
void declare_begin(lua_State *L);

/** Pops the `count` values that the file's chunk returned, and records them. */
void declare_file(lua_State *L, const char *file, int count);

/** Checks the declarations of all files together, and fills `set`. */
void declare_end(lua_State *L, struct declare_set *set);

#endif
