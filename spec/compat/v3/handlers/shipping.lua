-- A saga with an association.
local moontide = require "moontide"

return moontide.saga "shipping" {
  id = moontide.by "order",
  starts = { "order.Placed" },
  associations = { parcel = { value = moontide.by "parcel", events = { "parcel.Scanned" } } },
  on = {
    ["order.Placed"] = function(saga) saga.state.scans = "" end,
    ["order.Packed"] = function(saga, event) saga:associate("parcel", event.payload.parcel) end,
    ["order.Unpacked"] = function(saga, event) saga:dissociate("parcel", event.payload.parcel) end,
    ["parcel.Scanned"] = function(saga, event) saga.state.scans = saga.state.scans .. event.payload.n end,
  },
}
