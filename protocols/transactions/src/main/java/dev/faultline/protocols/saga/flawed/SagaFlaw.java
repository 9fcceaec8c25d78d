package dev.faultline.protocols.saga.flawed;

import dev.faultline.protocols.business.Countermeasure;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.Step;
import dev.faultline.protocols.business.StepLedger.State;
import dev.faultline.protocols.saga.SagaRules;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.flaw.KnownFlaw;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

public enum SagaFlaw implements KnownFlaw<SagaRules> {
  T09(
      "A service compensates a step that it never executed, when the compensation arrives"
          + " first (empty rollback).",
      "apache/incubator-seata issues 2711 and 4530") {
    @Override
    public SagaRules rules() {
      return new SagaRules() {
        @Override
        public boolean givesBack(Optional<State> before) {
          return before.isEmpty() || super.givesBack(before);
        }
      };
    }
  },
  T10(
      "A service executes a step that arrives after its compensation (hanging).",
      "apache/incubator-seata issue 2711; tcc-transaction issue 299") {
    @Override
    public SagaRules rules() {
      return new SagaRules() {
        @Override
        public boolean mayCarryOut(Optional<State> before) {
          return super.mayCarryOut(before) || before.equals(Optional.of(State.UNDONE));
        }
      };
    }
  },
  T12(
      "A step is not idempotent: it is executed again when a restarted orchestrator retries it.",
      "GitNest issue 366") {
    @Override
    public SagaRules rules() {
      return new SagaRules() {
        @Override
        public boolean mayCarryOut(Optional<State> before) {
          return super.mayCarryOut(before) || before.equals(Optional.of(State.DONE));
        }
      };
    }
  },
  T13("A compensation is not idempotent: a retry refunds again.", "agentmux pull request 636") {
    @Override
    public SagaRules rules() {
      return new SagaRules() {
        @Override
        public boolean givesBack(Optional<State> before) {
          return super.givesBack(before) || before.equals(Optional.of(State.UNDONE));
        }
      };
    }
  },
  T15(
      "No isolation countermeasure is applied, so orders see each other's partial effects.",
      "Garcia-Molina and Salem 1987") {
    @Override
    public SagaRules rules() {
      return new SagaRules() {
        @Override
        public boolean takes(Countermeasure measure, Collection<Countermeasure> chosen) {
          return false;
        }
      };
    }
  },
  T25(
      "The orchestrator compensates all steps when one fails, including those that it"
          + " never requested.",
      "known from sketches in articles; no one publication") {
    @Override
    public SagaRules rules() {
      return new SagaRules() {
        @Override
        protected List<String> toUndo(Plan plan, Collection<String> asked) {
          return plan.steps().stream()
              .filter(step -> step.undo().isPresent())
              .map(Step::name)
              .toList();
        }
      };
    }
  };

  private final String about;
  private final String source;

  SagaFlaw(String about, String source) {
    this.about = about;
    this.source = source;
  }

  @Override
  public Flaw flaw() {
    return new Flaw(name(), about, source);
  }
}
