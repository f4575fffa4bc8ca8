/*
 * Read chain -- waits for a position through projections of projections. Once
 * a projection has applied the position, its readers must reach the end that
 * its topic had at that time.
 */
#ifndef HOST_APP_OPS_READ_READ_CHAIN_H
#define HOST_APP_OPS_READ_READ_CHAIN_H

#include "app/ops/read/read_progress.h"

/** One wait. It keeps the ends between checks, so that it ends under traffic.
 */
struct read_chain {
    struct text topic;
    int64_t position;
    bool past_dead_letters;
    struct arena *arena; /* lasts as long as the wait */
    struct read_chain_end *ends;
    size_t nends;
    struct read_obstacle obstacle;
};

/** The projection that writes the topic, or NULL. */
const struct declaration *read_chain_writer(const struct script *script,
                                            const char *topic);

/** Whether the projection reads the topic, directly or through others. */
bool read_chain_reaches(const struct script *script,
                        const struct declaration *projection,
                        struct text topic);

/** Like read_progress_check, for any topic that the projection reaches. */
enum status read_chain_check(struct read_chain *chain,
                             struct read_progress *progress, const char *key,
                             bool *applied, struct diag *diag) MUST_CHECK;

#endif
