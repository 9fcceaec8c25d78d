package dev.faultline.protocols.services.kubelet;

import dev.faultline.node.ConnectionListener;
import dev.faultline.node.ContainerRuntime;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.Shutdown;
import dev.faultline.protocols.kit.PeriodicTimer;
import dev.faultline.protocols.services.ApiObject;
import dev.faultline.protocols.services.ApiObject.Lifecycle;
import dev.faultline.protocols.services.ApiObject.Pod;
import dev.faultline.protocols.services.ApiObject.PodStatus;
import dev.faultline.protocols.services.ControlPlaneNodeIds;
import dev.faultline.protocols.services.KubernetesSafetyRules;
import dev.faultline.protocols.services.ServicesMessage;
import dev.faultline.protocols.services.ServicesMessage.ImageAvailable;
import dev.faultline.protocols.services.ServicesMessage.PodMetric;
import dev.faultline.protocols.services.ServicesMessage.PodUsage;
import dev.faultline.protocols.services.ServicesMessage.ProbeKind;
import dev.faultline.protocols.services.ServicesMessage.ProbeRequest;
import dev.faultline.protocols.services.ServicesMessage.ProbeResponse;
import dev.faultline.protocols.services.ServicesMessage.PullImage;
import dev.faultline.protocols.services.ServicesMessage.RenewLease;
import dev.faultline.protocols.services.ServicesMessage.Scope;
import dev.faultline.protocols.services.ServicesMessage.ShuttingDown;
import dev.faultline.protocols.services.ServicesMessage.WatchEvents;
import dev.faultline.protocols.services.app.PodApplication;
import dev.faultline.protocols.services.config.AutoscalerSpec;
import dev.faultline.protocols.services.plan.ResolvedCallGraph;
import dev.faultline.protocols.services.plan.ResolvedService;
import dev.faultline.protocols.services.watch.ApiWatch;
import dev.faultline.protocols.services.watch.EndpointTable;
import dev.faultline.protocols.services.watch.InitialClusterState;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/** The node of a host. It runs the pods that are bound to it, and also acts as its kube-proxy. */
public final class Kubelet implements Node<ServicesMessage>, ConnectionListener<ServicesMessage> {

  /** A quarter of the default {@code nodeLeaseDurationSeconds}. */
  static final Duration LEASE_RENEW_INTERVAL = Duration.ofSeconds(10);

  private final Context<ServicesMessage> context;
  private final ApiWatch watch;
  private final KubeletContext host;

  /** The pods that are bound to this host, as the API server last showed them. */
  private final SequencedMap<NodeId, Pod> pods = new LinkedHashMap<>();

  private final SequencedMap<NodeId, PodWorker> workers = new LinkedHashMap<>();
  private boolean hasSynced;
  private long usageReadNanos;
  private @Nullable Shutdown shutdown;

  private record View(int pods, long ready, long revision) {}

  public Kubelet(
      Context<ServicesMessage> context,
      ResolvedCallGraph plan,
      InitialClusterState initial,
      KubernetesSafetyRules rules) {
    this.context = context;
    this.watch = new ApiWatch(context, Scope.NODE, this::changed);
    this.host =
        new KubeletContext(
            context,
            plan,
            rules,
            ContainerRuntime.of(context, plan.config().cluster().hostCpu()),
            new EndpointTable(context, plan, initial, rules, Duration.ZERO),
            new HashSet<>(),
            plan.config().cluster().autoscaler().isEmpty() || initial.hasHost(context.self()),
            this::report);
    initial.podsOn(context.self()).forEach(pod -> pods.put(pod.name(), pod));
  }

  @Override
  public void start() {
    watch.start();
    hasSynced = watch.isSynced();
    if (hasSynced) {
      pods.values().forEach(pod -> addWorker(pod).startWarm());
    }
    sendHeartbeat();
    PeriodicTimer.start(context, "lease", LEASE_RENEW_INTERVAL, this::sendHeartbeat);
    usageReadNanos = context.nanoTime();
    if (host.plan().services().stream().anyMatch(Kubelet::scalesOnCpu)) {
      PeriodicTimer.start(
          context, "cpu usage", PodApplication.METRIC_RESOLUTION, this::reportUsage);
    }
  }

  private static boolean scalesOnCpu(ResolvedService service) {
    return service.spec().autoscaler().flatMap(AutoscalerSpec::cpuUtilization).isPresent();
  }

