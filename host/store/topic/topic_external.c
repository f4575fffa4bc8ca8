#include "store/topic/topic_external.h"

#include "base/memory.h"
#include "store/topic/topic_parts.h"

static const struct topic_kind external_kind = {.name = TOPIC_TABLE,
                                                .deletes = true};

struct topic *topic_external_new(const char *name,
                                 const struct topic_external *ops, void *self)
{
    size_t size = strlen(name) + 1;
    struct topic *topic = mem_alloc(sizeof(*topic) + size);

    topic->kind = &external_kind;
    topic->name = memcpy(topic + 1, name, size);
    topic->external = ops;
    topic->external_self = self;
    return topic;
}

void topic_external_free(struct topic *topic)
{
    mem_free(topic);
}

void *topic_external_self(const struct topic *topic)
{
    return topic->external_self;
}
