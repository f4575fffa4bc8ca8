#include "feature/erasure/models/erasure_merge.h"

#include "feature/erasure/copies/erasure_owners.h"

#define REDACTED TEXT_LITERAL("\"***\"")

static const struct json_value ABSENT = {.kind = JSON_NULL};

/* One member in the stored state and in both folds. */
struct member {
    struct json_value stored, original, erased;
};

/* The people whom the innermost part with an id names. */
struct scope {
    const struct erasure_merge *merge;
    bool subject, other;
    bool sure;   /* one id is more than a number that anything could have */
    bool peer;   /* it appears to be another person's */
    bool nested; /* an id at the top may be only that of the latest person */
};

struct merging {
    struct erasure_merge *merge;
    struct scope scope;
    struct erasure_peers peers; /* of the current object or array */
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

/* --- the parts of a shared row -------------------------------------------- */

static void take_id(void *arg, struct text id, bool tagged)
{
    struct scope *s = arg;

    if (event_rewrite_is_subject(s->merge->subject, id)) {
        s->subject = true;
        s->sure |= tagged || s->merge->owns_id;
    } else if ((tagged && !erased_values_any(s->merge->values, id)) ||
               map_get(&s->merge->people, id) != MAP_ABSENT) {
        s->other = true;
        s->sure |= tagged || !erasure_work_is_number(id);
    }
}

static void narrow(struct merging *m, struct text name, struct json_value part,
                   bool nested)
{
    struct scope s = {.merge = m->merge, .nested = nested};

    if (!m->merge->foreign)
        erasure_owners_ids(m->merge->subject, name, part, take_id, &s);
    if (s.subject || s.other)
        m->scope = s;
    else
        m->scope.peer |= erasure_owners_is_peer(&m->peers, part);
}

static bool in_own_part(const struct merging *m)
{
    return m->scope.subject && !m->scope.other && !m->scope.peer;
}

/* Whether the ids alone, without a fold, make the part the subject's. */
static bool is_surely_own(const struct merging *m)
{
    return in_own_part(m) && m->scope.nested && m->scope.sure;
}

static bool in_other_part(const struct merging *m)
{
    return m->scope.other && !m->scope.subject && m->scope.nested;
}

/* Redacts the values whose sole candidate is the subject. */
static struct text redact(const struct merging *m, struct json_value stored)
{
    const struct erasure_merge *merge = m->merge;
    const struct erased_values *own = is_surely_own(m) ? merge->values
                                                       : &merge->own;

    if (in_other_part(m) || m->scope.peer)
        return stored.raw;
    if (m->earlier && stored.kind == JSON_STRING &&
        erased_values_is(own, stored))
        return REDACTED;
    return erased_values_redact_json(own, stored.raw);
}

/* --- intermediate states -------------------------------------------------- */

static struct text step_name(struct merging *m, struct json_value value)
{
    buffer_append_char(&m->path, '\0');
    buffer_append_char(&m->path, m->scope.subject ? 's' : '-');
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
        merge->became[at] = (struct erasure_step){
            .erased = arena_copy(merge->arena, erased.raw)};
    }
    merge->became[at].varies |= !text_equal(merge->became[at].erased,
                                            erased.raw);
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
    const struct scope outer = m->scope;

    if (!aligned)
        learn_leaf(m, original, erased);
    if (!aligned && !is_same(original, erased))
        learn_leaf(m, ABSENT, erased); /* for the values of older code */
    for (size_t i = 0; aligned && i < o.count; i++) {
        if (kind == JSON_OBJECT)
            enter(&m->path, o.names[i]);
        narrow(m, kind == JSON_OBJECT ? o.names[i] : TEXT_NONE, o.values[i],
               true);
        learn(m, o.values[i],
              kind == JSON_OBJECT ? child_named(&e, o.names[i]) : e.values[i]);
        m->scope = outer;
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

    narrow(&m, TEXT_NONE, json_first(original), false);
    learn(&m, json_first(original), json_first(erased));
    merging_free(&m);
}

static const struct erasure_step *recall(struct merging *m,
                                         struct json_value stored)
{
    const size_t len = m->path.len;
    const int64_t at = map_get(&m->merge->steps, step_name(m, stored));

