/*
 * Line counts -- identifies the files of Lua chunks, and counts how often their
 * lines run. Several Lua states may load one file under different names.
 */
#ifndef HOST_FRONT_KIT_LINE_COUNTS_H
#define HOST_FRONT_KIT_LINE_COUNTS_H

#include "base/arena.h"
#include "base/buffer.h"
#include "base/map.h"

#define LINE_NO_FILE (-1)

/** A line within one function. A line can hold several functions. */
struct line_place {
    int file;
    int defined; /* the first line of the function; 0 for a main chunk */
    int line;
};

/** Zero is empty. */
struct line_counts {
    struct arena arena;
    struct buffer key;
    struct map chunks; /* folder and chunk name -> file number + 1 */
    struct map files;  /* real path -> file number */
    const char **paths;
    struct map places; /* struct line_place -> index of `counts` */
    int64_t *counts;
};

/** The number of the file `name`, which may be relative to `folder`, or
 * LINE_NO_FILE if it does not exist. */
int line_counts_file(struct line_counts *counts, const char *folder,
                     const char *name);

void line_counts_add(struct line_counts *counts, struct line_place place);
int64_t line_counts_get(const struct line_counts *counts,
                        struct line_place place);
void line_counts_free(struct line_counts *counts);

#endif
