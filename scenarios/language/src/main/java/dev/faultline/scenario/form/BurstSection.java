package dev.faultline.scenario.form;

import dev.faultline.network.BurstLoss;
import dev.faultline.values.About;
import dev.faultline.values.Share;
import java.time.Duration;

/** The YAML keys of burst loss: each link alternates between a good and a bad state. */
record BurstSection(
    @About("The mean length of a period between loss bursts.") Duration good,
    @About("The mean length of a loss burst.") Duration bad,
    @About("Share of messages lost during a burst.") Share loss) {
  static BurstSection of(BurstLoss burst) {
    return new BurstSection(burst.good(), burst.bad(), burst.loss());
  }

  BurstLoss burst() {
    return new BurstLoss(good, bad, loss);
  }
}
