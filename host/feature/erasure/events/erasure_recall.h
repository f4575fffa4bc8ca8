/*
 * Erasure recall -- lets a later run find the erased values again.
 *
 * After an erasure, the values exist only in the reported rows. The request
 * therefore keeps a line "WORDS LENGTH DIGEST" for each value in such a row.
 * WORDS name the row.
 */
#ifndef HOST_FEATURE_ERASURE_EVENTS_ERASURE_RECALL_H
#define HOST_FEATURE_ERASURE_EVENTS_ERASURE_RECALL_H

#include "feature/erasure/erasure_work.h"

#define ERASURE_RECALL_ROWS 1000 /* per table */

/** The words for a row whose key may be any text. */
const char *erasure_recall_words(struct erasure_work *work, const char *table,
                                 struct text key);

/** Records the erased values that the text holds. */
void erasure_recall_keep(struct erasure_work *work, const char *words,
                         struct text text);

/** Adds the recorded values that the text still holds to work->values. */
void erasure_recall_find(struct erasure_work *work, const char *words,
                         struct text text);

/** Whether the request has recorded values for a row of the table. */
bool erasure_recall_has_rows(struct erasure_work *work, const char *table);

/** Whether the request has recorded this value for any row. */
bool erasure_recall_knows(const struct erasure_work *work, struct text value);

#endif
