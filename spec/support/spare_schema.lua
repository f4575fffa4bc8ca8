-- Hands one emptied schema from spec to spec, because creating and dropping it is most of a server's work. The host
-- finds its tables without rows, as after a migration tool has created them. An altered schema is dropped.
--
-- It ends the server's other sessions, so it needs a private server: scripts/test sets SPEC_REUSES_SCHEMA, except for
-- the files in scripts/test.d/fresh-schema.txt and in the steps fresh-postgres and fresh-mysql.
local folder = require "spec.support.folder"

local spare_schema = {}

--- new(server): returns take(owner), which gives the name of the schema until the folder `owner` closes, or nil if the
--- spec must create its own. `server` has these functions of a schema's name:
---   create, drop, url
---   objects: the statements that drop each of its tables, views and routines
---   run(name, statements), empty: deletes all rows and resets the sequences
---   definition: a text that changes with any DDL
---   disconnect: ends the sessions that use it
function spare_schema.new(server)
  local name, definition, own, open = nil, nil, nil, 0

  local function create(owner)
    name = "spare_" .. owner.root:match "(%w+)$":lower()
    server.create(name)
    local scratch = folder.new()
    local made = scratch:moontide("schema", "upgrade", "--database", server.url(name))
    scratch:close()
    assert(made.code == 0, made.err)
    definition, own = server.definition(name), {}
    for _, statement in ipairs(server.objects(name)) do own[statement] = true end
  end

  local function is_restored()
    server.disconnect(name)
    local added = {}
    for _, statement in ipairs(server.objects(name)) do
      if not own[statement] then added[#added + 1] = statement end
    end
    if #added > 0 then server.run(name, table.concat(added, ";")) end
    return server.definition(name) == definition
  end

  local function drop()
    if name then server.drop(name) end
    name = nil
  end

  if not os.getenv "SPEC_REUSES_SCHEMA" then return function() end end
  require("busted").subscribe({ "exit" }, function() drop() return nil, true end)
  return function(owner)
    open = open + 1
    owner:on_close(function() open = open - 1 end)
    if open > 1 then return nil end
    if name and select(2, pcall(is_restored)) ~= true then drop() end
    if not name then create(owner) end
    server.empty(name)
    return name
  end
end

return spare_schema
