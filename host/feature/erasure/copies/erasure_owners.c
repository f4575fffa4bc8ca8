#include "feature/erasure/copies/erasure_owners.h"

#include "feature/erasure/copies/erasure_namesakes.h"
#include "feature/erasure/events/erasure_streams.h"
#include "feature/erasure/events/json_splice.h"

#include <strings.h>

enum { UNCLEAR, SUBJECT, NAMESAKE };

static bool is_subject(const struct erasure_work *work, struct text value)
{
    return value.data != NULL && event_rewrite_is_subject(work->subject, value);
}

bool erasure_owners_is(const struct erasure_work *work, const char *column,
                       struct text value)
{
    return strcasecmp(column, work->subject->tag.data) == 0 &&
           is_subject(work, value);
}

bool erasure_owners_named(const struct erasure_work *work, struct text json)
{
    struct text raw;

    if (json.data == NULL || !json_find_scalar(json, work->subject->tag, &raw))
        return false;
    if (raw.len >= 2 && raw.data[0] == '"')
        raw = (struct text){raw.data + 1, raw.len - 2};
    return is_subject(work, raw);
}

struct erasure_owners erasure_owners_new(struct erasure_work *work)
{
    return (struct erasure_owners){
        .work = work,
        .others = arena_alloc_zero(&work->arena, work->values->count + 1),
        .rivals = arena_alloc_zero(&work->arena, work->values->count + 1)};
}

/* --- keys ----------------------------------------------------------------- */

static struct text name_of(struct erasure_work *work, const char *projection,
                           struct text key, struct text value)
{
    struct buffer name = BUFFER_EMPTY;
    struct text copy;

    buffer_append(&name, projection, strlen(projection) + 1);
    buffer_append_text(&name, key);
    buffer_append_char(&name, '\0');
    buffer_append_text(&name, value);
    copy = arena_copy(&work->arena, buffer_text(&name));
    buffer_free(&name);
    return copy;
}

void erasure_owners_note(struct erasure_work *work, const char *projection,
                         struct text key, const struct text *shared,
                         size_t nshared)
{
    bool added;

    (void)map_put(&work->owners, name_of(work, projection, key, TEXT_NONE),
                  (int64_t)nshared, &added);
    for (size_t i = 0; i < nshared; i++)
        (void)map_put(&work->owners, name_of(work, projection, key, shared[i]),
                      0, &added);
}

static void add_noted(struct erasure_owners *o, const char *projection,
                      struct text key)
{
    struct erasure_work *work = o->work;
    const int64_t nshared = map_get(&work->owners,
                                    name_of(work, projection, key, TEXT_NONE));

    o->own |= nshared != MAP_ABSENT;
    o->alone |= nshared == 0;
    for (size_t i = 0; nshared > 0 && i < work->values->count; i++)
        o->others[i] |= map_get(&work->owners,
                                name_of(work, projection, key,
                                        work->values->items[i])) != MAP_ABSENT;
}

enum status erasure_owners_add_key(struct erasure_owners *o,
                                   const char *projection, struct text key,
                                   struct diag *diag)
{
    struct erasure_work *work = o->work;
    const struct erasure_topic *store = erasure_work_topic(work,
                                                           TOPIC_EVENT_STORE);
    bool own = false;
    enum status status;

    if (key.data == NULL)
        return STATUS_OK;
    if (projection != NULL)
        add_noted(o, projection, key);
    status = erasure_streams_owns(work, key, &own, diag);
    o->own |= own || is_subject(work, key);
    o->linked |= map_get(&work->links, key) != MAP_ABSENT;
    o->alone |= is_subject(work, key);
    /* Only a stream was checked for the events of other people. */
    for (size_t i = 0; own && !o->alone && i < store->count; i++)
        o->alone = text_equal(store->changes[i].before.aggregate_id, key);
    (void)erasure_namesakes_find(work->namesakes, NAMESAKE_PERSON, key,
                                 o->others);
    (void)erasure_namesakes_find(work->namesakes, NAMESAKE_KEY, key, o->others);
    (void)erasure_namesakes_find(work->namesakes, NAMESAKE_RIVAL, key,
                                 o->rivals);
    return status;
}

