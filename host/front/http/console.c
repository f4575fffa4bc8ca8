#include "front/http/console.h"

/* Trusted types make the browser refuse to parse any string as markup. */
static const char policy[] =
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; "
    "connect-src 'self'; base-uri 'none'; form-action 'none'; "
    "frame-ancestors 'none'; require-trusted-types-for 'script'";

static void serve(struct admin_request *request)
{
    const struct admin_console_file *file = admin_console_files;
    const char *cached = admin_header(request, "If-None-Match");
    const char *name = strrchr(request->path, '/') + 1;

    if (name[0] == '\0')
        name = "index.html";
    while (file->name != NULL && strcmp(file->name, name) != 0)
        file++;
    if (file->name == NULL) {
        admin_problem(request, 404, "the console has no such file");
        return;
    }
    admin_set_header(request, "Content-Security-Policy", policy);
    admin_set_header(request, "Cache-Control", "no-cache");
    admin_set_header(request, "ETag", file->etag);
    request->content_type = file->type;
    request->code = cached != NULL && strstr(cached, file->etag) != NULL ? 304
                                                                         : 200;
    /* For a 304 response, the library sends only the content's length. */
    buffer_append_text(&request->response, file->content);
}

/* The page's relative URLs need a slash after the base path. */
static void add_slash(struct admin_request *request)
{
    struct buffer location = BUFFER_EMPTY;

    buffer_printf(&location, "%s/", request->settings->admin.base_path);
    admin_set_header(request, "Location", location.data);
    admin_problem(request, 308, "the console is at %s", location.data);
    buffer_free(&location);
}

const struct admin_route admin_console_routes[] = {
    {.method = "GET", .path = "", .is_static = true, .prepare = add_slash},
    {.method = "GET", .path = "/", .is_static = true, .prepare = serve},
    {.method = "GET",
     .path = "/console/{file}",
     .is_static = true,
     .prepare = serve},
    {.path = NULL},
};
