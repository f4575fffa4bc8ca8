/*
 * Archived replay -- the rules for a consumer that would read archived events.
 * A replay skips all that remains of archived streams. It is allowed if the
 * consumer keeps their read models, or is marked as incomplete.
 */
#ifndef HOST_ENGINE_ROWS_ARCHIVED_REPLAY_H
#define HOST_ENGINE_ROWS_ARCHIVED_REPLAY_H

#include "engine/rows/registry.h"
#include "store/schema/state_table.h"
#include "store/topic/events/archived_streams.h"

/** The kind of the rows in MOONTIDE_STATE that count a consumer's kept read
 * models. Their names are consumer ids. */
#define ARCHIVED_REPLAY_KIND "kept-rows"

/** Sets *through to the position up to which a reader with this filter skips
 * archived streams, or 0. Sets *missing if the consumer may not do so. Lists
 * the files, unless `files` is NULL. */
enum status archived_replay_read(struct db *db, const char *consumer_id,
                                 const struct event_filter *filter,
                                 int64_t *through, bool *missing,
                                 struct buffer *files,
                                 struct diag *diag) MUST_CHECK;

/** Flags the consumer as incomplete up to `through`. 0 removes the flag. */
enum status archived_replay_flag(struct db *db, const char *consumer_id,
                                 const char *source, int64_t through,
                                 struct diag *diag) MUST_CHECK;

/** Records the aggregate type and the `named` event types behind the sources
 * part of a fingerprint. A later rebuild compares them with its own. */
enum status archived_replay_note_types(const struct state_table *state,
                                       const struct fingerprint *fingerprint,
                                       const struct event_filter *filter,
                                       size_t named,
                                       struct diag *diag) MUST_CHECK;

/** A rebuild of a projection that reads the event store. Pointers are
 * borrowed. */
struct archived_rebuild {
    struct db *db;
    const struct names *names;
    const char *projection;
    const struct fingerprint *fingerprint;
    struct event_filter filter;
    size_t named; /* the length of filter.types, even if "*" is among them */
    const char *table; /* NULL unless each read model belongs to one stream */
    bool table_changes;
    bool force;
    /* set by archived_rebuild_judge */
    bool used;        /* see struct archived_streams */
    bool keeps;       /* the read models of archived streams stay */
    int64_t rows;     /* their number */
    int64_t loses_to; /* the projection becomes incomplete up to here, or 0 */
};

/** REFUSED, naming the files, if the rebuild would lose archived events. With
 * `locks`, the verdict holds until the caller's write transaction ends. Call it
 * before the checkpoints are reset. */
enum status archived_rebuild_judge(struct archived_rebuild *rebuild, bool locks,
                                   struct diag *diag) MUST_CHECK;

/** Carries out the verdict for a rebuild in place. */
enum status archived_rebuild_apply(const struct archived_rebuild *rebuild,
                                   const char *consumer_id, int64_t epoch,
                                   struct diag *diag) MUST_CHECK;

/** Carries out the verdict for the new version of a side-by-side rebuild.
 * `columns` is a list for SQL. */
enum status archived_rebuild_copy(const struct archived_rebuild *rebuild,
                                  const char *consumer_id, const char *table,
                                  const char *columns,
                                  struct diag *diag) MUST_CHECK;

#endif
