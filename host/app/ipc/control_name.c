#include "app/ipc/control_name.h"

#include "base/digest.h"
#include "base/path.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

#define PREFIX "moontide:"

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
                   PREFIX "%s:%d", name, number);
    return (socklen_t)(offsetof(struct sockaddr_un, sun_path) + 1 +
                       (size_t)len);
}
