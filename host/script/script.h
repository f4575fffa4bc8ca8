/*
 * Script -- one loaded application: a Lua state with the sandbox, every file
 * of the scripts folder, and what they declare. A reload is a new script.
 *
 * One thread; no state is shared between scripts. Only script/vm/lua_call.c
 * calls lua_pcall.
 */
#ifndef HOST_SCRIPT_SCRIPT_H
#define HOST_SCRIPT_SCRIPT_H

#include "base/clock.h"
#include "base/log.h"
#include "driver/net/connector.h"
#include "model/event_types.h"
#include "model/first_name.h"
#include "model/handler.h"
#include "model/inbox_declaration.h"
#include "model/publisher.h"
#include "model/query_declaration.h"
#include "model/schedule_declaration.h"
#include "script/vm/script_inputs.h"
#include "script/vm/source_set.h"
#include "store/source/source_row.h"
#include "store/topic/events/append.h"

struct attempt_slot; /* engine/core/attempt_slot.h */
struct script;       /* script/script.c */

struct script_limits {
    int64_t time_us; /* time limit per handler call */
    int64_t memory;  /* limit in bytes per Lua state */
    int64_t payload; /* limit in bytes per stored state */
};

struct script_options {
    const char *app_dir; /* folder of moontide.conf.lua */
    const char *scripts; /* folder of declarations, relative to app_dir */
    /* A source bundle to load instead of the files on disk; unused if .data is
     * NULL. Its `strict` and `app` replace those of `inputs`. */
    struct text bundle;
    const char *version; /* that the bundle must have, or NULL */
    const char *dialect; /* picks SQL texts given per dialect */
    int partitions;
    struct script_limits limits;
    struct failure_policy policy; /* default for declarations */
    bool jit;
    const char *const *grants; /* NULL-terminated names, or NULL */
    struct script_inputs inputs;
    const struct clock *clock;
    const struct log *log;
};

/**
 * Loads and checks every file. CONFIG gives the first error as
 * "handlers/x.lua:12: problem and remedy". INVALID if the bundle is damaged.
 */
enum status script_open(const struct script_options *options,
                        struct script **script, struct diag *diag) MUST_CHECK;
void script_close(struct script *script); /* NULL is allowed */

/**
 * The declared consumers, ordered by file name and then by place in the file.
 */
const struct declaration *script_declarations(const struct script *script,
                                              size_t *count);

/** The digest of the release: all loaded files, and script_settings. */
const char *script_version(const struct script *script);

/**
 * The loaded files, sorted by name: handlers, required modules and SQL files.
 */
const struct source_digest *script_files(const struct script *script,
                                         size_t *count);

const struct source_settings *script_settings(const struct script *script);

/** Appends the release as it was read, for script_options.bundle. */
void script_bundle(const struct script *script, struct buffer *out);

/**
 * Warnings from loading, such as upvalues assigned in handlers. The list is
 * NULL-terminated and owned by the script.
 */
const char *const *script_warnings(struct script *script);
void script_log_warnings(struct script *script, const struct log *log);

/** Appends the application's LuaCATS annotations. FAILED if the Lua state has
 * reached a limit. */
enum status script_annotations(struct script *script, struct buffer *out,
                               struct diag *diag) MUST_CHECK;

/** The release's `strict`, which may differ from the host's setting. */
bool script_is_strict(const struct script *script);

/** One message for each declaration that `strict` would protect. */
const struct text *script_exposed(const struct script *script, size_t *count);

/**
 * Fills in the revisions and checks the payloads of events that are about to be
 * appended; see script/call/event_check.h. On INVALID, *bad is the index of the
 * event.
 */
enum status script_check_events(const struct script *script,
                                struct append_event *events, size_t count,
                                size_t *bad, struct diag *diag) MUST_CHECK;

/** Upcasts a stored event; see script/call/personal_call.h. */
enum status script_event_parts(struct script *script,
                               const struct message *message,
                               struct arena *arena, struct event_part **parts,
                               size_t *count, struct diag *diag) MUST_CHECK;

/** The declared aggregates. */
const struct declaration *script_aggregates(const struct script *script,
                                            size_t *count);

/** The declared event types. */
const struct event_types *script_event_types(const struct script *script);

/** The declared publishers, by name. */
const struct publishers *script_publishers(const struct script *script);

/** Calls the function of a declared publisher. Errors are in `arena`. */
struct connector_result script_publish(struct script *script,
                                       const char *publisher,
                                       const struct cloudevent *event,
                                       struct arena *arena);

const struct inbox_declarations *script_inboxes(const struct script *script);

const struct first_name *script_first_names(const struct script *script,
                                            size_t *count);
/** Call it before the inboxes or outboxes are used. `stored` is copied. */
void script_set_first_name(struct script *script, size_t index,
                           const char *stored);

/** Calls the `map` of an inbox; see script/call/inbox_call.h. */
enum status script_inbox_map(struct script *script, const char *inbox,
                             const struct inbox_input *input,
                             struct buffer *out, char trace[FAILURE_TRACE_SIZE],
                             struct diag *diag) MUST_CHECK;

/** Like script_check_events, for one event. If the event's aggregate is
 * declared, it must also have an `apply` for the type. */
enum status script_inbox_check(struct script *script,
                               struct append_event *event,
                               struct diag *diag) MUST_CHECK;

const struct schedule_declarations *
script_schedules(const struct script *script);

/** Computes the schedule's first due time after `after`, or CLOCK_MAX if there
 * is none. FAILED if the Lua state has reached a limit. */
enum status script_schedule_next(const struct script *script,
                                 const struct schedule_declaration *schedule,
                                 int64_t after, int64_t *next,
                                 struct diag *diag) MUST_CHECK;

const struct query_declarations *script_queries(const struct script *script);

const struct source_declarations *script_sources(const struct script *script);

/** Calls the `map` of a source; see script/call/source_call.h. */
enum status script_source_map(struct script *script, const char *source,
                              struct source_row *row, struct arena *arena,
                              bool *keep, struct diag *diag) MUST_CHECK;

/** Returns the handler through which the models call this script's code. */
struct handler script_handler(struct script *script);

/** Records each later call of user code in the slot, which is borrowed. A NULL
 * slot stops the recording. */
void script_watch(struct script *script, struct attempt_slot *slot);

/** Makes the next `times` calls of the handler fail with "failure asked for
 * by the test". Testing kit only. */
void script_fail_next(struct script *script, const char *consumer,
                      const char *type, int times);

/** For tests: replaces the result of one step's `when`, until the next call. */
void script_choose(struct script *script, struct handler_choice choice);

#endif
