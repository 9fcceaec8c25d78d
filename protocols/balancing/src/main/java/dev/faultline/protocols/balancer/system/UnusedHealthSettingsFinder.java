package dev.faultline.protocols.balancer.system;

import static dev.faultline.simulation.InactiveSetting.unless;

import dev.faultline.network.Placement;
import dev.faultline.protocols.balancer.Route;
import dev.faultline.protocols.balancer.health.DeterministicSubsetting;
import dev.faultline.protocols.balancer.health.HealthSettings;
import dev.faultline.protocols.balancer.health.OutlierSettings;
import dev.faultline.protocols.balancer.health.RoutingSettings;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.RunSettings;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the settings of {@code health} and {@code routing} that have no effect. */
final class UnusedHealthSettingsFinder {
  private final Route route;
  private final Placement placement;
  private final HealthSettings health;
  private final RoutingSettings routing;

  /** The number of servers that each caller uses. */
  private final int knownServers;

  UnusedHealthSettingsFinder(Route route, RunSettings run) {
    this.route = route;
    this.placement = run.placement();
    this.health = route.health();
    this.routing = route.routing();
    this.knownServers = DeterministicSubsetting.of(NodeId.of("c1"), route.hosts(), routing).size();
  }

  Stream<InactiveSetting> all() {
    return Stream.of(
            checkHealth(),
            health.outliers().stream().flatMap(this::checkOutliers),
            checkLevels(),
            checkLocalities())
        .flatMap(each -> each);
  }

  private Stream<InactiveSetting> checkHealth() {
    // A threshold of 0% with passive checks only restates nginx's behaviour.
    boolean restates = health.passive().isPresent() && health.panicThreshold().isNone();
    return Stream.of(
            unless(
                health.mayPanic() || restates,
                "health.check or health.outliers",
                "health.panicThreshold"),
            unless(
                health.passive().isEmpty() || knownServers > 1,
                "two servers or more, as in nginx",
                "health.passive"),
            unless(health.check().isPresent(), "health.check", "probeErrors"))
        .flatMap(each -> each);
  }

  private Stream<InactiveSetting> checkOutliers(OutlierSettings outliers) {
    OutlierSettings.SuccessRate rate = outliers.successRate();
    boolean hasVolume = !rate.requestVolume().isUnlimited();
    boolean hasHosts = knownServers >= rate.minimumHosts();
    boolean hasRule =
        (hasVolume && hasHosts)
            || !outliers.consecutiveErrors().isUnlimited()
            || !outliers.maxFails().isUnlimited();
    String path = "health.outliers.successRate";
    return Stream.of(
            unless(
                outliers.allows(1, knownServers),
                "a maxShare that lets a server be ejected",
                "health.outliers"),
            unless(hasRule, "consecutiveErrors, maxFails or successRate", "health.outliers"),
            unless(
                hasVolume,
                "a requestVolume other than unlimited",
                path + ".stdevFactor",
                path + ".minimumHosts"),
            unless(
                hasHosts || !hasVolume,
                "as many servers as minimumHosts, " + rate.minimumHosts(),
                path))
        .flatMap(each -> each);
  }

  private Stream<InactiveSetting> checkLevels() {
    long levels = distinct(route.hosts(), server -> routing.priorities().getOrDefault(server, 0));
    return Stream.of(
            unless(levels > 1, "servers of two priority levels", "routing.priorities"),
            unless(
                health.detectsFailures(),
                "health.check, health.outliers or health.passive",
                "routing.overprovisioning"),
            unless(
                routing.spillAt().isUnlimited() || routing.hasPreferences(),
                "routing.priorities, routing.nearestRegion or routing.zoneAware",
                "routing.spillAt"),
            unless(
                routing.subset().isUnlimited() || knownServers < route.hosts().size(),
                "more servers of one priority than that",
                "routing.subset"))
        .flatMap(each -> each);
  }

  private Stream<InactiveSetting> checkLocalities() {
    return Stream.of(
            unless(
                !routing.nearestRegion() || isSpread(node -> placement.locality(node).region()),
                "servers or balancers in several of network.regions",
                "routing.nearestRegion"),
            unless(
                !routing.zoneAware() || isSpread(node -> placement.locality(node).zone()),
                "servers or balancers in several of network.zones",
                "routing.zoneAware"),
            unless(
                !routing.zoneAware()
                    || knownServers >= routing.zoneMinHosts()
                    || distinct(route.balancers(), node -> placement.locality(node).zone()) > 1,
                "as many servers as routing.zoneMinHosts, " + routing.zoneMinHosts(),
                "routing.zoneAware"),
            unless(routing.zoneAware(), "routing.zoneAware: true", "routing.zoneMinHosts"))
        .flatMap(each -> each);
  }

  private boolean isSpread(Function<NodeId, String> place) {
    return distinct(route.hosts(), place) > 1 || distinct(route.balancers(), place) > 1;
  }

  private static long distinct(List<NodeId> nodes, Function<NodeId, ?> property) {
    return nodes.stream().map(property).distinct().count();
  }
}
