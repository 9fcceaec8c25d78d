package dev.faultline.protocols.services.system;

import static dev.faultline.simulation.InactiveSetting.unless;

import dev.faultline.protocols.balancer.calls.UnusedRetrySettingsFinder;
import dev.faultline.protocols.services.config.CallEdgeSettings;
import dev.faultline.protocols.services.plan.ResolvedCall;
import dev.faultline.protocols.services.plan.ResolvedCallEdge;
import dev.faultline.protocols.services.plan.ResolvedCallGraph;
import dev.faultline.protocols.services.plan.ResolvedService;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.RunSettings;
import dev.faultline.values.Durations;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the settings of one caller's edges that have no effect.
 *
 * @param path the prefix of the caller's settings
 * @param calls all calls that it can make, including fallbacks
 * @param deadline the timeout that bounds all of them, if known
 */
record UnusedCallSettingsFinder(
    ResolvedCallGraph plan,
    String path,
    List<ResolvedCallEdge> edges,
    List<ResolvedCall> calls,
    Optional<Duration> deadline) {

  static Stream<InactiveSetting> of(ResolvedCallGraph plan, RunSettings run) {
    Optional<Duration> ofWorkload = run.workload().map(WorkloadSettings::timeout);
    return Stream.concat(
            plan.services().stream().map(service -> of(plan, service)),
            Stream.of(
                new UnusedCallSettingsFinder(
                    plan, "ingress.", plan.ingressEdges(), plan.routes(), ofWorkload)))
        .flatMap(finder -> IntStream.range(0, finder.edges.size()).boxed().flatMap(finder::ofEdge));
  }

  private static UnusedCallSettingsFinder of(ResolvedCallGraph plan, ResolvedService service) {
    List<ResolvedCall> calls =
        service.endpoints().stream()
            .flatMap(endpoint -> endpoint.steps().stream())
            .flatMap(step -> step.calls().stream())
            .flatMap(call -> Stream.concat(Stream.of(call), call.fallback().stream()))
            .toList();
    return new UnusedCallSettingsFinder(
        plan, "services." + service.name() + ".", service.edges(), calls, Optional.empty());
  }

  private Stream<InactiveSetting> ofEdge(int index) {
    ResolvedCallEdge edge = edges.get(index);
    CallEdgeSettings settings = edge.settings();
    ResolvedService callee = plan.service(edge.callee());
    boolean hasSeveralEndpoints = callee.spec().database().isEmpty();
    List<Duration> timeouts =
        calls.stream()
            .filter(call -> call.edge() == index)
            .map(call -> Duration.ofNanos(call.timeoutNanos()))
            .toList();
    Duration longest = Collections.max(timeouts);
    Duration timeLeft = deadline.filter(time -> time.compareTo(longest) < 0).orElse(longest);
    String prefix = path + "edges." + callee.name() + ".";
    return Stream.of(
            new UnusedRetrySettingsFinder(
                    "", edge.calls(), hasSeveralEndpoints, Optional.of(timeLeft))
                .all(),
            unless(
                timeouts.contains(settings.timeout()),
                "a call without a timeout of its own",
                "timeout"),
            unless(
                timeLeft.equals(longest),
                "a value below the workload.timeout of " + Durations.format(timeLeft),
                "timeout"),
            unless(
                hasSeveralEndpoints,
                "several pods to pick from, but only a database's primary gets requests",
                "policy"),
            unless(settings.propagateDeadline(), "propagateDeadline: true", "deadlineMargin"))
        .flatMap(each -> each)
        .map(setting -> new InactiveSetting(prefix + setting.name(), setting.needs()));
  }
}
