package dev.faultline.protocols.blocks.datanode;

import dev.faultline.node.Context;
import dev.faultline.protocols.blocks.Block;
import dev.faultline.protocols.blocks.BlockFact.CommandsAccepted;
import dev.faultline.protocols.blocks.BlockMessage;
import dev.faultline.protocols.blocks.BlockMessage.DataNodeReport;
import dev.faultline.protocols.blocks.BlockMessage.Register;
import dev.faultline.protocols.blocks.BlockMessage.ReportResponse;
import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import dev.faultline.protocols.blocks.BlockStoreSafetyRules;
import dev.faultline.protocols.blocks.CopyCommand;
import dev.faultline.protocols.blocks.ReplicaChange;
import dev.faultline.values.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A data node's registration with one name node. Each report repeats the changes that are not
 * acknowledged, so lost, duplicated and reordered messages do no harm.
 */
final class NameNodeRegistration {
  private static final long UNREGISTERED = -1;

  final NodeId nameNode;
  private final Context<BlockMessage> context;
  private final ReplicaVolume volume;
  private final ReplicaStore store;
  private final BlockCopier copier;
  private final BlockStoreSafetyRules rules;
  private final Map<Integer, ReplicaChange> unacknowledged = new LinkedHashMap<>();

  /**
   * The values of {@link #unacknowledged}, or null after a change. They pile up while a name node
   * is down.
   */
  private @Nullable List<ReplicaChange> changes;

  private long incarnation = BlockStoreClusterSetup.INITIAL_ID;
  private long registration = BlockStoreClusterSetup.INITIAL_ID;
  private long sequence;
  private long acknowledged;

  /** Responses to the reports up to this one are outdated. */
  private long outdated;

  NameNodeRegistration(
      Context<BlockMessage> context,
      NodeId nameNode,
      BlockStoreSafetyRules rules,
      ReplicaVolume volume,
      ReplicaStore store,
      BlockCopier copier) {
    this.context = context;
    this.nameNode = nameNode;
    this.rules = rules;
    this.volume = volume;
    this.store = store;
    this.copier = copier;
  }

  void restart() {
    incarnation = context.random().nextLong();
    requestFullReport();
  }

  /** Gives up the registration, so that the name node asks for a full report. */
  void requestFullReport() {
    registration = UNREGISTERED;
    report(false);
  }

  void report(boolean heartbeat) {
    if (changes == null) {
      changes = List.copyOf(unacknowledged.values());
    }
    context.send(
        nameNode,
        new DataNodeReport(
            incarnation,
            registration,
            ++sequence,
            acknowledged,
            volume.epoch,
            heartbeat,
            copier.running(),
            changes));
  }

  /** Reports a change at once, or after the response to earlier ones. */
  void replicaChanged(Block block, ReplicaChange.Kind kind) {
    if (unacknowledged.isEmpty()) {
      context.defer(() -> report(false));
    }
    addChange(block, kind);
  }

  void onRegister(Register request) {
    if (request.incarnation() != incarnation || request.sequence() <= outdated) {
      return;
    }
    registration = request.registration();
    outdated = sequence;
    unacknowledged.clear();
    changes = null;
    for (Replica replica : volume.list(block -> true)) {
      addChange(
          replica.written(),
          replica.corrupt() ? ReplicaChange.Kind.CORRUPT : ReplicaChange.Kind.STORED);
    }
    report(false);
  }

  void onResponse(ReportResponse response) {
    if (response.incarnation() != incarnation || response.sequence() <= outdated) {
      return;
    }
    outdated = response.sequence();
    if (changes == null || !changes.isEmpty()) {
      unacknowledged.values().removeIf(change -> change.sequence() <= response.sequence());
      changes = null;
      if (!unacknowledged.isEmpty() && response.sequence() == sequence) {
        context.defer(() -> report(false));
      }
    }
    boolean hasNews =
        response.epoch() > volume.epoch
            || !response.copies().isEmpty()
            || !response.deletions().isEmpty();
    if (hasNews && !rules.isFenced(response.epoch(), volume.epoch)) {
      execute(response);
    }
    acknowledged = response.sequence();
  }

  private void execute(ReportResponse response) {
    volume.epoch = response.epoch();
    context.report(new CommandsAccepted(response.epoch()));
    for (CopyCommand copy : response.copies()) {
      if (copy.sequence() > acknowledged) {
        copier.submit(copy);
      }
    }
    for (int block : response.deletions()) {
      // Otherwise the name node meant a replica that has been replaced since.
      if (!unacknowledged.containsKey(block)) {
        store.delete(block);
      }
    }
  }

  private void addChange(Block block, ReplicaChange.Kind kind) {
    unacknowledged.put(
        block.id(), new ReplicaChange(sequence + 1, block.id(), block.stamp(), kind));
    changes = null;
  }
}
