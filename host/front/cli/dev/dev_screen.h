/*
 * Dev screen -- the output of `moontide dev`. It collects the lines about each
 * message, and prints them together. Any thread may add lines.
 */
#ifndef HOST_FRONT_CLI_DEV_DEV_SCREEN_H
#define HOST_FRONT_CLI_DEV_DEV_SCREEN_H

#include "base/map.h"
#include "front/cli/cli.h"
#include "front/kit/trace_book.h"

/** DEV_WARNING and DEV_ERROR quote the source line that the text names. */
enum dev_tone {
    DEV_PLAIN = TRACE_PLAIN,
    DEV_TITLE = TRACE_TITLE,
    DEV_FAINT = TRACE_FAINT,
    DEV_WARNING = TRACE_WARNING,
    DEV_ERROR = TRACE_ERROR,
};

/** Further messages between two flushes are only counted. */
#define DEV_SCREEN_BLOCKS 20

struct dev_screen {
    const struct cli *cli;
    const char *folder; /* of the application */
    /* Masked in values. Change it only while no host runs. */
    char *const *secrets;
    const char *const *warnings; /* already printed; changes like `secrets` */
    struct trace_book book;      /* the lines that the next flush prints */
    /* Only the host's thread uses these two. */
    int64_t omitted; /* events */
    struct buffer advice;
    /* private */
    pthread_mutex_t lock;
    struct arena seen_arena;
    struct map seen;
};

void dev_screen_open(struct dev_screen *screen, const struct cli *cli,
                     const char *folder);
void dev_screen_close(struct dev_screen *screen);

/** Prints a line at once. It is indented unless it is a title. */
void dev_screen_say(struct dev_screen *screen, enum dev_tone tone,
                    const char *format, ...) PRINTF_LIKE(3, 4);

/** Adds a line that belongs to no message. */
void dev_screen_add(struct dev_screen *screen, enum dev_tone tone,
                    const char *text);
void dev_screen_flush(struct dev_screen *screen);

/** Keeps a line for dev_screen_flush_advice, so that errors come first. */
void dev_screen_advise(struct dev_screen *screen, const char *format, ...)
    PRINTF_LIKE(2, 3);
void dev_screen_flush_advice(struct dev_screen *screen);

/** Whether this is the first call with the key since dev_screen_forget. */
bool dev_screen_is_new(struct dev_screen *screen, struct text key);
void dev_screen_forget(struct dev_screen *screen);

/** The first "FILE.lua:LINE" or "FILE.sql:LINE" in the text, or TEXT_NONE. */
struct text dev_screen_location(const char *text);

#endif
