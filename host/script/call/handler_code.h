/*
 * Handler code -- the state shared by the files that implement model/handler.h:
 * the Lua state, the running call, and the resources to release when it ends.
 * Only script/call/handler_call.c creates one.
 */
#ifndef HOST_SCRIPT_CALL_HANDLER_CODE_H
#define HOST_SCRIPT_CALL_HANDLER_CODE_H

#include "base/arena.h"
#include "base/buffer.h"
#include "base/map.h"
#include "model/handler.h"
#include "model/http/journal.h"
#include "model/sql/handler_sql.h"
#include "script/call/handler_call.h"
#include "script/value/sql_text.h"

#define HANDLER_CODE_PARAMETERS 256 /* per statement */

/** A failure that a test has requested (script_fail_next). */
struct handler_failure_asked {
    const char *consumer, *type; /* copies */
    int times;
};

/** The first statement or command that failed during a call. */
struct handler_fault {
    char where[LIMITS_TEXT_SIZE]; /* empty if none failed */
    char class[16];               /* the failed command's class, or empty */
    enum blame blame;             /* of the last error that ctx:try caught */
    bool permanent, waits;        /* copied from the command's failure */
    int64_t snooze_us;            /* likewise */
};

struct handler_test {
    const struct declaration *projection;
    struct model_test *test; /* model/effect/model_wait.h */
};

/* The tests that travel with the running query. */
struct handler_tests {
    struct arena arena;
    struct handler_test *list;
    size_t count;
    bool arrived; /* the connection no longer refers to `arena` */
};

struct handler_code {
    struct script_state *state;
    lua_State *L; /* the main thread, or the thread of a nested call */
    const struct declare_set *set;
    const struct log *log;
    int64_t payload;
    bool (*renew)(void *owner);
    void *owner;
    /* replacing the Lua state failed; not retried until the batch ends */
    bool renew_failed;
    struct handler_tests tests;

    /* registry references, created once */
    int entries[13]; /* C functions of handler_call.c */
    int event_metatable;
    int *contexts; /* ctx of each declaration */
    int slots;     /* the batch's states, indexed by slot + 1 */
    /* aggregates' states; separate, because a command may run inside a
     * handler */
    int aggregate_slots;
    int command_metatable; /* for the ctx of commands */
    int saga_metatable;    /* for saga objects */
    struct map *types;     /* per declaration: type -> handler */
    /* "file:line" of each declaration's functions, in this order: handlers by
     * type, one per enum handler_entry, commands, deadlines */
    const char ***wheres;
    struct arena arena;        /* holds the strings of `wheres` */
    struct attempt_slot *slot; /* records each call; may be NULL */

    /* the running call; NULL between calls */
    const struct handler_call *call;
    /* address of the call's event, to detect a stale event */
    const void *event;
    /* part of the call's message, from 1; 0: not split */
    int part;
    /* address of the call's ctx, to detect a stale ctx */
    const void *context;
    struct handler_saga *saga; /* the request to a saga function, or NULL */
    const void *saga_object;   /* address of the call's saga object */
    /* the message's payload or metadata is unreadable */
    bool decode_failed;
    /* the event type, if the message needs an upcast without a split; NULL if
     * it is read as stored */
    const struct event_type *older;
    struct handler_fault fault;
    struct db_rows *rows;        /* open while rows are read */
    size_t queued;               /* see script/call/queued.h */
    struct sql_watch *sql_watch; /* see script/call/sql_watch.h; may be NULL */

    struct db_value parameters[HANDLER_CODE_PARAMETERS];
    struct buffer scratch; /* used by ctx.log */
    struct sql_texts texts;
    struct map tested_sites; /* see script/call/result_use.h */
    /* The HTTP calls of synchronous listeners whose emitter has no journal, by
     * their depth. */
    struct journal unscoped[EFFECTS_DEPTH_MAX + 1];
    struct call_store *unscoped_keys;
    /* why the running handler's last HTTP response had no `json`, or "" */
    char json_error[200];
    struct handler_failure_asked *asked;
    size_t nasked;
    struct handler_choice choice;

    /* see script/call/mistake.h */
    struct map mistakes;       /* the reported warnings */
    struct map unreceived;     /* type -> a declaration that misses its emits */
    struct arena mistake_keys; /* of both maps */
    bool knows_unreceived;
    char lost_rejection[LIMITS_TEXT_SIZE]; /* "file:line", or empty */
    /* see script/call/member_watch.h */
    int watches; /* registry reference */
    int nwatches;
    /* see script/call/dispatch_result.h */
    int pending;                   /* registry reference, or LUA_NOREF */
    struct handler_sql *buffering; /* of a batch with pending events, or NULL */
    bool keeps_events; /* the script has used one too late to append it */
};

/** The index of the handler for a type, or MAP_ABSENT. */
static inline int64_t handler_code_find(const struct handler_code *code,
                                        const struct declaration *d,
                                        struct text type)
{
    const struct map *types = &code->types[d->index];
    int64_t at = map_get(types, type);

    if (at != MAP_ABSENT || declaration_must_name(d, type))
        return at;
    return map_get(types, DECLARATION_ANY_TYPE);
}

/** Closes any open query result. Call it after every protected call, because an
 * error may have left a result open. */
static inline void handler_code_close_rows(struct handler_code *code)
{
    db_rows_close(code->rows);
    code->rows = NULL;
}

#endif
