-- How sql/embed.py finds and expands statements.
local folder = require "spec.support.folder"

describe("a statement of sql/", function()
  local root

  local function embed(...) return root:exec("python3", folder.source "sql/embed.py", "--root", ".", ...) end

  before_each(function()
    root = folder.new()
    root:write("base/dialect.txt", "@now = NOW()\n@after(a) = {a} >\n  @now\n")
    root:write("child/dialect.txt", "parent = base\ncasts = keep\n@now = CLOCK()\n")
  end)

  after_each(function() root:close() end)

  it("takes the nearest fragments, and keeps quoted text", function()
    root:write("common/statement/one.sql", "SELECT '@now::x', @@mode WHERE @after(?1::text[])")
    assert.equal("SELECT '@now::x', @@mode WHERE ?1 > NOW()", embed("--show", "base", "one").out)
    assert.equal("SELECT '@now::x', @@mode WHERE ?1::text[] > CLOCK()", embed("--show", "child", "one").out)
  end)

  it("is inherited from the parent before common", function()
    root:write("common/statement/one.sql", "SELECT 1")
    root:write("base/statement/one.sql", "SELECT @now")
    assert.equal("SELECT CLOCK()", embed("--show", "child", "one").out)
  end)

  it("must exist for each dialect unless it is marked", function()
    root:write("child/statement/one.sql", "SELECT 1")
    assert.matches("sql/base/statement/one.sql: missing", embed("--check").err, 1, true)
    root:write("child/statement/one.sql", "-- not for: base\nSELECT 1")
    assert.equal(0, embed("--check").code)
  end)

  it("needs a touch or a reason if it locks rows on MariaDB", function()
    root:write("mysql/dialect.txt", "")
    root:write("mysql/touch/unneeded.txt", "")
    root:write("common/statement/one.sql", "SELECT 1 FROM t FOR UPDATE")
    assert.matches("touch/one.sql: missing", embed("--check").err, 1, true)
    root:write("mysql/touch/unneeded.txt", "one: its transaction changes the row\n")
    assert.equal(0, embed("--check").code)
  end)

  it("fails the build with an unknown fragment", function()
    root:write("common/statement/one.sql", "SELECT @nwo")
    local result = embed("--out", "generated")
    assert.equal(1, result.code)
    assert.matches("sql/common/statement/one.sql: .*@nwo", result.err)
  end)
end)
