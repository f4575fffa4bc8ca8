/*
 * Archivist -- processes that fill and close streams, archive and restore them,
 * and rebuild their projection. They can be killed at any call. In the calm
 * phase, every file is restored.
 */
#ifndef SPEC_SIMULATOR_ARCHIVIST_H
#define SPEC_SIMULATOR_ARCHIVIST_H

#include "plan.h"

struct archivists {
    const struct plan *plan;
    int numbers, tills, files;
    int running;
    bool calm; /* set by the director */
    bool done;
};

/** Without PLAN_ARCHIVES, it only sets `done`. */
void archivist_start(struct archivists *all, const struct plan *plan);

#endif
