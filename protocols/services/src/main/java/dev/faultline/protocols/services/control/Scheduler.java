package dev.faultline.protocols.services.control;

import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.services.ApiObject;
import dev.faultline.protocols.services.ApiObject.Pod;
import dev.faultline.protocols.services.ServicesFact;
import dev.faultline.protocols.services.ServicesMessage;
import dev.faultline.protocols.services.ServicesMessage.Scope;
import dev.faultline.protocols.services.ServicesMessage.WatchEvents;
import dev.faultline.protocols.services.plan.ResolvedCallGraph;
import dev.faultline.protocols.services.watch.ApiWatch;
import dev.faultline.protocols.services.watch.ClusterState;
import dev.faultline.protocols.services.watch.InitialClusterState;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** Binds pending pods to hosts. */
public final class Scheduler implements Node<ServicesMessage> {

  private final Context<ServicesMessage> context;
  private final ResolvedCallGraph plan;
  private final ClusterState state;
  private final ApiWatch watch;

  /** The pending pods in order of arrival, each with whether it was found unschedulable. */
  private final SequencedMap<NodeId, Pending> pending = new LinkedHashMap<>();

  private record Pending(Pod pod, boolean isReported) {}

  private record View(int pending, long revision) {}

  public Scheduler(
      Context<ServicesMessage> context, ResolvedCallGraph plan, InitialClusterState initial) {
    this.context = context;
    this.plan = plan;
    this.state = new ClusterState(initial.objects());
    this.watch = new ApiWatch(context, Scope.ALL, this::changed);
    state.pods().forEach(this::track);
  }

  @Override
  public void start() {
    watch.start();
  }

  @Override
  public void receive(NodeId from, ServicesMessage message) {
    if (message instanceof WatchEvents events) {
      watch.receive(events);
    }
  }

  private void changed(List<ApiObject> objects) {
    for (ApiObject object : objects) {
      state.put(object);
      if (object instanceof Pod pod) {
        track(pod);
      }
    }
    if (!pending.isEmpty()) {
      schedule();
    }
  }

  private void track(Pod pod) {
    if (pod.isActive() && pod.host().isEmpty()) {
      pending.put(pod.name(), new Pending(pod, false));
    } else {
      pending.remove(pod.name());
    }
  }

  /** Binds all pods in one write, so that a pass on an outdated view is rejected as a whole. */
  private void schedule() {
    PodPlacer placer = new PodPlacer(plan, state, context.topology()::locality);
    List<Pod> bound = new ArrayList<>();
    for (Pending next : List.copyOf(pending.values())) {
      Optional<Pod> placed = placer.place(next.pod());
      placed.ifPresent(bound::add);
      if (placed.isEmpty() && !next.isReported()) {
        pending.put(next.pod().name(), new Pending(next.pod(), true));
        context.report(new ServicesFact.PodUnschedulable(next.pod().name()));
      }
    }
    watch.write(bound);
  }

  @Override
  public Record view() {
    return new View(pending.size(), watch.revision());
  }
}
