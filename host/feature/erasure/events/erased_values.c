#include "feature/erasure/events/erased_values.h"

#include "base/uuid.h"
#include "feature/erasure/events/folded_text.h"
#include "feature/erasure/events/json_splice.h"
#include "store/input/json_id.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdlib.h>

#define REDACTED     TEXT_LITERAL("***")
#define NEEDLE_BYTES 200 /* a list parameter's items have at most 255 */
#define HINT_BITS    12
#define CHAINS       256
#define LINE         "value " /* then the length, hint, digest and flags */

enum status erased_key_open(struct erased_key *key, struct text secret,
                            struct text subject, struct arena *arena,
                            struct diag *diag)
{
    struct folded_text folded = {
        .letters = newlocale(LC_CTYPE_MASK, "C.UTF-8", NULL), .decodes = true};

    if (folded.letters == NULL)
        return diag_set(diag, STATUS_FAILED,
                        "an erasure needs the locale C.UTF-8 to ignore case; "
                        "install it, which on Debian is a part of libc-bin");
    folded_text_of(&folded, subject);
    *key = (struct erased_key){.subject = arena_copy(arena, folded.text),
                               .letters = folded.letters};
    memcpy(key->bytes, secret.data, sizeof(key->bytes));
    folded_text_free(&folded);
    return STATUS_OK;
}

void erased_key_close(struct erased_key *key)
{
    if (key->letters != NULL)
        freelocale(key->letters);
    key->letters = NULL;
}

/* --- the set -------------------------------------------------------------- */

static uint64_t number_of(const unsigned char *bytes, size_t len)
{
    uint64_t number = 0;

    for (size_t i = 0; i < len; i++)
        number = number << 8 | bytes[i];
    return number;
}

static uint32_t hint_of(const char *at, size_t len)
{
    const uint64_t start = len < ERASED_DISTINCTIVE
                               ? number_of((const void *)at, ERASED_SHORTEST)
                               : number_of((const void *)at,
                                           ERASED_DISTINCTIVE);

    return (uint32_t)(start * UINT64_C(0x9E3779B97F4A7C15) >> (64 - HINT_BITS));
}

static uint64_t digest_of(const struct erased_key *key, const char *at,
                          size_t len)
{
    unsigned char out[crypto_shorthash_BYTES];

    crypto_shorthash(out, (const unsigned char *)at, len, key->bytes);
    return number_of(out, sizeof(out));
}

static struct erased_value *find_item(const struct erased_values *values,
                                      const struct erased_value *item)
{
    size_t at = values->count > 0 ? values->chains[item->hint % CHAINS] : 0;

    while (at > 0 && values->items[at - 1].digest != item->digest)
        at = values->items[at - 1].next;
    return at > 0 ? &values->items[at - 1] : NULL;
}

bool erased_values_has(const struct erased_values *values,
                       const struct erased_value *item)
{
    return find_item(values, item) != NULL;
}

void erased_values_add_item(struct erased_values *values,
                            const struct erased_value *item)
{
    struct erased_value *own = find_item(values, item);

    if (own != NULL) {
        own->word &= item->word;
        own->plain |= item->plain;
        return;
    }
    if (values->chains == NULL)
        values->chains = arena_alloc_zero(values->arena,
                                          CHAINS * sizeof(*values->chains));
    values->items = arena_grow(values->arena, values->items, values->count,
                               sizeof(*item));
    own = &values->items[values->count++];
    *own = *item;
    own->next = values->chains[item->hint % CHAINS];
    values->chains[item->hint % CHAINS] = values->count;
}

void erased_values_add_all(struct erased_values *values,
                           const struct erased_values *more)
{
    for (size_t i = 0; i < more->count; i++)
        erased_values_add_item(values, &more->items[i]);
}

