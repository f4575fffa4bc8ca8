#include "driver/net/collection.h"

#include "base/memory.h"
#include "base/module.h"
#include "driver/net/module/mongodb_document.h"

#include <mongoc/mongoc.h>
#include <sys/mman.h>
#include <unistd.h>

#define TIMEOUT_MS 10000
#define NODE_KEY   "moontide"

#define DATE(us) BCON_DATE_TIME((us) / 1000)
/* Also matches a field that is missing or null. */
#define NOT_AFTER(us) "{", "$not", "{", "$gt", DATE(us), "}", "}"
#define UNSET_CLAIM                                                            \
    "$unset", "{", "claim_token", "", "claim_expires_at", "", "}"

struct mongodb {
    mongoc_uri_t *uri;
    char *outbox_name, *checkpoint_name, *content_type;
    mongoc_client_t *client;
    mongoc_collection_t *outbox;
    mongoc_collection_t *checkpoint; /* NULL: none */
    bson_t *unsent;                  /* the filter of a scan */
    struct arena arena;              /* memory for the current document */
};

__attribute__((constructor)) static void load_library(void)
{
    char counters[32];

    mongoc_init();
    /* Remove the driver's shared memory file, which each killed process would
     * otherwise leave behind. */
    (void)snprintf(counters, sizeof(counters), "/mongoc-%d", (int)getpid());
    (void)shm_unlink(counters);
    mongoc_log_set_handler(NULL, NULL); /* its warnings can quote the URL */
}

__attribute__((destructor)) static void unload_library(void)
{
    mongoc_cleanup();
}

static enum status fail(const bson_error_t *error, struct diag *diag)
{
    return diag_set(diag, STATUS_UNAVAILABLE, "MongoDB: %s", error->message);
}

/* The client is created at the first scan, because mongodb+srv URLs need a DNS
 * lookup. */
static enum status create_client(struct mongodb *mongo, struct diag *diag)
{
    mongoc_uri_t *uri = mongo->uri;
    const char *database = mongoc_uri_get_database(uri);
    mongoc_write_concern_t *majority = mongoc_write_concern_new();
    mongoc_read_prefs_t *primary = mongoc_read_prefs_new(MONGOC_READ_PRIMARY);
    bson_error_t error;

    /* A scan must see the relay's own updates. */
    mongoc_write_concern_set_wmajority(majority, 0);
    mongoc_uri_set_write_concern(uri, majority);
    mongoc_uri_set_read_prefs_t(uri, primary);
    mongoc_write_concern_destroy(majority);
    mongoc_read_prefs_destroy(primary);
    if (!mongoc_uri_has_option(uri, MONGOC_URI_SOCKETTIMEOUTMS))
        mongoc_uri_set_option_as_int32(uri, MONGOC_URI_SOCKETTIMEOUTMS,
                                       TIMEOUT_MS);
    mongo->client = mongoc_client_new_from_uri_with_error(uri, &error);
    if (mongo->client == NULL)
        return fail(&error, diag);
    mongo->outbox = mongoc_client_get_collection(mongo->client, database,
                                                 mongo->outbox_name);
    if (mongo->checkpoint_name != NULL)
        mongo->checkpoint = mongoc_client_get_collection(
            mongo->client, database, mongo->checkpoint_name);
    return STATUS_OK;
}

static enum status end_cursor(mongoc_cursor_t *cursor, struct diag *diag)
{
    bson_error_t error;
    bool failed = mongoc_cursor_error(cursor, &error);

    mongoc_cursor_destroy(cursor);
    return failed ? fail(&error, diag) : STATUS_OK;
}

/* Without a snapshot, a scan could miss a key's first message and still see
 * its second. */
static enum status mongodb_scan(void *self, size_t limit, relay_candidate_fn fn,
                                void *arg, struct diag *diag)
{
    struct mongodb *mongo = self;
    mongoc_cursor_t *cursor;
    const bson_t *document;
    bson_t *options;

    if (mongo->client == NULL && create_client(mongo, diag) != STATUS_OK)
        return STATUS_UNAVAILABLE;
    /* clang-format off */
    options = BCON_NEW(
        "sort", "{", "hlc", BCON_INT32(1), "created_at", BCON_INT32(1),
                     "id", BCON_INT32(1), "_id", BCON_INT32(1), "}",
        "projection", "{", "status", BCON_INT32(1),
                           "ordering_key", BCON_INT32(1),
                           "available_at", BCON_INT32(1),
                           "claim_expires_at", BCON_INT32(1), "}",
        "readConcern", "{", "level", "snapshot", "}",
        "limit", BCON_INT64((int64_t)limit));
    /* clang-format on */
    cursor = mongoc_collection_find_with_opts(mongo->outbox, mongo->unsent,
                                              options, NULL);
    while (mongoc_cursor_next(cursor, &document)) {
        struct relay_candidate candidate = mongodb_document_candidate(
            document, &mongo->arena);

        fn(arg, &candidate);
        arena_reset(&mongo->arena);
    }
    bson_destroy(options);
    return end_cursor(cursor, diag);
}

