/*
 * Codes -- the explanation of each finding of a plan, each problem and note of
 * a status report, and each failure class. embed.py generates the tables from
 * the text files of this folder.
 */
#ifndef HOST_FRONT_CODES_CODES_H
#define HOST_FRONT_CODES_CODES_H

#include "base/text.h"

/** The closing hint of text that names codes; a format for one code. */
#define CODES_HINT                                                             \
    "hint: `moontide explain %s` prints the cause, risk and remedy"

/** In the last three texts, each line is a paragraph or an item after "* ". */
struct code {
    const char *name;    /* such as "plan/stranded" */
    const char *subject; /* the title of its group */
    const char *start,
        *reload;     /* both the verdict of a finding; otherwise NULL */
    const char *see; /* a page of the manual */
    const char *summary;
    const char *cause, *risk, *remedy;
};

/** Both lists have the same order, and end with a NULL name. */
extern const struct code codes_all[];
extern const char *const codes_names[];

/** The code with exactly this name, or NULL. */
const struct code *codes_find(const char *name);

/** The code of the class that a failure's reason begins with, or NULL. */
const struct code *codes_of_failure(struct text reason);

#endif
