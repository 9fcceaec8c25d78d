package dev.faultline.protocols.twophase.flawed;

import dev.faultline.protocols.durable.StableLog;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.protocols.twophase.TwoPhaseRules;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.KnownFlaw;
import java.util.Collection;
import java.util.Set;

/** The bugs that can be switched on, by their ids. */
public enum TwoPhaseFlaw implements KnownFlaw<TwoPhaseRules> {
  T02("The coordinator tells its decision before it is on the disk.", "infinispan issue 18143") {
    @Override
    public TwoPhaseRules rules() {
      return new TwoPhaseRules() {
        @Override
        protected void whenDecided(StableLog<?> log, Runnable announce) {
          announce.run();
        }
      };
    }
  },
  T03(
      "A participant that voted for a transaction aborts it when it hears nothing.",
      "CUBRID pull request 7919") {
    @Override
    public TwoPhaseRules rules() {
      return new TwoPhaseRules() {
        @Override
        protected Doubt whenInDoubt() {
          return Doubt.ABORT;
        }
      };
    }
  },
  T04(
      "A participant that voted for a transaction waits for ever when the coordinator forgot it.",
      "horizontal-scaling-convex issue 158") {
    @Override
    public TwoPhaseRules rules() {
      return new TwoPhaseRules() {
        @Override
        protected Doubt whenInDoubt() {
          return Doubt.WAIT;
        }
      };
    }
  },
  T05(
      "A participant votes for a transaction before it is on its disk.",
      "Gray 1978; Mohan, Lindsay and Obermarck 1986") {
    @Override
    public TwoPhaseRules rules() {
      return new TwoPhaseRules() {
        @Override
        protected void whenPrepared(StableLog<?> log, Runnable vote) {
          vote.run();
        }
      };
    }
  },
  T07(
      "A request to prepare that comes late opens a transaction again that is over.",
      "known from practice; no one publication") {
    @Override
    public TwoPhaseRules rules() {
      return new TwoPhaseRules() {
        @Override
        protected boolean mayTakePart(Txid id, Txid oldest, Set<Txid> over) {
          return true;
        }
      };
    }
  },
  T20(
      "The coordinator commits after the first vote, as sketches of two-phase commit do.",
      "Bernstein, Hadzilacos and Goodman 1987, chapter 7, AC3") {
    @Override
    public TwoPhaseRules rules() {
      return new TwoPhaseRules() {
        @Override
        protected boolean mayCommit(Collection<?> participants, Set<?> votes) {
          return true;
        }
      };
    }
  };

  private final String about;
  private final String source;

  TwoPhaseFlaw(String about, String source) {
    this.about = about;
    this.source = source;
  }

  @Override
  public Flaw flaw() {
    return new Flaw(name(), about, source);
  }
}
