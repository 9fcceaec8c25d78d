package dev.faultline.program.fs;

import static dev.faultline.program.InGuest.bytes;
import static dev.faultline.program.InGuest.hang;
import static dev.faultline.program.InGuest.incarnation;
import static dev.faultline.program.InGuest.millisOf;
import static dev.faultline.program.InGuest.pattern;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.program.GuestTest;
import dev.faultline.program.ProgramRun;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.SyncFailedException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class DurabilityTest {
  private static final String CRASH = "faults=[{at: 1s, for: 1s, crash: {target: n1}}]";
  private static final String KILL = "faults=[{at: 1s, for: 1s, kill: {target: n1}}]";
  private static final int FILES = 30;
  private static final int BYTES = 1000;

  private interface Writing {
    void to(Path file) throws IOException;
  }

  private static void unsynced(Path file) throws IOException {
    Files.write(file, pattern(BYTES));
  }

  /** Writes files and syncs their directory; returns their contents after the next restart. */
  private static List<byte[]> afterRestart(Writing writing) throws IOException {
    if (incarnation() == 1) {
      for (int i = 0; i < FILES; i++) {
        writing.to(Path.of("f" + i));
      }
      try (FileChannel directory = FileChannel.open(Path.of("/"))) {
        directory.force(true);
      }
      hang();
    }
    List<byte[]> contents = new ArrayList<>();
    for (int i = 0; i < FILES; i++) {
      contents.add(Files.readAllBytes(Path.of("f" + i)));
    }
    return contents;
  }

  @GuestTest({CRASH, "disk.damage=50%"})
  void aCrashDropsOrTearsUnsyncedWrites() throws Exception {
    assertThat(afterRestart(DurabilityTest::unsynced))
        .map(each -> each.length)
        .containsOnly(0, 512, BYTES);
  }

  @GuestTest({CRASH, "disk={holes: true, damage: 100%}"})
  void aCrashLeavesHoles() throws Exception {
    assertThat(afterRestart(DurabilityTest::unsynced))
        .anyMatch(each -> each.length == BYTES && Arrays.mismatch(each, new byte[BYTES]) == 512);
  }

  @GuestTest(KILL)
  void aKillLosesNothing() throws Exception {
    assertThat(afterRestart(DurabilityTest::unsynced)).containsOnly(pattern(BYTES));
  }

  @GuestTest(
      "faults=[{at: 1s, for: 1s, kill: {target: n1}}, {at: 3s, for: 1s, crash: {target: n1}}]")
  void aKillMakesNothingDurable() throws Exception {
    List<byte[]> contents = afterRestart(DurabilityTest::unsynced);
    // Only the process after the crash lives this long.
    Thread.sleep(5000);
    assertThat(contents).map(each -> each.length).contains(0);
  }

  @GuestTest(
      "faults=[{at: 1s, for: 3s, kill: {target: n1}}, {at: 2s, for: 1s, crash: {target: n1}}]")
  void aPowerLossAlsoHitsANodeWhoseProcessIsDown() throws Exception {
    assertThat(afterRestart(DurabilityTest::unsynced)).map(each -> each.length).contains(0);
  }

  @GuestTest({CRASH, "system.config.writeback=500ms"})
  void writebackMakesWritesDurable() throws Exception {
    assertThat(afterRestart(DurabilityTest::unsynced)).containsOnly(pattern(BYTES));
  }

  @GuestTest(CRASH)
  void aSyncedAndRenamedFileSurvives() throws Exception {
    assertThat(
            afterRestart(file -> {
              try (FileOutputStream out = new FileOutputStream("next")) {
                out.write(pattern(BYTES));
                out.getFD().sync();
              }
              Files.move(Path.of("next"), file);
            }))
        .containsOnly(pattern(BYTES));
  }

  @GuestTest(CRASH)
  void synchronousWritesSurvive() throws Exception {
    assertThat(
            afterRestart(file -> {
              try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rwd")) {
                out.write(pattern(BYTES));
              }
            }))
        .containsOnly(pattern(BYTES));
  }

  @GuestTest(
      "faults=[{at: 500ms, disk: {target: n1, corrupt: 100%}}, {at: 1s, for: 1s, kill: {target: n1}}]")
  void corruptionShowsAfterARestart() throws Exception {
    assertThat(afterRestart(file -> Files.write(file, pattern(BYTES), CREATE, DSYNC)))
        .allMatch(each -> each.length == BYTES)
        .doesNotContain(pattern(BYTES));
  }

  @GuestTest({"disk.sync=10ms", "faults=[{at: 1s, for: 5s, disk: {target: n1, sync: 20x}}]"})
  void aSlowDiskDelaysSyncs() throws Exception {
    FileChannel channel = FileChannel.open(Path.of("f"), CREATE, WRITE, StandardOpenOption.SYNC);
    assertThat(millisOf(() -> channel.write(new ByteBuffer[] {bytes("a"), bytes("b")})))
        .isEqualTo(10);
    Thread.sleep(2000);
    assertThat(millisOf(() -> channel.force(false))).isEqualTo(200);
  }

  @GuestTest("faults=[{at: 1s, for: 2s, disk: {target: n1, fail: true}}]")
  void aFailedSyncIsReportedOnceToEachDescriptor() throws Exception {
    FileChannel first = FileChannel.open(Path.of("f"), CREATE, WRITE);
    FileOutputStream second = new FileOutputStream("f");
    Thread.sleep(2000);
    second.write(1);
    assertThatThrownBy(() -> first.force(true)).hasMessageContaining("Input/output error");
    Thread.sleep(2000);
    first.force(true);
    assertThatThrownBy(() -> second.getFD().sync()).isInstanceOf(SyncFailedException.class);
    second.getFD().sync();
  }

  @GuestTest("faults=[{at: 1s, for: 2s, disk: {target: n1, full: true}}]")
  void aFullDiskRefusesOnlyWhatNeedsSpace() throws Exception {
    RandomAccessFile file = new RandomAccessFile("f", "rw");
    file.write(new byte[4096]);
    file.setLength(8192);
    Thread.sleep(2000);
    assertThatThrownBy(() -> file.write(1)).hasMessageContaining("No space left on device");
    assertThatThrownBy(() -> Files.createFile(Path.of("g")))
        .hasMessageContaining("No space left on device");
    assertThat(new File("/").getUsableSpace()).isEqualTo(0);
    file.seek(0);
    file.write(pattern(4096));
    file.getFD().sync();
    Thread.sleep(2000);
    file.write(1);
  }

  /** Appends 1000 bytes one by one and syncs them, once; it exits on any error. */
  static final class Appender {
    public static void main(String[] arguments) throws Exception {
      System.out.println("found " + new File("log").length());
      Thread.sleep(1000);
      try (FileOutputStream out = new FileOutputStream("log", true)) {
        for (int i = 0; i < BYTES; i++) {
          out.write(1);
        }
        out.getFD().sync();
      }
      System.out.println("synced");
      hang();
    }
  }

  private static List<String> appendWith(String fault) {
    return ProgramRun.of(Appender.class, "faults=[" + fault + "]").withoutViolation().log();
  }

  @Test
  void aCrashBeforeASyncLosesWrites() throws Exception {
    assertThat(
            appendWith("{on: {disk: before-sync, node: n1, nth: 1}, for: 1s, crash: {target: n1}}"))
        .hasSize(3)
        .doesNotContain("n1 found 1000");
  }

  @Test
  void aCrashAfterASyncKeepsWhatWasNotAcknowledged() throws Exception {
    assertThat(
            appendWith("{on: {disk: after-sync, node: n1, nth: 1}, for: 1s, crash: {target: n1}}"))
        .containsExactly("n1 found 0", "n1 found 1000", "n1 synced");
  }

  @Test
  void aWipeLosesSyncedFiles() throws Exception {
    assertThat(appendWith("{at: 2s, for: 1s, wipe: {target: n1}}"))
        .containsExactly("n1 found 0", "n1 synced", "n1 found 0", "n1 synced");
  }

  @Test
  void aProcessThatExitsOnADiskErrorRestartsWhenTheDiskWorks() throws Exception {
    for (String fault : List.of("fail", "full")) {
      assertThat(appendWith("{at: 500ms, for: 9s, disk: {target: n1, " + fault + ": true}}"))
          .endsWith("n1 synced")
          .filteredOn(line -> line.startsWith("n1 found"))
          .hasSize(2);
    }
  }
}
