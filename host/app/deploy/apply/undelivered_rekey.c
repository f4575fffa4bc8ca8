/*
 * The row of a failed or waiting message stores its key and partition, and
 * blocks the later messages of that key. A new key function outdates both.
 *
 * Invariant: a row that gets a new key also gets that key's partition. If its
 * handler has already failed, the delivery keeps its id, although such ids
 * depend on the key. The row's new id carries it (delivery_name_keep).
 * Projections need no such id.
 *
 * Example: Paid at 50 has timed out in an HTTP call under the key "O-7", and
 * the new function gives "C-3". The row moves to "C-3", so that the event of
 * "C-3" at 60 cannot overtake it. The retry sends the same idempotency key as
 * the first attempt. With another one, the customer could be charged twice.
 */
#include "app/deploy/apply/undelivered_rekey.h"

#include "base/hash.h"
#include "engine/rows/delivery_name.h"
#include "engine/rows/undelivered.h"
#include "model/delivery_id.h"
#include "model/handler_unit.h"
#include "store/topic/event_page.h"

struct rekey {
    const struct key_change *change;
    struct delivery_of delivery;      /* without its message, key and part */
    struct installation installation; /* the application's may be outdated */
    struct arena arena;               /* of one row */
    struct text key;
    size_t nkeys;
};

static void take_key(void *arg, struct text key)
{
    struct rekey *r = arg;

    r->key = arena_copy(&r->arena, key);
    r->nkeys++;
}

static enum status find_key(struct rekey *r, const struct declaration *d,
                            struct message *m, struct diag *diag)
{
    struct application *app = r->change->app;
    const struct handler handler = script_handler(r->change->script);
    struct event_page page = {.count = 0};
    struct failure failure;
    size_t linked;
    enum status status = STATUS_OK;

    r->nkeys = 0;
    if (!d->own_key && m->key.data != NULL)
        take_key(r, m->key);
    if (d->first_field != NULL && strcmp(d->source, TOPIC_EVENT_STORE) == 0)
        status = first_events_link(&page.firsts,
                                   topics_find(&app->topics, d->source),
                                   app->db, m, 1, &linked, diag);
    if (status == STATUS_OK && d->own_key &&
        handler_unit_keys(&handler, d, m, 1, take_key, r, &failure) !=
            STATUS_OK)
        r->nkeys = 0;
    event_page_free(&page);
    return status;
}

static enum status rekey_row(struct rekey *r, const struct declaration *d,
                             const struct undelivered_recorded *row,
                             struct diag *diag)
{
    struct application *app = r->change->app;
    const struct message *stored = NULL;
    struct message message;
    char id[UUID_TEXT_LEN + 1];
    struct uuid uuid;
    enum status status = undelivered_message(app->db, &app->settings->names,
                                             text_of(row->id), &r->arena,
                                             &stored, diag);

    if (status != STATUS_OK || stored == NULL || stored->flaw.data != NULL ||
        !uuid_parse(text_of(row->id), &uuid))
        return status;
    message = *stored;
    status = find_key(r, d, &message, diag);
    /* A retry finds the owner of an alias by itself. */
    if (status != STATUS_OK || r->nkeys != 1 || text_equal(r->key, row->key) ||
        applier_is_alias(r->key))
        return status;
    if (row->reason.data != NULL && !row->unresolved &&
        !declaration_is_projection(d) && !delivery_name_is_kept(uuid)) {
        const struct event_type *type = event_types_find(
            script_event_types(r->change->script), message.type);
        struct delivery_of delivery = r->delivery;
        struct buffer scratch = BUFFER_EMPTY;

        delivery.installation = &r->installation;
        delivery.source = d->source;
        delivery.message = &message;
        delivery.key = row->key;
        delivery.part = type != NULL && type->ninto > 0 &&
                        message.revision < type->revision;
        uuid = delivery_name_keep(delivery_id_of(&delivery, &scratch),
                                  delivery.part);
        buffer_free(&scratch);
    }
    uuid_format(&uuid, id);
    status = undelivered_rekey(
        app->db, row->id,
        &(struct undelivered_moved){
            text_of(id), r->key,
            hash_partition(r->key, app->settings->partitions)},
        diag);
    return status == STATUS_OK ? db_flush(app->db, NULL, diag) : status;
}

static enum status rekey_source(struct rekey *r, const struct declaration *d,
                                struct diag *diag)
{
    const struct predecessor *former = r->change->former;
    struct application *app = r->change->app;
    struct arena arena = ARENA_EMPTY;
    struct undelivered_recorded *rows;
    size_t count;
    enum status status = undelivered_recorded(app->db, former->consumer_id,
                                              d->source, 0, INT64_MAX, &arena,
                                              &rows, &count, diag);

    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        const bool alone = (i == 0 ||
                            rows[i - 1].position != rows[i].position) &&
                           (i + 1 == count ||
                            rows[i + 1].position != rows[i].position);

        /* After the failure of a key function, each partition retries its own
         * row. */
        if (alone &&
            (!rows[i].unresolved || (former->known && !former->own_key)))
            status = rekey_row(r, d, &rows[i], diag);
        arena_reset(&r->arena);
    }
    arena_free(&arena);
    return status;
}

enum status undelivered_rekey_all(const struct key_change *change,
                                  const struct state_table *state,
                                  struct diag *diag)
{
    const struct declaration *d = change->declaration;
    const struct predecessor *former = change->former;
    struct buffer name = BUFFER_EMPTY;
    struct rekey r = {
        .change = change,
        .delivery = {.name = {declaration_consumer_type(d), d->name},
                     .keyed = former->known ? former->own_key : d->own_key,
                     .other_keys = true}};
    enum status status = delivery_name_read(state->db, &r.delivery.name,
                                            former->consumer_id, &name, diag);

    if (name.len > 0)
        r.delivery.name.name = name.data;
    if (status == STATUS_OK)
        status = installation_read(&r.installation, state, diag);
    if (status == STATUS_OK && d->kind == DECLARATION_LISTENER)
        status = delivery_name_load_keyed(state, former->consumer_id,
                                          &r.delivery.keyed, diag);
    for (size_t i = 0; status == STATUS_OK && i < d->nsources; i++)
        status = rekey_source(&r, declaration_source(d, i), diag);
    arena_free(&r.arena);
    installation_free(&r.installation);
    buffer_free(&name);
    return status;
}
