#include "feature/erasure/models/erasure_sql.h"

#include "engine/rows/checkpoint.h"
#include "feature/erasure/erasure_announce.h"
#include "feature/erasure/erasure_applied.h"
#include "feature/erasure/events/erasure_checks.h"

#include <inttypes.h>
#include <stdio.h>

#define PLACE          "sql-projections"
#define GENERATION_MAX 96
/* A running side-by-side rebuild may have read the original events, so its
 * switch must not count as a rebuild. */
#define UNKNOWN_GENERATION "unsettled"

/* What the projection reads of the subject. */
struct exposure {
    bool events;
    bool rewritten; /* this run changes one of those events */
    bool states;    /* of other projections */
};

static struct exposure exposure_of(struct erasure_work *work,
                                   const struct declaration *d)
{
    struct exposure found = {.events = false};

    for (size_t s = 0; s < d->nsources; s++) {
        const struct erasure_topic *topic = erasure_work_topic(work,
                                                               d->sources[s]);
        const bool states = read_model_topic_projection(d->sources[s]) != NULL;

        for (size_t i = 0; i < topic->count; i++) {
            if (!erasure_work_reads(declaration_source(d, s),
                                    &topic->changes[i].before))
                continue;
            found.states |= states;
            found.events |= !states;
            found.rewritten |= !states &&
                               erasure_work_differs(&topic->changes[i]);
        }
    }
    return found;
}

/* Reads a text that changes with each rebuild, but not with a rename. Sets
 * *current unless hosts run the projection with another declaration. */
static enum status read_generation(struct application *app,
                                   const struct declaration *d,
                                   char out[GENERATION_MAX], bool *current,
                                   struct diag *diag)
{
    const struct consumer_name name = {CONSUMER_TYPE_PROJECTION, d->name};
    struct consumer_row row = {.exists = false};
    struct checkpoint_lock lock = {.epoch = 0};
    struct checkpoints stored;
    enum status status = registry_read(app->db, &name, &row, diag);

    checkpoints_init(&stored, app->settings->partitions);
    if (status == STATUS_OK && row.exists)
        status = checkpoint_read(app->db, row.id, d->source, &stored, &lock,
                                 diag);
    checkpoints_free(&stored);
    *current = !row.exists ||
               registry_verdict(&row, &d->fingerprint) != FINGERPRINT_CHANGED;
    (void)snprintf(out, GENERATION_MAX, "%s/%" PRId64,
                   row.exists ? row.id : "unsubscribed", lock.epoch);
    return status;
}

/* Whether an earlier run found that these tables missed subject.Forgotten. */
static bool has_missed(const struct erasure_work *work,
                       const struct declaration *d, const char *generation)
{
    const char *lines = work->request.copies.data, *line;

    while ((line = erasure_work_next_line(&lines, PLACE)) != NULL) {
        const size_t len = strcspn(line, " \n");
        const struct text stored = {line, len};
        const struct text name = {
            line + len + 1,
            line[len] == ' ' ? strcspn(line + len + 1, "\n") : 0};

        if (text_equal(stored, text_of(generation)) ||
            (text_equal(stored, TEXT_LITERAL(UNKNOWN_GENERATION)) &&
             text_equal(name, text_of(d->name))))
            return true;
    }
    return false;
}

static void report_tables(struct erasure_work *work,
                          const struct declaration *d, bool advisory,
                          const char *reason)
{
    for (size_t i = 0; i == 0 || i < d->ntables; i++)
        (advisory ? erasure_work_advise : erasure_work_remaining)(
            work, PLACE, d->ntables > 0 ? d->tables[i] : NULL, d->name, reason);
}

/* subject.Forgotten has one spelling, and the tables may have another. */
static enum status check_spelling(struct erasure_work *work,
                                  const struct declaration *d, struct text id,
                                  struct diag *diag)
{
    const struct erasure_entry entry = {
        .place = PLACE,
        .name = d->name,
        .reason = "its events spell the subject differently; forget these "
                  "spellings too"};
    struct erasure_subject other = {.tag = work->subject->tag, .value = id};
    struct erasure_request request;
    enum status status;

