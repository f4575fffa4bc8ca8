#include "feature/erasure/events/event_rewrite.h"

#include "feature/erasure/events/json_splice.h"
#include "model/event_correction.h"
#include "model/tags/tag_values.h"
#include "store/input/json_id.h"

#include <ctype.h>
#include <strings.h>

#define NULL_JSON  TEXT_LITERAL("null")
#define EMPTY_JSON TEXT_LITERAL("\"\"")

/* A personal member of an upcast event. */
struct found {
    struct json_value value;
    struct text replacement;
};

/* What handlers see of one payload, divided into personal members and the
 * rest. */
struct view {
    struct event_part *parts;
    size_t nparts;
    const struct event_personal **rules; /* of the parts about the subject */
    size_t nrules;
    struct found *erased;
    size_t nerased;
    struct text kept;
};

struct rewrite {
    struct script *script;
    const struct erasure_subject *subject;
    const struct message *before;
    struct erased_values *removed;
    struct arena arena;
    struct view view;          /* of `before` */
    struct json_splice splice; /* the edits of the stored payload */
    bool entangled;            /* a stored member cannot be replaced */
};

/* --- applying declared paths ---------------------------------------------- */

struct replacing {
    struct rewrite *r;
    struct json_splice *splice;
    struct text with;
};

static void replace(void *arg, struct json_value value)
{
    const struct replacing *job = arg;

    if (value.kind == JSON_NULL || text_equal(value.raw, job->with))
        return;
    json_splice_add(job->splice, value.raw, job->with);
    erased_values_add_json(job->r->removed, value);
}

static struct text replacement(struct rewrite *r,
                               const struct personal_member *member)
{
    return event_personal_replacement(member, r->subject->token, &r->arena);
}

static void replace_members(struct rewrite *r, struct json_splice *splice,
                            struct text json,
                            const struct personal_members *members)
{
    for (size_t i = 0; json.data != NULL && i < members->count; i++) {
        struct replacing job = {r, splice, replacement(r, &members->items[i])};

        json_splice_find(json_first(json), members->items[i].path, replace,
                         &job);
    }
}

/* --- views ---------------------------------------------------------------- */

bool event_rewrite_is_subject(const struct erasure_subject *subject,
                              struct text text)
{
    if (text.data == NULL)
        return false;
    return text_equal(text, subject->value) ||
           tag_values_equal(&subject->as_tag, text) ||
           (subject->nspellings > 1 && text.len == subject->value.len &&
            strncasecmp(text.data, subject->value.data, text.len) == 0);
}

struct text event_rewrite_id(const struct erasure_subject *subject,
                             struct json_value value, struct buffer *out)
{
    return value.kind == JSON_NUMBER && text_equal(value.raw, subject->value)
               ? value.raw
               : json_id(value, out);
}

struct matching {
    const struct erasure_subject *subject;
    bool found, named;
};

static void match_leaf(void *arg, struct json_value leaf)
{
    struct matching *m = arg;
    struct buffer text = BUFFER_EMPTY;

    m->named |= leaf.kind != JSON_NULL;
    m->found |= event_rewrite_is_subject(
        m->subject, event_rewrite_id(m->subject, leaf, &text));
    buffer_free(&text);
}

static void match_member(void *arg, struct json_value value)
{
    json_splice_leaves(value, match_leaf, arg);
}

/* Returns the part's rule if the part is about the subject, or else NULL. */
static const struct event_personal *rule_of(const struct rewrite *r,
                                            const struct event_part *part)
{
    const struct event_type *type = event_types_find(
        script_event_types(r->script), part->type);
    struct matching m = {.subject = r->subject};

    if (type == NULL || type->personal == NULL ||
        !text_equal(type->personal->subject, r->subject->tag))
        return NULL;
    if (type->personal->stream)
        m.found = event_rewrite_is_subject(r->subject, r->before->key);
    else
        json_splice_find(json_first(part->payload), type->personal->member,
                         match_member, &m);
    m.found |= r->subject->adopts && !type->personal->stream && !m.named;
    return m.found ? type->personal : NULL;
}

