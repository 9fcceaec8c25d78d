package com.example.chain;

import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The members from head to tail, and a server behind them that may still lack their state. */
record Chain(long epoch, List<NodeId> members, Optional<NodeId> joiner) {
  List<NodeId> route() {
    return Stream.concat(members.stream(), joiner.stream()).toList();
  }

  NodeId head() {
    return members.getFirst();
  }

  NodeId tail() {
    return joiner.orElse(members.getLast());
  }

  boolean isJoining(NodeId server) {
    return joiner.equals(Optional.of(server));
  }

  /** Returns the server that is {@code steps} nearer to the tail. */
  Optional<NodeId> neighbor(NodeId server, int steps) {
    List<NodeId> route = route();
    int index = route.indexOf(server) + steps;
    boolean exists = route.contains(server) && index >= 0 && index < route.size();
    return exists ? Optional.of(route.get(index)) : Optional.empty();
  }
}