    erasure_complete_subject(&other, work->app->script, &work->arena);
    status = erasure_request_lock(work->app, &other, &work->arena, &request,
                                  diag);
    if (status == STATUS_OK && request.state < ERASURE_PARTIAL)
        erasure_report_add(work->report, &work->report->remaining, &entry, id);
    return status;
}

static enum status check_spellings(struct erasure_work *work,
                                   const struct declaration *d,
                                   struct diag *diag)
{
    const struct erasure_topic *topic = erasure_work_topic(work, d->source);
    struct erasure_census people = {.arena = &work->arena};
    enum status status = STATUS_OK;

    for (size_t i = 0; i < topic->count; i++)
        if (erasure_work_reads(d, &topic->changes[i].after))
            erasure_checks_people(work, &topic->changes[i].after, &people);
    for (size_t i = 0; status == STATUS_OK && i < people.spellings.count; i++)
        if (strcmp(people.spellings.items[i], work->subject->value.data) != 0)
            status = check_spelling(work, d, text_of(people.spellings.items[i]),
                                    diag);
    return status;
}

static const char *remedy(bool handles, bool current)
{
    if (!handles)
        return "it has no handler for " MESSAGE_FORGOTTEN
               "; add one, or rebuild it after --force";
    if (!current)
        return "its declaration changed, so hosts may lack its handler "
               "for " MESSAGE_FORGOTTEN
               "; accept the change or rebuild it first";
    return "it missed " MESSAGE_FORGOTTEN
           "; forget the subject again, or rebuild it";
}

static enum status note_receiver(struct erasure_work *work,
                                 const struct declaration *d, struct diag *diag)
{
    enum erasure_progress progress;
    const char *reason;
    const enum status status = erasure_applied_read(work, d, &progress, &reason,
                                                    diag);

    work->awaits |= erasure_announce_source(d) != NULL;
    work->announces |= work->takes_new && progress == PROGRESS_SKIPPED;
    return status;
}

enum status erasure_sql_check(struct erasure_work *work,
                              const struct declaration *d, struct diag *diag)
{
    const struct exposure exposure = exposure_of(work, d);
    const bool handles = declaration_reads(d, TEXT_LITERAL(MESSAGE_FORGOTTEN));
    char generation[GENERATION_MAX];
    enum status shadow, status;
    bool current, receives, missed;

    status = note_receiver(work, d, diag);
    if (status != STATUS_OK || !declaration_is_projection(d) ||
        (!exposure.events && !exposure.states))
        return status;
    shadow = erasure_work_check_shadow(work, d, diag);
    if (shadow != STATUS_OK && shadow != STATUS_REFUSED)
        return shadow;
    /* The live tables could be set aside before they receive the erasure. */
    if (shadow == STATUS_REFUSED)
        erasure_work_obstacle(work, PLACE, d->name, "%s", diag->message);
    if (!exposure.events || (exposure.states && !handles))
        report_tables(work, d, true,
                      "it receives the erased read models, but may keep their "
                      "earlier states; check the subject's rows");
    status = read_generation(work->app, d, generation, &current, diag);
    if (status != STATUS_OK || !exposure.events)
        return status;
    missed = has_missed(work, d, generation);
    receives = handles && current;
    if (receives && work->takes_new) {
        work->announces |= missed;
    } else if (missed || (!receives && exposure.rewritten)) {
        report_tables(work, d, false,
                      "its rows are unchanged; see its obstacle");
        erasure_work_obstacle(work, PLACE, d->name, "%s",
                              remedy(handles, current));
        buffer_printf(&work->copies, PLACE " %s %s\n",
                      shadow == STATUS_OK ? generation : UNKNOWN_GENERATION,
                      d->name);
    }
    for (size_t s = 0; status == STATUS_OK && receives && s < d->nsources; s++)
        status = check_spellings(work, declaration_source(d, s), diag);
    return status;
}
