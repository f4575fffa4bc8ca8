#include "run/supervisor/watch.h"

#include "base/arena.h"
#include "base/memory.h"
#include "base/path.h"

#include <errno.h>
#include <string.h>
#include <sys/inotify.h>
#include <sys/stat.h>
#include <unistd.h>

#define EVENTS                                                                 \
    (IN_CLOSE_WRITE | IN_MOVED_TO | IN_MOVED_FROM | IN_CREATE | IN_DELETE |    \
     IN_DELETE_SELF | IN_MOVE_SELF | IN_ONLYDIR)

struct watched {
    int id; /* inotify watch descriptor */
    struct watch_target target;
};

struct watch {
    struct watch_options options;
    int fd;
    uv_poll_t poll;
    uv_timer_t timer;
    int handles;           /* number of libuv handles still open */
    struct arena arena;    /* holds the items */
    struct watched *items; /* several may have the same id */
    size_t count;
};

static void notify(uv_timer_t *timer)
{
    struct watch *watch = timer->data;

    watch->options.changed(watch->options.arg);
}

static void note_change(struct watch *watch)
{
    (void)uv_timer_start(&watch->timer, notify, watch->options.settle_ms, 0);
}

/* Whether the event is the creation of a regular file. Such a file is reported
 * when it is closed. A new folder or link is reported at once. */
static bool is_being_written(const struct watch_target *target,
                             const struct inotify_event *event)
{
    struct buffer path = BUFFER_EMPTY;
    struct stat about;
    bool written;

    if ((event->mask & (IN_CREATE | IN_ISDIR)) != IN_CREATE)
        return false;
    path_join(target->folder, event->name, &path);
    written = lstat(path.data, &about) != 0 ||
              (S_ISREG(about.st_mode) && about.st_nlink == 1);
    buffer_free(&path);
    return written;
}

static bool is_change(const struct watch *watch,
                      const struct watch_target *target,
                      const struct inotify_event *event)
{
    const char *name = event->len > 0 ? event->name : "";

    return (target->name != NULL
                ? strcmp(target->name, name) == 0
                : watch->options.wanted(watch->options.arg, target->folder,
                                        name)) &&
           !is_being_written(target, event);
}

static void take_event(struct watch *watch, const struct inotify_event *event)
{
    bool changed = (event->mask & IN_Q_OVERFLOW) != 0;

    if ((event->mask & IN_IGNORED) != 0)
        return;
    for (size_t i = 0; i < watch->count && !changed; i++)
        changed = watch->items[i].id == event->wd &&
                  is_change(watch, &watch->items[i].target, event);
    if (!changed)
        return;
    note_change(watch);
    if ((event->mask & IN_ISDIR) != 0 &&
        (event->mask & (IN_CREATE | IN_MOVED_TO)) != 0)
        watch->options.folder_added(watch->options.arg);
}

static void on_events(uv_poll_t *poll, int status, int events)
{
    struct watch *watch = poll->data;
    _Alignas(struct inotify_event) char bytes[8192];
    ssize_t n;

    (void)events;
    while (status == 0 && (n = read(watch->fd, bytes, sizeof(bytes))) > 0) {
        for (const char *at = bytes; at < bytes + n;) {
            const struct inotify_event *event = (const void *)at;

            take_event(watch, event);
            at += sizeof(*event) + event->len;
        }
    }
}

bool watch_is_settling(struct watch *watch)
{
    on_events(&watch->poll, 0, UV_READABLE);
    return uv_is_active((uv_handle_t *)&watch->timer) != 0;
}

void watch_forget(struct watch *watch)
{
    if (watch_is_settling(watch))
        (void)uv_timer_stop(&watch->timer);
}

enum status watch_open(const struct watch_options *options,
                       struct watch **watch_out, struct diag *diag)
{
    struct watch *watch;
    int fd = inotify_init1(IN_NONBLOCK | IN_CLOEXEC);
    int failure;

    if (fd < 0)
        return diag_set(diag, STATUS_FAILED, "cannot watch folders: %s",
                        strerror(errno));
    watch = mem_alloc(sizeof(*watch));
    watch->options = *options;
    watch->fd = fd;
    (void)uv_timer_init(options->loop, &watch->timer);
    failure = uv_poll_init(options->loop, &watch->poll, fd);
    watch->timer.data = watch->poll.data = watch;
    watch->handles = failure == 0 ? 2 : 1;
    if (failure == 0)
        failure = uv_poll_start(&watch->poll, UV_READABLE, on_events);
    if (failure != 0) {
        watch_close(watch);
        return diag_set(diag, STATUS_FAILED, "cannot watch folders: %s",
                        uv_strerror(failure));
    }
    *watch_out = watch;
    return STATUS_OK;
}

static bool has_id(const struct watched *items, size_t count, int id)
{
    for (size_t i = 0; i < count; i++)
        if (items[i].id == id)
            return true;
    return false;
}

enum status watch_targets(struct watch *watch,
                          const struct watch_target *targets, size_t count,
                          struct diag *diag)
{
    struct arena arena = {.used = 0};
    struct watched *items = arena_alloc(&arena, (count + 1) * sizeof(*items));
    enum status status = STATUS_OK;
    size_t added = 0;

    for (const struct watch_target *t = targets; t < targets + count; t++) {
        int id = inotify_add_watch(watch->fd, t->folder, EVENTS);

        if (id >= 0)
            items[added++] = (struct watched){
                id,
                {arena_string(&arena, text_of(t->folder)),
                 t->name != NULL ? arena_string(&arena, text_of(t->name))
                                 : NULL}};
        else if (errno != ENOENT && errno != ENOTDIR && status == STATUS_OK)
            status = diag_set(
                diag, STATUS_FAILED, "cannot watch %s: %s", t->folder,
                errno == ENOSPC
                    ? "the limit fs.inotify.max_user_watches is reached"
                    : strerror(errno));
    }
    for (size_t i = 0; i < watch->count; i++)
        if (!has_id(items, added, watch->items[i].id))
            (void)inotify_rm_watch(watch->fd, watch->items[i].id);
    arena_free(&watch->arena);
    watch->arena = arena;
    watch->items = items;
    watch->count = added;
    return status;
}

static void on_closed(uv_handle_t *handle)
{
    struct watch *watch = handle->data;

    if (--watch->handles > 0)
        return;
    close(watch->fd);
    arena_free(&watch->arena);
    mem_free(watch);
}

void watch_close(struct watch *watch)
{
    if (watch == NULL)
        return;
    if (watch->handles > 1)
        uv_close((uv_handle_t *)&watch->poll, on_closed);
    uv_close((uv_handle_t *)&watch->timer, on_closed);
}
