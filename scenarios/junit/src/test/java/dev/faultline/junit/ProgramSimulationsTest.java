package dev.faultline.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnJre;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@EnabledOnJre(JRE.JAVA_25)
@EnabledOnOs(OS.LINUX)
class ProgramSimulationsTest {

  @TempDir Path folder;

  /** Computes for hours inside the JDK if it has an argument, and otherwise waits. */
  public static final class Server {
    private Server() {}

    public static void main(String[] arguments) throws InterruptedException {
      if (arguments.length > 0) {
        BigInteger three = BigInteger.valueOf(3);
        System.out.println(
            three.modPow(
                BigInteger.ONE.shiftLeft(1 << 26), BigInteger.ONE.shiftLeft(8191).add(three)));
      }
      new CountDownLatch(1).await();
    }
  }

  private Simulations simulations() throws IOException {
    return Simulations.of(
            Files.writeString(
                folder.resolve("server.yaml"),
                "system: {protocol: program, nodes: 1, config: {main: "
                    + Server.class.getName()
                    + "}}"))
        .seeds(2);
  }

  @Test
  void aProgramOnTheTestClassPathPassesDrawnSeeds() throws IOException {
    assertThat(simulations().swarm(true).findings()).isNotEmpty().allSatisfy(TestResult::raise);
  }

  /** The time limit shows that the check of the failure's file uses the test's hang timeout. */
  @Test
  @Timeout(value = 5, unit = TimeUnit.MINUTES)
  void aHangFailsItsSeed() throws IOException {
    TestResult first =
        simulations()
            .with("system.config.args=[hang]")
            .hangTimeout(Duration.ofSeconds(1))
            .stopAfter(1)
            .findings()
            .toList()
            .getFirst();

    assertThatThrownBy(first::raise).hasMessageContaining("program/hang");
  }
}
