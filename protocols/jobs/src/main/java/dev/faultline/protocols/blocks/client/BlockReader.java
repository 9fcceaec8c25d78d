package dev.faultline.protocols.blocks.client;

import dev.faultline.protocols.blocks.Block;
import dev.faultline.protocols.blocks.BlockFact.BlockRead;
import dev.faultline.protocols.blocks.LocatedBlock;
import dev.faultline.protocols.blocks.NameNodeCall;
import dev.faultline.protocols.blocks.NameNodeCallResult.Located;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reads a block from the first location that serves it, and asks for new locations when none does.
 */
final class BlockReader extends SequentialAsyncSteps {

  /** The default of {@code dfs.client.max.block.acquire.failures}. */
  private static final int MAX_REFRESHES = 3;

  private final ClientContext client;
  private final int id;
  private final Consumer<Optional<Block>> done;
  private final Runnable refresh = this::locate;
  private int refreshes;

  BlockReader(ClientContext client, int id, Consumer<Optional<Block>> done) {
    this.client = client;
    this.id = id;
    this.done = done;
  }

  BlockReader readFrom(Block block, List<NodeId> locations) {
    if (!locations.isEmpty()) {
      NodeId source = locations.getFirst();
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
                      readFrom(block, locations.subList(1, locations.size()));
                    }
                  }));
    } else if (refreshes < MAX_REFRESHES) {
      client.delays().set(refresh, client.cluster().config().rpcRetry().multipliedBy(refreshes++));
    } else {
      done.accept(Optional.empty());
    }
    return this;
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
    return client.delays().isSet(refresh) ? 0 : super.progress();
  }

  @Override
  public void cancel() {
    super.cancel();
    client.delays().cancel(refresh);
  }
}
