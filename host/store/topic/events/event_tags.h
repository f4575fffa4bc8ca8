/*
 * Event tags -- the rows that list the events of each tag, and the locks that
 * order appends and decisions. A tag is a digest here; model/tags computes it.
 *
 * Where positions come from a sequence, a trigger writes the rows and locks the
 * tags of every append. Elsewhere the position counter orders all appends, and
 * hosts write the rows afterwards.
 */
#ifndef HOST_STORE_TOPIC_EVENTS_EVENT_TAGS_H
#define HOST_STORE_TOPIC_EVENTS_EVENT_TAGS_H

#include "base/arena.h"
#include "driver/db/db.h"
#include "store/topic/events/event_store.h"
#include "store/topic/message.h"

#define TAG_DIGEST_LEN 32

struct append_call; /* store/topic/events/append_call.h */

struct tag_row {
    struct text tag;
    int64_t position;
};

/** A list that grows in `arena`. */
struct tag_rows {
    struct arena *arena;
    struct tag_row *items;
    size_t count;
};

void tag_rows_add(struct tag_rows *rows, struct text tag, int64_t position);

/** Sorts the rows from `first` on by position or else by tag, and keeps one row
 * for each. */
void tag_rows_distinct(struct tag_rows *rows, size_t first, bool by_position);

/** Whether a trigger indexes new events in this database. */
bool event_tags_by_trigger(const struct db *db);

/** The store's copy of the key of the digests: TAG_DIGEST_LEN + 1 bytes, and ""
 * until the caller fills it. */
char *event_tags_key(struct event_store *store);

/** Makes the next append check whether it must lock tags. */
void event_tags_expect(struct event_store *store);

/** For an append, before it draws positions: queues the locks of its tags. */
enum status event_tags_lock_new(struct append_call *call,
                                struct diag *diag) MUST_CHECK;

/** The trigger of one event table. */
struct tag_trigger {
    const char *table;
    bool exists;
    int64_t version; /* changes with every ALTER; 0 unless it is enabled */
};

/** The number of event tables. The next two functions take an index below it,
 * and require event_tags_by_trigger. */
size_t event_tags_tables(const struct event_store *store);
enum status event_tags_trigger(struct event_store *store, struct db *db,
                               size_t table, struct tag_trigger *trigger,
                               struct diag *diag) MUST_CHECK;
/** Replaces *trigger with a new, enabled one. */
enum status event_tags_renew(struct event_store *store, struct db *db,
                             size_t table, struct tag_trigger *trigger,
                             struct diag *diag) MUST_CHECK;

/** Drops the triggers, if there are any. */
enum status event_tags_unwatch(struct event_store *store, struct db *db,
                               struct diag *diag) MUST_CHECK;

/** Remembers the sum of the versions of sound triggers. 0 forgets it. */
void event_tags_trust(struct event_store *store, int64_t versions);
bool event_tags_are_trusted(const struct event_store *store);
/** Queues a check that fails with CONFLICT if the trusted triggers changed. */
enum status event_tags_compare(struct event_store *store, struct db *db,
                               struct diag *diag) MUST_CHECK;

/** Queues a lock that excludes other programs that index or change the rules.
 */
enum status event_tags_lock_rules(struct db *db, struct diag *diag) MUST_CHECK;

/** Queues a lock that excludes appends with these tags until the transaction
 * ends, and with `alone` all other decisions. Without it, a wait for any later
 * lock soon fails with CONFLICT, and the caller should repeat the transaction
 * alone. */
enum status event_tags_lock(struct db *db, const struct text *tags,
                            size_t count, bool alone,
                            struct diag *diag) MUST_CHECK;

/** Deletes a page of the locks of tags without events, in its own transaction.
 * `after` is "" before the first page and after the last. */
enum status event_tags_sweep(struct db *db, char after[TAG_DIGEST_LEN + 1],
                             struct diag *diag) MUST_CHECK;

/** Records that decisions read these distinct, locked tags, and saw or wrote
 * `position`. Appends with a lower position then fail and are repeated. */
enum status event_tags_decided(struct db *db, const struct text *tags,
                               size_t count, int64_t position,
                               struct diag *diag) MUST_CHECK;

/* These two add rows to `rows`: a page of one tag in position order, and all
 * rows of distinct positions. */
enum status event_tags_page(struct db *db, struct text tag, int64_t after,
                            size_t limit, struct tag_rows *rows,
                            struct diag *diag) MUST_CHECK;
enum status event_tags_at(struct db *db, const int64_t *positions, size_t count,
                          struct tag_rows *rows, struct diag *diag) MUST_CHECK;

/** Fills the empty `rows` with all rows of distinct tags. If the database sends
 * all of their events along, *messages has them in position order, in the arena
 * of `rows`. Otherwise it is NULL. */
enum status event_tags_all(struct db *db, const struct text *tags, size_t ntags,
                           struct tag_rows *rows, struct message **messages,
                           size_t *count, struct diag *diag) MUST_CHECK;

/** Stores distinct rows unless they exist (DB_UPSERT), or deletes existing rows
 * (DB_DELETE). It only queues the statement. */
enum status event_tags_write(struct event_store *store, struct db *db,
                             enum db_bulk what, const struct tag_rows *rows,
                             struct diag *diag) MUST_CHECK;

/** Reads the events at distinct positions into `arena`, in position order. */
enum status event_tags_events(struct event_store *store, struct db *db,
                              const int64_t *positions, size_t npositions,
                              struct arena *arena, struct message **messages,
                              size_t *count, struct diag *diag) MUST_CHECK;

#endif
