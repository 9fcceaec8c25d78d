package dev.faultline.network;

import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks who has sent to each container, so that the end of a process resets only their
 * connections. A rollout ends thousands of processes, and a broadcast for each would dominate the
 * run.
 *
 * <p>A container hears from few groups, but from most of their members. The members of a group
 * therefore form blocks, and a container keeps one word for each block that has sent to it: the
 * block's number in the upper half, and a bit for each member in the lower half.
 */
final class ContainerConnectionTracker {
  private static final int BLOCK_SIZE = Integer.SIZE;
  private static final long[] NONE = {};

  /** The group of all endpoints that are no containers. */
  private static final NodeId MACHINES = NodeId.of("machines");

  /** By block: the endpoint indexes of its members. */
  private final List<List<Integer>> blocks = new ArrayList<>();

  /** The number of the latest block of each group; never iterated. */
  private final Map<NodeId, Integer> latestBlocks = new HashMap<>();

  /** By endpoint index: the word of a set that holds only this endpoint; 0 until it sends. */
  private long[] ownWords = NONE;

  /** By endpoint index: the sorted words of its senders; null for one that is no container. */
  private long[] @Nullable [] senders = {};

  /** By endpoint index: when the last message that it has sent arrives. */
  private long[] lastArrivals = NONE;

  void add(Endpoint container) {
    makeRoom(container.index());
    senders[container.index()] = NONE;
  }

  void sent(Endpoint from, Endpoint to, long arrival) {
    int sender = from.index();
    int receiver = to.index();
    makeRoom(Math.max(sender, receiver));
    lastArrivals[sender] = Math.max(lastArrivals[sender], arrival);
    long[] words = senders[receiver];
    if (words == null) {
      return;
    }
    if (ownWords[sender] == 0) {
      ownWords[sender] = joinBlock(from);
    }
    long own = ownWords[sender];
    // No word is empty, so the search ends just before the word of the block.
    int position = -Arrays.binarySearch(words, emptyWord(block(own))) - 1;
    if (position < words.length && block(words[position]) == block(own)) {
      words[position] |= own;
    } else {
      long[] longer = Arrays.copyOf(words, words.length + 1);
      System.arraycopy(words, position, longer, position + 1, words.length - position);
      longer[position] = own;
      senders[receiver] = longer;
    }
  }

  /** Returns the sorted indexes of the endpoints that have sent to it since the last call. */
  int[] takeSenders(Endpoint container) {
    long[] words = Objects.requireNonNull(senders[container.index()]);
    senders[container.index()] = NONE;
    return Arrays.stream(words).boxed().flatMapToInt(this::members).sorted().toArray();
  }

  long lastArrival(Endpoint container) {
    return lastArrivals[container.index()];
  }

  private IntStream members(long word) {
    List<Integer> all = blocks.get(block(word));
    return IntStream.range(0, all.size()).filter(bit -> (word >>> bit & 1) != 0).map(all::get);
  }

  private long joinBlock(Endpoint endpoint) {
    NodeId group = endpoint.host() == null ? MACHINES : endpoint.group();
    Integer block = latestBlocks.get(group);
    if (block == null || blocks.get(block).size() == BLOCK_SIZE) {
      block = blocks.size();
      blocks.add(new ArrayList<>());
      latestBlocks.put(group, block);
    }
    List<Integer> members = blocks.get(block);
    members.add(endpoint.index());
    return emptyWord(block) | 1L << (members.size() - 1);
  }

  private static long emptyWord(int block) {
    return (long) block << BLOCK_SIZE;
  }

  private static int block(long word) {
    return (int) (word >>> BLOCK_SIZE);
  }

  private void makeRoom(int index) {
    if (index >= senders.length) {
      senders = Arrays.copyOf(senders, 2 * index + 1);
      ownWords = Arrays.copyOf(ownWords, senders.length);
      lastArrivals = Arrays.copyOf(lastArrivals, senders.length);
    }
  }
}
