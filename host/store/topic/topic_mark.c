#include "store/topic/topic_mark.h"

#include "store/topic/topic_external.h"
#include "store/topic/topic_parts.h"

static enum status read_external(const struct topics *topics, const char *name,
                                 bool waits, struct high_water_mark *mark,
                                 struct diag *diag)
{
    const struct topic *topic = topics_find(topics, name);

    return topic->external->mark(topic->external_self, waits, mark, diag);
}

enum status topic_mark_read(const struct topics *topics, struct db *db,
                            const char *topic, struct high_water_mark *mark,
                            struct diag *diag)
{
    if (topic_table_source(topic) != NULL)
        return read_external(topics, topic, false, mark, diag);
    return high_water_mark_read(db, topic, mark, diag);
}

enum status topic_mark_poll(const struct topics *topics, struct db *db,
                            const char *topic, int64_t *upto, struct diag *diag)
{
    struct high_water_mark mark;
    enum status status;

    if (topic_table_source(topic) == NULL)
        return high_water_mark_poll(db, topic, upto, diag);
    status = read_external(topics, topic, true, &mark, diag);
    if (status == STATUS_OK)
        *upto = mark.mark;
    return status;
}
