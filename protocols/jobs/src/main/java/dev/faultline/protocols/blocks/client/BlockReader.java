package dev.faultline.protocols.blocks.client;

import dev.faultline.protocols.blocks.Block;
import dev.faultline.protocols.blocks.BlockFact.BlockRead;
import dev.faultline.protocols.blocks.LocatedBlock;
import dev.faultline.protocols.blocks.NameNodeCall;
import dev.faultline.protocols.blocks.NameNodeCallResult.Located;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Reads a block from the first location that serves it, and asks for new locations when none does.
 */
final class BlockReader extends SequentialAsyncSteps {

  private final ClientContext client;
  private final int id;
  private final Consumer<Optional<Block>> done;

  /** The data nodes that have failed this block or an earlier one of the file; never iterated. */
  private final Set<NodeId> deadNodes;

  private final Runnable afterWait = this::retryOrFail;
  private int failures;

  BlockReader(ClientContext client, int id, Consumer<Optional<Block>> done) {
    this(client, id, new HashSet<>(), done);
  }

  BlockReader(ClientContext client, int id, Set<NodeId> deadNodes, Consumer<Optional<Block>> done) {
    this.client = client;
    this.id = id;
    this.done = done;
    this.deadNodes = deadNodes;
  }

  BlockReader readFrom(Block block, List<NodeId> locations) {
    if (locations.isEmpty()) {
      onNoLocationLeft();
      return this;
    }
    NodeId source = locations.getFirst();
    List<NodeId> others = locations.subList(1, locations.size());
    if (deadNodes.contains(source)) {
      return readFrom(block, others);
    }
    await(
        client
            .transfers()
            .read(
                source,
                block,
                content -> {
                  if (content.isPresent()) {
                    client.node().report(new BlockRead(block, content.get(), source));
                    done.accept(content);
                  } else {
                    deadNodes.add(source);
                    readFrom(block, others);
                  }
                }));
    return this;
  }

  private void onNoLocationLeft() {
    if (hasRetriesLeft()) {
      client.delays().set(afterWait, retryDelay());
    } else {
      // Without retries, this may still be the handler that started the read.
      client.delays().set(afterWait, Duration.ZERO);
    }
  }

  private boolean hasRetriesLeft() {
    return failures < client.cluster().hdfs().readRetries();
  }

  /** {@code DFSInputStream.refetchLocations}: by default 0 to 3 s, 3 to 9 s and 6 to 15 s. */
  private Duration retryDelay() {
    double windows = failures + (failures + 1) * client.node().random().nextDouble();
    return Duration.ofNanos(
        (long) (windows * (double) client.cluster().hdfs().readRetryWindow().toNanos()));
  }

  private void retryOrFail() {
    if (hasRetriesLeft()) {
      failures++;
      deadNodes.clear();
      locate();
    } else {
      done.accept(Optional.empty());
    }
  }

  BlockReader locate() {
    await(
        client
            .nameNode()
            .call(
                new NameNodeCall.Locate(id),
                result -> {
                  if (result instanceof Located(List<LocatedBlock> blocks)) {
                    readFrom(blocks.getFirst().block(), blocks.getFirst().locations());
                  } else {
                    done.accept(Optional.empty());
                  }
                }));
    return this;
  }

  @Override
  public double progress() {
    return client.delays().isSet(afterWait) ? 0 : super.progress();
  }

  @Override
  public void cancel() {
    super.cancel();
    client.delays().cancel(afterWait);
  }
}
