package dev.faultline.cli;

import static dev.faultline.testkit.ProbeProtocol.Behaviour.SOUND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Protocol;
import dev.faultline.testkit.ProbeProtocol;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The second JVM reports on stdout, so what a protocol prints there must not reach the report. */
@Tag("system")
class PrintingProtocolTest extends Fuzzing {
  @BeforeEach
  void install() {
    shell.write(
        "classpath/META-INF/services/" + Protocol.class.getName(), Printing.class.getName());
  }

  @Test
  void isVerified() {
    Answer answer = shell.probe("run", shell.scenarioOfThree(SOUND), "--verify", "--no-files");

    assertThat(answer.code()).isZero();
    assertThat(answer.out()).contains("verified");
  }

  @Test
  void passesTheCanary() {
    assertThat(fuzzWithCanary(shell.scenario(SOUND, CALM), "--seeds", "2").code()).isZero();
  }

  /** The probe, with debug output. */
  public static final class Printing implements Protocol<ProbeProtocol.Config> {
    private final ProbeProtocol probe = new ProbeProtocol();

    @Override
    public String name() {
      return probe.name();
    }

    @Override
    public String about() {
      return probe.about();
    }

    @Override
    public ProbeProtocol.Config defaults() {
      return probe.defaults();
    }

    @Override
    public List<String> services() {
      return probe.services();
    }

    @Override
    public Deployment<?> deploy(
        ProbeProtocol.Config config, List<NodeId> nodes, Optional<String> flaw) {
      System.out.println("deploying " + nodes);
      return probe.deploy(config, nodes, flaw);
    }
  }
}
