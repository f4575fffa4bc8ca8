/*
 * Event print -- prints one message per line: as a table, as NDJSON with
 * --json, or in the input format of `append` with --export.
 */
#ifndef HOST_FRONT_CLI_DATA_EVENT_PRINT_H
#define HOST_FRONT_CLI_DATA_EVENT_PRINT_H

#include "base/buffer.h"
#include "front/cli/cli.h"
#include "store/topic/event_page.h"

struct event_print {
    const struct cli *cli;
    bool exported;     /* NDJSON that `append` accepts */
    bool headed;       /* the heading was printed */
    size_t type_width; /* column widths, which only grow */
    size_t key_width;
    size_t terminal_width; /* 0: not a terminal; lines are not cut */
    struct buffer line;
    struct buffer cell;
};

void event_print_start(struct event_print *print, const struct cli *cli);
void event_print_page(struct event_print *print, const struct event_page *page);
void event_print_end(struct event_print *print);

#endif
