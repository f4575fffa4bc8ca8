-- The simulator replaces this module; see spec/proof/simulator/crash.h.
error "this module needs the simulator"
