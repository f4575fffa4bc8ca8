#include "erasure/erasure_merge.h"

#include "erasure/erasure_owners.h"
#include "erasure/json_splice.h"

#include <strings.h>

#define ABSENT ((struct json_value){JSON_NULL, TEXT_NONE})

/* One member in the stored state and in both folds. */
struct member {
    struct json_value stored, original, erased;
};

/* The people whom the innermost part with an id names. */
struct scope {
    const struct erasure_merge *merge;
    bool subject, other;
    bool nested; /* an id at the top may be only that of the latest person */
};

struct merging {
    struct erasure_merge *merge;
    struct scope scope;
    bool earlier;
    struct arena scratch;
    struct buffer path, out;
    struct erasure_merged result;
};

/* --- children ------------------------------------------------------------- */

struct children {
    struct json_value *values;
    struct text *names; /* of an object's members */
    size_t count;
    struct map index; /* an object's names, or an array's items */
};

static struct children children_of(struct arena *arena, struct json_value value,
                                   enum json_kind kind)
{
    struct children c = {.count = 0};
    struct buffer scratch = BUFFER_EMPTY;
    struct json_members members;
    struct text name = TEXT_NONE;
    bool added;

    if (value.kind != kind)
        return c;
    members = json_members_of(value);
    while (kind == JSON_OBJECT
               ? json_members_next(&members, &scratch, &name, &value)
               : json_items_next(&members, &value)) {
        c.values = arena_grow(arena, c.values, c.count, sizeof(*c.values));
        c.names = arena_grow(arena, c.names, c.count, sizeof(*c.names));
        c.values[c.count] = value;
        c.names[c.count] = kind == JSON_OBJECT ? arena_copy(arena, name)
                                               : value.raw;
        (void)map_put(&c.index, c.names[c.count], (int64_t)c.count, &added);
        c.count++;
    }
    buffer_free(&scratch);
    return c;
}

static struct json_value child_at(const struct children *c, int64_t at)
{
    return at >= 0 && (size_t)at < c->count ? c->values[at] : ABSENT;
}

static struct json_value child_named(const struct children *c, struct text name)
{
    return child_at(c, map_get(&c->index, name));
}

static struct json_value value_of(struct text json)
{
    return json.data != NULL ? json_first(json) : ABSENT;
}

static bool is_same(struct json_value a, struct json_value b)
{
    return text_equal(a.raw, b.raw);
}

static void cut(struct buffer *buffer, size_t len)
{
    if (len < buffer->len)
        buffer->data[buffer->len = len] = '\0';
}

static void enter(struct buffer *path, struct text name)
{
    if (path->len > 0)
        buffer_append_char(path, '.');
    buffer_append_text(path, name);
}

/* --- intermediate states -------------------------------------------------- */

static struct text step_name(struct merging *m, struct json_value value)
{
    buffer_append_char(&m->path, '\0');
    buffer_append_text(&m->path, value.raw);
    return buffer_text(&m->path);
}

static void learn_leaf(struct merging *m, struct json_value original,
                       struct json_value erased)
{
    struct erasure_merge *merge = m->merge;
    const size_t len = m->path.len;
    const struct text name = step_name(m, original);
    int64_t at = map_get(&merge->steps, name);
    bool added = false;

    if (at == MAP_ABSENT) {
        merge->became = arena_grow(merge->arena, merge->became, merge->nbecame,
                                   sizeof(*merge->became));
        at = map_put(&merge->steps, arena_copy(merge->arena, name),
                     (int64_t)merge->nbecame++, &added);
        merge->became[at].kept = false;
    }
    if (added || (!is_same(original, erased) &&
                  !text_equal(merge->became[at].erased, erased.raw)))
        merge->became[at].erased = arena_copy(merge->arena, erased.raw);
    merge->became[at].kept |= is_same(original, erased);
    cut(&m->path, len);
}

