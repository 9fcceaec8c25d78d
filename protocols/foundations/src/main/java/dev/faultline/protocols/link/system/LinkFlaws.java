package dev.faultline.protocols.link.system;

import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.link.LinkConfig;
import dev.faultline.protocols.link.SlidingWindowRules;
import dev.faultline.simulation.Flaw;
import java.time.Duration;

/** The injectable bugs of the protocol {@code link}. */
final class LinkFlaws {
  private LinkFlaws() {}

  static ProtocolSpec addTo(ProtocolSpec spec) {
    spec.flaw(
        new Flaw(
            "W01",
            "The window is one frame larger than the sequence numbers allow.",
            "the window limits of textbooks"),
        () ->
            new SlidingWindowRules() {
              @Override
              public int maxWindow(LinkConfig config) {
                return super.maxWindow(config) + 1;
              }
            });
    spec.flaw(
        new Flaw(
            "W02",
            "Sequence numbers are reused at once on a channel that reorders frames.",
            "the alternating bit protocol of textbooks, which assumes order"),
        () ->
            new SlidingWindowRules() {
              @Override
              public Duration reuseDelay(LinkConfig config) {
                return Duration.ZERO;
              }
            });
    spec.flaw(
        new Flaw(
            "W03",
            "A restarted node reuses its sequence numbers without a new epoch.",
            "RFC 9293, section 3.4.2"),
        () ->
            new SlidingWindowRules() {
              @Override
              public int nextEpoch(int stored) {
                return 1;
              }
            });
    return spec;
  }
}
