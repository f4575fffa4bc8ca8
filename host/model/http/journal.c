#include "model/http/journal.h"

#include "base/memory.h"

#include <stdio.h>
#include <strings.h>

#define TIMES_MAX  1000
#define KEY_HEADER "Idempotency-Key"

struct journal_call {
    struct http_transfer *transfer;
    struct call_identity identity;
    bool reads; /* the HTTP method has no effect on the service */
    bool named; /* the handler has set the idempotency key */
};

void journal_clear(struct journal *journal)
{
    for (size_t i = 0; i < journal->count; i++)
        http_transfer_release(journal->calls[i].transfer);
    for (size_t i = 0; i < journal->nkeys; i++)
        call_keys_free(&journal->keys[i]);
    mem_free(journal->keys);
    mem_free(journal->calls);
    mem_free(journal->times);
    *journal = (struct journal){.count = 0};
}

void journal_continue(struct journal *journal, struct call_store *store)
{
    for (size_t i = 0; i < journal->count; i++)
        http_transfer_release(journal->calls[i].transfer);
    journal->count = journal->next = 0;
    journal->store = store;
    journal->alone = true;
}

bool journal_needs_isolation(const struct journal *journal)
{
    return journal->suspended && journal->reached > journal->count;
}

bool journal_waits(const struct journal *journal)
{
    return journal->suspended && !journal_needs_isolation(journal) &&
           http_transfer_response(journal->calls[journal->count - 1].transfer,
                                  false) == NULL;
}

bool journal_has_sent(const struct journal *journal)
{
    return journal->count > 0 &&
           !http_transfer_is_held(journal->calls[0].transfer);
}

bool journal_replays(const struct journal *journal)
{
    return journal != NULL &&
           (journal->suspended || journal->next < journal->reached);
}

int64_t journal_now(struct journal *journal, int64_t now)
{
    if (journal->next_time == TIMES_MAX)
        return now;
    if (journal->next_time == journal->ntimes) {
        journal->times = mem_grow(journal->times, journal->ntimes + 1,
                                  sizeof(now));
        journal->times[journal->ntimes++] = now;
    }
    return journal->times[journal->next_time++];
}

int64_t journal_retry_after(const struct journal *journal, int64_t now)
{
    if (journal->count == 0)
        return 0;
    return http_transfer_retry_after(
        journal->calls[journal->count - 1].transfer, now);
}

int journal_status(const struct journal *journal)
{
    const struct http_response *response =
        journal->count > 0
            ? http_transfer_response(
                  journal->calls[journal->count - 1].transfer, false)
            : NULL;

    return response != NULL ? response->status : 0;
}

bool journal_unused(const struct journal *journal, bool *has_effect, char *out,
                    size_t size)
{
    const struct journal_call *call;
    const struct http_response *response;
    size_t at = journal->next;
    char result[32] = "no response";

    if (at >= journal->count)
        return false;
    while (at + 1 < journal->count && journal->calls[at].reads)
        at++;
    call = &journal->calls[at];
    response = http_transfer_response(call->transfer, false);
    if (response != NULL && response->error[0] == '\0')
        snprintf(result, sizeof(result), "status %d", response->status);
    snprintf(out, size, "call %zu to %s (%s)", at + 1,
             http_transfer_peer(call->transfer), result);
    *has_effect = !call->reads;
    return true;
}

int journal_confirmed(const struct journal *journal)
{
    int count = 0;

    for (size_t i = 0; i < journal->count; i++) {
        const struct http_response *response = http_transfer_response(
            journal->calls[i].transfer, false);

        count += !journal->calls[i].reads && response != NULL &&
                 response->status / 100 == 2;
    }
    return count;
}

struct effects_scope journal_begin(struct journal *journal,
                                   struct call_store *store,
                                   const struct uuid *delivery_id, bool alone)
{
    journal->store = store;
    journal->alone = alone;
    journal->next = journal->next_time = 0;
    journal->suspended = false;
    return (struct effects_scope){.journal = journal,
                                  .delivery_id = delivery_id};
}

void journal_complete(const struct journal *journal)
{
    for (size_t i = 0; i < journal->nkeys; i++)
        call_store_drop(journal->store, &journal->keys[i]);
}

void journal_add_keys(struct journal *journal, const struct uuid *delivery_id,
                      const char *calls)
{
    struct call_keys keys = {.delivery_id = *delivery_id};

    call_keys_parse(&keys, calls);
    journal->keys = mem_grow(journal->keys, journal->nkeys + 1, sizeof(keys));
    journal->keys[journal->nkeys++] = keys;
}

