package com.example.zookeeper;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.faultline.junit.Simulations;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A campaign that knows nothing of ZOOKEEPER-2332 finds it. How long that takes is a matter of
 * chance.
 */
@Tag("nightly")
class DefaultCampaignTest {
  /** One or two seeds in a hundred show the bug, and the search ends at the first. */
  private static final int SEEDS = 500;

  private static final int BATCH = 10;

  @Test
  void findsTheEmptyLog() {
    assertTrue(
        IntStream.iterate(1, first -> first <= SEEDS, first -> first + BATCH)
            .boxed()
            .flatMap(DefaultCampaignTest::failuresFrom)
            .map(DefaultCampaignTest::message)
            .anyMatch(message -> message.contains("it last logged java.io.EOFException")));
  }

  private static Stream<DynamicTest> failuresFrom(int firstSeed) {
    return Simulations.of(Path.of("scenarios/ensemble.yaml"))
        .with("system.config.classpath=[../target/3.9.2/*]")
        .swarm(true)
        .from(firstSeed)
        .seeds(BATCH)
        .stopAfter(BATCH)
        .tests();
  }

  private static String message(DynamicTest test) {
    try {
      test.getExecutable().execute();
      return "";
    } catch (Throwable failure) {
      return failure.toString();
    }
  }
}
