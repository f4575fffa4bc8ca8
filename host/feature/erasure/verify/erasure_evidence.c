#include "feature/erasure/verify/erasure_evidence.h"

#include "feature/erasure/events/json_splice.h"

#define CERTAIN 3 /* outweighs the numbers of an id and a key together */

struct candidate {
    const struct erasure_holder *person;
    bool certain;
    bool id, key; /* as numbers, which may be amounts or other things' ids */
};

struct scale {
    const struct erasure_evidence *evidence;
    struct arena arena;
    struct candidate subject, *others;
    size_t count;
    bool number, tagged; /* about the current text */
    bool strict;         /* numbers do not suffice */
};

static int weight_of(const struct candidate *c)
{
    return c->certain ? CERTAIN : c->id + c->key;
}

static void mark(const struct scale *s, struct candidate *c,
                 enum erasure_sign sign)
{
    c->certain |= sign == SIGN_UNIQUE || !s->number ||
                  (s->tagged && sign == SIGN_ID);
    c->id |= sign == SIGN_ID;
    c->key |= sign == SIGN_KEY && !s->tagged;
}

static void take_sign(void *arg, const struct erasure_holder *person,
                      enum erasure_sign sign)
{
    struct scale *s = arg;
    size_t i = 0;

    while (i < s->count && s->others[i].person != person)
        i++;
    if (i == s->count) {
        s->others = arena_grow(&s->arena, s->others, s->count++,
                               sizeof(*s->others));
        s->others[i] = (struct candidate){.person = person};
    }
    mark(s, &s->others[i], sign);
}

static void add_text(struct scale *s, struct text text, bool tagged)
{
    const struct erasure_work *work = s->evidence->work;

    if (text.len == 0 || erased_values_equal(work->values, text))
        return;
    s->number = erasure_work_is_number(text);
    s->tagged = tagged;
    s->strict |= tagged; /* the owner is named */
    erasure_namesakes_find(s->evidence->namesakes, text, take_sign, s);
    if (s->number && !tagged && s->evidence->unrelated)
        return;
    if (event_rewrite_is_subject(work->subject, text))
        mark(s, &s->subject, SIGN_ID);
    else if (erasure_work_owns(work, text))
        mark(s, &s->subject, SIGN_KEY);
    else
        s->subject.key |= map_get(&work->links, text) != MAP_ABSENT;
}

static void add_scalar(void *arg, struct text name, struct json_value value)
{
    struct scale *s = arg;
    struct buffer text = BUFFER_EMPTY;

    add_text(s, event_rewrite_id(s->evidence->work->subject, value, &text),
             text_equal(name, s->evidence->work->subject->tag));
    buffer_free(&text);
}

static void add_json(void *arg, struct text name, struct json_value value)
{
    if (value.kind == JSON_OBJECT || value.kind == JSON_ARRAY) {
        add_text(arg, name, false);
        json_splice_parts(value, add_json, arg);
    } else {
        add_scalar(arg, name, value);
    }
}

/* Numbers are often equal by chance, so they count only for a person who has
 * all the values. */
static bool counts(const struct scale *s, const struct candidate *c,
                   const struct erased_values *values)
{
    for (size_t i = 0; !c->certain && i < values->count; i++)
        if (s->strict || !erasure_namesakes_has(s->evidence->namesakes,
                                                c->person, &values->items[i]))
            return false;
    return weight_of(c) > weight_of(&s->subject);
}

/* Frees the scale. */
static bool weigh(struct scale *s, const struct erased_values *values)
{
    bool explained = true;

    for (size_t v = 0; explained && v < values->count; v++) {
        explained = false;
        for (size_t i = 0; !explained && i < s->count; i++)
            explained = counts(s, &s->others[i], values) &&
                        erasure_namesakes_has(s->evidence->namesakes,
                                              s->others[i].person,
                                              &values->items[v]);
    }
    arena_free(&s->arena);
    return explained;
}

bool erasure_evidence_row(const struct erasure_evidence *evidence,
                          const struct erasure_row *row,
                          const struct erased_values *values)
{
    const struct erasure_table *t = row->table;
    struct scale s = {.evidence = evidence};
    struct diag ignored;

    add_text(&s, erasure_tables_tag(row, evidence->work->subject), true);
    for (int i = 0; i < (int)t->ncolumns; i++) {
        const struct text cell = row->cells[i];

        if (i == t->roles[ROLE_KEY]) {
            /* Ticket 2 is not customer 2. */
            if (t->roles[ROLE_STREAM] < 0 || !erasure_work_is_number(cell))
                add_text(&s, cell, false);
        } else if (t->columns[i].searched && cell.len > 0 &&
                   i != t->roles[ROLE_METADATA]) {
            if (json_check(cell, NULL, &ignored) == STATUS_OK)
                add_json(&s, TEXT_NONE, json_first(cell));
            else
                add_text(&s, cell, false);
        }
    }
    return weigh(&s, values);
}

bool erasure_evidence_part(const struct erasure_evidence *evidence,
                           const struct erasure_part *part,
                           const struct erased_values *values)
{
    struct scale s = {.evidence = evidence,
                      .strict = !part->other &&
                                !(evidence->collects && part->nested)};

    add_text(&s, part->name, false);
    add_text(&s, part->object_name, false);
    json_splice_parts(part->object, add_scalar, &s);
    return weigh(&s, values);
}
