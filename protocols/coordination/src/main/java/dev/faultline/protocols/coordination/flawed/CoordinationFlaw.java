package dev.faultline.protocols.coordination.flawed;

import dev.faultline.protocols.coordination.CoordinationRules;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.KnownFlaw;

/** The bugs that can be switched on, by their ids. */
public enum CoordinationFlaw implements KnownFlaw<CoordinationRules> {
  Z20(
      "The notice of a watch is sent once and forgotten.",
      "known from practice; against ZooKeeper's guide, Watches") {
    @Override
    public CoordinationRules rules() {
      return new CoordinationRules() {
        @Override
        public boolean keepsNotices() {
          return false;
        }
      };
    }
  },
  Z21(
      "Clients hand on notices as they arrive, without waiting for earlier ones.",
      "known from practice; against ZooKeeper's guide, Watches") {
    @Override
    public CoordinationRules rules() {
      return new CoordinationRules() {
        @Override
        public boolean isNext(long number, long delivered) {
          return true;
        }
      };
    }
  },
  Z22(
      "The winner of an election leads until it is told that its session has ended.",
      "known from practice; no one publication") {
    @Override
    public CoordinationRules rules() {
      return new CoordinationRules() {
        @Override
        public boolean mayLead(boolean leaseIsRunning) {
          return true;
        }
      };
    }
  };

  private final String about;
  private final String source;

  CoordinationFlaw(String about, String source) {
    this.about = about;
    this.source = source;
  }

  @Override
  public Flaw flaw() {
    return new Flaw(name(), about, source);
  }
}
