package dev.faultline.scenario.fault;

import dev.faultline.fault.Cut;
import dev.faultline.fault.LinkEnd;
import dev.faultline.values.About;

/** The YAML keys of a one-way partition. */
record OneWayKeys(
    @About("The senders whose messages are dropped: nodes, or a target such as leader.")
        LinkEnd from,
    @About("The receivers that these messages do not reach: nodes, or a target such as leader.")
        LinkEnd to) {
  static OneWayKeys of(Cut.OneWay cut) {
    return new OneWayKeys(cut.from(), cut.to());
  }

  Cut.OneWay cut() {
    return new Cut.OneWay(from, to);
  }
}
