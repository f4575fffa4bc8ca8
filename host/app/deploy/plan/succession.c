/*
 * The first row that applies decides:
 *
 *   until_idle, beside a rival             follows
 *   new files that have just arrived       deploys
 *   an operator chose the release          follows
 *   no host can run the release            deploys
 *   known files that have just arrived     deploys once no host has the release
 *   earlier files, and a start deployed    deploys once the release is
 * abandoned otherwise                              follows
 *
 * To deploy is to go back to the release that an operator has chosen over the
 * files, if there is one (app/deploy/apply/candidate.h).
 *
 * Invariant: only the arrival of files moves an application forward, so a host
 * that returns after a freeze cannot undo a rollback.
 *
 * Example: B has release 2, and freezes. A starts with release 1, and deploys
 * it when B expires. B returns and follows, even if A stops later.
 */
#include "app/deploy/plan/succession.h"

enum succession succession_decide(struct succession_case given)
{
    if (given.until_idle && given.has_rival)
        return SUCCESSION_FOLLOWS;
    if (given.is_new && given.arrived)
        return SUCCESSION_DEPLOYS;
    if (given.chosen)
        return SUCCESSION_FOLLOWS;
    if (given.unrunnable)
        return SUCCESSION_DEPLOYS;
    if (given.arrived)
        return given.has_host ? SUCCESSION_AWAITS : SUCCESSION_DEPLOYS;
    if (!given.is_earlier || !given.by_start)
        return SUCCESSION_FOLLOWS;
    return given.abandoned && !given.outranked ? SUCCESSION_DEPLOYS
                                               : SUCCESSION_WATCHES;
}
