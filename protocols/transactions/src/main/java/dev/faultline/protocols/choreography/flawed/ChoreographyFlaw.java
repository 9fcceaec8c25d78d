package dev.faultline.protocols.choreography.flawed;

import dev.faultline.protocols.business.Countermeasure;
import dev.faultline.protocols.choreography.ChoreographyRules;
import dev.faultline.protocols.durable.StableLog;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.flaw.KnownFlaw;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

public enum ChoreographyFlaw implements KnownFlaw<ChoreographyRules> {
  T12(
      "A service logs its update and its event separately instead of using a"
          + " transactional outbox. A crash in between loses the event.",
      "eclipse-dirigible/dirigible issue 6816") {
    @Override
    public ChoreographyRules rules() {
      return new ChoreographyRules() {
        @Override
        protected <C> void write(
            StableLog<List<C>> log, List<C> updates, List<C> events, Consumer<List<C>> announce) {
          log.append(updates);
          log.sync(() -> {
            announce.accept(updates);
            super.write(log, List.of(), events, announce);
          });
        }
      };
    }
  },
  T13(
      "A consumer is not idempotent: a duplicate event makes it charge or refund again.",
      "agentmux pull request 636") {
    @Override
    public ChoreographyRules rules() {
      return new ChoreographyRules() {
        @Override
        protected boolean actsOn(boolean seen) {
          return true;
        }
      };
    }
  },
  T15(
      "No isolation countermeasure is applied, so orders see each other's partial effects.",
      "Garcia-Molina and Salem 1987") {
    @Override
    public ChoreographyRules rules() {
      return new ChoreographyRules() {
        @Override
        public boolean takes(Countermeasure measure, Collection<Countermeasure> chosen) {
          return false;
        }
      };
    }
  };

  private final String about;
  private final String source;

  ChoreographyFlaw(String about, String source) {
    this.about = about;
    this.source = source;
  }

  @Override
  public Flaw flaw() {
    return new Flaw(name(), about, source);
  }
}
