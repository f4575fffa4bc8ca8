#include "feature/erasure/copies/erasure_owners.h"

#include "feature/erasure/events/json_splice.h"

static bool is_json(struct text text)
{
    struct diag ignored;

    return text.len > 0 && json_check(text, NULL, &ignored) == STATUS_OK;
}

void erasure_owners_ids(const struct erasure_subject *subject, struct text name,
                        struct json_value part, erasure_id_fn fn, void *arg)
{
    struct buffer scratch = BUFFER_EMPTY, id = BUFFER_EMPTY;
    struct json_members members;

    if (name.data != NULL)
        fn(arg, name, false);
    if (part.kind != JSON_OBJECT)
        return;
    members = json_members_of(part);
    while (json_members_next(&members, &scratch, &name, &part)) {
        const bool tagged = text_equal(name, subject->tag);
        const struct text text = event_rewrite_id(subject, part, &id);

        /* Other numbers are amounts. */
        if ((tagged || part.kind == JSON_STRING) && text.len > 0)
            fn(arg, text, tagged);
    }
    buffer_free(&scratch);
    buffer_free(&id);
}

static bool is_subject(const struct erasure_subject *subject,
                       struct json_value value)
{
    struct buffer id = BUFFER_EMPTY;
    const bool equal = event_rewrite_is_subject(
        subject, event_rewrite_id(subject, value, &id));

    buffer_free(&id);
    return equal;
}

/* Finds a member that is no object or array. */
static bool find_scalar(struct json_value object, struct text name,
                        struct json_value *value)
{
    return json_find(object, name, value) && value->kind != JSON_OBJECT &&
           value->kind != JSON_ARRAY;
}

static void find_member(void *arg, struct text name, struct json_value part)
{
    struct erasure_peers *peers = arg;

    if (part.kind == JSON_STRING && is_subject(peers->subject, part))
        peers->member = arena_copy(peers->arena, name);
}

static void find_place(void *arg, struct text name, struct json_value part)
{
    struct erasure_peers *peers = arg;

    if (name.data == NULL) {
        json_splice_parts(part, find_member, peers);
    } else if (event_rewrite_is_subject(peers->subject, name)) {
        peers->keyed = true;
        peers->kind = part.kind;
    }
}

struct erasure_peers erasure_owners_peers(const struct erasure_subject *subject,
                                          struct json_value whole,
                                          struct arena *arena)
{
    struct erasure_peers peers = {.subject = subject, .arena = arena};

    json_splice_parts(whole, find_place, &peers);
    return peers;
}

bool erasure_owners_is_peer(const struct erasure_peers *peers,
                            struct json_value part)
{
    struct json_value id;

    if (peers->keyed)
        return part.kind == peers->kind;
    return peers->member.data != NULL && find_scalar(part, peers->member, &id);
}

/* --- walking -------------------------------------------------------------- */

struct walk {
    const struct erasure_work *work;
    struct arena *arena;
    erasure_part_fn fn;
    void *arg;
    struct erasure_part owner;
    bool shallow; /* `owner` holds only for the scalars */
    struct erasure_peers peers;
};

static void take_id(void *arg, struct text id, bool tagged)
{
    struct walk *w = arg;

    if (event_rewrite_is_subject(w->work->subject, id))
        w->owner.subject |= tagged || erasure_work_owns(w->work, id);
    else if (tagged && !erased_values_any(w->work->values, id)) /* a name */
        w->owner.tagged = true;
}

/* Takes the owner from the part's own ids, if it has any. */
static bool narrow(struct walk *w, struct text name, struct json_value part)
{
    struct walk inner = {.work = w->work};
    const struct erasure_part *found = &inner.owner;

    erasure_owners_ids(w->work->subject, name, part, take_id, &inner);
    if (!found->subject && !found->tagged &&
        !erasure_owners_is_peer(&w->peers, part))
        return false;
    w->owner.subject = found->subject && !found->tagged;
    w->owner.other = !found->subject;
    w->owner.tagged = found->tagged && !found->subject;
    return true;
}

static void walk_part(void *arg, struct text name, struct json_value part);

