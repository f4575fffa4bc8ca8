#include "app/status/status_activity.h"

#include "app/status/status_consumer.h"
#include "app/status/status_word.h"
#include "base/hash.h"
#include "model/handler_unit.h"
#include "store/topic/event_page.h"

#include <inttypes.h>

/* A consumer gets a note once both its lag and its time reach this. */
#define SLOW_US (3 * CLOCK_SECOND)
/* Its note mentions a key with this share of the messages. */
#define HOT_PERCENT 30
/* A blocked worker renews its finding sooner than this. */
#define HOLDER_LASTS_US (20 * CLOCK_SECOND)

/* --- the busiest key ------------------------------------------------------ */

struct key_search {
    const struct status_reading *reading;
    struct activity *activity;
};

static void take_key(void *arg, struct text key)
{
    const struct key_search *s = arg;
    const struct busy_key *wanted = &s->activity->busiest;

    if (key.data != NULL && !applier_is_alias(key) &&
        busy_keys_tag(key) == wanted->tag)
        s->activity->key = arena_string(&s->reading->report->arena, key);
}

static void take_own_key(void *arg, struct text key)
{
    const struct key_search *s = arg;

    if (hash_partition(key, s->reading->app->settings->partitions) ==
        s->activity->busiest.partition)
        take_key(arg, key);
}

/* Derives the key from its message as that is stored now, so an erased key
 * cannot appear. After any failure, the key stays unknown. */
static void find_key(const struct status_reading *reading,
                     const struct declaration *d, struct activity *a)
{
    struct application *app = reading->app;
    struct topic *topic = topics_find(&app->topics, d->source);
    const struct event_filter filter = declaration_filter(d);
    const struct event_range range = {a->busiest.position - 1,
                                      a->busiest.position, 1, 1};
    struct key_search search = {reading, a};
    struct event_page page = {.fits = 1};
    struct failure failure;
    struct diag ignored;
    const bool found = topic != NULL &&
                       event_page_read(topic, app->db, &filter, &range, &page,
                                       &ignored) == STATUS_OK &&
                       page.count == 1;

    if (found && !d->own_key) {
        take_key(&search, page.messages->key);
    } else if (found && !filter.firsts && app->script != NULL &&
               reading->script == app->script) {
        const struct handler handler = script_handler(app->script);

        (void)!handler_unit_keys(&handler, d, page.messages, 1, take_own_key,
                                 &search, &failure);
    }
    event_page_free(&page);
}

/* --- notes ---------------------------------------------------------------- */

static void describe_key(const struct activity *a, struct buffer *out)
{
    if (a->key != NULL)
        buffer_printf(out, "; key '%s'", a->key);
    else
        buffer_printf(out, "; the key of position %" PRId64,
                      a->busiest.position);
    buffer_printf(out, " in partition %" PRId64 " has %d %% of its messages",
                  a->busiest.partition, activity_key_percent(a));
}

static void add_note(struct status_report *report,
                     const struct status_consumer *c, const struct activity *a)
{
    static const char *const places[METER_PHASES] = {
        "in Lua", "in the database", "waiting for services",
        "waiting for locks", "in the host"};
    struct buffer sentence = BUFFER_EMPTY;
    int most = 0;

    for (int phase = 1; phase < METER_PHASES; phase++)
        if (a->items[phase] > a->items[most])
            most = phase;
    buffer_printf(&sentence, "%s '%s' lags by ", c->type, c->name);
    status_word_age(&sentence, c->lag_us);
    buffer_printf(&sentence, " and spends %d %% of its time %s",
                  activity_percent(a, a->items[most]), places[most]);
    if (activity_percent(a, a->items[METER_SHARED_US]) >= 50)
        buffer_append_string(
            &sentence,
            ", mostly in transactions that it shares with other consumers");
    if (c->lock_holder != NULL)
        buffer_printf(&sentence, "; the latest lock was held by %s",
                      c->lock_holder);
    if (activity_key_percent(a) >= HOT_PERCENT)
        describe_key(a, &sentence);
    status_word_keep(report, false, CODE_SLOW, &sentence);
    buffer_free(&sentence);
}

static void explain(const struct status_reading *reading,
                    struct status_consumer *c, struct activity *a)
{
    const struct declaration *d = status_consumer_declaration(reading->request,
                                                              c);

    for (size_t i = 0; d != NULL && a->source != NULL && i < c->nsources; i++)
        if (c->sources[i].lag != STATUS_UNKNOWN &&
            strcmp(c->sources[i].name, a->source) == 0)
            find_key(reading, declaration_source(d, i), a);
    if (a->holder_age_us < HOLDER_LASTS_US)
        c->lock_holder = a->holder;
    if (c->lag > 0 && c->lag_us >= SLOW_US && activity_time(a) >= SLOW_US &&
        c->replay_through == 0 && status_word_is_in(c, CONSUMER_RUNNING))
        add_note(reading->report, c, a);
}

enum status status_activity_read(struct status_reading *reading,
                                 struct diag *diag)
{
    struct status_report *report = reading->report;
    enum status status = activity_read(
        reading->app, &report->state, reading->request->consumer,
        &report->arena, &report->activity, &report->nactivity, diag);

    for (size_t a = 0; a < report->nactivity; a++)
        for (size_t c = 0; c < report->nconsumers; c++)
            if (strcmp(report->activity[a].consumer,
                       report->consumers[c].name) == 0)
                explain(reading, &report->consumers[c], &report->activity[a]);
    return status;
}

/* --- JSON ----------------------------------------------------------------- */

static double seconds(int64_t us)
{
    return (double)us / (double)CLOCK_SECOND;
}

static void phase_members(struct result *r, const void *value)
{
    const struct activity *a = value;

    for (int phase = 0; phase < METER_PHASES; phase++)
        result_number(r, meter_word(phase), seconds(a->items[phase]));
}

static void key_members(struct result *r, const void *value)
{
    const struct activity *a = value;

    result_string(r, "key|null", a->key);
    result_integer(r, "percent", activity_key_percent(a));
    result_integer(r, "partition", a->busiest.partition);
    result_string(r, "topic", a->source);
    result_integer(r, "position", a->busiest.position);
}

static void lock_members(struct result *r, const void *value)
{
    const struct activity *a = value;

    result_string(r, "holder", a->holder);
    result_number(r, "seconds_ago", seconds(a->holder_age_us));
}

static void members(struct result *r, const void *value)
{
    const struct activity *a = value;

    result_string(r, "consumer", a->consumer);
    result_integer(r, "messages", a->items[METER_MESSAGES]);
    result_object(r, "seconds", RESULT_OF(*a, phase_members), a);
    result_number(r, "shared_seconds", seconds(a->items[METER_SHARED_US]));
    result_number(r, "round_trips_per_message|null", activity_round_trips(a));
    result_integer(r, "conflicts", a->items[METER_CONFLICTS]);
    result_object(r, "busiest_key|null",
                  RESULT_AS("BusiestKey", *a, key_members),
                  a->busiest.messages > 0 ? a : NULL);
    result_object(r, "lock|null", RESULT_AS("LockWait", *a, lock_members),
                  a->holder != NULL ? a : NULL);
}

void status_activity_members(struct result *r,
                             const struct status_report *report)
{
    if (result_if(r, report->nactivity > 0))
        result_list(r, "activity?",
                    RESULT_AS("Activity", struct activity, members),
                    report->activity, report->nactivity);
}
