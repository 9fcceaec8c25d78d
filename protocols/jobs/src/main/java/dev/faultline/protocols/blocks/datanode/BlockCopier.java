package dev.faultline.protocols.blocks.datanode;

import dev.faultline.flow.BulkTransfer;
import dev.faultline.node.Context;
import dev.faultline.protocols.blocks.Block;
import dev.faultline.protocols.blocks.BlockFact.CopyEnded;
import dev.faultline.protocols.blocks.BlockFact.CopyStarted;
import dev.faultline.protocols.blocks.CopyCommand;
import dev.faultline.protocols.blocks.config.StorageConfig;
import dev.faultline.protocols.blocks.transfer.BlockTransferClient;
import dev.faultline.values.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Sends the copies that name nodes command. After a failover the commands of two can exceed the
 * stream limit, so the rest wait.
 */
final class BlockCopier {
  private final Context<?> context;
  private final StorageConfig config;
  private final ReplicaStore store;
  private final BlockTransferClient transfers;
  private final Deque<CopyCommand> waiting = new ArrayDeque<>(1);
  private int running;

  BlockCopier(
      Context<?> context, StorageConfig config, ReplicaStore store, BlockTransferClient transfers) {
    this.context = context;
    this.config = config;
    this.store = store;
    this.transfers = transfers;
  }

  int running() {
    return running;
  }

  void submit(CopyCommand command) {
    waiting.add(command);
    startWaiting();
  }

  private void startWaiting() {
    while (running < config.hdfs().maxStreams() && !waiting.isEmpty()) {
      CopyCommand command = waiting.remove();
      store
          .serve(command.block().id(), command.block().stamp())
          .ifPresent(content -> copy(content, command.targets()));
    }
  }

  private void copy(Block content, List<NodeId> targets) {
    running++;
    context.report(new CopyStarted(content, targets));
    BulkTransfer transfer = BulkTransfer.copy(context.self(), targets, content.length());
    transfers.write(
        config.copyBandwidth().map(transfer::throttledTo).orElse(transfer),
        content,
        Optional.empty(),
        failure -> {
          running--;
          context.report(new CopyEnded(content, targets, failure.isEmpty()));
          startWaiting();
        });
  }
}
