/*
 * A reason began with its class and a colon. Three states were told from the
 * rest of their class only by the text that followed.
 */
#include "store/migration/conversions.h"

#include <string.h>

#define CLASS_MAX 32

static const struct {
    const char *start, *class;
} SUBCLASSES[] = {
    {"crash: the host that made this attempt ended without a word",
     "crash.unfinished"},
    {"crash: the host that had this message, or some behind it, in hand ended "
     "without a word",
     "crash.page"},
    {"association: an earlier message is undelivered", "association.doubt"},
};

static struct text class_of(const char *reason)
{
    const size_t len = strspn(reason, "abcdefghijklmnopqrstuvwxyz_-");

    for (size_t i = 0; i < sizeof(SUBCLASSES) / sizeof(*SUBCLASSES); i++)
        if (strncmp(reason, SUBCLASSES[i].start, strlen(SUBCLASSES[i].start)) ==
            0)
            return text_of(SUBCLASSES[i].class);
    /* Any other reason was written by hand. */
    return len > 0 && len <= CLASS_MAX && reason[len] == ':'
               ? (struct text){reason, len}
               : TEXT_LITERAL("error");
}

enum status convert_failure_class(struct migration_page *page,
                                  struct db_rows *row, struct diag *diag)
{
    const char *reason = arena_string(migration_arena(page),
                                      db_get_text(row, 1));
    const struct db_value values[] = {db_uuid(db_get_uuid(row, 0)),
                                      db_text_value(class_of(reason))};

    (void)diag;
    migration_write(page, "class", values, 2);
    return STATUS_OK;
}
