package dev.faultline.protocols.services.watch;

import dev.faultline.node.Context;
import dev.faultline.node.RunScopedState;
import dev.faultline.protocols.services.ApiObject.Pod;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * What the endpoint tables of all hosts would each hold a copy of: the pods that have been
 * endpoints, and the lists of their names. A table asks only about pods that it has seen itself,
 * and for what never changes in a pod, so no information passes between hosts.
 */
public final class EndpointCatalog {
  /** Enough for the changes that some hosts have applied and others have not. */
  private static final int MAX_CHANGES = 4096;

  private final NodeIdMap<Entry> pods = new NodeIdMap<>();

  /** By service: how many of its pods have been endpoints. */
  private final int[] counts;

  /** The results of the latest changes, the oldest first. */
  private final SequencedMap<Change, List<NodeId>> results = new LinkedHashMap<>();

  private record Entry(Pod pod, int index) {}

  /** A list and the pod that joins or leaves it. Comparing lists by content would read them. */
  private record Change(List<NodeId> before, NodeId pod, boolean isMember) {
    List<NodeId> apply() {
      int position = Collections.binarySearch(before, pod);
      if (isMember == position >= 0) {
        return before;
      }
      List<NodeId> after = new ArrayList<>(before);
      if (isMember) {
        after.add(-position - 1, pod);
      } else {
        after.remove(position);
      }
      return List.copyOf(after);
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public boolean equals(@Nullable Object other) {
      return other instanceof Change change
          && before == change.before
          && pod.equals(change.pod)
          && isMember == change.isMember;
    }

    @Override
    public int hashCode() {
      return pod.hashCode() + before.size();
    }
  }

  EndpointCatalog(InitialClusterState initial) {
    this.counts = new int[initial.endpoints().size()];
    for (List<NodeId> names : initial.endpoints()) {
      names.forEach(name -> add(Objects.requireNonNull(initial.podsByName().get(name))));
    }
  }

  static EndpointCatalog of(Context<?> context, InitialClusterState initial) {
    return RunScopedState.of(context, EndpointCatalog.class, () -> new EndpointCatalog(initial));
  }

  void add(Pod pod) {
    pods.computeIfAbsent(pod.name(), name -> new Entry(pod, counts[pod.service()]++));
  }

  /** Returns a pod as it was when it first became an endpoint. */
  public Pod pod(NodeId name) {
    return Objects.requireNonNull(pods.get(name)).pod();
  }

  /** Returns how many pods of the same service became endpoints before this one. */
  public int index(NodeId name) {
    return Objects.requireNonNull(pods.get(name)).index();
  }

  /** Returns a sorted list with or without a pod; the same instance if that changes nothing. */
  List<NodeId> with(List<NodeId> before, NodeId pod, boolean isMember) {
    if (before.isEmpty() && !isMember) {
      return before;
    }
    List<NodeId> after = results.computeIfAbsent(new Change(before, pod, isMember), Change::apply);
    if (results.size() > MAX_CHANGES) {
      results.pollFirstEntry();
    }
    return after;
  }
}
