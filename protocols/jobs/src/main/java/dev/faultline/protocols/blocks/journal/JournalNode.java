package dev.faultline.protocols.blocks.journal;

import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.blocks.BlockMessage;
import dev.faultline.protocols.blocks.BlockMessage.CommittedEdits;
import dev.faultline.protocols.blocks.BlockMessage.EpochPromised;
import dev.faultline.protocols.blocks.BlockMessage.Fenced;
import dev.faultline.protocols.blocks.BlockMessage.JournalAck;
import dev.faultline.protocols.blocks.BlockMessage.JournalEdits;
import dev.faultline.protocols.blocks.BlockMessage.NewEpoch;
import dev.faultline.protocols.blocks.BlockMessage.TailEdits;
import dev.faultline.protocols.blocks.BlockMessage.ToJournalNode;
import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import dev.faultline.protocols.blocks.DiskStateAtStart;
import dev.faultline.protocols.blocks.Edit;
import dev.faultline.protocols.blocks.MetadataFact.EditsSynced;
import dev.faultline.protocols.blocks.MetadataFact.PromiseSynced;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.kit.DurableState;
import dev.faultline.protocols.kit.FoundDamage;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * Stores the edit log, fences writers of old epochs, and tells standbys when the writer has gone
 * silent.
 */
public final class JournalNode implements Node<BlockMessage> {

  private sealed interface Change {}

  private record Promise(long epoch, long candidate) implements Change {}

  private record Accept(long epoch, int from, List<Edit> edits, int committed) implements Change {}

  private final Context<BlockMessage> context;
  private final BlockStoreClusterSetup cluster;
  private final DurableState<Change> state;
  private final List<Edit> edits = new ArrayList<>();

  /** By length: the digest of that prefix of the edits, for the invariants. */
  private final List<Long> digests = new ArrayList<>(List.of(0L));

  private Promise promise = new Promise(BlockStoreClusterSetup.FIRST_EPOCH, 0);
  private long writerEpoch = BlockStoreClusterSetup.FIRST_EPOCH;
  private int committed;
  private long writerHeardAt;

  /** A node that has lost synced state could break its promises, so it stays silent. */
  private boolean intact;

  public JournalNode(Context<BlockMessage> context, BlockStoreClusterSetup cluster) {
    this.context = context;
    this.cluster = cluster;
    this.state = new DurableState<>(context.disk(), 0, this::apply, List::of);
  }

  @Override
  public void start() {
    writerHeardAt = context.nanoTime();
    try {
      state.recover();
      intact = DiskStateAtStart.isFormatted(context.disk());
    } catch (LostWriteException damaged) {
      context.report(new FoundDamage(damaged.position()));
    }
  }

  @Override
  public void receive(NodeId from, BlockMessage message) {
    if (intact && message instanceof ToJournalNode request) {
      switch (request) {
        case NewEpoch proposal -> promise(from, proposal);
        case JournalEdits batch -> accept(from, batch);
        case TailEdits tail -> serve(from, tail.from());
      }
    }
  }

  private void promise(NodeId from, NewEpoch proposal) {
    Promise wanted = new Promise(proposal.epoch(), proposal.candidate());
    if (wanted.epoch() > promise.epoch()) {
      state.append(wanted);
      writerHeardAt = context.nanoTime();
    }
    if (!promise.equals(wanted)) {
      context.send(from, new Fenced(promise.epoch()));
      return;
    }
    int first = Math.min(proposal.from(), edits.size());
    EpochPromised response =
        new EpochPromised(
            wanted.candidate(), writerEpoch, first, edits.subList(first, edits.size()));
    state.whenDurable(() -> {
      context.report(new PromiseSynced(wanted.epoch()));
      context.send(from, response);
    });
  }

  private void accept(NodeId writer, JournalEdits batch) {
    if (cluster.rules().isFenced(batch.epoch(), promise.epoch())) {
      context.send(writer, new Fenced(promise.epoch()));
      return;
    }
    writerHeardAt = context.nanoTime();
    boolean sameWriter = batch.epoch() == writerEpoch;
    int matching = cluster.rules().matchingEdits(sameWriter, edits.size(), committed);
    if (batch.from() > matching) {
      context.send(writer, new JournalAck(batch.epoch(), batch.batch(), false, matching));
      return;
    }
    int end = batch.from() + batch.edits().size();
    if (!sameWriter || end > edits.size()) {
      state.append(new Accept(batch.epoch(), batch.from(), batch.edits(), batch.committed()));
    }
    committed = Math.max(committed, batch.committed());
    EditsSynced synced = new EditsSynced(batch.epoch(), end, digests.get(end));
    state.whenDurable(() -> {
      context.report(synced);
      context.send(writer, new JournalAck(batch.epoch(), batch.batch(), true, end));
    });
  }

  private void serve(NodeId standby, int from) {
    boolean expired =
        context.nanoTime() - writerHeardAt > cluster.config().failoverTimeout().toNanos();
    context.send(
        standby,
        new CommittedEdits(
            promise.epoch(),
            expired,
            from,
            from < committed ? edits.subList(from, committed) : List.of()));
  }

  private void apply(Change change) {
    switch (change) {
      case Promise next -> promise = next;
      case Accept accept -> {
        edits.subList(accept.from(), edits.size()).clear();
        edits.addAll(accept.edits());
        digests.subList(accept.from() + 1, digests.size()).clear();
        accept
            .edits()
            .forEach(edit -> digests.add(Hash.combine(digests.getLast(), edit.hashCode())));
        writerEpoch = accept.epoch();
        committed = Math.max(committed, accept.committed());
        if (writerEpoch > promise.epoch()) {
          promise = new Promise(writerEpoch, 0);
        }
      }
    }
  }

  private record View(
      boolean intact, long promisedEpoch, long writerEpoch, int edits, int committed) {}

  @Override
  public Record view() {
    return new View(intact, promise.epoch(), writerEpoch, edits.size(), committed);
  }
}
