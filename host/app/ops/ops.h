/*
 * Operations -- the actions behind the command line, the testing kit and the
 * HTTP API, from which options, routes and OpenAPI are derived. A list of them
 * ends with a NULL name.
 *
 * A caller uses op_begin, op_set, op_check, op_run and op_end in that order.
 * An operation never prints and never installs signal handlers.
 */
#ifndef HOST_APP_OPS_OPS_H
#define HOST_APP_OPS_OPS_H

#include "app/application.h"
#include "base/result.h"
#include "engine/operate/operate.h"

enum op_type { OP_TEXT, OP_FLAG, OP_INTEGER, OP_DURATION, OP_UUID, OP_OBJECT };

/** An action that changes rows refuses an option of another action, unless the
 * option affects only output. */
enum op_role {
    OP_OTHER,
    OP_FILTER,      /* selects rows; an action then needs no --all */
    OP_FILTER_ONE,  /* names one row, so it cannot accompany --all */
    OP_FILTER_PART, /* selects rows, but an action still needs --all */
    OP_PAGE_SIZE,
    OP_OUTPUT,
    OP_JSON_OUTPUT, /* has no effect on text */
};

/** A list of parameters ends with a NULL name. */
struct op_param {
    const char *name;     /* "older_than"; the option is --older-than */
    const char *argument; /* the value's name in help: "AGE" */
    const char *doc;
    const char *const *choices; /* for an OP_INTEGER, besides the numbers */
    int64_t min, max;           /* range of an OP_INTEGER */
    int64_t fallback;           /* default of an OP_INTEGER or OP_DURATION */
    size_t member;              /* see OP_INTO in op_subject.h */
    enum op_type type;
    enum op_role role;
    bool takes_cursor; /* an OP_INTEGER that a dot and more text may follow */
    bool required;
    bool repeated;
    bool one_in_body; /* repeated, but OpenAPI describes a single value */
    bool no_option;   /* positional or absent on the command line */
};

#define OP_PARAM_LIMIT                                                         \
    {                                                                          \
        .name = "limit", .type = OP_INTEGER, .argument = "N", .min = 1,        \
        .max = INT32_MAX, .fallback = 100, .role = OP_PAGE_SIZE,               \
        .doc = "at most N rows (default for a list: 100)"                      \
    }
#define OP_PARAM_PAYLOADS                                                      \
    {                                                                          \
        .name = "payloads", .type = OP_FLAG, .no_option = true,                \
        .doc = "include payloads"                                              \
    }
#define OP_PARAM_REQUIRED(name_, doc_)                                         \
    {                                                                          \
        .name = (name_), .required = true, .no_option = true, .doc = (doc_)    \
    }

enum op_need {
    OP_WRITES = 1 << 0,       /* over HTTP: POST, with the scope `operate` */
    OP_DECLARATIONS = 1 << 1, /* uses the scripts if they load */
    OP_SCRIPTS = 1 << 2,      /* fails if the scripts do not load */
    OP_STOPPABLE = 1 << 3,    /* checks the stop flag between transactions */
    OP_LOCAL = 1 << 4,        /* has no HTTP route */
    OP_BULK = 1 << 5, /* its HTTP body may be as large as admin.max_body */
    OP_NEXT_SCRIPTS = 1 << 6, /* its subcommand judges the local files */
};

struct op_call;
struct op_subject; /* app/ops/op_subject.h */

struct op {
    const char *name; /* "dead-letters.retry" */
    const char *doc;
    /** HTTP path; {name} is a parameter. NULL: "a.list" is at /v1/a, and any
     * other "a.b" at /v1/a/b. */
    const char *path;
    const struct op_param *params; /* never NULL */
    unsigned needs;
    /** Checks combinations of arguments without a database; may be NULL.
     * Messages name arguments as options ("--all"). */
    enum status (*check)(struct op_call *call, struct diag *diag);
    /** Sets call->data, or passes another value to op_write. */
    enum status (*run)(struct op_call *call, struct diag *diag);
    /** Describes that value, for the JSON and OpenAPI. Its context is the call.
     */
    const struct result_type *result;
    const struct op_subject *subject; /* may be NULL */
};

