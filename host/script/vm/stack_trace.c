#include "script/vm/stack_trace.h"

#include <stdio.h>
#include <string.h>

#define FRAMES_MAX 20
#define LEVELS_MAX 200 /* finding a level takes time in proportion to it */
#define CUT        "\n..."

void stack_trace_write(lua_State *L, char out[FAILURE_TRACE_SIZE])
{
    char where[LIMITS_TEXT_SIZE];
    lua_Debug frame;
    size_t used = 0;
    int frames = 0;

    out[0] = '\0';
    for (int level = 1; lua_getstack(L, level, &frame) != 0; level++) {
        size_t room = FAILURE_TRACE_SIZE - sizeof(CUT) - used;
        int len = 0;

        if (limits_frame_where(L, &frame, where) &&
            lua_getinfo(L, "n", &frame) != 0) {
            len = snprintf(out + used, room, "%s%s%s%s", used > 0 ? "\n" : "",
                           where, frame.name != NULL ? " in " : "",
                           frame.name != NULL ? frame.name : "");
            frames++;
        }
        if (len < 0 || (size_t)len >= room || frames > FRAMES_MAX ||
            level > LEVELS_MAX) {
            (void)snprintf(out + used, sizeof(CUT), "%s", used > 0 ? CUT : "");
            return;
        }
        used += (size_t)len;
    }
}

void stack_trace_take(struct script_state *state, const char *message,
                      char out[FAILURE_TRACE_SIZE])
{
    bool repeats = state->inner_message[0] != '\0' &&
                   state->inner_trace[0] != '\0' &&
                   strstr(message, state->inner_message) != NULL;

    if (!repeats)
        memcpy(state->inner_trace, state->error_trace, FAILURE_TRACE_SIZE);
    memcpy(out, state->inner_trace, FAILURE_TRACE_SIZE);
    /* The start of a long message is enough to recognize it. */
    (void)snprintf(state->inner_message, sizeof(state->inner_message), "%.*s",
                   (int)sizeof(state->inner_message) - 1, message);
}