static void learn(struct merging *m, struct json_value original,
                  struct json_value erased)
{
    const enum json_kind kind = original.kind == JSON_ARRAY ? JSON_ARRAY
                                                            : JSON_OBJECT;
    struct children o = children_of(&m->scratch, original, kind);
    struct children e = children_of(&m->scratch, erased, kind);
    const bool aligned = original.kind == kind && erased.kind == kind &&
                         (kind == JSON_OBJECT || o.count == e.count);
    const size_t len = m->path.len;

    if (!aligned)
        learn_leaf(m, original, erased);
    if (!aligned && !is_same(original, erased))
        learn_leaf(m, ABSENT, erased); /* for the values of older code */
    for (size_t i = 0; aligned && i < o.count; i++) {
        if (kind == JSON_OBJECT)
            enter(&m->path, o.names[i]);
        learn(m, o.values[i],
              kind == JSON_OBJECT ? child_named(&e, o.names[i]) : e.values[i]);
        cut(&m->path, len);
    }
    map_free(&o.index);
    map_free(&e.index);
}

static void merging_free(struct merging *m)
{
    buffer_free(&m->path);
    buffer_free(&m->out);
    arena_free(&m->scratch);
}

void erasure_merge_learn(struct erasure_merge *merge, struct text original,
                         struct text erased)
{
    struct merging m = {.merge = merge};

    learn(&m, json_first(original), json_first(erased));
    merging_free(&m);
}

static const struct erasure_step *recall(struct merging *m,
                                         struct json_value stored)
{
    const size_t len = m->path.len;
    const int64_t at = m->earlier
                           ? map_get(&m->merge->steps, step_name(m, stored))
                           : MAP_ABSENT;

    cut(&m->path, len);
    return at != MAP_ABSENT ? &m->merge->became[at] : NULL;
}

/* --- the parts of a shared row -------------------------------------------- */

static void take_id(void *arg, struct text id, bool tagged)
{
    struct scope *s = arg;

    if (event_rewrite_is_subject(s->merge->subject, id))
        s->subject = true;
    else
        s->other |= tagged || map_get(&s->merge->people, id) != MAP_ABSENT;
}

static void narrow(struct merging *m, struct text name, struct json_value part,
                   bool nested)
{
    struct scope s = {.merge = m->merge, .nested = nested};

    if (!m->merge->sole && !m->merge->foreign)
        erasure_owners_ids(m->merge->subject, name, part, take_id, &s);
    if (s.subject || s.other)
        m->scope = s;
}

/* Whether a scalar is in another person's part, and owes nothing to the
 * subject. */
static bool is_others(struct merging *m, struct member v)
{
    const struct erasure_step *step;

    if (!m->scope.other || m->scope.subject)
        return false;
    step = recall(m, v.stored);
    if (step != NULL)
        return step->kept;
    return m->scope.nested &&
           (m->earlier ||
            (is_same(v.original, v.erased) && !m->merge->blind)) &&
           !erased_values_any_case(&m->merge->own, v.stored.raw);
}

/* --- merging -------------------------------------------------------------- */

static void merge_member(struct merging *m, struct member v);

static void conflict(struct merging *m)
{
    if (m->result.conflict == NULL && !m->earlier)
        m->result.conflict = arena_string(m->merge->arena,
                                          buffer_text(&m->path));
}

/* Whether a member that the folds do not reproduce is still a mere copy of the
 * subject's value. */
static bool is_copy(const struct erasure_merge *merge, struct member v)
{
    const struct text stored = v.stored.raw, original = v.original.raw;

    if (erased_values_is(&merge->own, v.stored))
        return true;
    return v.stored.kind == JSON_STRING &&
           erased_values_is(&merge->own, v.original) &&
           (merge->sole ||
            (stored.len == original.len &&
             strncasecmp(stored.data, original.data, stored.len) == 0));
}

/* Whether a member that no fold explains may be a transformed value, which the
 * search by value misses. A number that the code still writes is a total. */