/** The environment of an operation. All pointers are borrowed. */
struct op_context {
    struct application *app;
    const char *script_error;                  /* why app->script is NULL */
    const volatile sig_atomic_t *stop;         /* may be NULL */
    void (*progress)(void *arg, int64_t done); /* may be NULL */
    /** Like `progress`, for events with a total, which may be 0. */
    void (*part)(void *arg, int64_t done, int64_t total);
    void *arg;
};

struct op_arg;

struct op_call {
    const struct op *op;
    bool command_line; /* errors say --older-than, not 'older_than' */
    struct op_arg *args;
    size_t nargs;
    struct arena arena; /* arguments and results */
    /* If a result has its own arena, the call takes that arena over here. */
    struct arena adopted;
    /* set by op_run */
    struct op_context context;
    struct operate_env env;
    /* set by op_select */
    struct map selected;
    struct buffer reported; /* the rows of a dry run, or their ids */
    const struct result_type *reported_type; /* NULL: ids */
    /* set by the operation */
    bool details;        /* the result includes payloads */
    int64_t now;         /* the clock of the result's times; 0: the process's */
    struct buffer json;  /* the result, without a newline */
    struct buffer items; /* for result_add; op_write releases them */
    const void *data;    /* its type is stated in the operation's op_*.h */
    bool missing;        /* the requested item does not exist */
    bool differs;        /* differences were found: exit status 2 */
    bool refused;        /* some rows were refused: exit status 3 */
};

extern const struct op_param op_no_params[];

/** Returns NULL for an unknown name. */
const struct op_param *op_param_find(const struct op *op, const char *name);

/** The caller must call op_end. */
void op_begin(struct op_call *call, const struct op *op);
/** Copies one argument; a flag is "true" or "false". USAGE for an unknown name
 * or an invalid value. */
enum status op_set(struct op_call *call, const char *name, struct text value,
                   struct diag *diag) MUST_CHECK;
/** Marks a repeated parameter as given, even if its list is empty. USAGE for
 * any other name. */
enum status op_set_list(struct op_call *call, const char *name,
                        struct diag *diag) MUST_CHECK;
/** USAGE for missing or conflicting arguments. */
enum status op_check(struct op_call *call, struct diag *diag) MUST_CHECK;
enum status op_run(struct op_call *call, const struct op_context *context,
                   struct diag *diag) MUST_CHECK;
/** Replaces call->json with a value of the operation's `result` type. */
void op_write(struct op_call *call, const void *value);
/** Writes call->items as a member. The context must be the call. */
void op_items(struct result *r, const char *key,
              const struct result_type *type);
void op_end(struct op_call *call);

/** NULL if the argument is absent. A UUID is in lower case, and an object is
 * JSON. */
const char *op_text(const struct op_call *call, const char *name);
const char *op_text_at(const struct op_call *call, const char *name, size_t n);
/** Whether the argument is present. An empty list counts as present. */
bool op_given(const struct op_call *call, const char *name);
/** Appends the arguments as log fields. A list appears as its length. An object
 * is omitted, because it may hold personal data. */
void op_log_fields(const struct op_call *call, struct buffer *fields);
/** Appends all values of an argument to an array from arena_grow. */
void op_texts(struct op_call *call, const char *name, struct text **texts,
              size_t *count);
bool op_flag(const struct op_call *call, const char *name);
/** An integer, or a duration in microseconds; the fallback if it is absent. */
int64_t op_integer(const struct op_call *call, const char *name);
/** Allocates call->data, zeroed. */
void *op_data(struct op_call *call, size_t size);

/** Returns the consumer's declaration, or NULL if no script declares it. Only
 * for operations with OP_SCRIPTS. */
const struct declaration *op_declaration(const struct op_call *call,
                                         const char *name);

/** Notes for the user that explain the limits of a result. */
struct op_notes {
    struct arena *arena;
    struct text *items;
    size_t count;
};

void op_note(struct op_notes *notes, const char *format, ...) PRINTF_LIKE(2, 3);

#define OP_OPTION_SIZE 32
/** The parameter's option name without leading dashes. */
void op_option_name(const struct op_param *param, char out[OP_OPTION_SIZE]);

#endif
