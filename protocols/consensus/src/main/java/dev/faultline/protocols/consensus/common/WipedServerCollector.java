package dev.faultline.protocols.consensus.common;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Membership;
import dev.faultline.trace.Wiped;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Names the members of a replicated log that lost their disks and have not rejoined. */
public final class WipedServerCollector implements DiagnosticCollector {
  public static final DiagnosticType WIPED_SERVER =
      new DiagnosticType(
          "consensus/wiped-server",
          Diagnostic.Kind.EXPLANATION,
          "A member lost its disk and has not rejoined.");

  private final List<Class<? extends Fact>> replication;
  private final SortedSet<NodeId> wiped = new TreeSet<>();
  private List<NodeId> members;
  private long position;

  /**
   * @param replication the facts with which a server shows that it stores entries
   */
  public WipedServerCollector(List<NodeId> members, List<Class<? extends Fact>> replication) {
    this.members = members;
    this.replication = replication;
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return Stream.<Class<? extends Fact>>concat(
            Stream.of(Wiped.class, Membership.class), replication.stream())
        .toList();
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    if (fact instanceof Wiped) {
      wiped.add(node);
    } else if (!(fact instanceof Membership committed)) {
      wiped.remove(node);
    } else if (committed.position() > position) {
      position = committed.position();
      members = committed.members();
    }
  }

  @Override
  public List<Diagnostic> diagnose(long end) {
    return wiped.stream()
        .filter(members::contains)
        .map(node ->
            WIPED_SERVER
                .of(node + " lost its disk, and ignores all requests until it is added again")
                .withSubject(node.name())
                .withRemedy(
                    "once it is up, and while a quorum is left, use replace: { target: "
                        + node
                        + ", by: "
                        + node
                        + " }"))
        .toList();
  }
}
