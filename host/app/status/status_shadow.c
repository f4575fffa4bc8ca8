#include "app/status/status_shadow.h"

#include "app/rebuild/side_by_side.h"
#include "app/status/status_consumer.h"
#include "app/status/status_word.h"

static int64_t percent(const struct shadow *s)
{
    return s->phase != SHADOW_BUILDING || s->replay_through == 0
               ? 100
               : (int64_t)(100.0 * (double)s->position /
                           (double)s->replay_through);
}

static void write_note(const struct shadow *s, struct buffer *out)
{
    char until[CLOCK_TEXT_SIZE];

    clock_format(s->since_us + s->keep_us, until);
    buffer_printf(out, "projection '%s' ", s->projection);
    if (s->phase == SHADOW_BUILDING)
        buffer_printf(
            out,
            "is being %s in table %s: %lld %% replayed, %lld positions "
            "behind%s",
            s->rollback ? "rolled back" : "rebuilt side by side", s->table,
            (long long)percent(s), (long long)(s->behind > 0 ? s->behind : 0),
            s->hosts > 0 ? "" : "; no host runs the scripts of this rebuild");
    else if (s->phase == SHADOW_KEPT)
        buffer_printf(
            out, "keeps its previous table as %s until %.19s, for a rollback",
            s->table, until);
    else
        buffer_printf(out, "is completing a side-by-side rebuild (%s)",
                      shadow_phase_word(s->phase));
    if (shadow_awaits_snapshots(s))
        buffer_printf(out,
                      "; the switch waits for older transactions in these "
                      "database sessions: %s",
                      s->old_snapshots);
}

static void describe(const struct shadow *s, const struct declaration *d,
                     struct status_consumer *consumer,
                     struct status_report *report)
{
    struct buffer text = BUFFER_EMPTY;
    struct status_shadow *own = arena_alloc(&report->arena, sizeof(*own));

    *own = (struct status_shadow){
        .phase = shadow_phase_word(s->phase),
        .table = s->table != NULL
                     ? arena_string(&report->arena, text_of(s->table))
                     : NULL,
        .rollback = s->rollback,
        .awaits_snapshots = shadow_awaits_snapshots(s),
        .percent = percent(s),
        .kept_until = s->phase == SHADOW_KEPT ? s->since_us + s->keep_us : 0,
    };
    consumer->side_by_side = own;
    write_note(s, &text);
    status_word_keep(report, false, CODE_SIDE_BY_SIDE, &text);
    if (d != NULL &&
        (side_by_side_defers(s, d) ||
         (s->phase == SHADOW_BUILDING && shadow_matches(s, &d->fingerprint))))
        consumer->awaits_switch = true;
    if (shadow_step_obstacle(s, &text))
        status_word_keep(report, true, CODE_SIDE_BY_SIDE_BLOCKED, &text);
    buffer_free(&text);
}

/* The projection of which `consumer` may be the live version or the shadow. */
static const char *projection_of(const struct status_request *request,
                                 struct status_report *report,
                                 const struct status_consumer *consumer)
{
    size_t stem = shadow_name_stem(consumer->name);

    if (strcmp(consumer->type, CONSUMER_TYPE_PROJECTION) != 0)
        return NULL;
    if (stem > 0)
        return arena_string(&report->arena,
                            (struct text){consumer->name, stem});
    return request->consumer != NULL ? consumer->name : NULL;
}

static void apply(const struct shadow *s, const struct status_request *request,
                  struct status_report *report)
{
    bool described = false;

    for (size_t i = 0; i < report->nconsumers; i++) {
        struct status_consumer *consumer = &report->consumers[i];

        if (strcmp(consumer->name, s->name) == 0)
            consumer->awaits_switch = true;
        if (described || strcmp(consumer->name, s->projection) != 0)
            continue;
        describe(s, status_consumer_declaration(request, consumer), consumer,
                 report);
        described = true;
    }
}

enum status status_shadow_read(struct status_reading *reading,
                               struct diag *diag)
{
    struct application *app = reading->app;
    const struct status_request *request = reading->request;
    struct status_report *report = reading->report;
    enum status status = STATUS_OK;

    for (size_t i = report->nconsumers; status == STATUS_OK && i-- > 0;) {
        struct status_consumer *consumer = &report->consumers[i];
        const char *projection = projection_of(request, report, consumer);
        struct shadow s;

        if (projection == NULL)
            continue;
        s = shadow_step_of(app, projection);
        status = shadow_read(&s, diag);
        if (status == STATUS_OK && s.phase != SHADOW_NONE)
            apply(&s, request, report);
        if (s.phase > SHADOW_BUILDING && request->consumer == NULL)
            memmove(consumer, consumer + 1,
                    (--report->nconsumers - i) * sizeof(*consumer));
        shadow_free(&s);
    }
    return status;
}
