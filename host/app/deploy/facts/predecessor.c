#include "app/deploy/facts/predecessor.h"

#include <inttypes.h>
#include <stdlib.h>

/* MANIFEST_FACTS is a list of these texts, followed by the stored types. */
enum { VERSION, RELEASE, OWN_KEY, KEY_LOGIC, READS, SHAPE, FACTS };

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

const char *predecessor_facts(const struct declaration *d, int64_t release,
                              struct arena *arena)
{
    const size_t ntypes = d->nstored > 0 ? d->nstored : 1;
    struct text *facts = arena_alloc(arena, (FACTS + ntypes) * sizeof(*facts));
    struct buffer text = BUFFER_EMPTY;
    char reads[DIGEST_LEN + 1];
    const char *json;

    digest_reads(d, reads);
    buffer_printf(&text, "%" PRId64, release);
    facts[VERSION] = text_of(d->version);
    facts[RELEASE] = arena_copy(arena, buffer_text(&text));
    facts[OWN_KEY] = text_of(d->own_key ? "true" : "false");
    facts[KEY_LOGIC] = text_of(d->key_logic);
    facts[READS] = text_of(reads);
    facts[SHAPE] = text_of(d->fingerprint.part[FINGERPRINT_SHAPE]);
    /* A route without types forwards all. */
    for (size_t i = 0; i < ntypes; i++)
        facts[FACTS + i] = d->nstored > 0 ? d->stored[i] : DECLARATION_ANY_TYPE;
    buffer_clear(&text);
    manifest_list_write(facts, FACTS + ntypes, &text);
    json = arena_string(arena, buffer_text(&text));
    buffer_free(&text);
    return json;
}

static void take_facts(struct predecessor *p, const struct text *facts,
                       size_t count, const struct owner_awaited *awaited,
                       struct arena *arena)
{
    struct text *types = arena_alloc(arena,
                                     (count + awaited->count) * sizeof(*types));

    p->known = true;
    p->release = strtoll(facts[RELEASE].data, NULL, 10);
    p->own_key = text_equal(facts[OWN_KEY], TEXT_LITERAL("true"));
    p->key_logic = facts[KEY_LOGIC].data;
    p->reads = facts[READS].data;
    p->shape = facts[SHAPE].data;
    p->nread = count - FACTS;
    p->ntypes = p->nread + awaited->count;
    p->types = types;
    for (size_t i = 0; i < p->ntypes; i++)
        types[i] = i < p->nread ? facts[FACTS + i]
                                : awaited->types[i - p->nread];
}

static void take_key_core(struct predecessor *p, const char *entry,
                          const char *version, struct arena *arena)
{
    size_t count;
    const struct text *parts = manifest_list_read(entry, arena, &count);

    if (count == 3 && p->key_reach != NULL &&
        strcmp(parts[0].data, version) == 0 &&
        strcmp(parts[1].data, p->key_reach) == 0)
        p->key_core = parts[2].data;
}

enum status predecessor_read(const struct state_table *state,
                             const struct manifest *manifest,
                             const struct consumer_name *name,
                             struct arena *arena, struct predecessor *p,
                             struct diag *diag)
{
    const char *version = manifest_get(manifest, name->name, MANIFEST_VERSION);
    const char *strict = manifest_get(manifest, name->name, MANIFEST_STRICT);
    struct owner_awaited awaited;
    size_t count;
    const struct text *facts = manifest_list_read(
        manifest_get(manifest, name->name, MANIFEST_FACTS), arena, &count);
    enum status status;

    *p = (struct predecessor){.known = false};
    status = owner_read(state->db, name, &p->owner, diag);
    if (status != STATUS_OK || version == NULL ||
        !owner_matches(&p->owner, version))
        return status;
    p->key_reach = manifest_get(manifest, name->name, MANIFEST_KEY);
    take_key_core(p, manifest_get(manifest, name->name, MANIFEST_KEY_CORE),
                  version, arena);
    p->sources = manifest_list_read(
        manifest_get(manifest, name->name, MANIFEST_SOURCES), arena,
        &p->nsources);
    p->scope = scope_read(manifest_get(manifest, name->name, SCOPE_KEY),
                          version, arena);
    p->strict = strict != NULL && strcmp(strict, "true") == 0;
    if (!owner_is_known(&p->owner) || count <= FACTS ||
        strcmp(facts[VERSION].data, version) != 0)
        return STATUS_OK;
    status = owner_awaited_read(state, &p->owner, arena, &awaited, diag);
    if (status == STATUS_OK)
        take_facts(p, facts, count, &awaited, arena);
    return status;
}

bool predecessor_has_same_code(const struct predecessor *p,
                               const struct declaration *d)
{
    for (size_t i = 0; i < d->nearlier; i++)
        if (owner_allows(&p->owner, d->earlier[i].version))
            return true;
    return owner_allows(&p->owner, d->version);
}

bool predecessor_keeps_key_text(const struct predecessor *p,
                                const struct declaration *d)
{
    for (size_t i = 0; i < d->nearlier; i++)
        if (owner_has_key_of(&p->owner, d->earlier[i].version))
            return true;
    return owner_has_key_of(&p->owner, d->version);
}

/* The digests of earlier releases cover all upcast steps. They equal key_core
 * if those scripts had none. */
static bool has_same_logic(const struct predecessor *p,
                           const struct declaration *d)
{
    if (!p->known || *p->key_logic == '\0')
        return false;
    return p->key_core != NULL ? strcmp(p->key_core, d->key_core) == 0
                               : strcmp(p->key_logic, d->key_logic) == 0 ||
                                     strcmp(p->key_logic, d->key_core) == 0;
}

bool predecessor_has_other_key(const struct predecessor *p,
                               const struct declaration *d)
{
    if (p->key_core != NULL)
        return strcmp(p->key_core, d->key_core) != 0;
    if (has_same_logic(p, d))
        return false;
    for (size_t i = 0; p->key_reach != NULL && i < d->nearlier; i++)
        if (strcmp(p->key_reach, d->earlier[i].key_reach) == 0)
            return false;
    return p->key_reach != NULL && strcmp(p->key_reach, d->key_reach) != 0 &&
           strcmp(p->key_reach, d->key_core) != 0;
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
