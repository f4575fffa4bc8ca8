/*
 * Typed events -- makes the database ready for the typed events of a script.
 */
#ifndef HOST_APP_TYPED_EVENTS_H
#define HOST_APP_TYPED_EVENTS_H

#include "app/application.h"
#include "model/typed/typed_store.h"

/** `script` may be NULL. */
struct typed_env typed_events_env(struct application *app,
                                  const struct script *script,
                                  struct arena *arena);

/** Runs the typed-event checks that need no database. */
enum status typed_events_check_names(struct application *app,
                                     const struct script *script,
                                     struct diag *diag) MUST_CHECK;

/** Reads which types are stored for a removed job handler. typed_events_create
 * does so too. */
enum status typed_events_mark_subscribed(struct application *app,
                                         const struct script *script,
                                         struct diag *diag) MUST_CHECK;

struct typed_review {
    struct typed_env env;
    bool create;
    bool previews;               /* for the plan */
    bool has_types;              /* typed_events_each has found one */
    int64_t checked, unreadable; /* stored events */
    struct diag first;           /* of the unreadable ones */
};

typedef enum status (*typed_events_fn)(struct typed_review *review,
                                       const struct event_type *type,
                                       struct diag *diag);

/** Calls `fn` for each stored type, and adds the type's place to its error. */
enum status typed_events_each(struct typed_review *review, typed_events_fn fn,
                              struct diag *diag) MUST_CHECK;
/** Compares the tables of one type, and creates them if the review does. */
enum status typed_events_prepare_type(struct typed_review *review,
                                      const struct event_type *type,
                                      struct diag *diag) MUST_CHECK;

/** Prepares the database for the script's typed events, unless this script was
 * the last one prepared. No transaction may be open. */
enum status typed_events_prepare(struct application *app,
                                 const struct script *script,
                                 struct diag *diag) MUST_CHECK;

bool typed_events_are_prepared(const struct application *app,
                               const struct script *script);

/** The steps of typed_events_prepare before and after the listeners' `tables`
 * files. The first only creates tables. */
enum status typed_events_create(struct application *app,
                                const struct script *script,
                                struct diag *diag) MUST_CHECK;
enum status typed_events_record(struct application *app,
                                const struct script *script,
                                struct diag *diag) MUST_CHECK;

#endif
