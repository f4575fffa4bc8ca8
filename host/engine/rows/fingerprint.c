#include "engine/rows/fingerprint.h"

#include "store/topic/message.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>

#define REVISION_BASE 36
#define RETRACTING    ".r" /* follows the digest of the sources */

static const char *const part_words[] = {
    [FINGERPRINT_SOURCES] = "sources",
    [FINGERPRINT_KEY] = "key",
    [FINGERPRINT_SHAPE] = "shape",
    [FINGERPRINT_CODE] = "code",
};

static const char *const descriptions[] = {
    [FINGERPRINT_SOURCES] = "its source, aggregates or event types",
    [FINGERPRINT_KEY] = "its key or number of partitions",
    [FINGERPRINT_SHAPE] = "its stored shape (fields, tables)",
    [FINGERPRINT_CODE] = "its code",
};

const char *fingerprint_part_word(enum fingerprint_part part)
{
    return part_words[part];
}

/* The revision is written in base 36, so that the largest revision leaves room
 * for the digest. */
void fingerprint_set_code(struct fingerprint *fingerprint, int64_t revision,
                          const char *digest)
{
    static const char digits[] = "0123456789abcdefghijklmnopqrstuvwxyz";
    char *part = fingerprint->part[FINGERPRINT_CODE];
    char number[16];
    size_t at = sizeof(number) - 1;
    int len;

    number[at] = '\0';
    do {
        number[--at] = digits[revision % REVISION_BASE];
        revision /= REVISION_BASE;
    } while (revision > 0 && at > 0);
    len = snprintf(part, sizeof(fingerprint->part[0]), "%s.%s", number + at,
                   digest);
    assert(len > 0 && len <= FINGERPRINT_PART_MAX);
    (void)len;
}

static long long revision_of(const struct fingerprint *fingerprint)
{
    return strtoll(fingerprint->part[FINGERPRINT_CODE], NULL, REVISION_BASE);
}

void fingerprint_set_retracting(struct fingerprint *fingerprint)
{
    memcpy(fingerprint->part[FINGERPRINT_SOURCES] + DIGEST_LEN, RETRACTING,
           sizeof(RETRACTING));
}

static bool retracts(const struct fingerprint *fingerprint)
{
    return strstr(fingerprint->part[FINGERPRINT_SOURCES], RETRACTING) != NULL;
}

/* --- the column's text
 * ---------------------------------------------------------------- */

/* Consumes four comma-separated parts from the front of *text. */
static bool take_four(struct text *text, struct fingerprint *out)
{
    for (int p = 0; p < FINGERPRINT_PARTS; p++) {
        size_t len = 0;

        while (len < text->len && text->data[len] != ',' &&
               text->data[len] != ';')
            len++;
        if (len == 0 || len > FINGERPRINT_PART_MAX)
            return false;
        memcpy(out->part[p], text->data, len);
        out->part[p][len] = '\0';
        if (p < FINGERPRINT_CODE) {
            if (len == text->len || text->data[len] != ',')
                return false;
            len++;
        }
        text->data += len;
        text->len -= len;
    }
    return true;
}

/* Returns false if the text is NULL or not a valid fingerprint. */
static bool parse(struct text stored, struct fingerprint *current,
                  struct fingerprint *before, bool *has_before)
{
    *has_before = false;
    if (stored.data == NULL || !take_four(&stored, current))
        return false;
    if (stored.len == 0)
        return true;
    if (*stored.data != ';')
        return false;
    stored.data++;
    stored.len--;
    *has_before = true;
    return take_four(&stored, before) && stored.len == 0;
}

static void append_four(struct buffer *text, const struct fingerprint *four)
{
    for (int p = 0; p < FINGERPRINT_PARTS; p++)
        buffer_printf(text, "%s%s", p > 0 ? "," : "", four->part[p]);
}

static void format(const struct fingerprint *current,
                   const struct fingerprint *before,
                   char out[FINGERPRINT_MAX + 1])
{
    struct buffer text = BUFFER_EMPTY;

    append_four(&text, current);
    if (before != NULL) {
        buffer_append_char(&text, ';');
        append_four(&text, before);
    }
    assert(text.len <= FINGERPRINT_MAX);
    memcpy(out, text.data, text.len + 1);
    buffer_free(&text);
}

static bool same_part(const struct fingerprint *stored,
                      const struct fingerprint *declared, int p)
{
    for (int i = 0; p == FINGERPRINT_KEY && i < FINGERPRINT_EARLIER; i++)
        if (declared->earlier_keys[i][0] != '\0' &&
            strcmp(stored->part[p], declared->earlier_keys[i]) == 0)
            return true;
    return strcmp(stored->part[p], declared->part[p]) == 0;
}

static bool same(const struct fingerprint *stored,
                 const struct fingerprint *declared, int parts)
{
    for (int p = 0; p < parts; p++)
        if (!same_part(stored, declared, p))
            return false;
    return true;
}

bool fingerprint_equal(const struct fingerprint *a, const struct fingerprint *b)
{
    return same(a, b, FINGERPRINT_PARTS);
}

bool fingerprint_rename(struct text stored, const struct fingerprint *from,
                        const struct fingerprint *to,
                        char out[FINGERPRINT_MAX + 1])
{
    struct fingerprint current, before;
    bool has_before;

    if (!parse(stored, &current, &before, &has_before))
        return false;
    for (int p = 0; p < FINGERPRINT_CODE; p++)
        if (strcmp(current.part[p], from->part[p]) == 0)
            memcpy(current.part[p], to->part[p], sizeof(current.part[p]));
    format(&current, has_before ? &before : NULL, out);
    return !text_equal(stored, text_of(out));
}

