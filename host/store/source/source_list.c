/* The sources of an application, by topic name. */
#include "base/memory.h"
#include "store/source/source_parts.h"
#include "store/topic/topic_external.h"

struct source_list {
    struct source_env env;
    struct source *first;
};

static const struct topic_external source_ops = {
    .mark = source_mark,
    .read = source_page_read,
    .count = source_page_count,
};

struct source_list *source_list_new(const struct source_env *env)
{
    struct source_list *list = mem_alloc(sizeof(*list));

    list->env = *env;
    return list;
}

void source_list_wait_briefly(struct source_list *list)
{
    list->env.waits_briefly = true;
}

void source_list_free(struct source_list *list)
{
    while (list != NULL && list->first != NULL) {
        struct source *source = list->first;

        list->first = source->next;
        source_close(source);
        topic_external_free(source->topic);
        arena_free(&source->arena);
        mem_free(source);
    }
    mem_free(list);
}

/* A source that is no longer declared keeps its last declaration, because the
 * old version of a projection may still read it. */
static void follow_declaration(struct source *source, const char *name)
{
    const struct source_env *env = source->env;
    const struct source_declaration *declared = env->find(env->arg, name);
    const char *signature = source->declared.text[SOURCE_SIGNATURE];

    if (declared == NULL ||
        (signature != NULL &&
         strcmp(signature, declared->text[SOURCE_SIGNATURE]) == 0))
        return;
    source_close(source);
    arena_reset(&source->arena);
    source->declared = source_declaration_copy(declared, &source->arena);
}

static struct topic *find(void *arg, const char *topic)
{
    struct source_list *list = arg;
    struct source *source = list->first;

    while (source != NULL && strcmp(topic_name(source->topic), topic) != 0)
        source = source->next;
    if (source == NULL) {
        source = mem_alloc(sizeof(*source));
        source->env = &list->env;
        source->topic = topic_external_new(topic, &source_ops, source);
        source->next = list->first;
        list->first = source;
    }
    follow_declaration(source, topic_table_source(topic));
    return source->topic;
}

struct topic_finder source_list_finder(struct source_list *list)
{
    return (struct topic_finder){find, list};
}

struct source *source_of(const struct topic *topic)
{
    return topic_external_self(topic);
}
