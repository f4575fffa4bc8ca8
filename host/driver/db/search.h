/*
 * Search -- the filters by text and time that all operator lists share.
 */
#ifndef HOST_DRIVER_DB_SEARCH_H
#define HOST_DRIVER_DB_SEARCH_H

#include "driver/db/db.h"

#define SEARCH_PARAMS 3

/** A row must match every field that is set. */
struct search {
    const char *text; /* a substring; NULL: any */
    int64_t since;    /* earliest time, inclusive; 0: no limit */
    int64_t until;    /* latest time, exclusive; 0: no limit */
};

/** Whether `time` is in the range, and one of the `fields` has the text. A
 * field may be TEXT_NONE. */
bool search_matches(const struct search *search, int64_t time,
                    const struct text *fields, size_t count);
/** Whether the JSON has the text, as it is stored or as it reads. Writers
 * differ in the characters that they escape. */
bool search_in_json(const char *text, struct text json);
/** Fills the statement parameters: text, since and until, each NULL if unset.
 */
void search_bind(const struct search *search,
                 struct db_value params[SEARCH_PARAMS]);

#endif
