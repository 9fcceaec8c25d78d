package com.example.orders;

import dev.faultline.junit.SimulationTest;

/** Each seed that does not end as expected fails, with the command that replays it. */
class OrdersTest {
  private static final String SCENARIO = "scenarios/orders.yaml";
  private static final String BUG = "system.config.properties.bug=";
  private static final String FAILS = "expect={violation: program/final-check}";

  @SimulationTest(scenario = SCENARIO, seeds = 3)
  void chargesEachOrderOnce() {}

  @SimulationTest(scenario = SCENARIO, seeds = 1, set = {BUG + "new-key", FAILS})
  void chargesTwiceWithANewKeyForEachAttempt() {}

  @SimulationTest(scenario = SCENARIO, seeds = 1, set = {BUG + "dual-write", FAILS})
  void losesAChargeWithoutOneTransaction() {}

  @SimulationTest(scenario = SCENARIO, seeds = 1, set = {BUG + "lost-update", FAILS})
  void missesAReservationWithoutALock() {}
}
