/*
 * Routing, access checks and argument parsing. The input is a path, then lines
 * of NAME=VALUE that serve as headers (capitalized) or as the query, then an
 * empty line and the body of a POST.
 */
#include "base/json.h"
#include "base/memory.h"
#include "front/http/access.h"

#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void fill(struct admin_request *request, char *rest)
{
    char *line;

    request->path = strsep(&rest, "\n");
    while ((line = strsep(&rest, "\n")) != NULL && line[0] != '\0') {
        const char *name = strsep(&line, "=");

        admin_fields_add(name[0] < 'a' ? &request->headers : &request->query,
                         &request->arena, name,
                         text_of(line != NULL ? line : ""));
    }
    buffer_append_text(&request->body, text_of(rest));
    request->method = rest != NULL ? "POST" : "GET";
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct settings settings = {
        .scripts = "handlers",
        .admin = {.token = size % 2 == 0 ? "" : "t", .base_path = ""}};
    struct admin_request *request = mem_alloc(sizeof(*request));
    char *text = mem_copy_text((const char *)data, size);
    struct admin_routes routes;
    struct diag diag;

    admin_routes_build(&routes);
    request->settings = &settings;
    request->routes = &routes;
    fill(request, text);
    admin_routes_find(request);
    if (request->route != NULL) {
        admin_access_check(request);
        if (admin_routes_bind(request, &diag) != STATUS_OK)
            admin_fail(request, &diag);
    }
    if (request->code != 0 &&
        (request->code >= 500 ||
         json_check(buffer_text(&request->response), NULL, &diag) != STATUS_OK))
        abort();
    admin_request_free(request);
    arena_free(&routes.arena);
    mem_free(text);
    return 0;
}
