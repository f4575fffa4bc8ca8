/*
 * Shadow -- the stored state of a side-by-side rebuild: a row of
 * MOONTIDE_REBUILDS and a second consumer, NAME@shadow. That consumer is the
 * new version before the switch, and the previous version after it. Every
 * function needs a transaction.
 */
#ifndef HOST_ENGINE_ROWS_SHADOW_H
#define HOST_ENGINE_ROWS_SHADOW_H

#include "engine/rows/registry.h"
#include "store/schema/names.h"

#define SHADOW_SUFFIX "@shadow"

/* An erasure records the id of the previous version's consumer with this line.
 * An open erasure of version 0.3.0 has the kept table instead. */
#define SHADOW_UNERASED "kept-tables %s\n"

enum shadow_phase {
    SHADOW_NONE,
    SHADOW_BUILDING,
    SHADOW_SWITCHING, /* the consumers are swapped; the tables may not be
                         swapped yet */
    /* the topic and the epochs are being updated to match the new table */
    SHADOW_SYNCING,
    SHADOW_KEPT, /* the previous table is available for a rollback */
    SHADOW_DROPPING,
};

struct shadow {
    struct db *db;
    const struct names *names;
    const char *projection;
    struct arena arena; /* holds the strings below, until the next read */
    const char *name;   /* name of the second consumer */
    struct consumer_row live, row;

    enum shadow_phase phase;
    const char *live_table, *table;
    const char *incoming; /* while SWITCHING: the table that becomes live */
    bool rollback;
    int64_t keep_us, since_us;
    const char *synced_through; /* last key synced; NULL before the first */
    const char *error;          /* error of the last step, or NULL */
    /* The transactions that were open when the shadow caught up and are still
     * open. NULL if the shadow has not caught up. */
    const char *old_snapshots;

    int64_t position;
    int64_t replay_through; /* 0: the replay has ended */
    int64_t behind;         /* positions behind the live version */
    /* Messages that are undelivered in the shadow, but that the live version
     * has applied. */
    int64_t unapplied;
    int64_t hosts;
};

const char *shadow_phase_word(enum shadow_phase phase);
/** The length of NAME in NAME@shadow; 0 for any other consumer. */
size_t shadow_name_stem(const char *consumer);

/** Reads the rebuild's state. The caller sets db, names and
 * projection. MOONTIDE_REBUILDS is read only if the second consumer exists. */
enum status shadow_read(struct shadow *shadow, struct diag *diag) MUST_CHECK;
/** Like shadow_read, but always reads MOONTIDE_REBUILDS. */
enum status shadow_read_record(struct shadow *shadow,
                               struct diag *diag) MUST_CHECK;
/** Locks out other rebuild steps and the batches of both consumers, then reads
 * the rebuild's state. */
enum status shadow_lock(struct shadow *shadow, struct diag *diag) MUST_CHECK;
void shadow_free(struct shadow *shadow);

/** Whether the second consumer has exactly this declaration. */
bool shadow_matches(const struct shadow *shadow,
                    const struct fingerprint *declared);
bool shadow_awaits_snapshots(const struct shadow *shadow);
/** Whether only the lag (`behind`) and old snapshots can still prevent the
 * switch to the shadow. */
bool shadow_is_replayed(const struct shadow *shadow);
/** An epoch above those of both consumers. */
int64_t shadow_next_epoch(const struct shadow *shadow);

enum status shadow_write(const struct shadow *shadow,
                         struct diag *diag) MUST_CHECK;
/** Swaps the names of the consumers, and with them all progress. A new epoch
 * fences the hosts that run either of them. */
enum status shadow_swap(const struct shadow *shadow, int64_t now_us,
                        struct diag *diag) MUST_CHECK;
/** Deletes the record and the second consumer. */
enum status shadow_delete(const struct shadow *shadow,
                          struct diag *diag) MUST_CHECK;

#endif
