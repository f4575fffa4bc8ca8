-- The temporary databases of specs. `moontide test` loads this module first, so all spec files share it.
local M = {}

---@type table<string, fun(url: string)>
local drops = {}
---@type table<table, string>
local users = setmetatable({}, { __mode = "k" })

---@param url string
---@param drop fun(url: string)
function M.add(url, drop) drops[url] = drop end

--- Records a host that must be closed before `drop_all` drops its database.
---@param url string
---@param core table
function M.use(url, core) users[core] = url end

--- Drops the database if it is temporary.
---@param url string
function M.drop(url)
  local drop = drops[url]
  drops[url] = nil
  if drop then drop(url) end
end

--- Drops the databases whose hosts failed to open or were never closed.
function M.drop_all()
  for core, url in pairs(users) do
    if drops[url] then core:close() end
  end
  for url in pairs(drops) do
    local good, problem = pcall(M.drop, url)
    if not good then io.stderr:write("warning: cannot drop a temporary database: ", tostring(problem), "\n") end
  end
end

return M
