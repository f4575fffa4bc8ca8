/*
 * Command line -- the interface available to every subcommand. One constant
 * table (front/cli/subcommands.c) drives parsing, help, completion and error
 * messages.
 *
 * A subcommand is `status cli_NAME(cli *cli)` in cli/NAME.c. It writes results
 * to cli->out, and progress and summaries to cli->err unless cli->quiet. It
 * returns a status and prints no error itself: front/cli/main.c prints `diag`
 * and converts the status to the exit code.
 */
#ifndef HOST_FRONT_CLI_CLI_H
#define HOST_FRONT_CLI_CLI_H

#include "app/config/settings.h"
#include "base/buffer.h"
#include "base/digest.h"
#include "base/status.h"

#include <signal.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

struct cli;
struct application; /* app/application.h */

/** A subcommand's option or a global option. A list ends with a NULL name. */
struct cli_option {
    const char *name; /* long name without dashes */
    /* placeholder in the help, such as "N"; NULL for a flag */
    const char *argument;
    const char *doc;            /* one line */
    char letter;                /* short form, such as 'h', or 0 */
    bool optional;              /* the argument is an optional number */
    bool repeated;              /* may be given several times */
    const char *const *choices; /* for checks and completion, or NULL */
};

enum cli_subcommand_flags {
    CLI_HIDDEN = 1 << 0,       /* not in help and completion */
    CLI_PASS_THROUGH = 1 << 1, /* all later arguments are positional */
    CLI_PATHS = 1 << 2,        /* positional arguments are paths, any bytes */
    CLI_ANY_WORD = 1 << 3,     /* `words` only complete; others are allowed */
    CLI_DIGESTS = 1 << 4,      /* an argument may begin with a dash */
    CLI_LOCAL_FILES = 1 << 5,  /* never uses the current release */
};

#define CLI_MANY (-1) /* any number of positional arguments */

struct cli_subcommand {
    const char *name;
    const char *arguments; /* "PROJECTION [KEY]" for the help, "" for none */
    const char *doc;       /* one line */
    const char *details;   /* extra text for `help SUBCOMMAND`, or NULL */
    const struct cli_option *options; /* never NULL */
    /* Name of the subcommand's operation (app/ops/ops.h), whose parameters also
     * become options. With `words`, it is a prefix, and each word names one
     * operation. May be NULL. */
    const char *ops;
    int min_args;
    int max_args; /* CLI_MANY: no limit */
    unsigned flags;
    const char *const *words; /* allowed first arguments, or NULL */
    enum status (*run)(struct cli *cli, struct diag *diag);
};

/** Both lists end with a NULL name. */
extern const struct cli_subcommand cli_subcommands[];
extern const struct cli_option cli_global_options[];

struct cli_given; /* a parsed option; see front/cli/parse.h */

/** The local files that a subcommand deploys, if they are not current. */
enum cli_deploys {
    CLI_DEPLOYS_NOTHING,
    CLI_DEPLOYS_NEW,      /* those that a start would deploy */
    CLI_DEPLOYS_RESTORED, /* also earlier ones, unless a rollback has chosen */
    CLI_DEPLOYS_ANY,
};

/** The subcommand may set the members before `files`; cli_open sets the rest.
 */
struct cli_scripts {
    enum cli_deploys deploys;
    const char *rebuilds;       /* see struct remedy */
    char files[DIGEST_LEN + 1]; /* empty if they are missing or do not load */
    struct diag error;          /* why app->script is NULL */
    bool due;                   /* app->script has yet to be deployed */
    bool has_hosts;             /* valid with `due` */
    bool noted;                 /* a difference was reported */
};

struct cli {
    const struct cli_subcommand *subcommand;
    FILE *out; /* results */
    FILE *err; /* progress, summaries and errors */
    bool json;
    bool quiet;     /* print only results and errors */
    bool color_out; /* colours allowed on out */
    bool color_err;
    bool terminal_out;    /* out is a terminal, so it can be redrawn */
    bool terminal_err;    /* err is a terminal, so progress is shown */
    const char *config;   /* --config, or NULL */
    const char *database; /* --database, or NULL */
    char **args;          /* positional arguments, NULL-terminated */
    int nargs;
    /* Overrides the exit code that the status implies, as `moontide test` does;
     * -1 means no override. With an override, no error is printed. */
    int exit_code;
    struct log_queue *log_queue; /* NULL: `err` is written directly */
    /* At exit, the process waits for the log queue to drain, unless this flag
     * becomes set. May be NULL. */
    const volatile sig_atomic_t *keep_log_until;
    struct cli_scripts scripts;
    /* private; use the functions below */
    struct cli_given *given;
    size_t ngiven;
    struct settings settings;
    bool settings_loaded;
};

/** The value of an option, or NULL. If it is repeated, the last value wins. */
const char *cli_value(const struct cli *cli, const char *name);
/** The `n`th value (from 0) of a repeated option, NULL after the last. */
const char *cli_value_at(const struct cli *cli, const char *name, size_t n);
/** Whether a flag (or an option with a value) was given. */
bool cli_given(const struct cli *cli, const char *name);
/**
 * Reads an integer option, or `fallback` if it is absent. USAGE if it is not an
 * integer in min..max.
 */
