package dev.faultline.protocols.mapreduce.master;

import dev.faultline.node.Context;
import dev.faultline.protocols.mapreduce.MapReduceClusterSetup;
import dev.faultline.protocols.mapreduce.MapReduceFact.WorkerLost;
import dev.faultline.protocols.mapreduce.MapReduceFact.WorkerRegistered;
import dev.faultline.protocols.mapreduce.MapReduceMessage;
import dev.faultline.protocols.mapreduce.MasterId;
import dev.faultline.values.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/** The workers of a master: which are registered, and which need a new assignment. */
final class WorkerRegistry {
  private final Context<MapReduceMessage> context;
  private final MapReduceClusterSetup cluster;
  private final MasterId master;
  private final List<WorkerState> all = new ArrayList<>();
  private final Queue<WorkerState> changed = new ArrayDeque<>();
  private int registered;

  WorkerRegistry(
      Context<MapReduceMessage> context, MapReduceClusterSetup cluster, MasterId master) {
    this.context = context;
    this.cluster = cluster;
    this.master = master;
    cluster.workers().forEach(node -> all.add(new WorkerState(node, all.size())));
  }

  List<WorkerState> all() {
    return all;
  }

  WorkerState get(NodeId node) {
    return all.get(cluster.storage().indexOf(node));
  }

  boolean areAllRegistered() {
    return registered == all.size();
  }

  /** Returns the number of slots of the registered workers. */
  int slots() {
    return registered * cluster.config().slots();
  }

  void register(WorkerState worker) {
    worker.registered = true;
    registered++;
    context.report(new WorkerRegistered(master, worker.node));
  }

  void unregister(WorkerState worker, boolean restarted) {
    worker.registered = false;
    registered--;
    context.report(
        new WorkerLost(master, worker.node, restarted, worker.silentNanos(context.nanoTime())));
  }

  void markChanged(WorkerState worker) {
    if (!worker.changed) {
      worker.changed = true;
      changed.add(worker);
    }
  }

  void sendChanges() {
    while (!changed.isEmpty()) {
      WorkerState worker = changed.remove();
      context.send(worker.node, worker.nextAssignment(master, false));
    }
  }

  void pingAll() {
    changed.clear();
    for (WorkerState worker : all) {
      context.send(worker.node, worker.nextAssignment(master, true));
    }
  }
}
