package dev.faultline.scenario.budget;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.fault.FaultKind;
import dev.faultline.network.LinkClass;
import dev.faultline.network.LinkSettings;
import dev.faultline.network.NetworkSettings;
import dev.faultline.network.RoundTrips;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.PlannedFaults;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Timeout;
import dev.faultline.simulation.capability.SocketDeployment;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Precheck that responses can arrive before the protocol's timeouts expire. It warns only if even
 * the best-placed node would always time out.
 */
public final class TimeoutPrecheck {
  /** The shortest plausible round-trip time between regions: 100 km of fiber. */
  private static final Duration NEAREST_REGIONS = Duration.ofMillis(1);

  private final RunSettings settings;
  private final RoundTrips network;

  private TimeoutPrecheck(RunSettings settings) {
    this.settings = settings;
    this.network = new RoundTrips(settings.network(), settings.placement());
  }

  public static List<Diagnostic> of(RunSettings settings, Deployment<?> deployment) {
    TimeoutPrecheck precheck = new TimeoutPrecheck(settings);
    return Stream.of(
            precheck.implausibleDistance().stream().map(CommonDiagnostics.NETWORK_IMPLAUSIBLE::of),
            precheck
                .ignoredByTcp(deployment.capability(SocketDeployment.class).isPresent())
                .map(CommonDiagnostics.NETWORK_NO_EFFECT::of),
            deployment.timeouts().stream().flatMap(timeout -> precheck.warning(timeout).stream()))
        .flatMap(all -> all)
        .toList();
  }

  /** Only a run shows whether nodes with sockets use UDP, and it reports an idle fault itself. */
  private Stream<String> ignoredByTcp(boolean hasSockets) {
    NetworkSettings given = settings.network();
    if (given.tcp().isEmpty()) {
      return Stream.of();
    }
    List<LinkSettings> links =
        Stream.concat(Stream.of(given.link()), given.classes().stream().map(LinkClass::settings))
            .toList();
    List<String> ignored = new ArrayList<>();
    if (links.stream().anyMatch(LinkSettings::fifo)) {
      ignored.add(
          hasSockets
              ? "network.fifo applies only to UDP; TCP keeps the order anyway"
              : "network.fifo has no effect with network.tcp, which keeps the order anyway");
    }
    boolean duplicates = links.stream().anyMatch(link -> !link.duplicate().isNone());
    if (hasSockets && duplicates) {
      ignored.add("network.duplicate applies only to UDP; TCP discards copies");
    } else if (!hasSockets && (duplicates || duplicatesByFault())) {
      ignored.add("'duplicate' has no effect with network.tcp, which discards copies");
    }
    return ignored.stream();
  }

  private boolean duplicatesByFault() {
    PlannedFaults faults = PlannedFaults.of(settings);
    return faults.effects().anyMatch(effect -> effect.kind() == FaultKind.DUPLICATE)
        || faults.network().anyMatch(noise -> noise.duplicate().isPresent());
  }

  /**
   * Returns a warning if the round-trip time between two regions is implausibly short. Such a value
   * is usually a placeholder, or seconds that were read as milliseconds.
   */
  private Optional<String> implausibleDistance() {
    return settings.network().geography().matrix().stream()
        .filter(cell -> !cell.from().equals(cell.to()))
        .filter(cell -> cell.time().compareTo(NEAREST_REGIONS) < 0)
        .findFirst()
        .map(cell ->
            "network.matrix: the round trip between "
                + cell.from()
                + " and "
                + cell.to()
                + " is "
                + Durations.format(cell.time())
                + ", less than between any real regions; check the figure and its unit");
  }

  private Optional<Diagnostic> warning(Timeout timeout) {
    List<NodeId> waiting = waiting(timeout);
    if (waiting.isEmpty()) {
      return Optional.empty();
    }
    Duration soonest = network.until(timeout.answers(), waiting, settings.nodes()).getFirst();
    return soonest.compareTo(timeout.longest()) < 0
        ? Optional.empty()
        : Optional.of(
            CommonDiagnostics.NETWORK_TOO_SLOW
                .of(sentence(timeout, soonest))
                .withSubject(timeout.setting()));
  }

  private static String sentence(Timeout timeout, Duration soonest) {
    return "a round trip takes "
        + Durations.format(soonest)
        + ", but "
        + timeout.setting()
        + " is at most "
        + Durations.format(timeout.longest())
        + ": "
        + timeout.otherwise();
  }

  private List<NodeId> waiting(Timeout timeout) {
    return switch (timeout.waiting()) {
      case SERVERS -> settings.nodes();
      case CLIENTS -> settings.clients();
    };
  }
}
