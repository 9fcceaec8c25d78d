package dev.faultline.protocols.services.system;

import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.diagnostic.DiagnosticTypes;
import dev.faultline.diagnostic.ModelScope;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.services.IngressWorkloadService;
import dev.faultline.protocols.services.KubernetesSafetyRules;
import dev.faultline.protocols.services.ServicesDiagnostics;
import dev.faultline.protocols.services.config.ServicesConfig;
import dev.faultline.protocols.services.flawed.FlawTrackingKubernetesRules;
import dev.faultline.protocols.services.flawed.ServicesFlaws;
import dev.faultline.protocols.services.plan.ResolvedCallGraph;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Tier;
import dev.faultline.simulation.loading.BuiltInProtocol;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The protocol {@code services}: a call graph in containers, as Kubernetes runs them. */
@BuiltInProtocol("services")
public final class ServicesProtocol extends DeclaredProtocol<ServicesConfig>
    implements ModelScope.Provider {

  static final Tier HOSTS = new Tier("hosts", 'h', 3, 1);

  public ServicesProtocol() {
    super(
        ServicesFlaws.addTo(
            ProtocolSpec.named(
                    "services",
                    "Your own architecture: services that call each other, in pods on the hosts h1 onwards, with probes, rollouts, autoscaling and alerts (after Kubernetes and Prometheus).")
                .services(IngressWorkloadService.NAME)
                .tiers(HOSTS)));
  }

  @Override
  public ServicesConfig defaults() {
    return ServicesConfig.DEFAULT;
  }

  @Override
  public boolean multiplexes() {
    return true;
  }

  @Override
  public void checkUpgrade(ServicesConfig config, ServicesConfig upgraded) {
    throw new IllegalArgumentException(
        "the protocol services does not support system.upgrade; use the fault rollout");
  }

  @Override
  public List<InactiveSetting> inactiveSettings(ServicesConfig config, RunSettings run) {
    return new UnusedSettingsFinder(config, run).all();
  }

  @Override
  public List<DiagnosticType> diagnosticTypes() {
    return DiagnosticTypes.declaredIn(ServicesDiagnostics.class);
  }

  @Override
  public ModelScope scope() {
    return new ModelScope(
        "Kubernetes, with Istio and Prometheus",
        List.of(
            "synchronous calls, with threads, CPU, pools, timeouts and retries",
            "probes, restarts, rollouts, canaries and drains",
            "scheduling, dead hosts and autoscaling on CPU or busy threads",
            "database failover",
            "alerts on errors, latency and replicas"),
        List.of(
            "memory use",
            "start-up CPU and warm-up",
            "volume attachment",
            "DNS",
            "cloud load balancers and controllers",
            "idle timeouts of HTTP connections, and conntrack",
            "the cost and life cycle of sidecars",
            "message queues and asynchronous calls",
            "the cancellation of a call before its deadline",
            "init containers, DaemonSets and Jobs",
            "priorities, preemption, node selectors and taints",
            "routing by path, header or session, and kube-proxy's by topology",
            "stored data and replication lag",
            "PromQL and Alertmanager"));
  }

  @Override
  public Deployment<?> deploy(ServicesConfig config, List<NodeId> nodes, Optional<String> flaw) {
    return new ServicesDeployment(
        ResolvedCallGraph.of(config), nodes, rules(flaw, KubernetesSafetyRules::new));
  }

  @Override
  public Optional<Deployment<?>> deployComparing(
      ServicesConfig config, List<NodeId> nodes, Consumer<String> differs) {
    KubernetesSafetyRules rules =
        new FlawTrackingKubernetesRules(variants(KubernetesSafetyRules.class, differs));
    return Optional.of(new ServicesDeployment(ResolvedCallGraph.of(config), nodes, rules));
  }
}
