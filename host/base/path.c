#include "base/path.h"

#include "base/memory.h"

#include <limits.h>
#include <stdlib.h>
#include <unistd.h>

#define LINKS_MAX 40 /* as in the kernel; this ends a loop of links */

struct walk {
    struct buffer *out; /* the path so far; empty at the root */
    bool resolves;
    int links;
    path_link_fn fn;
    void *arg;
};

static void cut(struct buffer *out, size_t len)
{
    out->len = len;
    out->data[len] = '\0';
}

static void walk_path(struct walk *walk, const char *path);

static void walk_name(struct walk *walk, struct text name)
{
    struct buffer *out = walk->out;
    size_t parent = out->len;
    char target[PATH_MAX], *link;
    ssize_t len;

    if (walk->resolves && text_equal(name, TEXT_LITERAL(".."))) {
        if (parent > 0)
            cut(out, (size_t)(strrchr(out->data, '/') - out->data));
        return;
    }
    buffer_append_char(out, '/');
    buffer_append_text(out, name);
    if (!walk->resolves || walk->links == LINKS_MAX)
        return;
    len = readlink(out->data, target, sizeof(target) - 1);
    if (len < 0)
        return;
    target[len] = '\0';
    walk->links++;
    cut(out, parent);
    link = mem_copy_text(name.data, name.len);
    if (walk->fn != NULL)
        walk->fn(walk->arg, parent > 0 ? out->data : "/", link);
    mem_free(link);
    walk_path(walk, target);
}

static void walk_path(struct walk *walk, const char *path)
{
    if (*path == '/')
        cut(walk->out, 0);
    while (path += strspn(path, "/"), *path != '\0') {
        struct text name = {path, strcspn(path, "/")};

        if (!text_equal(name, TEXT_LITERAL(".")))
            walk_name(walk, name);
        path += name.len;
    }
}

static void walk_from_root(struct walk *walk, const char *path)
{
    buffer_reserve(walk->out, 1);
    cut(walk->out, 0);
    if (*path != '/') {
        char *here = walk->resolves ? getcwd(NULL, 0) : get_current_dir_name();

        if (here == NULL) { /* the working folder was deleted */
            buffer_append_string(walk->out, path);
            return;
        }
        walk_path(walk, here);
        free(here);
    }
    walk_path(walk, path);
    if (walk->out->len == 0)
        buffer_append_char(walk->out, '/');
}

void path_join(const char *folder, const char *path, struct buffer *out)
{
    buffer_clear(out);
    if (*path != '/')
        buffer_printf(out, "%s/", folder);
    buffer_append_string(out, path);
}

void path_logical(const char *path, struct buffer *out)
{
    walk_from_root(&(struct walk){.out = out}, path);
}

bool path_resolve(const char *path, struct buffer *out, path_link_fn fn,
                  void *arg)
{
    struct walk walk = {.out = out, .resolves = true, .fn = fn, .arg = arg};

    walk_from_root(&walk, path);
    return walk.links > 0;
}
