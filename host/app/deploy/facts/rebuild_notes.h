/*
 * Rebuild notes -- how the scripts of a rebuild differ from the deployed ones,
 * as far as an operator must know it. A rebuild replaces the stored facts, so
 * read the notes first.
 */
#ifndef HOST_APP_DEPLOY_FACTS_REBUILD_NOTES_H
#define HOST_APP_DEPLOY_FACTS_REBUILD_NOTES_H

#include "app/application.h"

struct rebuild_notes {
    /* The types that the stored declaration reads, and the loaded one does not.
     * There are none if the manifest does not know that declaration. */
    struct text *dropped;
    size_t ndropped;
};

/** Uses its own transaction. The result lives in `arena`. It is empty unless
 * the scripts declare a projection of that name. */
enum status rebuild_notes_read(struct application *app, const char *consumer,
                               struct arena *arena, struct rebuild_notes *notes,
                               struct diag *diag) MUST_CHECK;

#endif
