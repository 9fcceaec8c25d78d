package dev.faultline.protocols.saga.flawed;

import dev.faultline.protocols.business.Books.State;
import dev.faultline.protocols.business.Countermeasure;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.Step;
import dev.faultline.protocols.saga.SagaRules;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.KnownFlaw;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The bugs that can be switched on, by their ids. */
public enum SagaFlaw implements KnownFlaw<SagaRules> {
  T09(
      "A service gives back what it never took, when the undoing comes first.",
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
      "A service carries out a step that was undone before it came.",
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
      "A service carries a step out again when the orchestrator has come back and asks again.",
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
  T13(
      "A service gives back again what it gave back before, when it is asked again.",
      "agentmux pull request 636") {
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
      "Nothing is done about orders that see each other half done.",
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
      "The orchestrator undoes all steps when one fails, also those that it never asked for.",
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
