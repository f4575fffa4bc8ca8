#include "script/declare/declare_outbox.h"

static void take_columns(const struct declare_build *b,
                         struct foreign_outbox *outbox)
{
    struct foreign_column *columns = NULL;
    lua_State *L = b->L;
    int required = lua_gettop(L) + 1;

    lua_getfield(L, b->at, "required");
    lua_getfield(L, b->at, "columns");
    lua_pushnil(L);
    while (lua_next(L, required + 1) != 0) {
        struct foreign_column column = {.name = declare_pop_text(b).data};

        lua_pushvalue(L, -1);
        column.role = declare_pop_text(b).data;
        column.required = declare_boolean(b, required, column.role);
        columns = arena_grow(b->set->arena, columns, outbox->ncolumns,
                             sizeof(column));
        columns[outbox->ncolumns++] = column;
    }
    lua_pop(L, 2);
    outbox->columns = columns;
}

static void take_outbox(struct declare_build *b)
{
    struct publishers *publishers = &b->set->publishers;
    struct foreign_outbox outbox = {
        .name = declare_text(b, "name").data,
        .file = declare_text(b, "file").data,
        .line = (int)declare_integer(b, b->at, "line"),
        .schema = declare_text(b, "schema").data,
        .table = declare_text(b, "table").data,
        .statuses.pending = declare_text(b, "status_pending").data,
        .statuses.processing = declare_text(b, "status_processing").data,
        .statuses.published = declare_text(b, "status_published").data,
        .statuses.parked = declare_text(b, "status_parked").data,
        .statuses.declared = declare_boolean(b, b->at, "has_statuses"),
        .sent_as = declare_text(b, "sent_as").data,
        .collection = declare_text(b, "collection").data,
        .broker = declare_text(b, "broker").data,
        .checkpoint = declare_text(b, "checkpoint").data,
    };

    take_columns(b, &outbox);
    lua_getfield(b->L, b->at, "publishes");
    for (int i = 1; i <= (int)lua_objlen(b->L, -1); i++) {
        lua_rawgeti(b->L, -1, i);
        b->at = lua_gettop(b->L);
        outbox.publisher = publishers_find(publishers, declare_text(b, "to"));
        outbox.route = declare_text(b, "route").data;
        outbox.lease = outbox.name;
        if (outbox.route != NULL) {
            lua_pushfstring(b->L, "%s/%s", outbox.name, outbox.route);
            outbox.lease = declare_pop_text(b).data;
        }
        publishers->outboxes = arena_grow(b->set->arena, publishers->outboxes,
                                          publishers->noutboxes,
                                          sizeof(outbox));
        publishers->outboxes[publishers->noutboxes++] = outbox;
        lua_pop(b->L, 1);
    }
    lua_pop(b->L, 1);
}

void declare_outboxes(struct declare_build *b, int publishers)
{
    lua_getfield(b->L, publishers, "outboxes");
    for (int i = 1; i <= (int)lua_objlen(b->L, -1); i++) {
        lua_rawgeti(b->L, -1, i);
        b->at = lua_gettop(b->L);
        take_outbox(b);
        lua_pop(b->L, 1);
    }
    lua_pop(b->L, 1);
}
