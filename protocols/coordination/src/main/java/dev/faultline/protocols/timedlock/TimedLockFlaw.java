package dev.faultline.protocols.timedlock;

import dev.faultline.node.Context;
import dev.faultline.protocols.exclusion.Tenure;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.flaw.KnownFlaw;
import java.time.Duration;

/** The injectable bugs of the protocols {@code redlock} and {@code file-lock}, by id. */
public enum TimedLockFlaw implements KnownFlaw<TimedLockRules> {
  L02(
      "Keys expire by the wall clock, as in Redis, so a clock jump frees a lock early.",
      "Kleppmann, How to do distributed locking, 2016") {
    @Override
    public TimedLockRules rules() {
      return new TimedLockRules() {
        @Override
        protected long now(Context<?> context) {
          return FileServer.wallClockNanos(context);
        }
      };
    }
  },
  L05(
      "A release deletes the lock without checking who owns it.",
      "Redis's documentation, Distributed Locks with Redis") {
    @Override
    public TimedLockRules rules() {
      return new TimedLockRules() {
        @Override
        protected boolean isReleasedBy(Tenure releasing, Tenure owner, long ageNanos) {
          return true;
        }
      };
    }
  },
  L20(
      "A lock has no lease, and is released only if its timestamp equals the current time, which never happens.",
      "the sketch that articles print") {
    @Override
    public TimedLockRules rules() {
      return new TimedLockRules() {
        @Override
        protected boolean isReleasedBy(Tenure releasing, Tenure owner, long ageNanos) {
          return ageNanos == 0;
        }

        @Override
        protected boolean hasRunOut(long ageNanos, Duration lease) {
          return false;
        }
      };
    }
  },
  L21(
      "A server that lost its keys in a restart grants locks immediately.",
      "Redis's documentation, Distributed Locks with Redis") {
    @Override
    public TimedLockRules rules() {
      return new TimedLockRules() {
        @Override
        protected Duration absence(Duration lease) {
          return Duration.ZERO;
        }
      };
    }
  };

  private final String about;
  private final String source;

  TimedLockFlaw(String about, String source) {
    this.about = about;
    this.source = source;
  }

  @Override
  public Flaw flaw() {
    return new Flaw(name(), about, source);
  }
}
