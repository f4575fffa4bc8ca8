#include "app/ops/read/read_chain.h"

#include "store/topic/models/read_model_switch.h"
#include "store/topic/topic_mark.h"

struct read_chain_end {
    const char *topic;
    int64_t position;
};

const struct declaration *read_chain_writer(const struct script *script,
                                            const char *topic)
{
    const size_t skipped = strlen(TOPIC_READ_MODEL);
    size_t count = 0;
    const struct declaration *list = script_declarations(script, &count);

    if (strncmp(topic, TOPIC_READ_MODEL, skipped) != 0)
        return NULL;
    for (size_t i = 0; i < count; i++)
        if (list[i].kind == DECLARATION_PROJECTION &&
            strcmp(list[i].name, topic + skipped) == 0)
            return &list[i];
    return NULL;
}

/* The scripts have no cycle of projections, so the recursion ends. */
bool read_chain_reaches(const struct script *script,
                        const struct declaration *projection, struct text topic)
{
    for (size_t i = 0; i == 0 || i < projection->nsources; i++) {
        const char *source = declaration_source(projection, i)->source;
        const struct declaration *writer = read_chain_writer(script, source);

        if (text_equal(text_of(source), topic) ||
            (writer != NULL && read_chain_reaches(script, writer, topic)))
            return true;
    }
    return false;
}

/* *end is -1 until the topic's writer has applied the position, and the topic
 * has its earlier read models. */
static enum status find_end(struct read_chain *chain, struct application *app,
                            const struct declaration *writer, const char *topic,
                            int64_t *end, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct read_progress progress;
    struct read_model_switch state = {.filled = false};
    struct high_water_mark mark;
    bool applied = false;
    enum status status;

    for (size_t i = 0; i < chain->nends; i++)
        if (strcmp(chain->ends[i].topic, topic) == 0) {
            *end = chain->ends[i].position;
            return STATUS_OK;
        }
    *end = -1;
    status = read_progress_load(&progress, app, writer, &arena, diag);
    if (status == STATUS_OK)
        status = read_chain_check(chain, &progress, NULL, &applied, diag);
    if (status == STATUS_OK && applied)
        status = read_model_switch_read(app->db, writer->name, &arena, &state,
                                        diag);
    arena_free(&arena);
    if (status == STATUS_OK && state.filled)
        status = topic_mark_read(&app->topics, app->db, topic, &mark, diag);
    if (status != STATUS_OK || !state.filled)
        return status;
    *end = mark.end;
    chain->ends = arena_grow(chain->arena, chain->ends, chain->nends,
                             sizeof(*chain->ends));
    chain->ends[chain->nends++] = (struct read_chain_end){
        arena_string(chain->arena, text_of(topic)), mark.end};
    return STATUS_OK;
}

enum status read_chain_check(struct read_chain *chain,
                             struct read_progress *progress, const char *key,
                             bool *applied, struct diag *diag)
{
    const struct script *script = progress->app->script;
    enum status status = STATUS_OK;

    for (struct read_progress *p = progress; p != NULL; p = p->next)
        if (text_equal(text_of(p->declaration->source), chain->topic))
            return read_progress_check(p, key, chain->position,
                                       chain->past_dead_letters, applied, diag);
    *applied = true;
    for (struct read_progress *p = progress;
         status == STATUS_OK && *applied && chain->position > 0 && p != NULL;
         p = p->next) {
        const char *topic = p->declaration->source;
        const struct declaration *writer = read_chain_writer(script, topic);
        int64_t end = -1;

        if (writer == NULL || !read_chain_reaches(script, writer, chain->topic))
            continue;
        status = find_end(chain, p->app, writer, topic, &end, diag);
        *applied = false;
        if (status == STATUS_OK && end >= 0)
            status = read_progress_check(p, key, end, chain->past_dead_letters,
                                         applied, diag);
    }
    return status;
}
