#include "outcall/journal.h"

#include "base/digest.h"
#include "base/memory.h"

#define TIMES_MAX 1000

struct journal_call {
    struct http_transfer *transfer;
    char digest[DIGEST_LEN + 1];
};

static void truncate_to(struct journal *journal, size_t count)
{
    while (journal->count > count)
        http_transfer_release(journal->calls[--journal->count].transfer);
}

void journal_clear(struct journal *journal)
{
    truncate_to(journal, 0);
    mem_free(journal->calls);
    mem_free(journal->times);
    *journal = (struct journal){.count = 0};
}

bool journal_waits(const struct journal *journal)
{
    return journal->suspended &&
           http_transfer_response(journal->calls[journal->count - 1].transfer,
                                  false) == NULL;
}

bool journal_replays(const struct journal *journal)
{
    return journal != NULL &&
           (journal->suspended || journal->next < journal->count);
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

struct effects_scope journal_begin(struct journal *journal,
                                   const struct uuid *delivery_id)
{
    journal->next = journal->next_time = 0;
    journal->suspended = false;
    return (struct effects_scope){.journal = journal,
                                  .delivery_id = delivery_id};
}

/* Headers are left out, because they may hold a time or a signature. */
static void identify(const struct http_request *request,
                     struct journal_call *call)
{
    struct digest digest;

    digest_begin(&digest);
    digest_text(&digest, text_of(request->method));
    digest_text(&digest, text_of(request->url));
    digest_text(&digest, request->body);
    digest_end(&digest, call->digest);
}

enum status journal_call(struct journal *journal, struct http_client *client,
                         const struct http_request *request, bool blocks,
                         struct http_transfer **transfer, struct diag *diag)
{
    struct journal_call call;

    identify(request, &call);
    if (journal->next < journal->count &&
        strcmp(journal->calls[journal->next].digest, call.digest) != 0) {
        if (!blocks)
            return diag_set(diag, STATUS_REFUSED,
                            "the method, URL or body changed while the handler "
                            "waited for the response; build the request from "
                            "the event, or from data that does not change");
        truncate_to(journal, journal->next);
    }
    if (journal->next == JOURNAL_CALLS_MAX)
        return diag_set(diag, STATUS_LIMIT,
                        "a handler may make at most %d calls; emit an event "
                        "for each instead",
                        JOURNAL_CALLS_MAX);
    if (journal->next == journal->count) {
        enum status status = http_client_start(client, request, &call.transfer,
                                               diag);

        if (status != STATUS_OK)
            return status;
        journal->calls = mem_grow(journal->calls, journal->count + 1,
                                  sizeof(call));
        journal->calls[journal->count++] = call;
        journal->suspended = !blocks;
    }
    *transfer = journal->calls[journal->next++].transfer;
    return STATUS_OK;
}
