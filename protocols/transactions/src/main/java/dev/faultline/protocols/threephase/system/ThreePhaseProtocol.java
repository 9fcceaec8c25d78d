package dev.faultline.protocols.threephase.system;

import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.threephase.ComparingRules;
import dev.faultline.protocols.threephase.ThreePhaseConfig;
import dev.faultline.protocols.threephase.ThreePhaseRules;
import dev.faultline.protocols.threephase.flawed.ThreePhaseFlaw;
import dev.faultline.protocols.transactions.Translation;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.KnownFlaw;
import dev.faultline.simulation.Protocol;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Three-phase commit under its name. */
public final class ThreePhaseProtocol implements Protocol<ThreePhaseConfig> {
  static final String NAME = "three-phase-commit";
  private static final List<ThreePhaseFlaw> FLAWS = List.of(ThreePhaseFlaw.values());

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String about() {
    return "Transactions over several servers that do not wait for a dead coordinator, as long as"
        + " messages arrive in time (Skeen, SIGMOD 1981; Bernstein, Hadzilacos and Goodman 1987).";
  }

  @Override
  public ThreePhaseConfig defaults() {
    return ThreePhaseConfig.DEFAULT;
  }

  @Override
  public ThreePhaseConfig defaults(Duration roundTrip) {
    return ThreePhaseConfig.fitting(roundTrip);
  }

  @Override
  public List<String> services() {
    return Translation.SERVICES;
  }

  @Override
  public ThreePhaseConfig adaptDefaults(ThreePhaseConfig config, Set<String> stated) {
    Duration heartbeat = config.heartbeat();
    return Waits.lengthened(
        config, "silence", stated, heartbeat.plusNanos(1), heartbeat.multipliedBy(5));
  }

  @Override
  public List<Flaw> flaws() {
    return KnownFlaw.flaws(FLAWS);
  }

  @Override
  public void check(ThreePhaseConfig config) {
    if (config.silence().compareTo(config.heartbeat()) <= 0) {
      throw new IllegalArgumentException("silence is longer than a heartbeat takes to come");
    }
  }

  @Override
  public Deployment<?> deploy(ThreePhaseConfig config, List<NodeId> nodes, Optional<String> flaw) {
    return deploy(config, nodes, KnownFlaw.rules(NAME, FLAWS, flaw, ThreePhaseRules::new));
  }

  @Override
  public Optional<Deployment<?>> deployComparing(
      ThreePhaseConfig config, List<NodeId> nodes, Consumer<String> differs) {
    return Optional.of(
        deploy(
            config,
            nodes,
            new ComparingRules(KnownFlaw.variants(ThreePhaseRules.class, FLAWS, differs))));
  }

  private static Deployment<?> deploy(
      ThreePhaseConfig config, List<NodeId> nodes, ThreePhaseRules rules) {
    if (nodes.size() < 2) {
      throw new IllegalArgumentException(
          NAME + " takes a coordinator and at least one participant, so two servers or more");
    }
    return new ThreePhaseDeployment(config, nodes, rules);
  }
}
