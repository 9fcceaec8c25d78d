package dev.faultline.protocols.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.paxos.PaxosMessage.Accept;
import dev.faultline.protocols.paxos.PaxosMessage.Prepare;
import dev.faultline.protocols.quorum.Quorum;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ThriftyQuorumTest {
  private static final Ballot BALLOT = new Ballot(1, NodeId.of("n1"), 1);
  private static final Prepare PREPARE = new Prepare("k1", BALLOT);
  private static final Accept ACCEPT = new Accept("k1", new Proposal(BALLOT, "a"));

  @Test
  @DisplayName("one quorum of each phase, which begins with the proposer itself")
  void oneQuorum() {
    ThriftyQuorum majority = thrift(new Quorum.Majority(), 5, "n4");
    assertThat(majority.recipients(PREPARE)).containsExactlyElementsOf(nodes("n4", "n5", "n1"));
    ThriftyQuorum grid = thrift(new Quorum.Grid(2, 3), 6, "n1");
    assertThat(grid.recipients(PREPARE)).containsExactlyElementsOf(nodes("n1", "n2", "n3"));
    assertThat(grid.recipients(ACCEPT)).containsExactlyElementsOf(nodes("n1", "n4"));
    ThriftyQuorum flexible = thrift(new Quorum.Flexible(4, 2), 5, "n1");
    assertThat(flexible.recipients(PREPARE)).hasSize(4);
    assertThat(flexible.recipients(ACCEPT)).containsExactlyElementsOf(nodes("n1", "n2"));
  }

  @Test
  @DisplayName("the heavy come first, also before the proposer itself")
  void heavyFirst() {
    Map<NodeId, Integer> weights = new TreeMap<>();
    nodes("n1", "n2", "n3").forEach(light -> weights.put(light, 1));
    nodes("n4", "n5").forEach(heavy -> weights.put(heavy, 3));
    ThriftyQuorum thrift = thrift(new Quorum.Weighted(new TreeMap<>(weights)), 5, "n1");
    assertThat(thrift.recipients(PREPARE)).containsExactlyElementsOf(nodes("n4", "n5"));
  }

  @Test
  @DisplayName("a quorum that was silent: all are asked about this key")
  void fallsBack() {
    ThriftyQuorum thrift = thrift(new Quorum.Majority(), 5, "n1");
    thrift.recipients(PREPARE);
    thrift.onTimeout("k1");
    assertThat(thrift.recipients(PREPARE)).hasSize(5);
    assertThat(thrift.recipients(ACCEPT)).hasSize(5);
    thrift.onDecided("k1");
    assertThat(thrift.recipients(PREPARE)).hasSize(3);
  }

  @Test
  @DisplayName("who was silent is left out about other keys, until it is heard")
  void avoidsTheSilent() {
    ThriftyQuorum thrift = thrift(new Quorum.Majority(), 5, "n1");
    thrift.recipients(PREPARE);
    nodes("n1", "n3").forEach(answering -> thrift.onResponse(answering, "k1"));
    thrift.onTimeout("k1");
    Prepare other = new Prepare("k2", BALLOT);
    assertThat(thrift.recipients(other)).containsExactlyElementsOf(nodes("n1", "n3", "n4"));

    thrift.onResponse(NodeId.of("n2"), "k1");
    assertThat(thrift.recipients(other)).containsExactlyElementsOf(nodes("n1", "n2", "n3"));
  }

  @Test
  @DisplayName("where the others are no quorum, the silent are asked again")
  void asksTheSilent() {
    ThriftyQuorum thrift = thrift(new Quorum.Unanimous(), 3, "n1");
    thrift.recipients(PREPARE);
    thrift.onTimeout("k1");
    assertThat(thrift.recipients(new Prepare("k2", BALLOT))).hasSize(3);
  }

  private static ThriftyQuorum thrift(Quorum quorum, int servers, String self) {
    List<NodeId> all = IntStream.rangeClosed(1, servers).mapToObj(i -> NodeId.of("n" + i)).toList();
    return new ThriftyQuorum(quorum.over(all), NodeId.of(self));
  }

  private static List<NodeId> nodes(String... names) {
    return Stream.of(names).map(NodeId::of).toList();
  }
}
