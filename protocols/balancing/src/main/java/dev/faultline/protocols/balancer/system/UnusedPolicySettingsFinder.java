package dev.faultline.protocols.balancer.system;

import static dev.faultline.simulation.InactiveSetting.unless;
import static java.util.Comparator.reverseOrder;

import dev.faultline.protocols.balancer.Route;
import dev.faultline.protocols.balancer.policy.BuiltInPolicy;
import dev.faultline.protocols.balancer.policy.BuiltInPolicy.Setting;
import dev.faultline.protocols.balancer.policy.Feedback;
import dev.faultline.simulation.InactiveSetting;
import java.util.List;
import java.util.stream.Stream;

/** Finds the settings that the selected policy ignores. */
record UnusedPolicySettingsFinder(Route route) {
  Stream<InactiveSetting> all() {
    Stream<InactiveSetting> serverSettings =
        unless(
            route.policy().feedback() == Feedback.LOAD_REPORTS,
            "policy: least-loaded",
            "reportDelay",
            "reportMetric");
    // A custom policy may read any of the other settings.
    return route.policy() instanceof BuiltInPolicy policy
        ? Stream.concat(serverSettings, check(policy))
        : serverSettings;
  }

  private Stream<InactiveSetting> check(BuiltInPolicy policy) {
    List<Setting> read = policy.settings();
    boolean weightsDiffer =
        route.hosts().stream().map(route.config()::weight).distinct().count() > 1;
    return Stream.of(
            // A weight of 0 applies under any policy, and zones are divided by weights.
            unless(
                !weightsDiffer || read.contains(Setting.WEIGHTS) || route.routing().zoneAware(),
                "a policy that reads weights other than 0, such as " + weightedAlternative(),
                "weights"),
            unless(
                weightsDiffer && read.contains(Setting.ACTIVE_REQUEST_BIAS),
                "policy: least-requests and weights that differ",
                "activeRequestBias"),
            unlessRead(read, Setting.CHOICES, "choices"),
            unlessRead(read, Setting.DECAY, "decay"),
            unlessRead(read, Setting.FAILURE_PENALTY, "failurePenalty"),
            unlessRead(read, Setting.REPORT_CHOICES, "reportChoices"),
            unlessRead(read, Setting.REPORT_PERIOD, "reportPeriod"),
            unlessRead(read, Setting.POINTS, "hashing.points"),
            unlessRead(read, Setting.TABLE_SIZE, "hashing.tableSize"),
            unlessRead(read, Setting.BALANCE_FACTOR, "hashing.balanceFactor"),
            unlessRead(read, Setting.SESSIONS, "hashing.sessions"))
        .flatMap(each -> each);
  }

  private String weightedAlternative() {
    return switch (route.policy().word()) {
      case "random" -> "weighted-random";
      case "round-robin" -> "weighted-round-robin";
      case "modulo" -> "ring";
      default -> "least-requests";
    };
  }

  private static Stream<InactiveSetting> unlessRead(
      List<Setting> read, Setting setting, String key) {
    List<String> readers =
        BuiltInPolicy.all().stream()
            .filter(policy -> policy.settings().contains(setting))
            .map(BuiltInPolicy::word)
            .sorted(reverseOrder())
            .toList();
    return unless(read.contains(setting), "policy: " + String.join(" or ", readers), key);
  }
}
