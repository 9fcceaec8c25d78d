package dev.faultline.protocols.balancer.system;

import static dev.faultline.simulation.InactiveSetting.unless;

import dev.faultline.protocols.balancer.Route;
import dev.faultline.protocols.balancer.policy.Feedback;
import dev.faultline.protocols.balancer.policy.HashingPolicy;
import dev.faultline.protocols.balancer.policy.RandomTwoLeastConnections;
import dev.faultline.protocols.balancer.policy.StandardPolicy;
import dev.faultline.simulation.InactiveSetting;
import java.util.List;
import java.util.stream.Stream;

/** Finds the settings that the selected policy ignores. */
final class UnusedPolicySettingsFinder {
  private static final List<String> UNWEIGHTED =
      List.of(
          "random", "round-robin", "p2c", "join-idle-queue", "least-loaded", "peak-ewma", "modulo");

  private final Route route;
  private final String policy;

  UnusedPolicySettingsFinder(Route route) {
    this.route = route;
    this.policy = route.policy().word();
  }

  Stream<InactiveSetting> all() {
    Stream<InactiveSetting> serverSettings =
        unless(
            route.policy().feedback() == Feedback.LOAD_REPORTS,
            "policy: least-loaded",
            "reportDelay",
            "reportMetric");
    // A custom policy may read any of the other settings.
    boolean isBuiltIn =
        route.policy() instanceof StandardPolicy
            || route.policy().equals(RandomTwoLeastConnections.PROVIDER)
            || Stream.of(HashingPolicy.values()).anyMatch(each -> each.word().equals(policy));
    return isBuiltIn ? Stream.concat(serverSettings, checkBuiltInPolicies()) : serverSettings;
  }

  private Stream<InactiveSetting> checkBuiltInPolicies() {
    boolean weightsDiffer =
        route.hosts().stream().map(route.config()::weight).distinct().count() > 1;
    return Stream.of(
            // A weight of 0 applies under any policy, and zones are divided by weights.
            unless(
                !weightsDiffer || !UNWEIGHTED.contains(policy) || route.routing().zoneAware(),
                "a policy that reads weights other than 0, such as " + weightedAlternative(),
                "weights"),
            unless(
                weightsDiffer && policy.equals("least-requests"),
                "policy: least-requests and weights that differ",
                "activeRequestBias"),
            readBy("choices", "p2c"),
            readBy("decay", "peak-ewma"),
            readBy("failurePenalty", "peak-ewma"),
            readBy("reportChoices", "least-loaded"),
            readBy("reportPeriod", "least-loaded", "join-idle-queue"),
            readBy("hashing.points", "ring", "bounded-loads"),
            readBy("hashing.tableSize", "maglev"),
            readBy("hashing.balanceFactor", "bounded-loads"),
            readBy("hashing.sessions", "sticky"))
        .flatMap(each -> each);
  }

  private String weightedAlternative() {
    return switch (policy) {
      case "random" -> "weighted-random";
      case "round-robin" -> "weighted-round-robin";
      case "modulo" -> "ring";
      default -> "least-requests";
    };
  }

  private Stream<InactiveSetting> readBy(String setting, String... policies) {
    return unless(
        List.of(policies).contains(policy), "policy: " + String.join(" or ", policies), setting);
  }
}
