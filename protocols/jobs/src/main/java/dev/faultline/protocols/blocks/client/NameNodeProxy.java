package dev.faultline.protocols.blocks.client;

import dev.faultline.flow.FlowHandle;
import dev.faultline.node.Context;
import dev.faultline.protocols.blocks.BlockMessage;
import dev.faultline.protocols.blocks.BlockMessage.NameNodeRequest;
import dev.faultline.protocols.blocks.BlockMessage.NameNodeResponse;
import dev.faultline.protocols.blocks.BlockMessage.RenewLease;
import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import dev.faultline.protocols.blocks.NameNodeCall;
import dev.faultline.protocols.blocks.NameNodeCallResult;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.values.NodeId;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends calls to the active name node, and retries them at each name node in turn until one
 * responds.
 */
final class NameNodeProxy {
  private final Context<BlockMessage> context;
  private final BlockStoreClusterSetup cluster;
  private final SequencedMap<Long, OpenCall> open = new LinkedHashMap<>();
  private final TimerQueue<OpenCall> retries;
  private final TimerQueue<Long> renewals;
  private Session session;
  private long lastNumber;
  private int presumedActive;

  NameNodeProxy(Context<BlockMessage> context, BlockStoreClusterSetup cluster) {
    this.context = context;
    this.cluster = cluster;
    this.session = new Session(context.self(), 0);
    this.retries = new TimerQueue<>(context, "name node retry", OpenCall::retry);
    this.renewals = new TimerQueue<>(context, "lease renewal", this::renew);
  }

  void start() {
    session = new Session(context.self(), context.random().nextLong());
  }

  NodeId presumedActive() {
    return cluster.nameNodes().get(presumedActive);
  }

  FlowHandle call(NameNodeCall call, Consumer<NameNodeCallResult> done) {
    OpenCall started = new OpenCall(new RequestId(session, ++lastNumber), call, done);
    open.put(lastNumber, started);
    started.sendTo(presumedActive);
    return started;
  }

  void keepRenewing(long lease) {
    renewals.set(lease, cluster.config().leaseSoftLimit().dividedBy(2));
  }

  void stopRenewing(long lease) {
    renewals.cancel(lease);
  }

  void onResponse(NodeId from, NameNodeResponse response) {
    OpenCall call = find(response.id());
    if (call != null) {
      presumedActive = cluster.nameNodes().indexOf(from);
      call.cancel();
      call.done.accept(response.result());
    }
  }

  /** Tries the next name node at once, unless all have rejected the call since its last timeout. */
  void onRejected(NodeId from, RequestId id) {
    OpenCall call = find(id);
    if (call != null
        && cluster.nameNodes().get(call.receiver).equals(from)
        && ++call.rejections < cluster.nameNodes().size()) {
      call.sendTo(call.receiver + 1);
    }
  }

  private @Nullable OpenCall find(RequestId id) {
    return id.session().equals(session) ? open.get(id.number()) : null;
  }

  private void renew(long lease) {
    cluster.nameNodes().forEach(node -> context.send(node, new RenewLease(lease)));
    keepRenewing(lease);
  }

  private final class OpenCall implements FlowHandle {
    private final RequestId id;
    private final NameNodeCall call;
    private final Consumer<NameNodeCallResult> done;
    private int receiver;
    private int rejections;

    OpenCall(RequestId id, NameNodeCall call, Consumer<NameNodeCallResult> done) {
      this.id = id;
      this.call = call;
      this.done = done;
    }

    void sendTo(int index) {
      receiver = index % cluster.nameNodes().size();
      context.send(
          cluster.nameNodes().get(receiver),
          new NameNodeRequest(id, open.sequencedKeySet().getFirst(), call));
      retries.set(this, cluster.config().rpcRetry());
    }

    void retry() {
      rejections = 0;
      sendTo(receiver + 1);
    }

    @Override
    public double progress() {
      return open.containsKey(id.number()) ? 0 : 1;
    }

    @Override
    public void cancel() {
      open.remove(id.number());
      retries.cancel(this);
    }
  }
}