/* --- ids in JSON ---------------------------------------------------------- */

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

        buffer_clear(&id);
        if (part.kind == JSON_STRING)
            json_decode_string(part, &id);
        else if (part.kind == JSON_NUMBER && tagged) /* others are amounts */
            buffer_append_text(&id, part.raw);
        if (id.len > 0)
            fn(arg, buffer_text(&id), tagged);
    }
    buffer_free(&scratch);
    buffer_free(&id);
}

static void find_member(void *arg, struct text name, struct json_value part)
{
    struct erasure_peers *peers = arg;

    if (part.kind == JSON_STRING &&
        event_rewrite_is_subject(
            peers->subject, (struct text){part.raw.data + 1, part.raw.len - 2}))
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
    struct text id;

    if (peers->keyed)
        return part.kind == peers->kind;
    return peers->member.data != NULL && part.kind == JSON_OBJECT &&
           json_find_scalar(part.raw, peers->member, &id);
}

static void take_id(void *arg, struct text id, bool tagged)
{
    struct erasure_owners *o = arg;

    o->mentions |= is_subject(o->work, id);
    /* A member with the tag's name may also hold the subject's name. */
    o->mixed |= tagged && !is_subject(o->work, id) &&
                !erased_values_any(o->work->values, id);
    (void)erasure_namesakes_find(o->work->namesakes, NAMESAKE_PERSON, id,
                                 o->others);
}

static void add_part(void *arg, struct text name, struct json_value part)
{
    struct erasure_owners *o = arg;

    if (name.data == NULL && part.kind == JSON_STRING) /* a list of ids */
        name = (struct text){part.raw.data + 1, part.raw.len - 2};
    erasure_owners_ids(o->work->subject, name, part, take_id, o);
    json_splice_parts(part, add_part, o);
}

static bool repeats_value(const struct erased_values *values, struct text text)
{
    for (size_t i = 0; i < values->count; i++) {
        const char *at = erased_values_locate(text, values->items[i], false);

        if (at != NULL &&
            erased_values_holds(
                values, i,
                (struct text){at + 1, (size_t)(text_end(text) - at - 1)}))
            return true;
    }
    return false;
}

void erasure_owners_add_json(struct erasure_owners *o, struct text text)
{
    const bool mentioned = o->mentions;
    struct text id;

    if (!is_json(text))
        return;
    o->mentions = false;
    json_splice_parts(json_first(text), add_part, o);
    /* The subject has a part, so another match may be in a namesake's part. */
    o->mixed |= o->mentions && repeats_value(o->work->values, text);
    o->mentions |= mentioned;
    erasure_owners_ids(o->work->subject, TEXT_NONE, json_first(text), take_id,
                       o);
    if (erasure_owners_named(o->work, text))
        o->own = true;
    else
        o->foreign |= json_find_scalar(text, o->work->subject->tag, &id) &&
                      !text_equal(id, TEXT_LITERAL("null")) &&
                      !erased_values_any(o->work->values, id);
}

/* --- matching ------------------------------------------------------------- */

/* A part of a text. */
struct scope {
    struct erasure_work *work;
    struct erasure_matches *matches;
    struct json_splice *splice;
    unsigned char *whose; /* by erased value */
    bool divides;         /* the row may have other owners */
    struct erasure_peers peers;
};

/* Sets the flags for a text, and returns the subject's values. */
static struct erased_values judge(const struct scope *s, struct text text)
{
    const struct erased_values *values = s->work->values;
    struct erased_values own = {.arena = s->splice->arena};

    for (size_t i = 0; i < values->count; i++) {
        if (s->whose[i] == SUBJECT)
            erased_values_add_spelling(&own, values->items[i]);
        if (!erased_values_holds(values, i, text))
            continue;
        s->matches->own |= s->whose[i] == SUBJECT;
        s->matches->unclear |= s->whose[i] == UNCLEAR;
    }
    return own;
}

