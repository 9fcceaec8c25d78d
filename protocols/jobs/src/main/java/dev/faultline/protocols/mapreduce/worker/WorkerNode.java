package dev.faultline.protocols.mapreduce.worker;

import dev.faultline.node.ConnectionListener;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.NodeHardware;
import dev.faultline.node.Shutdown;
import dev.faultline.node.Timer;
import dev.faultline.protocols.blocks.BlockMessage;
import dev.faultline.protocols.blocks.client.FileSystemClient;
import dev.faultline.protocols.blocks.datanode.DataNode;
import dev.faultline.protocols.mapreduce.AttemptId;
import dev.faultline.protocols.mapreduce.MapReduceClusterSetup;
import dev.faultline.protocols.mapreduce.MapReduceMessage;
import dev.faultline.protocols.mapreduce.MapReduceMessage.Assignment;
import dev.faultline.protocols.mapreduce.MapReduceMessage.FetchRequest;
import dev.faultline.protocols.mapreduce.MapReduceMessage.FetchResponse;
import dev.faultline.protocols.mapreduce.MapReduceMessage.Storage;
import dev.faultline.protocols.mapreduce.MapReduceMessage.ToWorker;
import dev.faultline.protocols.mapreduce.MasterId;
import dev.faultline.values.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A machine with a data node and slots for attempts. It follows the latest job master that it has
 * heard of.
 */
public final class WorkerNode
    implements Node<MapReduceMessage>, ConnectionListener<MapReduceMessage> {
  private final Context<MapReduceMessage> context;
  private final DataNode dataNode;
  private final WorkerContext worker;
  private final Timer masterTimeout;
  private final long masterTimeoutNanos;
  private MasterId master = MasterId.NONE;
  private @Nullable WorkerSession session;

  public WorkerNode(Context<MapReduceMessage> context, MapReduceClusterSetup cluster) {
    Context<BlockMessage> storage = context.embed(Storage::new);
    this.context = context;
    this.dataNode = new DataNode(storage, cluster.storage());
    this.worker =
        new WorkerContext(
            context,
            cluster,
            NodeHardware.of(context),
            new FileSystemClient(storage, cluster.storage()),
            new IntermediateOutputStore(cluster.plan()));
    this.masterTimeout = context.timer("master timeout", this::endSession);
    this.masterTimeoutNanos =
        Math.max(
            cluster.hadoop().masterExpiry().toNanos(), cluster.hadoop().workerExpiry().toNanos());
  }

  @Override
  public void start() {
    dataNode.start();
    worker.files().start();
  }

  /** A node manager unregisters when it is stopped, so that nobody waits for its expiry. */
  @Override
  public void stop(Shutdown shutdown) {
    if (session != null) {
      session.unregister();
    }
    shutdown.exit();
  }

  @Override
  public void receive(NodeId from, MapReduceMessage message) {
    switch ((ToWorker) message) {
      case Assignment assignment -> onAssignment(from, assignment);
      case FetchRequest request -> context.send(from, worker.outputs().serve(request));
      case FetchResponse response -> {
        if (session != null) {
          session.onFetchResponse(response);
        }
      }
      case Storage storage -> {
        dataNode.receive(from, storage.content());
        worker.files().receive(from, storage.content());
      }
    }
  }

  @Override
  public void refused(NodeId peer, MapReduceMessage message) {
    if (message instanceof Storage storage) {
      worker.files().refused(peer, storage.content());
    } else if (message instanceof FetchRequest request) {
      receive(peer, FetchResponse.notFound(request));
    }
  }

  @Override
  public void disconnected(NodeId peer) {}

  private void onAssignment(NodeId host, Assignment assignment) {
    if (master.isAfter(assignment.master())) {
      return;
    }
    if (assignment.master().isAfter(master)) {
      endSession();
      master = assignment.master();
      worker.outputs().retainJob(master.job());
    }
    masterTimeout.restart(masterTimeoutNanos);
    if (session == null) {
      session = new WorkerSession(worker, master, host);
    }
    session.onAssignment(assignment);
  }

  private void endSession() {
    if (session != null) {
      session.close();
      session = null;
    }
  }

  private record View(
      MasterId master, List<AttemptId> attempts, List<Integer> outputs, Record dataNode) {}

  @Override
  public Record view() {
    return new View(
        master,
        session == null ? List.of() : session.attemptIds(),
        worker.outputs().tasks(),
        dataNode.view());
  }
}
