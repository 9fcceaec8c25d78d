package dev.faultline.program.net;

import java.net.BindException;
import java.net.SocketException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The groups that one socket has joined, with their source filters (RFC 3376, 3.1). */
final class MulticastMemberships {

  static final int ANY_SOURCE = 0;

  /** Linux's {@code igmp_max_memberships}. */
  private static final int MAX_GROUPS = 20;

  /** A group's address on the loopback interface or on {@code eth0}. */
  record Group(int address, boolean isOnLoopback) {}

  /** Passes only the listed sources, or all others. */
  private record Filter(boolean includes, Set<Integer> sources) {}

  private final Map<Group, Filter> filters = new LinkedHashMap<>();

  /** Joins a group for one source or for {@link #ANY_SOURCE}; returns false if it was a member. */
  boolean join(Group group, int source) throws SocketException {
    Filter filter = filters.get(group);
    if (filter == null) {
      if (filters.size() == MAX_GROUPS) {
        throw new SocketException("No buffer space available");
      }
      boolean includes = source != ANY_SOURCE;
      filters.put(group, new Filter(includes, new HashSet<>(includes ? Set.of(source) : Set.of())));
    } else if (source == ANY_SOURCE || !filter.includes() || !filter.sources().add(source)) {
      throw new BindException("Address already in use");
    }
    return filter == null;
  }

  /** Undoes a {@link #join}; returns whether that ended the membership. */
  boolean leave(Group group, int source) {
    Filter filter = filters.get(group);
    if (filter == null) {
      return false;
    }
    filter.sources().remove(source);
    return (source == ANY_SOURCE || filter.sources().isEmpty()) && filters.remove(group, filter);
  }

  /** Ends all memberships, and returns their groups. */
  List<Group> leaveAll() {
    List<Group> left = List.copyOf(filters.keySet());
    filters.clear();
    return left;
  }

  void block(Group group, int source, boolean isBlocked) throws SocketException {
    Filter filter = filters.get(group);
    if (filter == null || filter.includes()) {
      throw new SocketException("Invalid argument");
    }
    if (isBlocked) {
      filter.sources().add(source);
    } else {
      filter.sources().remove(source);
    }
  }

  boolean passes(Group group, int source) {
    Filter filter = filters.get(group);
    return filter != null && filter.includes() == filter.sources().contains(source);
  }
}