bool fingerprint_renew_key(struct text stored,
                           const struct fingerprint *declared,
                           char out[FINGERPRINT_MAX + 1])
{
    struct fingerprint earlier = *declared;

    for (int i = 0; i < FINGERPRINT_EARLIER; i++) {
        memcpy(earlier.part[FINGERPRINT_KEY], declared->earlier_keys[i],
               sizeof(declared->earlier_keys[i]));
        if (fingerprint_rename(stored, &earlier, declared, out))
            return true;
    }
    return false;
}

bool fingerprint_was_replaced(struct text stored)
{
    struct fingerprint current, before;
    bool has_before;

    return parse(stored, &current, &before, &has_before) && has_before;
}

void fingerprint_version(const struct fingerprint *fingerprint,
                         char out[DIGEST_LEN + 1])
{
    const char *key = fingerprint->part[FINGERPRINT_KEY];
    const size_t key_len = strnlen(key, FINGERPRINT_VERSION_KEY);
    char code[DIGEST_LEN + 1];
    struct digest digest;

    digest_begin(&digest);
    for (int p = 0; p < FINGERPRINT_CODE; p++)
        digest_text(&digest, text_of(fingerprint->part[p]));
    digest_end(&digest, out);
    memcpy(out, key, key_len);
    digest_begin(&digest);
    digest_text(&digest, text_of(fingerprint->part[FINGERPRINT_CODE]));
    if (fingerprint->key_values[0] != '\0')
        digest_text(&digest, text_of(fingerprint->key_values));
    digest_end(&digest, code);
    memcpy(out + FINGERPRINT_VERSION_PREFIX, code,
           DIGEST_LEN - FINGERPRINT_VERSION_PREFIX);
}

void fingerprint_accept(struct text stored, const struct fingerprint *declared,
                        char out[FINGERPRINT_MAX + 1])
{
    struct fingerprint current, before;
    bool has_before;
    bool good = parse(stored, &current, &before, &has_before);

    format(declared, good && has_before ? &before : NULL, out);
}

void fingerprint_rebuild(struct text stored, const struct fingerprint *declared,
                         char out[FINGERPRINT_MAX + 1])
{
    struct fingerprint current, before;
    bool has_before;

    if (!parse(stored, &current, &before, &has_before))
        format(declared, NULL, out);
    else if (same(&current, declared, FINGERPRINT_PARTS))
        format(declared, has_before ? &before : NULL, out);
    else
        format(declared, &current, out);
}

/* --- comparison
 * -------------------------------------------------------------------- */

struct fingerprint_change
fingerprint_compare(struct text stored, const struct fingerprint *declared)
{
    struct fingerprint_change change = {.verdict = FINGERPRINT_EQUAL};
    struct fingerprint current, before;
    bool has_before;
    bool good = parse(stored, &current, &before, &has_before);

    if (stored.data == NULL) {
        change.verdict = FINGERPRINT_NEW;
        return change;
    }
    for (int p = 0; p < FINGERPRINT_PARTS; p++)
        change.part[p] = !good || !same_part(&current, declared, p);
    if (good &&
        strcmp(current.part[FINGERPRINT_SHAPE], declared->raw_shape) == 0)
        change.part[FINGERPRINT_SHAPE] = false;
    if (change.part[FINGERPRINT_SOURCES] || change.part[FINGERPRINT_KEY] ||
        change.part[FINGERPRINT_SHAPE]) {
        change.verdict = FINGERPRINT_CHANGED;
        change.reverted = good && has_before &&
                          same(&before, declared, FINGERPRINT_CODE);
        if (good && retracts(&current) != retracts(declared))
            change.needs_rebuild =
                "has gained or lost its handler for " READ_MODEL_RETRACTED;
        else if (retracts(declared) && change.part[FINGERPRINT_KEY])
            change.needs_rebuild = "handles " READ_MODEL_RETRACTED
                                   " and has a changed key";
    } else if (change.part[FINGERPRINT_CODE]) {
        change.verdict = revision_of(declared) > revision_of(&current)
                             ? FINGERPRINT_REBUILD_DUE
                             : FINGERPRINT_OLDER_CODE;
    }
    return change;
}

void fingerprint_describe(const struct fingerprint_change *change,
                          struct buffer *out)
{
    int left = 0;
    bool any = false;

    for (int p = 0; p < FINGERPRINT_PARTS; p++)
        left += change->part[p] ? 1 : 0;
    for (int p = 0; p < FINGERPRINT_PARTS; p++) {
        if (!change->part[p])
            continue;
        if (any)
            buffer_append_string(out, left == 1 ? " and " : ", ");
        buffer_append_string(out, descriptions[p]);
        any = true;
        left--;
    }
}

/* CREATE TABLE IF NOT EXISTS silently keeps an outdated table. */
void fingerprint_describe_tables(const struct fingerprint_change *change,
                                 const char *tables, const char *name,
                                 struct buffer *sentence)
{
    if (change->part[FINGERPRINT_SHAPE] && tables != NULL)
        buffer_printf(sentence,
                      "; %s only creates missing tables: drop or alter a "
                      "changed table before `moontide rebuild %s`",
                      tables, name);
}

enum status fingerprint_check_accept(const struct fingerprint_change *change,
                                     const char *name, struct diag *diag)
{
    if (change->needs_rebuild == NULL)
        return STATUS_OK;
    return diag_set(diag, STATUS_REFUSED,
                    "projection '%s' %s, so keeping its read models would "
                    "give wrong totals; restore the previous declaration, or "
                    "run `moontide rebuild %s`",
                    name, change->needs_rebuild, name);
}
