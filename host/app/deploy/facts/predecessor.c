#include "app/deploy/facts/predecessor.h"

/* MANIFEST_FACTS is a list of these texts, followed by the stored types. */
enum { VERSION, UNUSED, OWN_KEY, KEY_LOGIC, READS, SHAPE, FACTS };

static void digest_reads(const struct declaration *d, char out[DIGEST_LEN + 1])
{
    struct digest digest;

    digest_begin(&digest);
    digest_integer(&digest, d->retracts);
    for (size_t i = 0; i < d->nsources; i++)
        digest_text(&digest, text_of(d->sources[i]));
    for (size_t i = 0; i < d->naggregates; i++)
        digest_text(&digest, d->aggregates[i]);
    digest_end(&digest, out);
}

const char *predecessor_facts(const struct declaration *d, struct arena *arena)
{
    const size_t ntypes = d->nstored > 0 ? d->nstored : 1;
    struct text *facts = arena_alloc(arena, (FACTS + ntypes) * sizeof(*facts));
    struct buffer text = BUFFER_EMPTY;
    char reads[DIGEST_LEN + 1];
    const char *json;

    digest_reads(d, reads);
    facts[VERSION] = text_of(d->version);
    facts[UNUSED] = TEXT_LITERAL("");
    facts[OWN_KEY] = text_of(d->own_key ? "true" : "false");
    facts[KEY_LOGIC] = text_of(d->key_logic);
    facts[READS] = text_of(reads);
    facts[SHAPE] = text_of(d->fingerprint.part[FINGERPRINT_SHAPE]);
    /* A route without types forwards all. */
    for (size_t i = 0; i < ntypes; i++)
        facts[FACTS + i] = d->nstored > 0 ? d->stored[i] : DECLARATION_ANY_TYPE;
    manifest_list_write(facts, FACTS + ntypes, &text);
    json = arena_string(arena, buffer_text(&text));
    buffer_free(&text);
    return json;
}

static void take_facts(struct predecessor *p, const struct text *facts,
                       size_t count)
{
    p->known = true;
    p->own_key = text_equal(facts[OWN_KEY], TEXT_LITERAL("true"));
    p->key_logic = facts[KEY_LOGIC].data;
    p->reads = facts[READS].data;
    p->shape = facts[SHAPE].data;
    p->types = facts + FACTS;
    p->ntypes = count - FACTS;
}

enum status predecessor_read(const struct state_table *state,
                             const struct manifest *manifest,
                             const struct consumer_name *name,
                             struct arena *arena, struct predecessor *p,
                             struct diag *diag)
{
    const char *version = manifest_get(manifest, name->name, MANIFEST_VERSION);
    const char *strict = manifest_get(manifest, name->name, MANIFEST_STRICT);
    const char *type = manifest_get(manifest, name->name, MANIFEST_CONSUMER);

    struct consumer_row row;
    size_t count;
    const struct text *facts = manifest_list_read(
        manifest_get(manifest, name->name, MANIFEST_FACTS), arena, &count);
    enum status status;

    *p = (struct predecessor){.known = false};
    status = registry_read(state->db, name, &row, diag);
    if (status != STATUS_OK || !row.exists)
        return status;
    memcpy(p->consumer_id, row.id, sizeof(row.id));
    memcpy(p->stored_key, row.fingerprint.part[FINGERPRINT_KEY],
           sizeof(p->stored_key));

    /* Another kind of consumer may have taken the name. */
    if (version == NULL || (type != NULL && strcmp(type, name->type) != 0))
        return STATUS_OK;
    text_clean(text_of(version), p->version, sizeof(p->version));
    p->key_reach = manifest_get(manifest, name->name, MANIFEST_KEY);
    p->sources = manifest_list_read(
        manifest_get(manifest, name->name, MANIFEST_SOURCES), arena,
        &p->nsources);
    p->code = manifest_list_read(
        manifest_get(manifest, name->name, MANIFEST_CODE), arena, &p->ncode);
    p->scope = scope_read(manifest_get(manifest, name->name, SCOPE_KEY),
                          version, arena);
    p->strict = strict != NULL && strcmp(strict, "true") == 0;
    if (count > FACTS && strcmp(facts[VERSION].data, version) == 0)
        take_facts(p, facts, count);
    return STATUS_OK;
}

bool predecessor_is(const struct predecessor *p, const struct declaration *d)
{
    /* The version covers no settings. */
    for (size_t i = 0; i < p->ncode; i++)
        if (p->ncode != d->ncode || !text_equal(p->code[i], d->code[i]))
            return false;
    return strcmp(p->version, d->version) == 0;
}

bool predecessor_keeps_key_text(const struct predecessor *p,
                                const struct declaration *d)
{
    return strncmp(p->version, d->version, FINGERPRINT_VERSION_KEY) == 0;
}

static bool has_same_logic(const struct predecessor *p,
                           const struct declaration *d)
{
    return p->known && *p->key_logic != '\0' &&
           strcmp(p->key_logic, d->key_logic) == 0;
}

bool predecessor_has_other_key(const struct predecessor *p,
                               const struct declaration *d)
{
    return p->key_reach != NULL && strcmp(p->key_reach, d->key_reach) != 0 &&
           !has_same_logic(p, d);
}

bool predecessor_has_same_key(const struct predecessor *p,
                              const struct declaration *d, bool strict)
{
    if (predecessor_keeps_key_text(p, d))
        return !predecessor_has_other_key(p, d);
    return has_same_logic(p, d) && p->strict == strict;
}

bool predecessor_reads_same(const struct predecessor *p,
                            const struct declaration *d)
{
    char reads[DIGEST_LEN + 1];

    digest_reads(d, reads);
    return p->known && strcmp(p->reads, reads) == 0;
}

bool predecessor_takes(const struct predecessor *p, struct text type)
{
    for (size_t i = 0; i < p->ntypes; i++)
        if (text_equal(p->types[i], type) ||
            text_equal(p->types[i], DECLARATION_ANY_TYPE))
            return true;
    return false;
}
