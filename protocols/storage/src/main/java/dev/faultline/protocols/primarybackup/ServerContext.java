package dev.faultline.protocols.primarybackup;

import dev.faultline.node.Context;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.ToMonitor;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The context, configuration and log that the components of one server share. */
record ServerContext(
    Context<PrimaryBackupMessage> context, Setup setup, int group, ReplicaLog log) {
  /** Must be positive, or on a slow link a heartbeat would overtake a batch and cause a resend. */
  private static final int HEADER_BYTES = 32;

  NodeId self() {
    return context.self();
  }

  long now() {
    return context.nanoTime();
  }

  PrimaryBackupConfig config() {
    return setup.config();
  }

  PrimaryBackupRules rules() {
    return setup.rules();
  }

  /** Returns the servers of this server's group; the first is the preferred primary. */
  List<NodeId> members() {
    return setup.layout().members(group);
  }

  int monitorMajority() {
    return setup.layout().majority();
  }

  void send(NodeId to, PrimaryBackupMessage message) {
    context.send(to, message);
  }

  void sendToMonitors(ToMonitor message) {
    setup.layout().monitors().forEach(monitor -> send(monitor, message));
  }

  void report(PrimaryBackupFact fact) {
    context.report(fact);
  }

  long bytes(int writes) {
    return HEADER_BYTES + (long) writes * config().writeBytes();
  }

  /** Returns the in-sync set without unresponsive servers, as far as {@code minInSync} allows. */
  List<NodeId> shrinkInSync(List<NodeId> inSync, Predicate<NodeId> unresponsive) {
    int removable = Math.max(0, inSync.size() - config().leastInSync(members().size()));
    List<NodeId> remaining = new ArrayList<>(inSync);
    inSync.stream().filter(unresponsive).limit(removable).forEach(remaining::remove);
    return remaining;
  }
}