static enum status mongodb_count(void *self, struct collection_counts *counts,
                                 struct diag *diag)
{
    struct mongodb *mongo = self;
    mongoc_cursor_t *cursor;
    const bson_t *document;
    bson_t *pipeline;

    if (mongo->client == NULL && create_client(mongo, diag) != STATUS_OK)
        return STATUS_UNAVAILABLE;
        /* clang-format off */
#define COUNT(status) status, "{", "$sum", "{", "$toInt", "{",                 \
                      "$eq", "[", "$status", status, "]", "}", "}", "}"
    pipeline = BCON_NEW("pipeline", "[",
        "{", "$match", BCON_DOCUMENT(mongo->unsent), "}",
        "{", "$group", "{", "_id", BCON_NULL,
            COUNT("pending"), COUNT("processing"), COUNT("parked"),
            "oldest_at", "{", "$min", "$created_at", "}", "}", "}", "]");
#undef COUNT
    /* clang-format on */
    cursor = mongoc_collection_aggregate(mongo->outbox, MONGOC_QUERY_NONE,
                                         pipeline, NULL, NULL);
    if (mongoc_cursor_next(cursor, &document))
        *counts = mongodb_document_counts(document);
    bson_destroy(pipeline);
    return end_cursor(cursor, diag);
}

static bson_t *still_claimed(const char *token, const struct text *ids,
                             size_t count)
{
    bson_t *filter = mongodb_document_filter(ids, count);

    BCON_APPEND(filter, "claim_token", BCON_UTF8(token));
    return filter;
}

/* Takes ownership of `filter` and `update`. An error is reported by
 * `execute`. */
static void add_update(mongoc_bulk_operation_t *bulk, bson_t *filter,
                       bson_t *update, bool upsert)
{
    mongoc_bulk_operation_update(bulk, filter, update, upsert);
    bson_destroy(filter);
    bson_destroy(update);
}

static mongoc_bulk_operation_t *begin(mongoc_collection_t *collection)
{
    return mongoc_collection_create_bulk_operation_with_opts(collection, NULL);
}

static enum status execute(mongoc_bulk_operation_t *bulk, struct diag *diag)
{
    bson_error_t error;
    bool done = mongoc_bulk_operation_execute(bulk, NULL, &error) != 0;

    mongoc_bulk_operation_destroy(bulk);
    return done ? STATUS_OK : fail(&error, diag);
}

static enum status record_claimed(struct mongodb *mongo,
                                  const struct relay_claim *claim,
                                  const char *token, bson_t *filter,
                                  struct diag *diag)
{
    mongoc_bulk_operation_t *bulk = begin(mongo->outbox);

    /* clang-format off */
    BCON_APPEND(filter, "$or", "[",
        "{", "status", "pending", "available_at", NOT_AFTER(claim->now), "}",
        "{", "status", "processing",
             "claim_expires_at", NOT_AFTER(claim->now), "}", "]");
    /* The update is a pipeline, because $inc fails the whole batch on a null
     * counter. */
    add_update(bulk, filter, BCON_NEW("0", "{", "$set", "{",
        "status", "processing",
        "processing_at", DATE(claim->now),
        "claim_token", BCON_UTF8(token),
        "claim_expires_at", DATE(claim->expires_at),
        "attempts", "{", "$sum", "[", "$attempts", BCON_INT32(1), "]", "}",
        "}", "}"), false);
    /* clang-format on */
    return execute(bulk, diag);
}

static enum status raise_checkpoint(struct mongodb *mongo, int64_t hlc,
                                    struct diag *diag)
{
    mongoc_bulk_operation_t *bulk;

    if (mongo->checkpoint == NULL || hlc == 0)
        return STATUS_OK;
    bulk = begin(mongo->checkpoint);
    add_update(bulk, BCON_NEW("_id", NODE_KEY),
               BCON_NEW("$max", "{", "hlc", BCON_INT64(hlc), "}"), true);
    return execute(bulk, diag);
}

