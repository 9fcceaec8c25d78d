package dev.faultline.program.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.program.GuestTest;
import dev.faultline.program.ProgramRun;
import java.lang.ref.WeakReference;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class RandomnessTest {

  static final class Draws {
    public static void main(String[] arguments) throws Exception {
      List<Integer> shuffled = new ArrayList<>(IntStream.range(0, 20).boxed().toList());
      Collections.shuffle(shuffled);
      Stream.of(
              shuffled,
              new Random().nextLong(),
              Math.random(),
              ThreadLocalRandom.current().nextLong(),
              new SplittableRandom().nextLong(),
              RandomGenerator.getDefault().nextLong(),
              RandomGenerator.of("Xoshiro256PlusPlus").nextLong(),
              UUID.randomUUID(),
              new SecureRandom().nextLong(),
              SecureRandom.getInstanceStrong().nextLong(),
              SecureRandom.getInstance("DRBG").nextLong(),
              SecureRandom.getInstance("SHA1PRNG").nextLong(),
              new Object().hashCode(),
              System.identityHashCode(new Draws()))
          .forEach(System.out::println);
      new Semaphore(0).acquire();
    }
  }

  @Test
  void everyDrawRepeatsAndDependsOnSeedNodeAndIncarnation() {
    Stream<String> draws =
        Stream.of("seed=1", "seed=2")
            .flatMap(seed ->
                ProgramRun.of(
                    Draws.class,
                    seed,
                    "system.nodes=2",
                    "faults=[{at: 1s, for: 1s, kill: {target: n1}}]")
                    .withoutViolation()
                    .log()
                    .stream());
    assertThat(draws.map(line -> line.substring("n1 ".length())))
        .hasSize(2 * 3 * 14)
        .doesNotHaveDuplicates();
  }

  @GuestTest
  void addressesAndTheCollectorDoNotShow() {
    Runnable lambda = () -> {};
    assertThat(lambda.getClass().getName()).endsWith("/0x0000000000000000");
    System.out.println(
        Set.of("a", "b", "c", "d") + " " + new HashSet<>(List.of(TimeUnit.values())));
    WeakReference<Object> weak = new WeakReference<>(new Object());
    System.gc();
    assertThat(weak.get()).isNotNull();
  }
}
