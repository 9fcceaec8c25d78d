package dev.faultline.protocols.leaderless.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.leaderless.config.QuorumConfig;
import dev.faultline.protocols.leaderless.ring.RingState;
import dev.faultline.protocols.leaderless.ring.TokenRing;
import dev.faultline.values.NodeId;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The keys and rings of a run, which all audits share. */
final class ClusterHistory {
  final QuorumConfig config;
  final ViolationSink findings;
  private final Map<String, KeyHistory> keys = new LinkedHashMap<>();
  private final NavigableMap<Long, TokenRing> rings = new TreeMap<>();
  private final Set<NodeId> allMembers = new TreeSet<>();

  /** The servers that were declared dead and have not joined again; never iterated. */
  final Set<NodeId> dead = new HashSet<>();

  /** The servers that have lost their disk and have not joined again; never iterated. */
  final Set<NodeId> blank = new HashSet<>();

  /** The last epoch whose change gave up each server; never iterated. */
  final Map<NodeId, Long> declaredDeadIn = new HashMap<>();

  /** The rings depend on it. Each server reports it before any ring. */
  ClusterHistory(QuorumConfig config, ViolationSink findings) {
    this.config = config;
    this.findings = findings;
  }

  KeyHistory key(String key) {
    return keys.computeIfAbsent(key, first -> new KeyHistory(key, config.usesVectorClocks()));
  }

  /** Returns the keys; none if no server has ever started. */
  Collection<KeyHistory> keys() {
    return rings.isEmpty() ? List.of() : keys.values();
  }

  void learn(RingState state) {
    allMembers.addAll(state.nodes());
    rings.computeIfAbsent(state.epoch(), epoch -> new TokenRing(state, config));
  }

  TokenRing ring(long epoch) {
    return Objects.requireNonNull(rings.get(epoch));
  }

  TokenRing latestRing() {
    return ring(rings.lastKey());
  }

  /** Returns every server that has ever been a member. */
  Set<NodeId> allMembers() {
    return allMembers;
  }

  boolean isMovingRanges() {
    return !rings.isEmpty() && !latestRing().state().isStable();
  }

  /** Returns whether a range movement can finish: one that needs a blank server cannot. */
  boolean hasUnblockedMovement() {
    return isMovingRanges() && Collections.disjoint(latestRing().state().participants(), blank);
  }

  /** Tests a property that every configuration promises. */
  void require(
      QuorumSafetyProperty property,
      boolean holds,
      @Nullable Sighting earlier,
      Supplier<ViolationMessage> message) {
    findings.tested(property, true);
    if (!holds) {
      findings.found(property, ViolationSink.Excuse.NONE, earlier, message.get());
    }
  }
}
