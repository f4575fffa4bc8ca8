#include "outcall/journal.h"

#include "base/digest.h"
#include "base/memory.h"

#include <stdio.h>

#define TIMES_MAX 1000

struct journal_call {
    struct http_transfer *transfer;
    char digest[DIGEST_LEN + 1];
    bool reads; /* the HTTP method has no effect on the service */
};

void journal_clear(struct journal *journal)
{
    for (size_t i = 0; i < journal->count; i++)
        http_transfer_release(journal->calls[i].transfer);
    mem_free(journal->calls);
    mem_free(journal->times);
    *journal = (struct journal){.count = 0};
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
                                   const struct uuid *delivery_id, bool alone)
{
    journal->alone = alone;
    journal->next = journal->next_time = 0;
    journal->suspended = false;
    return (struct effects_scope){.journal = journal,
                                  .delivery_id = delivery_id};
}

/* Computes what identifies a request across runs. Headers are left out, because
 * they may hold a time or a signature. */
static void identify(const struct http_request *request,
                     struct journal_call *call)
{
    struct digest digest;

    digest_begin(&digest);
    digest_text(&digest, text_of(request->method));
    digest_text(&digest, text_of(request->url));
    digest_text(&digest, request->body);
    digest_end(&digest, call->digest);
    call->reads = strcmp(request->method, "GET") == 0 ||
                  strcmp(request->method, "HEAD") == 0 ||
                  strcmp(request->method, "OPTIONS") == 0;
}

enum status journal_call(struct journal *journal, struct http_client *client,
                         const struct http_request *request, bool blocks,
                         struct http_transfer **transfer, struct diag *diag)
{
    struct journal_call call;

    identify(request, &call);
    if (journal->next < journal->count &&
        strcmp(journal->calls[journal->next].digest, call.digest) != 0)
        return diag_set(diag, STATUS_REFUSED,
                        "the method, URL or body changed while the handler "
                        "waited for the response, and the first request was "
                        "already sent; build the request from the event, or "
                        "from data that does not change");
    journal->blocks |= blocks;
    if (journal->next == journal->count && blocks && !journal->alone) {
        journal->reached = journal->count + 1;
        journal->suspended = true;
        return STATUS_OK;
    }
    if (journal->next == journal->count) {
        enum status status = http_client_start(client, request, &call.transfer,
                                               diag);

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
