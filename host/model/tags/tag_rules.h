/*
 * Tag rules -- the database's record of the declared tags: one rule per event
 * type and tag name, with the progress of its index. Programs with different
 * scripts share the rules, and each uses only those that agree with its own.
 */
#ifndef HOST_MODEL_TAGS_TAG_RULES_H
#define HOST_MODEL_TAGS_TAG_RULES_H

#include "model/event_types.h"
#include "model/handler.h"
#include "store/topic/events/event_tags.h"

/** What the functions of this folder work with. All pointers are borrowed. */
struct tag_index {
    struct db *db;
    const struct names *names;
    struct event_store *store;
    const struct event_types *types;
    struct handler handler;
    bool brief;            /* the caller is a handler, which has a time limit */
    bool alone;            /* see event_tags_lock */
    bool decides;          /* the caller is a decision */
    int64_t pending_after; /* where tag_index_update continues; initially 0 */
};

struct tag_rule {
    struct text type, name;
    int64_t revision;
    struct text paths;       /* see struct event_tag */
    struct text pending_tag; /* lists events that the scripts must index */
    int64_t indexed_to;
    int64_t backfill_to;   /* the last event that is older than the rule */
    int64_t first_pending; /* 0: none */
    const struct event_tag *declared; /* NULL if the scripts lack the tag */
    bool agrees;                      /* the scripts compute the same tags */
};

struct tag_rules {
    struct tag_rule *items; /* sorted by name and type */
    size_t count;
    struct tag_rule *spellings; /* see tag_spelling.h */
    size_t nspellings;
    struct text key; /* of the digests */
};

/** Reads the rules into `arena`, and refreshes the store's key. CONFLICT if the
 * key has changed, which invalidates earlier digests. */
enum status tag_rules_read(const struct tag_index *index, struct arena *arena,
                           struct tag_rules *rules,
                           struct diag *diag) MUST_CHECK;

/** The two halves of tag_rules_read. Send the queue between them. */
enum status tag_rules_queue(const struct tag_index *index, struct arena *arena,
                            struct tag_rules *rules,
                            struct diag *diag) MUST_CHECK;
enum status tag_rules_take_key(const struct tag_index *index,
                               const struct tag_rules *rules,
                               struct diag *diag) MUST_CHECK;

/** Queues a statement that stores (DB_UPSERT) or deletes (DB_DELETE) rules. */
enum status tag_rules_write(const struct tag_index *index, enum db_bulk what,
                            const struct tag_rules *rules,
                            struct diag *diag) MUST_CHECK;

/** NULL if there is no such rule. */
const struct tag_rule *tag_rules_find(const struct tag_rules *rules,
                                      const struct event_type *type,
                                      const struct event_tag *tag);

/** Whether any event type has a rule with this name. */
bool tag_rules_have(const struct tag_rules *rules, struct text name);

/** Whether the rule's backfill is too long for a decision to finish. */
bool tag_rules_is_behind(const struct tag_rule *rule);

/** Whether each declared rule with this name is stored, agrees, and is not
 * behind. */
bool tag_rules_are_ready(const struct tag_rules *rules,
                         const struct event_types *types, struct text name);

/** The last position that an event has drawn. */
enum status tag_rules_end(const struct tag_index *index, int64_t *end,
                          struct diag *diag) MUST_CHECK;

/** The keyed digests of a tag's exact text and, if it differs, of its canonical
 * text. */
struct tag_digests {
    char items[2][TAG_DIGEST_LEN + 1];
    size_t count;
};

/** The rules must have been read once. */
void tag_rules_digests(const struct tag_index *index, const struct tag *tag,
                       struct tag_digests *digests);

/** Like tag_rules_digests, but reads the rules if necessary. REFUSED if no tag
 * was ever declared. */
enum status tag_rules_load_digests(const struct tag_index *index,
                                   const struct tag *tag,
                                   struct tag_digests *digests,
                                   struct diag *diag) MUST_CHECK;

enum tag_change {
    TAGS_ADD,     /* stores only the rules that are missing */
    TAGS_DECLARE, /* stores new and changed rules, but no older revision */
    TAGS_AGAIN,   /* stores every declared rule, and restarts its backfill */
    TAGS_REPAIR,  /* without a long wait: replaces bad triggers, and adds the
                   * missing forms of the stored tags */
    TAGS_PRUNE,   /* deletes the rules that the scripts do not declare */
};

/** Changes the rules in its own transaction, which waits for running appends.
 * Only reads if there is nothing to change. *changed counts rules. */
enum status tag_rules_change(const struct tag_index *index, enum tag_change how,
                             size_t *changed, struct diag *diag) MUST_CHECK;

#endif
