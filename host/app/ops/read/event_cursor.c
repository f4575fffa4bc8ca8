#include "app/ops/read/event_cursor.h"

#include "base/hash.h"
#include "base/refusal.h"
#include "base/sizes.h"
#include "store/topic/event_page.h"
#include "store/topic/events/archived_streams.h"
#include "store/topic/topic_mark.h"

#include <inttypes.h>
#include <stdlib.h>

#define WIDE_GAP 256 /* positions; a power of four */

struct anchor {
    int64_t position; /* 0: none */
    struct uuid id;
    int64_t time; /* a retried write can get its lost position again */
};

static void format(int64_t position, const struct anchor *anchor,
                   char out[EVENT_CURSOR_SIZE])
{
    snprintf(out, EVENT_CURSOR_SIZE, "%" PRId64 ".%" PRId64 ".%016" PRIx64,
             position, anchor->position,
             hash_fnv1a64(uuid_bytes(&anchor->id)) ^ (uint64_t)anchor->time);
}

static struct anchor anchor_of(const struct message *message)
{
    return (struct anchor){message->position, message->id,
                           message->occurred_at};
}

void event_cursor_of(const struct message *message, char out[EVENT_CURSOR_SIZE])
{
    const struct anchor anchor = anchor_of(message);

    format(message->position, &anchor, out);
}

/* Reads the first page of (after, upto] that has messages, if there is one. */
static enum status probe(struct application *app, const char *topic,
                         int64_t after, int64_t upto, struct event_page *page,
                         struct diag *diag)
{
    struct event_range range = {after, upto, SIZE(EVENTS_PAGE_MESSAGES),
                                SIZE(EVENTS_PAGE_BYTES)};

    for (;; range.after = page->through) {
        enum status status = event_page_read(
            topics_find(&app->topics, topic), app->db,
            &(struct event_filter){.ntypes = 0}, &range, page, diag);

        if (status != STATUS_OK || page->count > 0 || page->through >= upto ||
            page->through <= range.after)
            return status;
    }
}

/* Restarts the search at the topic's end, if the client's position is past it.
 * A source's known end may be outdated. */
static enum status skip_to_end(struct application *app, const char *topic,
                               int64_t *upto, int64_t *width, struct diag *diag)
{
    struct high_water_mark mark = {.end = *upto};
    enum status status = STATUS_OK;

    if (topic_table_source(topic) == NULL)
        status = high_water_mark_read(app->db, topic, &mark, diag);
    if (mark.end < *upto) {
        *upto = mark.end;
        *width = 1;
    }
    return status;
}

/* Finds the last message in (floor, upto]. The gap after it can have any size,
 * so the window grows until it has a message, and the rest is bisected. */
static enum status find_anchor(struct application *app, const char *topic,
                               int64_t floor, int64_t upto,
                               struct anchor *anchor, struct diag *diag)
{
    struct event_page page = {.arena = ARENA_EMPTY};
    int64_t width = 1;
    enum status status = STATUS_OK;

    *anchor = (struct anchor){.position = 0};
    while (status == STATUS_OK && upto > floor && upto > page.start) {
        const int64_t after = upto - floor > width ? upto - width : floor;

        status = probe(app, topic, after, upto, &page, diag);
        if (status == STATUS_OK && page.count > 0) {
            *anchor = anchor_of(&page.messages[page.count - 1]);
            floor = page.through;
        } else {
            upto = after;
        }
        if (anchor->position != 0)
            width = (upto - floor + 1) / 2;
        else if (width <= INT64_MAX / 4)
            width *= 4;
        if (status == STATUS_OK && anchor->position == 0 && width == WIDE_GAP)
            status = skip_to_end(app, topic, &upto, &width, diag);
    }
    event_page_free(&page);
    return status;
}

enum status event_cursor_make(struct application *app, const char *topic,
                              int64_t position, char out[EVENT_CURSOR_SIZE],
                              struct diag *diag)
{
    struct anchor anchor;
    enum status status = find_anchor(app, topic, 0, position, &anchor, diag);

    format(position, &anchor, out);
    return status;
}

/* Whether something other than a loss can explain that a message is gone. */
static enum status may_be_deleted(struct application *app, const char *topic,
                                  int64_t position, bool *may,
                                  struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct archived_streams archived = {app->db, .arena = &arena};
    struct high_water_mark mark;
    enum status status = STATUS_OK;

    *may = true;
    if (strcmp(topic, TOPIC_EVENT_STORE) == 0) {
        status = archived_streams_read(&archived, diag);
        *may = position <= archived.through;
    } else if (strcmp(topic, TOPIC_EVENT_CAPTURE) == 0) {
        status = topic_mark_read(&app->topics, app->db, topic, &mark, diag);
        *may = status == STATUS_OK && position <= mark.start;
    }
    arena_free(&arena);
    return status;
}

enum status event_cursor_check(struct application *app, const char *topic,
                               const char *text, struct diag *diag)
{
    char now[EVENT_CURSOR_SIZE], *rest;
    struct anchor found;
    int64_t position, anchor, end = 0;
    bool same = false;
    enum status status;

    if (text == NULL || strchr(text, '.') == NULL)
        return STATUS_OK;
    position = strtoll(text, &rest, 10);
    anchor = strtoll(rest + 1, &rest, 10);
    if (anchor < 0 || anchor > position || *rest != '.' || strlen(rest) != 17)
        return diag_set(diag, STATUS_USAGE,
                        "'%.100s' is neither a position nor a cursor", text);
    status = find_anchor(app, topic, anchor > 0 ? anchor - 1 : 0, position,
                         &found, diag);
    format(position, &found, now);
    if (status != STATUS_OK || strcmp(text, now) == 0)
        return status;
    if (found.position == 0)
        status = may_be_deleted(app, topic, anchor, &same, diag);
    if (status == STATUS_OK && same)
        status = topic_mark_poll(&app->topics, app->db, topic, &end, diag);
    if (status != STATUS_OK || (same && position <= end))
        return status;
    diag_set(diag, STATUS_REFUSED,
             "the events of %s up to position %" PRId64
             " are no longer those that this cursor has seen, as after "
             "a failover or restore; read again from an earlier position, and "
             "drop the ids that you know",
             topic, position);
    return refusal_set(diag, REFUSAL_HISTORY);
}
