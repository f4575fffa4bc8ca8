/* Reads any bytes as an archive. The events before the first error must survive
 * being written and read again, and a changed byte must then be noticed. */
#include "feature/archive/archive_file.h"

#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void require(bool condition)
{
    if (!condition)
        abort();
}

/* Copies the readable events to a new archive in *copy. Returns whether the
 * whole input was valid. */
static bool rewrite(char *bytes, size_t size, char **copy, size_t *copied)
{
    struct archive_file in = {.stream = fmemopen(bytes, size, "r"),
                              .path = "a"};
    struct archive_file out = {.stream = open_memstream(copy, copied),
                               .path = "b"};
    struct message event;
    struct diag diag;
    bool stays, more = true;
    enum status status = archive_file_read_header(&in, &diag);

    out.header = in.header;
    require(archive_file_write_header(&out, &diag) == STATUS_OK);
    while (status == STATUS_OK && more) {
        status = archive_file_read(&in, &event, &stays, &more, &diag);
        if (status == STATUS_OK && more)
            require(archive_file_write(&out, &event, stays, &diag) ==
                    STATUS_OK);
    }
    require(status == STATUS_OK || status == STATUS_REFUSED);
    require(archive_file_write_trailer(&out, &diag) == STATUS_OK);
    (void)fclose(in.stream);
    (void)fclose(out.stream);
    archive_file_free(&in);
    archive_file_free(&out);
    return status == STATUS_OK;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *copies[3];
    size_t sizes[3];

    if (size == 0)
        return 0;
    (void)rewrite((char *)data, size, &copies[0], &sizes[0]);
    require(rewrite(copies[0], sizes[0], &copies[1], &sizes[1]));
    require(sizes[1] > 0 && sizes[0] == sizes[1] &&
            memcmp(copies[0], copies[1], sizes[0]) == 0);
    copies[1][(size * 31 + data[size - 1]) % sizes[1]] ^= 1;
    require(!rewrite(copies[1], sizes[1], &copies[2], &sizes[2]));
    for (size_t i = 0; i < 3; i++)
        free(copies[i]);
    return 0;
}