static void add_folded(struct erased_values *values, struct text text,
                       bool word, bool plain)
{
    if (text.len >= ERASED_SHORTEST && !text_equal(text, values->key->subject))
        erased_values_add_item(
            values, &(struct erased_value){
                        .key = values->key,
                        .digest = digest_of(values->key, text.data, text.len),
                        .len = (uint32_t)text.len,
                        .hint = hint_of(text.data, text.len),
                        .word = word,
                        .plain = plain});
}

static bool is_letter(char c)
{
    return (unsigned char)c < 0x80 && isalnum((unsigned char)c);
}

void erased_values_add(struct erased_values *values, struct text text)
{
    struct folded_text f = {.decodes = true};
    size_t start = 0;

    if (values->key == NULL || text.len == 0)
        return;
    f.letters = values->key->letters;
    folded_text_of(&f, text);
    add_folded(values, f.text, false, text.data[0] == f.text.data[0]);
    for (size_t i = 0;
         i <= f.text.len && !text_equal(f.text, values->key->subject); i++) {
        if (is_letter(f.text.data[i]) || (unsigned char)f.text.data[i] >= 0x80)
            continue;
        add_folded(values, (struct text){f.text.data + start, i - start}, true,
                   false);
        start = i + 1;
    }
    folded_text_free(&f);
}

static struct text inside(struct json_value value)
{
    return value.kind == JSON_STRING
               ? (struct text){value.raw.data + 1, value.raw.len - 2}
               : value.raw;
}

static void add_leaf(void *arg, struct json_value leaf)
{
    struct buffer digits = BUFFER_EMPTY;

    if (leaf.kind == JSON_STRING ||
        (leaf.kind == JSON_NUMBER && leaf.raw.len >= ERASED_DISTINCTIVE))
        erased_values_add(arg, inside(leaf));
    /* A handler's copy of 1.234567e6 is 1234567. */
    if (leaf.kind == JSON_NUMBER &&
        !text_equal(json_id(leaf, &digits), leaf.raw) &&
        digits.len >= ERASED_DISTINCTIVE)
        erased_values_add(arg, buffer_text(&digits));
    buffer_free(&digits);
}

void erased_values_add_json(struct erased_values *values,
                            struct json_value json)
{
    json_splice_leaves(json, add_leaf, values);
}

void erased_values_write(const struct erased_values *values, struct buffer *out)
{
    for (size_t i = 0; i < values->count; i++) {
        const struct erased_value *item = &values->items[i];

        buffer_printf(out, LINE "%" PRIx32 " %" PRIx32 " %" PRIx64 " %d\n",
                      item->len, item->hint, item->digest,
                      item->word + 2 * item->plain);
    }
}

void erased_values_read(struct erased_values *values, struct text lines,
                        struct buffer *rest)
{
    for (const char *at = lines.data; at != NULL && *at != '\0';) {
        const char *line = at;
        uint64_t numbers[4];
        char *next;

        at += strcspn(at, "\n");
        at += *at != '\0';
        if (strncmp(line, LINE, strlen(LINE)) != 0) {
            if (rest != NULL)
                buffer_append(rest, line, (size_t)(at - line));
            continue;
        }
        next = (char *)line + strlen(LINE);
        for (size_t i = 0; i < 4; i++)
            numbers[i] = strtoull(next, &next, 16);
        erased_values_add_item(
            values, &(struct erased_value){.key = values->key,
                                           .len = (uint32_t)numbers[0],
                                           .hint = (uint32_t)numbers[1],
                                           .digest = numbers[2],
                                           .word = numbers[3] & 1,
                                           .plain = numbers[3] & 2});
    }
}

/* --- searching ------------------------------------------------------------ */

struct finding {
    const struct erased_values *values;
    struct text source;
    struct folded_text folded;
    erased_match_fn fn;
    void *arg;
    size_t count;
};

