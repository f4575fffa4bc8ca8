/*
 * Handler run -- one protected call of user code for a model. It sets up
 * `event` and `ctx`, makes the call, and converts an error into a failure that
 * names a script's line. script/call/handler_call.c chooses the function.
 */
#ifndef HOST_SCRIPT_CALL_HANDLER_RUN_H
#define HOST_SCRIPT_CALL_HANDLER_RUN_H

#include "script/call/handler_code.h"

enum handler_entry {
    ENTRY_KEYS,
    ENTRY_INITIAL,
    ENTRY_DECODE,
    ENTRY_APPLY_STATE,
    ENTRY_APPLY,
    ENTRY_APPLY_EVENT,
    ENTRY_COMMAND,
    ENTRY_ENCODE,
    ENTRY_ON_ERROR,
    ENTRY_RESET,
    ENTRY_SAGA_PARTS,
    ENTRY_SAGA,
    ENTRY_ON_FAILED,
    ENTRY_COUNT
};

_Static_assert(ENTRY_COUNT == 13, "handler_code.entries has one for each");

/** The arguments and results of one protected call. */
struct handler_job {
    struct handler_code *code;
    const struct handler_call *call;
    struct failure *failure;
    /* the result was invalid (see `failure`); no error was raised */
    bool failed;
    /* The message's type as the running function sees it (handler_parts.h). */
    struct text type;
    /* the script declares the message's type */
    bool declared;
    bool ignored; /* by a correction */
    /* replaces the message in a key function of moontide.by_first */
    const struct first_event *first;
    /* the message's type, if upcasting may split it */
    const struct event_type *splits;
    int part;    /* part number, from 1; 0: not split */
    int part_at; /* stack index of the part */
    /* The part is the retraction of the message's previous state. */
    bool retraction;
    bool leaves; /* retraction: the new state does not have the call's key */
    struct handler_call prior; /* the key function's call for a retraction */
    bool needs_all; /* a missing handler is an error instead of a skip */
    size_t slot;
    struct text json;
    enum handler_outcome outcome;
    handler_key_fn emit;
    bool has_member; /* KEYS: the key function returned at least one value */
    const struct failure *happened; /* ON_ERROR: the message's failure */
    int failures;
    enum error_policy policy;
    const struct handler_command *command;
    struct handler_decision *decision;
    bool asks_query; /* ENTRY_COMMAND: call `query`, not the command */
    bool flattens;   /* ENTRY_ENCODE: for handler_ops.state_flatten */
    void *arg;
    struct buffer *out;
    struct db_value *fields;
    struct arena *arena;
    struct handler_saga *saga;  /* for ENTRY_SAGA */
    struct handler_part *parts; /* the result of ENTRY_SAGA_PARTS */
    size_t nparts;
    int outer_watches; /* code->nwatches before the call */
};

/**
 * Runs an entry function (code->entries) on the job. Returns OK, FAILED with
 * *job->failure, or a database error in `diag`.
 */
enum status handler_run(struct handler_code *code, enum handler_entry entry,
                        struct handler_job *job, struct diag *diag) MUST_CHECK;

/** These two functions return registry references: to the table that holds the
 * job's slot, and to the function of the job's command. */
int handler_run_slots(const struct handler_job *job);
int handler_run_command(const struct handler_job *job);

/** Pops a table into the job's slot. */
void handler_run_fill(lua_State *L, const struct handler_job *job);

/** Returns true and fills *failure if a test has asked this call to fail. */
bool handler_run_fails_as_asked(struct handler_code *code,
                                const struct handler_call *call,
                                struct failure *failure);

/**
 * Pushes the result of `initial` for the call's key, or an empty table. Pushes
 * nothing if it sets job->failed.
 */
void handler_run_push_initial(lua_State *L, struct handler_job *job);

/**
 * Marks the job as failed. An entry function calls it after setting *failure.
 */
int handler_run_fail(struct handler_job *job);

/** The user's functions of the job's declaration. */
const struct declare_code *handler_run_code(const struct handler_job *job);

/** Writes where the function at `index` starts, such as "handlers/x.lua:12". */
void handler_run_where(lua_State *L, int index, char *out, size_t size);

/** Records where each declared function starts. May raise a memory error. */
void handler_run_note_wheres(struct handler_code *code, lua_State *L);

/** Tags the lists in the job's state as arrays. Call it after an event has
 * changed the state; see json_tags_tag_lists. */
void handler_run_tag_lists(lua_State *L, const struct handler_job *job);

#endif