  private void sendHeartbeat() {
    NodeId self = context.self();
    context.send(
        ControlPlaneNodeIds.API_SERVER,
        shutdown == null ? new RenewLease(self) : new ShuttingDown(self));
  }

  private void reportUsage() {
    long elapsed = Math.max(1, context.nanoTime() - usageReadNanos);
    usageReadNanos += elapsed;
    for (PodWorker worker : workers.values()) {
      if (scalesOnCpu(worker.service())) {
        worker
            .takeCpuNanos()
            .ifPresent(used ->
                context.send(
                    ControlPlaneNodeIds.CONTROLLER_MANAGER,
                    new PodUsage(
                        worker.name(),
                        PodMetric.MILLICORES,
                        1000.0 * (double) used / (double) elapsed)));
      }
    }
  }

  private void changed(List<ApiObject> objects) {
    host.endpoints().changed(objects, watch.revision(), !hasSynced);
    hasSynced = true;
    for (ApiObject object : objects) {
      if (object instanceof Pod pod && pod.isOn(context.self())) {
        pods.put(pod.name(), pod);
      }
    }
    List.copyOf(pods.values()).forEach(this::sync);
    exitIfDone();
  }

  /** Makes a pod's container follow the API server, and the API server's status the container. */
  private void sync(Pod pod) {
    PodWorker worker = workers.get(pod.name());
    if (pod.lifecycle() == Lifecycle.DELETED) {
      pods.remove(pod.name());
      if (worker != null && host.plan().deletesPodsAtOnce(pod.service())) {
        worker.terminate();
        report(worker);
      } else {
        workers.remove(pod.name());
      }
      return;
    }
    boolean shouldRun = pod.isActive() && shutdown == null;
    if (worker == null) {
      worker = addWorker(pod);
      if (shouldRun) {
        worker.start();
      }
    }
    if (!shouldRun) {
      worker.terminate();
    }
    report(worker);
  }

  private PodWorker addWorker(Pod pod) {
    PodWorker worker = new PodWorker(host, pod);
    workers.put(pod.name(), worker);
    return worker;
  }

  private void report(PodWorker worker) {
    Pod stored = pods.get(worker.name());
    if (stored != null) {
      PodStatus status = worker.status();
      // Until the API server has stored its termination, a pod may have to run after a reboot.
      if (worker.hasTerminated() && !stored.isActive()) {
        worker.removeContainer();
        watch.write(List.of(stored.with(status).deleted()));
      } else if (!status.equals(stored.status())) {
        watch.write(List.of(stored.with(status)));
      }
    } else if (worker.hasTerminated() && workers.remove(worker.name()) != null) {
      // The container of a force-deleted pod outlives its object.
      worker.removeContainer();
      exitIfDone();
    }
  }

  @Override
  public void receive(NodeId from, ServicesMessage message) {
    switch (message) {
      case WatchEvents events -> watch.receive(events);
      case ProbeResponse response -> worker(from).ifPresent(worker -> worker.probed(response));
      case ImageAvailable(NodeId pod, long number) ->
          worker(pod).ifPresent(worker -> worker.image().available(number));
      default -> {} // No other message is sent to a kubelet.
    }
  }

  @Override
  public void refused(NodeId peer, ServicesMessage message) {
    if (message instanceof ProbeRequest(ProbeKind kind, long number)) {
      receive(peer, new ProbeResponse(kind, number, false));
    } else if (message instanceof PullImage(NodeId pod, long number)) {
      worker(pod).ifPresent(worker -> worker.image().refused(number));
    }
  }

  @Override
  public void disconnected(NodeId peer) {
    // Probes and pulls time out, and the runtime reports the end of a container.
  }

  private Optional<PodWorker> worker(NodeId pod) {
    return Optional.ofNullable(workers.get(pod));
  }

  /** Graceful node shutdown: terminates the pods, and exits when they are deleted. */
  @Override
  public void stop(Shutdown signal) {
    shutdown = signal;
    sendHeartbeat();
    workers.values().forEach(PodWorker::terminate);
    exitIfDone();
  }

  private void exitIfDone() {
    if (shutdown != null && pods.isEmpty() && workers.isEmpty()) {
      shutdown.exit();
    }
  }

  @Override
  public Record view() {
    long ready = workers.values().stream().filter(worker -> worker.status().isReady()).count();
    return new View(workers.size(), ready, watch.revision());
  }
}