/* Whether the match is a part of the subject's id, or of a UUID. */
static bool is_in_id(struct text text, size_t at,
                     const struct erased_value *item)
{
    const struct text id = item->key->subject;
    const size_t end = at + item->len;
    struct uuid ignored;

    for (size_t from = end > id.len ? end - id.len : 0;
         from <= at && from + id.len <= text.len; from++)
        if (memcmp(text.data + from, id.data, id.len) == 0)
            return true;
    for (size_t from = end > UUID_TEXT_LEN ? end - UUID_TEXT_LEN : 0;
         item->len < UUID_TEXT_LEN && from <= at &&
         from + UUID_TEXT_LEN <= text.len;
         from++)
        if (uuid_parse((struct text){text.data + from, UUID_TEXT_LEN},
                       &ignored))
            return true;
    return false;
}

/* A member such as "price" belongs to the schema, not to a Mr Price. */
static bool is_member_name(const struct finding *f, size_t from, size_t to)
{
    const char *text = f->folded.text.data;

    while (from > 0 && (is_letter(text[from - 1]) || text[from - 1] == '_'))
        from--;
    while (is_letter(text[to]) || text[to] == '_')
        to++;
    return from > 0 && text[from - 1] == '"' && text[to] == '"' &&
           text[to + 1 + strspn(text + to + 1, " ")] == ':' &&
           islower((unsigned char)f->source.data[f->folded.from[from]]);
}

static bool starts_word(struct text text, size_t at)
{
    return at == 0 || !is_letter(text.data[at - 1]);
}

static void try_at(struct finding *f, size_t at, size_t width)
{
    const uint32_t hint = hint_of(f->folded.text.data + at, width);

    for (size_t i = f->values->chains[hint % CHAINS]; i > 0;) {
        const struct erased_value *item = &f->values->items[i - 1];
        const struct text text = f->folded.text;
        const size_t end = at + item->len;

        i = item->next;
        if (item->hint != hint || end > text.len ||
            (item->word && !f->values->words) ||
            ((item->word || item->len < ERASED_DISTINCTIVE) &&
             (!starts_word(text, at) || is_letter(text.data[end]))) ||
            digest_of(item->key, text.data + at, item->len) != item->digest ||
            is_in_id(text, at, item))
            continue;
        if (!f->folded.tracks) { /* most texts need no offsets */
            f->folded.tracks = true;
            folded_text_of(&f->folded, f->source);
        }
        if (!item->plain && is_member_name(f, at, end))
            continue;
        f->count++;
        if (f->fn != NULL)
            f->fn(f->arg, item,
                  (struct text){f->source.data + f->folded.from[at],
                                f->folded.from[end] - f->folded.from[at]});
    }
}

static void find_folded(struct finding *f)
{
    folded_text_of(&f->folded, f->source);
    for (size_t at = 0; at + ERASED_SHORTEST <= f->folded.text.len; at++) {
        if (starts_word(f->folded.text, at))
            try_at(f, at, ERASED_SHORTEST);
        if (at + ERASED_DISTINCTIVE <= f->folded.text.len)
            try_at(f, at, ERASED_DISTINCTIVE);
    }
}

size_t erased_values_find(const struct erased_values *values, struct text text,
                          erased_match_fn fn, void *arg)
{
    struct finding f = {values, text, {.decodes = true}, fn, arg, 0};

    if (values->count == 0 || text.len == 0)
        return 0;
    f.folded.letters = values->items[0].key->letters;
    find_folded(&f);
    /* The backslash may be a plain one, as in SHOP\nina. */
    f.folded.decodes = false;
    if (memchr(text.data, '\\', text.len) != NULL)
        find_folded(&f);
    folded_text_free(&f.folded);
    return f.count;
}

static void add_match(void *arg, const struct erased_value *item,
                      struct text match)
{
    (void)match;
    erased_values_add_item(arg, item);
}

void erased_values_add_held(struct erased_values *values,
                            const struct erased_values *all, struct text text)
{
    (void)erased_values_find(all, text, add_match, values);
}

static void check_whole(void *arg, const struct erased_value *item,
                        struct text match)
{
    size_t *missing = arg;

    (void)item;
    *missing = match.len == *missing ? 0 : *missing;
}

