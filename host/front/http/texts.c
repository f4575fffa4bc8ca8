#include "front/http/texts.h"

#include <string.h>

static struct admin_text *find(struct admin_texts *texts, const char *digest)
{
    for (struct admin_text *t = texts->items; t < texts->items + 2; t++)
        if (t->bundle.len > 0 && strcmp(t->digest, digest) == 0)
            return t;
    return NULL;
}

void admin_texts_put(struct admin_texts *texts, const struct script *script,
                     const char *kept)
{
    struct admin_text *slot = texts->items;

    pthread_mutex_lock(&texts->mutex);
    slot += find(texts, kept) == slot;
    if (find(texts, script_version(script)) == NULL) {
        memcpy(slot->digest, script_version(script), sizeof(slot->digest));
        buffer_clear(&slot->bundle);
        script_bundle(script, &slot->bundle);
    }
    pthread_mutex_unlock(&texts->mutex);
}

bool admin_texts_get(struct admin_texts *texts, const char *digest,
                     struct buffer *out)
{
    const struct admin_text *text;

    pthread_mutex_lock(&texts->mutex);
    text = find(texts, digest);
    if (text != NULL)
        buffer_append_text(out, buffer_text(&text->bundle));
    pthread_mutex_unlock(&texts->mutex);
    return text != NULL;
}

void admin_texts_free(struct admin_texts *texts)
{
    buffer_free(&texts->items[0].bundle);
    buffer_free(&texts->items[1].bundle);
    pthread_mutex_destroy(&texts->mutex);
}
