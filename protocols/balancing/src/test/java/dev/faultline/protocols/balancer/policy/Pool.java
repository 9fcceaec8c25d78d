package dev.faultline.protocols.balancer.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.random.KeyedRandom;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Hosts a, b, c, … in the hands of a test. */
final class Pool implements Pick {
  private final List<Member> members = new ArrayList<>();
  private final RandomGenerator random = new KeyedRandom(1);
  private final int[] active;
  private List<Host> offered;
  private long nowNanos;
  private long key;
  private int attempt;

  private final class Member implements Host {
    private final int index = members.size();
    private final int weight;

    Member(int weight) {
      this.weight = weight;
    }

    @Override
    public NodeId id() {
      return NodeId.of(Character.toString('a' + index));
    }

    @Override
    public int index() {
      return index;
    }

    @Override
    public int weight() {
      return weight;
    }

    @Override
    public int active() {
      return active[index];
    }
  }

  Pool(int... weights) {
    active = new int[weights.length];
    for (int weight : weights) {
      members.add(new Member(weight));
    }
    offered = List.copyOf(members);
  }

  Pool active(int... requests) {
    System.arraycopy(requests, 0, active, 0, active.length);
    return this;
  }

  Pool at(Duration time) {
    nowNanos = time.toNanos();
    return this;
  }

  Pool offering(int... places) {
    offered = IntStream.of(places).mapToObj(this::host).toList();
    return this;
  }

  Pool asking(long key, int attempt) {
    this.key = key;
    this.attempt = attempt;
    return this;
  }

  @Override
  public long key() {
    return key;
  }

  @Override
  public int attempt() {
    return attempt;
  }

  Host host(int place) {
    return members.get(place);
  }

  String picks(Policy policy, int count) {
    return Stream.generate(() -> policy.pick(this).id().name())
        .limit(count)
        .collect(Collectors.joining());
  }

  /** Of 20 000 picks, which puts four standard deviations below 0.015. */
  void assertShares(Policy policy, double... expected) {
    double[] shares = new double[active.length];
    picks(policy, 20_000).chars().forEach(name -> shares[name - 'a'] += 1 / 20_000.0);
    assertThat(shares).containsExactly(expected, within(0.015));
  }

  @Override
  public List<Host> hosts() {
    return offered;
  }

  @Override
  public RandomGenerator random() {
    return random;
  }

  @Override
  public long nowNanos() {
    return nowNanos;
  }
}
