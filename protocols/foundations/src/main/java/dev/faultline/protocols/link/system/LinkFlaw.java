package dev.faultline.protocols.link.system;

import dev.faultline.protocols.link.LinkConfig;
import dev.faultline.protocols.link.LinkRules;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.KnownFlaw;
import java.time.Duration;

/** The injectable bugs of the protocol {@code link}. */
enum LinkFlaw implements KnownFlaw<LinkRules> {
  W01(
      "The window is one frame larger than the sequence numbers allow.",
      "the window limits of textbooks") {
    @Override
    public LinkRules rules() {
      return new LinkRules() {
        @Override
        public int maxWindow(LinkConfig config) {
          return super.maxWindow(config) + 1;
        }
      };
    }
  },
  W02(
      "Sequence numbers are reused at once on a channel that reorders frames.",
      "the alternating bit protocol of textbooks, which assumes order") {
    @Override
    public LinkRules rules() {
      return new LinkRules() {
        @Override
        public Duration reuseDelay(LinkConfig config) {
          return Duration.ZERO;
        }
      };
    }
  },
  W03(
      "A restarted node reuses its sequence numbers without a new epoch.",
      "RFC 9293, section 3.4.2") {
    @Override
    public LinkRules rules() {
      return new LinkRules() {
        @Override
        public int nextEpoch(int stored) {
          return 1;
        }
      };
    }
  };

  private final String about;
  private final String source;

  LinkFlaw(String about, String source) {
    this.about = about;
    this.source = source;
  }

  @Override
  public Flaw flaw() {
    return new Flaw(name(), about, source);
  }
}
