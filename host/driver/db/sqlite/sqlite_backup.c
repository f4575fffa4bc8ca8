/* SQLite backup -- copies the database file while its session holds the write
 * lock. */
#include "driver/db/sqlite/sqlite.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

/* The copy has the same data, so it gets the same permissions. */
static enum status create_like(const char *path, const char *original,
                               struct diag *diag)
{
    struct stat info;
    int fd = -1;

    (void)unlink(path);
    if (stat(original, &info) == 0)
        fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC,
                  info.st_mode & 0666);
    if (fd < 0)
        return diag_set(diag, STATUS_UNAVAILABLE, "%s", strerror(errno));
    /* Only root can keep the owner, and other users own the copy anyway. */
    (void)!fchown(fd, info.st_uid, info.st_gid);
    (void)close(fd);
    return STATUS_OK;
}

/* SQLite does not copy from a connection that is writing. */
static enum status copy(const char *original, const char *path,
                        struct diag *diag)
{
    sqlite3 *from = NULL, *to = NULL;
    int code = sqlite3_open_v2(original, &from, SQLITE_OPEN_READONLY, NULL);

    if (code == SQLITE_OK)
        code = sqlite3_open_v2(path, &to, SQLITE_OPEN_READWRITE, NULL);
    if (code == SQLITE_OK) {
        sqlite3_backup *backup = sqlite3_backup_init(to, "main", from, "main");

        code = backup != NULL ? sqlite3_backup_step(backup, -1)
                              : sqlite3_errcode(to);
        (void)sqlite3_backup_finish(backup);
    }
    (void)sqlite3_close(to);
    (void)sqlite3_close(from);
    return code == SQLITE_DONE
               ? STATUS_OK
               : diag_set(diag, STATUS_UNAVAILABLE, "%s", sqlite3_errstr(code));
}

enum status sqlite_backup(struct db_session *session, const char *suffix,
                          struct buffer *path, struct diag *diag)
{
    struct buffer part = BUFFER_EMPTY;
    enum status status;

    if (session->memory)
        return STATUS_OK;
    buffer_printf(path, "%s%s", session->path, suffix);
    buffer_printf(&part, "%s.part", path->data);
    status = create_like(part.data, session->path, diag);
    if (status == STATUS_OK)
        status = copy(session->path, part.data, diag);
    if (status == STATUS_OK && rename(part.data, path->data) != 0)
        status = diag_set(diag, STATUS_UNAVAILABLE, "%s", strerror(errno));
    if (status != STATUS_OK) {
        (void)unlink(part.data);
        (void)diag_wrap(diag, "cannot write the backup %s", path->data);
    }
    buffer_free(&part);
    return status;
}
