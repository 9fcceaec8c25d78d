package dev.faultline.protocols.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.values.NodeId;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class QuorumTest {
  @Test
  @DisplayName("what each shape buys over a majority")
  void figures() {
    assertFigures(new Quorum.Majority().over(servers(9)), 5, 5, 4);
    assertFigures(new Quorum.Unanimous().over(servers(9)), 9, 9, 0);
    assertFigures(new Quorum.Grid(3, 3).over(servers(9)), 3, 3, 2);
    assertFigures(threeGroups().over(servers(9)), 4, 4, 3);
    assertFigures(new Quorum.Flexible(7, 3).over(servers(9)), 7, 3, 2);
    assertFigures(weighted(3, 1, 1).over(servers(3)), 1, 1, 0);
  }

  @Test
  @DisplayName("a row of a grid prepares and does not accept; a column accepts")
  void gridPhases() {
    QuorumSystem grid = new Quorum.Grid(2, 3).over(servers(6));
    assertThat(decides(grid, Phase.PREPARE, "n4 n5 n6")).isTrue();
    assertThat(decides(grid, Phase.ACCEPT, "n4 n5 n6")).isFalse();
    assertThat(decides(grid, Phase.ACCEPT, "n2 n5")).isTrue();
    assertThat(decides(grid, Phase.PREPARE, "n1 n2 n4 n5")).isFalse();
  }

  @Test
  @DisplayName("two groups of three decide, and many votes in one group do not")
  void groupsDecide() {
    QuorumSystem groups = threeGroups().over(servers(9));
    assertThat(decides(groups, Phase.ACCEPT, "n1 n2 n8 n9")).isTrue();
    assertThat(decides(groups, Phase.ACCEPT, "n1 n2 n3 n4 n7")).isFalse();
  }

  @Test
  @DisplayName("a heavy server decides alone, and all the others together do not")
  void weightDecides() {
    QuorumSystem weighted = weighted(3, 1, 1).over(servers(3));
    assertThat(decides(weighted, Phase.ACCEPT, "n1")).isTrue();
    assertThat(decides(weighted, Phase.ACCEPT, "n2 n3")).isFalse();
  }

  @Test
  @DisplayName("a voter counts once, and a stranger not at all")
  void votes() {
    Votes votes = new Votes(new Quorum.Majority().over(servers(3)), Phase.ACCEPT);
    votes.add(NodeId.of("n1"));
    votes.add(NodeId.of("n1"));
    votes.add(NodeId.of("n9"));
    assertThat(votes.isQuorum()).isFalse();
    assertThat(votes.has(NodeId.of("n1"))).isTrue();
    assertThat(votes.has(NodeId.of("n9"))).isFalse();
    votes.add(NodeId.of("n3"));
    assertThat(votes.isQuorum()).isTrue();
  }

  @Test
  @DisplayName("64 members are counted, 65 refused")
  void manyMembers() {
    assertFigures(new Quorum.Majority().over(servers(64)), 33, 33, 31);
    assertThat(new Members(servers(64)).all()).isEqualTo(-1L);
    refused(
        () -> new Quorum.Majority().over(servers(65)), "quorum must have 1 to 64 members, got 65");
  }

  @Test
  @DisplayName("quorums that do not intersect are refused")
  void intersection() {
    refused(
        () -> new Quorum.Flexible(2, 3).over(servers(5)),
        "quorum counts must add up to more than the 5 servers, so that quorums intersect, got prepare 2 and accept 3");
    refused(
        () -> new Quorum.Flexible(6, 1).over(servers(5)),
        "quorum must be at most the number of servers, 5, got 6");
    refused(() -> new Quorum.Flexible(0, 5), "prepare must be at least 1, got 0");
  }

  @Test
  @DisplayName("a grid takes as many servers as it has places")
  void gridFits() {
    refused(
        () -> new Quorum.Grid(2, 3).over(servers(5)),
        "quorum grid of 2 rows and 3 columns needs 6 servers, got 5");
    refused(() -> new Quorum.Grid(0, 3), "rows must be at least 1, got 0");
  }

  @Test
  @DisplayName("weights name every server and no other")
  void weightsCover() {
    refused(
        () -> weighted(1, 1, 1).over(servers(2)),
        "quorum weights must name only the servers [n1, n2], got n3");
    refused(() -> weighted(1, 1).over(servers(3)), "quorum weights must include n3");
    refused(() -> weighted(1, -1), "n2 must have a weight of at least 0, got -1");
    refused(() -> weighted(0, 0), "weighted quorums need at least one weight above 0");
  }

  @Test
  @DisplayName("groups hold every server once")
  void groupsCover() {
    refused(() -> threeGroups().over(servers(10)), "quorum groups must include n10");
    refused(
        () -> threeGroups().over(servers(8)),
        "quorum groups must name only the servers [n1, n2, n3, n4, n5, n6, n7, n8], got n9");
    List<NodeId> all = servers(2);
    refused(
        () -> new Quorum.Groups(List.of(all, all.subList(1, 2))).over(all),
        "quorum groups must be distinct, got n2 twice");
    refused(
        () -> new Quorum.Groups(List.of(all, List.of())),
        "groups must list at least one group, and no group may be empty");
  }

  private static void assertFigures(QuorumSystem system, int prepare, int accept, int survives) {
    assertThat(system.leastSize(Phase.PREPARE)).isEqualTo(prepare);
    assertThat(system.leastSize(Phase.ACCEPT)).isEqualTo(accept);
    assertThat(system.leastSize()).isEqualTo(Math.max(prepare, accept));
    assertThat(system.survives()).isEqualTo(survives);
  }

  private static boolean decides(QuorumSystem system, Phase phase, String voters) {
    List<NodeId> names = Arrays.stream(voters.split(" ")).map(NodeId::of).toList();
    return system.isQuorum(phase, system.members().bits(names));
  }

  private static void refused(Supplier<?> made, String message) {
    assertThatThrownBy(made::get).isInstanceOf(IllegalArgumentException.class).hasMessage(message);
  }

  private static Quorum.Groups threeGroups() {
    List<NodeId> all = servers(9);
    return new Quorum.Groups(List.of(all.subList(0, 3), all.subList(3, 6), all.subList(6, 9)));
  }

  private static Quorum.Weighted weighted(int... weights) {
    Map<NodeId, Integer> byServer = new TreeMap<>();
    for (NodeId server : servers(weights.length)) {
      byServer.put(server, weights[byServer.size()]);
    }
    return new Quorum.Weighted(new TreeMap<>(byServer));
  }

  private static List<NodeId> servers(int count) {
    return IntStream.rangeClosed(1, count).mapToObj(i -> NodeId.of("n" + i)).toList();
  }
}
