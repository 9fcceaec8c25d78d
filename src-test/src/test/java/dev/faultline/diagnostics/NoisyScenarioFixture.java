package dev.faultline.diagnostics;

import dev.faultline.cli.InProcess;
import dev.faultline.cli.InProcess.Done;
import dev.faultline.junit.Simulations;
import dev.faultline.simulation.Protocol;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands and JUnit tests on a scenario of {@link NoisyProtocol}. */
abstract class NoisyScenarioFixture {
  static final String BEFORE_RUN = "noisy/difference";
  static final String FROM_FACTS = "noisy/weak-evidence";

  static final String BRIEF_CRASH = "faults=[{at: 500ms, for: 1ms, crash: {target: n1}}]";

  @TempDir Path folder;

  Path scenario(String policy) throws IOException {
    Path services = Files.createDirectories(folder.resolve("classes/META-INF/services"));
    Files.writeString(services.resolve(Protocol.class.getName()), NoisyProtocol.class.getName());
    return Files.writeString(
        folder.resolve("case.yaml"),
        """
        duration: 1s
        system: { protocol: noisy, nodes: 1, config: { compression: lz4 } }
        workload: { clients: 1, rate: 20/s, mix: { read: 100% } }
        checks: [linearizable]
        recovery: false
        """
            + (policy.isEmpty() ? "" : "diagnostics: { " + policy + " }"));
  }

  /** Runs a command on the scenario; {@code replay} first records it. */
  Done run(String command, String policy, String... options) throws IOException {
    List<String> words = new ArrayList<>(List.of(command.split(" ")));
    String scenario = scenario(policy).toString();
    if (command.equals("replay")) {
      run("run", policy);
      words.add(folder.resolve("case/seed-1").toString());
    } else {
      words.add(1, scenario);
      words.addAll(command.equals("validate") ? List.of() : List.of("--out", folder.toString()));
    }
    words.addAll(List.of("--classpath", folder.resolve("classes").toString()));
    words.addAll(List.of(options));
    return InProcess.run(words.toArray(String[]::new));
  }

  static String inOneLine(Done done) {
    return done.output().replaceAll("\\s+", " ");
  }

  void junit(String policy, boolean isDrawn, String... overrides) throws Throwable {
    Simulations simulations =
        Simulations.of(new NoisyProtocol(), scenario(policy))
            .with(overrides)
            .swarm(isDrawn)
            .seeds(1);
    for (DynamicTest test : simulations.tests().toList()) {
      test.getExecutable().execute();
    }
  }
}
