-- The Lua and SQL examples of the manual, and the means to run them.
--
-- An example is named after its page and heading, as in "sql: Upserts" or "rules/sql: Catching SQL errors". Further
-- examples under the same heading end in " (2)", " (3)" and so on. scripts/lib/guides.py runs the opening of each
-- guide, so those blocks need no case.
local assert = require "luassert"
local folder = require "spec.support.folder"
local kit = require "spec.support.kit"
local lfs = require "lfs"
local moontide = require "moontide"
local process = require "spec.support.process"

local manual = { PRELUDE = 'local moontide = require "moontide"\nlocal t = moontide.types\n' }

--- parse(page, text): the examples of one page, each { name, code, opens }.
function manual.parse(page, text)
  local examples, counts, heading = {}, {}, nil
  local fence, language, lines, in_section
  for line in text:gmatch "([^\n]*)\n?" do
    if not fence then
      fence, language = line:match "^%s*(```+)%s*(%w*)"
      heading, lines = line:match "^#+ (.*)" or heading, {}
      in_section = in_section or line:find "^## " ~= nil
    elseif not line:find("^%s*" .. fence) then
      lines[#lines + 1] = line .. "\n"
    else
      fence = nil
      if language:lower() == "lua" or language:lower() == "sql" then
        local name = ("%s: %s"):format(page, heading)
        counts[name] = (counts[name] or 0) + 1
        if counts[name] > 1 then name = ("%s (%d)"):format(name, counts[name]) end
        examples[#examples + 1] = { name = name, code = table.concat(lines), opens = not in_section }
      end
    end
  end
  return examples
end

--- examples: the code of every example of README.md, CHANGELOG.md and docs/, by name.
manual.examples = {}
manual.openings = {}

local function add_page(path)
  local page = path:match "^docs/[^/]+/(.*)%.md" or path
  for _, example in ipairs(manual.parse(page, process.read_file(folder.source(path)))) do
    assert(manual.examples[example.name] == nil, "two pages have the example " .. example.name)
    manual.examples[example.name] = example.code
    manual.openings[example.name] = path:find "^docs/guide/" and example.opens or nil
  end
end

local function add_folder(path)
  for name in lfs.dir(folder.source(path)) do
    if name:find "%.md$" then add_page(path .. "/" .. name) end
    if not name:find "%." then add_folder(path .. "/" .. name) end
  end
end

add_page "README.md"
add_page "CHANGELOG.md"
add_folder "docs"

--- code(name): the text of an example that another one builds on.
function manual.code(name)
  return manual.examples[name] or error(("the manual has no example %q"):format(name), 2)
end

--- tutorial(name): a handler file as the tutorial first writes it.
function manual.tutorial(name)
  local page = process.read_file(folder.source "docs/start/tutorial.md")
  return (assert(page:match("cat > handlers/" .. name .. "%.lua <<'END'\n(.-\n)END\n"), name))
end

--- script(code): adds the lines that most examples omit.
function manual.script(code)
  return manual.PRELUDE .. code
end

--- everywhere(run): a case that runs on every database.
function manual.everywhere(run)
  return { sqlite = run, postgres = run, mysql = run }
end

-- The context of one case. It closes everything that the case opens.
local Case = {}
Case.__index = Case

function manual.case(database)
  return setmetatable({ database = database, dialect = database.sql_dialect:match "%a+", opened = {} }, Case)
end

function Case:close()
  for i = #self.opened, 1, -1 do self.opened[i]:close() end
end

--- open(scripts[, settings]): a test host with one script or a list of them. `settings.files` are further files.
--- The clock is frozen unless `settings.now` is false.
function Case:open(scripts, settings)
  local options = { database = self.database, log = { level = "info" }, now = "2025-03-01T08:00:00Z" }
  for key, value in pairs(settings or {}) do options[key] = value or nil end
  options.files = options.files or {}
  options.files["moontide.conf.lua"] = options.files["moontide.conf.lua"] or "return {}"
  for i, code in ipairs(type(scripts) == "table" and scripts or { scripts }) do
    options.files[("handlers/example%d.lua"):format(i)] = manual.script(code)
  end
  self.rig = kit.new(options)
  table.insert(self.opened, self.rig)
  self.db = self.rig.app.db
  self:run() -- listeners with start = "now" subscribe
  return self.rig.host
end

--- stop(): closes the host and keeps its database.
function Case:stop()
  self.rig.host:close()
  self.rig.host = nil
end

--- deploy(code): replaces the first script and restarts the host.
function Case:deploy(code)
  self.rig.app:write("handlers/example1.lua", manual.script(code))
  return self.rig:reopen()
end

--- run(): applies all messages, and raises an error if a handler failed.
function Case:run()
  self.rig:run()
  self.rig.host:run()
end

--- give(aggregate, id, type[, payload[, options]]): appends one event and applies it.
function Case:give(aggregate, id, event_type, payload, options)
  self.rig.host:append(aggregate, id, { moontide.event(event_type, payload or {}, options) })
  self:run()
end

--- logged(pattern): asserts that a handler logged this.
function Case:logged(pattern)
  assert.matches(pattern, self.rig:log())
end

--- folder(files): an application for the program itself.
function Case:folder(files)
  local app = folder.new()
  table.insert(self.opened, app)
  for name, text in pairs(files) do app:write(name, text) end
  return app
end

--- succeeds(result): the output of a program that must exit with status 0.
function manual.succeeds(result)
  assert.equal(0, result.code, result.out .. result.err)
  return result.out
end

return manual
