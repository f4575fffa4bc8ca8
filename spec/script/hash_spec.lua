-- UUIDs, hashes and base64, against the examples of their RFCs.
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"
local moontide = require "moontide"

local base64 = moontide.base64

dialect.only("sqlite", function(database)
  it("computes SHA-256 and HMAC in each format", function()
    assert.equal("ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad", moontide.sha256 "abc")
    assert.equal("47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU=", moontide.sha256("", "base64"))
    assert.equal("47DEQpj8HBSa-_TImW-5JCeuQeRkm5NMpJWZG3hSuFU", moontide.sha256("", "base64url"))
    assert.equal(moontide.sha256("a\0b", "base64"), base64.encode(moontide.sha256("a\0b", "raw")))
    assert.equal("5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843",
      moontide.hmac("Jefe", "what do ya want for nothing?"))
    assert.equal("60e431591ee0b67f0d8a26aacbf5b77f8e0bc6213728c5140546040f0ee37f54",
      moontide.hmac(("\170"):rep(131), "Test Using Larger Than Block-Size Key - Hash Key First"))
    assert.error_matches(function() moontide.sha256(1) end, "string expected")
    assert.error_matches(function() moontide.hmac("k", "text", "sha1") end, "invalid option")
  end)

  it("decodes what it encodes, and refuses other text", function()
    assert.same({ "", "Zm8=", "Zm9vYmFy" }, { base64.encode "", base64.encode "fo", base64.encode "foobar" })
    local bytes = ""
    for byte = 255, 0, -1 do
      bytes = bytes .. string.char(byte)
      assert.same({ bytes, bytes }, { base64.decode(base64.encode(bytes)), base64.decode(base64.encode(bytes, "url")) })
    end
    assert.equal("foobar", base64.decode "Zm9v\r\nYmFy\n")
    for _, text in ipairs { "Z", "Zm9v!", "Zg==Zg==", "Zm\0009v", "Zm9\255", "+-AA" } do
      assert.error_matches(function() base64.decode(text) end, "not base64")
    end
  end)

  it("derives UUIDs in a handler, by default as `moontide emit` derives them from text ids", function()
    assert.equal("2ed6657d-e927-568b-95e1-2665a8aea6a2", moontide.uuid("www.example.com", "dns"))
    assert.error_matches(function() moontide.uuid("a", "b") end, "a namespace must be a UUID")
    local rig = kit.start(database, [[return moontide.projection "p" { source = "event-capture",
      on = { e = function(state, event) state.total = moontide.uuid "order-1" == event.id end } }]])
    finally(function() rig:close() end)
    rig.app:ok("emit", { stdin = '{"id": "order-1", "type": "e", "key": "k", "payload": {}}' })
    rig:run()
    assert.same({ k = true }, rig:totals "p")
  end)
end)
