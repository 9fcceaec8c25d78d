package dev.faultline.protocols.twophase;

import dev.faultline.node.Context;
import dev.faultline.protocols.transactions.Item;
import dev.faultline.protocols.transactions.Seen;
import dev.faultline.protocols.transactions.commitment.Shards;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.protocols.twophase.TwoPhaseMessage.ReadRequest;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The reads that a transaction does before it prepares, as its coordinator tracks them. */
final class ReadPhase {
  private final SortedMap<NodeId, List<Item>> pending;
  private final SortedMap<String, Seen> seen = new TreeMap<>();

  ReadPhase(List<Item> reads, Shards shards) {
    pending = shards.split(reads);
  }

  void sendRequests(Txid id, Context<TwoPhaseMessage> context) {
    pending.forEach((participant, reads) ->
        context.send(participant, new ReadRequest(id, reads.stream().map(Item::key).toList())));
  }

  /** Records a participant's response, and returns false if it is a duplicate. */
  boolean add(NodeId participant, List<Seen> values) {
    boolean isFirst = pending.remove(participant) != null;
    if (isFirst) {
      values.forEach(value -> seen.put(value.key(), value));
    }
    return isFirst;
  }

  boolean isComplete() {
    return pending.isEmpty();
  }

  /** Returns the first value that the transaction saw of each key, here or when it prepared. */
  List<Seen> mergedWith(Collection<List<Seen>> votes) {
    List<Seen> all = new ArrayList<>();
    votes.forEach(all::addAll);
    all.removeIf(later -> seen.containsKey(later.key()));
    all.addAll(seen.values());
    return List.copyOf(all);
  }
}
