#include "feature/erasure/verify/erasure_namesakes.h"

#include "feature/erasure/events/erasure_checks.h"
#include "feature/erasure/events/folded_text.h"
#include "feature/erasure/events/json_splice.h"
#include "feature/erasure/verify/erasure_strangers.h"

#include <ctype.h>

#define SEVERAL      INT64_MAX /* in `uniques` */
#define UNIQUE_BYTES 200       /* a longer value is prose */

struct held {
    const struct erased_value *value;
    bool sure; /* more than an undeclared number ties it to the holder */
    struct held *next;
};

struct erasure_holder {
    struct text kind, id; /* the kind is a tag, or an aggregate type */
    int64_t index;
    struct erasure_holder *next; /* with the same id */
    struct held *values;
    /* The holder itself, or the person whom the events of a stream name. */
    struct erasure_holder *person;
    bool declared; /* a personal event names that person */
    bool shared;   /* the stream names other people too */
};

/* --- holders -------------------------------------------------------------- */

/* UUID columns return lower case, whatever the events have. */
static struct text spell(struct text id, char room[UUID_TEXT_LEN + 1])
{
    struct uuid uuid;

    if (!uuid_parse(id, &uuid))
        return id;
    uuid_format(&uuid, room);
    return text_of(room);
}

static struct erasure_holder *with_id(const struct erasure_namesakes *n,
                                      struct text id)
{
    char room[UUID_TEXT_LEN + 1];
    const int64_t at = id.len > 0 ? map_get(&n->ids, spell(id, room))
                                  : MAP_ABSENT;

    return at != MAP_ABSENT ? n->holders[at] : NULL;
}

static struct erasure_holder *holder_of(struct erasure_namesakes *n,
                                        bool person, struct text kind,
                                        struct text id, bool create)
{
    struct erasure_holder *first = with_id(n, id), *h = first;
    char room[UUID_TEXT_LEN + 1];
    bool added;

    while (h != NULL &&
           ((h->person == h) != person || !text_equal(h->kind, kind)))
        h = h->next;
    if (h != NULL || !create || id.len == 0)
        return h;
    h = arena_alloc(&n->arena, sizeof(*h));
    *h = (struct erasure_holder){
        arena_copy(&n->arena, kind), arena_copy(&n->arena, spell(id, room)),
        (int64_t)n->count, first, .person = person ? h : NULL};
    n->holders = arena_grow(&n->arena, n->holders, n->count, sizeof(void *));
    n->holders[n->count++] = h;
    (void)map_put(&n->ids, h->id, h->index, &added);
    map_set(&n->ids, h->id, h->index);
    return h;
}

static struct held *held_by(const struct erasure_holder *h,
                            const struct erased_value *value)
{
    struct held *held = h->values;

    while (held != NULL && held->value->digest != value->digest)
        held = held->next;
    return held;
}

static void hold(struct erasure_namesakes *n, struct erasure_holder *h,
                 const struct erased_value *value, bool declared)
{
    struct held *held = held_by(h, value);

    for (size_t i = 0; h->person == h && i < n->nworks; i++)
        if (n->works[i]->values->key == value->key &&
            text_equal(n->works[i]->subject->tag, h->kind) &&
            event_rewrite_is_subject(n->works[i]->subject, h->id))
            return; /* nobody is their own namesake */
    if (held == NULL) {
        held = arena_alloc(&n->arena, sizeof(*held));
        *held = (struct held){value, false, h->values};
        h->values = held;
    }
    held->sure |= declared || !erasure_work_is_number(h->id);
}

static struct text digest_of(const struct erased_value *value)
{
    return (struct text){(const char *)&value->digest, sizeof(value->digest)};
}

/* --- unique values -------------------------------------------------------- */

static bool is_letter(char c)
{
    return (unsigned char)c >= 0x80 || isalnum((unsigned char)c);
}

/* Moves `word` to the next word of a text. */
static bool next_word(struct text text, struct text *word)
{
    const char *at = text_end(*word);

    while (at < text_end(text) && !is_letter(*at))
        at++;
    for (*word = (struct text){at, 0}; at < text_end(text) && is_letter(*at);
         at++)
        word->len++;
    return word->len > 0;
}

static struct folded_text fold(const struct erasure_namesakes *n,
                               struct text text)
{
    struct folded_text folded = {n->works[0]->values->key->letters,
                                 .decodes = true};

    folded_text_of(&folded, text);
    return folded;
}

