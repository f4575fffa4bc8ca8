/*
 * Schedule declaration -- a schedule as a script declares it.
 */
#ifndef HOST_MODEL_SCHEDULE_DECLARATION_H
#define HOST_MODEL_SCHEDULE_DECLARATION_H

#include "base/digest.h"

/** Policy for due times that passed while no host was firing the schedule. */
enum schedule_missed { SCHEDULE_ONCE, SCHEDULE_ALL, SCHEDULE_SKIP };

/** Owned by the script. */
struct schedule_declaration {
    const char *name;
    const char *renamed_from; /* or NULL */
    const char *file;
    int line;
    const char *timing;  /* "0 3 * * * Europe/Oslo", "every 5m" */
    const char *warning; /* or NULL */
    const char *type, *key;
    struct text payload;
    enum schedule_missed missed;
    bool
        skips_overlap; /* no event while the previous one has unfinished jobs */
    char digest[DIGEST_LEN + 1]; /* changes with any key of the declaration */
    int next; /* script reference to the function that computes due times */
};

struct schedule_declarations {
    const struct schedule_declaration *items;
    size_t count;
};

#endif
