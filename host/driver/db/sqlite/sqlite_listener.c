/*
 * Watches the database file and its write-ahead log. A commit writes the log
 * before the commit becomes visible, and no event marks that moment. A signal
 * therefore comes about one fsync too early.
 */
#include "base/memory.h"
#include "driver/db/listener_kind.h"
#include "driver/db/sqlite/sqlite.h"

#include <errno.h>
#include <poll.h>
#include <stdlib.h>
#include <sys/inotify.h>
#include <unistd.h>

#define EVENTS (IN_MODIFY | IN_CLOSE_WRITE | IN_DELETE_SELF | IN_MOVE_SELF)
#define ROOM   4096 /* bytes of inotify events per read */

struct file_listener {
    struct listener base;
    int fd;
    char *path;
    char *log_path;
    char *folder;
    int file; /* watch descriptor */
    int log;  /* watch descriptor; -1: the log does not exist yet */
    int born; /* watches the folder until the log appears; else -1 */
};

static void close_watch(struct listener *listener)
{
    struct file_listener *own = (struct file_listener *)listener;

    if (own->fd >= 0)
        (void)close(own->fd);
    mem_free(own->path);
    mem_free(own->log_path);
    mem_free(own->folder);
    mem_free(own);
}

static enum status no_watch(const char *path, struct diag *diag)
{
    return diag_set(diag, STATUS_UNAVAILABLE, "%s cannot be watched: %s", path,
                    strerror(errno));
}

static void watch_log(struct file_listener *own)
{
    own->log = inotify_add_watch(own->fd, own->log_path, EVENTS);
}

/* Watches the folder only until the log exists, because other files there cause
 * events too. */
static void find_log(struct file_listener *own)
{
    watch_log(own);
    if (own->log < 0 && own->born < 0) {
        own->born = inotify_add_watch(own->fd, own->folder,
                                      IN_CREATE | IN_MOVED_TO);
        watch_log(own); /* the log may have appeared meanwhile */
    }
    if (own->log >= 0 && own->born >= 0) {
        (void)inotify_rm_watch(own->fd, own->born);
        own->born = -1;
    }
}

/* Resolves symbolic links, because the log is next to the real file. */
static enum status find_file(struct file_listener *own, const char *path,
                             struct diag *diag)
{
    struct buffer log_path = BUFFER_EMPTY;
    char *full = realpath(path, NULL);
    size_t folder;

    if (full == NULL)
        return no_watch(path, diag);
    own->path = mem_copy_text(full, strlen(full));
    free(full);
    buffer_printf(&log_path, "%s-wal", own->path);
    own->log_path = log_path.data;
    folder = (size_t)(strrchr(own->path, '/') - own->path);
    own->folder = mem_copy_text(own->path, folder > 0 ? folder : 1);
    own->fd = inotify_init1(IN_NONBLOCK | IN_CLOEXEC);
    if (own->fd < 0)
        return no_watch(own->path, diag);
    own->file = inotify_add_watch(own->fd, own->path, EVENTS);
    if (own->file < 0)
        return no_watch(own->path, diag);
    find_log(own);
    return STATUS_OK;
}

static enum status open_watch(const char *url, struct text channel,
                              struct listener **listener, struct diag *diag)
{
    const char *path = sqlite_file_of(url);
    struct file_listener *own;
    enum status status;

    (void)channel;
    if (path == NULL) /* no other process can write an in-memory database */
        return STATUS_OK;
    own = mem_alloc(sizeof(*own));
    *own = (struct file_listener){
        .base.kind = &sqlite_listener, .fd = -1, .log = -1, .born = -1};
    status = find_file(own, path, diag);
    if (status != STATUS_OK) {
        close_watch(&own->base);
        return status;
    }
    *listener = &own->base;
    return STATUS_OK;
}

static int watched_fd(const struct listener *listener, short *events)
{
    *events = POLLIN;
    return ((const struct file_listener *)listener)->fd;
}

static bool hears(const struct listener *listener)
{
    const struct file_listener *own = (const struct file_listener *)listener;

    return own->log >= 0 || own->born >= 0;
}

/* Handles one event. Returns false if the database file is gone. */
static bool note(struct file_listener *own, const struct inotify_event *event)
{
    bool gone = (event->mask & (IN_IGNORED | IN_DELETE_SELF | IN_MOVE_SELF)) !=
                0;

    if (gone && event->wd == own->log) {
        if ((event->mask & IN_IGNORED) == 0)
            (void)inotify_rm_watch(own->fd, own->log);
        own->log = -1;
    }
    return !gone || event->wd != own->file;
}

static bool note_all(struct file_listener *own, const char *bytes, size_t len)
{
    bool there = true;

    for (size_t at = 0; at + sizeof(struct inotify_event) <= len;) {
        struct inotify_event event;

        memcpy(&event, bytes + at, sizeof(event));
        there &= note(own, &event);
        at += sizeof(event) + event.len;
    }
    return there;
}

static enum status take(struct listener *listener, bool *heard,
                        struct diag *diag)
{
    struct file_listener *own = (struct file_listener *)listener;
    char bytes[ROOM];
    bool there = true;
    ssize_t got;

    while ((got = read(own->fd, bytes, sizeof(bytes))) > 0) {
        *heard = true;
        there &= note_all(own, bytes, (size_t)got);
    }
    if (!there)
        return diag_set(diag, STATUS_LOST,
                        "%s was moved or deleted while it was watched",
                        own->path);
    if (own->log < 0) {
        find_log(own);
        *heard |= own->log >= 0;
    }
    return STATUS_OK;
}

const struct listener_kind sqlite_listener = {
    .open = open_watch,
    .close = close_watch,
    .fd = watched_fd,
    .hears = hears,
    .take = take,
};