enum status journal_keys(struct journal *journal,
                         const struct uuid *delivery_id,
                         struct call_keys **keys, struct diag *diag)
{
    enum status status;

    for (size_t i = 0; i < journal->nkeys; i++) {
        *keys = &journal->keys[i];
        if (uuid_equal(&(*keys)->delivery_id, delivery_id))
            return STATUS_OK;
    }
    journal_add_keys(journal, delivery_id, "");
    *keys = &journal->keys[journal->nkeys - 1];
    status = call_store_load(journal->store, *keys, diag);
    if (status != STATUS_OK)
        call_keys_free(&journal->keys[--journal->nkeys]);
    return status;
}

static struct journal_call describe(const struct http_request *request,
                                    const char *stack)
{
    struct journal_call call = {.identity = call_keys_identify(request, stack),
                                .reads = strcmp(request->method, "GET") == 0 ||
                                         strcmp(request->method, "HEAD") == 0 ||
                                         strcmp(request->method, "OPTIONS") ==
                                             0};

    for (size_t i = 0; i < request->nheaders; i++)
        call.named |= strcasecmp(request->headers[i].name, KEY_HEADER) == 0;
    return call;
}

static bool relies_on_number(const struct journal_call *call)
{
    return !call->reads && !call->named;
}

static enum status give_up(struct journal *journal, struct diag *diag,
                           const char *why)
{
    journal->unsafe = why;
    return diag_set(diag, STATUS_PERMANENT, "%s", why);
}

static enum status refuse_change(struct diag *diag)
{
    return diag_set(diag, STATUS_REFUSED,
                    "the method, URL or body changed while the handler "
                    "waited for the response, and the first request was "
                    "already sent; build the request from the event, or "
                    "from data that does not change");
}

static enum status start(struct journal *journal, struct http_client *client,
                         const struct http_request *request,
                         const struct journal_site *site,
                         struct journal_call *call, struct diag *diag)
{
    int number = call_keys_choose(site->keys, &call->identity, site->position);
    struct http_request keyed = *request;
    char key[UUID_TEXT_LEN + 16];
    enum status status;

    if (relies_on_number(call) &&
        call_keys_correct(site->keys, &call->identity)) {
        call_store_put(journal->store, site->keys);
        return give_up(
            journal, diag,
            "an earlier attempt sent this request, and this attempt has sent a "
            "similar one under its idempotency key; check what the service did "
            "before you retry, or set the header " KEY_HEADER);
    }
    uuid_format(&site->keys->delivery_id, key);
    if (number > 1)
        snprintf(key + UUID_TEXT_LEN, sizeof(key) - UUID_TEXT_LEN, "-%d",
                 number);
    if (!call->named)
        keyed.headers[keyed.nheaders++] = (struct connector_pair){KEY_HEADER,
                                                                  key};
    if (site->blocks)
        keyed.holder = journal;
    else
        call_store_hold(journal->store, &keyed);
    status = http_client_start(client, &keyed, &call->transfer, diag);
    if (status == STATUS_OK &&
        call_keys_use(site->keys, &call->identity, number))
        call_store_put(journal->store, site->keys);
    if (status == STATUS_OK && site->blocks) {
        call_store_save_early(journal->store);
        http_client_send_held(client, journal);
    }
    return status;
}

enum status journal_call(struct journal *journal, struct http_client *client,
                         const struct http_request *request,
                         const struct journal_site *site,
                         struct http_transfer **transfer, struct diag *diag)
{
    struct journal_call call = describe(request, site->stack);
    const bool blocks = site->blocks;

    if (journal->unsafe != NULL)
        return give_up(journal, diag, journal->unsafe);
    if (journal->next < journal->count &&
        strcmp(journal->calls[journal->next].identity.request,
               call.identity.request) != 0)
        return refuse_change(diag);
    journal->blocks |= blocks;
    if (journal->next == journal->count && blocks && !journal->alone) {
        journal->reached = journal->count + 1;
        journal->suspended = true;
        return STATUS_OK;
    }
    if (journal->next == journal->count) {
        enum status status = start(journal, client, request, site, &call, diag);

        if (status != STATUS_OK)
            return status;
        journal->calls = mem_grow(journal->calls, journal->count + 1,
                                  sizeof(call));
        journal->calls[journal->count++] = call;
        journal->reached = journal->count;
        journal->suspended = !blocks;
    }
    *transfer = journal->calls[journal->next++].transfer;
    return STATUS_OK;
}
