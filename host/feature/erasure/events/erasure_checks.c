#include "feature/erasure/events/erasure_checks.h"

#include "app/deploy/facts/manifest.h"
#include "feature/erasure/events/erasure_due.h"
#include "feature/erasure/events/json_splice.h"

struct presence {
    bool named, filled;
};

static void take_value(void *arg, struct json_value value)
{
    struct presence *presence = arg;

    presence->named = true;
    presence->filled |= value.kind != JSON_NULL;
}

static struct presence presence_of(struct text json, struct text path)
{
    struct presence presence = {false, false};

    if (json.data != NULL)
        json_splice_find(json_first(json), path, take_value, &presence);
    return presence;
}

static size_t parts_of(const struct erasure_work *work,
                       const struct message *event, struct arena *arena,
                       struct event_part **parts)
{
    struct diag ignored; /* the rewrite reports such an event */
    size_t count = 0;

    return json_check(event->payload, NULL, &ignored) == STATUS_OK &&
                   script_event_parts(work->app->script, event, arena, parts,
                                      &count, &ignored) == STATUS_OK
               ? count
               : 0;
}

static const struct event_personal *rule_of(const struct erasure_work *work,
                                            struct text name)
{
    const struct event_type *type = event_types_find(
        script_event_types(work->app->script), name);

    return type != NULL && erasure_work_erases(work, type) ? type->personal
                                                           : NULL;
}

bool erasure_checks_is_orphan(const struct erasure_work *work,
                              const struct message *event, struct arena *arena)
{
    struct event_part *parts = NULL;
    const size_t count = parts_of(work, event, arena, &parts);

    for (size_t p = 0; p < count; p++) {
        const struct event_personal *rule = rule_of(work, parts[p].type);

        if (rule == NULL || rule->stream ||
            presence_of(parts[p].payload, rule->member).filled)
            continue;
        for (size_t i = 0; i < rule->erase.count; i++)
            if (presence_of(parts[p].payload, rule->erase.items[i].path).filled)
                return true;
    }
    return false;
}

struct counting {
    const struct erasure_work *work;
    struct erasure_census *census;
};

static void add_person(void *arg, const struct erasure_person *who)
{
    const struct counting *n = arg;
    struct erasure_census *c = n->census;
    struct erasure_names *own = &c->spellings;
    const struct text id = who->id;
    const bool same = text_equal(who->tag, n->work->subject->tag);

    if (!same || !event_rewrite_is_subject(n->work->subject, id)) {
        c->same_tag |= same;
        c->several |= c->other.data != NULL && !text_equal(c->other, id);
        if (c->other.data == NULL)
            c->other = arena_copy(c->arena, id);
        return;
    }
    for (size_t i = 0; i < own->count; i++)
        if (text_equal(text_of(own->items[i]), id))
            return;
    own->items = arena_grow(c->arena, own->items, own->count,
                            sizeof(*own->items));
    own->items[own->count++] = arena_string(c->arena, id);
}

struct naming {
    const struct erasure_subject *subject;
    erasure_person_fn fn;
    void *arg;
    struct erasure_person who;
};

static void visit(struct naming *n, struct text id)
{
    n->who.id = id;
    if (id.len > 0)
        n->fn(n->arg, &n->who);
}

static void take_person(void *arg, struct json_value value)
{
    struct naming *n = arg;
    struct buffer id = BUFFER_EMPTY;

    if (value.kind == JSON_ARRAY)
        json_splice_children(value, take_person, arg);
    visit(n, event_rewrite_id(n->subject, value, &id));
    buffer_free(&id);
}

void erasure_checks_each_person(const struct erasure_work *work,
                                const struct message *event,
                                erasure_person_fn fn, void *arg)
{
    struct arena scratch = ARENA_EMPTY;
    struct event_part *parts = NULL;
    const size_t count = parts_of(work, event, &scratch, &parts);

    for (size_t p = 0; p < count; p++) {
        const struct event_type *type = event_types_find(
            script_event_types(work->app->script), parts[p].type);
        const struct event_personal *rule = type ? type->personal : NULL;
        const bool declared = rule != NULL && rule->subject.data != NULL;
        struct naming n = {work->subject,
                           fn,
                           arg,
                           {declared ? rule->subject : work->subject->tag,
                            .rule = declared ? rule : NULL,
                            .payload = parts[p].payload}};

        if (declared && rule->stream)
            visit(&n, event->key);
        else
            json_splice_find(json_first(parts[p].payload),
                             declared ? rule->member : n.who.tag, take_person,
                             &n);
    }
    arena_free(&scratch);
}

void erasure_checks_people(const struct erasure_work *work,
                           const struct message *event,
                           struct erasure_census *census)
{
    erasure_checks_each_person(work, event, add_person,
                               &(struct counting){work, census});
}

