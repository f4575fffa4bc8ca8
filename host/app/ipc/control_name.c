#include "app/ipc/control_name.h"

#include "base/digest.h"
#include "base/path.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#define PREFIX "moontide:"

/* Marks a name of version 0.2.0, whose address has another format. */
#define OLD_FLAG '!'

/* The rest of sun_path holds a NUL, the prefix and ":NUMBER". */
#define NAME_MAX_LEN 90

void control_name_own(const char *app_dir, struct buffer *names)
{
    struct buffer path = BUFFER_EMPTY;
    struct stat about = {.st_ino = 0};
    char hash[DIGEST_LEN + 1];
    struct digest digest;

    (void)stat(app_dir, &about);
    buffer_printf(names, "%llx-%llx%c", (unsigned long long)about.st_dev,
                  (unsigned long long)about.st_ino, '\0');
    path_logical(app_dir, &path);
    digest_begin(&digest);
    digest_text(&digest, buffer_text(&path));
    digest_end(&digest, hash);
    buffer_printf(names, "%s%c",
                  path.data[0] == '/' && path.len <= NAME_MAX_LEN ? path.data
                                                                  : hash,
                  '\0');
    buffer_free(&path);
}

void control_name_old(const char *real_dir, uid_t user, struct buffer *names)
{
    char hash[DIGEST_LEN + 1];
    struct digest digest;

    digest_begin(&digest);
    digest_integer(&digest, (int64_t)user);
    digest_text(&digest, text_of(real_dir));
    digest_end(&digest, hash);
    buffer_printf(names, "%c%s%c", OLD_FLAG, hash, '\0');
}

/* A socket name of version 0.2.0 depends on the host's user, who is usually the
 * caller or the folder's owner. */
static void find_old(const char *app_dir, struct buffer *names)
{
    char real[PATH_MAX];
    struct stat about;

    if (realpath(app_dir, real) == NULL || stat(real, &about) != 0)
        return;
    control_name_old(real, getuid(), names);
    if (about.st_uid != getuid())
        control_name_old(real, about.st_uid, names);
}

static bool is_same_folder(const char *path, const char *other)
{
    struct stat a, b;

    return stat(path, &a) == 0 && stat(other, &b) == 0 &&
           a.st_dev == b.st_dev && a.st_ino == b.st_ino;
}

void control_name_find(const char *app_dir, struct buffer *names)
{
    FILE *sockets = fopen("/proc/net/unix", "re");
    char *line = NULL;
    size_t size = 0;

    control_name_own(app_dir, names);
    find_old(app_dir, names);
    if (sockets == NULL)
        return;
    while (getline(&line, &size, sockets) > 0) {
        char *path = strstr(line, " @" PREFIX "/"), *number;

        if (path == NULL)
            continue;
        path += strlen(" @" PREFIX);
        number = strrchr(path, ':');
        if (number == NULL || number - path > NAME_MAX_LEN)
            continue;
        *number = '\0';
        if (is_same_folder(path, app_dir))
            buffer_append(names, path, strlen(path) + 1);
    }
    free(line);
    (void)fclose(sockets);
}

socklen_t control_name_address(const char *name, int number,
                               struct sockaddr_un *address)
{
    int len;

    *address = (struct sockaddr_un){.sun_family = AF_UNIX};
    len = snprintf(address->sun_path + 1, sizeof(address->sun_path) - 1,
                   name[0] == OLD_FLAG ? "moontide/%s/%d" : PREFIX "%s:%d",
                   name + (name[0] == OLD_FLAG), number);
    return (socklen_t)(offsetof(struct sockaddr_un, sun_path) + 1 +
                       (size_t)len);
}