    cut(&m->path, len);
    return at != MAP_ABSENT ? &m->merge->became[at] : NULL;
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
    return erased_values_is(&merge->own, v.stored) ||
           (v.stored.kind == JSON_STRING && merge->sole &&
            erased_values_is(&merge->own, v.original));
}

/* Whether a member that no fold explains may be a transformed value, which the
 * search by value misses. A number that the code still writes is a total. */
static bool may_derive(const struct erasure_merge *merge, struct member v,
                       struct text redacted)
{
    return !merge->foreign && !merge->clean && v.stored.kind != JSON_NULL &&
           !text_equal(redacted, REDACTED) &&
           (v.stored.kind == JSON_STRING || v.erased.raw.data == NULL);
}

/* Whether a member that no fold explains owes nothing to an erased value. */
static bool is_unrelated(const struct merging *m, struct json_value stored)
{
    if (in_other_part(m) && m->scope.sure && (m->earlier || !m->merge->blind))
        return !erased_values_any(&m->merge->own, stored.raw);
    return stored.kind == JSON_STRING &&
           event_rewrite_is_subject(
               m->merge->subject,
               (struct text){stored.raw.data + 1, stored.raw.len - 2});
}

static void check_rest(struct merging *m, struct text out)
{
    m->result.unsure |= erased_values_in_json(&m->merge->shared, out) ||
                        erased_values_in_json(&m->merge->own, out);
}

static struct text merge_leaf(struct merging *m, struct member v)
{
    struct erasure_merge *merge = m->merge;
    struct text out;

    if (!is_same(v.original, v.erased)) {
        if (is_copy(merge, v) ||
            (is_surely_own(m) && erased_values_is(&merge->shared, v.stored)))
            return v.erased.raw;
        conflict(m);
        return v.stored.raw;
    }
    if (is_unrelated(m, v.stored))
        return v.stored.raw;
    out = redact(m, v.stored);
    /* An earlier run may have redacted the row without its script. */
    if (merge->blind && v.erased.raw.data != NULL &&
        (!text_equal(out, v.stored.raw) ||
         (!merge->foreign &&
          erased_values_locate(out, TEXT_LITERAL("***"), false) != NULL)))
        return v.erased.raw;
    if (may_derive(merge, v, out)) {
        if (v.stored.kind == JSON_STRING && merge->blind && merge->same_code)
            return v.erased.raw;
        m->result.unsure = true;
    }
    check_rest(m, out);
    return out;
}

/* Whether a step of the folds decides a member of an earlier state. */
static bool decides(const struct merging *m, const struct erasure_step *step,
                    struct json_value stored)
{
    const struct erasure_merge *merge = m->merge;

    if (step == NULL || step->varies)
        return false;
    if (!erased_values_any(&merge->shared, stored.raw))
        return true;
    /* The folds may lack the event that has really brought a shared value. */
    if (text_equal(step->erased, stored.raw))
        return !merge->blind;
    return merge->sole || in_own_part(m) ||
           erased_values_any(&merge->own, stored.raw);
}

/* Erases a scalar of an earlier state that no step decides. */
static struct text merge_earlier_leaf(struct merging *m, struct member v)
{
    const struct erasure_step *usual = recall(m, ABSENT);
    const bool met = recall(m, v.stored) != NULL;
    struct text out;

    if ((!met || m->merge->blind) && is_unrelated(m, v.stored))
        return v.stored.raw;
    out = redact(m, v.stored);
    if (text_equal(out, REDACTED))
        return usual != NULL && !usual->varies && m->merge->sole ? usual->erased
                                                                 : out;
    if (met || !is_same(v.stored, v.erased))
        m->result.unsure |= usual != NULL || may_derive(m->merge, v, out);
    check_rest(m, out);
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
    const struct erasure_peers outer = m->peers;

    if (aligned) {
        m->peers = erasure_owners_peers(m->merge->subject, v.stored,
                                        &m->scratch);
        buffer_append_char(&m->out, v.stored.raw.data[0]);
        (kind == JSON_OBJECT ? merge_object : merge_array)(m, &s, &o, &e);
        buffer_append_char(&m->out, text_end(v.stored.raw)[-1]);
        m->peers = outer;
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
    const struct erasure_step *step = m->earlier ? recall(m, v.stored) : NULL;

    if (!m->earlier) {
        if (is_same(v.stored, v.original) || is_same(v.stored, v.erased))
            buffer_append_text(&m->out, v.erased.raw);
        else if (scalar || !merge_children(m, v))
            buffer_append_text(&m->out, merge_leaf(m, v));
    } else if (decides(m, step, v.stored)) {
        buffer_append_text(&m->out, step->erased);
    } else if (scalar) {
        buffer_append_text(&m->out, merge_earlier_leaf(m, v));
    } else {
        m->result.unsure |= step != NULL;
        if (!merge_children(m, v))
            (void)merge_children(m, (struct member){v.stored, ABSENT, ABSENT});
    }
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
    map_free(&merge->steps);
    map_free(&merge->people);
}
