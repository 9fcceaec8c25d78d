package dev.faultline.explore.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.disk.CrashOutcome;
import dev.faultline.disk.Disk;
import dev.faultline.disk.DiskHost;
import dev.faultline.disk.DiskSettings;
import dev.faultline.disk.Journal;
import dev.faultline.disk.SimulatedDisk;
import dev.faultline.engine.Engine;
import dev.faultline.random.KeyedRandom;
import dev.faultline.random.KeyedRandomSource;
import dev.faultline.random.Ordinals;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Gives the same random calls to the disk of the search and to that of the engine. */
class ModelDiskTest {
  private static final List<String> JOURNALS = List.of("a", "b");
  private static final String CELL = "c";

  private static final class Host implements DiskHost {
    @Override
    public NodeId id() {
      return NodeId.of("n1");
    }

    @Override
    public long currentEvent() {
      return 0;
    }

    @Override
    public double slowness() {
      return 1;
    }

    @Override
    public void atSyncPoint(boolean complete) {}

    @Override
    public void runCallback(Runnable callback, boolean durable, long cause) {
      callback.run();
    }

    @Override
    public void crashOfFailedSync() {}
  }

  private static final class Disks {
    final ModelDisk model = new ModelDisk();
    final SimulatedDisk real;
    private final RandomGenerator random;
    private final List<Integer> modelCallbacks = new ArrayList<>();
    private final List<Integer> realCallbacks = new ArrayList<>();

    Disks(long seed, long crashSeed) {
      random = new KeyedRandom(seed);
      DiskSettings settings =
          new DiskSettings(DiskSettings.DEFAULT.sync(), Share.parse("50%"), false, true);
      real =
          new SimulatedDisk(
              new Host(), new Engine(), new KeyedRandomSource(crashSeed), new Ordinals(), settings);
      real.holdSyncs();
    }

    void run(int steps) {
      for (int i = 0; i < steps; i++) {
        step(i);
        assertThat(contents(model)).isEqualTo(contents(real));
        assertThat(model.unsyncedStores()).isEqualTo(real.unsynced());
        assertThat(model.hasPendingSync()).isEqualTo(real.hasHeldSync());
        assertThat(modelCallbacks).isEqualTo(realCallbacks);
      }
    }

    private void step(int value) {
      String name = JOURNALS.get(random.nextInt(JOURNALS.size()));
      long position = random.nextLong(real.journal(name).first(), real.journal(name).size() + 1);
      switch (random.nextInt(12)) {
        case 0, 1, 2, 3 -> both(disk -> disk.journal(name).append(value));
        case 4 -> both(disk -> disk.cell(CELL).write(value));
        case 5 -> both(disk -> disk.journal(name).truncate(position));
        case 6 -> both(disk -> disk.journal(name).dropBefore(position));
        case 7, 8 -> {
          model.sync(() -> modelCallbacks.add(value));
          real.sync(() -> realCallbacks.add(value));
        }
        case 9, 10 -> {
          if (real.hasHeldSync()) {
            model.completeSync().run();
            real.completeHeldSync();
          }
        }
        default -> {
          List<CrashOutcome> outcomes = model.crashOutcomes(true);
          CrashOutcome outcome = outcomes.get(random.nextInt(outcomes.size()));
          model.crash(outcome);
          real.decideNextCrash(outcome);
          real.crash();
        }
      }
    }

    private void both(Consumer<Disk> call) {
      call.accept(model);
      call.accept(real);
    }
  }

  @Test
  void readsWhatTheEnginesDiskReads() {
    for (int seed = 0; seed < 200; seed++) {
      new Disks(seed, 0).run(60);
    }
  }

  @Test
  void listsExactlyTheOutcomesOfTheEnginesRandomCrashes() {
    for (int seed = 0; seed < 15; seed++) {
      Set<Object> listed = new HashSet<>();
      for (CrashOutcome outcome : afterFewSteps(seed, 0).model.crashOutcomes(true)) {
        ModelDisk model = afterFewSteps(seed, 0).model;
        model.crash(outcome);
        listed.add(contents(model));
      }
      Set<Object> drawn = new HashSet<>();
      for (int crash = 0; crash < 30 * listed.size(); crash++) {
        SimulatedDisk real = afterFewSteps(seed, crash).real;
        real.crash();
        drawn.add(contents(real));
      }
      assertThat(listed).as("seed %d", seed).isEqualTo(drawn);
    }
  }

  private static Disks afterFewSteps(long seed, long crashSeed) {
    Disks disks = new Disks(seed, crashSeed);
    IntStream.range(0, 6).forEach(disks::step);
    return disks;
  }

  private static List<Object> contents(Disk disk) {
    List<Object> contents = new ArrayList<>(List.of(disk.cell(CELL).read()));
    for (String name : JOURNALS) {
      Journal<Object> journal = disk.journal(name);
      contents.add(journal.first());
      contents.add(
          LongStream.range(journal.first(), journal.size()).mapToObj(journal::read).toList());
    }
    return contents;
  }
}
