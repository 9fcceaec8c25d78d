package dev.faultline.protocols.lock;

import dev.faultline.protocols.exclusion.Fence;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.flaw.KnownFlaw;

/** The injectable bugs of the protocol {@code lock}, by id. */
public enum LockFlaw implements KnownFlaw<LockRules> {
  L01(
      "Resources do not check fencing tokens, so a holder that paused past its lease can still write.",
      "Kleppmann, How to do distributed locking, 2016") {
    @Override
    public LockRules rules() {
      return new LockRules() {
        @Override
        protected Fence fence() {
          return Fence.NONE;
        }
      };
    }
  },
  L04(
      "A waiter gets the lock although its lease ended while it waited.",
      "etcd issue 9921; Jepsen on etcd 3.4.3, 2020") {
    @Override
    public LockRules rules() {
      return new LockRules() {
        @Override
        public boolean isInLine(boolean entryIsThere) {
          return true;
        }
      };
    }
  };

  private final String about;
  private final String source;

  LockFlaw(String about, String source) {
    this.about = about;
    this.source = source;
  }

  @Override
  public Flaw flaw() {
    return new Flaw(name(), about, source);
  }
}
