package dev.faultline.protocols.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.network.Locality;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FailureDomainsTest {
  private static List<Locality> at(String... paths) {
    return Stream.of(paths)
        .map(path -> path.split("/", -1))
        .map(names -> new Locality(names[0], names[1], names[2]))
        .toList();
  }

  private static List<Integer> choose(int count, List<Locality> servers) {
    return FailureDomains.of(servers)
        .choose(
            count,
            eligible ->
                IntStream.range(0, servers.size()).filter(eligible).findFirst().orElseThrow());
  }

  @Test
  void anotherRegionComesBeforeAnotherZoneAndThatBeforeAnotherRack() {
    List<Locality> servers = at("eu/a/1", "eu/a/1", "eu/a/2", "eu/b/3", "us/c/4");

    assertThat(choose(5, servers)).containsExactly(0, 4, 3, 2, 1);
  }

  @Test
  void withoutDomainsThePreferenceDecidesAndNoServerIsChosenTwice() {
    assertThat(choose(5, at("//", "//", "//"))).containsExactly(0, 1, 2);
  }

  @Test
  void oneSharedRegionOutweighsSharedZonesAndRacks() {
    List<Locality> replicas = at("eu/a/1", "eu/a/1", "us/c/4", "us/d/5", "us/e/6");

    assertThat(
            at("us/f/7", "eu/a/1", "eu/b/3", "eu/a/2").stream()
                .sorted(FailureDomains.fewestSharedWith(replicas)))
        .containsExactlyElementsOf(at("eu/b/3", "eu/a/2", "eu/a/1", "us/f/7"));
  }

  @Test
  void aRuleWithOneLevelSeesTheWidestThatSeparatesTheServers() {
    assertThat(FailureDomains.asRacks(at("eu/a/1", "eu/a/2", "eu/b/3")))
        .isEqualTo(at("eu/a/", "eu/a/", "eu/b/"));
    assertThat(FailureDomains.asRacks(at("eu/a/1", "eu/b/2", "us/c/3")))
        .isEqualTo(at("eu//", "eu//", "us//"));
    assertThat(FailureDomains.asRacks(at("eu/a/1", "eu/a/2"))).isEqualTo(at("eu/a/1", "eu/a/2"));
  }
}
