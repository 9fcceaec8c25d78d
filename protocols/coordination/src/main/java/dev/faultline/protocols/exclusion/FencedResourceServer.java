package dev.faultline.protocols.exclusion;

import dev.faultline.node.Context;
import dev.faultline.protocols.durable.DurableNode;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.durable.Role;
import dev.faultline.protocols.exclusion.ExclusionFact.FoundDamage;
import dev.faultline.protocols.exclusion.ExclusionFact.HolderFenced;
import dev.faultline.protocols.exclusion.ExclusionFact.ValueRead;
import dev.faultline.protocols.exclusion.ExclusionFact.ValueStored;
import dev.faultline.protocols.exclusion.ResourceMessage.ReadValue;
import dev.faultline.protocols.exclusion.ResourceMessage.TokenRefused;
import dev.faultline.protocols.exclusion.ResourceMessage.ValueIs;
import dev.faultline.protocols.exclusion.ResourceMessage.ValueWritten;
import dev.faultline.protocols.exclusion.ResourceMessage.WriteValue;
import dev.faultline.protocols.kit.DurableState;
import dev.faultline.protocols.kit.ReplyCache;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.simulation.Tier;
import dev.faultline.values.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A server that stores the number that each lock guards. It knows holders only by their fencing
 * tokens. Reads also raise the highest token; otherwise a stale holder could write between a later
 * holder's read and write.
 */
public final class FencedResourceServer extends DurableNode<ResourceMessage> {
  /** The tier of resources, which all lock protocols share. */
  public static final Tier TIER = new Tier("resources", 'r', 1, 1);

  /** Creates a resource that takes a snapshot every {@code compactEvery} records; 0 for never. */
  public FencedResourceServer(Context<ResourceMessage> context, Fence fence, int compactEvery) {
    super(context, new Store(context, fence, compactEvery), FoundDamage::new);
  }

  private sealed interface Change {}

  private record Seen(String lock, long token) implements Change {}

  private record Stored(String lock, Tenure tenure, long value) implements Change {}

  private record SnapshotValue(String lock, long value) implements Change {}

  private record SnapshotReply(RequestId write) implements Change {}

  private record View(int locks, long changes) {}

  private static final class Store implements Role<ResourceMessage> {
    private final Context<ResourceMessage> context;
    private final Fence fence;
    private final DurableState<Change> log;
    private final Map<String, Long> values = new LinkedHashMap<>();
    private final Map<String, Long> tokens = new LinkedHashMap<>();

    /** Deduplicates writes by session and request number; the cached replies are unused. */
    private final ReplyCache<Boolean> written = new ReplyCache<>();

    Store(Context<ResourceMessage> context, Fence fence, int compactEvery) {
      this.context = context;
      this.fence = fence;
      this.log = new DurableState<>(context.disk(), compactEvery, this::apply, this::snapshot);
    }

    @Override
    public void start() throws LostWriteException {
      log.recover();
    }

    @Override
    public void receive(NodeId from, ResourceMessage message) {
      switch (message) {
        case ReadValue read -> read(from, read);
        case WriteValue write -> write(from, write);
        case ValueIs answer -> {} // for holders
        case ValueWritten answer -> {}
        case TokenRefused answer -> {}
      }
    }

    private void read(NodeId from, ReadValue read) {
      if (!hasWritten(read.tenure())
          && checkToken(from, read.tenure(), read.lock(), read.token())) {
        long value = values.getOrDefault(read.lock(), 0L);
        log.whenDurable(() -> {
          context.report(new ValueRead(read.lock(), read.tenure(), value));
          context.send(from, new ValueIs(read.tenure(), value));
        });
      }
    }

    private void write(NodeId from, WriteValue write) {
      if (hasWritten(write.tenure())) {
        log.whenDurable(() -> context.send(from, new ValueWritten(write.tenure())));
      } else if (checkToken(from, write.tenure(), write.lock(), write.token())) {
        log.append(new Stored(write.lock(), write.tenure(), write.value()));
        log.whenDurable(() -> {
          context.report(new ValueStored(write.lock(), write.tenure(), write.value()));
          context.send(from, new ValueWritten(write.tenure()));
        });
      }
    }

    /** Returns whether this acquisition, or a later one of the same session, has written. */
    private boolean hasWritten(Tenure tenure) {
      return tenure.number() <= written.lastNumber(tenure.session());
    }

    /**
     * Returns whether a fencing token is accepted, and logs it if it is the highest so far. A
     * rejection is final, so it is sent only once the log is durable.
     */
    private boolean checkToken(NodeId from, Tenure tenure, String lock, long token) {
      long greatest = tokens.getOrDefault(lock, 0L);
      if (fence.refuses(token, greatest)) {
        log.whenDurable(() -> {
          context.report(new HolderFenced(lock, tenure, token, greatest));
          context.send(from, new TokenRefused(tenure));
        });
        return false;
      }
      if (token > greatest) {
        log.append(new Seen(lock, token));
      }
      return true;
    }

    private void apply(Change change) {
      switch (change) {
        case Seen(String lock, long token) -> tokens.put(lock, token);
        case Stored(String lock, Tenure tenure, long value) -> {
          values.put(lock, value);
          written.complete(new RequestId(tenure.session(), tenure.number()), true);
        }
        case SnapshotValue(String lock, long value) -> values.put(lock, value);
        case SnapshotReply(RequestId write) -> written.complete(write, true);
      }
    }

    private List<Change> snapshot() {
      List<Change> changes = written.snapshot((write, reply) -> new SnapshotReply(write));
      tokens.forEach((lock, token) -> changes.add(new Seen(lock, token)));
      values.forEach((lock, value) -> changes.add(new SnapshotValue(lock, value)));
      return changes;
    }

    @Override
    public Record view() {
      return new View(values.size(), log.size());
    }
  }
}
