/*
 * Application -- an open configuration: the database connection, schema,
 * statements, event store and scripts, as far as a subcommand needs them.
 */
#ifndef HOST_APP_APPLICATION_H
#define HOST_APP_APPLICATION_H

#include "app/config/settings.h"
#include "app/typed_names.h"
#include "base/telemetry/telemetry.h"
#include "driver/db/catalog.h"
#include "driver/db/db.h"
#include "model/effect/effects.h"
#include "model/publish/outbox.h"
#include "model/typed/typed_store.h"
#include "script/script.h"
#include "store/schema/installation.h"
#include "store/topic/events/capture.h"
#include "store/topic/events/event_store.h"
#include "store/topic/read_model_topic.h"

struct sender_function; /* feature/outbox/sender.h */

enum application_need {
    APPLICATION_DATABASE = 1 << 0,  /* connect; schema_prepare */
    APPLICATION_READ_ONLY = 1 << 1, /* connect; schema_verify, no writes */
    APPLICATION_SCRIPTS = 1 << 2,   /* load the handlers */
    APPLICATION_TABLES = 1 << 3,    /* a deployment will follow */
    APPLICATION_ROWS = 1 << 4, /* connect; schema_verify; only rows change */
    APPLICATION_EVENT_TYPES = 1 << 5, /* load the handlers, if there are any */
    /* use a host's timeouts, as APPLICATION_TABLES and APPLICATION_ROWS do */
    APPLICATION_HOST = 1 << 6,
    APPLICATION_NO_WAIT = 1 << 7, /* a lock ends a statement almost at once */
};

/** Any code may read the fields; only application_* functions change them. */
struct application {
    const struct settings *settings; /* borrowed */
    struct clock clock;
    struct log log;
    struct telemetry telemetry;  /* set by the process that runs a host */
    struct notes *notes;         /* base/telemetry/notes.h */
    struct chain_watch *chains;  /* set while a host runs */
    struct handler_reads *reads; /* likewise */
    struct uuid_source ids;
    struct installation installation; /* valid if `db` is set */
    int64_t installation_read_at;     /* see installation_name_refresh */
    unsigned reconnects;
    struct effects_second second; /* see app/call_connection.h */
    struct db *db;             /* NULL unless `needs` includes the database */
    struct catalog *catalog;   /* valid if `db` is set */
    struct event_store *store; /* valid if `db` is set */
    struct capture *capture;   /* valid if `db` is set */
    struct topics topics;      /* the store, capture and read model topics */
    struct outbox outbox;      /* valid if `db` is set */
    struct hlc hlc;            /* the outbox's hybrid logical clock */
    struct http_client *http;  /* for ctx:http */
    char typed_version[DIGEST_LEN + 1]; /* see typed_events_prepare */
    struct typed_names typed_names;
    /** Set by the testing kit and `dev`: replaces every destination. */
    const struct sender_function *stand_in;
    /** Set by the testing kit: these sources replace the declared sources with
     * the same names. */
    struct source_declarations source_stand_ins;
    bool stages_only;      /* the testing kit relays messages only on request */
    struct script *script; /* NULL unless `needs` includes the scripts */
};

/** `settings` must outlive the application. */
enum status application_open(const struct settings *settings, unsigned needs,
                             struct application *app,
                             struct diag *diag) MUST_CHECK;
/**
 * Only connects, without touching the schema. The caller must call db_close.
 */
enum status application_connect(const struct settings *settings, bool read_only,
                                struct db **db, struct diag *diag) MUST_CHECK;
/** Opens a connection that can write while the first one has a transaction. */
enum status application_connect_second(const struct settings *settings,
                                       struct db **db,
                                       struct diag *diag) MUST_CHECK;
/**
 * The first half of application_open, which needs no database: opens the log
 * and loads the scripts, from a bundle (script/vm/source_bundle.h) or with
 * TEXT_NONE from disk. Call application_close only after success.
 */
enum status application_load(const struct settings *settings, unsigned needs,
                             struct text bundle, struct application *app,
                             struct diag *diag) MUST_CHECK;
/**
 * Completes the opening after application_load, with the same needs. A failure
 * leaves the application unchanged, so the call may be repeated. If the caller
 * has set app->db, that connection is used, and a failure closes it.
 */
enum status application_reach(struct application *app, unsigned needs,
                              struct diag *diag) MUST_CHECK;
/** How long a starting host waits for locks that other processes hold, in
 * microseconds (run/host/start.h). A stalled host has lost its locks by
 * then. */
int64_t application_timeout(const struct settings *settings);
/**
 * Loads a bundle, or with TEXT_NONE the files on disk, into a new Lua state.
 * The caller must call script_close. CONFIG as for script_open.
 */
enum status application_script(struct application *app, struct text bundle,
                               struct script **script,
                               struct diag *diag) MUST_CHECK;
/** The two halves of application_script, for a caller that alters options. */
struct script_options application_script_options(const struct application *app,
                                                 struct text bundle);
enum status application_script_open(struct application *app,
                                    const struct script_options *options,
                                    struct script **script,
                                    struct diag *diag) MUST_CHECK;
/** Undoes application_reach. */
void application_disconnect(struct application *app);
/** Reads the time against which ages are measured: the database's clock plus
 * clock_offset. A host with a wrong clock therefore cannot delete rows
 * early. */
enum status application_clock(struct application *app, int64_t *now_us,
                              struct diag *diag) MUST_CHECK;
void application_close(struct application *app);

/** How long a host's statement waits for a lock, in microseconds. */
int64_t application_lock_timeout(const struct settings *settings);

#endif
