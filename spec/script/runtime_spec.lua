-- LuaJIT's collector and compiler must not change what a handler or a spec does.
local application = require "spec.support.application"
local folder = require "spec.support.folder"

local app

after_each(function()
  app:close()
  app = nil
end)

-- Runs `body` as a handler. Returns its result as text, or the reason of its failure.
local function run(config, head, body)
  if app then app:close() end
  app = application.new { config = 'on_error = "dead_letter", retry = { attempts = 1 }, ' .. config,
    handlers = { ["p.lua"] = ([[%s
      local function body() %s end
      return require("moontide").projection "p" {
        on = { ["thing.Happened"] = function(state) state.result = tostring(body()) end } }]]):format(head, body) } }
  app:append { {} }
  app:ok("run", "--until-idle")
  local letter = app:json("dead-letters").messages[1]
  return letter and letter.reason or app:ok("read", "p", "A-1"):match [["result": ?"(.-)"]]
end

for _, jit in ipairs { false, true } do
  describe("limits.memory with jit = " .. tostring(jit), function()
    local config = ('jit = %s, limits = { memory = "16MiB", time = "60s" }'):format(jit)
    local KEEP = 'local kept = {} for i = 1, 7000 do kept[i] = ("p"):rep(1000) .. i end'

    it("does not count garbage", function()
      assert.equal("7000", run(config, KEEP, [[
        local text = ""
        for i = 1, 3000 do text = text .. "item;" .. i .. ";1.00\n" end
        for i = 1, 2e5 do text = { i } end
        for i = 1, 20 do
          local rows = {}
          for n = 1, 3000 do rows[n] = ("r"):rep(1000) .. n end
          rows = nil
          text = table.new(7e5, 0)
          text = nil
        end
        return #kept]]))
    end)

    it("fails a handler whose live data exceeds it, even if the handler catches the error", function()
      assert.matches("^memory: .*16MiB", run(config, KEEP, [[
        pcall(function() for i = 1, 11000 do kept[#kept + 1] = ("q"):rep(1000) .. i end end)]]))
    end)
  end)
end

describe("compiled code", function()
  -- Debian 12's LuaJIT gets each of these wrong with its default settings.
  local CASES = [[
    local function cleared()
      local rows, sum = {}, 0
      for i = 1, 1000 do rows[i] = { i } end
      for i = 1, #rows do
        local row = rows[i]
        local cents = row[1]
        table.clear(row)
        sum = sum + cents
      end
      return sum
    end
    local function aliased()
      local list, sum = {}, 0
      local same = ({ list })[1]
      for i = 1, 1000 do
        same[i] = i
        sum = sum + #list
      end
      return sum
    end
    local function nested()
      local lines, count = { 1, 2, 3, 4, 5 }, 0
      local orders = { a = lines, b = lines, c = lines, d = lines, e = lines }
      local function pause(...) for _ = 1, 100 do end end
      for _ = 1, 1e5 do
        pause()
        for _, order in pairs(orders) do
          for _ in pairs(order) do end
          count = count + 1
        end
      end
      return count
    end
    local function extremes()
      local numbers = 0
      for i = 1, 300 do
        local nan = 0 / 0
        local a, b = math.min(i + 0.5, nan), math.max(nan, i + 0.5)
        numbers = numbers + (a == a and 1000 or 0) + (b == b and 1 or 0)
      end
      return numbers .. math.min(3, "2", 7) .. math.max(1, 9, 4)
    end]]
  local ALL = 'return table.concat({ cleared(), aliased(), nested(), extremes() }, " ")'

  it("gives the interpreter's results, whatever libraries are granted", function()
    local expected = run('limits = { time = "60s" }', CASES, ALL)
    assert.matches("^500500 500500 500000 %d+29$", expected)
    for _, grants in ipairs { "", '"jit"' } do
      assert.equal(expected, run(('jit = true, grants = { %s }, limits = { time = "60s" }'):format(grants), CASES, ALL))
    end
  end)

  -- Each of these programs prints the results of the cases.
  local PRINT = ([[require "table.clear"
    %s
    local function all() %s end
    print("results: " .. all())]]):format(CASES, ALL)
  local RIGHT = "results: 500500 500500 500000 %d+29\n"

  it("changes no result of a spec", function()
    app = application.new()
    app:write("spec/cases_spec.lua", ('it("computes", function() %s end)'):format(PRINT))
    assert.matches(RIGHT, app:ok "test")
  end)

  it("changes no result of `moontide lua`", function()
    app = application.new()
    assert.matches(RIGHT, app:ok("lua", app:write("cases.lua", PRINT)))
  end)

  it("changes no result once the testing kit is loaded, even if the compiler was on", function()
    app = application.new()
    assert.matches(RIGHT, app:ok("lua", app:write("cases.lua", 'jit.on() require "moontide.testing"\n' .. PRINT)))
  end)

  it("changes no result under plain busted, which starts with the compiler on #wide", function()
    app = application.new()
    app:write("spec/cases_spec.lua", ([[assert(jit.status(), "busted has started with the compiler off")
      require "moontide.testing"
      it("computes", function() %s end)
      it("interprets", function() assert.is_false((jit.status())) end)]]):format(PRINT))
    local lua, modules = folder.source "lua", folder.program:gsub("[^/]*$", "lib", 1)
    -- A module that was built with ASan loads only if the sanitizer's library comes first.
    local sanitizer = app:exec("ldd", modules .. "/moontide/core.so").out:match "=> (%S*libasan%S*)"
    local result = app:exec("busted", "--lua=luajit", { env = {
      LUA_PATH = ("%s/?.lua;%s/?/init.lua;;"):format(lua, lua), LUA_CPATH = modules .. "/?.so;;",
      LD_PRELOAD = sanitizer, ASAN_OPTIONS = "detect_leaks=0" } })
    assert.matches("2 successes / 0 failures / 0 errors", result.out .. result.err)
    assert.matches(RIGHT, result.out)
  end)

  it("does not keep `moontide test` from selecting specs by hundreds of filters", function()
    app = application.new()
    app:write("spec/many_spec.lua", [[
      describe("outer", function()
        describe("inner", function()
          for i = 1, 450 do it("case " .. i, function() end) end
        end)
      end)]])
    local words = { "test", "-o", "TAP", "--exclude-tags=slow" }
    for i = 151, 450 do words[#words + 1] = ("--filter=^outer inner case %d$"):format(i) end
    assert.matches("\n1%.%.300\n", app:ok(unpack(words)))
  end)
end)
