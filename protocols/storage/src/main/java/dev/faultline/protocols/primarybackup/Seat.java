package dev.faultline.protocols.primarybackup;

import dev.faultline.node.Context;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.ToMonitor;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** What the parts of one server share. */
record Seat(Context<PrimaryBackupMessage> context, Setup setup, int group, ReplicaLog log) {
  /** Above 0, or a heartbeat would overtake a batch on a narrow link, and have it sent again. */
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

  /** Of its group; the first is the preferred primary. */
  List<NodeId> members() {
    return setup.layout().members(group);
  }

  /** Of the monitors. */
  int majority() {
    return setup.layout().majority();
  }

  void send(NodeId to, PrimaryBackupMessage message) {
    context.send(to, message);
  }

  void tellMonitors(ToMonitor message) {
    setup.layout().monitors().forEach(monitor -> send(monitor, message));
  }

  void report(PrimaryBackupFact fact) {
    context.report(fact);
  }

  long bytes(int writes) {
    return HEADER_BYTES + (long) writes * config().writeBytes();
  }

  /** Those in sync without the silent ones, as far as {@code minInSync} allows. */
  List<NodeId> without(List<NodeId> inSync, Predicate<NodeId> silent) {
    int spare = Math.max(0, inSync.size() - config().leastInSync(members().size()));
    List<NodeId> left = new ArrayList<>(inSync);
    inSync.stream().filter(silent).limit(spare).forEach(left::remove);
    return left;
  }
}
