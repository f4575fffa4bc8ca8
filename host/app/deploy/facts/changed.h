/*
 * Changed -- whether a consumer differs between two releases. A deployment
 * stops and fences exactly those consumers.
 */
#ifndef HOST_APP_DEPLOY_FACTS_CHANGED_H
#define HOST_APP_DEPLOY_FACTS_CHANGED_H

#include "script/script.h"

enum changed {
    CHANGED_NOT,
    CHANGED_CODE, /* or anything else, or it is removed */
    CHANGED_KEY,  /* its messages may get other keys */
};

/** `former` is a declaration of `previous`, the release before `next`. */
enum changed changed_in(const struct script *previous,
                        const struct script *next,
                        const struct declaration *former);

#endif
