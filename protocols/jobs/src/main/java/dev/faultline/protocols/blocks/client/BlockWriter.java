package dev.faultline.protocols.blocks.client;

import dev.faultline.flow.BulkTransfer;
import dev.faultline.protocols.blocks.Block;
import dev.faultline.protocols.blocks.BlockFact.BlockAcknowledged;
import dev.faultline.protocols.blocks.BlockFact.PipelineFailed;
import dev.faultline.protocols.blocks.BlockFact.PipelineRecovered;
import dev.faultline.protocols.blocks.FileOperationStatus;
import dev.faultline.protocols.blocks.NameNodeCall;
import dev.faultline.protocols.blocks.NameNodeCallResult.AdditionalNode;
import dev.faultline.protocols.blocks.NameNodeCallResult.Allocated;
import dev.faultline.protocols.blocks.config.HdfsConfig;
import dev.faultline.protocols.blocks.transfer.BlockTransferClient;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Writes to one block and commits it. If a pipeline cannot be set up, a new block is abandoned for
 * another. If it breaks later, the write continues on the other nodes under a new stamp, which
 * makes the replica of the failed node stale.
 */
final class BlockWriter extends SequentialAsyncSteps {

  /** The data for one block; the last part closes the file. */
  record Part(long length, long digest, boolean last) {}

  private final ClientContext client;
  private final HdfsConfig config;
  private final long lease;
  private final Part part;
  private final List<NodeId> excluded;
  private final Consumer<FileOperationStatus> done;
  private final List<NodeId> pipeline = new ArrayList<>();
  private int abandoned;
  private boolean recovering;
  private boolean streaming;

  /** The bytes that the pipeline had before the current transfer. */
  private long sent;

  /**
   * Creates a writer that adds failed nodes to {@code excluded}, which the blocks of a file share.
   */
  BlockWriter(
      ClientContext client,
      long lease,
      Part part,
      List<NodeId> excluded,
      Consumer<FileOperationStatus> done) {
    this.client = client;
    this.config = client.cluster().hdfs();
    this.lease = lease;
    this.part = part;
    this.excluded = excluded;
    this.done = done;
  }

  BlockWriter allocate() {
    requestStamp(
        new NameNodeCall.Allocate(lease, part.length(), excluded),
        block -> {
          pipeline.clear();
          pipeline.addAll(block.pipeline());
          if (block.base().isPresent() && needsReplacement(block)) {
            recover(block);
          } else {
            stream(block);
          }
        });
    return this;
  }

  private void stream(Allocated block) {
    if (pipeline.size() < config.minReplication()) {
      done.accept(FileOperationStatus.TOO_FEW_DATA_NODES);
      return;
    }
    Block data = new Block(block.block(), block.stamp(), part.length(), part.digest());
    long remaining = part.length() - sent;
    streaming = true;
    await(
        client
            .transfers()
            .write(
                BulkTransfer.write(client.node().self(), pipeline, remaining),
                data,
                block.base(),
                failure -> {
                  streaming = false;
                  sent +=
                      failure
                          .map(broken -> (long) (broken.progress() * (double) remaining))
                          .orElse(remaining);
                  failure.ifPresentOrElse(
                      broken -> onFailure(block, broken),
                      () -> commit(data.appendedTo(block.base())));
                }));
  }

  private void onFailure(Allocated block, BlockTransferClient.Failure failure) {
    exclude(block, failure.node());
    if (failure.progress() > 0 || recovering || block.base().isPresent()) {
      recover(block);
    } else if (abandoned++ < config.writeRetries()) {
      allocate();
    } else {
      done.accept(FileOperationStatus.TOO_FEW_DATA_NODES);
    }
  }

  private void exclude(Allocated block, NodeId node) {
    client.node().report(new PipelineFailed(block.block(), node));
    pipeline.remove(node);
    excluded.add(node);
  }

  private void recover(Allocated block) {
    recovering = true;
    if (pipeline.isEmpty()) {
      done.accept(FileOperationStatus.TOO_FEW_DATA_NODES);
    } else if (needsReplacement(block)) {
      await(
          client
              .nameNode()
              .call(
                  new NameNodeCall.GetAdditionalNode(block.block(), pipeline, excluded),
                  result -> {
                    if (result instanceof AdditionalNode(NodeId node)) {
                      block
                          .base()
                          .ifPresentOrElse(
                              base -> copyBase(block, base, node), () -> resume(List.of(node)));
                    } else {
                      onNoReplacement();
                    }
                  }));
    } else {
      resume(List.of());
    }
  }

  private boolean needsReplacement(Allocated block) {
    return client
        .cluster()
        .rules()
        .replacesFailedNode(pipeline.size(), block.base().isPresent(), config);
  }

  /** Gives a replacement the version that the append extends. */
  private void copyBase(Allocated block, Block base, NodeId replacement) {
    Consumer<Block> write =
        content ->
            await(
                client
                    .transfers()
                    .write(
                        BulkTransfer.write(
                            client.node().self(), List.of(replacement), content.length()),
                        content,
                        Optional.empty(),
                        failure -> {
                          if (failure.isEmpty()) {
                            resume(List.of(replacement));
                          } else {
                            exclude(block, replacement);
                            recover(block);
                          }
                        }));
    await(
        new BlockReader(
                client, base.id(), content -> content.ifPresentOrElse(write, this::onNoReplacement))
            .readFrom(base, List.copyOf(pipeline)));
  }

  private void onNoReplacement() {
    if (config.replacementBestEffort()) {
      resume(List.of());
    } else {
      done.accept(FileOperationStatus.TOO_FEW_DATA_NODES);
    }
  }

  private void resume(List<NodeId> replacements) {
    int survivors = pipeline.size();
    if (pipeline.addAll(replacements)) {
      sent = 0;
    }
    requestStamp(
        new NameNodeCall.UpdatePipeline(lease),
        block -> {
          client
              .node()
              .report(
                  new PipelineRecovered(
                      block.block(), block.stamp(), block.base().isPresent(), survivors, pipeline));
          stream(block);
        });
  }

  private void commit(Block block) {
    await(
        client
            .nameNode()
            .call(
                new NameNodeCall.Commit(lease, block, pipeline, part.last()),
                result -> {
                  if (result.status() == FileOperationStatus.OK) {
                    client.node().report(new BlockAcknowledged(block, pipeline));
                  }
                  done.accept(result.status());
                }));
  }

  private void requestStamp(NameNodeCall call, Consumer<Allocated> next) {
    await(
        client
            .nameNode()
            .call(
                call,
                result -> {
                  if (result instanceof Allocated block) {
                    next.accept(block);
                  } else {
                    done.accept(result.status());
                  }
                }));
  }

  @Override
  public double progress() {
    double before = (double) sent / (double) part.length();
    return streaming ? before + (1 - before) * super.progress() : before;
  }
}
