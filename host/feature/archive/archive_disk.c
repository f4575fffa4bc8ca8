#include "feature/archive/archive_disk.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

static const char *temporary_path(const struct archive_work *work)
{
    struct buffer name = BUFFER_EMPTY;
    char id[UUID_TEXT_LEN + 1];
    const char *path;

    uuid_format(&work->record.id, id);
    buffer_printf(&name, "%s.%s.partial", work->record.path, id);
    path = arena_string(work->report->arena, buffer_text(&name));
    buffer_free(&name);
    return path;
}

static enum status failed(const char *verb, const char *path, struct diag *diag)
{
    return diag_set(diag, STATUS_FAILED, "cannot %s %s: %s", verb, path,
                    strerror(errno));
}

static const char *folder_of(const struct archive_work *work, const char *path)
{
    return arena_string(
        work->report->arena,
        (struct text){path, (size_t)(strrchr(path, '/') - path) + 1});
}

enum status archive_disk_check(const struct archive_work *work,
                               struct diag *diag)
{
    const char *path = work->report->path;

    return access(folder_of(work, path), W_OK) == 0
               ? STATUS_OK
               : failed("create", path, diag);
}

enum status archive_disk_create(struct archive_work *work, struct diag *diag)
{
    /* The events may hold personal data. */
    const int fd = open(temporary_path(work),
                        O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600);

    archive_work_close(work);
    if (fd < 0)
        return failed("create", work->record.path, diag);
    /* Without locks, a second run takes over, and this one stops. */
    (void)flock(fd, LOCK_EX | LOCK_NB);
    work->file = (struct archive_file){.stream = fdopen(fd, "w+"),
                                       .path = work->record.path};
    if (work->file.stream != NULL)
        return STATUS_OK;
    (void)failed("create", work->record.path, diag);
    (void)close(fd);
    return STATUS_FAILED;
}

enum status archive_disk_sync(struct archive_work *work, struct diag *diag)
{
    const int fd = fileno(work->file.stream);

    if (fsync(fd) != 0)
        return failed("sync", work->file.path, diag);
    (void)posix_fadvise(fd, 0, 0, POSIX_FADV_DONTNEED);
    return STATUS_OK;
}

enum status archive_disk_publish(struct archive_work *work, struct diag *diag)
{
    const char *from = temporary_path(work), *to = work->record.path;

    if (link(from, to) == 0)
        return unlink(from) == 0 ? STATUS_OK : failed("delete", from, diag);
    /* Some file systems have no links. */
    if ((errno == EPERM || errno == ENOTSUP || errno == ENOSYS) &&
        access(to, F_OK) != 0 && rename(from, to) == 0)
        return STATUS_OK;
    return failed("create", to, diag);
}

enum status archive_disk_sync_folder(struct archive_work *work,
                                     struct diag *diag)
{
    const char *folder = folder_of(work, work->file.path);
    const int fd = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    const enum status status = fd >= 0 && fsync(fd) == 0
                                   ? STATUS_OK
                                   : failed("sync", folder, diag);

    if (fd >= 0)
        (void)close(fd);
    return status;
}

enum status archive_disk_discard(struct archive_work *work, struct diag *diag)
{
    const char *path = temporary_path(work);
    const int fd = open(path, O_RDWR | O_CLOEXEC);
    enum status status = STATUS_OK;

    if (fd < 0)
        return errno == EACCES ? failed("delete", path, diag) : STATUS_OK;
    if (flock(fd, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK)
        status = diag_set(diag, STATUS_BUSY,
                          "another `moontide archive` is writing %s",
                          work->record.path);
    else if (unlink(path) != 0)
        status = failed("delete", path, diag);
    (void)close(fd);
    return status;
}
