package dev.faultline.protocols.services.system;

import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultRule;
import dev.faultline.protocols.services.config.EdgeSettings;
import dev.faultline.protocols.services.config.ServiceSpec;
import dev.faultline.protocols.services.config.ServicesConfig;
import dev.faultline.protocols.services.config.Strategy;
import dev.faultline.simulation.Healing;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.RunSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Finds the settings that other settings make ineffective. */
record InactiveSettingsFinder(ServicesConfig config, RunSettings run) {

  /** Returns the effects of a run's single and repeated faults. */
  static Stream<Effect> effects(RunSettings run) {
    return Stream.concat(
        run.actions().stream().map(FaultAction::effect),
        run.rules().stream().map(FaultRule::effect));
  }

  List<InactiveSetting> all() {
    List<Stream<InactiveSetting>> found = new ArrayList<>();
    config.services().forEach((name, spec) -> found.add(ofService("services." + name + ".", spec)));
    found.add(ofEdges("ingress.", config.ingress().edges()));
    found.add(
        InactiveSetting.unless(run.recovery() != Healing.NONE, "recovery: true", "recoverWithin"));
    config
        .monitoring()
        .ifPresent(monitoring ->
            monitoring
                .alerts()
                .forEach((name, rule) ->
                    found.add(
                        InactiveSetting.unless(
                            rule.metric().isOfRequests(),
                            "metric: error-ratio or slow-ratio",
                            "monitoring.alerts." + name + ".window"))));
    return found.stream().flatMap(each -> each).toList();
  }

  private static Stream<InactiveSetting> ofService(String path, ServiceSpec spec) {
    return Stream.of(
            InactiveSetting.unless(
                spec.pod().resources().requests().memory().isEmpty(),
                "requests.memory to be omitted: it is only that setting's default, as memory use is not simulated",
                path + "resources.limits.memory"),
            InactiveSetting.unless(
                spec.strategy().type() == Strategy.Type.ROLLING_UPDATE,
                "type: RollingUpdate",
                path + "strategy.rollingUpdate"),
            InactiveSetting.unless(
                !spec.process().threads().isUnlimited(), "a limit on threads", path + "queue"),
            InactiveSetting.unless(
                spec.maxReplicas() > 1,
                "a standby: replicas of 2 or more",
                path + "database.failover"),
            InactiveSetting.unless(
                spec.replicas() > 0, "replicas above 0, as in Kubernetes", path + "autoscaler"),
            ofEdges(path, spec.edges()))
        .flatMap(each -> each);
  }

  private static Stream<InactiveSetting> ofEdges(
      String path, SortedMap<String, EdgeSettings> edges) {
    return edges.entrySet().stream()
        .flatMap(edge -> ofEdge(path + "edges." + edge.getKey() + ".", edge.getValue()));
  }

  private static Stream<InactiveSetting> ofEdge(String path, EdgeSettings edge) {
    return Stream.concat(
        InactiveSetting.unless(
            edge.retries().isPresent() || edge.hedging().isPresent(),
            "retries or hedging",
            path + "budget",
            path + "throttle"),
        InactiveSetting.unless(
            edge.propagateDeadline(), "propagateDeadline: true", path + "deadlineMargin"));
  }
}
