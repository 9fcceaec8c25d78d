package dev.faultline.program.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.disk.DiskSettings;
import dev.faultline.program.wire.FileChange;
import dev.faultline.values.Share;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class FileVolumeTest {

  private static final int ROOT = 1;
  private static final int A = 10;
  private static final int B = 11;
  private static final long WRITEBACK = 1000;

  private long now;
  private FileVolume volume = withTwoEmptyFiles(0, false);

  @Test
  void aCrashKeepsWhatWasSyncedAndAPrefixOfTheRest() throws Exception {
    assertThat(
            outcomes(
                0,
                false,
                () -> {
                  write(A, 0, "1");
                  sync(A);
                  write(A, 1, "2");
                  write(A, 2, "3");
                }))
        .containsOnly("1", "12", "123");
  }

  @Test
  void aWriteTearsAtSectorsAndOnlyWithDamage() throws Exception {
    Runnable write = () -> write(A, 0, "x".repeat(1100));
    assertThat(outcomes(0.5, false, write)).map(String::length).containsOnly(0, 512, 1024, 1100);
    assertThat(outcomes(0, false, write)).map(String::length).containsOnly(0, 1100);
  }

  @Test
  void theWritesToALostFileCountAsLost() {
    for (int seed = 0; seed < 30; seed++) {
      volume = withTwoEmptyFiles(0, false);
      volume.write(new FileChange.Create(ROOT, "new", 20, Inode.REGULAR, 1));
      write(20, 0, "1");
      write(20, 1, "2");
      int lost = volume.crash(new SplittableRandom(seed));
      Inode file = new FileTree(volume.open(new TreeMap<>(), WRITEBACK)).root().child("new");
      assertThat((long) lost).isEqualTo(file == null ? 3 : 2 - file.content().size());
    }
  }

  @Test
  void aSyncCoversOneFile() throws Exception {
    assertThat(
            outcomes(
                0,
                false,
                () -> {
                  write(A, 0, "1");
                  sync(B);
                  sync(ROOT);
                }))
        .containsOnly("", "1");
  }

  @Test
  void aSyncCoversOnlyWritesBeforeItBegan() throws Exception {
    assertThat(
            outcomes(
                0,
                false,
                () -> {
                  write(A, 0, "1");
                  FileVolume.Sync sync = volume.beginSync(A);
                  write(A, 1, "2");
                  sync.succeed();
                }))
        .containsOnly("1", "12");
  }

  @Test
  void writebackPersistsOnlyOldWrites() throws Exception {
    assertThat(
            outcomes(
                0,
                false,
                () -> {
                  write(A, 0, "1");
                  now++;
                  write(A, 1, "2");
                  now += WRITEBACK - 1;
                }))
        .containsOnly("1", "12");
  }

  @Test
  void holesReorderPagesButNotWritesToOnePage() throws Exception {
    assertThat(
            outcomes(
                0,
                true,
                () -> {
                  write(A, 0, "1");
                  write(A, 600, "2");
                  write(A, 4096, "3");
                }))
        .map(each -> each.replace("\0", ""))
        .containsOnly("", "1", "12", "3", "13", "123");
  }

  @Test
  void holesWithDamageReorderTheSectorsOfOneWrite() throws Exception {
    assertThat(outcomes(1, true, () -> write(A, 511, "12")))
        .map(each -> each.replace("\0", ""))
        .containsOnly("", "1", "2", "12");
  }

  @Test
  void noWriteOvertakesATruncation() throws Exception {
    assertThat(
            outcomes(
                0,
                true,
                () -> {
                  write(A, 0, "old");
                  sync(A);
                  volume.write(new FileChange.Truncate(A, 0, 1));
                  write(A, 0, "N");
                }))
        .containsOnly("old", "", "N");
  }

  @Test
  void replacingAFileNeedsBothSyncs() throws Exception {
    assertThat(replacements(false, false)).containsOnly("old", "", "new");
    assertThat(replacements(true, false)).containsOnly("old", "new");
    assertThat(replacements(true, true)).containsOnly("new");
  }

  private Set<String> replacements(boolean syncsFile, boolean syncsDirectory) {
    return outcomes(
        0,
        false,
        () -> {
          write(A, 0, "old");
          sync(A);
          write(B, 0, "new");
          if (syncsFile) {
            sync(B);
          }
          volume.write(new FileChange.Rename(ROOT, "b", ROOT, "a", 1));
          if (syncsDirectory) {
            sync(ROOT);
          }
        });
  }

  @Test
  void afterAFailedSyncOnlyPagesThatChangeAgainAreWritten() throws Exception {
    write(A, 0, "1");
    write(A, 4096, "2");
    volume.beginSync(A).fail();
    write(A, 4097, "3");
    sync(A);
    assertThat(read("a").replace("\0", "")).isEqualTo("123");
    volume.crash(new Random(1));
    assertThat(read("a").replace("\0", "")).isEqualTo("23");
  }

  @Test
  void aFailedSyncDoesNotForgetATruncation() throws Exception {
    assertThat(
            outcomes(
                0,
                false,
                () -> {
                  write(A, 0, "old");
                  sync(A);
                  volume.write(new FileChange.Truncate(A, 0, 1));
                  volume.beginSync(A).fail();
                  write(A, 0, "N");
                  sync(A);
                }))
        .containsOnly("N");
  }

  @Test
  void linksAndAttributesSurvive() throws Exception {
    write(A, 0, "1");
    volume.write(new FileChange.SetAttributes(A, Inode.REGULAR | 0600, 77));
    volume.write(new FileChange.Link(ROOT, "c", A, 5));
    volume.write(new FileChange.Unlink(ROOT, "b", 6));
    sync(A);
    assertThat(volume.crash(new Random(1))).isEqualTo(0);
    assertThat(tree().root().child("c"))
        .extracting(Inode::number, Inode::links, Inode::mode, Inode::modifiedNanos)
        .containsExactly(A, 2, Inode.REGULAR | 0600, 77L);
    assertThat(tree().root().modifiedNanos()).isEqualTo(6);
    assertThat(tree().nextNumber()).isGreaterThan(B);
  }

  @Test
  void corruptionFlipsOneBitPerSectorAndSparesConfiguredFiles() throws Exception {
    configure("setting");
    write(A, 0, "x".repeat(1024));
    sync(A);
    assertThat(volume.rot(new Share(0), new Random(1))).isFalse();
    assertThat(volume.rot(new Share(1), new Random(1))).isTrue();
    assertThat(read("a").chars().map(each -> Integer.bitCount(each ^ 'x')).sum()).isEqualTo(2);
    assertThat(read("config")).isEqualTo("setting");
  }

  @Test
  void aConfiguredFileIsRewrittenOnlyWhenItsTextChanges() throws Exception {
    configure("1");
    write(B + 1, 0, "edited");
    configure("1");
    assertThat(read("config")).isEqualTo("edited");
    configure("2");
    assertThat(read("config")).isEqualTo("2");
  }

  /** Returns the contents that the file a can have after some steps and a crash. */
  private Set<String> outcomes(double damage, boolean holes, Runnable steps) {
    Set<String> contents = new TreeSet<>();
    for (int seed = 0; seed < 150; seed++) {
      volume = withTwoEmptyFiles(damage, holes);
      steps.run();
      volume.crash(new SplittableRandom(seed));
      contents.add(read("a"));
    }
    return contents;
  }

  private FileVolume withTwoEmptyFiles(double damage, boolean holes) {
    FileVolume created =
        new FileVolume(
            new DiskSettings(DiskSettings.DEFAULT.sync(), new Share(damage), holes, true),
            () -> now);
    created.open(new TreeMap<>(), WRITEBACK);
    created.write(new FileChange.Create(ROOT, "a", A, Inode.REGULAR, 1));
    created.write(new FileChange.Create(ROOT, "b", B, Inode.REGULAR, 1));
    created.beginSync(ROOT).succeed();
    return created;
  }

  private void configure(String text) {
    volume.open(new TreeMap<>(Map.of("config", text)), WRITEBACK);
  }

  private void write(int inode, long offset, String data) {
    volume.write(new FileChange.Write(inode, offset, data.length(), data, 1));
  }

  private void sync(int inode) {
    volume.beginSync(inode).succeed();
  }

  private FileTree tree() {
    return new FileTree(volume.open(new TreeMap<>(), WRITEBACK));
  }

  private String read(String name) {
    SparseBytes content = Objects.requireNonNull(tree().root().child(name)).content();
    byte[] bytes = new byte[(int) content.size()];
    content.read(0, ByteBuffer.wrap(bytes));
    return new String(bytes, ISO_8859_1);
  }
}