static void match_part(void *arg, struct text name, struct json_value part);

static void match_value(struct scope *s, struct json_value value)
{
    struct erased_values own;
    struct text redacted;

    if (value.kind == JSON_OBJECT || value.kind == JSON_ARRAY) {
        s->peers = erasure_owners_peers(s->work->subject, value,
                                        s->splice->arena);
        json_splice_parts(value, match_part, s);
        return;
    }
    own = judge(s, value.raw);
    redacted = erased_values_redact_json(&own, value.raw);
    json_splice_add(s->splice, value.raw, redacted);
    s->matches->fixed |= erased_values_any(&own, redacted);
    erased_values_free(&own);
}

static void match_part(void *arg, struct text name, struct json_value part)
{
    const struct scope *outer = arg;
    const struct erased_values *values = outer->work->values;
    const bool in_name = erased_values_any(values, name);
    struct erasure_owners named = {.work = outer->work};
    struct scope s = *outer;
    bool peer;

    /* An escape can hide a value until its string is decoded. */
    if (!in_name && !erased_values_any(values, part.raw) &&
        memchr(part.raw.data, '\\', part.raw.len) == NULL)
        return;
    named.others = arena_alloc_zero(s.splice->arena, values->count);
    s.whose = arena_alloc(s.splice->arena, values->count);
    if (s.divides || s.peers.keyed || part.kind == JSON_OBJECT) {
        s.work->namesakes->needed = true;
        erasure_owners_ids(s.work->subject, name, part, take_id, &named);
    }
    peer = erasure_owners_is_peer(&outer->peers, part);
    for (size_t i = 0; i < values->count; i++)
        if (named.others[i])
            s.whose[i] = named.mentions ? UNCLEAR : NAMESAKE;
        else if (named.mentions && !named.mixed)
            s.whose[i] = SUBJECT;
        else
            s.whose[i] = named.mixed || peer ? UNCLEAR : outer->whose[i];
    if (in_name) {
        struct erased_values own = judge(&s, name);

        s.matches->fixed |= erased_values_any(&own, name);
        erased_values_free(&own);
    }
    match_value(&s, part);
}

struct erasure_matches erasure_owners_match(const struct erasure_owners *o,
                                            struct text text, bool json)
{
    struct erasure_work *work = o->work;
    struct arena scratch = ARENA_EMPTY;
    struct json_splice splice = {.arena = &scratch};
    struct erasure_matches matches = {.redacted = text};
    struct scope s = {.work = work,
                      .matches = &matches,
                      .splice = &splice,
                      .divides = !o->alone || o->mixed};
    bool *rivals;

    if (!erased_values_any(work->values, text))
        return matches;
    work->namesakes->needed |= s.divides;
    s.whose = arena_alloc(&scratch, work->values->count);
    rivals = arena_alloc(&scratch, work->values->count);
    memcpy(rivals, o->rivals, work->values->count);
    if (o->mixed) /* its keys do not show where its other people come from */
        (void)erasure_namesakes_find(work->namesakes, NAMESAKE_RIVAL, TEXT_NONE,
                                     rivals);
    for (size_t i = 0; i < work->values->count; i++)
        if (s.divides && o->others[i])
            s.whose[i] = o->own || o->linked || o->mentions ? UNCLEAR
                                                            : NAMESAKE;
        else if (s.divides && (rivals[i] || o->foreign))
            s.whose[i] = UNCLEAR;
        else
            s.whose[i] = o->own || o->presumed ? SUBJECT : UNCLEAR;
    if (json && is_json(text)) {
        match_value(&s, json_first(text));
        text = json_splice_apply(&splice, text);
    } else {
        struct erased_values own = judge(&s, text);

        text = erased_values_redact(&own, text);
        erased_values_free(&own);
    }
    if (!text_equal(text, matches.redacted))
        matches.redacted = arena_copy(&work->arena, text);
    arena_free(&scratch);
    return matches;
}
