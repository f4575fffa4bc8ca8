-- Follows docs/reference/changing-job-payloads.md block by block. In an output, "..." stands for any text.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"

local SCRIPT = "handlers/stops.lua"

local function run(app, command)
  local words = {}
  for word in command:match("moontide ([^|]*)"):gmatch "%S+" do words[#words + 1] = word end
  words[#words + 1] = { stdin = command:match "^echo '(.*)'" }
  local result = app:moontide(unpack(words))
  if command:find "migration.sql" then app.db:execute(result.out) end
  return result.out .. result.err
end

local BLOCKS = {
  lua = function(app, text) app:write(SCRIPT, text) end,
  sql = function(app, text) app.db:execute(text) end,
  diff = function(app, text)
    local old, new = text:match "^%-(.*)\n%+(.*)\n"
    app:write(SCRIPT, (app:read(SCRIPT):gsub(old:gsub("%p", "%%%0"), new)))
  end,
  console = function(app, text)
    for command, lines in text:gmatch "%$ ([^\n]*)([^$]*)" do
      local output = run(app, command)
      if app.db.jdbc then lines, output = lines:lower(), output:lower() end -- its names are in upper case
      for part in lines:gsub(" ?%.%.%. ?", "\n"):gmatch "[^\n]+" do assert.matches(part, output, 1, true) end
    end
  end,
}

dialect.each(function(database)
  it("delivers the outstanding job of the tutorial", function()
    local app = application.new { database = database }
    finally(function() app:close() end)
    for kind, text in process.read_file("docs/reference/changing-job-payloads.md"):gmatch "```(%a+)\n(.-)```" do
      BLOCKS[kind](app, text)
    end
    assert.equal(1, app:count "MOONTIDE_JOBS WHERE listener = 'notify-driver' AND status = 'done' AND attempts = 1")
  end)
end)
