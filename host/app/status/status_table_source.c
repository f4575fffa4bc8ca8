#include "app/status/status_table_source.h"

#include "app/status/status_consumer.h"
#include "app/status/status_lock.h"
#include "app/status/status_word.h"
#include "base/system.h"
#include "store/source/source.h"

#define ANSWER_WAIT_US (3 * CLOCK_SECOND)
/* The wait after a lock or a silent source, so that such waits do not add up.
 */
#define SHORT_WAIT_US (CLOCK_SECOND / 2)

/* A mark is reported as held back only if it stays held for this many polls,
 * because short transactions constantly hold it back briefly. It is a problem
 * after twice as many, which take a second. */
#define HELD_POLLS    10
#define HELD_PAUSE_US (CLOCK_SECOND / 20)

/* Polls while the mark is held below `goal`. */
static enum status await_mark(struct source *source, int64_t goal,
                              struct source_state *state, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (int i = 0; status == STATUS_OK && i < HELD_POLLS &&
                    state->blocked[0] != '\0' && state->mark.mark < goal;
         i++) {
        system_sleep(HELD_PAUSE_US);
        status = source_poll(source, ANSWER_WAIT_US, state, diag);
    }
    if (state->mark.mark >= goal)
        state->blocked[0] = '\0';
    return status;
}

static enum status poll_source(struct source *source, int64_t wait_us,
                               struct source_state *state, bool *held_long,
                               struct diag *diag)
{
    enum status status = source_poll(source, wait_us, state, diag);
    const int64_t goal = state->mark.end;
    struct source_state later;

    if (status == STATUS_OK)
        status = await_mark(source, goal, state, diag);
    later = *state;
    if (status == STATUS_OK)
        status = await_mark(source, goal, &later, diag);
    *held_long = status == STATUS_OK && later.blocked[0] != '\0';
    return status;
}

static const char *joined(struct arena *arena, const char *a, const char *b,
                          const char *c)
{
    struct buffer text = BUFFER_EMPTY;
    const char *copy;

    buffer_printf(&text, "%s%s%s", a, b, c);
    copy = arena_string(arena, buffer_text(&text));
    buffer_free(&text);
    return copy;
}

/* A doubt that cannot be checked now is not reported. */
static void add_warnings(struct application *app, struct arena *arena,
                         struct status_topic *topic,
                         const struct source_findings *findings)
{
    struct source *source = source_of(topics_find(&app->topics, topic->name));
    struct buffer text = BUFFER_EMPTY;
    struct diag ignored;
    int64_t position;

    topic->warnings = arena_alloc(arena,
                                  ((size_t)SOURCE_FINDINGS + SOURCE_DOUBTS) *
                                      sizeof(*topic->warnings));
    for (int i = 0; i < SOURCE_FINDINGS; i++)
        if (findings->text[i][0] != '\0')
            topic->warnings[topic->nwarnings++] = joined(
                arena, topic->name, ": ", findings->text[i]);
    for (enum source_doubt i = 0; i < SOURCE_DOUBTS; i++) {
        if (source_find_doubt(source, i, &position, &ignored) != STATUS_OK ||
            position == 0)
            continue;
        buffer_clear(&text);
        buffer_printf(&text, SOURCE_DOUBT_FORMAT, (long long)position,
                      source_doubt_texts[i]);
        topic->warnings[topic->nwarnings++] = joined(arena, topic->name, ": ",
                                                     text.data);
    }
    buffer_free(&text);
}

static bool has_silent(const struct status_report *report)
{
    for (size_t i = 0; report != NULL && i < report->ntopics; i++)
        if (report->topics[i].silent)
            return true;
    return false;
}

static int64_t answer_wait(const struct status_reading *reading)
{
    return reading->report->locks.met || has_silent(reading->report) ||
                   has_silent(reading->request->before)
               ? SHORT_WAIT_US
               : ANSWER_WAIT_US;
}

static void add_topic(const struct status_reading *reading, const char *source)
{
    struct application *app = reading->app;
    struct status_report *report = reading->report;
    struct arena *arena = &report->arena;
    const char *name = joined(arena, TOPIC_TABLE, source, "");
    struct source_state state = {.rule = NULL};
    struct diag error;
    bool held_long;
    enum status status = poll_source(source_of(topics_find(&app->topics, name)),
                                     answer_wait(reading), &state, &held_long,
                                     &error);
    struct status_topic *topics = arena_alloc(arena, (report->ntopics + 1) *
                                                         sizeof(*topics));

    for (size_t i = 0; i < report->ntopics; i++)
        topics[i] = report->topics[i];
    report->topics = topics;
    topics[report->ntopics++] = (struct status_topic){
        .name = name,
        .mark = state.mark.mark,
        .end = state.mark.end,
        .start = state.mark.start,
        .blocked = status == STATUS_OK && state.blocked[0] != '\0'
                       ? joined(arena, name, ": ", state.blocked)
                       : NULL,
        .held_long = held_long,
        .rule = state.rule,
        .unread = status != STATUS_OK && state.rule == NULL,
        .silent = status == STATUS_UNAVAILABLE || status == STATUS_CONFLICT,
    };
    if (status != STATUS_OK)
        status_table_source_fail(report, name, &error);
    else
        add_warnings(app, arena, &topics[report->ntopics - 1], &state.findings);
}

enum status status_table_source_read(struct status_reading *reading,
                                     struct diag *diag)
{
    struct application *app = reading->app;
    const struct source_declarations *sources;
    enum status status = STATUS_OK;

    if (app->script == NULL)
        return STATUS_OK;
    sources = script_sources(app->script);
    for (size_t i = 0; status == STATUS_OK && i < sources->count; i++) {
        add_topic(reading, sources->items[i].text[SOURCE_NAME]);
        (void)status_lock_met(reading, &status, diag);
    }
    return status;
}

void status_table_source_fail(struct status_report *report, const char *topic,
                              const struct diag *error)
{
    for (size_t i = 0; i < report->ntopics; i++)
        if (strcmp(report->topics[i].name, topic) == 0)
            report->topics[i].error = arena_string(&report->arena,
                                                   text_of(error->message));
}

void status_table_source_problems(struct status_report *report)
{
    for (size_t i = 0; i < report->ntopics; i++) {
        const struct status_topic *topic = &report->topics[i];

        if (topic->error != NULL) {
            status_word_say(report, true, CODE_SOURCE_UNREADABLE, "%s",
                            topic->error);
            status_word_classify(report, topic->name, 0, topic->error);
        }
        for (size_t k = 0; k < topic->nwarnings; k++)
            status_word_say(report, false, CODE_PLAN_SOURCE_WARNING, "%s",
                            topic->warnings[k]);
    }
}

bool status_table_source_restored(const struct status_report *report,
                                  const struct status_consumer *consumer,
                                  struct buffer *sentence)
{
    const char *restored = NULL;
    size_t tables = 0;

    for (size_t i = 0; i < consumer->nsources; i++) {
        const struct status_source *source = &consumer->sources[i];
        const struct status_topic *topic = status_topic_find(report,
                                                             source->name);

        if (topic == NULL)
            continue;
        if (topic->start > 0 && source->position < topic->start)
            return false;
        if (topic->rule != NULL)
            restored = ++tables == 1 ? topic->name : "one of its sources";
    }
    if (restored != NULL)
        buffer_printf(sentence, ": %s " SOURCE_RESTORED, restored);
    return restored != NULL;
}
