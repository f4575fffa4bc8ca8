#include "engine/rows/fingerprint.h"

#include "store/topic/message.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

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
void fingerprint_set_code(char part[FINGERPRINT_PART_MAX + 1], int64_t revision,
                          const char *digest)
{
    static const char digits[] = "0123456789abcdefghijklmnopqrstuvwxyz";
    char number[16];
    size_t at = sizeof(number) - 1;
    int len;

    number[at] = '\0';
    do {
        number[--at] = digits[revision % REVISION_BASE];
        revision /= REVISION_BASE;
    } while (revision > 0 && at > 0);
    len = snprintf(part, FINGERPRINT_PART_MAX + 1, "%s.%s", number + at,
                   digest);
    assert(len > 0 && len <= FINGERPRINT_PART_MAX);
    (void)len;
}

static long long revision_of(const char *code)
{
    return strtoll(code, NULL, REVISION_BASE);
}

void fingerprint_set_retracting(struct fingerprint *fingerprint)
{
    memcpy(fingerprint->part[FINGERPRINT_SOURCES] + DIGEST_LEN, RETRACTING,
           sizeof(RETRACTING));
}

static bool retracts(const char *sources)
{
    return strstr(sources, RETRACTING) != NULL;
}

/* --- stored fingerprints -------------------------------------------------- */

static bool is_old_digest(const char *part, const struct fingerprint *declared,
                          int p)
{
    if (part[0] == '\0')
        return false;
    for (int i = 0; p == FINGERPRINT_KEY && i < FINGERPRINT_EARLIER; i++)
        if (strcmp(part, declared->earlier_keys[i]) == 0)
            return true;
    if (p == FINGERPRINT_CODE)
        return strcmp(part, declared->files) == 0;
    return p == FINGERPRINT_SHAPE && strcmp(part, declared->raw_shape) == 0;
}

static void renew_part(char *part, const struct fingerprint *declared, int p)
{
    if (is_old_digest(part, declared, p))
        memcpy(part, declared->part[p], sizeof(declared->part[p]));
}

void fingerprint_renew(struct stored_fingerprint *stored,
                       const struct fingerprint *declared)
{
    if (!stored->old_digests)
        return;
    stored->old_digests = false;
    for (int p = FINGERPRINT_KEY; p < FINGERPRINT_PARTS; p++) {
        renew_part(stored->part[p], declared, p);
        renew_part(stored->former[p], declared, p);
        /* The scripts that stored this part may still return. */
        stored->old_digests |= strcmp(stored->part[p], declared->part[p]) != 0;
    }
}

static bool same(const char (*a)[FINGERPRINT_PART_MAX + 1],
                 const char (*b)[FINGERPRINT_PART_MAX + 1], int parts)
{
    for (int p = 0; p < parts; p++)
        if (strcmp(a[p], b[p]) != 0)
            return false;
    return true;
}

bool fingerprint_equal(const struct fingerprint *a, const struct fingerprint *b)
{
    return same(a->part, b->part, FINGERPRINT_PARTS);
}

bool fingerprint_same_digests(const struct stored_fingerprint *a,
                              const struct stored_fingerprint *b)
{
    return same(a->part, b->part, FINGERPRINT_PARTS) &&
           same(a->former, b->former, FINGERPRINT_PARTS);
}

bool fingerprint_rename(struct stored_fingerprint *stored,
                        const struct fingerprint *from,
                        const struct fingerprint *to)
{
    const struct stored_fingerprint before = *stored;

    for (int p = 0; fingerprint_is_stored(&before) && p < FINGERPRINT_PARTS;
         p++)
        if (strcmp(stored->part[p], from->part[p]) == 0)
            memcpy(stored->part[p], to->part[p], sizeof(stored->part[p]));
    return !fingerprint_same_digests(stored, &before);
}

