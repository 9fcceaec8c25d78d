package dev.faultline.protocols.primarybackup;

import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Bid;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Fence;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Grant;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.HandOver;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Stopped;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Vacant;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The way from backup to primary: have a majority of monitors grant an epoch, fence the servers
 * that are in sync, and give way if one of them has a later log.
 */
final class Election {
  private final Seat seat;
  private final BiConsumer<Roster, SortedMap<NodeId, Position>> won;

  /** When each monitor last called for a primary that this server could be. */
  private final SortedMap<NodeId, Long> calls = new TreeMap<>();

  /** The highest epoch that it has heard of. */
  private long highest;

  private long quietUntil;
  private @Nullable Candidacy candidacy;

  /** Tells {@code won} the first roster of the epoch, and where the logs end that were compared. */
  Election(Seat seat, BiConsumer<Roster, SortedMap<NodeId, Position>> won) {
    this.seat = seat;
    this.won = won;
    quietUntil = seat.now();
  }

  boolean isStanding() {
    return candidacy != null;
  }

  /** It waits for a majority of calls, so that one monitor with a bad link disturbs nobody. */
  void called(NodeId monitor, Vacant call) {
    highest = Math.max(highest, call.granted());
    long now = seat.now();
    if (!isStanding()
        && now - quietUntil >= 0
        && seat.rules().mayTakeOver(seat.self(), call.roster())) {
      calls.put(monitor, now);
      calls.values().removeIf(time -> now - time > seat.config().silence().toNanos());
      if (calls.size() >= seat.majority()) {
        stand(0, Optional.empty());
      }
    }
  }

  void handedOver(NodeId from, long epoch) {
    if (epoch >= seat.log().epoch() && (candidacy == null || candidacy.bid.released() < epoch)) {
      stand(epoch, Optional.of(from));
    }
  }

  /**
   * Bids for the next epoch of its own: the servers of a group take turns, so no two share one.
   *
   * @param released primaries up to this epoch are known to have stopped
   * @param giver who has just said so, and is therefore worth waiting for
   */
  void stand(long released, Optional<NodeId> giver) {
    long known = Math.max(Math.max(highest, released), seat.log().epoch());
    List<NodeId> members = seat.members();
    highest = known + 1 + Math.floorMod(members.indexOf(seat.self()) - known, members.size());
    calls.clear();
    candidacy = new Candidacy(new Bid(highest, released), giver);
    candidacy.tick();
  }

  /** Whoever has a later epoch is left time to use it. */
  void heardOf(long epoch) {
    highest = Math.max(highest, epoch);
    if (candidacy != null && epoch > candidacy.bid.epoch()) {
      withdraw();
    }
  }

  private void withdraw() {
    candidacy = null;
    quietUntil = seat.now() + seat.config().silence().toNanos();
  }

  void tick() {
    if (candidacy != null) {
      candidacy.tick();
    }
  }

  void granted(NodeId monitor, Grant grant) {
    if (candidacy != null && candidacy.bid.epoch() == grant.epoch()) {
      candidacy.granted(monitor, grant.roster());
    }
  }

  void stopped(NodeId server, Stopped stopped) {
    if (candidacy != null && candidacy.bid.epoch() == stopped.epoch()) {
      candidacy.stopped(server, stopped.end());
    }
  }

  private final class Candidacy {
    private final Bid bid;
    private final Optional<NodeId> giver;
    private final SortedMap<NodeId, Roster> grants = new TreeMap<>();
    private final SortedMap<NodeId, Position> ends = new TreeMap<>();
    private long deadline = seat.now() + seat.config().patience().toNanos();

    /** The latest that a majority knows; null until the epoch is granted and on the disk. */
    private @Nullable Roster roster;

    Candidacy(Bid bid, Optional<NodeId> giver) {
      this.bid = bid;
      this.giver = giver;
    }

    void tick() {
      boolean late = seat.now() - deadline >= 0;
      if (roster != null) {
        if (late
            && seat.rules()
                .hasHeardEnough(
                    seat.config().mode(),
                    roster,
                    missing(roster).toList(),
                    seat.config().awaitedBackups())) {
          conclude(roster);
        } else {
          missing(roster).forEach(server -> seat.send(server, new Fence(bid.epoch())));
        }
      } else if (late) {
        withdraw();
      } else {
        seat.tellMonitors(bid);
      }
    }

    private Stream<NodeId> missing(Roster latest) {
      return latest.inSync().stream().filter(server -> !ends.containsKey(server));
    }

    void granted(NodeId monitor, Roster known) {
      if (grants.putIfAbsent(monitor, known) != null || grants.size() != seat.majority()) {
        return;
      }
      Roster latest = grants.values().stream().reduce(known, Roster::orNewer);
      seat.log().enter(bid.epoch());
      seat.log().whenDurable(() -> entered(latest));
    }

    /** Also an epoch that is handed on is on the disk first, or a later life could lead in it. */
    private void entered(Roster latest) {
      if (!equals(candidacy)) {
        return;
      }
      if (seat.rules().mayTakeOver(seat.self(), latest)) {
        fence(latest);
      } else {
        giveWay(latest.inSync().get(seat.context().random().nextInt(latest.inSync().size())));
      }
    }

    private void fence(Roster latest) {
      roster = latest;
      deadline = seat.now() + seat.config().silence().toNanos();
      ends.put(seat.self(), seat.log().end());
      tick();
      concludeIfComplete(latest);
    }

    void stopped(NodeId server, Position end) {
      if (roster != null) {
        ends.put(server, end);
        concludeIfComplete(roster);
      }
    }

    /** A primary that is suspected is not waited for. */
    private void concludeIfComplete(Roster latest) {
      if (missing(latest)
          .allMatch(
              server -> server.equals(latest.primary()) && !giver.equals(Optional.of(server)))) {
        conclude(latest);
      }
    }

    private void conclude(Roster latest) {
      Map.Entry<NodeId, Position> best = Map.entry(seat.self(), seat.log().end());
      for (Map.Entry<NodeId, Position> other : ends.entrySet()) {
        if (seat.rules().givesWay(best.getValue(), other.getValue())) {
          best = other;
        }
      }
      if (best.getKey().equals(seat.self())) {
        withdraw();
        won.accept(new Roster(bid.epoch(), 0, seat.self(), firstInSync(latest)), ends);
      } else {
        giveWay(best.getKey());
      }
    }

    /**
     * A silent server may have a copy that a semi-synchronous write needs, and stays until enough
     * other backups have it.
     */
    private List<NodeId> firstInSync(Roster latest) {
      List<NodeId> left = seat.without(latest.inSync(), server -> !ends.containsKey(server));
      return seat.config().mode() == Mode.SEMI_SYNCHRONOUS && left.size() > 1
          ? latest.inSync()
          : left;
    }

    private void giveWay(NodeId server) {
      withdraw();
      seat.send(server, new HandOver(bid.epoch()));
    }
  }
}
