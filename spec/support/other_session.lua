-- Another database session, in a separate program, that keeps its locks.
local process = require "spec.support.process"

--- other_session(database, command, sql, quit): starts the client `command`, runs the statements and waits for them.
--- The result has release() and commit(), which end the transaction and the client, send(sql), and said(), which
--- returns the client's output. `quit` is the client's exit command.
return function(database, command, sql, quit)
  database.holds = (database.holds or 0) + 1
  local output = ("%s/hold-%d"):format(database.folder.root, database.holds)
  local pipe = assert(io.popen(("%s >%s 2>&1"):format(command, process.quote(output)), "w"))
  assert(pipe:write(sql, "\nSELECT 'it is held';\n"))
  pipe:flush()
  local held = {}

  function held.said() return process.read_file(output) or "" end

  function held.send(statements) pipe:write(statements, "\n") end

  --- start(sql): like send, but the statements begin at once.
  function held.start(statements)
    held.send(statements)
    pipe:flush()
  end

  -- Programs started later inherit the pipe, so closing it is not enough to end the client.
  local function finish(word)
    if pipe == nil then return end
    pipe:write(word, ";\n", quit, "\n")
    pipe:close()
    pipe = nil
  end

  function held.release() finish "ROLLBACK" end
  function held.commit() finish "COMMIT" end
  database.folder:on_close(held.release)
  process.wait_until(function() return held.said():find("it is held", 1, true) end, 15,
    function() return "the lock of another session: " .. held.said() end)
  return held
end
