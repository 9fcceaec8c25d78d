package dev.faultline.scenario.form;

import dev.faultline.network.BurstLoss;
import dev.faultline.values.About;
import dev.faultline.values.Share;
import java.time.Duration;

/** The YAML keys of burst loss: each link alternates between a good and a bad state. */
record BurstSection(
    @About("Mean length of a good stretch.") Duration good,
    @About("Mean length of a bad stretch.") Duration bad,
    @About("Share of messages lost in a bad stretch.") Share loss) {
  static BurstSection of(BurstLoss burst) {
    return new BurstSection(burst.good(), burst.bad(), burst.loss());
  }

  BurstLoss burst() {
    return new BurstLoss(good, bad, loss);
  }
}
