/*
 * Source parts -- the state of a source in one process. Private to this folder.
 */
#ifndef HOST_STORE_SOURCE_SOURCE_PARTS_H
#define HOST_STORE_SOURCE_SOURCE_PARTS_H

#include "base/clock.h"
#include "store/source/source.h"
#include "store/source/source_cache.h"
#include "store/source/source_store.h"

struct source {
    const struct source_env *env;
    struct source_list *list;
    struct source *next;
    struct topic *topic;
    struct arena arena;                 /* holds `declared` */
    struct source_declaration declared; /* has no name if never declared */

    struct source_feed *feed;  /* NULL until the source is used */
    struct source_notes notes; /* as stored when the feed was created */
    uint64_t url_hash;         /* of the feed's URL */
    int64_t located_at; /* the failed poll after which it was last compared */
    bool borrows;       /* the feed uses the host's connection */
    void (*wake)(void *arg); /* set in a host */
    void *wake_arg;
    bool stays;                  /* the host runs until it is stopped */
    struct source_report report; /* the latest report from the feed */
    int64_t unanswered_at; /* monotonic time of the last poll that timed out */

    struct source_cache cache;
    bool awaited;
    struct arena scratch; /* for one mapped row */

    struct source_job *probe;
    struct buffer probe_owner;
    int64_t probed_at; /* monotonic time when the search last ran */
};

/** Creates the feed if there is none. Errors are also kept in source->report,
 * except for errors of the host's database. */
enum status source_open(struct source *source, struct diag *diag) MUST_CHECK;

/** The watch that the list's sources in this database share. The list holds it.
 */
struct source_watch *source_list_watch(struct source_list *list,
                                       const struct source_place *place);
/** Outside a host, only the sources that were used last stay connected. */
void source_list_use(struct source_list *list, struct source *source);

/** How long a reader that is not a host waits for the source. */
int64_t source_patience(const struct source *source);

/** Reports an error of the source, with the status that source.h describes. */
enum status source_fail(const struct source *source, const struct diag *error,
                        struct diag *diag);

/* The operations of struct topic_external. */
enum status source_mark(void *self, bool waits, struct high_water_mark *mark,
                        struct diag *diag) MUST_CHECK;
enum status source_page_read(void *self, const struct event_filter *filter,
                             const struct event_range *range,
                             struct event_page *page,
                             struct diag *diag) MUST_CHECK;
enum status source_page_count(void *self, const struct event_filter *filter,
                              const struct event_range *range, int64_t *count,
                              struct diag *diag) MUST_CHECK;

#endif
