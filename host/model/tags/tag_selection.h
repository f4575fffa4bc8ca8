/*
 * Tag selection -- locks the tags of queries, and then finds their events. No
 * other transaction can add a matching event until this one ends, so a decision
 * never has to be repeated.
 */
#ifndef HOST_MODEL_TAGS_TAG_SELECTION_H
#define HOST_MODEL_TAGS_TAG_SELECTION_H

#include "model/tags/tag_index.h"

struct tag_selection {
    struct tag_query query; /* set by the caller; the rest starts as zero */
    struct text *digests;   /* of every tag in the query */
    size_t ndigests;
    int64_t *positions; /* ascending; includes all matching events */
    size_t count;
    /* If the events are few, those of all selections, in position order. */
    const struct message *loaded;
    size_t nloaded;
};

/** Fills the selections from `arena`, in the caller's transaction. The number
 * of round trips does not depend on `count`, unless an item has several tags.
 * REFUSED as tag_index_complete. */
enum status tag_selections_open(const struct tag_index *index,
                                struct tag_selection **selections, size_t count,
                                struct arena *arena,
                                struct diag *diag) MUST_CHECK;

/** Reads a page of events into `arena`, and advances *next, an index in
 * `positions` that starts at 0. */
enum status tag_selection_read(const struct tag_index *index,
                               const struct tag_selection *selection,
                               size_t *next, struct arena *arena,
                               struct message **messages, size_t *count,
                               struct diag *diag) MUST_CHECK;

/** Call it after appending, with the last position that the decisions have read
 * or written. */
enum status tag_selections_decided(const struct tag_index *index,
                                   struct tag_selection **selections,
                                   size_t count, int64_t position,
                                   struct arena *arena,
                                   struct diag *diag) MUST_CHECK;

#endif
