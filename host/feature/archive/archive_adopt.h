/*
 * Archive adopt -- lets a file replace the recorded ones. It compares the file
 * with the streams that the database has archived, and assigns those that match
 * to the file's own record. The restore then proceeds as for any file.
 */
#ifndef HOST_FEATURE_ARCHIVE_ARCHIVE_ADOPT_H
#define HOST_FEATURE_ARCHIVE_ARCHIVE_ADOPT_H

#include "feature/archive/archive_work.h"

/** Its data lives in the report's arena. */
struct archive_adoption {
    int64_t changes; /* of the archived streams, before the records were read */
    struct archive_record *records;
    size_t nrecords;
    /* set by archive_adopt_survey */
    struct archive_report *shares; /* what the file has of each record */
    int64_t *closings;             /* of the file's archived streams */
    size_t count;
    bool alters; /* the file has an erasure that the database lacks */
};

/** Reads the records, and zeroes the rest. */
enum status archive_adopt_open(struct archive_work *work,
                               struct archive_adoption *adoption,
                               struct diag *diag) MUST_CHECK;

/** Only reads. If the file has archived streams, the report then counts only
 * these. REFUSED if one of them does not match, or cannot be erased. */
enum status archive_adopt_survey(struct archive_work *work,
                                 struct archive_adoption *adoption,
                                 struct diag *diag) MUST_CHECK;

/** Takes the surveyed streams, and leaves the state ARCHIVE_RESTORING. BUSY if
 * the archives have changed since they were read. */
enum status archive_adopt_take(struct archive_work *work,
                               struct archive_adoption *adoption,
                               struct diag *diag) MUST_CHECK;

#endif
