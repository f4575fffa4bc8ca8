/*
 * Dev screen -- the output of `moontide dev`. It collects the lines about each
 * message, and prints them together. Any thread may add lines.
 */
#ifndef HOST_FRONT_CLI_DEV_DEV_SCREEN_H
#define HOST_FRONT_CLI_DEV_DEV_SCREEN_H

#include "base/map.h"
#include "front/cli/cli.h"
#include "store/topic/message.h"

#include <pthread.h>

/** DEV_WARNING and DEV_ERROR quote the source line that the text names. */
enum dev_tone { DEV_PLAIN, DEV_TITLE, DEV_FAINT, DEV_WARNING, DEV_ERROR };

/** Further messages between two flushes are only counted. */
#define DEV_SCREEN_BLOCKS 20

struct dev_screen {
    const struct cli *cli;
    const char *folder; /* of the application */
    /* Masked in values. Change it only while no host runs. */
    char *const *secrets;
    const char *const *warnings; /* already printed; changes like `secrets` */
    /* private */
    pthread_mutex_t lock;
    struct arena arena;
    struct dev_block *blocks;
    size_t count, nmessages;
    int64_t omitted;
    struct arena seen_arena;
    struct map seen;
};

void dev_screen_open(struct dev_screen *screen, const struct cli *cli,
                     const char *folder);
void dev_screen_close(struct dev_screen *screen);

/** Prints a line at once. It is indented unless it is a title. */
void dev_screen_say(struct dev_screen *screen, enum dev_tone tone,
                    const char *format, ...) PRINTF_LIKE(3, 4);

/** Starts the block of a message, unless it has one. False if it is omitted. */
bool dev_screen_begin(struct dev_screen *screen, const struct uuid *id,
                      const char *format, ...) PRINTF_LIKE(3, 4);
bool dev_screen_begin_event(struct dev_screen *screen, const char *topic,
                            const struct message *message);
void dev_screen_omit(struct dev_screen *screen, int64_t events);

/** Adds a line to a message's block, or returns false if there is none. The
 * line replaces one with the same key, because a batch can be repeated. */
bool dev_screen_note(struct dev_screen *screen, const struct uuid *id,
                     const char *key, enum dev_tone tone, const char *text);
/** Adds a line that belongs to no message. */
void dev_screen_add(struct dev_screen *screen, enum dev_tone tone,
                    const char *text);
void dev_screen_flush(struct dev_screen *screen);

/** Whether this is the first call with the key since dev_screen_forget. */
bool dev_screen_is_new(struct dev_screen *screen, struct text key);
void dev_screen_forget(struct dev_screen *screen);

/** Appends the value with secrets masked. A long one ends with "...". */
void dev_screen_value(const struct dev_screen *screen, struct text value,
                      struct buffer *out);

/** The first "FILE.lua:LINE" or "FILE.sql:LINE" in the text, or TEXT_NONE. */
struct text dev_screen_location(const char *text);

#endif
