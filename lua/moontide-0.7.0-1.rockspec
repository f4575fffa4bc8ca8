-- Run from the root of a checkout, after `scripts/setup build`:
--   luarocks --lua-version 5.1 make lua/moontide-0.7.0-1.rockspec
rockspec_format = "3.0"
package = "moontide"
version = "0.7.0-1"
source = { url = "git+file://." } -- required, but `luarocks make` does not use it
description = {
  summary = "The testing kit of Moontide, an event processing host",
  detailed = "Runs specs for projections, listeners and sagas with busted under LuaJIT.",
  license = "MIT",
}
supported_platforms = { "linux" }
-- busted is not listed, because it may come from the system's packages.
dependencies = { "lua == 5.1" }
build = {
  type = "command",
  build_command = "(test -f build/release/build.ninja || cmake --preset release)"
    .. " && cmake --build --preset release --target product",
  install_command = 'install -D -m 644 -t "$(LUADIR)/moontide" lua/moontide/*.lua'
    .. ' && cp -R build/release/lib/moontide "$(LIBDIR)/"',
  -- The .busted file of a new application runs `moontide test`.
  install = { bin = { moontide = "build/release/moontide" } },
  copy_directories = {},
}
