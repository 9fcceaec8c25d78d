package dev.faultline.assertions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.run.FactCounts;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.check.Violation;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.file.ScenarioLoader;
import java.util.List;
import java.util.concurrent.Semaphore;

/** Runs a class of the tests as the only server of a seed. */
final class Runs {
  private Runs() {}

  /** Guests call {@link #hang}, and must not initialize the simulator. */
  private static final class Installed {
    static final Protocols PROTOCOLS = Protocols.installed();
  }

  static SeedRun of(Class<?> main, String... overrides) {
    String text =
        "{duration: 10s, system: {protocol: program, nodes: 1, config: {maxDown: 1, main: "
            + main.getName()
            + "}}}";
    return new SeedRunner(Installed.PROTOCOLS)
        .run(new ScenarioLoader(Installed.PROTOCOLS).parse(text, "test.yaml", List.of(overrides)));
  }

  static Violation violation(Class<?> main, String... overrides) {
    List<Violation> violations = of(main, overrides).result().violations();
    assertThat(violations).hasSize(1);
    return violations.getFirst();
  }

  static List<FactCounts.Sign> goals(SeedRun run, String part) {
    return run.census().signs().stream().filter(sign -> sign.name().contains(part)).toList();
  }

  /** Keeps a guest alive. */
  static void hang() {
    new Semaphore(0).acquireUninterruptibly();
  }
}
