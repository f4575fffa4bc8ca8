-- A seat has at most one guest.
local moontide = require "moontide"
local t = moontide.types

return {
  moontide.aggregate "seat" {
    commands = {
      book = { args = { guest = t.text { max = 100 } }, run = function(seat, args)
        if not args.guest:find "%S" then return moontide.reject("Enter a name.") end
        if seat.taken then return moontide.reject("This seat is already taken.") end
        return moontide.event("seat.Booked", { guest = args.guest })
      end },
      release = function(seat)
        if seat.taken then return moontide.event("seat.Released") end
      end,
    },
    apply = {
      ["seat.Booked"] = function(seat) seat.taken = true end,
      ["seat.Released"] = function(seat) seat.taken = false end,
    },
  },

  moontide.projection "bookings" {
    on = {
      -- With the sequence, a form can release exactly the booking that it showed.
      ["seat.Booked"] = function(_, event) return { guest = event.payload.guest, sequence = event.sequence } end,
      ["seat.Released"] = function() return moontide.delete end,
    },
  },
}
