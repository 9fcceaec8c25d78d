package dev.faultline.protocols.threephase.flawed;

import dev.faultline.protocols.durable.WriteAheadLog;
import dev.faultline.protocols.threephase.Progress;
import dev.faultline.protocols.threephase.ThreePhaseRules;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.flaw.KnownFlaw;
import java.util.Collection;

public enum ThreePhaseFlaw implements KnownFlaw<ThreePhaseRules> {
  T21(
      "A participant whose coordinator fails decides unilaterally: it commits if it has"
          + " pre-committed, and aborts otherwise.",
      "Wikipedia, \"Three-phase commit protocol\"") {
    @Override
    public ThreePhaseRules rules() {
      return new ThreePhaseRules() {
        @Override
        protected Orphan whenOrphaned(Progress progress) {
          return progress == Progress.COMMITTABLE ? Orphan.COMMIT : Orphan.ABORT;
        }
      };
    }
  },
  T22(
      "A participant acknowledges a pre-commit before it is durable.",
      "anaptyxis/ThreePC on GitHub, \"Mistake in reading\"") {
    @Override
    public ThreePhaseRules rules() {
      return new ThreePhaseRules() {
        @Override
        protected void whenPreCommitted(WriteAheadLog<?> log, Runnable acknowledge) {
          acknowledge.run();
        }
      };
    }
  },
  T23(
      "A new coordinator commits as soon as one participant has pre-committed, while others are"
          + " uncertain.",
      "Bernstein, Hadzilacos and Goodman 1987, chapter 7, TR4") {
    @Override
    public ThreePhaseRules rules() {
      return new ThreePhaseRules() {
        @Override
        protected End terminate(Collection<Progress> states) {
          End end = super.terminate(states);
          return end == End.PRE_COMMIT ? End.COMMIT : end;
        }
      };
    }
  };

  private final String about;
  private final String source;

  ThreePhaseFlaw(String about, String source) {
    this.about = about;
    this.source = source;
  }

  @Override
  public Flaw flaw() {
    return new Flaw(name(), about, source);
  }
}
