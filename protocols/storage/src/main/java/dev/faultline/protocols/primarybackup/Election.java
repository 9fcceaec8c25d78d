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
 * The promotion of a backup: it obtains an epoch from a majority of monitors, fences the in-sync
 * servers, and yields to any of them that has a more recent log.
 */
final class Election {
  private final ServerContext node;
  private final BiConsumer<GroupConfiguration, SortedMap<NodeId, Position>> won;

  /** When each monitor last reported a failed primary that this server could replace. */
  private final SortedMap<NodeId, Long> vacancies = new TreeMap<>();

  /** The highest epoch that this server has seen. */
  private long highestEpoch;

  private long backOffUntil;
  private @Nullable Candidacy candidacy;

  /**
   * Creates an election. If this server wins, {@code won} receives the epoch's first roster and the
   * log end of each server that was compared.
   */
  Election(ServerContext node, BiConsumer<GroupConfiguration, SortedMap<NodeId, Position>> won) {
    this.node = node;
    this.won = won;
    backOffUntil = node.now();
  }

  boolean isCandidate() {
    return candidacy != null;
  }

  /**
   * Handles a monitor's report that the group needs a new primary. This server becomes a candidate
   * only once a majority of monitors reports that, so one badly connected monitor is harmless.
   */
  void onVacancy(NodeId monitor, Vacant vacancy) {
    highestEpoch = Math.max(highestEpoch, vacancy.granted());
    long now = node.now();
    if (!isCandidate()
        && now - backOffUntil >= 0
        && node.rules().mayTakeOver(node.self(), vacancy.roster())) {
      vacancies.put(monitor, now);
      vacancies.values().removeIf(time -> now - time > node.config().failureTimeout().toNanos());
      if (vacancies.size() >= node.monitorMajority()) {
        campaign(0, Optional.empty());
      }
    }
  }

  void onHandOver(NodeId from, long epoch) {
    if (epoch >= node.log().epoch() && (candidacy == null || candidacy.bid.released() < epoch)) {
      campaign(epoch, Optional.of(from));
    }
  }

  /**
   * Requests this server's next epoch. Epochs are assigned round-robin, so no two share one.
   *
   * @param released the epoch up to which all primaries are known to have stopped
   * @param handedOverBy the server that has just handed over, which is up and so worth waiting for
   */
  void campaign(long released, Optional<NodeId> handedOverBy) {
    long known = Math.max(Math.max(highestEpoch, released), node.log().epoch());
    List<NodeId> members = node.members();
    highestEpoch = known + 1 + Math.floorMod(members.indexOf(node.self()) - known, members.size());
    vacancies.clear();
    candidacy = new Candidacy(new Bid(highestEpoch, released), handedOverBy);
    candidacy.tick();
  }

  /** Records an epoch. A candidate for a lower one withdraws, so that the later one can finish. */
  void observeEpoch(long epoch) {
    highestEpoch = Math.max(highestEpoch, epoch);
    if (candidacy != null && epoch > candidacy.bid.epoch()) {
      withdraw();
    }
  }

  private void withdraw() {
    candidacy = null;
    backOffUntil = node.now() + node.config().failureTimeout().toNanos();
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
    private final Optional<NodeId> handedOverBy;
    private final SortedMap<NodeId, GroupConfiguration> grants = new TreeMap<>();
    private final SortedMap<NodeId, Position> logEnds = new TreeMap<>();
    private long deadline = node.now() + node.config().promotionTimeout().toNanos();

    /** The newest roster that a majority of monitors returned; null until the epoch is durable. */
    private @Nullable GroupConfiguration roster;

    Candidacy(Bid bid, Optional<NodeId> handedOverBy) {
      this.bid = bid;
      this.handedOverBy = handedOverBy;
    }

    void tick() {
      boolean late = node.now() - deadline >= 0;
      if (roster != null) {
        if (late
            && node.rules()
                .hasHeardEnough(
                    node.config().mode(),
                    roster,
                    missing(roster).toList(),
                    node.config().awaitedBackups())) {
          conclude(roster);
        } else {
          missing(roster).forEach(server -> node.send(server, new Fence(bid.epoch())));
        }
      } else if (late) {
        withdraw();
      } else {
        node.sendToMonitors(bid);
      }
    }

    private Stream<NodeId> missing(GroupConfiguration latest) {
      return latest.inSync().stream().filter(server -> !logEnds.containsKey(server));
    }

    void granted(NodeId monitor, GroupConfiguration known) {
      if (grants.putIfAbsent(monitor, known) != null || grants.size() != node.monitorMajority()) {
        return;
      }
      GroupConfiguration latest =
          grants.values().stream().reduce(known, GroupConfiguration::orNewer);
      node.log().advanceEpoch(bid.epoch());
      node.log().whenDurable(() -> onEpochDurable(latest));
    }

    /**
     * Fences the in-sync servers, or hands the epoch to one of them if this server may not take
     * over. In both cases the epoch must be durable first, or a restart could reuse it.
     */
    private void onEpochDurable(GroupConfiguration latest) {
      if (!equals(candidacy)) {
        return;
      }
      if (node.rules().mayTakeOver(node.self(), latest)) {
        fence(latest);
      } else {
        yieldTo(latest.inSync().get(node.context().random().nextInt(latest.inSync().size())));
      }
    }

    private void fence(GroupConfiguration latest) {
      roster = latest;
      deadline = node.now() + node.config().failureTimeout().toNanos();
      logEnds.put(node.self(), node.log().end());
      tick();
      concludeIfComplete(latest);
    }

    void stopped(NodeId server, Position end) {
      if (roster != null) {
        logEnds.put(server, end);
        concludeIfComplete(roster);
      }
    }

    /** Ends the election once all in-sync servers, except a suspected primary, have responded. */
    private void concludeIfComplete(GroupConfiguration latest) {
      if (missing(latest)
          .allMatch(server ->
              server.equals(latest.primary()) && !handedOverBy.equals(Optional.of(server)))) {
        conclude(latest);
      }
    }

    private void conclude(GroupConfiguration latest) {
      Map.Entry<NodeId, Position> best = Map.entry(node.self(), node.log().end());
      for (Map.Entry<NodeId, Position> other : logEnds.entrySet()) {
        if (node.rules().givesWay(best.getValue(), other.getValue())) {
          best = other;
        }
      }
      if (best.getKey().equals(node.self())) {
        withdraw();
        won.accept(
            new GroupConfiguration(bid.epoch(), 0, node.self(), firstInSync(latest)), logEnds);
      } else {
        yieldTo(best.getKey());
      }
    }

    /**
     * Returns the first in-sync set. An unresponsive server may hold a required copy of a
     * semi-synchronous write, so it stays in the set until enough other backups have that write.
     */
    private List<NodeId> firstInSync(GroupConfiguration latest) {
      List<NodeId> left =
          node.shrinkInSync(latest.inSync(), server -> !logEnds.containsKey(server));
      return node.config().mode() == Mode.SEMI_SYNCHRONOUS && left.size() > 1
          ? latest.inSync()
          : left;
    }

    private void yieldTo(NodeId server) {
      withdraw();
      node.send(server, new HandOver(bid.epoch()));
    }
  }
}
