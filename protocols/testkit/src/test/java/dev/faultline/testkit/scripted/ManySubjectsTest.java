package dev.faultline.testkit.scripted;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.servicelevel.OperationSubject;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.servicelevel.SubjectOutage;
import dev.faultline.simulation.Retention;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scripted.Incident.Symptom;
import dev.faultline.testkit.scripted.Script.Load;
import dev.faultline.testkit.scripted.Script.Loop;
import dev.faultline.values.Capacity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Outages of single shards among many. */
class ManySubjectsTest {
  private static final long SECOND = 1_000_000_000;

  @Tag("nightly")
  @Test
  void tenThousandSubjectsAndAMillionOperationsFitIn512Megabytes(@TempDir Path folder)
      throws IOException, InterruptedException {
    Path output = folder.resolve("output.txt");
    Process jvm =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-cp",
                System.getProperty("java.class.path"),
                MillionOperations.class.getName())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(jvm.waitFor(10, MINUTES)).isTrue();
      assertThat(jvm.exitValue()).as(Files.readString(output)).isZero();
    } finally {
      jvm.destroyForcibly();
    }
  }

  /** Runs in a JVM of its own, and throws if a figure is wrong. */
  static final class MillionOperations {
    private MillionOperations() {}

    public static void main(String[] arguments) {
      // A shard gets an operation a second, so each outage holds about 50.
      List<Incident> outages =
          List.of(
              outage(Symptom.ERROR, 17, 10, 60),
              outage(Symptom.TIMEOUT, 4_242, 25, 75),
              outage(Symptom.STALL, 9_999, 30, 80));
      RunResult result = run(10_000, 10_000, 100, outages);
      ServiceLevels levels = result.traffic().serviceLevels();

      assertThat(result.availability().due()).isGreaterThan(999_000);
      assertThat(levels.isSample()).isFalse();
      assertThat(levels.groupsSubjects()).isFalse();
      assertThat(levels.outages()).hasSameSizeAs(outages);
      for (int i = 0; i < outages.size(); i++) {
        Interval period = outages.get(i).period();
        SubjectOutage reported = levels.outages().get(i);
        assertThat(reported.subject()).isEqualTo(outages.get(i).subject());
        assertThat(reported.from()).isBetween(period.from(), period.from() + 5 * SECOND);
        assertThat(reported.to()).isBetween(period.to() - SECOND, period.to() + 5 * SECOND);
        assertThat(reported.share()).isBetween(0.6e-4, 1.4e-4);
        assertThat(result.impacts().get(i).lost())
            .isBetween(reported.lost() - 3, reported.lost() + 3);
      }
    }
  }

  @Test
  void subjectsThatAreDownTogetherDoNotHideEachOther() {
    List<Incident> outages =
        IntStream.range(0, 30).mapToObj(shard -> outage(Symptom.ERROR, shard, 20, 45)).toList();

    assertThat(run(40, 40, 70, outages).traffic().serviceLevels().outages())
        .extracting(SubjectOutage::subject)
        .containsExactlyInAnyOrderElementsOf(outages.stream().map(Incident::subject).toList());
  }

  @Test
  void subjectsBeyondTheLimitAreGrouped() {
    Incident total = outage(Symptom.ERROR, OperationSubject.ALL, 3, 4);
    ServiceLevels levels = run(20_000, 5_000, 5, List.of(total)).traffic().serviceLevels();

    assertThat(levels.groupsSubjects()).isTrue();
    assertThat(levels.outages())
        .extracting(SubjectOutage::subject)
        .containsExactly(total.subject());
  }

  private static Incident outage(Symptom symptom, int shard, int fromSecond, int toSecond) {
    OperationSubject subject =
        new OperationSubject(
            Optional.empty(), Optional.of(Request.shardSubject(shard)), Optional.empty());
    return outage(symptom, subject, fromSecond, toSecond);
  }

  private static Incident outage(
      Symptom symptom, OperationSubject subject, int fromSecond, int toSecond) {
    Interval period = new Interval(fromSecond * SECOND + 1, toSecond * SECOND);
    return new Incident(symptom, subject, period, 1, 0, Optional.of(period));
  }

  private static RunResult run(int shards, double rate, int seconds, List<Incident> incidents) {
    Load load = new Load(Loop.CONSTANT, rate, 6, Capacity.UNLIMITED, 0, 10 * SECOND, 0.5);
    Script script =
        new Script(
            1,
            seconds * SECOND,
            load,
            shards,
            3,
            SECOND / 200,
            0.001,
            Optional.empty(),
            false,
            incidents);
    return new ScriptedSystem(script).run(Retention.SUMMARY);
  }
}
