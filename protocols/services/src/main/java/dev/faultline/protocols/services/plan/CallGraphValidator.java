package dev.faultline.protocols.services.plan;

import dev.faultline.fault.PodNames;
import dev.faultline.protocols.balancer.policy.BuiltInPolicy;
import dev.faultline.protocols.balancer.policy.Feedback;
import dev.faultline.protocols.balancer.policy.OtherSystemsPolicyNames;
import dev.faultline.protocols.balancer.policy.PolicyName;
import dev.faultline.protocols.services.callgraph.CallGraph;
import dev.faultline.protocols.services.config.AntiAffinityTerm;
import dev.faultline.protocols.services.config.CallEdgeSettings;
import dev.faultline.protocols.services.config.MonitoringSpec;
import dev.faultline.protocols.services.config.RouteSpec;
import dev.faultline.protocols.services.config.ServiceSpec;
import dev.faultline.protocols.services.config.ServicesConfig;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/** Validates the settings as a whole, where no single record of them can. */
record CallGraphValidator(ServicesConfig config, ServiceReferenceResolver declared) {

  /** Limits memory: a pod keeps state for each pod that it has called. */
  private static final long MAX_POD_PAIRS = 10_000_000;

  /** The policies that need no reports from servers. */
  private static final List<String> POLICIES =
      BuiltInPolicy.all().stream()
          .filter(policy -> policy.feedback() == Feedback.NONE)
          .map(BuiltInPolicy::word)
          .toList();

  /** Throws an {@link IllegalArgumentException} with the path of the first invalid setting. */
  void run() {
    config.routes().forEach(this::requireValidRoute);
    CallCycleCheck.run(declared);
    long pairs = 0;
    for (String name : config.services().keySet()) {
      ServiceSpec spec = declared.service(name);
      NavigableSet<String> callees = declared.calleesOf(name);
      declared.internalEndpoints(name);
      requireDistinctFromPods(name);
      requireValidEdges(name, "services." + name, spec.edges(), declared.namesCalledBy(name));
      requireKnownServices(name, spec.pod().podAntiAffinityTerms());
      for (String callee : callees) {
        pairs += (long) spec.maxReplicas() * declared.service(callee).maxReplicas();
      }
    }
    if (pairs > MAX_POD_PAIRS) {
      throw new IllegalArgumentException(
          "services: expected at most "
              + MAX_POD_PAIRS
              + " pairs of a pod and a pod that it may call, got "
              + pairs);
    }
    requireValidEdges(
        CallGraph.INGRESS,
        "ingress",
        config.ingress().edges(),
        ServiceReferenceResolver.namesOf(declared.routes(config.ingress()).keySet().stream()));
    config.monitoring().ifPresent(this::requireValidRules);
  }

  private void requireValidRoute(String name, RouteSpec route) {
    String path = "routes." + name;
    if (route.backends().isEmpty() == route.weights().isEmpty()) {
      throw new IllegalArgumentException(path + ": expected exactly one of backends and weights");
    }
    for (String service : route.services()) {
      declared.service(
          service, path + (route.weights().isEmpty() ? ".backends" : ".weights." + service));
    }
    if (config.services().containsKey(name) && !route.services().contains(name)) {
      throw new IllegalArgumentException(
          path
              + ": hides the service of this name; lead to that service too, or rename one of them");
    }
  }

  private void requireKnownServices(String name, List<AntiAffinityTerm> terms) {
    for (int i = 0; i < terms.size(); i++) {
      String path = "services." + name + ".podAntiAffinityTerms[" + i + "].services";
      terms.get(i).services().forEach(other -> declared.service(other, path));
    }
  }

  private void requireDistinctFromPods(String name) {
    Optional<String> owner =
        PodNames.serviceOf(name).filter(service -> config.services().containsKey(service));
    if (owner.isPresent()) {
      throw new IllegalArgumentException(
          "services." + name + ": a pod of " + owner.get() + " has this name; choose another");
    }
  }

  private void requireValidEdges(
      String caller,
      String ofCaller,
      SortedMap<String, CallEdgeSettings> edges,
      Set<String> callees) {
    edges.forEach((callee, settings) -> {
      String path = ofCaller + ".edges." + callee;
      declared.backendsOf(callee, path);
      if (!callees.contains(callee)) {
        throw new IllegalArgumentException(
            path
                + ": "
                + caller
                + " never calls "
                + callee
                + "; add it to "
                + (caller.equals(CallGraph.INGRESS)
                    ? "ingress.routes"
                    : "the calls of an endpoint"));
      }
      requireKnownPolicy(settings.policy(), path);
      settings.mesh().ifPresent(mesh -> requireKnownPolicy(mesh.policy(), path + ".mesh"));
      try {
        settings.calls();
      } catch (IllegalArgumentException conflict) {
        throw new IllegalArgumentException(path + "." + conflict.getMessage(), conflict);
      }
    });
  }

  private static void requireKnownPolicy(PolicyName policy, String path) {
    if (!POLICIES.contains(policy.word())) {
      throw OtherSystemsPolicyNames.unknown(path + ".policy", policy, POLICIES, "");
    }
  }

  private void requireValidRules(MonitoringSpec monitoring) {
    if (monitoring.slo().isEmpty() && monitoring.alerts().isEmpty()) {
      throw new IllegalArgumentException(
          "monitoring: expected the key 'slo', such as 99.9%, or 'alerts'");
    }
    monitoring.slo().ifPresent(slo -> requireScope(slo.service(), "monitoring.slo.service"));
    monitoring
        .alerts()
        .forEach(
            (name, rule) -> requireScope(rule.service(), "monitoring.alerts." + name + ".service"));
  }

  private void requireScope(String name, String path) {
    if (!name.equals(CallGraph.INGRESS)) {
      declared.service(name, path);
    }
  }
}