static void add_unique(struct erasure_namesakes *n,
                       const struct erasure_holder *person, struct text text)
{
    struct erased_values erased = *n->values;
    struct folded_text folded = fold(n, text);
    struct text first = {folded.text.data, 0}, value;
    bool added;

    (void)next_word(folded.text, &first);
    value = first;
    for (struct text word = first; next_word(folded.text, &word);)
        value.len = (size_t)(text_end(word) - value.data);
    erased.words = true; /* the subject's events no longer show these */
    if (value.len >= (erasure_work_is_number(value) ? ERASED_DISTINCTIVE
                                                    : ERASED_SHORTEST) &&
        value.len <= UNIQUE_BYTES &&
        map_get(&n->uniques, value) == MAP_ABSENT &&
        !erased_values_equal(&erased, text)) {
        value = arena_copy(&n->arena, value);
        first.data = value.data;
        (void)map_put(&n->uniques, value, person->index, &added);
        if (map_put(&n->starts, first, 0, &added) < (int64_t)value.len)
            map_set(&n->starts, first, (int64_t)value.len);
    }
    folded_text_free(&folded);
}

/* Visits the unique values that a text holds as whole words. */
static void find_uniques(const struct erasure_namesakes *n, struct text text,
                         void (*fn)(void *arg, struct text value,
                                    const struct erasure_holder *person),
                         void *arg)
{
    struct folded_text folded;

    if (text.len == 0 || n->uniques.count == 0)
        return;
    folded = fold(n, text);
    for (struct text first = {folded.text.data, 0};
         next_word(folded.text, &first);) {
        const int64_t longest = map_get(&n->starts, first);

        for (struct text last = {first.data, 0};
             next_word(folded.text, &last) &&
             text_end(last) - first.data <= longest;) {
            const struct text value = {first.data,
                                       (size_t)(text_end(last) - first.data)};
            const int64_t at = map_get(&n->uniques, value);

            if (at != MAP_ABSENT && at != SEVERAL)
                fn(arg, value, n->holders[at]);
        }
    }
    folded_text_free(&folded);
}

/* --- reading -------------------------------------------------------------- */

/* Each pass needs the whole result of the one before. One pass would have to
 * keep everybody's values in memory. */
enum pass {
    PASS_VALUES, /* who has an erased value */
    PASS_SIGNS,  /* their keys and personal values */
    PASS_SHARED, /* which of those other people have too */
    PASSES,
};

struct reading {
    struct erasure_namesakes *n;
    enum pass pass;
    const struct erasure_row *row;
    struct erasure_holder *holder; /* NULL for a person who is no namesake */
    bool declared;
};

static struct erasure_holder *stream_of(const struct reading *r, bool create)
{
    return holder_of(r->n, false, r->row->roles[ROLE_STREAM],
                     r->row->roles[ROLE_KEY], create);
}

static void take_value(void *arg, const struct erased_value *item,
                       struct text match)
{
    const struct reading *r = arg;

    (void)match;
    if (r->holder != NULL)
        hold(r->n, r->holder, item, r->declared);
}

static void take_shared(void *arg, struct text value,
                        const struct erasure_holder *person)
{
    const struct reading *r = arg;

    if (person != r->holder)
        map_set(&r->n->uniques, value, SEVERAL);
}

static void search_cells(struct reading *r)
{
    for (size_t i = 0; i < r->row->table->ncolumns; i++) {
        if (!r->row->table->columns[i].searched)
            continue;
        if (r->pass == PASS_VALUES)
            (void)erased_values_find(r->n->values, r->row->cells[i], take_value,
                                     r);
        else
            find_uniques(r->n, r->row->cells[i], take_shared, r);
    }
}

static void take_personal(void *arg, struct json_value value)
{
    const struct reading *r = arg;

    if (value.kind == JSON_STRING)
        add_unique(r->n, r->holder,
                   (struct text){value.raw.data + 1, value.raw.len - 2});
    else if (value.kind == JSON_NUMBER)
        add_unique(r->n, r->holder, value.raw);
    else
        json_splice_children(value, take_personal, arg);
}

static void add_signs(struct reading *r, const struct erasure_person *who)
{
    struct erasure_holder *stream = stream_of(r, true);

    if (stream != NULL &&
        (stream->person == NULL || r->declared > stream->declared)) {
        stream->person = r->holder;
        stream->declared = r->declared;
    }
    for (size_t i = 0; r->declared && i < who->rule->erase.count; i++) {
        const struct text path = who->rule->erase.items[i].path;
        const struct text cell = erasure_tables_tag(
            r->row, &(struct erasure_subject){.tag = path});

        if (who->payload.data != NULL)
            json_splice_find(json_first(who->payload), path, take_personal, r);
        else if (cell.len > 0)
            add_unique(r->n, r->holder, cell);
    }
}

static void take_person(void *arg, const struct erasure_person *who)
{
    struct reading *r = arg;
    struct erasure_holder *stream = stream_of(r, false);

    r->declared = who->rule != NULL;
    r->holder = holder_of(r->n, true, who->tag, who->id,
                          r->pass == PASS_VALUES ||
                              (r->pass == PASS_SIGNS && stream != NULL &&
                               stream->values != NULL));
    if (r->holder != NULL)
        r->holder->declared |= r->declared;
    if (r->pass == PASS_SIGNS && r->holder != NULL)
        add_signs(r, who);
    /* An undeclared member may hold another system's id of the same person. */
    if (r->pass == PASS_SHARED && stream != NULL &&
        r->declared >= stream->declared)
        stream->shared |= stream->person != r->holder;
    if (r->pass == PASS_VALUES || (r->pass == PASS_SHARED && r->declared))
        search_cells(r);
}

