package dev.faultline.protocols.counter.flawed;

import dev.faultline.history.Outcome;
import dev.faultline.protocols.counter.CounterCommand.Add;
import dev.faultline.protocols.counter.CounterCommand.Load;
import dev.faultline.protocols.counter.CounterCommand.Store;
import dev.faultline.protocols.counter.CounterConfig;
import dev.faultline.protocols.counter.CounterRules;
import dev.faultline.protocols.counter.CounterValue;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.flaw.KnownFlaw;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.function.Consumer;

/** The injectable bugs of the protocol {@code counter}. Each affects only some counter kinds. */
public enum CounterFlaw implements KnownFlaw<CounterRules> {
  N20(
      "Clients of a single or replicated counter read it, add, and write the sum back.",
      "the lost update of textbooks") {
    @Override
    public CounterRules rules() {
      return new CounterRules() {
        @Override
        protected void add(Add add, Servers servers, Consumer<Outcome<CounterValue>> done) {
          servers.ask(
              new Load(add.counter()),
              read -> {
                if (read instanceof Outcome.Ok<CounterValue>(CounterValue found)) {
                  servers.ask(new Store(add.counter(), add.after(found.value())), done);
                }
              });
        }
      };
    }
  },
  N21("A single server reads, adds and writes without a lock.", "the lost update of textbooks") {
    @Override
    public CounterRules rules() {
      return new CounterRules() {
        @Override
        protected boolean mustWait(boolean locked) {
          return false;
        }
      };
    }
  },
  N22(
      "Gossiping servers all share one count, and a merge keeps the greater value.",
      "known from practice; no one publication") {
    @Override
    public CounterRules rules() {
      return new CounterRules() {
        @Override
        protected NodeId slotOf(NodeId server, List<NodeId> all) {
          return all.getFirst();
        }
      };
    }
  };

  private final String about;
  private final String source;

  CounterFlaw(String about, String source) {
    this.about = about;
    this.source = source;
  }

  /** Returns whether the flaw affects counters of this kind. */
  public boolean isAbout(CounterConfig.Kind kind) {
    return switch (this) {
      case N20 -> !kind.gossips();
      case N21 -> kind == CounterConfig.Kind.SINGLE;
      case N22 -> kind.gossips();
    };
  }

  @Override
  public Flaw flaw() {
    return new Flaw(name(), about, source);
  }
}
