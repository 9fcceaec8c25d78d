package dev.faultline.protocols.client;

import dev.faultline.figures.MetricSubject;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The subjects that stand for sets of servers, with names such as {@code n1+n3}. */
public final class NodeSetSubjects {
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
      subject =
          MetricSubject.of(
              kind, servers.stream().sorted().map(NodeId::name).collect(Collectors.joining("+")));
      known.put(servers, subject);
    }
    return subject;
  }
}