struct viewing {
    struct view *view;
    struct json_splice blanks;
    struct text replacement;
};

static void take_erased(void *arg, struct json_value value)
{
    struct viewing *v = arg;
    struct view *view = v->view;

    view->erased = arena_grow(v->blanks.arena, view->erased, view->nerased,
                              sizeof(*view->erased));
    view->erased[view->nerased++] = (struct found){value, v->replacement};
    json_splice_add(&v->blanks, value.raw, NULL_JSON);
}

static enum status view_of(struct rewrite *r, struct text payload,
                           struct view *view, struct diag *diag)
{
    struct message message = *r->before;
    struct buffer kept = BUFFER_EMPTY;
    enum status status;

    *view = (struct view){.nparts = 0};
    message.payload = payload;
    status = script_event_parts(r->script, &message, &r->arena, &view->parts,
                                &view->nparts, diag);
    if (status != STATUS_OK)
        return status;
    view->rules = arena_alloc(&r->arena, view->nparts * sizeof(void *) + 1);
    for (size_t p = 0; p < view->nparts; p++) {
        const struct event_part *part = &view->parts[p];
        const struct event_personal *rule = rule_of(r, part);
        struct viewing v = {.view = view, .blanks.arena = &r->arena};

        if (rule != NULL)
            view->rules[view->nrules++] = rule;
        for (size_t i = 0; rule != NULL && i < rule->erase.count; i++) {
            v.replacement = replacement(r, &rule->erase.items[i]);
            json_splice_find(json_first(part->payload),
                             rule->erase.items[i].path, take_erased, &v);
        }
        buffer_append_text(&kept, part->type);
        buffer_append_text(&kept, json_splice_apply(&v.blanks, part->payload));
    }
    view->kept = arena_copy(&r->arena, buffer_text(&kept));
    buffer_free(&kept);
    return STATUS_OK;
}

/* --- older revisions ------------------------------------------------------ */

/* How an edit of the stored payload changes the view. */
struct effect {
    bool fails, changes_kept;
    const struct found *changed; /* the first personal member that changed */
};

static struct effect effect_of(struct rewrite *r, struct json_splice *splice)
{
    struct effect effect = {.fails = false};
    struct view view;
    struct diag ignored;

    effect.fails = view_of(r, json_splice_apply(splice, r->before->payload),
                           &view, &ignored) != STATUS_OK;
    if (effect.fails)
        return effect;
    effect.changes_kept = !text_equal(view.kept, r->view.kept);
    for (size_t i = view.nerased; view.nerased == r->view.nerased && i-- > 0;)
        if (!text_equal(view.erased[i].value.raw, r->view.erased[i].value.raw))
            effect.changed = &r->view.erased[i];
    return effect;
}

/* Changes a scalar slightly, so that a date or a code keeps its format. */
static void vary_leaf(void *arg, struct json_value leaf)
{
    struct json_splice *splice = arg;
    struct buffer text = BUFFER_EMPTY, json = BUFFER_EMPTY;
    size_t at;

    if (leaf.kind == JSON_NULL)
        return;
    if (leaf.kind == JSON_TRUE || leaf.kind == JSON_FALSE) {
        json_splice_add(splice, leaf.raw,
                        text_of(leaf.kind == JSON_TRUE ? "false" : "true"));
        return;
    }
    if (leaf.kind == JSON_STRING)
        json_decode_string(leaf, &text);
    else
        buffer_append_text(&text, leaf.raw);
    for (at = text.len; at > 0 && !isalnum((unsigned char)text.data[at - 1]);)
        at--;
    if (at == 0)
        buffer_append_char(&text, 'x');
    else if (isdigit((unsigned char)text.data[at - 1]))
        text.data[at - 1] = text.data[at - 1] == '1' ? '2' : '1';
    else
        text.data[at - 1] = tolower(text.data[at - 1]) == 'x' ? 'y' : 'x';
    if (leaf.kind == JSON_STRING)
        json_write_string(&json, buffer_text(&text));
    json_splice_add(
        splice, leaf.raw,
        arena_copy(splice->arena, buffer_text(json.len > 0 ? &json : &text)));
    buffer_free(&text);
    buffer_free(&json);
}

