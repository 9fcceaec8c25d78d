package dev.faultline.protocols.choreography.flawed;

import dev.faultline.protocols.business.Countermeasure;
import dev.faultline.protocols.choreography.ChoreographyRules;
import dev.faultline.protocols.durable.StableLog;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.KnownFlaw;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/** The bugs that can be switched on, by their ids. */
public enum ChoreographyFlaw implements KnownFlaw<ChoreographyRules> {
  T12(
      "A service writes down what it did, and only then what it has to tell. A crash in between"
          + " loses the event.",
      "eclipse-dirigible/dirigible issue 6816") {
    @Override
    public ChoreographyRules rules() {
      return new ChoreographyRules() {
        @Override
        protected <C> void write(
            StableLog<List<C>> log, List<C> deeds, List<C> events, Consumer<List<C>> makeKnown) {
          log.append(deeds);
          log.sync(() -> {
            makeKnown.accept(deeds);
            super.write(log, List.of(), events, makeKnown);
          });
        }
      };
    }
  },
  T13(
      "A service does not recognise events that it has seen, and takes again, or gives back again.",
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
      "Nothing is done about orders that see each other half done.",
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