static void walk_value(struct walk *w, struct json_value value)
{
    w->owner.text = value.raw;
    w->owner.is_name = false;
    if (value.kind != JSON_OBJECT && value.kind != JSON_ARRAY) {
        w->fn(w->arg, &w->owner);
        return;
    }
    if (value.kind == JSON_OBJECT) {
        w->owner.nested = w->owner.object.kind == JSON_OBJECT;
        w->owner.object = value;
        w->owner.object_name = w->owner.name;
    }
    w->peers = erasure_owners_peers(w->work->subject, value, w->arena);
    json_splice_parts(value, walk_part, w);
}

static void walk_part(void *arg, struct text name, struct json_value part)
{
    struct walk w = *(const struct walk *)arg;

    if (w.shallow && (part.kind == JSON_OBJECT || part.kind == JSON_ARRAY))
        w.owner.subject = false;
    w.shallow = false;
    (void)narrow(&w, name, part);
    w.owner.text = w.owner.name = name;
    w.owner.is_name = true;
    if (name.data != NULL)
        w.fn(w.arg, &w.owner);
    walk_value(&w, part);
}

void erasure_owners_walk(const struct erasure_work *work, struct text text,
                         bool own, erasure_part_fn fn, void *arg)
{
    struct arena scratch = ARENA_EMPTY;
    struct walk w = {work, &scratch, fn, arg,
                     .owner = {text, .subject = own, .object.kind = JSON_NULL}};

    if (is_json(text)) {
        /* The top of a shared state may name only the latest person. */
        w.shallow = narrow(&w, TEXT_NONE, json_first(text)) && !own;
        walk_value(&w, json_first(text));
    } else if (text.len > 0) {
        fn(arg, &w.owner);
    }
    arena_free(&scratch);
}

struct naming {
    const struct erasure_work *work;
    bool json;
    struct erasure_named named;
};

static void name_part(void *arg, const struct erasure_part *part)
{
    struct naming *n = arg;
    struct buffer scratch = BUFFER_EMPTY;
    const struct text id = part->is_name || !n->json
                               ? part->text
                               : event_rewrite_id(n->work->subject,
                                                  json_first(part->text),
                                                  &scratch);
    const bool is_id = event_rewrite_is_subject(n->work->subject, id);

    /* A number without the tag's name is an amount. */
    n->named.subject |= is_id && (part->is_name || part->text.data[0] == '"' ||
                                  part->subject ||
                                  strspn(n->work->subject->value.data,
                                         "0123456789") < id.len);
    n->named.surely |= is_id && (!erasure_work_is_number(id) ||
                                 text_equal(part->name, n->work->subject->tag));
    n->named.others |= part->other;
    buffer_free(&scratch);
}

struct erasure_named erasure_owners_named(const struct erasure_work *work,
                                          struct text text)
{
    struct naming n = {.work = work, .json = is_json(text)};
    struct json_value id;

    if (n.json && find_scalar(json_first(text), work->subject->tag, &id)) {
        n.named.as_whole = is_subject(work->subject, id);
        n.named.others = !n.named.as_whole && id.kind != JSON_NULL &&
                         !erased_values_any(work->values, id.raw);
    }
    erasure_owners_walk(work, text, false, name_part, &n);
    return n.named;
}

struct redacting {
    const struct erased_values *values;
    struct json_splice splice;
    bool json;
};

static void redact_part(void *arg, const struct erasure_part *part)
{
    struct redacting *r = arg;

    if (part->subject && !part->is_name &&
        erased_values_any(r->values, part->text))
        json_splice_add(&r->splice, part->text,
                        text_of(!r->json                    ? "***"
                                : part->text.data[0] == '"' ? "\"***\""
                                                            : "null"));
}

struct text erasure_owners_redact(struct erasure_work *work, struct text text,
                                  bool own)
{
    struct redacting r = {work->values, {.arena = &work->arena}, is_json(text)};

    if (erased_values_any(work->values, text))
        erasure_owners_walk(work, text, own, redact_part, &r);
    return json_splice_apply(&r.splice, text);
}
