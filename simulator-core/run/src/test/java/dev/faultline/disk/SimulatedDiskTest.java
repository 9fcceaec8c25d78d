package dev.faultline.disk;

import static dev.faultline.fixtures.Faults.fault;
import static dev.faultline.fixtures.Faults.named;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.Effect;
import dev.faultline.fault.SlowSyncs;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Testbed;
import dev.faultline.node.Machine;
import dev.faultline.node.NodeActivityKind;
import dev.faultline.random.Distribution;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What schedules, file systems and reports use of a disk. A sync takes 10 ms. */
class SimulatedDiskTest {
  private static final Stored<String> EMPTY = new Stored.Empty<>();

  /** A volume that loses two writes in a crash. */
  private static final class Files implements Volume {
    @Override
    public int crash(RandomGenerator random) {
      return 2;
    }

    @Override
    public boolean rot(Share share, RandomGenerator random) {
      return random.nextDouble() < share.value();
    }
  }

  private final Testbed bed =
      new Testbed(
          new Runs()
              .disk(
                  new DiskSettings(
                      new Distribution.Constant(Duration.ofMillis(10)), Share.NONE, true, true)));
  private final SimulatedDisk disk = bed.machine("n1").disk();
  private final Journal<String> journal = disk.journal("log");
  private final Cell<String> cell = disk.cell("x");

  private void append(String... records) {
    Stream.of(records).forEach(journal::append);
  }

  private List<String> records() {
    return LongStream.range(journal.first(), journal.size())
        .mapToObj(position -> journal.read(position).whole().orElse("damaged"))
        .toList();
  }

  private int crashKeeping(int records, String... torn) {
    disk.decideNextCrash(new CrashOutcome(new TreeMap<>(Map.of("log", records)), List.of(torn)));
    return disk.crash();
  }

  private Files files() {
    return disk.volume("files", Files.class, (settings, time) -> new Files());
  }

  private long count(NodeActivityKind kind) {
    return bed.machine("n1").activity(kind);
  }

  @ParameterizedTest
  @CsvSource({"0, x, '', 3", "1, log, a damaged, 2", "2, x, a b, 1", "9, log, a b c, 0"})
  void aDecidedCrashKeepsAndTearsExactlyWhatItSays(int keep, String torn, String left, int lost) {
    append("a", "b", "c");

    assertThat(crashKeeping(keep, torn)).isEqualTo(lost);
    assertThat(String.join(" ", records())).isEqualTo(left);
  }

  @Test
  void aCrashCountsTheWritesThatDidNotSurviveOfAllStoresAndVolumes() {
    files();
    IntStream.range(0, 20).forEach(i -> append("record"));
    cell.write("value");

    int lost = disk.crash();

    long kept =
        records().stream().filter("record"::equals).count() + cell.read().whole().stream().count();
    assertThat(kept).isBetween(1L, 19L);
    assertThat(lost).isEqualTo(21 - kept + 2);
  }

  @Test
  void aHeldSyncCompletesOnRequestAndCoversOnlyEarlierWrites() {
    disk.holdSyncs();
    append("a", "b");
    disk.sync(() -> bed.note("first"));
    append("c");
    cell.write("value");
    disk.sync(() -> bed.note("second"));
    bed.at(50);

    disk.completeHeldSync();

    assertThat(disk.hasHeldSync()).isTrue();
    assertThat(disk.unsyncedWrites("log")).isEqualTo(1);
    assertThat(disk.unsyncedWrites("other")).isZero();
    assertThat(disk.syncs()).isEqualTo(1);
    assertThat(crashKeeping(0)).isEqualTo(2);
    assertThat(disk.hasHeldSync()).isFalse();
    assertThat(records()).containsExactly("a", "b");
    assertThat(bed.log()).containsExactly("50ms first");
  }

  @Test
  void onlyStoresWithUnsyncedValuesAreListedAsUnsynced() {
    append("a", "b");
    cell.write("value");
    assertThat(disk.unsynced()).containsExactly("log", "x");

    disk.settle();
    journal.truncate(2);
    journal.dropBefore(0);
    journal.truncate(1);

    assertThat(disk.unsynced()).isEmpty();
    assertThat(disk.writes()).as("cuts that remove nothing are no writes").isEqualTo(4);
  }

  @Test
  void anExitWritesEverythingBackUnlessTheDiskIsFullOrFailing() {
    cell.write("fits");
    assertThat(disk.writeBack()).isZero();

    disk.startFull();
    assertThat(disk.isBroken()).isTrue();
    append("refused");
    disk.endFull();
    disk.decideNextCrash(CrashOutcome.LOSES_ALL);
    assertThat(disk.writeBack()).isEqualTo(1);

    disk.startFailing();
    assertThat(disk.isBroken()).isTrue();
    append("failed");
    disk.decideNextCrash(CrashOutcome.LOSES_ALL);
    assertThat(disk.writeBack()).isEqualTo(1);
    assertThat(cell.read().whole()).contains("fits");
    assertThat(records()).isEmpty();
  }