static bool may_derive(const struct erasure_merge *merge, struct member v,
                       struct text redacted)
{
    return !merge->foreign && !merge->clean && v.stored.kind != JSON_NULL &&
           !text_equal(redacted, TEXT_LITERAL("\"***\"")) &&
           (v.stored.kind == JSON_STRING || v.erased.raw.data == NULL);
}

/* Whether an unexplained member of an earlier state is the subject's. In a
 * shared row, it is more often another person's, which older code wrote. */
static bool is_subjects(const struct erasure_merge *merge, struct member v)
{
    if (erased_values_any_case(&merge->own, v.stored.raw))
        return true;
    return merge->sole || (merge->blind && v.erased.raw.data != NULL);
}

static struct text merge_leaf(struct merging *m, struct member v)
{
    struct erasure_merge *merge = m->merge;
    const bool own = m->scope.subject && !m->scope.other && m->scope.nested;
    const struct erasure_step *step = recall(m, v.stored);
    struct text out;

    if (step == NULL && merge->sole)
        step = recall(m, ABSENT);
    if (step != NULL)
        return step->erased;
    if (v.stored.kind == JSON_STRING && is_same(v.original, v.erased) &&
        event_rewrite_is_subject(
            merge->subject,
            (struct text){v.stored.raw.data + 1, v.stored.raw.len - 2}))
        return v.stored.raw; /* the id stays */
    if (!is_same(v.original, v.erased)) {
        if (is_copy(merge, v) ||
            (own && erased_values_is(&merge->shared, v.stored)) ||
            (m->earlier && is_subjects(merge, v)))
            return v.erased.raw;
        conflict(m);
        return v.stored.raw;
    }
    out = erased_values_redact_json(&merge->own, v.stored.raw);
    if (own)
        out = erased_values_redact_json(&merge->shared, out);
    /* An earlier run may have redacted the row without its script. */
    if (merge->blind && v.erased.raw.data != NULL &&
        (!text_equal(out, v.stored.raw) ||
         (!merge->foreign &&
          erased_values_locate(out, TEXT_LITERAL("***"), false) != NULL)))
        return v.erased.raw;
    if (may_derive(merge, v, out)) {
        if (v.stored.kind == JSON_STRING &&
            (m->earlier ? is_subjects(merge, v)
                        : merge->blind && merge->same_code))
            return v.erased.raw;
        m->result.unsure = true;
    }
    m->result.unsure |= erased_values_in_json(&merge->shared, out);
    return out;
}

/* Appends a member or an item, unless the merge removes it. */
static void merge_child(struct merging *m, struct text name, struct member v,
                        size_t first)
{
    const size_t start = m->out.len, len = m->path.len;
    const struct scope outer = m->scope;
    size_t before;

    if (start > first)
        buffer_append_char(&m->out, ',');
    if (name.data != NULL) {
        json_write_string(&m->out, name);
        buffer_append_char(&m->out, ':');
        enter(&m->path, name);
    }
    before = m->out.len;
    narrow(m, name, v.stored, true);
    merge_member(m, v);
    m->scope = outer;
    if (m->out.len == before)
        cut(&m->out, start);
    cut(&m->path, len);
}

static void merge_object(struct merging *m, const struct children *s,
                         const struct children *o, const struct children *e)
{
    const size_t first = m->out.len;

    for (size_t i = 0; i < s->count; i++) {
        const struct text name = s->names[i];
        const struct member v = {s->values[i], child_named(o, name),
                                 child_named(e, name)};

        if (v.original.raw.data != NULL && v.erased.raw.data == NULL &&
            erased_values_any(&m->merge->own, name))
            continue; /* the handler names this member after the value */
        m->result.unsure |= v.original.raw.data == NULL &&
                            v.erased.raw.data == NULL &&
                            erased_values_any(&m->merge->own, name);
        merge_child(m, name, v, first);
    }
    for (size_t i = 0; !m->earlier && i < e->count; i++)
        if (map_get(&s->index, e->names[i]) == MAP_ABSENT &&
            map_get(&o->index, e->names[i]) == MAP_ABSENT &&
            !is_same(value_of(m->merge->original), value_of(m->merge->erased)))
            merge_child(m, e->names[i],
                        (struct member){ABSENT, ABSENT, e->values[i]}, first);
}

