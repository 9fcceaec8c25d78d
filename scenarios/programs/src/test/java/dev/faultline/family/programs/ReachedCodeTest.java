package dev.faultline.family.programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.family.programs.ReachedCode.Hits;
import dev.faultline.family.programs.ReachedCode.Site;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.trace.CallSite;
import dev.faultline.trace.CallSite.Call;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnJre;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.api.condition.OS;

@EnabledOnJre(JRE.JAVA_25)
@EnabledOnOs(OS.LINUX)
class ReachedCodeTest {
  private static final Scenario SCENARIO =
      new ScenarioLoader(Protocols.installed())
          .parse(
              "{ duration: 1s, system: { protocol: program, config: { main: "
                  + ReachedCodeTest.class.getName()
                  + " } } }",
              "any.yaml",
              List.of());

  public static void main(String[] args) {}

  @Test
  void manySitesDoNotCrowdOutTheRarestCall() {
    SortedMap<String, Site> sites = new TreeMap<>();
    for (int i = 0; i < 20; i++) {
      sites.put("lock " + i, site(Call.SWITCH_POINT, 1));
      sites.put("send " + i, site(Call.SEND, 8));
    }
    sites.put("rename", site(Call.RENAME, 1));
    sites.put("write", site(Call.WRITE, 16));
    ReachedCode reached = new ReachedCode(16, sites, new TreeMap<>(), new TreeMap<>(), Map.of());

    List<Call> calls =
        LongStream.range(0, 100)
            .mapToObj(seed ->
                new SiteEnumerator(reached, seed)
                    .next(reached.rareSites(SeededRandom.of("test", seed))))
            .map(site -> site.orElseThrow().call().call())
            .toList();

    assertThat(calls).containsOnly(Call.SWITCH_POINT, Call.SEND, Call.RENAME);
    assertThat(calls).filteredOn(Call.RENAME::equals).hasSizeGreaterThan(25);
  }

  @Test
  void aSiteOfEveryRecoveryIsRareAsAPartOfARareTask() {
    Site inTask = site(Call.SWITCH_POINT, 1);
    Site inRecovery = new Site(inTask.call(), List.of(), -1, 1, site(Call.SWITCH_POINT, 16).hits());
    Site other = site(Call.SEND, 16);
    ReachedCode reached =
        new ReachedCode(
            16,
            new TreeMap<>(Map.of("lock", inRecovery, "send", other)),
            new TreeMap<>(Map.of("lock", inTask, "send", other)),
            new TreeMap<>(),
            Map.of());

    assertThat(reached.allSites()).containsExactly(inRecovery, other, inTask);
    assertThat(reached.rareSites(SeededRandom.of("test", 1))).containsExactly(inTask);
  }

  private static Site site(Call call, int runs) {
    return new Site(
        new CallSite(call, CallSite.Point.BEFORE, List.of()),
        List.of(),
        -1,
        -1,
        Optional.of(new Hits(runs, SCENARIO, Duration.ZERO)));
  }
}
