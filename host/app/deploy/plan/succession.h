/*
 * Succession -- whether a host deploys its own files without being told to.
 */
#ifndef HOST_APP_DEPLOY_PLAN_SUCCESSION_H
#define HOST_APP_DEPLOY_PLAN_SUCCESSION_H

#include <stdbool.h>

/** The facts about a host whose files differ from the current release. */
struct succession_case {
    bool is_new;     /* its files were never deployed */
    bool is_earlier; /* they were first deployed before the current release */
    bool arrived;    /* it got them after the current release was deployed */
    bool until_idle;
    bool chosen;     /* `deploy` or `rollback` made the release current */
    bool by_start;   /* a start did */
    bool has_host;   /* another live host has the current release's files */
    bool has_rival;  /* another live host has any other files than this one */
    bool abandoned;  /* `has_host` has been false for deploy.abandon_after */
    bool unrunnable; /* no live host could run the release for one lease */
    bool outranked;  /* another live host has more recent files to go back to */
};

enum succession {
    SUCCESSION_FOLLOWS,
    SUCCESSION_WATCHES, /* it deploys if the release is abandoned */
    SUCCESSION_AWAITS,  /* it deploys as soon as the other hosts are gone */
    SUCCESSION_DEPLOYS,
};

enum succession succession_decide(struct succession_case given);

#endif
