package dev.faultline.protocols.blocks.transfer;

import dev.faultline.flow.BulkTransfer;
import dev.faultline.flow.FlowHandle;
import dev.faultline.flow.NodeHardwareModel;
import dev.faultline.node.Context;
import dev.faultline.protocols.blocks.Block;
import dev.faultline.protocols.blocks.BlockMessage;
import dev.faultline.protocols.blocks.BlockMessage.ReadBlock;
import dev.faultline.protocols.blocks.BlockMessage.ReadResponse;
import dev.faultline.protocols.blocks.BlockMessage.WriteAck;
import dev.faultline.protocols.blocks.BlockMessage.WriteBlock;
import dev.faultline.protocols.blocks.config.StorageConfig;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes replicas. The bytes move in a {@link BulkTransfer}, and the messages around it
 * are repeated until the socket timeout.
 */
public final class BlockTransferClient {

  /** The outcome of a pipeline that broke at a node, after this fraction of the bytes was sent. */
  public record Failure(NodeId node, double progress) {}

  private final Context<BlockMessage> context;
  private final NodeHardwareModel hardware;
  private final long timeoutNanos;
  private final long retryNanos;
  private final Map<Long, Exchange> exchanges = new HashMap<>();
  private final TimerQueue<Exchange> retries;

  public BlockTransferClient(
      Context<BlockMessage> context, NodeHardwareModel hardware, StorageConfig config) {
    this.context = context;
    this.hardware = hardware;
    this.timeoutNanos = config.hdfs().socketTimeout().toNanos();
    this.retryNanos = config.rpcRetry().toNanos();
    this.retries = new TimerQueue<>(context, "data node retry", Exchange::send);
  }

  /**
   * Writes to the receivers of a transfer, and succeeds once all have synced; see {@link
   * WriteBlock}.
   */
  public FlowHandle write(
      BulkTransfer transfer, Block data, Optional<Block> base, Consumer<Optional<Failure>> done) {
    List<NodeId> pipeline = transfer.path().subList(1, transfer.path().size());
    Write write =
        new Write(
            new WriteBlock(context.self(), context.random().nextLong(), data, base, pipeline),
            done);
    write.stream(transfer, write::request);
    return write;
  }

  /** Reads a version from one data node; the result is empty if that fails. */
  public FlowHandle read(NodeId source, Block block, Consumer<Optional<Block>> done) {
    Read read =
        new Read(
            source, new ReadBlock(context.random().nextLong(), block.id(), block.stamp()), done);
    read.request();
    return read;
  }

  public void onAck(NodeId from, WriteAck ack) {
    if (exchanges.get(ack.call()) instanceof Write write) {
      write.acknowledged(from, ack.stored());
    }
  }

  public void onResponse(ReadResponse response) {
    if (exchanges.get(response.call()) instanceof Read read) {
      read.responded(response.content());
    }
  }

  private abstract class Exchange implements FlowHandle {
    /** The nodes whose response is missing, in pipeline order. */
    final List<NodeId> awaited;

    private final long call;
    private final NodeId receiver;
    private final BlockMessage message;
    private long deadline;
    private @Nullable FlowHandle stream;

    Exchange(long call, List<NodeId> nodes, BlockMessage message) {
      this.call = call;
      this.awaited = new ArrayList<>(nodes);
      this.receiver = nodes.getFirst();
      this.message = message;
    }

    abstract void fail(NodeId node);

    final void stream(BulkTransfer transfer, Runnable done) {
      stream =
          hardware.transfer(
              transfer, timeoutNanos, done, node -> fail(awaited.contains(node) ? node : receiver));
    }

    final void request() {
      deadline = context.nanoTime() + timeoutNanos;
      exchanges.put(call, this);
      send();
    }

    final void send() {
      long remaining = deadline - context.nanoTime();
      if (remaining <= 0) {
        cancel();
        fail(awaited.getFirst());
      } else {
        context.send(receiver, message);
        retries.set(this, Duration.ofNanos(Math.min(retryNanos, remaining)));
      }
    }

    @Override
    public final double progress() {
      return stream == null ? 0 : stream.progress();
    }

    @Override
    public final void cancel() {
      exchanges.remove(call);
      retries.cancel(this);
      if (stream != null) {
        stream.cancel();
      }
    }
  }

  private final class Write extends Exchange {
    private final Consumer<Optional<Failure>> done;

    Write(WriteBlock packet, Consumer<Optional<Failure>> done) {
      super(packet.call(), packet.pipeline(), packet);
      this.done = done;
    }

    void acknowledged(NodeId node, boolean stored) {
      if (!stored) {
        cancel();
        fail(node);
      } else if (awaited.remove(node) && awaited.isEmpty()) {
        cancel();
        done.accept(Optional.empty());
      }
    }

    @Override
    void fail(NodeId node) {
      done.accept(Optional.of(new Failure(node, progress())));
    }
  }

  private final class Read extends Exchange {
    private final Consumer<Optional<Block>> done;

    Read(NodeId source, ReadBlock request, Consumer<Optional<Block>> done) {
      super(request.call(), List.of(source), request);
      this.done = done;
    }

    void responded(Optional<Block> content) {
      cancel();
      if (content.isEmpty()) {
        done.accept(content);
      } else {
        stream(
            BulkTransfer.read(awaited.getFirst(), context.self(), content.get().length()),
            () -> done.accept(content));
      }
    }

    @Override
    void fail(NodeId node) {
      done.accept(Optional.empty());
    }
  }
}
