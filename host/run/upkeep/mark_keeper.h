/*
 * Mark keeper -- advances all high-water marks for a supervisor, and decides
 * when to poll them.
 */
#ifndef HOST_RUN_UPKEEP_MARK_KEEPER_H
#define HOST_RUN_UPKEEP_MARK_KEEPER_H

#include "run/upkeep/mark_watch.h"
#include "run/upkeep/pace.h"

/** Only mark_keeper.c uses the fields. Times are monotonic. */
struct mark_keeper {
    struct mark_watch watches[HIGH_WATER_MARK_KINDS];
    struct pace pace;
    int64_t due_at;    /* time of the next poll */
    int64_t moved_at;  /* start of the last poll that saw a mark move */
    int64_t polled_at; /* end of the last poll */
    bool notified;
    _Atomic int64_t gather_us;
};

/** `owner` is the id for the marks' leases, and is borrowed. */
void mark_keeper_init(struct mark_keeper *keeper,
                      const struct settings *settings, const char *owner);

/** Forgets the marks. Call it after each reconnect. */
void mark_keeper_forget(struct mark_keeper *keeper);

/** Sets the number of consumers. Each move of a mark makes the workers run a
 * round, so moves are spaced further apart with more consumers. Safe on any
 * thread. */
void mark_keeper_set_consumers(struct mark_keeper *keeper, size_t count);

/** That spacing, in microseconds. Safe on any thread. */
int64_t mark_keeper_gather(const struct mark_keeper *keeper);

/** Call it when the database has announced new messages. */
void mark_keeper_notified(struct mark_keeper *keeper);

/** Call it when this host may have appended messages that no notification
 * announces. The next poll follows after the shortest interval. */
void mark_keeper_expect(struct mark_keeper *keeper);

/** The monotonic time of the next poll. */
int64_t mark_keeper_due(const struct mark_keeper *keeper);

/** Advances the marks. Calls `moved` as soon as one has moved, with the bit of
 * its enum high_water_mark_kind. */
enum status mark_keeper_poll(struct mark_keeper *keeper,
                             struct application *app,
                             void (*moved)(void *arg, unsigned marks),
                             void *arg, struct diag *diag) MUST_CHECK;

#endif