bool fingerprint_was_replaced(const struct stored_fingerprint *stored)
{
    return stored->former[FINGERPRINT_SOURCES][0] != '\0';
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
    digest_text(&digest, text_of(fingerprint->files));
    if (fingerprint->key_values[0] != '\0')
        digest_text(&digest, text_of(fingerprint->key_values));
    digest_end(&digest, code);
    memcpy(out + FINGERPRINT_VERSION_PREFIX, code,
           DIGEST_LEN - FINGERPRINT_VERSION_PREFIX);
}

static void take_parts(struct stored_fingerprint *stored,
                       const struct fingerprint *declared)
{
    memcpy(stored->part, declared->part, sizeof(stored->part));
    stored->old_digests = false;
}

void fingerprint_accept(struct stored_fingerprint *stored,
                        const struct fingerprint *declared)
{
    const struct fingerprint_change change = fingerprint_compare(stored,
                                                                 declared);

    if (fingerprint_is_code_only(&change)) {
        stored->has_note = true;
        stored->note = 0;
    }
    take_parts(stored, declared);
}

void fingerprint_rebuild(struct stored_fingerprint *stored,
                         const struct fingerprint *declared)
{
    fingerprint_renew(stored, declared);
    if (fingerprint_compare(stored, declared).verdict > FINGERPRINT_NEW)
        memcpy(stored->former, stored->part, sizeof(stored->former));
    take_parts(stored, declared);
}

/* --- comparison ----------------------------------------------------------- */

bool fingerprint_is_code_only(const struct fingerprint_change *change)
{
    return change->part[FINGERPRINT_CODE] &&
           !change->part[FINGERPRINT_SOURCES] &&
           !change->part[FINGERPRINT_KEY] && !change->part[FINGERPRINT_SHAPE];
}

/* An earlier release let a projection continue with other code, and stored no
 * digest of that code. */
static bool knows_code(const struct stored_fingerprint *stored)
{
    return !stored->old_digests || !stored->has_note;
}

static struct fingerprint_change
compare(const struct stored_fingerprint *stored,
        const struct fingerprint *declared)
{
    struct fingerprint_change change = {.verdict = FINGERPRINT_EQUAL};
    const bool retracting = retracts(declared->part[FINGERPRINT_SOURCES]);

    for (int p = 0; p < FINGERPRINT_PARTS; p++)
        change.part[p] = strcmp(stored->part[p], declared->part[p]) != 0;
    if (change.part[FINGERPRINT_SOURCES] || change.part[FINGERPRINT_KEY] ||
        change.part[FINGERPRINT_SHAPE]) {
        change.verdict = FINGERPRINT_CHANGED;
        change.reverted = fingerprint_was_replaced(stored) &&
                          same(stored->former, declared->part,
                               FINGERPRINT_CODE);
        if (retracts(stored->part[FINGERPRINT_SOURCES]) != retracting)
            change.needs_rebuild =
                "has gained or lost its handler for " READ_MODEL_RETRACTED;
        else if (retracting && change.part[FINGERPRINT_KEY])
            change.needs_rebuild = "handles " READ_MODEL_RETRACTED
                                   " and has a changed key";
    } else if (change.part[FINGERPRINT_CODE] && declared->binds_code &&
               knows_code(stored)) {
        change.verdict = FINGERPRINT_CHANGED;
    } else if (change.part[FINGERPRINT_CODE]) {
        change.verdict = revision_of(declared->part[FINGERPRINT_CODE]) >
                                 revision_of(stored->part[FINGERPRINT_CODE])
                             ? FINGERPRINT_REBUILD_DUE
                             : FINGERPRINT_OLDER_CODE;
    }
    return change;
}

struct fingerprint_change
fingerprint_compare(const struct stored_fingerprint *stored,
                    const struct fingerprint *declared)
{
    struct stored_fingerprint renewed = *stored;

    if (!fingerprint_is_stored(stored))
        return (struct fingerprint_change){.verdict = FINGERPRINT_NEW};
    fingerprint_renew(&renewed, declared);
    return compare(&renewed, declared);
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