/* Older code may have kept other items, so items are also paired by value. */
static void merge_array(struct merging *m, const struct children *s,
                        const struct children *o, const struct children *e)
{
    const size_t first = m->out.len;
    bool *met = arena_alloc_zero(&m->scratch, o->count + 1);
    bool strangers = false;

    for (size_t i = 0; i < s->count; i++) {
        const int64_t at = s->count == o->count ||
                                   is_same(s->values[i],
                                           child_at(o, (int64_t)i))
                               ? (int64_t)i
                               : map_get(&o->index, s->names[i]);

        if (at != MAP_ABSENT)
            met[at] = true;
        strangers |= at == MAP_ABSENT &&
                     !erased_values_in_json(&m->merge->own, s->names[i]);
        merge_child(
            m, TEXT_NONE,
            (struct member){s->values[i], child_at(o, at), child_at(e, at)},
            first);
    }
    for (size_t i = 0; strangers && i < o->count; i++)
        if (!met[i] && !is_same(o->values[i], e->values[i]))
            conflict(m);
}

static bool merge_children(struct merging *m, struct member v)
{
    const enum json_kind kind = v.stored.kind;
    struct children s = children_of(&m->scratch, v.stored, kind);
    struct children o = children_of(&m->scratch, v.original, kind);
    struct children e = children_of(&m->scratch, v.erased, kind);
    const bool aligned = is_same(v.original, v.erased) ||
                         (v.original.kind == kind && v.erased.kind == kind &&
                          (kind == JSON_OBJECT || o.count == e.count));

    if (aligned) {
        buffer_append_char(&m->out, v.stored.raw.data[0]);
        (kind == JSON_OBJECT ? merge_object : merge_array)(m, &s, &o, &e);
        buffer_append_char(&m->out, text_end(v.stored.raw)[-1]);
    }
    map_free(&s.index);
    map_free(&o.index);
    map_free(&e.index);
    return aligned;
}

/* Appends the member's new value, or nothing to remove it. */
static void merge_member(struct merging *m, struct member v)
{
    const bool scalar = v.stored.kind != JSON_OBJECT &&
                        v.stored.kind != JSON_ARRAY;

    /* An earlier state may equal the last one only by a namesake's value. */
    if (!scalar && m->earlier && m->scope.other && !m->scope.subject &&
        !is_same(v.stored, v.erased) && merge_children(m, v))
        return;
    if (scalar && is_others(m, v))
        buffer_append_text(&m->out, v.stored.raw);
    else if (is_same(v.stored, v.original) || is_same(v.stored, v.erased))
        buffer_append_text(&m->out, v.erased.raw);
    else if (scalar || !merge_children(m, v))
        buffer_append_text(&m->out, merge_leaf(m, v));
}

struct erasure_merged erasure_merge_state(struct erasure_merge *merge,
                                          struct text stored, bool earlier)
{
    struct merging m = {.merge = merge, .earlier = earlier};
    struct diag ignored;

    if (json_check(stored, NULL, &ignored) != STATUS_OK)
        return (struct erasure_merged){.state = merge->erased};
    narrow(&m, TEXT_NONE, json_first(stored), false);
    if (merge->original.data == NULL || merge->erased.data != NULL)
        merge_member(&m, (struct member){json_first(stored),
                                         value_of(merge->original),
                                         value_of(merge->erased)});
    if (m.out.len > 0)
        m.result.state = arena_copy(merge->arena, buffer_text(&m.out));
    merging_free(&m);
    return m.result;
}

void erasure_merge_free(struct erasure_merge *merge)
{
    erased_values_free(&merge->own);
    erased_values_free(&merge->shared);
    map_free(&merge->steps);
    map_free(&merge->people);
}
