-- The temporary databases of specs. `moontide test` loads this module first, so all spec files share it.
--
-- Creating the host's tables is most of a spec's time on a server, so `moontide test` empties a database and passes it
-- on. It does so only if a single host has used it, and no other program can have.
local core = require "moontide.core"

local M = {}

---@class moontide.testing.Server
---@field run table see host/driver/db/scratch_run.h
---@field spare moontide.testing.Database[] the databases that wait for the next spec
---@field count integer the number of its databases

---@class moontide.testing.Database
---@field url string
---@field drop fun(url: string)
---@field server? moontide.testing.Server
---@field handle? table see host/front/kit/test_database.h
---@field opened? boolean whether a host has opened it, or tried to
---@field shared? boolean whether another host or program may have used it

---@type table<string, moontide.testing.Database> by URL, except for the spare ones
local databases = {}
---@type table<string, moontide.testing.Server>
local servers = {}
---@type table<table, string>
local users = setmetatable({}, { __mode = "k" })
-- The process of a runner owns its databases. Those of any other script outlive it.
local reuses, owns = false, package.loaded["busted.core"] ~= nil

---@param url string
---@param drop fun(url: string)
function M.add(url, drop) databases[url] = { url = url, drop = drop } end

---@param database moontide.testing.Database
local function share(database)
  if database.shared or not database.handle then return end
  database.shared = true
  database.handle:share()
end

-- A migration tool expects a database without tables, and any program may keep using one. The program must
-- start even if the server is down.
local function share_all()
  for _, database in pairs(databases) do pcall(share, database) end
  for _, server in pairs(servers) do pcall(server.run.hide, server.run) end
end

--- Declares that the databases end with this process. With `reuse`, call it before the specs load, and `drop_all` after
--- them.
---@param reuse boolean
function M.begin(reuse)
  reuses, owns = reuse and (os.getenv "DATABASE_URL" or ""):find "^%w+://" ~= nil, true
  if not reuses then return end
  for library, name in pairs { [os] = "execute", [io] = "popen" } do
    local start = library[name]
    library[name] = function(...)
      share_all()
      return start(...)
    end
  end
end

---@param url string
---@param server moontide.testing.Server
---@return moontide.testing.Database
local function create_on(url, server)
  local handle, made = server.run:create()
  server.count = server.count + 1
  return {
    url = made, server = server, handle = handle,
    drop = function()
      handle:drop()
      server.count = server.count - 1
      if reuses or server.count > 0 then return end
      server.run:close()
      servers[url] = nil
    end,
  }
end

--- Returns the URL of a database without rows on the server `url`, or nil for a file.
---@param url string
---@return string?
function M.create(url)
  local run = owns and not servers[url] and core.scratch_run(url)
  if run then servers[url] = { run = run, spare = {}, count = 0 } end
  local server = servers[url]
  if not server then
    local made = core.scratch(url)
    if made ~= url then M.add(made, core.drop_scratch) end
    return made ~= url and made or nil
  end
  local database = table.remove(server.spare)
  if database and not database.handle:reset() then
    database.drop(database.url)
    database = nil
  end
  database = database or create_on(url, server)
  databases[database.url] = database
  return database.url
end

--- Hides the application's newest tables from the database `url`.
---@param url string
function M.hide(url)
  local database = databases[url]
  if database and database.server then database.server.run:hide() end
end

--- Opens a host with `open`, which takes the handle of the database or nil.
---@param url string
---@param open fun(handle?: table): table
---@return table host
function M.open(url, open)
  for _, server in pairs(servers) do
    for i, spare in ipairs(server.spare) do
      if spare.url == url then table.remove(server.spare, i).drop(url) end -- its host has closed it
    end
  end
  local database = databases[url] or {}
  if database.opened then share(database) end
  database.opened = true
  M.hide(url)
  local host = open(not database.shared and database.handle or nil)
  users[host] = url
  return host
end

--- Discards the database of a closed host, if it is temporary.
---@param host table
function M.release(host)
  local database = databases[users[host]]
  users[host] = nil
  if not database then return end
  databases[database.url] = nil
  if not reuses or not database.server or database.shared then return database.drop(database.url) end
  database.opened = nil
  table.insert(database.server.spare, database)
end

--- Drops the spare databases, and those whose hosts failed to open or were never closed.
function M.drop_all()
  for host, url in pairs(users) do
    if databases[url] then host:close() end
  end
  for _, server in pairs(servers) do
    for _, database in ipairs(server.spare) do databases[database.url] = database end
  end
  for url, database in pairs(databases) do
    local good, problem = pcall(database.drop, url)
    if not good then io.stderr:write("warning: cannot drop a temporary database: ", tostring(problem), "\n") end
  end
  for _, server in pairs(servers) do server.run:close() end
  databases, servers = {}, {}
end

return M