static enum status take_event(void *arg, const struct erasure_row *row,
                              struct diag *diag)
{
    const struct reading *all = arg;
    struct reading r = {all->n, all->pass, .row = row};
    struct erasure_work *const *works = r.n->works;
    bool own = false;

    (void)diag;
    if (r.pass == PASS_VALUES && !erasure_tables_holds(row, r.n->values))
        return STATUS_OK;
    for (size_t i = 0; i < r.n->nworks; i++) {
        if (i == 0 ||
            !text_equal(works[i]->subject->tag, works[i - 1]->subject->tag))
            erasure_strangers_people(works[i], row, take_person, &r);
        own |= erasure_work_owns(works[i], row->roles[ROLE_ID]);
    }
    /* Only a stream's type shows that its events belong together. */
    if (r.pass == PASS_VALUES && !r.declared &&
        row->roles[ROLE_STREAM].data != NULL) {
        r.holder = stream_of(&r, true);
        search_cells(&r);
    } else if (r.pass == PASS_SHARED && !r.declared && own) {
        r.holder = NULL;
        search_cells(&r);
    }
    return STATUS_OK;
}

static bool names_one(const struct erasure_holder *h)
{
    return h->person != NULL && h->person->declared && !h->shared;
}

static void sum_up(struct erasure_namesakes *n)
{
    bool added;

    for (size_t i = 0; i < n->count; i++) {
        const struct erasure_holder *h = n->holders[i];

        for (const struct held *v = h->values;
             h->person != h && names_one(h) && v != NULL; v = v->next)
            hold(n, h->person, v->value, h->declared);
    }
    for (size_t i = 0; i < n->count; i++) {
        const struct erasure_holder *h = n->holders[i];

        for (const struct held *v = h->values;
             h->person == h && names_one(h) && v != NULL; v = v->next)
            map_set(&n->spread, digest_of(v->value),
                    map_put(&n->spread, digest_of(v->value), 0, &added) + 1);
    }
}

enum status erasure_namesakes_read(struct erasure_namesakes *namesakes,
                                   const struct erasure_tables *tables,
                                   struct diag *diag)
{
    struct reading r = {.n = namesakes};
    enum status status = STATUS_OK;

    do {
        for (size_t i = 0; status == STATUS_OK && i < tables->count; i++) {
            const struct erasure_table *t = &tables->items[i];

            if (t->readable && !t->alien &&
                (t->layout->kind == KIND_EVENT ||
                 t->layout->kind == KIND_TYPED))
                status = erasure_tables_read(namesakes->works[0], t, NULL,
                                             take_event, &r, diag);
        }
    } while (++r.pass < PASSES && namesakes->count > 0);
    sum_up(namesakes);
    namesakes->read = true;
    return status;
}

/* --- asking --------------------------------------------------------------- */

struct finding {
    erasure_sign_fn fn;
    void *arg;
};

static void take_unique(void *arg, struct text value,
                        const struct erasure_holder *person)
{
    const struct finding *f = arg;

    (void)value;
    f->fn(f->arg, person, SIGN_UNIQUE);
}

void erasure_namesakes_find(const struct erasure_namesakes *namesakes,
                            struct text text, erasure_sign_fn fn, void *arg)
{
    for (const struct erasure_holder *h = with_id(namesakes, text); h != NULL;
         h = h->next)
        if (names_one(h))
            fn(arg, h->person,
               text_equal(h->id, h->person->id) ? SIGN_ID : SIGN_KEY);
    find_uniques(namesakes, text, take_unique, &(struct finding){fn, arg});
}

bool erasure_namesakes_know(const struct erasure_namesakes *namesakes,
                            struct text id)
{
    for (const struct erasure_holder *h = with_id(namesakes, id); h != NULL;
         h = h->next)
        if (h->person == h && h->declared)
            return true;
    return false;
}

bool erasure_namesakes_share(const struct erasure_namesakes *namesakes,
                             const struct erased_value *value)
{
    return map_get(&namesakes->spread, digest_of(value)) > 1;
}

bool erasure_namesakes_has(const struct erasure_namesakes *namesakes,
                           const struct erasure_holder *person,
                           const struct erased_value *value)
{
    const struct held *held = held_by(person, value);

    return held != NULL &&
           (held->sure || erasure_namesakes_share(namesakes, value));
}

void erasure_namesakes_free(struct erasure_namesakes *namesakes)
{
    map_free(&namesakes->spread);
    map_free(&namesakes->starts);
    map_free(&namesakes->uniques);
    map_free(&namesakes->ids);
    arena_free(&namesakes->arena);
}
