package dev.faultline.protocols.tcc.flawed;

import dev.faultline.protocols.business.StepLedger.State;
import dev.faultline.protocols.tcc.TccRules;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.flaw.KnownFlaw;
import java.util.Optional;

public enum TccFlaw implements KnownFlaw<TccRules> {
  T09(
      "A service releases resources that it never reserved, when the cancel arrives"
          + " before the try (empty rollback).",
      "apache/incubator-seata issues 2711 and 4530") {
    @Override
    public TccRules rules() {
      return new TccRules() {
        @Override
        public boolean givesBack(Optional<State> before) {
          return before.isEmpty() || super.givesBack(before);
        }
      };
    }
  },
  T10(
      "A service reserves for a try that arrives after its cancel (hanging).",
      "apache/incubator-seata issue 2711; tcc-transaction issue 299") {
    @Override
    public TccRules rules() {
      return new TccRules() {
        @Override
        public boolean mayCarryOut(Optional<State> before) {
          return super.mayCarryOut(before) || before.equals(Optional.of(State.UNDONE));
        }
      };
    }
  },
  T24(
      "A service releases an expired reservation without asking the coordinator, although"
          + " others may have confirmed.",
      "dromara/hmily issue 109") {
    @Override
    public TccRules rules() {
      return new TccRules() {
        @Override
        protected boolean asksWhenExpired() {
          return false;
        }
      };
    }
  };

  private final String about;
  private final String source;

  TccFlaw(String about, String source) {
    this.about = about;
    this.source = source;
  }

  @Override
  public Flaw flaw() {
    return new Flaw(name(), about, source);
  }
}