  @Test
  void aVolumeIsPersistedOnlyByASyncThatSucceeds() {
    bed.plan(fault("fail", 15, 10, new Effect.FailSyncs(named("n1"))));
    for (int i = 0; i < 3; i++) {
      disk.sync(() -> bed.note("persisted"), () -> bed.note("durable"), () -> bed.note("failed"));
    }

    assertThat(bed.log())
        .containsExactly("10ms persisted", "10ms durable", "20ms failed", "20ms failed");
    assertThat(disk.syncsBegun()).isEqualTo(2);
    assertThat(disk.syncs()).isEqualTo(2);
  }

  @Test
  void aVolumeLearnsAtOnceThatTheDiskIsFullOrFailing() {
    bed.plan(
        fault("full", 10, 10, new Effect.FullDisk(named("n1"))),
        fault("fail", 20, 10, new Effect.FailSyncs(named("n1"))));
    for (long time : new long[] {10, 20, 30}) {
      bed.at(time).note("room " + disk.hasRoom() + ", sync " + disk.admitSync());
    }

    assertThat(bed.log())
        .containsExactly(
            "10ms room false, sync true",
            "20ms room true, sync false",
            "30ms room true, sync true");
    assertThat(disk.refusedWrites()).isEqualTo(1);
    assertThat(count(NodeActivityKind.NO_SPACE)).isEqualTo(1);
    assertThat(disk.syncs()).isEqualTo(1);
    assertThat(bed.idle()).isEmpty();
  }

  @Test
  void aVolumeRotsUnnoticedAndIsReplacedOnlyByAWipe() {
    Files first = files();

    assertThat(disk.rot(Share.NONE)).isFalse();
    assertThat(disk.reportsDamagedReads()).isTrue();
    assertThat(disk.rot(Share.ALL)).isTrue();
    assertThat(disk.reportsDamagedReads()).isFalse();
    assertThat(files()).isSameAs(first);
    disk.wipe();
    assertThat(files()).isNotSameAs(first);
  }

  @Test
  void rotDamagesACellBothNowAndAfterACrash() {
    cell.write("value");
    disk.settle();

    assertThat(disk.rot(Share.NONE)).isFalse();
    assertThat(disk.rot(Share.ALL)).isTrue();
    assertThat(cell.read()).isEqualTo(new Stored.Damaged<String>());
    disk.crash();
    assertThat(cell.read()).isEqualTo(new Stored.Damaged<String>());
  }

  @Test
  void aWipedJournalDoesNotComeBackAfterACrash() {
    append("a");
    disk.settle();
    disk.wipe();
    disk.crash();

    assertThat(records()).isEmpty();
  }

  @Test
  void theListenerLearnsOfEveryWriteSyncLossAndFailure() {
    List<String> told = new ArrayList<>();
    disk.setListener(
        new DiskListener() {
          @Override
          public void written(String store) {
            told.add("write " + store);
          }

          @Override
          public void syncRequested() {
            told.add("sync");
          }

          @Override
          public void lost(String store, int writes, boolean isTorn) {
            told.add("lost " + writes + " of " + store + (isTorn ? ", torn" : ""));
          }

          @Override
          public void failed(String how) {
            told.add(how);
          }
        });

    append("a", "b", "c");
    crashKeeping(1, "log");
    disk.rot(Share.ALL);
    disk.startFailing();
    disk.sync(() -> {}, () -> {});
    bed.drain();
    disk.wipe();

    assertThat(told)
        .containsExactly(
            "write log",
            "write log",
            "write log",
            "lost 2 of log, torn",
            "is corrupted",
            "sync",
            "fails a sync",
            "is wiped");
  }

  @ParameterizedTest
  @CsvSource({"1, 5ms, 6ms", "8, 10ms, 18ms"})
  void aNewSyncTimeShortensTheRunningSyncButNeverProlongsIt(
      long millis, String first, String second) {
    disk.sync(() -> bed.note("first"));
    disk.sync(() -> bed.note("second"));
    bed.at(4);

    disk.syncsTake(new Distribution.Constant(Duration.ofMillis(millis)).sampler());

    assertThat(bed.log()).containsExactly(first + " first", second + " second");
  }

  @Test
  void aSyncTakesTheLongestMinimumTimeOfTheFaultsUnderWhichItBegins() {
    bed.plan(
        fault("long", 0, 100, new SlowSyncs(named("n1"), Duration.ofMillis(50))),
        fault("medium", 0, 200, new SlowSyncs(named("n1"), Duration.ofMillis(30))),
        fault("short", 0, 300, new SlowSyncs(named("n1"), Duration.ofMillis(2))));
    for (long time : new long[] {90, 150, 250}) {
      bed.at(time);
      disk.sync(() -> bed.note("synced"));
    }

    assertThat(bed.log()).containsExactly("140ms synced", "180ms synced", "260ms synced");
  }

