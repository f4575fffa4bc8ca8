/*
 * Settings -- the configuration. Each key is a row of one table, which
 * `moontide check`, `--help`, error messages and the manual all use.
 *
 * Precedence: command line, environment, moontide.conf.lua, default.
 */
#ifndef HOST_APP_CONFIG_SETTINGS_H
#define HOST_APP_CONFIG_SETTINGS_H

#include "app/config/settings_admin.h"
#include "base/buffer.h"
#include "base/log.h"
#include "driver/net/connector_settings.h"
#include "engine/rows/policy.h"
#include "script/vm/script_inputs.h"
#include "store/schema/names.h"
#include "store/topic/retention.h"

struct lua_State;

/** The changes on disk that `run` deploys by itself. */
enum settings_watch {
    SETTINGS_WATCH_NOTHING,
    SETTINGS_WATCH_LINKS,
    SETTINGS_WATCH_SAVES,
};

/**
 * The caller owns the settings and frees them with settings_free. Strings are
 * copies. Never move or copy the struct, because `names` points into itself.
 */
struct settings {
    char *app_dir;       /* folder that relative paths start from */
    char *config_path;   /* NULL if there is no file */
    struct buffer files; /* app/config/settings_files.h; config_path is first */
    /* names for which `env` returned nil; NULL-terminated, or NULL */
    char **unset_variables;
    char *database;
    bool database_is_relative; /* it was given as a relative path */
    char *scripts;
    char *application;
    char *deploy_key; /* "": releases are not signed */
    int partitions;
    int workers; /* processes; 0: run in this process */
    int batch;
    int64_t poll_min_us;
    int64_t poll_max_us;
    int64_t lease_duration_us;  /* time without a heartbeat until expiry */
    int64_t lease_heartbeat_us; /* interval between heartbeats */
    int64_t lease_rebalance_us; /* interval between rebalancing checks */
    enum settings_watch reload_watch;
    int64_t reload_settle_us;
    int64_t deploy_abandon_after_us; /* 0: never */
    int64_t deploy_keep_missed_us;   /* negative: no dead letters */
    int64_t limit_time_us;
    int64_t limit_memory;
    int64_t limit_payload;
    int limit_cascade;            /* longest chain of projections */
    int64_t commands_keep_us;     /* how long results of commands are kept */
    int64_t sagas_keep_us;        /* how long completed sagas are kept */
    struct failure_policy policy; /* default for consumers */
    int64_t jobs_keep_us, recorded_keep_us; /* 0: forever */
    char **http_allow;                      /* NULL-terminated */
    char *http_ca;
    int64_t http_timeout_us, http_max_response;
    bool outbox_relay;
    int outbox_batch;
    int64_t outbox_keep_us; /* 0: forever */
    int inbox_batch;
    int64_t inbox_wait_us;       /* 0: deadlines do not wait for inboxes */
    int64_t inbox_keep_us;       /* 0: no expiry */
    struct script_inputs inputs; /* `modules` and `app` */
    bool test_scratch;
    bool test_chain_deadlines;
    bool jit;
    char **grants;    /* NULL-terminated */
    bool prepare;     /* keep prepared statements on the server */
    bool notify;      /* send and receive database notifications */
    char *notify_url; /* URL for notifications; "": use `database` */
    struct retention_policy retention; /* of the capture topic */
    /* pause between compactions, in microseconds; 0: no compaction */
    int64_t compaction_us;
    /* how long tombstones are kept; 0: forever */
    int64_t tombstones_us;
    char *installation;
    bool schema_create;
    bool require_safeguards;
    bool copying;  /* `moontide copy` sets it for its target */
    bool isolated; /* `moontide dev` sets it: reach no other machine */
    struct names names;
    struct connector_settings connectors; /* `brokers` and `secrets` */
    struct connector_pair *databases; /* names and URLs, in connectors.arena */
    size_t ndatabases;
    enum log_level log_level;
    enum log_format log_format;
    struct admin_settings admin;
    int64_t stop_timeout_us;
    int64_t clock_offset_us;
    struct settings_origins *origins; /* where each value came from */
    /* The front end sets this list after loading; see app/feature.h. */
    const struct feature *const *features;
};

struct settings_source {
    const char *config_path; /* --config; NULL: moontide.conf.lua, if any */
    /* files of an earlier load; if .data is NULL, the files are read from
     * disk */
    struct text files;
    const char *database; /* --database; NULL: DATABASE_URL, then file */
    bool in_memory;       /* testing kit: no file, entries only */
    /* Keys that the file and the environment cannot set; ends with NULL. */
    const char *const *ignored;
};

/**
 * Reads the configuration. CONFIG names the file and key for an unknown key
 * (with a suggestion), or a value of the wrong kind or out of range.
 */
enum status settings_load(const struct settings_source *source,
                          struct settings *settings,
                          struct diag *diag) MUST_CHECK;

/** Resolves the links in the path of a database file. A host calls it once, so
 * that switching a release link does not switch the database. */
void settings_pin_database(struct settings *settings);

/** Appends what another process needs to load the same settings. */
void settings_snapshot(const struct settings *settings, struct buffer *out);

/** Loads settings from the output of settings_snapshot. INVALID if the bytes
 * are not a snapshot. */
enum status settings_restore(struct text snapshot, struct settings *settings,
                             struct diag *diag) MUST_CHECK;

/** Like settings_load, from a Lua table (testing kit). `app_dir` is copied. */
enum status settings_from_table(struct lua_State *L, int index,
                                const char *app_dir, struct settings *settings,
                                struct diag *diag) MUST_CHECK;

/** The reason why the database cannot have this many workers, or NULL. */
const char *settings_refuse_workers(const struct settings *settings,
                                    int workers);

void settings_free(struct settings *settings);

/** Appends a JSON object with each `value` and its `origin`, secrets masked. */
void settings_print(const struct settings *settings, struct buffer *out);

#endif
