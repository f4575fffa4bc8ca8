/*
 * Archive select -- finds the streams that qualify, reserves them for
 * work->record, and writes their events to work->file. A dry run only counts.
 */
#ifndef HOST_FEATURE_ARCHIVE_ARCHIVE_SELECT_H
#define HOST_FEATURE_ARCHIVE_ARCHIVE_SELECT_H

#include "feature/archive/archive_work.h"

/** Fills the report. USAGE if the order names a type that is not closable. */
enum status archive_select(struct archive_work *work,
                           struct diag *diag) MUST_CHECK;

#endif