/* Replaces the stored value if handlers see no change outside the personal
 * members. */
static bool try_replacement(struct rewrite *r, struct json_value value,
                            struct text with)
{
    struct json_splice trial = {.arena = &r->arena};
    struct effect effect;

    json_splice_add(&trial, value.raw, with);
    effect = effect_of(r, &trial);
    if (effect.fails || effect.changes_kept)
        return false;
    json_splice_add(&r->splice, value.raw, with);
    if (effect.changed != NULL)
        erased_values_add_json(r->removed, value);
    return true;
}

static bool is_replaced(const struct rewrite *r, struct json_value value)
{
    for (size_t i = 0; i < r->view.nerased; i++)
        if (text_equal(value.raw, r->view.erased[i].replacement))
            return true;
    return text_equal(value.raw, EMPTY_JSON);
}

/* Replaces a stored value that feeds only personal members. A value that feeds
 * nothing is replaced too: no handler can see it, and it may be personal. */
static void probe(void *arg, struct json_value value)
{
    struct rewrite *r = arg;
    struct json_splice varied = {.arena = &r->arena};
    struct effect effect;

    json_splice_leaves(value, vary_leaf, &varied);
    if (varied.count == 0 || is_replaced(r, value))
        return;
    effect = effect_of(r, &varied);
    if (!effect.changes_kept &&
        ((effect.changed != NULL &&
          try_replacement(r, value, effect.changed->replacement)) ||
         try_replacement(r, value, NULL_JSON) ||
         (value.kind == JSON_STRING && try_replacement(r, value, EMPTY_JSON))))
        return;
    if (value.kind == JSON_OBJECT || value.kind == JSON_ARRAY)
        json_splice_children(value, probe, r);
    else
        r->entangled |= effect.changed != NULL;
}

static const struct personal_members *listed_members(const struct rewrite *r)
{
    const struct event_type *type = event_types_find(
        script_event_types(r->script), r->before->type);
    /* An event under a former name is read as the previous revision. */
    int revision = r->before->revision -
                   (r->before->revision == type->revision);

    for (size_t i = 0; type->personal && i < type->personal->nrevisions; i++)
        if (type->personal->revisions[i].revision == revision)
            return &type->personal->revisions[i].erase;
    return NULL;
}

/* Whether a personal text has survived in the new payload. */
static bool survives(struct rewrite *r, const struct found *found,
                     const struct personal_members *listed, struct text payload)
{
    const struct text raw = found->value.raw;

    if (found->value.kind != JSON_STRING || is_replaced(r, found->value) ||
        erased_values_locate(payload, raw, false) == NULL)
        return false;
    for (size_t i = 0; listed != NULL && i < listed->count; i++)
        if (text_equal(raw, replacement(r, &listed->items[i])))
            return false;
    return true;
}

static bool fits_fields(struct rewrite *r, const struct view *view)
{
    for (size_t i = 0; i < view->nparts; i++) {
        struct append_event event = {.type = view->parts[i].type,
                                     .payload = view->parts[i].payload};
        struct diag ignored;
        size_t bad;

        if (script_check_events(r->script, &event, 1, &bad, &ignored) !=
            STATUS_OK)
            return false;
    }
    return true;
}