enum status cli_integer(const struct cli *cli, const char *name,
                        int64_t fallback, int64_t min, int64_t max,
                        int64_t *value, struct diag *diag) MUST_CHECK;

/** Loads the configuration on the first call; owned by `cli`. */
enum status cli_settings(struct cli *cli, const struct settings **settings,
                         struct diag *diag) MUST_CHECK;
/** Loads cli->settings in a child of the supervisor. */
enum status cli_inherit_settings(struct cli *cli, struct diag *diag) MUST_CHECK;
/* Among the application_need bits. */
#define CLI_OPTIONAL_SCRIPTS (1U << 16) /* they may fail to load */
#define CLI_LOCAL_SCRIPTS    (1U << 17) /* as CLI_LOCAL_FILES, for one action */

/**
 * Loads the settings and opens the application with the application_need bits.
 * With a database, front/cli/scripts.h chooses the scripts. On OK, the caller
 * must call application_close.
 */
enum status cli_open(struct cli *cli, unsigned needs, struct application *app,
                     struct diag *diag) MUST_CHECK;

/** Exit code for a status: 0, 1, 3, 64, 69, 75 or 78. */
int cli_exit_code(enum status status);

/**
 * Flushes `out`. FAILED if any output was lost (full disk, closed pipe).
 * Streaming subcommands call it periodically, and main.c calls it at the end.
 */
enum status cli_flush(struct cli *cli, struct diag *diag) MUST_CHECK;

/** Prints the closing hint that names `moontide explain CODE` to `err`, unless
 * the output is quiet or JSON. */
void cli_hint(const struct cli *cli, const char *code);

/* --- subcommands ---------------------------------------------------------- */

enum status cli_new(struct cli *cli, struct diag *diag);
enum status cli_dev(struct cli *cli, struct diag *diag);
enum status cli_check(struct cli *cli, struct diag *diag);
enum status cli_types(struct cli *cli, struct diag *diag);
enum status cli_plan(struct cli *cli, struct diag *diag);
enum status cli_explain(struct cli *cli, struct diag *diag);
enum status cli_openapi(struct cli *cli, struct diag *diag);
enum status cli_schema(struct cli *cli, struct diag *diag);
enum status cli_run(struct cli *cli, struct diag *diag);
enum status cli_append(struct cli *cli, struct diag *diag);
enum status cli_emit(struct cli *cli, struct diag *diag);
enum status cli_copy(struct cli *cli, struct diag *diag);
enum status cli_archive(struct cli *cli, struct diag *diag);
enum status cli_close(struct cli *cli, struct diag *diag);
enum status cli_command(struct cli *cli, struct diag *diag);
enum status cli_events(struct cli *cli, struct diag *diag);
enum status cli_read(struct cli *cli, struct diag *diag);
enum status cli_query(struct cli *cli, struct diag *diag);
enum status cli_status(struct cli *cli, struct diag *diag);
enum status cli_pause(struct cli *cli, struct diag *diag);
enum status cli_state(struct cli *cli, struct diag *diag);
enum status cli_rebuild(struct cli *cli, struct diag *diag);
enum status cli_diff(struct cli *cli, struct diag *diag);
enum status cli_forget(struct cli *cli, struct diag *diag);
enum status cli_resume(struct cli *cli, struct diag *diag);
enum status cli_dead_letters(struct cli *cli, struct diag *diag);
enum status cli_inbox(struct cli *cli, struct diag *diag);
enum status cli_job_requests(struct cli *cli, struct diag *diag);
enum status cli_schedules(struct cli *cli, struct diag *diag);
enum status cli_jobs(struct cli *cli, struct diag *diag);
enum status cli_outbox(struct cli *cli, struct diag *diag);
enum status cli_decide(struct cli *cli, struct diag *diag);
enum status cli_tags(struct cli *cli, struct diag *diag);
enum status cli_topics(struct cli *cli, struct diag *diag);
enum status cli_sagas(struct cli *cli, struct diag *diag);
enum status cli_deadlines(struct cli *cli, struct diag *diag);
enum status cli_worker(struct cli *cli, struct diag *diag);
enum status cli_http(struct cli *cli, struct diag *diag);
enum status cli_load(struct cli *cli, struct diag *diag);
enum status cli_reload(struct cli *cli, struct diag *diag);
enum status cli_deploy(struct cli *cli, struct diag *diag);
enum status cli_rollback(struct cli *cli, struct diag *diag);
enum status cli_releases(struct cli *cli, struct diag *diag);
enum status cli_discard_missed(struct cli *cli, struct diag *diag);
enum status cli_seek(struct cli *cli, struct diag *diag);
enum status cli_unsubscribe(struct cli *cli, struct diag *diag);
enum status cli_test(struct cli *cli, struct diag *diag);
enum status cli_lua(struct cli *cli, struct diag *diag);
enum status cli_console(struct cli *cli, struct diag *diag);
enum status cli_completion(struct cli *cli, struct diag *diag);
enum status cli_help(struct cli *cli, struct diag *diag);

#endif
