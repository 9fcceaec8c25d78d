package dev.faultline.protocols.primarybackup.flawed;

import dev.faultline.protocols.primarybackup.GroupConfiguration;
import dev.faultline.protocols.primarybackup.PrimaryBackupRules;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.flaw.KnownFlaw;
import dev.faultline.values.NodeId;

/** The injectable bugs of the protocol {@code primary-backup}, by id. */
public enum PrimaryBackupFlaw implements KnownFlaw<PrimaryBackupRules> {
  A01(
      "An asynchronous primary that is cut off keeps acknowledging writes.",
      "Kingsbury, Jepsen: Redis, 2013") {
    @Override
    public PrimaryBackupRules rules() {
      return new PrimaryBackupRules() {
        @Override
        protected boolean mayAnswerAlone(boolean holdsLease) {
          return true;
        }
      };
    }
  },
  A02(
      "Nothing fences the old primary after a failover, so two primaries accept writes.",
      "known from practice as split brain; no one publication") {
    @Override
    public PrimaryBackupRules rules() {
      return new PrimaryBackupRules() {
        @Override
        protected boolean isFenced(long epoch, long latest) {
          return false;
        }
      };
    }
  },
  A20(
      "Backups copy every write, and none ever takes over.",
      "the first sketch of a design: replication without promotion") {
    @Override
    public PrimaryBackupRules rules() {
      return new PrimaryBackupRules() {
        @Override
        protected boolean mayTakeOver(NodeId server, GroupConfiguration roster) {
          return server.equals(roster.primary());
        }
      };
    }
  };

  private final String about;
  private final String source;

  PrimaryBackupFlaw(String about, String source) {
    this.about = about;
    this.source = source;
  }

  @Override
  public Flaw flaw() {
    return new Flaw(name(), about, source);
  }
}