static enum status mongodb_claim(void *self, const struct relay_claim *claim,
                                 const struct text *ids, size_t count,
                                 relay_row_fn fn, void *arg, struct diag *diag)
{
    struct mongodb *mongo = self;
    char token[UUID_TEXT_LEN + 1];
    mongoc_cursor_t *cursor;
    const bson_t *document;
    int64_t highest = 0;
    bson_t *filter;

    uuid_format(&claim->token, token);
    if (record_claimed(mongo, claim, token, mongodb_document_filter(ids, count),
                       diag) != STATUS_OK)
        return STATUS_UNAVAILABLE;
    filter = still_claimed(token, ids, count);
    cursor = mongoc_collection_find_with_opts(mongo->outbox, filter, NULL,
                                              NULL);
    while (mongoc_cursor_next(cursor, &document)) {
        struct relay_row row = mongodb_document_row(
            document, mongo->content_type, &mongo->arena);

        highest = BSON_MAX(highest, row.event.hlc);
        fn(arg, &row);
        arena_reset(&mongo->arena);
    }
    bson_destroy(filter);
    if (end_cursor(cursor, diag) != STATUS_OK)
        return STATUS_UNAVAILABLE;
    return raise_checkpoint(mongo, highest, diag);
}

static enum status mongodb_store_outcomes(void *self,
                                          const struct relay_claim *claim,
                                          const struct relay_outcome *outcome,
                                          struct diag *diag)
{
    struct mongodb *mongo = self;
    mongoc_bulk_operation_t *bulk = begin(mongo->outbox);
    char token[UUID_TEXT_LEN + 1];

    uuid_format(&claim->token, token);
    add_update(bulk, still_claimed(token, outcome->sent, outcome->nsent),
               BCON_NEW("$set", "{", "status", "published", "published_at",
                        DATE(claim->now), "}", UNSET_CLAIM),
               false);
    add_update(bulk,
               still_claimed(token, outcome->released, outcome->nreleased),
               BCON_NEW("$set", "{", "status", "pending", "}", "$inc", "{",
                        "attempts", BCON_INT32(-1), "}", UNSET_CLAIM),
               false);
    for (size_t i = 0; i < outcome->nfailed; i++) {
        const struct relay_failure *failure = &outcome->failed[i];

        add_update(
            bulk, still_claimed(token, &failure->id, 1),
            BCON_NEW("$set", "{", "status",
                     BCON_UTF8(failure->parked ? "parked" : "pending"),
                     "last_error", BCON_UTF8(failure->error), "available_at",
                     DATE(failure->parked ? claim->now : failure->retry_at),
                     "}", UNSET_CLAIM),
            false);
    }
    return execute(bulk, diag);
}

static void mongodb_close(void *self)
{
    struct mongodb *mongo = self;

    mongoc_collection_destroy(mongo->checkpoint);
    mongoc_collection_destroy(mongo->outbox);
    mongoc_client_destroy(mongo->client);
    mongoc_uri_destroy(mongo->uri);
    bson_free(mongo->outbox_name);
    bson_free(mongo->checkpoint_name);
    bson_free(mongo->content_type);
    bson_destroy(mongo->unsent);
    arena_free(&mongo->arena);
    mem_free(mongo);
}

static enum status mongodb_open(const char *url,
                                const struct collection_target *target,
                                struct relay_source *out, struct diag *diag)
{
    static const struct relay_source_ops ops = {
        .scan = mongodb_scan,
        .claim = mongodb_claim,
        .store_outcomes = mongodb_store_outcomes,
        .close = mongodb_close,
        .remote = true,
    };
    mongoc_uri_t *uri = mongoc_uri_new(url);
    struct mongodb *mongo;

    if (uri == NULL || mongoc_uri_get_database(uri) == NULL) {
        mongoc_uri_destroy(uri);
        return diag_set(
            diag, STATUS_CONFIG,
            "must look like "
            "mongodb://[USER:PASSWORD@]HOST[:PORT]/DATABASE[?OPTIONS]");
    }
    mongo = mem_alloc(sizeof(*mongo));
    mongo->uri = uri;
    mongo->outbox_name = bson_strdup(target->name);
    mongo->checkpoint_name = bson_strdup(target->checkpoint);
    mongo->content_type = bson_strdup(target->content_type);
    mongo->unsent = BCON_NEW("status", "{", "$in", "[", "pending", "processing",
                             "parked", "]", "}");
    if (target->route != NULL)
        BCON_APPEND(mongo->unsent, "outbox_route", BCON_UTF8(target->route));
    *out = (struct relay_source){&ops, mongo};
    return STATUS_OK;
}

static const struct collection_module TABLE = {mongodb_open, mongodb_count};
MODULE_EXPORT(TABLE);
