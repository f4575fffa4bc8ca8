#include "model/http/call_keys.h"

#include "base/memory.h"

#include <stdio.h>
#include <stdlib.h>

/* Only a damaged row has a higher number, and the next ones could overflow. */
#define NUMBER_MAX 1000000000

struct call_key {
    int number;
    struct call_identity first; /* as it was first sent */
    bool used;                  /* in this attempt, by `user` */
    struct call_identity user;
};

static void digest_of(const char *method, struct text place, struct text body,
                      char out[DIGEST_LEN + 1])
{
    struct digest digest;

    digest_begin(&digest);
    digest_text(&digest, text_of(method));
    digest_text(&digest, place);
    digest_text(&digest, body);
    digest_end(&digest, out);
}

struct call_identity call_keys_identify(const struct http_request *request,
                                        const char *stack)
{
    const struct text endpoint = {request->url, strcspn(request->url, "?")};
    struct call_identity call;

    digest_of(request->method, text_of(request->url), request->body,
              call.request);
    digest_of(request->method, endpoint, TEXT_NONE, call.endpoint);
    digest_of(request->method, text_of(stack), TEXT_NONE, call.lines);
    return call;
}

void call_keys_free(struct call_keys *keys)
{
    mem_free(keys->items);
}

static void add(struct call_keys *keys, struct call_key key)
{
    keys->items = mem_grow(keys->items, keys->count + 1, sizeof(key));
    keys->items[keys->count++] = key;
}

static bool is_same(const struct call_identity *a,
                    const struct call_identity *b)
{
    return strcmp(a->request, b->request) == 0;
}

static int similarity(const struct call_identity *a,
                      const struct call_identity *b)
{
    return 4 * is_same(a, b) + 2 * (strcmp(a->endpoint, b->endpoint) == 0) +
           (strcmp(a->lines, b->lines) == 0);
}

/* The numbers ascend. */
static int next_number(const struct call_keys *keys)
{
    return keys->count > 0 ? keys->items[keys->count - 1].number + 1 : 1;
}

int call_keys_choose(const struct call_keys *keys,
                     const struct call_identity *call, int position)
{
    int number = position > next_number(keys) ? position : next_number(keys);
    int best = 0;

    for (size_t i = 0; i < keys->count; i++) {
        const struct call_key *key = &keys->items[i];

        if (!key->used && similarity(&key->first, call) > best) {
            best = similarity(&key->first, call);
            number = key->number;
        }
    }
    return number;
}

bool call_keys_use(struct call_keys *keys, const struct call_identity *call,
                   int number)
{
    for (size_t i = 0; i < keys->count; i++)
        if (keys->items[i].number == number) {
            keys->items[i].used = true;
            keys->items[i].user = *call;
            return false;
        }
    add(keys, (struct call_key){number, *call, true, *call});
    return true;
}

bool call_keys_correct(struct call_keys *keys, const struct call_identity *call)
{
    const struct call_key *taken = NULL;

    for (size_t i = 0; i < keys->count; i++) {
        const struct call_key *key = &keys->items[i];

        if (!is_same(&key->first, call))
            continue;
        if (!key->used)
            return false;
        if (!is_same(&key->user, call))
            taken = key;
    }
    if (taken == NULL)
        return false;
    add(keys,
        (struct call_key){.number = next_number(keys), .first = taken->user});
    return true;
}

void call_keys_print(const struct call_keys *keys, struct buffer *out)
{
    for (size_t i = 0; i < keys->count; i++) {
        const struct call_key *key = &keys->items[i];

        buffer_printf(out, "%d %s %s %s\n", key->number, key->first.request,
                      key->first.endpoint, key->first.lines);
    }
}

void call_keys_parse(struct call_keys *keys, const char *text)
{
    _Static_assert(DIGEST_LEN == 24, "the format below has this width");
    for (;;) {
        char *rest;
        const long number = strtol(text, &rest, 10);
        struct call_key key = {.number = (int)number};
        int len = 0;

        if (number < 1 || number > NUMBER_MAX ||
            sscanf(rest, "%24s %24s %24s%n", key.first.request,
                   key.first.endpoint, key.first.lines, &len) != 3)
            return;
        add(keys, key);
        text = rest + len;
    }
}
