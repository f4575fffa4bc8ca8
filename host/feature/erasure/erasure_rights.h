/*
 * Erasure rights -- checks the privileges of an erasure before it starts. It
 * needs more than a host, whose user should not be able to update events.
 */
#ifndef HOST_FEATURE_ERASURE_ERASURE_RIGHTS_H
#define HOST_FEATURE_ERASURE_ERASURE_RIGHTS_H

#include "app/application.h"

/** REFUSED names the user, table and privilege. No transaction may be open. */
enum status erasure_rights_check(struct application *app,
                                 struct diag *diag) MUST_CHECK;

#endif