bool erased_values_equal(const struct erased_values *values, struct text text)
{
    size_t missing = text.len;

    return erased_values_find(values, text, check_whole, &missing) > 0 &&
           missing == 0;
}

bool erased_values_is(const struct erased_values *values,
                      struct json_value value)
{
    return (value.kind == JSON_STRING || value.kind == JSON_NUMBER) &&
           erased_values_equal(values, inside(value));
}

/* --- redacting ------------------------------------------------------------ */

struct hiding {
    const char *text;
    bool *hidden; /* values may overlap, so all are marked first */
};

static void hide(void *arg, const struct erased_value *item, struct text match)
{
    const struct hiding *h = arg;

    (void)item;
    memset(h->hidden + (match.data - h->text), true, match.len);
}

struct text erased_values_redact(const struct erased_values *values,
                                 struct text text)
{
    struct hiding h = {text.data,
                       arena_alloc_zero(values->arena, text.len + 1)};
    struct buffer out = BUFFER_EMPTY;

    (void)erased_values_find(values, text, hide, &h);
    for (size_t i = 0; i < text.len; i++)
        if (!h.hidden[i])
            buffer_append_char(&out, text.data[i]);
        else if (i == 0 || !h.hidden[i - 1])
            buffer_append_text(&out, REDACTED);
    text = arena_copy(values->arena, buffer_text(&out));
    buffer_free(&out);
    return text;
}

struct redacting {
    const struct erased_values *values;
    struct json_splice splice;
};

static void redact_leaf(void *arg, struct json_value leaf)
{
    struct redacting *r = arg;
    struct buffer text = BUFFER_EMPTY, json = BUFFER_EMPTY;

    if (leaf.kind == JSON_NUMBER && erased_values_is(r->values, leaf))
        json_splice_add(&r->splice, leaf.raw, TEXT_LITERAL("null"));
    if (leaf.kind == JSON_STRING)
        json_decode_string(leaf, &text);
    if (erased_values_any(r->values, buffer_text(&text))) {
        json_write_string(&json,
                          erased_values_redact(r->values, buffer_text(&text)));
        json_splice_add(&r->splice, leaf.raw,
                        arena_copy(r->splice.arena, buffer_text(&json)));
    }
    buffer_free(&text);
    buffer_free(&json);
}

struct text erased_values_redact_json(const struct erased_values *values,
                                      struct text json)
{
    struct redacting r = {values, {.arena = values->arena}};

    if (values->count > 0 && json.len > 0)
        json_splice_leaves(json_first(json), redact_leaf, &r);
    return json_splice_apply(&r.splice, json);
}

bool erased_values_in_json(const struct erased_values *values, struct text json)
{
    return erased_values_redact_json(values, json).data != json.data;
}

/* --- exact texts ---------------------------------------------------------- */

/* In JSON, the letter of an escape such as \n is not a part of the word. */
static bool is_word(struct text text, const char *at, size_t len)
{
    return (at == text.data || !isalnum((unsigned char)at[-1]) ||
            (at - text.data >= 2 && at[-2] == '\\')) &&
           (at + len == text_end(text) || !isalnum((unsigned char)at[len]));
}

const char *erased_values_locate(struct text text, struct text value,
                                 bool whole)
{
    const char *at = text.data, *end = text_end(text);

    for (; at != NULL && at < end; at++) {
        at = memmem(at, (size_t)(end - at), value.data, value.len);
        if (at == NULL || !whole || is_word(text, at, value.len))
            return at;
    }
    return NULL;
}

struct text erased_values_plain(struct text text)
{
    struct text best = TEXT_LITERAL("");
    size_t run = 0;

    for (size_t i = 0; i < text.len && best.len < NEEDLE_BYTES; i++) {
        unsigned char c = (unsigned char)text.data[i];

        run = c < 0x80 && (isalnum(c) || c == '-' || c == '_') ? run + 1 : 0;
        if (run > best.len)
            best = (struct text){text.data + i + 1 - run, run};
    }
    return best;
}