/* Returns NULL, or the reason why the payload cannot be erased. */
static const char *rewrite_older(struct rewrite *r, struct text *payload)
{
    const struct personal_members *listed = listed_members(r);
    struct diag ignored;
    struct view view;

    if (listed != NULL)
        replace_members(r, &r->splice, *payload, listed);
    else
        json_splice_children(json_first(*payload), probe, r);
    *payload = json_splice_apply(&r->splice, *payload);
    if (view_of(r, *payload, &view, &ignored) != STATUS_OK)
        return "an upcast step fails on the replacements";
    if (r->entangled || view.nrules != r->view.nrules ||
        (listed == NULL && !text_equal(view.kept, r->view.kept)))
        return "replacing its personal data would change other members";
    if (!fits_fields(r, &view) && fits_fields(r, &r->view))
        return "the upcast replacements do not match `fields`";
    for (size_t i = 0; i < r->view.nerased; i++) {
        const struct found *found = &r->view.erased[i];

        if (i >= view.nerased ||
            !text_equal(view.erased[i].value.raw, found->value.raw))
            erased_values_add_json(r->removed, found->value);
        else if (survives(r, found, listed, *payload))
            return "a personal member would keep its value";
    }
    return NULL;
}

/* --- one event ------------------------------------------------------------ */

/* A correction changes no personal member, so it leaves their paths valid. */
static bool is_upcast(struct rewrite *r)
{
    const struct message *event = r->before;
    const struct text read = r->view.parts[0].payload;
    const struct event_correction *correction = event_correction_find(
        script_event_types(r->script), event->type, &event->id);

    return read.data != event->payload.data &&
           (correction == NULL || r->view.nparts > 1 ||
            !text_equal(read, event_correction_apply(correction, event->payload,
                                                     &r->arena)));
}

static enum status rewrite(struct rewrite *r, struct message *after,
                           struct diag *diag)
{
    const struct message *before = r->before;
    struct json_splice metadata = {.arena = &r->arena};
    const char *reason = NULL;

    if (before->metadata.data != NULL &&
        json_check(before->metadata, NULL, diag) != STATUS_OK)
        return diag_set(diag, STATUS_REFUSED, "its metadata is not valid JSON");
    for (size_t i = 0; i < r->view.nrules; i++)
        replace_members(r, &metadata, before->metadata,
                        &r->view.rules[i]->metadata);
    after->metadata = json_splice_apply(&metadata, before->metadata);
    if (!is_upcast(r)) {
        replace_members(r, &r->splice, before->payload,
                        &r->view.rules[0]->erase);
        after->payload = json_splice_apply(&r->splice, before->payload);
    } else {
        reason = rewrite_older(r, &after->payload);
    }
    after->payload = arena_copy(r->removed->arena, after->payload);
    after->metadata = arena_copy(r->removed->arena, after->metadata);
    if (reason == NULL)
        return STATUS_OK;
    return diag_set(diag, STATUS_REFUSED,
                    "%s; list the stored members of this revision in "
                    "personal.revisions",
                    reason);
}

enum status event_rewrite(struct script *script,
                          const struct erasure_subject *subject,
                          const struct message *before, struct message *after,
                          bool *concerns, struct erased_values *removed,
                          struct diag *diag)
{
    struct rewrite r = {.script = script,
                        .subject = subject,
                        .before = before,
                        .removed = removed,
                        .splice.arena = &r.arena};
    enum status status = json_check(before->payload, NULL, diag);

    *after = *before;
    if (status != STATUS_OK)
        status = diag_set(diag, STATUS_INVALID,
                          "its payload is not valid JSON");
    else
        status = view_of(&r, before->payload, &r.view, diag);
    *concerns = status == STATUS_OK && r.view.nrules > 0;
    if (*concerns)
        status = rewrite(&r, after, diag);
    else if (status != STATUS_OK) /* it may be the subject's if it names them */
        status = diag->status = event_rewrite_is_subject(subject,
                                                         before->key) ||
                                        erased_values_locate(before->payload,
                                                             subject->value,
                                                             true) != NULL
                                    ? STATUS_REFUSED
                                    : STATUS_OK;
    arena_free(&r.arena);
    return status;
}