bool erasure_checks_concerns(struct erasure_work *work,
                             const struct message *event)
{
    struct arena scratch = ARENA_EMPTY;
    struct erased_values removed = {.arena = &scratch};
    struct message after;
    struct diag ignored;
    bool concerns;
    const enum status status = event_rewrite(work->app->script, work->subject,
                                             event, &after, &concerns, &removed,
                                             &ignored);

    arena_free(&scratch);
    return status != STATUS_OK || concerns ||
           event_rewrite_is_subject(work->subject, event->key);
}

/* The map knows a declared member by its address. */
static struct text name_of(const struct personal_member *const *member)
{
    return (struct text){(const char *)member, sizeof(void *)};
}

void erasure_checks_note(struct erasure_work *work, const struct message *event)
{
    struct event_part *parts = NULL;
    const size_t count = parts_of(work, event, &work->arena, &parts);

    for (size_t p = 0; p < count; p++) {
        const struct event_personal *rule = rule_of(work, parts[p].type);

        for (size_t i = 0; rule != NULL && i < rule->erase.count; i++) {
            const struct personal_member *member = &rule->erase.items[i];
            const struct text name = arena_copy(&work->arena, name_of(&member));
            bool added;

            (void)map_put(&work->members, name, false, &added);
            if (presence_of(parts[p].payload, member->path).named)
                map_set(&work->members, name, true);
        }
    }
}

static void warn(struct erasure_work *work, const char *place, const char *name,
                 const char *reason)
{
    const struct erasure_entry entry = {
        .place = place, .name = name, .reason = reason};

    erasure_report_add(work->report, &work->report->warnings, &entry,
                       TEXT_NONE);
}

void erasure_checks_keys(struct erasure_work *work)
{
    const struct erasure_entry entry = {
        .place = "ids",
        .reason = "the id of a stream or the key of an event holds an erased "
                  "value; ids cannot be erased",
        .count = 1,
        .permanent = true};

    for (size_t i = 0; i < work->nkeys; i++) {
        const struct text key = work->keys[i];

        if (erased_values_any(work->values, key))
            erasure_report_add(work->report, &work->report->remaining, &entry,
                               erased_values_redact(work->values, key));
    }
}

void erasure_checks_warn(struct erasure_work *work)
{
    const struct event_types *types = script_event_types(work->app->script);
    struct buffer reason = BUFFER_EMPTY;

    if (work->order->scan && work->covered && work->values->count == 0)
        warn(work, "scan", NULL,
             "--scan cannot find the values of a request that was done");
    if (!work->takes_new && !work->takes_echoes)
        return;
    if (work->report->events == 0 && work->report->obstacles.count == 0)
        warn(work, "subject", NULL,
             "no personal event has this subject; check its spelling");
    for (size_t t = 0; t < types->count; t++) {
        const struct event_personal *rule = types->items[t].personal;

        for (size_t i = 0; rule != NULL && i < rule->erase.count; i++) {
            const struct personal_member *member = &rule->erase.items[i];

            if (map_get(&work->members, name_of(&member)) != false)
                continue;
            buffer_clear(&reason);
            buffer_printf(&reason,
                          "none of the subject's events has the member '%s'; "
                          "check its spelling in personal.erase",
                          member->path.data);
            warn(work, "members", types->items[t].name, reason.data);
        }
    }
    buffer_free(&reason);
}

static const struct text *list_personal(struct erasure_work *work,
                                        const char *json, size_t *count)
{
    const struct text *list = manifest_list_read(json, &work->arena, count);

    *count -= *count % 3;
    return list;
}

enum status erasure_checks_scripts(struct erasure_work *work, struct diag *diag)
{
    struct application *app = work->app;
    const struct manifest own = manifest_describe(app->script, &work->arena);
    const struct text *deployed, *declared;
    const char *json = NULL;
    size_t ndeployed, ndeclared;
    const struct state_table state = state_table_of(app->db,
                                                    &app->settings->names);
    const enum status status = manifest_read_entry(&state, MESSAGE_FORGOTTEN,
                                                   MANIFEST_PERSONAL,
                                                   &work->arena, &json, diag);

    deployed = list_personal(work, json, &ndeployed);
    declared = list_personal(
        work, manifest_get(&own, MESSAGE_FORGOTTEN, MANIFEST_PERSONAL),
        &ndeclared);
    for (size_t i = 0; i < ndeployed; i += 3) {
        bool known = !text_equal(deployed[i], work->subject->tag);

        for (size_t k = 0; k < ndeclared; k += 3)
            known |= text_equal(declared[k + 1], deployed[i + 1]) &&
                     text_equal(declared[k + 2], deployed[i + 2]);
        if (known)
            continue;
        erasure_work_unclear(work, "events", NULL, deployed[i + 1].data,
                             "the deployed scripts declare personal members "
                             "that these lack; run the command with them");
        if (work->takes_new || erasure_due_has(work, TEXT_NONE))
            erasure_due_keep_all(work);
    }
    return status;
}
