package dev.faultline.protocols.twophase.flawed;

import dev.faultline.protocols.durable.StableLog;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.protocols.twophase.TwoPhaseRules;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.flaw.KnownFlaw;
import java.util.Collection;
import java.util.Set;

public enum TwoPhaseFlaw implements KnownFlaw<TwoPhaseRules> {
  T02("The coordinator announces its decision before it is durable.", "infinispan issue 18143") {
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
  T03("An in-doubt participant aborts unilaterally after a timeout.", "CUBRID pull request 7919") {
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
      "An in-doubt participant never asks for the decision, so it blocks forever if the"
          + " coordinator has forgotten the transaction.",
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
      "A participant votes yes before its prepare record is durable.",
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
      "A delayed prepare request reopens a finished transaction.",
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
  },

  T26(
      "Snapshot isolation lacks first-committer-wins, so a transaction overwrites a version that it has not seen.",
      "Berenson et al. 1995, lost update (P4)") {
    @Override
    public TwoPhaseRules rules() {
      return new TwoPhaseRules() {
        @Override
        protected boolean mayOverwrite(Txid startTimestamp, Txid lastCommit) {
          return true;
        }
      };
    }
  },

  T27(
      "A snapshot read ignores a prepared write, which may already have committed at other participants.",
      "Peng and Dabek 2010, the wait for locks in Get") {
    @Override
    public TwoPhaseRules rules() {
      return new TwoPhaseRules() {
        @Override
        protected boolean snapshotWaitsFor(Txid reader, Txid writer) {
          return false;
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
