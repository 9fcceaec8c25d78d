package dev.faultline.protocols.coordination.flawed;

import dev.faultline.protocols.coordination.CoordinationRules;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.flaw.KnownFlaw;

/** The injectable bugs of the protocol {@code coordination}, by id. */
public enum CoordinationFlaw implements KnownFlaw<CoordinationRules> {
  Z20(
      "A watch notification is sent once and never resent.",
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
      "Clients deliver watch notifications in arrival order, without waiting for earlier ones.",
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
      "The winner of an election acts as leader until it is told that its session has expired.",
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
  },

  Z23(
      "Clients cache what they read until a watch notifies them of a change.",
      "known from practice; no one publication") {
    @Override
    public CoordinationRules rules() {
      return new CoordinationRules() {
        @Override
        public boolean cachesReads() {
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
