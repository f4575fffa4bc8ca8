/*
 * SQL words -- cautious tests of a handler's statement by its words, including
 * those in quotes. A false match only costs an optimization.
 */
#ifndef HOST_MODEL_SQL_SQL_WORDS_H
#define HOST_MODEL_SQL_SQL_WORDS_H

#include "base/text.h"

/** Ignores the letter case. */
bool sql_words_have(struct text statement, const char *word);

/** Whether a query may write or lock. */
bool sql_words_change_state(struct text query);

#endif
