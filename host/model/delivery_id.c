#include "model/delivery_id.h"

#include "model/cause.h"
#include "model/outgoing.h"

#include <stdlib.h>

int64_t delivery_id_since(const struct installation *in)
{
    for (size_t i = 0; in != NULL && i < in->count; i++)
        if (strcmp(in->rows[i].name, DELIVERY_ID_SCOPE) == 0)
            return strtoll(in->rows[i].value, NULL, 10);
    return INT64_MAX;
}

/* One random id in 256 passes the check of a tail, so the metadata must agree.
 * Without a key, the id serves as the key, which a restore changes anyway. */
static bool has_cause(const struct message *m, int64_t since)
{
    struct arena arena = ARENA_EMPTY;
    const bool has = m->position > 0 && m->key.data != NULL &&
                     cause_is_recent_event(&m->id, since) &&
                     outgoing_member(&arena, m->metadata, "causation_id")
                             .data != NULL;

    arena_free(&arena);
    return has;
}

struct uuid delivery_id_of(const struct delivery_of *given,
                           struct buffer *scratch)
{
    struct delivery_of delivery = *given;
    struct message message = *given->message;

    if (has_cause(&message, delivery_id_since(given->installation))) {
        const struct uuid cause = cause_of_event(&message.id);
        const struct uuid space = uuid_v5(&given->installation->id,
                                          uuid_bytes(&cause));

        message.id = uuid_v5(&space, message.key);
        delivery.message = &message;
    }
    return delivery_name_id(&delivery, scratch);
}
