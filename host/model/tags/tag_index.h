/*
 * Tag index -- fills the index of tags with the help of the scripts, and looks
 * up events in it. The scripts index the events that are older than a rule, the
 * events that a trigger left pending and, without a trigger, all new events.
 *
 * The index may list an event that no longer has the tag, so readers check each
 * event.
 */
#ifndef HOST_MODEL_TAGS_TAG_INDEX_H
#define HOST_MODEL_TAGS_TAG_INDEX_H

#include "model/tags/tag_rules.h"

/** Indexes in transactions of its own, until *done or until the monotonic time
 * `until_us`; 0 sets no limit. Events that the scripts cannot read stay
 * pending. */
enum status tag_index_update(struct tag_index *index, int64_t until_us,
                             bool *done, struct diag *diag) MUST_CHECK;

/**
 * Makes the index complete for the names of these tags, in the caller's
 * transaction. REFUSED with the cause REFUSAL_TAGS if a long backfill remains,
 * if the rules do not agree with the scripts, if a trigger may have missed
 * events, or if an event cannot be read.
 * With index->brief, also if more than a few pages of other work remain.
 * Clears the kind of each tag that cannot be compared by value yet. A decision
 * finishes the backfill instead, if the tag has a spelling.
 */
enum status tag_index_complete(const struct tag_index *index, struct tag *tags,
                               size_t count, struct diag *diag) MUST_CHECK;

/** A read of the index that does not wait until the index is complete. */
struct tag_lookup {
    enum status (*read)(void *arg, struct diag *diag);
    /** Receives the rows that were indexed after the read. */
    void (*added)(void *arg, const struct tag_rows *rows);
    void *arg;
    bool stale; /* set if another program may have added rows too */
};

/** Like tag_index_complete, but reads the rules in the first round trip of the
 * lookup. Call event_tags_lock first. */
enum status tag_index_look_up(const struct tag_index *index, struct tag *tags,
                              size_t count, struct tag_lookup *lookup,
                              struct diag *diag) MUST_CHECK;

/** Sets *rarest to the index of the tag with the fewest events. The cost
 * follows that number. */
enum status tag_index_rarest(const struct tag_index *index,
                             const struct tag *tags, size_t count,
                             size_t *rarest, struct diag *diag) MUST_CHECK;

/** Reads up to `limit` indexed events after a position that have all of the
 * tags, in order, into `arena`. Call tag_index_complete first. */
enum status tag_index_read(const struct tag_index *index, struct tag *tags,
                           size_t ntags, int64_t after, size_t limit,
                           struct arena *arena, struct message **messages,
                           size_t *count, struct diag *diag) MUST_CHECK;

/** Replaces all tags of these distinct events with the tags of their given
 * payloads, in the caller's transaction. */
enum status tag_index_replace(const struct tag_index *index,
                              const struct message *messages, size_t count,
                              struct diag *diag) MUST_CHECK;

/** For an event whose type the scripts do not declare: REFUSED if the database
 * has a rule that gives the type one of the query's tags. */
enum status tag_index_check_unknown(const struct tag_index *index,
                                    const struct tag_query *query,
                                    const struct message *message,
                                    struct diag *diag) MUST_CHECK;

#endif