  @Test
  void aSlowBackgroundSyncHasAnEffectOnceSomethingDependsOnIt() {
    List<Consumer<Machine<?>>> dependencies =
        List.of(Machine::crash, machine -> machine.disk().sync(() -> {}));
    for (Effect slow :
        List.of(
            new Effect.SlowDisk(named("n1"), 100),
            new SlowSyncs(named("n1"), Duration.ofMillis(50)))) {
      for (Consumer<Machine<?>> depend : dependencies) {
        Testbed slowed =
            new Testbed()
                .plan(
                    fault("unnoticed", 0, 10, slow),
                    fault("noticed", 100, 10, slow.aimedAt(named("n2"))));
        slowed.at(0).machine("n1").disk().sync(new BackgroundSync("fsync: always", () -> {}));
        slowed.at(100).machine("n2").disk().sync(new BackgroundSync("fsync: always", () -> {}));
        depend.accept(slowed.at(120).machine("n2"));

        assertThat(slowed.idle()).containsOnlyKeys("unnoticed");
        assertThat(slowed.idle().get("unnoticed")).contains("fsync: always");
      }
    }
  }

  @Test
  void aSyncThatOutlastsALaterSlowdownIsNoEffectOfAnEarlierOne() {
    Effect slow = new Effect.Slow(named("n1"), 100, Duration.ZERO);
    Testbed slowed =
        new Testbed().plan(fault("earlier", 0, 10, slow), fault("later", 100, 10, slow));
    slowed.at(100).machine("n1").disk().sync(new BackgroundSync("fsync: always", () -> {}));
    slowed.at(120).machine("n1").disk().sync(() -> {});

    assertThat(slowed.idle()).containsOnlyKeys("earlier");
  }

  @Test
  void aBackgroundSyncCountsAsAWaitFromWhenItIsAwaited() {
    BackgroundSync running = new BackgroundSync("", () -> bed.note("running"));
    BackgroundSync queued = new BackgroundSync("", () -> bed.note("queued"));
    assertThat(count(NodeActivityKind.DISK_WAIT)).isZero();
    disk.sync(running);
    disk.sync(queued);
    assertThat(count(NodeActivityKind.DISK_WAIT)).isZero();

    queued.markAwaited();

    assertThat(count(NodeActivityKind.DISK_WAIT)).isEqualTo(1);
    assertThat(bed.log()).containsExactly("10ms running", "20ms queued");
    assertThat(count(NodeActivityKind.DISK_WAIT)).as("it has waited for both syncs").isEqualTo(2);
    assertThat(bed.machine("n1").hasLateSync(0, Long.MAX_VALUE)).isFalse();
  }

  @Test
  void aWriterThatWaitsForASlowDiskGetsItsFactor() {
    bed.plan(fault("slow", 10, 10, new Effect.SlowDisk(named("n1"), 3)));

    assertThat(count(NodeActivityKind.DISK_WAIT)).isZero();
    assertThat(disk.awaitSlowdown()).isEqualTo(1);
    assertThat(count(NodeActivityKind.DISK_WAIT)).isZero();
    bed.at(10);
    assertThat(disk.awaitSlowdown()).isEqualTo(3);
    assertThat(bed.idle()).isEmpty();
  }

  @Test
  void aNamedDiskHasItsOwnStoresAndSharesTheSyncs() {
    Disk named = new NamedDisk("raft", disk);
    named.<String>cell("x").write("value");
    named.<String>journal("log").append("a");
    named.sync(() -> bed.note("first"));
    named.sync(() -> bed.note("second"), () -> bed.note("failed"));

    assertThat(disk.unsynced()).containsExactly("raft/x", "raft/log");
    assertThat(cell.read()).isEqualTo(EMPTY);
    assertThat(bed.log()).containsExactly("10ms first", "20ms second");
  }

  @Test
  void rotInAJournalOutlastsACrashButNotAWipe() {
    append("a");
    disk.settle();
    disk.rot(Share.ALL);

    disk.crash();
    assertThat(records()).containsExactly("damaged");
    disk.wipe();
    assertThat(records()).isEmpty();
  }

  @Test
  void aCrashBetweenTheCallbacksOfOneSyncDiscardsTheRest() {
    disk.sync(() -> {});
    disk.sync(disk::crash);
    disk.sync(() -> bed.note("never"));
    bed.at(30);
    disk.sync(() -> bed.note("next incarnation"));

    assertThat(bed.log()).containsExactly("40ms next incarnation");
  }
}
