package dev.faultline.protocols.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** What a quorum system promises, tried on all sets of its members. */
class QuorumProperties {
  private static final int MOST = 9;

  @Property(tries = 300)
  @Label("every quorum that prepares meets every quorum that accepts")
  void phasesIntersect(@ForAll("systems") QuorumSystem system) {
    // Quorums that miss each other exist just when some set and its complement are such a pair.
    assertThat(sets(system))
        .noneMatch(set ->
            system.isQuorum(Phase.PREPARE, set)
                && system.isQuorum(Phase.ACCEPT, system.members().all() & ~set));
  }

  @Property(tries = 100)
  @Label("one more vote never spoils a quorum, and all together are one")
  void isMonotonic(@ForAll("systems") QuorumSystem system) {
    for (Phase phase : Phase.values()) {
      assertThat(system.isQuorum(phase, system.members().all())).isTrue();
      assertThat(sets(system).filter(set -> system.isQuorum(phase, set)))
          .allMatch(set ->
              LongStream.range(0, system.members().size())
                  .allMatch(position -> system.isQuorum(phase, set | 1L << position)));
    }
  }

  @Property(tries = 100)
  @Label("the least size is that of the smallest quorum")
  void leastSize(@ForAll("systems") QuorumSystem system) {
    for (Phase phase : Phase.values()) {
      assertThat(
              sets(system)
                  .filter(set -> system.isQuorum(phase, set))
                  .mapToInt(Long::bitCount)
                  .min())
          .hasValue(system.leastSize(phase));
    }
  }

  @Property(tries = 100)
  @Label("it survives one failure less than the smallest set whose loss leaves no quorum")
  void survives(@ForAll("systems") QuorumSystem system) {
    long all = system.members().all();
    assertThat(
            sets(system)
                .filter(lost ->
                    !system.isQuorum(Phase.PREPARE, all & ~lost)
                        || !system.isQuorum(Phase.ACCEPT, all & ~lost))
                .mapToInt(Long::bitCount)
                .min())
        .hasValue(system.survives() + 1);
  }

  private static LongStream sets(QuorumSystem system) {
    return LongStream.rangeClosed(0, system.members().all());
  }

  @Provide
  Arbitrary<QuorumSystem> systems() {
    return Arbitraries.oneOf(
        counts(), Arbitraries.oneOf(weighted(), grids()), Arbitraries.oneOf(groups(), flexible()));
  }

  private static Arbitrary<QuorumSystem> counts() {
    return Combinators.combine(
            Arbitraries.integers().between(1, MOST),
            Arbitraries.of(new Quorum.Majority(), new Quorum.Unanimous()))
        .as((count, shape) -> shape.over(servers(count)));
  }

  private static Arbitrary<QuorumSystem> weighted() {
    return Arbitraries.integers()
        .between(0, 5)
        .list()
        .ofMinSize(1)
        .ofMaxSize(MOST)
        .filter(weights -> weights.stream().anyMatch(weight -> weight > 0))
        .map(QuorumProperties::weighted);
  }

  private static QuorumSystem weighted(List<Integer> weights) {
    List<NodeId> servers = servers(weights.size());
    TreeMap<NodeId, Integer> byServer = new TreeMap<>();
    servers.forEach(server -> byServer.put(server, weights.get(byServer.size())));
    return new Quorum.Weighted(byServer).over(servers);
  }

  private static Arbitrary<QuorumSystem> grids() {
    return Combinators.combine(
            Arbitraries.integers().between(1, 3), Arbitraries.integers().between(1, 3))
        .as((rows, columns) -> new Quorum.Grid(rows, columns).over(servers(rows * columns)));
  }

  private static Arbitrary<QuorumSystem> groups() {
    return Arbitraries.integers()
        .between(1, 3)
        .list()
        .ofMinSize(1)
        .ofMaxSize(MOST / 3)
        .map(QuorumProperties::groups);
  }

  private static QuorumSystem groups(List<Integer> sizes) {
    List<NodeId> servers = servers(sizes.stream().mapToInt(size -> size).sum());
    List<List<NodeId>> groups = new ArrayList<>();
    int from = 0;
    for (int size : sizes) {
      groups.add(servers.subList(from, from + size));
      from += size;
    }
    return new Quorum.Groups(groups).over(servers);
  }

  private static Arbitrary<QuorumSystem> flexible() {
    return Arbitraries.integers()
        .between(1, MOST)
        .flatMap(count ->
            Arbitraries.integers()
                .between(1, count)
                .flatMap(prepare ->
                    Arbitraries.integers()
                        .between(count + 1 - prepare, count)
                        .map(accept -> new Quorum.Flexible(prepare, accept).over(servers(count)))));
  }

  private static List<NodeId> servers(int count) {
    return IntStream.rangeClosed(1, count).mapToObj(i -> NodeId.of("n" + i)).toList();
  }
}
