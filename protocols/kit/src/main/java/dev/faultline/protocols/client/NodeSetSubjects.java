package dev.faultline.protocols.client;

import dev.faultline.figures.MetricSubject;
import dev.faultline.values.NodeId;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/** The subjects that stand for sets of servers, with names such as {@code n1+n3}. */
public final class NodeSetSubjects {
  /** Each client has its own cache, and in a large cluster nearly every operation has a new set. */
  private static final int MAX_KNOWN = 128;

  private final String kind;

  /** Never iterated. */
  private final Map<List<NodeId>, MetricSubject> known = new HashMap<>();

  public NodeSetSubjects(String kind) {
    this.kind = kind;
  }

  /** Returns the subject of distinct servers in any order. The list must not change afterwards. */
  public MetricSubject of(List<NodeId> servers) {
    MetricSubject subject = known.get(servers);
    if (subject == null) {
      subject = MetricSubject.of(kind, name(servers));
      if (known.size() < MAX_KNOWN) {
        known.put(servers, subject);
      }
    }
    return subject;
  }

  private static String name(List<NodeId> servers) {
    NodeId[] sorted = servers.toArray(new NodeId[0]);
    Arrays.sort(sorted);
    StringJoiner name = new StringJoiner("+");
    for (NodeId server : sorted) {
      name.add(server.name());
    }
    return name.toString();
  }
}
