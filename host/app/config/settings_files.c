#include "app/config/settings_files.h"

#include "script/vm/table_file.h"

void settings_files_add(struct buffer *files, const char *path,
                        struct text content)
{
    buffer_append(files, path, strlen(path) + 1);
    buffer_append(files, &content.len, sizeof(content.len));
    buffer_append_text(files, content);
}

bool settings_files_next(struct text *rest, const char **path,
                         struct text *content)
{
    size_t path_size = rest->len > 0 ? strnlen(rest->data, rest->len) + 1 : 1;
    size_t header = path_size + sizeof(content->len);

    if (rest->len < header)
        return false;
    memcpy(&content->len, rest->data + path_size, sizeof(content->len));
    if (rest->len - header < content->len)
        return false;
    *path = rest->data;
    content->data = rest->data + header;
    rest->data += header + content->len;
    rest->len -= header + content->len;
    return true;
}

enum status settings_files_read(void *files, const char *path,
                                struct buffer *content, struct diag *diag)
{
    struct text rest = buffer_text(files), kept;
    const char *name;
    enum status status;

    while (settings_files_next(&rest, &name, &kept)) {
        if (strcmp(name, path) == 0) {
            buffer_append_text(content, kept);
            return STATUS_OK;
        }
    }
    status = table_file_read(path, content, diag);
    if (status == STATUS_OK)
        settings_files_add(files, path, buffer_text(content));
    return status;
}
