/*
 * Erasure backups -- reports the copies that migrations have made of a SQLite
 * file. An erasure cannot change them.
 */
#ifndef HOST_FEATURE_ERASURE_COPIES_ERASURE_BACKUPS_H
#define HOST_FEATURE_ERASURE_COPIES_ERASURE_BACKUPS_H

#include "feature/erasure/erasure_work.h"

enum status erasure_backups_report(struct erasure_work *work,
                                   struct diag *diag) MUST_CHECK;

#endif
