package dev.faultline.protocols.leaderless.server;

import dev.faultline.disk.Disk;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.Shutdown;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.kit.FoundDamage;
import dev.faultline.protocols.leaderless.AuditFact.DiskLost;
import dev.faultline.protocols.leaderless.QuorumClusterSetup;
import dev.faultline.protocols.leaderless.QuorumMessage;
import dev.faultline.protocols.leaderless.QuorumMessage.RingUpdate;
import dev.faultline.protocols.leaderless.ring.RingState;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One incarnation of a server. It serves once it has recovered, and never if its commit log is
 * corrupt. After the loss of its disk it stays out until it joins anew, like a Cassandra node that
 * finds its address in the ring.
 */
public final class QuorumNode implements Node<QuorumMessage> {
  private final Context<QuorumMessage> context;
  private final QuorumClusterSetup setup;
  private final Storage storage;
  private final List<Runnable> earlyMessages = new ArrayList<>();
  private @Nullable ServerMessageDispatcher dispatcher;
  private boolean halted;
  private boolean isBlank;

  public QuorumNode(Context<QuorumMessage> context, QuorumClusterSetup setup) {
    this.context = context;
    this.setup = setup;
    this.storage = new Storage(context, setup);
  }

  public static void format(Disk disk) {
    Storage.format(disk);
  }

  @Override
  public void start() {
    try {
      storage.replayLog();
      isBlank = storage.isBlank();
      if (isBlank) {
        context.report(new FoundDamage(0));
        context.report(new DiskLost());
      } else {
        storage.beginGeneration(this::serve);
      }
    } catch (LostWriteException lost) {
      halted = true;
      context.report(new FoundDamage(lost.position()));
    }
  }

  private void serve() {
    dispatcher = new ServerMessageDispatcher(new ServerContext(context, setup, storage));
    dispatcher.start();
    earlyMessages.forEach(Runnable::run);
    earlyMessages.clear();
  }

  @Override
  public void receive(NodeId from, QuorumMessage message) {
    if (halted || (isBlank && !joinsBy(message))) {
      return;
    }
    if (dispatcher == null) {
      earlyMessages.add(() -> receive(from, message));
    } else {
      dispatcher.receive(from, message);
    }
  }

  private boolean joinsBy(QuorumMessage message) {
    if (message instanceof RingUpdate(RingState ring) && ring.isJoining(context.self())) {
      isBlank = false;
      storage.adopt(ring);
      storage.beginGeneration(this::serve);
    }
    return !isBlank;
  }

  /** Drains, as {@code nodetool drain} does: tells the peers, stops serving and syncs. */
  @Override
  public void stop(Shutdown shutdown) {
    halted = true;
    if (dispatcher == null) {
      shutdown.exit();
    } else {
      dispatcher.server.gossiper.announceShutdown();
      storage.whenDurable(shutdown::exit);
    }
  }

  private record View(long epoch, int rows, int hints, List<NodeId> down) {}

  @Override
  public Record view() {
    return new View(
        storage.ring().epoch(),
        storage.rowCount(),
        storage.hintCount(),
        dispatcher == null ? List.of() : dispatcher.server.gossiper.down());
  }
}
