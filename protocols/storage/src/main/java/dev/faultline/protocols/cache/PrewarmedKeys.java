package dev.faultline.protocols.cache;

import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The keys that a cache node holds from its start. Without eviction, an entry has no effect until
 * it is used, so those of a long list are only created then, which saves seconds and gigabytes.
 */
final class PrewarmedKeys {
  /** How many keys of the workload are loaded at the start, if the others can wait. */
  private static final int EAGER = 10_000;

  private static final Pattern RANK = Pattern.compile("k([1-9][0-9]{0,8})");

  private final CacheSetup setup;
  private final NodeId node;
  private final int count;
  private final int eager;

  /** The deferred keys that have been used; never iterated. */
  private final Set<String> used = new HashSet<>();

  PrewarmedKeys(CacheSetup setup, NodeId node, int count) {
    this.setup = setup;
    this.node = node;
    this.count = count;
    boolean canDefer = setup.config().capacity().isUnlimited();
    this.eager = canDefer ? Math.min(count, EAGER) : count;
  }

  /** Returns the keys to load at the start that fit, the most popular first. */
  List<String> atStart() {
    return IntStream.rangeClosed(1, eager)
        .mapToObj(rank -> "k" + rank)
        .flatMap(key -> setup.store().keysOf(key).stream())
        .filter(this::isOwn)
        .limit(setup.config().capacity().most())
        .toList();
  }

  /** Notes a use of a key, and returns whether its warm entry must be created now. */
  boolean isFirstUseOfDeferred(String key) {
    if (eager == count) {
      return false;
    }
    Matcher name = RANK.matcher(key);
    int rank = name.lookingAt() ? Integer.parseInt(name.group(1)) : 0;
    return rank > eager
        && rank <= count
        && setup.store().keysOf(name.group()).contains(key)
        && isOwn(key)
        && used.add(key);
  }

  private boolean isOwn(String key) {
    return setup.nodeOf(key, any -> true).equals(node);
  }
}
