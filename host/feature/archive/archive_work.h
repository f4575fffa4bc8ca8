/*
 * Archive work -- the state of one run, its rows in MOONTIDE_ARCHIVES, and the
 * helpers that its steps share. Only this folder includes it.
 */
#ifndef HOST_FEATURE_ARCHIVE_ARCHIVE_WORK_H
#define HOST_FEATURE_ARCHIVE_ARCHIVE_WORK_H

#include "feature/archive/archive.h"
#include "feature/archive/archive_file.h"
#include "model/tags/tag_rules.h"

enum archive_state {
    ARCHIVE_NONE,    /* there is no row */
    ARCHIVE_WRITING, /* its streams are reserved, but not archived */
    ARCHIVE_DELETING,
    ARCHIVE_ARCHIVED,
    ARCHIVE_RESTORING,
    ARCHIVE_RESTORED,
};

struct archive_record {
    struct uuid id;
    const char *path, *digest;
    enum archive_state state;
    int64_t created_at, events, done;
    int64_t first_position, last_position;
};

struct archive_work {
    struct application *app;
    const struct archive_order *order;
    struct archive_report *report;
    struct archive_record record;
    struct archive_file file;
    struct tag_rules rules;
    int64_t selected_at; /* a monotonic time after all its streams closed */
};

/** The body of a transaction. It must recognize its own earlier commit. */
typedef enum status archive_step(struct archive_work *work, void *arg,
                                 struct diag *diag);

/** Runs and commits `step`, again after a conflict or a lost connection. With
 * `alone`, it excludes rebuilds, new subscriptions and erasures. */
enum status archive_work_transact(struct archive_work *work, bool alone,
                                  archive_step *step, void *arg,
                                  struct diag *diag) MUST_CHECK;

/** Reports progress. STOPPED if a stop was requested. */
enum status archive_work_progress(const struct archive_work *work, int64_t done,
                                  int64_t total, struct diag *diag) MUST_CHECK;

/** Sets the report's path. REFUSED on a database whose locks cannot protect an
 * archive. */
enum status archive_work_begin(const struct archive_work *work,
                               struct diag *diag) MUST_CHECK;

/** Reads the identity of the store, for a file's header. */
enum status archive_work_store(const struct archive_work *work, int64_t *store,
                               struct diag *diag) MUST_CHECK;

/** Reads work->rules, which stay empty without their table. */
enum status archive_work_read_rules(struct archive_work *work,
                                    struct diag *diag) MUST_CHECK;

/** Reads all records into the report's arena. */
enum status archive_work_list(const struct archive_work *work,
                              struct archive_record **records, size_t *count,
                              struct diag *diag) MUST_CHECK;

/** Locks work->record, and reads its state and its progress again. */
enum status archive_work_lock(struct archive_work *work,
                              struct diag *diag) MUST_CHECK;

/** BUSY, for a record that another run has taken to an unexpected state. */
enum status archive_work_overtaken(const struct archive_work *work,
                                   struct diag *diag);

/** Stores work->record, or deletes it if its state is ARCHIVE_NONE. */
enum status archive_work_save(const struct archive_work *work,
                              struct diag *diag) MUST_CHECK;

/** Gives the streams with these closing positions to work->record. */
enum status archive_work_assign(const struct archive_work *work,
                                const int64_t *closings, size_t count,
                                struct diag *diag) MUST_CHECK;

/** Takes the streams out of the archive, and saves the record with `state`. */
enum status archive_work_release(struct archive_work *work,
                                 enum archive_state state,
                                 struct diag *diag) MUST_CHECK;

/** Opens work->file and reads its header. FAILED if it cannot be opened. */
enum status archive_work_open(struct archive_work *work, const char *path,
                              struct diag *diag) MUST_CHECK;
void archive_work_close(struct archive_work *work);

/** Reads the whole file, and replaces the report's counts. */
enum status archive_work_verify(struct archive_work *work,
                                struct diag *diag) MUST_CHECK;

/** REFUSED unless the verified file is the one that work->record describes. */
enum status archive_work_compare(const struct archive_work *work,
                                 struct diag *diag) MUST_CHECK;

/** Adds an event to the report's counts. */
void archive_work_count(struct archive_report *report,
                        const struct message *event, bool stays);

/** Returns the aggregate type's table of events or of snapshots. */
const char *archive_work_table(const struct names *names, struct text type,
                               enum table_id like);

/** Fills a statement for other tables than the shared ones. */
enum status archive_work_sql(const struct archive_work *work,
                             enum sql_statement statement, enum table_id like,
                             const char *table, struct arena *arena,
                             struct db_sql *sql, struct diag *diag) MUST_CHECK;

struct archive_subscriber {
    const char *id, *name;
    int64_t position;
    bool replays;
    bool never_read; /* halted with MISSING_HISTORY before its first event */
};

enum status archive_work_subscribers(const struct archive_work *work,
                                     struct archive_subscriber **items,
                                     size_t *count,
                                     struct diag *diag) MUST_CHECK;

/** REFUSED, with the GRANT statements, unless the user may write the tables of
 * archives, and with `deletes` also delete events and snapshots. */
enum status archive_work_check_rights(const struct archive_work *work,
                                      bool deletes,
                                      struct diag *diag) MUST_CHECK;

#endif
